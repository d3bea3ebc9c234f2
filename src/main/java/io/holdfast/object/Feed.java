package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.model.ClientId;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.object.KeyedState.ChangedKeys;
import io.holdfast.object.instance.OpaqueInstance;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The facts of one object for those who watch it: its latest facts, and the callers that wait for the next ones. An
 * object has one from its first {@code facts} call until nobody who was answered could still go on from its history.
 *
 * <p>Watchers are not served in the turns that make facts but in rounds, turns of the feed's own. A round tells every
 * watcher all there is, is built once for all that stand at the same number, and is followed by a pause in proportion
 * to what was told: so a thousand watchers take a share of the object's time and not the multiple of it. Who falls out
 * of the history meanwhile is told the state instead: a gap.
 *
 * <p>History holds facts that the journal may not have kept yet. They do not leak: an answer of this feed is an answer
 * like any other and leaves when the journal has kept every fact before it, and never when it has not.
 *
 * <p>{@link Bookkeeping} that watchers do not get has a number in the journal, but none here. A feed begins with the
 * journal's number and may fall behind it, never ahead. So the next feed, on this host or on one of any version, begins
 * at or beyond every number that this one has told: who comes with such a number misses nothing, or gets a gap.
 */
final class Feed {
  private static final Logger log = LoggerFactory.getLogger(Feed.class);
  /** What a number, a fact's name and the frame around them weigh. */
  private static final int ENTRY_WEIGHT = 64;
  /** One answer is as much work as so much weight. */
  private static final int ANSWER_WEIGHT = 10_000;
  /** A round ends when it has told so much; the others are next. */
  private static final int ROUND_WEIGHT = 2_000_000;
  /** So much is told for a millisecond of pause. */
  private static final int WEIGHT_PER_MS = 40_000;
  private static final int FEWEST_PLACES = 16;
  private static final StringValue NUMBER = new StringValue("number");
  private static final StringValue FACT = new StringValue("fact");
  private static final StringValue PARTS = new StringValue("parts");
  private static final StringValue SESSION = new StringValue("session");

  /** A fact on its way into the history, with what it has changed. */
  private record KeyedFact(Object fact, ChangedKeys changed) {
  }

  private final LiveObject live;
  private final Turn turn;
  private final ObjectState state;
  private final ObjectLimits limits;
  private final FactCodec codec;

  // A fact's place is its number modulo the length, a power of two. It is kept as it was made until somebody is told it
  // the first time, from then on as what they were told: most facts of a busy object nobody is told.
  private Object[] ring = new Object[FEWEST_PLACES];
  private int[] weights = new int[FEWEST_PLACES];
  private DictValue[] keyed; // the facts as told by key, with null if one changes no key; null until somebody asks
  private long firstKeyed; // no earlier fact can be told by key
  private long first; // the oldest fact kept; next when there is none
  private long next;
  private long weight;
  private long reached; // the highest number that anybody asked for, or was told to go on from

  private boolean serving;
  private long told; // in this round
  private final BooleanSupplier inRound = () -> serving && told < ROUND_WEIGHT;
  private final WaitLine due; // there is something to tell them
  private final WaitLine waiting; // they have all there is; they came in the order of what they wait for
  private boolean roundSet;
  private long pausedUntilMs;
  private boolean dueFirst;

  // what was built last, for others at the same number
  private long batchFrom;
  private int batchMost;
  private boolean batchByKey;
  private DictValue batch;
  private long batchWeight;
  private DictValue gap; // with the present state
  private long stateWeight;

  /** @param next the number of the first fact that will be appended */
  Feed(LiveObject live, Turn turn, ObjectState state, long next) {
    this.live = live;
    this.turn = turn;
    this.state = state;
    limits = live.host.limits();
    codec = live.type.facts();
    due = new WaitLine(WaitLine.Purpose.WATCH, live.object, inRound);
    waiting = new WaitLine(WaitLine.Purpose.WATCH, live.object, inRound);
    first = next;
    this.next = next;
  }

  // ---------------------------------------------------------------- history

  /** The object is about to apply this fact. */
  void applying(Object fact) {
    ChangedKeys changed = keyed == null ? null : ((KeyedState) live.object).changesBy(fact);
    if (changed != null) {
      turn.showAs(fact, new KeyedFact(fact, changed));
    }
  }

  /**
   * A turn's facts have gone to the journal.
   *
   * @return whether anybody can still make use of the history
   */
  boolean appended(TurnRecord record) {
    forgetBuilt();
    for (Object fact : record.facts()) {
      Object shown = turn.shown(fact);
      if (shown instanceof KeyedFact both) {
        keep(both.fact(), nextByKey(both.changed()));
      } else if (shown != null) {
        keep(shown, null);
      }
    }
    if (waiting.isEmpty() && due.isEmpty()) {
      return first <= reached;
    }
    wakeSoon();
    return true;
  }

  /** The number of the latest fact that was appended. */
  long last() {
    return next - 1;
  }

  private DictValue nextByKey(ChangedKeys changed) {
    if (changed == ChangedKeys.TOO_MANY) {
      firstKeyed = next + 1;
      return null;
    }
    return DictValue.of("number", next, "fact", changed.kind(), "parts",
        DictValue.of("keys", new ListValue(changed.keys()), "values", new ListValue(changed.values())));
  }

  private void keep(Object fact, DictValue byKey) {
    int weighs;
    try {
      // not the sum, because the two forms share their keys and values
      weighs = ENTRY_WEIGHT + (int) Math.max(codec.weigh(fact, limits.getHistoryBytes()),
          byKey == null ? 0 : Weight.of(byKey.entries().get(PARTS), limits.getHistoryBytes()));
    } catch (RuntimeException | StackOverflowError e) { // of a user's type: then watchers get the state
      cannotTell(next++, e);
      return;
    }
    if (next - first == ring.length && ring.length < limits.getHistoryFacts()) {
      grow();
    }
    // the latest one stays whatever it weighs: it is no larger than what came in with one call
    while (first < next && (next - first >= limits.getHistoryFacts()
        || next - first == ring.length || weight + weighs > limits.getHistoryBytes())) {
      forgetOldest();
    }
    ring[place(next)] = fact;
    weights[place(next)] = weighs;
    if (keyed != null) {
      keyed[place(next)] = byKey;
    }
    weight += weighs;
    next++;
  }

  /** Nobody is told that fact, but the state. */
  private void cannotTell(long number, Throwable why) {
    log.error("fact {} of '{}' cannot be told to its watchers", number, live.name, why);
    while (first <= number && first < next) {
      forgetOldest();
    }
    first = Math.max(first, number + 1);
  }

  private int place(long number) {
    return (int) (number & ring.length - 1);
  }

  private void grow() {
    Object[] facts = ring;
    int[] before = weights;
    DictValue[] keyedBefore = keyed;
    ring = new Object[2 * facts.length];
    weights = new int[ring.length];
    keyed = keyed == null ? null : new DictValue[ring.length];
    for (long number = first; number < next; number++) {
      int place = (int) (number & facts.length - 1);
      ring[place(number)] = facts[place];
      weights[place(number)] = before[place];
      if (keyed != null) {
        keyed[place(number)] = keyedBefore[place];
      }
    }
  }

  private void forgetOldest() {
    int place = place(first++);
    weight -= weights[place];
    ring[place] = null;
    weights[place] = 0;
    if (keyed != null) {
      keyed[place] = null;
    }
  }

  // ---------------------------------------------------------------- watchers

  /** See {@link ServedOperations#facts}. */
  Future<DictValue> facts(long from, int most, Wait wait, boolean byKey) {
    long last = turn.shownNumber();
    if (from > last + 1 && live.object.forgetsFactNumbers()) {
      return facts(0, most, wait, byKey);
    }
    if (from < 0 || from > last + 1) {
      throw new BadArguments("facts: 'from' must be at most " + (last + 1) + ", because '" + live.name + "' has "
          + "made " + last
          + " facts, or 0 to start with its state; not " + from + ". If the number is from an earlier object of this "
          + "name, pass the incarnation too");
    }
    if (most < 1) {
      throw new BadArguments("facts: 'most' is the largest number of facts to return, 1 or more, not " + most);
    }
    if (byKey && keyed == null) {
      beginByKey(last + 1);
    }
    reached = Math.max(reached, from);
    Supplier<DictValue> telling = () -> tell(from, most, byKey);
    if (wait.isNone()) {
      DictValue answer = telling.get();
      forgetBuilt();
      return Future.succeededFuture(answer);
    }
    if (from < next) {
      wakeSoon();
      return due.enterOr(wait, telling, telling);
    }
    return waiting.enterOr(wait, () -> from < next && inRound.getAsBoolean(), telling, telling);
  }

  private void beginByKey(long number) {
    if (!(live.object instanceof KeyedState)) {
      throw new BadArguments("facts: 'by_key' needs a dict, which '" + live.name + "' is not; leave it out");
    }
    keyed = new DictValue[ring.length];
    firstKeyed = number;
  }

  /** How many callers wait here. */
  int waiting() {
    return due.size() + waiting.size();
  }

  private void wakeSoon() {
    if (roundSet) {
      return;
    }
    roundSet = true;
    long pauseMs = pausedUntilMs - live.host.clock().nowMs();
    if (pauseMs <= 0) {
      live.host.run(() -> turn.next(this::round));
    } else {
      turn.after(pauseMs, this::round);
    }
  }

  private void round() {
    roundSet = false;
    serving = true;
    told = 0;
    dueFirst = !dueFirst; // neither starves when a round has no room for both
    try {
      turn.parked().serve(dueFirst ? due : waiting);
      turn.parked().serve(dueFirst ? waiting : due);
    } finally {
      serving = false;
      forgetBuilt();
      pausedUntilMs = live.host.clock().nowMs() + 1 + told / WEIGHT_PER_MS;
    }
    if (told >= ROUND_WEIGHT && waiting() > 0) {
      wakeSoon();
    }
  }

  // ---------------------------------------------------------------- what they are told

  private DictValue tell(long from, int most, boolean byKey) {
    told += ANSWER_WEIGHT;
    if (from < first || byKey && from < firstKeyed) {
      return tellGap(byKey);
    }
    if (batch == null || batchFrom != from || batchMost != most || batchByKey != byKey) {
      try {
        buildBatch(from, most, byKey);
      } catch (RuntimeException | StackOverflowError e) { // as in keep
        cannotTell(next - 1, e);
        return tellGap(byKey);
      }
    }
    told += batchWeight;
    return batch;
  }

  private void forgetBuilt() {
    batch = null;
    gap = null;
  }

  private void buildBatch(long from, int most, boolean byKey) {
    List<Value> facts = new ArrayList<>();
    batchWeight = 0;
    long number = from;
    for (; number < next && facts.size() < most; number++) {
      DictValue fact = byKey ? keyed[place(number)] : told(number);
      if (fact != null) {
        facts.add(fact);
      }
      batchWeight += weights[place(number)];
    }
    batchFrom = from;
    batchMost = most;
    batchByKey = byKey;
    batch = answer(new ListValue(facts), number, Value.none());
  }

  private DictValue told(long number) {
    int place = place(number);
    if (ring[place] instanceof DictValue before) {
      return before;
    }
    FactCodec.FactValue fact = codec.toValue(ring[place]);
    Map<Value, Value> entries = new LinkedHashMap<>(8);
    entries.put(NUMBER, Value.of(number));
    entries.put(FACT, fact.name());
    entries.put(PARTS, withoutSession(fact.parts()));
    DictValue told = new DictValue(entries);
    ring[place] = told;
    return told;
  }

  /** A whole session id identifies a caller: watchers get the public id of the client in its place. */
  private static DictValue withoutSession(DictValue parts) {
    if (!(parts.entries().get(SESSION) instanceof StringValue session)) {
      return parts;
    }
    Map<Value, Value> shown = new LinkedHashMap<>(parts.entries());
    shown.put(SESSION, Value.of(ClientId.of(session.value())));
    return new DictValue(shown);
  }

  private DictValue gapWith(Value present) {
    long last = turn.shownNumber();
    return answer(Value.list(), last + 1, DictValue.of("number", last, "state", present));
  }

  private DictValue tellGap(boolean byKey) {
    if (byKey) {
      return gapWith(Value.none());
    }
    if (gap == null) {
      gap = gapWith(presentState());
    }
    told += stateWeight;
    return gap;
  }

  private DictValue answer(ListValue facts, long nextNumber, Value gapOrNone) {
    reached = Math.max(reached, nextNumber);
    return DictValue.of("facts", facts, "next", nextNumber, "gap", gapOrNone, "incarnation", live.incarnation);
  }

  /** The facts that give the present state; None when they are too many, or the class tells none. */
  private Value presentState() {
    stateWeight = 0;
    if (live.object instanceof OpaqueInstance) {
      return Value.none();
    }
    List<Value> facts = new ArrayList<>();
    try (Stream<?> snapshot = state.snapshot()) {
      for (Iterator<?> each = snapshot.iterator(); each.hasNext();) {
        Object whole = live.object instanceof UserObject<?> own ? own.whole(each.next()) : each.next();
        if (whole == null) {
          return Value.none();
        }
        Object fact = Bookkeeping.forWatchers(whole);
        if (fact == null) {
          continue;
        } else if (fact instanceof FactsOnDisk) {
          return Value.none();
        }
        FactCodec.FactValue told = codec.toValue(fact);
        facts.add(DictValue.of("fact", told.name(), "parts", withoutSession(told.parts())));
        stateWeight += ENTRY_WEIGHT + codec.weigh(fact, limits.getStateBytes());
        if (stateWeight > limits.getStateBytes() && !(live.object instanceof StandingInstance)) { // its one fact
          return Value.none();
        }
      }
    }
    return new ListValue(facts);
  }
}
