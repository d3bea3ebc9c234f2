package io.holdfast.journal.raft;

import io.holdfast.journal.write.VoterIds;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Where the voters listen now. Raft stores the address of a voter for ever, so it stores {@code holdfast:///ID}, and
 * the present address is looked up for each connection. A voter may then have another port after each start.
 */
@ApiStatus.Internal
public final class VoterAddresses {
  private static final String SCHEME = "holdfast";
  private static final Map<String, InetSocketAddress> ADDRESSES = new ConcurrentHashMap<>();

  private VoterAddresses() {
  }

  /** A voter as Raft knows it. */
  static RaftPeer peer(String id) {
    return RaftPeer.newBuilder().setId(id).setAddress(SCHEME + ":///" + id).build();
  }

  /** The voter listens here from now on. */
  public static void set(String id, InetSocketAddress address) {
    ADDRESSES.put(id, address);
  }

  /** Null if the voter has not been in the cluster since this process started. */
  static InetSocketAddress of(String id) {
    return ADDRESSES.get(VoterIds.hostOf(id));
  }
}
