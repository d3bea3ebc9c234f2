package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What some types tell about how they are used, besides who holds them and who waits. */
public sealed interface Use {
  /** So long after the last one, dead letters are not new any more. */
  long NEW_DEATH_MS = 600_000;

  /** Changes whenever the object makes progress: an item was taken, a party came. */
  long progress();

  /** The same with names of clients in place of their sessions. */
  default Use named(UnaryOperator<String> nameOfSession) {
    return this;
  }

  /**
   * A queue.
   *
   * @param items that can be taken now
   * @param leased delivered, and not acknowledged yet
   * @param dead the number of dead letters
   * @param max how many items there can be; 0 for any number
   * @param in how many items have come since the queue was made
   * @param out how many of them are not there to be taken any more
   * @param taker who took the last item; empty if nobody did since the host started
   * @param died how many dead letters have come in a row, with less than ten minutes between one and the next
   * @param diedMs how long ago the last one came
   * @param diedBy the client that had it
   * @param paused whether it gives out no items; never null
   * @param nearLimit its {@code max_dead_letters}, if it will soon begin to drop dead letters
   */
  record Queue(long items, long leased, long dead, long max, long in, long out, String taker, long died, long diedMs,
      String diedBy, Boolean paused, @AbsentIfEmpty Optional<Long> nearLimit) implements Use {
    /** A queue that has room for more dead letters. */
    public Queue(long items, long leased, long dead, long max, long in, long out, String taker, long died, long diedMs,
        String diedBy, Boolean paused) {
      this(items, leased, dead, max, in, out, taker, died, diedMs, diedBy, paused, Optional.empty());
    }

    /** A queue that is not paused. */
    public Queue(long items, long leased, long dead, long max, long in, long out, String taker, long died, long diedMs,
        String diedBy) {
      this(items, leased, dead, max, in, out, taker, died, diedMs, diedBy, false);
    }

    /** The same, paused or not. */
    public Queue withPaused(boolean now) {
      return new Queue(items, leased, dead, max, in, out, taker, died, diedMs, diedBy, now, nearLimit);
    }

    @Override
    public long progress() {
      return 2 * out + (items == 0 || paused ? 0 : 1); // so the end of a pause is progress, too
    }

    @Override
    public Use named(UnaryOperator<String> nameOfSession) {
      return new Queue(items, leased, dead, max, in, out, nameOfSession.apply(taker), died, diedMs,
          nameOfSession.apply(diedBy), paused, nearLimit);
    }
  }

  /**
   * A pool.
   *
   * @param waiting calls that no worker has taken
   * @param running calls that workers run
   * @param over how many have ended since the pool was made
   * @param unfit those of the waiting calls that no attached worker can run
   * @param workers perhaps not all; never null
   */
  record Pool(long waiting, long running, long over, Optional<Unfit> unfit, List<Worker> workers) implements Use {
    /** A pool that tells no workers. */
    public Pool(long waiting, long running, long over, Optional<Unfit> unfit) {
      this(waiting, running, over, unfit, List.of());
    }

    /** A pool whose workers can run all its calls. */
    public Pool(long waiting, long running, long over) {
      this(waiting, running, over, Optional.empty());
    }

    @Override
    public long progress() {
      return over;
    }
  }

  /**
   * A worker of a pool, as {@link Client.Worker} shows it.
   *
   * @param clients the ids of its connections; first the one that has attached it
   */
  record Worker(String name, List<String> offers, int more, List<String> clients) {
    Worker plus(Worker other) {
      return new Worker(name, Stream.concat(offers.stream(), other.offers.stream()).distinct().sorted().toList(),
          more + other.more, Stream.concat(clients.stream(), other.clients.stream()).distinct().toList());
    }
  }

  /**
   * Calls of a pool that all its workers have declined.
   *
   * @param lacks what the workers do not have, in their words
   * @param sinceMs how long ago the first of these calls was declined
   */
  record Unfit(long calls, String lacks, long sinceMs) {
  }

  /**
   * A barrier or a latch.
   *
   * @param missing how many must still come before the callers that wait can go on
   * @param parties how many there are in all
   * @param came how many have come since the object was made
   */
  record Meeting(long missing, long parties, long came) implements Use {
    @Override
    public long progress() {
      return came;
    }
  }
}
