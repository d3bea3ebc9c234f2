package io.holdfast.journal.write;

import org.jetbrains.annotations.ApiStatus;

/**
 * The names of voters. In partition 0, a voter has the id of its host. In the others, each copy has a name of its own,
 * {@code HOST/PARTITION.RANDOM}: a host that has deleted a copy, and gets one again, must not be taken for the voter
 * that made promises before.
 */
@ApiStatus.Internal
public final class VoterIds {
  private VoterIds() {
  }

  /** Of a host that begins the log. All of them know it without asking each other. */
  public static String ofFounder(String host, int partition) {
    return host + "/" + partition;
  }

  /** Of a host that gets a copy later. @param unique no other copy has had it */
  public static String ofCopy(String host, int partition, String unique) {
    return ofFounder(host, partition) + "." + unique;
  }

  public static String hostOf(String voter) {
    int slash = voter.indexOf('/');
    return slash < 0 ? voter : voter.substring(0, slash);
  }
}
