package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.AnswerKept;
import io.holdfast.actor.store.ActorFact.AnswersCounted;
import io.holdfast.actor.store.ActorFact.AnswersStored;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.overview.FreedKeys;
import io.holdfast.overview.PastTurn.KeyChange;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Frees idempotency keys, and marks their calls as undone. A free key's answer has long expired, and that of an undone
 * call is an error. Both keep the first answer, for the revert of a revert. Use it
 * in a turn of the actor; its futures complete on any thread.
 */
@ApiStatus.Internal
public final class KeyMarks {
  /** The type of the error for the repeat of an undone call. */
  public static final String UNDONE = "CallUndone";
  /** In the counts of {@link FreedKeys}. */
  public static final String DONE = "done";

  /** The time of a free key's answer. */
  private static final long FREED_MS = 1;
  /** The first answer follows the items of the error. */
  private static final int ITEMS_OF_ERROR = 4;
  /** A larger result is not kept in a mark, so that one turn can mark thousands. */
  private static final int HEAVIEST = 4 << 10;
  private static final int PAGE = 1_024;
  private static final int PAGE_BYTES = 1 << 20;

  private final KeptAnswers answers = new KeptAnswers();
  private final long incarnation;
  private final EntryStore store;
  private final long wallMs;

  /** The facts that change some keys, and what repeats got until then. */
  public record Marked(List<ActorFact> facts, FreedKeys keys) {
  }

  public KeyMarks(KeptAnswers answers, long incarnation, EntryStore store, long wallMs) {
    answers.generations().forEach(this.answers::apply); // a copy, which other threads can read
    this.incarnation = incarnation;
    this.store = store;
    this.wallMs = wallMs;
  }

  // ---------------------------------------------------------------- one answer

  public static KeyStatus statusOf(AnswerKept kept) {
    return kept.untilMs() == FREED_MS ? KeyStatus.FREE : isUndone(kept.answer()) ? KeyStatus.UNDONE
        : FirstAnswer.read(kept.answer()).hasFailed() ? KeyStatus.FAILED : KeyStatus.DONE;
  }

  /** What a fact does to keys. */
  public static List<KeyChange> changesIn(ActorFact fact) {
    Stream<AnswerKept> all = fact instanceof AnswerKept own ? Stream.of(own) : fact instanceof AnswersStored stored
        ? stored.answers().stream().map(each -> new AnswerKept(stored.generation(), ((StringValue) each.get(0)).value(),
            ((IntValue) each.get(1)).value(), each.get(2))) : Stream.empty();
    return all.map(each -> new KeyChange(each.id(), statusOf(each), each == fact, each.untilMs())).toList();
  }

  private static boolean isUndone(Value answer) {
    return ((ListValue) answer).items().size() > ITEMS_OF_ERROR;
  }

  private static Value firstIn(Value answer) {
    List<Value> items = ((ListValue) answer).items();
    return isUndone(answer) ? new ListValue(items.subList(ITEMS_OF_ERROR, items.size())) : answer;
  }

  private static Value undone(Value first) {
    Value error = new FirstAnswer(FirstAnswer.read(first).fingerprint(), null, new Failed(UNDONE, "the call with this "
        + "idempotency key has run, and an operator has reverted it since. Some of its effects remain, such as what it "
        + "sent, so nothing ran now; to let it run again, an operator frees the key with 'holdfast free-keys'"))
        .storable();
    return new ListValue(Stream.of(error, first).flatMap(each -> ((ListValue) each).items().stream()).toList());
  }

  /** What an erasure leaves of a stored answer. */
  static Value erased(Value answer) {
    Value first = FirstAnswer.read(firstIn(answer)).erased().storable();
    return isUndone(answer) ? undone(first) : first;
  }

  /** An answer that is light enough for a mark, with the type of its error or {@link #DONE}. */
  private record FoundAnswer(AnswerKept kept, String type) {
    static FoundAnswer of(long generation, byte[] key, byte[] stored) {
      Value answer = EntryBytes.valueOf(stored);
      HoldfastException failure = FirstAnswer.read(answer).failure();
      AnswerKept kept = new AnswerKept(generation, new String(key, StandardCharsets.US_ASCII),
          EntryBytes.versionOf(stored), stored.length > HEAVIEST && !isUndone(answer) ? erased(answer) : answer);
      return new FoundAnswer(kept, failure == null || statusOf(kept) == KeyStatus.DONE ? DONE
          : failure instanceof Failed failed ? String.valueOf(failed.type()) : failure.getClass().getSimpleName());
    }
  }

  /** Returns null if it stays as it is. */
  private AnswerKept marked(AnswerKept kept, KeyStatus wanted) {
    KeyStatus status = statusOf(kept);
    boolean changes = switch (wanted) {
      case FREE -> status != KeyStatus.FREE;
      case UNDONE -> status == KeyStatus.DONE;
      case DONE -> status == KeyStatus.FREE || status == KeyStatus.UNDONE;
      case FAILED -> false;
    };
    long untilMs = wanted == KeyStatus.FREE ? FREED_MS
        : status == KeyStatus.FREE ? answers.count(kept.generation()).lastMs() : kept.untilMs();
    return !changes ? null : new AnswerKept(kept.generation(), kept.id(), untilMs,
        wanted == KeyStatus.UNDONE ? undone(kept.answer()) : firstIn(kept.answer()));
  }

  // ---------------------------------------------------------------- the store

  /** Gives each of these ids its status, if the actor has an answer for it. */
  public Future<Marked> mark(Map<String, KeyStatus> wanted) {
    List<byte[]> keys = wanted.keySet().stream().map(KeptAnswers::keyOf).toList();
    List<Future<List<FoundAnswer>>> reads = answers.generations().stream().map(each -> store.find(
        KeptAnswers.spaceOf(incarnation, each.generation()), keys,
        (key, stored) -> stored == null ? null : FoundAnswer.of(each.generation(), key, stored))).toList();
    return Future.all(reads).map(all -> {
      Map<String, FoundAnswer> latest = new LinkedHashMap<>(); // a key that was used again has several
      reads.stream().flatMap(read -> read.result().stream()).filter(Objects::nonNull)
          .filter(found -> found.kept.untilMs() == FREED_MS || found.kept.untilMs() > wallMs).forEach(found ->
              latest.merge(found.kept.id(), found, (earlier, later) ->
                  later.kept.untilMs() >= earlier.kept.untilMs() ? later : earlier));
      return marked(latest.values(), wanted::get, null);
    });
  }

  /**
   * Frees the chosen keys among one page of the answers.
   *
   * @param chooses by the status, and by the type of the error
   * @param after the {@code next} of the page before: a generation, a space and an id. Empty for the first
   */
  public Future<Marked> free(BiPredicate<KeyStatus, String> chooses, String after) {
    String[] place = (after.isEmpty() ? "0 " : after).split(" ", 2);
    long least = Long.parseLong(place[0]);
    List<Long> left = answers.generations().stream().map(AnswersCounted::generation).filter(each -> each >= least)
        .toList();
    if (left.isEmpty()) {
      return Future.succeededFuture(marked(List.of(), id -> KeyStatus.FREE, null));
    }
    long generation = left.get(0);
    KeyRange range = generation > least || place[1].isEmpty() ? KeyRange.ALL
        : KeyRange.ALL.after(KeptAnswers.keyOf(place[1]));
    return store.scan(KeptAnswers.spaceOf(incarnation, generation), new EntryScan.Asked(range, false, PAGE, PAGE_BYTES),
        List.of()).map(page -> marked(page.entries().stream()
            .map(each -> FoundAnswer.of(generation, each.getKey(), each.getValue()))
            .filter(found -> found.kept.untilMs() > wallMs && chooses.test(statusOf(found.kept), found.type)).toList(),
            id -> KeyStatus.FREE,
            page.hasMore() ? generation + " " + new String(page.lastKey(), StandardCharsets.US_ASCII)
                : left.size() > 1 ? left.get(1) + " " : null));
  }

  private Marked marked(Collection<FoundAnswer> found, Function<String, KeyStatus> wanted, String next) {
    Map<Long, List<AnswerKept>> byGeneration = new TreeMap<>();
    Map<String, Long> counts = new TreeMap<>();
    for (FoundAnswer each : found) {
      AnswerKept marked = marked(each.kept, wanted.apply(each.kept.id()));
      if (marked != null) {
        byGeneration.computeIfAbsent(marked.generation(), first -> new ArrayList<>()).add(marked);
        counts.merge(each.type, 1L, Long::sum);
      }
    }
    return new Marked(byGeneration.values().stream().flatMap(page -> answers.replace(page).stream()).toList(),
        new FreedKeys(counts, Optional.ofNullable(next)));
  }
}
