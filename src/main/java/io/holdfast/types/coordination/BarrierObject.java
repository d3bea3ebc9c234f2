package io.holdfast.types.coordination;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Call;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.Changeable;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Use;
import io.holdfast.types.SharedBarrier;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A barrier. Other callers depend on who waits here, so the place of a caller is a fact and outlives its parked call.
 * If the object is rebuilt elsewhere the call is repeated there, finds its place and waits on. If the others have gone
 * on by then, its index was kept for it.
 *
 * <p>A generation ends when the barrier trips, breaks or is reset. All that waited in it are answered at the end of
 * that turn, before anybody can arrive in the next generation.
 */
@ApiStatus.Internal
public final class BarrierObject extends BuiltInObject<BarrierObject.BarrierFact> implements SharedBarrier {
  sealed interface BarrierFact permits Arrived, Tripped, Broke, WasReset, Claimed, Forgotten, Began, Passed {
  }

  /** One more party waits. This is also its place in the state. */
  record Arrived(String session, long callId) implements BarrierFact {
  }

  /**
   * All parties have arrived and go on.
   *
   * @param unattended the indexes of parties whose calls are not parked here, and that must still be answered
   */
  record Tripped(List<Integer> unattended) implements BarrierFact {
  }

  record Broke(Breakage reason) implements BarrierFact {
  }

  /** The barrier is usable again, and empty. */
  record WasReset() implements BarrierFact {
  }

  /** A party that was not parked here has its answer now. */
  record Claimed(String session, long callId) implements BarrierFact {
  }

  /** The session ended, so nobody will ask for its indexes. */
  record Forgotten(String session) implements BarrierFact {
  }

  /** In a snapshot: the current generation, and the last that tripped. */
  record Began(long generation, long lastTripped) implements BarrierFact {
  }

  /** In a snapshot: an index that must still be answered. */
  record Passed(String session, long callId, int index) implements BarrierFact {
  }

  /** Why a barrier is broken. */
  enum Breakage {
    ABORTED("it was aborted"),
    WAIT_OVER("the wait of one party ended"),
    GONE("one party left: it was cancelled, its deadline passed, or its session ended");

    private final String words;

    Breakage(String words) {
      this.words = words;
    }
  }

  private static final int MOST_PARTIES = 100_000;
  private static final int MOST_PASSED = 10_000;
  private static final long NEVER = -1;

  private int parties;
  private Wait timeout;

  private List<Arrived> places = new ArrayList<>(2); // of this generation, by index
  private Map<Arrived, Integer> passed = Map.of(); // the oldest first; never changed, only replaced
  private long generation;
  private long lastTripped = NEVER;
  private Breakage broken; // null while whole

  private BitSet attended = new BitSet(); // the places of this generation whose calls are parked here: not a fact
  private final WaitLine waiting = openWhile(() -> false).forAll(); // each caller has a condition of its own

  BarrierObject(@Changeable int parties, @Changeable Wait timeoutMs) {
    if (parties < 1) {
      throw new Failed("ValueError", "parties must be > 0");
    }
    if (parties > MOST_PARTIES) {
      throw new BadArguments("'parties' is at most " + MOST_PARTIES + ", not " + parties);
    }
    this.parties = parties;
    this.timeout = timeoutMs;
  }

  @Override
  protected void prepareOptionsOf(SharedObject<?> changed) {
    if (((BarrierObject) changed).parties != parties && !places.isEmpty()) {
      throw new BadArguments("'parties' cannot change while " + places.size() + " of them wait; change it when they "
          + "have gone on, or reset the barrier first");
    }
  }

  /** Those who wait keep their timeouts. */
  @Override
  protected void applyOptionsOf(SharedObject<?> changed) {
    parties = ((BarrierObject) changed).parties;
    timeout = ((BarrierObject) changed).timeout;
  }

  // ---------------------------------------------------------------- wait

  @Override
  public Future<Integer> await(Wait wait) {
    Arrived place = new Arrived(requireHolder().session(), caller().callId());
    Integer index = passed.get(place);
    if (index != null) {
      commit(new Claimed(place.session(), place.callId()));
      return Future.succeededFuture(index);
    }
    Wait limit = wait.isForever() ? timeout : wait;
    int kept = unattended(place);
    if (kept >= 0) {
      return park(kept, limit);
    }
    if (broken != null) {
      throw brokenError();
    }
    int next = places.size();
    if (next + 1 < parties) {
      Future<Integer> parked = park(next, limit); // first: it may be refused, or be over at once
      commit(place);
      return parked;
    }
    commit(place);
    commit(new Tripped(IntStream.range(0, next)
        .filter(i -> !attended.get(i) && places.get(i).callId() != Call.NOT_REPEATED).boxed().toList()));
    return Future.succeededFuture(next);
  }

  /** The index of a place whose call is not parked here, as after a replay; -1 if there is none. */
  private int unattended(Arrived place) {
    boolean mayBe = place.callId() != Call.NOT_REPEATED && attended.cardinality() < places.size();
    int index = mayBe ? places.indexOf(place) : -1;
    return index >= 0 && !attended.get(index) ? index : -1;
  }

  private Future<Integer> park(int index, Wait limit) {
    long here = generation;
    Future<Integer> parked = waiting.enterOr(limit, () -> generation != here, () -> {
      breakBecause(Breakage.WAIT_OVER, here);
      throw brokenError();
    }, () -> {
      if (lastTripped != here) {
        throw broken != null ? brokenError()
            : new Failed("BrokenBarrierError", "the barrier was reset while this call waited; wait again");
      }
      return index;
    }, () -> breakBecause(Breakage.GONE, here));
    attended.set(index);
    return parked;
  }

  private void breakBecause(Breakage reason, long ofGeneration) {
    if (generation == ofGeneration) {
      commit(new Broke(reason));
    }
  }

  private Failed brokenError() {
    return new Failed("BrokenBarrierError", "the barrier is broken: " + broken.words + ". Reset it to use it again");
  }

  // ---------------------------------------------------------------- the others

  @Override
  public Future<Void> reset() {
    if (broken != null || !places.isEmpty()) {
      commit(new WasReset());
    }
    return DONE;
  }

  @Override
  public Future<Void> abort() {
    if (broken == null) {
      commit(new Broke(Breakage.ABORTED));
    }
    return DONE;
  }

  @Override
  public Future<Integer> parties() {
    return Future.succeededFuture(parties);
  }

  @Override
  public Future<Integer> nWaiting() {
    return Future.succeededFuture(places.size());
  }

  @Override
  public Future<Boolean> broken() {
    return Future.succeededFuture(broken != null);
  }

  /** Parked calls of the session have left before; what remains are places that no call came back to. */
  @Override
  protected void sessionEnded(String session) {
    if (places.stream().anyMatch(place -> place.session().equals(session))) {
      commit(new Broke(Breakage.GONE));
    }
    if (passed.keySet().stream().anyMatch(place -> place.session().equals(session))) {
      commit(new Forgotten(session));
    }
  }

  @Override
  protected Use use() {
    return new Use.Meeting(parties - places.size(), parties, generation * parties + places.size());
  }

  // ---------------------------------------------------------------- state

  @Override
  protected void change(BarrierFact fact) {
    if (fact instanceof Arrived arrived) {
      int last = places.size();
      undos.add(() -> places.remove(last));
      places.add(arrived);
      return;
    }
    undoReplacement();
    if (fact instanceof Tripped tripped) {
      if (!tripped.unattended().isEmpty()) {
        Map<Arrived, Integer> more = new LinkedHashMap<>(passed);
        tripped.unattended().forEach(index -> more.put(places.get(index), index));
        replacePassed(more);
      }
      lastTripped = generation;
      endGeneration(null);
    } else if (fact instanceof Broke broke) {
      endGeneration(broke.reason());
    } else if (fact instanceof WasReset) {
      endGeneration(null);
    } else if (fact instanceof Claimed claimed) {
      Map<Arrived, Integer> fewer = new LinkedHashMap<>(passed);
      fewer.remove(new Arrived(claimed.session(), claimed.callId()));
      replacePassed(fewer);
    } else if (fact instanceof Forgotten forgotten) {
      Map<Arrived, Integer> fewer = new LinkedHashMap<>(passed);
      fewer.keySet().removeIf(place -> place.session().equals(forgotten.session()));
      replacePassed(fewer);
    } else if (fact instanceof Began began) {
      generation = began.generation();
      lastTripped = began.lastTripped();
    } else if (fact instanceof Passed one) {
      Map<Arrived, Integer> more = new LinkedHashMap<>(passed);
      more.put(new Arrived(one.session(), one.callId()), one.index());
      replacePassed(more);
    }
  }

  /** All other facts replace collections and change none. */
  private void undoReplacement() {
    List<Arrived> placesBefore = places;
    Map<Arrived, Integer> passedBefore = passed;
    long generationBefore = generation;
    long trippedBefore = lastTripped;
    Breakage brokenBefore = broken;
    BitSet attendedBefore = attended;
    undos.add(() -> {
      places = placesBefore;
      passed = passedBefore;
      generation = generationBefore;
      lastTripped = trippedBefore;
      broken = brokenBefore;
      attended = attendedBefore;
    });
  }

  /** Keeps only the latest indexes; a party that has not asked for so long will not come back. */
  private void replacePassed(Map<Arrived, Integer> all) {
    while (all.size() > MOST_PASSED) {
      all.remove(all.keySet().iterator().next());
    }
    passed = all;
  }

  private void endGeneration(Breakage reason) {
    broken = reason;
    generation++;
    places = new ArrayList<>(2);
    attended = new BitSet();
  }

  @Override
  protected Stream<BarrierFact> snapshot() {
    Stream<BarrierFact> state = broken == null ? Stream.empty() : Stream.of(new Broke(broken));
    Stream<BarrierFact> count = Stream.of(new Began(generation, lastTripped));
        Stream<BarrierFact> told = passed.entrySet().stream().map(entry ->
        new Passed(entry.getKey().session(), entry.getKey().callId(), entry.getValue()));
    // breaking counts one: the count comes after it
    return Stream.of(state, count, told, places.stream()).flatMap(part -> part);
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("parties", Value.of(parties));
    details.accept("n_waiting", Value.of(places.size()));
    details.accept("broken", Value.of(broken != null));
    if (broken != null) {
      details.accept("why_broken", Value.of(broken.words));
    }
  }
}
