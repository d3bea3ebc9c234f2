package io.holdfast.actor.rate;

import io.holdfast.object.quota.Rate;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;

/** Reaches the {@link Pace} of each key, wherever that is. Thread-safe; futures complete on any thread. */
@ApiStatus.Internal
public abstract class Pacer {
  static final String BOOK = "book";
  static final String START = "start";
  static final String THROTTLED = "throttled";
  static final String PASSED = "passed";

  /**
   * A call of a pace. It travels between hosts, so it brings its rule along, and has only relative times.
   *
   * @param amount the slots that are wanted, or the pause in milliseconds
   * @param ageMs of the attempt that was throttled
   * @param rate null for none
   */
  public record PaceRequest(String step, long key, long amount, long ageMs, long throttledMs, Rate rate) { }

  /**
   * So many attempts may begin after that time.
   *
   * @param refusedForMs for how long all attempts of the key were throttled; null if the latest was not
   */
  public record PaceAnswer(int slots, long waitMs, Long refusedForMs) { }

  private final Set<String> throttledGroups = ConcurrentHashMap.newKeySet();

  public abstract Future<PaceAnswer> ask(PaceRequest request);

  /** Tasks that declare nothing need no slots until one of them is throttled. */
  public final boolean paces(RateRule rule) {
    return rule.isDeclared() || throttledGroups.contains(rule.group());
  }

  public final Future<PaceAnswer> book(RateRule rule, long key, int wanted) {
    return ask(BOOK, rule, key, wanted, 0);
  }

  /**
   * Answers with one slot if an attempt may begin now, and else with none. The time in the answer is how long the
   * attempt may wait for a worker before it would pile up with the next ones, or 0 for no limit.
   */
  public final Future<PaceAnswer> start(RateRule rule, long key) {
    return ask(START, rule, key, 1, 0);
  }

  public final void throttled(RateRule rule, long key, long pauseMs, long ageMs) {
    ask(THROTTLED, rule, key, pauseMs, ageMs);
    if (!rule.isDeclared() && beginPacing(rule.group())) {
      tellOtherHosts(rule.group());
    }
  }

  /** An attempt was not throttled, although the one before it was. */
  public final void passed(RateRule rule, long key) {
    ask(PASSED, rule, key, 0, 0);
  }

  private Future<PaceAnswer> ask(String step, RateRule rule, long key, long amount, long ageMs) {
    return ask(new PaceRequest(step, key, amount, ageMs, rule.throttledMs(), rule.rate()));
  }

  /** Returns false if the group is paced already. */
  protected final boolean beginPacing(String group) {
    return throttledGroups.add(group);
  }

  /** Has them {@link #beginPacing}, if there are any. */
  protected void tellOtherHosts(String group) {
  }
}
