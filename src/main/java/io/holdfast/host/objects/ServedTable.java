package io.holdfast.host.objects;

import io.holdfast.host.session.SessionMessages.DeliveredMessages;
import io.holdfast.journal.Replica;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.transaction.AnswerStore;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** A table that this host serves, for one term. Futures complete on any thread. */
@ApiStatus.Internal
public interface ServedTable extends ExtensionTable {
  /** The names from this one on, in order, each with its creation, or with null if a listing leaves it out. */
  default Future<Iterator<Map.Entry<String, Made>>> from(String name, boolean inclusive, int atLeast) {
    return Future.succeededFuture(Collections.emptyIterator());
  }

  /** As {@link #from}, of the objects in the heap. */
  default Iterator<Map.Entry<String, Made>> inHeapFrom(String name, boolean inclusive) {
    return Collections.emptyIterator();
  }

  default boolean hasAnyOf(String type) {
    return false;
  }

  /**
   * Holds back the calls of these types that have not begun, except those that pass. Gives the objects that run a call.
   *
   * @param holder its next pause replaces this one
   */
  default Future<List<WindDown.Activity>> pause(Object holder, Predicate<String> types, Predicate<Call> passes) {
    return Future.succeededFuture(List.of());
  }

  /** Ends the pause of this holder. */
  default void resume(Object holder) {
  }

  /** Completes when all that its objects have decided so far is durable. */
  default Future<?> lastKept() {
    return Future.succeededFuture();
  }

  /** A sentence for each type that this host cannot run. */
  default List<String> problems() {
    return List.of();
  }

  /** See {@link Replica#rebuildFiles}. */
  default void rebuildFiles(Replica.StoredRecords journal) {
  }

  /** See {@link Replica#rewriteFiles}. */
  default void rewriteFiles(Replica.StoredRecords journal) {
  }

  /** Before an erasure: tells the log of the objects that have deleted themselves. */
  default Future<?> removeDeleted() {
    return Future.succeededFuture();
  }

  /** Which of its messages with a lower number it will not send again. */
  default Future<DeliveredMessages> deliveredBelow(long bound, Clock clock) {
    return Future.succeededFuture(new DeliveredMessages(bound, List.of(), true));
  }

  /** Where an object of this partition keeps its answers for idempotency keys; null for nowhere. */
  default AnswerStore answersOf(String object) {
    return null;
  }
}
