package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;

/**
 * Rebuilds the {@link ActorFile} of a running table from the journal, after damage or for an erasure. All methods
 * block.
 *
 * <p>An actor or an entry that changes meanwhile is either still in the heap, which takes precedence over the file, or
 * in a flush that the new file repeats. For everything else, the journal has what the old file had.
 */
final class ActorFileRepair {
  private static final long LONGEST_TURN_SECONDS = 30;

  private ActorFileRepair() {
  }

  /** Rebuilds a damaged file. Flushes to it could fail, so they wait, and the actors run as with a slow disk. */
  static void rebuild(ActorTable table, Replica.StoredRecords journal) {
    if (table.file.isLost()) {
      table.file.whileUnchanged(() -> replace(table, journal));
    }
  }

  /** Also rebuilds an intact file, whose free blocks and outdated actors have removed data. Its flushes continue. */
  static void rewrite(ActorTable table, Replica.StoredRecords journal) {
    table.indexes.whenCurrent(all -> true, Future::succeededFuture); // the heap, too, drops the rows of removed states
    if (table.file.isLost()) {
      rebuild(table, journal);
    } else if (table.file.flushIfBegun()) {
      replace(table, journal);
    }
  }

  private static void replace(ActorTable table, Replica.StoredRecords journal) {
    ActorFile file = table.file;
    ReplayedActors copy = new ReplayedActors(table.sessions()::mayRepeat, table.host::layout,
        file.disk().withOwnWriter(), table.host.quotas());
    copy.file.indexes.follow(table.classes::whenSchemasChange);
    try {
      file.replace(() -> {
        // A turn that has changed the file may not have given its record to the journal yet.
        table.afterRunningTurns().toCompletionStage().toCompletableFuture()
            .orTimeout(LONGEST_TURN_SECONDS, TimeUnit.SECONDS).join();
        copy.fillFile(() -> journal.replay(record -> {
          table.requireOpen();
          replay(record, copy);
        }));
        // What is left is broken, and the file lacks it. That must not pass for an actor that does not exist.
        copy.handOver().stream().filter(actor -> !table.isInHeap(actor.name())).forEach(StoredActor::requireWhole);
        return copy.file;
      });
      table.isReadableAgain();
    } finally {
      copy.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  /** The copy ignores the later records of objects whose creation it was not given. */
  private static void replay(StoredRecord record, ReplayedActors copy) {
    if (copy.file.trouble() != null) { // else the actors would gather in the heap
      throw new BadJournal(copy.file.trouble());
    }
    Made made = record instanceof Kept kept ? kept.made() : record instanceof Made own ? own : null;
    if (record instanceof Dropped
        || record instanceof StoredRecord.Turn turn && turn.facts().stream().anyMatch(FactCodec::isEnd)) {
      copy.remove(record.incarnation());
    } else if (record instanceof StoredRecord.Turn || record instanceof StoredRecord.KeptFacts
        || made != null && made.type().equals(StoredActor.type().name())) {
      copy.replay(record);
    }
  }
}
