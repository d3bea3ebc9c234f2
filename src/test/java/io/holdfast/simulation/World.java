package io.holdfast.simulation;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The time of a simulation, its random numbers, and the events that are still to come. */
final class World {
  private static final long FIRST_WALL_MS = 1_800_000_000_000L;
  /** More than any run has: hosts that keep each other busy would never let the time go on. */
  private static final int MOST_EVENTS = 3_000_000;

  private static final int LONGEST_WORK_MS = 300;
  private static final ThreadLocal<World> OF_THREAD = new ThreadLocal<>();

  private record Event(long atUs, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return atUs != other.atUs ? Long.compare(atUs, other.atUs) : Long.compare(number, other.number);
    }
  }

  final Random random;
  /** How many messages have arrived and entries were stored, so that a script can strike between any two. */
  long steps;
  /** How often a host has stored a step of the founding of its cluster. */
  long writes;
  SimulatedThread running; // null between the tasks of hosts
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final List<String> transcript = new ArrayList<>();
  private Runnable check = () -> { };
  private String finding;
  private long nowUs = 1_000_000;
  private long planned;

  World(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong()); // neighbouring seeds would begin alike
  }

  /** Lets the users' classes on this real thread find the world. */
  void enter() {
    OF_THREAD.set(this);
  }

  /** For a user's class: the simulated thread that calls this runs nothing else for a while. */
  static void takeSomeTime() {
    World world = OF_THREAD.get();
    SimulatedThread busy = world.running;
    busy.hold();
    world.after(world.random.nextInt(LONGEST_WORK_MS), busy::release);
  }

  long nowUs() {
    return nowUs;
  }

  long nowMs() {
    return nowUs / 1_000;
  }

  long wallMs() {
    return FIRST_WALL_MS + nowMs();
  }

  void afterUs(long us, Runnable action) {
    events.add(new Event(nowUs + us, planned++, action));
  }

  void after(long ms, Runnable action) {
    afterUs(ms * 1_000, action);
  }

  Future<Void> pause(long ms) {
    return Future.future(over -> after(ms, over::complete));
  }

  /** Mostly up to that long, but now and then a hundred times longer: races need one side to be late. */
  long delayUs(int usualUs) {
    return 1 + random.nextInt(random.nextInt(100) == 0 ? 100 * usualUs : usualUs);
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void afterEachEvent(Runnable invariants) {
    check = invariants;
  }

  void note(String what) {
    transcript.add(nowUs + " " + what);
  }

  /** What has happened, with the time in microseconds. */
  List<String> transcript() {
    return transcript;
  }

  /** Ends the run after this event. An exception might be caught by the host in whose task this is called. */
  void require(boolean holds, Supplier<String> otherwise) {
    if (!holds && finding == null) {
      finding = otherwise.get();
      note("FINDING: " + finding);
    }
  }

  void run(long ms) {
    long endUs = nowUs + ms * 1_000;
    afterUs(ms * 1_000, () -> { });
    until("the time has passed", ms + 1, () -> nowUs >= endUs);
  }

  /** Moves all clocks forward at no cost, as if all machines had slept. The events of that time run afterwards. */
  void skip(long ms) {
    note("SKIP " + ms + " ms");
    nowUs += ms * 1_000;
  }

  /** Runs events until the condition holds. That must not take longer than so many simulated milliseconds. */
  void until(String what, long mostMs, BooleanSupplier condition) {
    long endUs = nowUs + mostMs * 1_000;
    while (finding == null && !condition.getAsBoolean()) {
      Event next = events.poll();
      nowUs = Math.max(nowUs, next.atUs);
      next.action.run();
      check.run();
      require(nowUs <= endUs, () -> "not within " + mostMs + " ms: " + what);
      require(planned < MOST_EVENTS, () -> "the hosts never come to rest");
    }
    if (finding != null) {
      throw new AssertionError(finding);
    }
  }

  /** The result of a future that must succeed within ten simulated seconds. */
  <T> T await(String what, Future<T> future) {
    until(what, 10_000, future::isComplete);
    if (future.failed()) {
      throw new AssertionError(what + " failed: " + future.cause(), future.cause());
    }
    return future.result();
  }

  /** Why the future fails, within a simulated minute; null if it succeeds. */
  Throwable failureOf(Future<?> future) {
    until("an answer", 60_000, future::isComplete);
    return future.cause();
  }
}
