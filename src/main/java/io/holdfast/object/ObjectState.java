package io.holdfast.object;

import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Replica.LaterFacts;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.object.KeptTimes.KeyDate;
import io.holdfast.object.paging.FactPage;
import io.holdfast.object.paging.PagedObject;
import io.holdfast.object.paging.Pager;
import io.holdfast.object.session.ObjectSessions;
import io.holdfast.value.References;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one object as its journal knows it: captured for snapshots, and brought back from them and from the
 * turns after them. An object is brought back before it begins to serve. If that fails, the object is broken. It throws
 * only if the host cannot read its scratch files, or runs out of memory.
 */
final class ObjectState {
  private static final Logger log = LoggerFactory.getLogger(ObjectState.class);
  private static final int DATES_AT_ONCE = 256;

  private final LiveObject live;
  private final ObjectSessions sessions;
  private final Turn turn;
  private Set<String> references; // as of the fact referencesAt; null until they are asked for
  private long referencesAt;
  private AwaitingFacts awaiting; // null unless the facts of a snapshot are being replayed

  /**
   * The answers of a snapshot that was written without the object's class. They point to the facts that have removed
   * their items, so they are taken over after those.
   *
   * @param ways how to put back what each fact so far has removed
   */
  private record AwaitingFacts(Kept kept, int facts, List<BooleanSupplier> ways) {
  }

  ObjectState(LiveObject live, ObjectSessions sessions, Turn turn) {
    this.live = live;
    this.sessions = sessions;
    this.turn = turn;
  }

  /**
   * Facts that, applied in order to a new object with the same options, give the present state. Some may be {@link
   * FactsOnDisk}.
   */
  Stream<Object> snapshot() {
    return snapshot(times -> facts(times.name(), times.dates())).map(Object.class::cast);
  }

  private Stream<?> snapshot(Function<KeptTimes, Stream<?>> dates) {
    Stream<?> state = live.options.isUnchanged() && live.common.isEmpty() ? live.snapshot()
        : Stream.concat(Stream.concat(live.options.snapshot(), live.common.snapshot()), live.snapshot());
    for (KeptTimes times : live.object.keptTimes) {
      state = Stream.concat(state, dates.apply(times));
    }
    return state;
  }

  private static Stream<?> facts(String times, Stream<KeyDate> dates) {
    return dates.map(date -> new CommonFact.DatedKey(times, date.key(), date.wallMs()));
  }

  private static Stream<LaterFacts> laterFacts(KeptTimes times) {
    String name = times.name();
    List<KeyDate> all = times.capturedDates();
    return IntStream.iterate(0, from -> from < all.size(), from -> from + DATES_AT_ONCE)
        .mapToObj(from -> () -> facts(name, all.subList(from, Math.min(all.size(), from + DATES_AT_ONCE)).stream()));
  }

  /** The object between two turns. */
  Captured capture() {
    Captured now = sessions.capture(turn.factNumber(), snapshot(ObjectState::laterFacts).toArray());
    return turn.passed() == null ? now : turn.passed().asKept(now);
  }

  /** The names of the objects that it refers to. Takes time in proportion to its size when it has changed. */
  Set<String> references() {
    if (references == null || referencesAt != turn.factNumber()) {
      Set<String> names = new HashSet<>();
      snapshot().forEach(fact -> {
        if (fact instanceof FactsOnDisk stored) {
          names.addAll(stored.references());
        } else {
          References.in(live.type.facts().toValue(fact).parts(), found -> names.add(found.name()));
        }
      });
      references = Set.copyOf(names);
      referencesAt = turn.factNumber();
    }
    return references;
  }

  /** Adds its details to {@code describe}. */
  void describe(BiConsumer<String, Value> details) {
    live.common.describe(details);
    live.object.describe(details);
  }

  // ---------------------------------------------------------------- bringing it back

  /** Takes over what a snapshot says besides facts. */
  void replay(Kept kept) {
    turn.replayed(kept.factNumber());
    awaiting = new AwaitingFacts(kept, kept.answers().stream().map(JournalRecord.Answer::removed)
        .filter(Objects::nonNull).mapToInt(removed -> removed.from() + removed.count()).max().orElse(0),
        new ArrayList<>());
    replayAnswersIfDue();
  }

  private void replayAnswersIfDue() {
    if (awaiting instanceof AwaitingFacts(Kept kept, int facts, List<BooleanSupplier> ways) && ways.size() >= facts) {
      awaiting = null;
      sessions.replay(kept.sessions(), kept.latest(), kept.answers(), ways);
    }
  }

  /** Applies facts of a snapshot or a checkpoint. */
  void replay(List<byte[]> facts) {
    for (byte[] fact : facts) {
      FactPage.Link link = live.pager == null || live.hasEnded() ? null : FactPage.Link.in(fact);
      List<BooleanSupplier> ways = awaiting == null ? null : awaiting.ways;
      if (link == null) {
        replayEncoded(fact, ways);
      } else {
        ((PagedObject) live.object).restorePage(live.pager.restore(link), link.index());
        if (ways != null) {
          ways.add(null);
        }
      }
      replayAnswersIfDue();
    }
  }

  /** Applies the facts of a turn, except those that a snapshot has brought already. */
  void replay(StoredRecord.Turn kept) {
    long number = kept.firstNumber();
    long next = turn.factNumber() + 1;
    if (number > next && !live.hasEnded() && !live.object.passesCallsOn()) {
      live.end(LiveObject.broken("the journal of '" + live.name + "' lacks fact " + next
          + ": it continues with fact " + number));
    }
    List<BooleanSupplier> ways = null;
    for (JournalRecord.Answer answer : kept.answers()) {
      ways = ways == null && answer.removed() != null ? new ArrayList<>() : ways;
    }
    for (byte[] fact : kept.facts()) {
      if (number++ > turn.factNumber()) {
        replayEncoded(fact, ways);
        turn.replayed(number - 1);
      }
    }
    sessions.replay(kept.sessions(), null, kept.answers(), ways == null ? List.of() : ways);
  }

  /** @param ways takes how to put back what the fact removes; null if nobody wants to know */
  private void replayEncoded(byte[] fact, List<BooleanSupplier> ways) {
    if (live.hasEnded()) {
      return;
    }
    try {
      Object decoded = live.type.facts().decode(fact);
      if (ways != null) {
        ways.add(decoded instanceof CommonFact ? null : live.object.putBackOf(decoded));
      }
      replay(decoded);
    } catch (Pager.UnreadablePage | OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      log.error("{} '{}' cannot be brought back", live.type.name(), live.name, e);
      live.end(LiveObject.broken("a fact of '" + live.name + "' in the journal cannot be applied: " + e));
    }
  }

  void replay(Object fact) {
    if (fact instanceof CommonFact known) {
      live.apply(known);
    } else {
      live.object.applyFact(fact);
    }
    live.arrangePages();
  }
}
