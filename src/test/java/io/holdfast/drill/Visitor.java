package io.holdfast.drill;

import io.holdfast.client.SharedObjects;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A customer, whose program was written for version 1. Each step makes one change, which follows from the seed and the
 * step's number. So the number of finished steps is all that the audit needs to know.
 */
abstract class Visitor {
  final String name;
  final Logbook logbook;
  volatile int steps;

  private final long seed;

  Visitor(String name, Logbook logbook, long seed) {
    this.name = name;
    this.logbook = logbook;
    this.seed = seed;
  }

  /** Makes or repeats the call of this step, with its idempotency key. Returns false if it got an error. */
  abstract boolean change(SharedObjects client, int step);

  /** Reads and searches. The answers must show all finished steps. */
  abstract void look(SharedObjects client);

  /** The number of steps that the cluster has. */
  abstract int storedSteps(SharedObjects client);

  static <T> T keyed(SharedObjects client, Class<T> type, String actor, String key) {
    return client.idempotent(client.within(client.actor(type, actor), Patience.LONGEST.dividedBy(2)), key);
  }

  final RandomGenerator randomOf(int step) {
    return new SplittableRandom(Objects.hash(seed, name) * 1_000_003L + step);
  }

  /** The repeat and the reads come from another session, and usually through another host. */
  final void step(SharedObjects client, SharedObjects other) {
    if (change(client, steps)) {
      steps++;
      change(other, steps % 2 == 0 ? steps - 1 : randomOf(-steps).nextInt(steps));
      look(other);
    }
  }
}
