package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AnswerKept;
import io.holdfast.actor.store.ActorFact.AnswersStored;
import io.holdfast.actor.store.FirstAnswer;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The idempotency keys of actors whose names were erased. They are the kept answers of a <i>tombstone</i>: a hidden
 * actor of the same type, whose name has only the hash that decides the partition. So they are stored, exported and
 * expired like all answers, and stay in the partition of their actor under any layout. Thread-safe.
 */
final class ErasedKeys {
  private static final String MARK = "/%00erased-";
  /** The factor of {@link String#hashCode}. Seven digits of this base reach every hash. */
  private static final int BASE = 31;
  private static final int DIGITS = 7;

  private final ActorTable table;
  private final Map<String, Future<Boolean>> hasTombstones = new ConcurrentHashMap<>(); // by type

  ErasedKeys(ActorTable table) {
    this.table = table;
  }

  static boolean isTombstone(String name) {
    return name.startsWith(MARK, name.indexOf('/'));
  }

  /** Stored keys depend on it, so it never changes. Several actors may share a tombstone. */
  static String tombstoneOf(String name) {
    String tag = PartitionLayout.tagOf(name, name.indexOf('/') + 1);
    String zero = ActorNames.type(name) + MARK + "0".repeat(DIGITS);
    char[] text = zero.toCharArray();
    long rest = Integer.toUnsignedLong((tag == null ? name : tag).hashCode() - zero.hashCode());
    for (int at = text.length - 1; rest > 0; at--, rest /= BASE) {
      text[at] += (char) (rest % BASE);
    }
    return new String(text);
  }

  /** False for a tag that stays in partition 0, whatever its hash. */
  boolean canTake(String name) {
    PartitionLayout layout = table.host.layout();
    return layout.partitionOf(tombstoneOf(name)) == layout.partitionOf(name);
  }

  /** Completes when the tombstone of that actor has these answers durably. */
  Future<Void> add(String name, List<AnswerKept> answers) {
    hasTombstones.put(ActorNames.type(name), Future.succeededFuture(true));
    long retentionMs = table.host.limits().getIdempotencyMs();
    return withTombstone(name, true, tombstone -> tombstone.changeAnswers(own -> answers.stream()
        .<ActorFact>map(each -> own.keep(CallFingerprint.idAtTombstone(name, each.id()), each.answer(),
            each.untilMs() - retentionMs, retentionMs, tombstone.runtime.factNumber())).toList()));
  }

  /** Call this in a turn of the actor. Completes on any thread, and at once if its type has no tombstone. */
  Future<Optional<FirstAnswer>> find(LoadedActor actor, String id, long wallMs) {
    Future<Boolean> mayHave = actor.lacksTombstone ? null : hasAny(actor.cell.counts.type);
    if (mayHave == null || Boolean.FALSE.equals(mayHave.result())) {
      actor.lacksTombstone = true;
      return Future.succeededFuture(Optional.empty());
    }
    return mayHave.compose(may -> !may ? Future.<Optional<FirstAnswer>>succeededFuture()
        : withTombstone(actor.name(), false, tombstone -> tombstone.data().answers().find(
            CallFingerprint.idAtTombstone(actor.name(), id), wallMs, tombstone.incarnation(), tombstone.entries())))
        .map(found -> {
          actor.lacksTombstone = found == null;
          return found == null ? Optional.empty() : found;
        });
  }

  /** As {@link KeyMarks#mark}, in a turn of the actor. Gives the counts when the tombstone has changed durably. */
  Future<Map<String, Long>> mark(LoadedActor actor, Map<String, KeyStatus> keys, boolean stores) {
    Map<String, KeyStatus> there = new LinkedHashMap<>();
    return hasAny(actor.cell.counts.type).compose(may -> !may ? Future.<KeyMarks.Marked>succeededFuture()
        : withTombstone(actor.name(), false, tombstone -> {
          keys.forEach((id, status) -> there.put(CallFingerprint.idAtTombstone(actor.name(), id), status));
          return tombstone.keyMarks().mark(there);
        })).compose(marked -> marked == null || marked.facts().isEmpty() ? Future.succeededFuture(Map.of())
            : withTombstone(actor.name(), false, tombstone -> tombstone.changeAnswers(own -> marked.facts().stream()
                .filter(fact -> stores && own.has(((AnswersStored) fact).generation())).toList()))
                .map(marked.keys().counts()));
  }

  private Future<Boolean> hasAny(String type) {
    Future<Boolean> known = hasTombstones.get(type);
    return known != null && !known.failed() ? known
        : hasTombstones.merge(type, search(type + MARK), (other, own) -> other.failed() ? own : other);
  }

  /** The heap comes first: an actor that leaves it is on disk before. */
  private Future<Boolean> search(String prefix) {
    boolean isInHeap = table.hasInHeapBeginning(prefix);
    return isInHeap || !table.file.isUsed() ? Future.succeededFuture(isInHeap) : table.file.soon(() ->
        table.file.names(prefix, true, 1).stream().anyMatch(first -> first.name().startsWith(prefix)));
  }

  /** Gives null if there is none, and none is to be made. */
  private <T> Future<T> withTombstone(String of, boolean makes, Function<LoadedActor, Future<T>> task) {
    return table.withActorOrNew(tombstoneOf(of), makes, task);
  }
}
