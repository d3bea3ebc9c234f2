package io.holdfast.journal.format;

import org.jetbrains.annotations.ApiStatus;

/**
 * What hosts say to each other and write to their log has a number. A new one begins with a change that earlier hosts
 * cannot read. All hosts of a cluster write what every voter reads, so hosts of two versions work together, and one
 * after the other can be replaced. {@link SinceProtocol} marks what comes with a new number.
 *
 * @param latest the latest one that a host reads and writes
 * @param least the earliest that another host of its cluster may have
 */
@ApiStatus.Internal
public record Protocol(int latest, int least) {
  /** Of this version. It reads the logs of all protocols, and writes none below the least. */
  public static final Protocol OWN = new Protocol(7, 7);
  /** The first release that has the least protocol. */
  public static final String LEAST_RELEASE = "0.9";

  /** Whether hosts with these protocols can be in one cluster. */
  public boolean fits(Protocol other) {
    return least <= other.latest && other.least <= latest;
  }
}
