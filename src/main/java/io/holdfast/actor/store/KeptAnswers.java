package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.AnswerKept;
import io.holdfast.actor.store.ActorFact.AnswersCounted;
import io.holdfast.actor.store.ActorFact.AnswersStored;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryScan.Found;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Replica.FactSink;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
  static Space spaceOf(long incarnation, long generation) {
    return new Space(incarnation, -1 - generation);
  }

  static boolean isOwnSpace(long number) {
    return number < -1;
  }

  /** An id is base64, so it sorts within {@link KeyRange#ALL}. */
  static byte[] keyOf(String id) {
    return id.getBytes(StandardCharsets.US_ASCII);
  }

  // ---------------------------------------------------------------- facts

  void apply(ActorFact fact) {
    if (fact instanceof AnswerKept kept) {
      AnswersCounted before = generations.get(kept.generation());
      long bytes = kept.id().length() + Weight.of(kept.answer(), Long.MAX_VALUE);
      apply(before == null ? new AnswersCounted(kept.generation(), kept.untilMs(), kept.untilMs(), bytes)
          : new AnswersCounted(kept.generation(), before.firstMs(), Math.max(before.lastMs(), kept.untilMs()),
              before.bytes() + bytes));
    } else if (fact instanceof AnswersCounted counted && counted.bytes() == 0) {
      generations = new TreeMap<>(generations);
      generations.remove(counted.generation());
    } else if (fact instanceof AnswersCounted counted) {
      generations = generations.isEmpty() ? new TreeMap<>() : generations;
      generations.put(counted.generation(), counted);
    }
  }

  static void apply(ActorFact fact, long incarnation, EntryStore store) {
    if (fact instanceof AnswerKept kept) {
      store.write(spaceOf(incarnation, kept.generation()), List.of(entry(kept.id(), kept.untilMs(), kept.answer())));
    } else if (fact instanceof AnswersStored stored) {
      store.write(spaceOf(incarnation, stored.generation()), stored.answers().stream().map(each ->
          entry(((StringValue) each.get(0)).value(), ((IntValue) each.get(1)).value(), each.get(2))).toList());
    } else if (fact instanceof AnswersCounted counted && counted.bytes() == 0) {
      store.forget(spaceOf(incarnation, counted.generation()));
    }
  }

  /** The time takes the place of an entry's version. */
  private static Map.Entry<byte[], byte[]> entry(String id, long untilMs, Value answer) {
    return Map.entry(keyOf(id), EntryBytes.stored(untilMs, answer));
  }

  /**
   * Returns the fact that keeps an answer.
   *
   * @param factNumber of the actor's latest fact. A new generation takes the next, so no number is used twice
   */
  public AnswerKept keep(String id, Value answer, long wallMs, long retentionMs, long factNumber) {
    long untilMs = wallMs + retentionMs;
    long generation = factNumber + 1;
    for (AnswersCounted each : generations.values()) {
      generation = Math.abs(untilMs - each.firstMs()) <= retentionMs / GENERATIONS ? each.generation() : generation;
    }
    return new AnswerKept(generation, id, untilMs, answer);
  }

  /** Returns the facts that end the generations whose answers have all expired at that time. */
  public List<ActorFact> expire(long wallMs) {
    return generations.values().stream().filter(each -> each.lastMs() <= wallMs).map(KeptAnswers::ended).toList();
  }

  public Collection<AnswersCounted> generations() {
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
    byte[] key = keyOf(id);
    if (generations.isEmpty()) {
      return Future.succeededFuture(Optional.empty());
    }
    List<Space> spaces = new ArrayList<>(generations.size());
    generations.forEach((generation, counted) -> spaces.add(spaceOf(incarnation, generation)));
    return store.findInEach(spaces, key).map(found -> found.isEmpty() ? Optional.empty() : found.stream()
        .filter(stored -> EntryBytes.versionOf(stored) > wallMs).findAny()
        .map(stored -> FirstAnswer.read(EntryBytes.valueOf(stored))));
  }

  /**
   * A page of answers without their results.
   *
   * @param rest of their generation; null after its last page
   */
  public record ErasedPage(List<AnswerKept> answers, KeyRange rest) {
  }

  /** Completes on any thread. */
  public static Future<ErasedPage> readErased(long incarnation, long generation, KeyRange range, EntryStore store) {
    return store.scan(spaceOf(incarnation, generation), new Asked(range, false, PAGE, PAGE_BYTES), List.of())
        .map(page -> new ErasedPage(page.entries().stream().map(each -> new AnswerKept(generation,
            new String(each.getKey(), StandardCharsets.US_ASCII), EntryBytes.versionOf(each.getValue()),
            KeyMarks.erased(EntryBytes.valueOf(each.getValue())))).toList(),
            page.hasMore() ? range.after(page.lastKey()) : null));
  }

  /** Null if that generation has ended. */
  public AnswersCounted count(long generation) {
    return generations.get(generation);
  }

  public boolean has(long generation) {
    return generations.containsKey(generation);
  }

  /** Returns the facts that end a generation early, unless it has changed since it had this count. */
  public List<ActorFact> end(AnswersCounted seen) {
    return seen.equals(generations.get(seen.generation())) ? List.of(ended(seen)) : List.of();
  }

  private static ActorFact ended(AnswersCounted counted) {
    return new AnswersCounted(counted.generation(), counted.firstMs(), counted.lastMs(), 0);
  }

  /** Returns the facts that replace answers of one generation, unless that has expired meanwhile. */
  public List<ActorFact> replace(List<AnswerKept> page) {
    return page.isEmpty() || !has(page.get(0).generation()) ? List.of()
        : List.of(new AnswersStored(page.get(0).generation(), page.stream()
            .map(each -> List.of(Value.of(each.id()), Value.of(each.untilMs()), each.answer())).toList()));
  }

  /** Frees the answers of an actor that was dropped. */
  static void forget(Collection<AnswersCounted> generations, long incarnation, EntryStore store) {
    generations.forEach(each -> store.forget(spaceOf(incarnation, each.generation())));
  }

  /** Of a packed actor, which may be null. */
  static List<AnswersCounted> generationsIn(Captured packed) {
    return EntryFacts.factsIn(packed, COUNTED, AnswersCounted.class);
  }

  /** Gives the answers of one generation, for a snapshot or an export. */
  static void give(long incarnation, long generation, EntryStore store, FactSink sink) throws IOException {
    for (KeyRange rest = KeyRange.ALL; rest != null;) {
      Found page = store.scanNow(spaceOf(incarnation, generation), new Asked(rest, false, PAGE, PAGE_BYTES));
      if (!page.entries().isEmpty()) {
        sink.take(encode(generation, page.entries()));
      }
      rest = page.hasMore() ? rest.after(page.lastKey()) : null;
    }
  }

  /** An {@link AnswersStored} as its codec writes it. The answers are JSON already, and ids need no escapes. */
  private static byte[] encode(long generation, List<Map.Entry<byte[], byte[]>> answers) {
    return EntryFacts.withRows(new AnswersStored(generation, List.of()), answers, (each, out) -> out.octet('"')
        .raw(each.getKey(), 0, each.getKey().length).octet('"').octet(',')
        .digits(EntryBytes.versionOf(each.getValue())));
  }
}
