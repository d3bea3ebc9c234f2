package io.holdfast.demo;

import java.util.List;

/**
 * A message of a worker in the result queue.
 *
 * @param worker the worker's name
 * @param event what has happened
 * @param chunk the number of the job; 0 for ready
 * @param deliveries how often the job has been taken, including this time; 0 for ready
 * @param factors the prime factors of each number, in the order of the job; empty unless done
 */
record Report(String worker, Event event, int chunk, int deliveries, List<List<Long>> factors) {
  /** What happened to a worker. */
  enum Event {
    /** It is connected and will take its first job. */
    READY,
    /** It has taken a job with a lease. */
    TAKEN,
    /** It has answered the job, and will acknowledge it next. */
    DONE
  }
}
