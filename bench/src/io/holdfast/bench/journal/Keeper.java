package io.holdfast.bench.journal;

/** Something that keeps records on the disk for callers: what is measured, and what it is measured against. */
interface Keeper {
  /**
   * Keeps one more record.
   *
   * @param kept runs when it is on the disk
   */
  void keep(Runnable kept);

  /** Sets up the work of the next rounds, if the keeper has several kinds. */
  default void prepare(String work) {
  }

  /** Before a round, and not timed: brings back what has fallen idle. */
  default void wake() {
  }

  /** Runs what begins a round, on a thread that may call {@link #keep}. */
  default void run(Runnable begin) {
    begin.run();
  }

  /** Waits for work that the answered calls of a round have left behind. */
  default void finishRound() {
  }

  void close() throws Exception;
}
