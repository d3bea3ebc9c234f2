package io.holdfast.client.bridge;

import io.holdfast.client.BridgeAddress;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Looks for a better host while that of a connection is silent or reaches no leader. The client cannot tell a lost host
 * from a busy one, nor one that is cut off from an election. So it keeps its connection and asks the other hosts, all
 * at once, because any of them may be silent too. It also tries an address that the dialer prefers, before the
 * client leaves its own. Used on the context of the path only.
 */
@ApiStatus.Internal
public final class Lookout {
  public static final long PING_EVERY_MS = 500;
  /** A host that has left a ping unanswered for so long, and has sent nothing else, is silent. */
  public static final long SILENT_MS = 1_000;
  /** A host that cannot be reached is asked no more often than this. */
  private static final long ASK_EVERY_MS = 1_000;

  private enum Trouble { NONE, SILENT, NO_LEADER }

  private final ContextInternal context;
  private final BridgeDialer dialer;
  private final BridgeAddress present;
  private final Function<BridgeAddress, byte[]> keys;
  private final String node;
  private final Consumer<BridgeAddress> move;
  private final List<Other> others = new ArrayList<>(); // empty while there is no trouble
  private Trouble trouble = Trouble.NONE;
  private boolean missesLeader;
  private AdviceRequest probe; // null unless it is trying a better address

  private static final class Other {
    private final BridgeAddress address;
    private AdviceRequest request; // null while none is under way
    private long nextMs = Long.MIN_VALUE;

    private Other(BridgeAddress address) {
      this.address = address;
    }
  }

  /**
   * @param present the address of the connection
   * @param node what the host of the connection is called in its cluster
   * @param move gets the address of the better host
   */
  public Lookout(ContextInternal context, BridgeDialer dialer, BridgeAddress present,
      Function<BridgeAddress, byte[]> keys, String node, Consumer<BridgeAddress> move) {
    this.context = context;
    this.dialer = dialer;
    this.present = present;
    this.keys = keys;
    this.node = node;
    this.move = move;
  }

  public void ponged(boolean reachesLeader) {
    missesLeader = !reachesLeader;
    if (reachesLeader) {
      withdraw();
    }
  }

  public void tick(boolean isSilent, long nowMs) {
    Trouble now = isSilent ? Trouble.SILENT : missesLeader ? Trouble.NO_LEADER : Trouble.NONE;
    if (now != trouble) {
      withdraw();
      trouble = now;
      if (now != Trouble.NONE) {
        dialer.others(present).forEach(address -> others.add(new Other(address)));
      }
    }
    for (Other other : List.copyOf(others)) {
      if (other.request == null && nowMs >= other.nextMs) {
        other.nextMs = nowMs + ASK_EVERY_MS;
        ask(other);
      }
    }
    if (probe == null && now == Trouble.NONE) {
      dialer.better(present).ifPresent(this::probe);
    }
  }

  /** Asked about no node, a host advises the move if it reaches a leader. */
  private void probe(BridgeAddress better) {
    AdviceRequest request = new AdviceRequest(better, keys.apply(better), "", false);
    probe = request;
    request.send(context, dialer).onSuccess(works -> {
      if (probe == request) {
        probe = null;
        if (works) {
          move.accept(better);
        } else {
          dialer.avoid(better);
        }
      }
    });
  }

  private void ask(Other other) {
    other.request = new AdviceRequest(other.address, keys.apply(other.address), node, trouble == Trouble.NO_LEADER);
    Future<Boolean> advice = other.request.send(context, dialer);
    advice.onSuccess(shouldMove -> {
      other.request = null;
      if (shouldMove && others.contains(other)) {
        move.accept(other.address);
      }
    });
  }

  /** The connection has ended. */
  public void stop() {
    withdraw();
    AdviceRequest open = probe;
    probe = null;
    if (open != null) {
      open.cancel();
    }
  }

  /** Withdraws the questions: their answers would be about a trouble that is over. */
  private void withdraw() {
    List<Other> asked = List.copyOf(others);
    others.clear();
    trouble = Trouble.NONE;
    asked.stream().filter(other -> other.request != null).forEach(other -> other.request.cancel());
  }
}
