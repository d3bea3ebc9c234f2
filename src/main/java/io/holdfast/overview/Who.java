package io.holdfast.overview;

import java.util.List;
import java.util.Optional;

/**
 * Who holds an object, and who waits for it. Times are in milliseconds, up to now. After a restart of the host they
 * begin with it.
 *
 * @param holders the oldest first
 * @param held how many there are in all
 * @param waiting in the order in which they came
 * @param waits how many there are in all
 */
public record Who(List<Holds> holders, int held, List<Waits> waiting, int waits) {
  /** The kind of a hold on one or more permits of a semaphore. The others wait for any of them, not for all. */
  public static final String PERMIT = "permit";
  /** The kind of a hold on an item of a queue. Nobody waits for it. */
  public static final String ITEM = "item";
  /** The kind of a job of a schedule, whose lease ends when it runs. Nobody waits for it. */
  public static final String JOB = "job";

  /** The kind of the operation that an actor runs. Its name is that of the operation, with its worker. */
  public static final String OPERATION = "operation";

  /** The same with at most so many of each. */
  Who first(int most) {
    return new Who(holders.stream().limit(most).toList(), held, waiting.stream().limit(most).toList(), waits);
  }

  /**
   * A client that holds the object, or a part of it.
   *
   * @param client the id of the client; empty if it is not known
   * @param name what the client calls itself; never trust it. Without a client, what the object calls the holder
   * @param holder the user of the client's session that holds it: a thread, or a Java proxy
   * @param kind {@code lock}, {@code read}, {@code write}, {@code permit}, {@code item} of a queue, {@code job} of a
   *     schedule, or {@code operation} of an actor
   * @param shares levels of a lock, or permits
   * @param leaseLeftMs when the hold ends by itself; empty if it lasts until the session ends
   * @param token the fencing token, if there is one
   * @param silentMs since the client's last call, to within a second; empty if this host does not know the client.
   *     For an object outside partition 0, calls of other partitions may count only after 15 s
   */
  public record Holds(String client, String name, String holder, String kind, long shares, long heldMs,
      Optional<Long> leaseLeftMs, Optional<Long> token, Optional<Long> silentMs) {
  }

  /**
   * A call that waits.
   *
   * @param place 1 for the first
   * @param blocked whether it waits for the holders to let go, and not for a signal, an item or other callers
   * @param leftMs when the wait ends by itself; empty if it does not
   */
  public record Waits(int place, String client, String name, String holder, String operation, boolean blocked,
      long waitedMs, Optional<Long> leftMs) {
  }
}
