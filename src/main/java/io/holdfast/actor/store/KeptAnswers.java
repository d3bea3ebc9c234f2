package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.AnswerKept;
import io.holdfast.actor.store.ActorFact.AnswersCounted;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryScan.Found;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Replica.FactSink;
import io.holdfast.journal.Replica.StreamedFacts;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The answers that one actor keeps for idempotency keys. They are in the {@link EntryStore}, in a few
 * <i>generations</i>: answers that expire at about the same time share a space. The actor has only the count of each
 * generation, and forgets it as a whole when its last answer has expired. So no answer takes heap or has a timer, and
 * expiry reads nothing.
 *
 * <p>As with entries, the store may be ahead of the counts in a snapshot. See {@link EntryFacts}.
 */
@ApiStatus.Internal
public final class KeptAnswers {
  /** A generation lasts for this part of the retention. With more, space comes back sooner, and lookups take longer. */
  private static final int GENERATIONS = 4;
  private static final byte[] COUNTED = StateNumbers.beginning("answers_counted");
  private static final int PAGE = 1_024;
  private static final int PAGE_BYTES = 64 << 10;

  private Map<Long, AnswersCounted> generations = Map.of(); // by number; most actors never have one

  /** Entries have the spaces above 0, and {@link MessageBodies} has -1. */
  private static Space spaceOf(long incarnation, long generation) {
    return new Space(incarnation, -1 - generation);
  }

  // ---------------------------------------------------------------- facts

  void apply(ActorFact fact) {
    if (fact instanceof AnswersCounted counted) {
      generations = generations.isEmpty() ? new TreeMap<>() : generations;
      generations.compute(counted.generation(), (number, before) -> counted.bytes() == 0 ? null : counted);
    }
  }

  static void apply(ActorFact fact, long incarnation, EntryStore store) {
    if (fact instanceof AnswerKept kept) {
      store.write(spaceOf(incarnation, kept.generation()),
          List.of(Map.entry(EntryBytes.key(Value.of(kept.id())), EntryBytes.stored(kept.untilMs(), kept.answer()))));
    } else if (fact instanceof AnswersCounted counted && counted.bytes() == 0) {
      store.forget(spaceOf(incarnation, counted.generation()));
    }
  }

  /**
   * Returns the facts that keep an answer.
   *
   * @param factNumber of the actor's latest fact. A new generation takes the next, so no number is used twice
   */
  public List<ActorFact> keep(String id, FirstAnswer.Storable answer, long wallMs, long retentionMs, long factNumber) {
    long untilMs = wallMs + retentionMs;
    AnswersCounted before = new AnswersCounted(factNumber + 1, untilMs, untilMs, 0);
    for (AnswersCounted each : generations.values()) {
      before = Math.abs(untilMs - each.firstMs()) <= retentionMs / GENERATIONS ? each : before;
    }
    return List.of(new AnswersCounted(before.generation(), before.firstMs(), Math.max(before.lastMs(), untilMs),
        before.bytes() + id.length() + answer.bytes()),
        new AnswerKept(before.generation(), id, untilMs, answer.value()));
  }

  /** Returns the facts that end the generations whose answers have all expired at that time. */
  public List<ActorFact> expire(long wallMs) {
    return generations.values().stream().filter(each -> each.lastMs() <= wallMs)
        .<ActorFact>map(each -> new AnswersCounted(each.generation(), each.firstMs(), each.lastMs(), 0)).toList();
  }

  Collection<AnswersCounted> generations() {
    return generations.values();
  }

  long bytes() {
    long bytes = 0;
    for (AnswersCounted each : generations.values()) {
      bytes += each.bytes();
    }
    return bytes;
  }

  /** When the next generation ends, on the wall clock. */
  long expiryMs() {
    long expiryMs = ActorData.NEVER;
    for (AnswersCounted each : generations.values()) {
      expiryMs = Math.min(expiryMs, each.lastMs());
    }
    return expiryMs;
  }

  // ---------------------------------------------------------------- the store

  /** Looks for an answer that has not expired. The actor must not change meanwhile. Completes on any thread. */
  public Future<Optional<FirstAnswer>> find(String id, long wallMs, long incarnation, EntryStore store) {
    List<Space> spaces = new ArrayList<>(generations.size());
    generations.keySet().forEach(generation -> spaces.add(spaceOf(incarnation, generation)));
    return store.findInEach(spaces, EntryBytes.key(Value.of(id))).map(found -> found.isEmpty() ? Optional.empty()
        : found.stream().filter(stored -> EntryBytes.versionOf(stored) > wallMs).findAny()
            .map(stored -> FirstAnswer.read(EntryBytes.valueOf(stored))));
  }

  /** Frees the answers of an actor that was dropped. */
  static void forget(Collection<AnswersCounted> generations, long incarnation, EntryStore store) {
    generations.forEach(each -> store.forget(spaceOf(incarnation, each.generation())));
  }

  /** Of a packed actor, which may be null. */
  static List<AnswersCounted> generationsIn(Captured packed) {
    return packed == null || packed.facts() == null ? List.of() : Arrays.stream(packed.facts())
        .filter(fact -> StateNumbers.begins((byte[]) fact, COUNTED))
        .map(fact -> (AnswersCounted) FactObject.STORED.facts().decode((byte[]) fact)).toList();
  }

  /** Returns the answers of a packed actor, for a snapshot or an export. */
  static Stream<StreamedFacts> streamed(Captured packed, EntryStore store) {
    return generationsIn(packed).stream()
        .map(each -> sink -> give(packed.made().incarnation(), each.generation(), store, sink));
  }

  private static void give(long incarnation, long generation, EntryStore store, FactSink sink) throws IOException {
    for (KeyRange rest = KeyRange.ALL; rest != null;) {
      Found page = store.scanNow(spaceOf(incarnation, generation), new Asked(rest, false, PAGE, PAGE_BYTES));
      for (Map.Entry<byte[], byte[]> each : page.entries()) {
        sink.take(FactObject.STORED.facts().encode(new AnswerKept(generation,
            ((StringValue) EntryBytes.keyOf(each.getKey())).value(), EntryBytes.versionOf(each.getValue()),
            EntryBytes.valueOf(each.getValue()))));
      }
      rest = page.hasMore() ? rest.after(page.lastKey()) : null;
    }
  }
}
