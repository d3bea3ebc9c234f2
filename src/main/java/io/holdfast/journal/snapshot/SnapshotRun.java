package io.holdfast.journal.snapshot;

import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one snapshot. Objects continue to work meanwhile: each is written in the state that it has when its turn
 * comes, with the number of its latest fact. So a snapshot may contain facts that are not yet stored. It is put to use
 * only once they are.
 */
final class SnapshotRun {
  private static final Logger log = LoggerFactory.getLogger(SnapshotRun.class);

  /** About what a file needs beside the content of an object, and of a fact. */
  private static final int AROUND_OBJECT = 256;
  private static final int AROUND_FACT = 4;

  /** The disk had no room for the snapshot. */
  static final class NoRoom extends IOException {
    private static final long serialVersionUID = 1;

    final long snapshotBytes; // about

    NoRoom(long snapshotBytes) {
      super("the disk is nearly full");
      this.snapshotBytes = snapshotBytes;
    }
  }

  private interface FileTask {
    void run() throws IOException;
  }

  private final JournalDisk disk;
  private final Replica replica;
  private final Supplier<Future<Void>> stored;
  private final TermIndex from;
  private final List<Made> broken = new ArrayList<>();
  private final Promise<Long> done = Promise.promise();
  private Path unfinished;
  private SnapshotFile.Output out;
  private Replica.Capture objects;
  private long taken; // of the disk, as far as the room knows
  private long counted; // about the size of the snapshot so far
  private volatile boolean abandoned; // written under the lock
  private boolean onlyCounts; // the room has run out; the rest is measured, to say how much is needed

  /**
   * @param stored waits until all facts so far are stored
   * @param from the log entry at which the snapshot stands
   */
  SnapshotRun(JournalDisk disk, Replica replica, Supplier<Future<Void>> stored, TermIndex from) {
    this.disk = disk;
    this.replica = replica;
    this.stored = stored;
    this.from = from;
  }

  /** Returns the size of the snapshot. */
  Future<Long> run() {
    onWriter(() -> {
      long spilled = disk.scratch().dataBytes();
      if (spilled > 0 && disk.room().bytes() < disk.room().neededFor(spilled)) {
        throw new NoRoom(spilled); // a try would use the room that consumers need to empty their queue
      }
      Runnable releaseFiles = disk.scratch().keepForSnapshot();
      done.future().onComplete(over -> releaseFiles.run());
      List<StoredRecord> sessions = begin();
      unfinished = disk.files().unfinishedSnapshot(from);
      out = new SnapshotFile.Output(unfinished, from.getTerm(), disk.head());
      for (StoredRecord record : sessions) {
        out.add(record);
      }
      next();
    });
    return done.future();
  }

  /** Gives the snapshot up, unless it is complete. When this returns, the replica is not read any more. */
  synchronized void abandon() {
    abandoned = true;
  }

  private void requireWanted() {
    if (abandoned) {
      throw new CancellationException();
    }
  }

  private synchronized List<StoredRecord> begin() {
    requireWanted();
    List<StoredRecord> sessions = replica.sessions();
    objects = replica.capture();
    return sessions;
  }

  private synchronized void putToUse() throws IOException {
    requireWanted();
    out.close();
    disk.retained().beforeSnapshot(from.getIndex());
    LogFiles.finishSnapshot(unfinished);
    disk.scratch().snapshotIsComplete();
    disk.faults().snapshotWritten();
    done.complete(out.written());
  }

  private void onWriter(FileTask step) {
    disk.snapshotter().execute(() -> {
      try {
        step.run();
      } catch (IOException | RuntimeException | Error e) {
        giveUp(e);
      }
    });
  }

  private synchronized void next() {
    requireWanted();
    objects.next().onComplete(next -> onWriter(() -> {
      if (next.failed()) {
        giveUp(next.cause());
      } else if (next.result().isEmpty()) {
        writeBroken();
        if (onlyCounts) {
          throw new NoRoom(Math.max(counted, taken));
        }
        for (StoredRecord record : replica.ending()) {
          out.add(record);
        }
        out.finish();
        stored.get().onComplete(kept -> onWriter(() -> {
          if (kept.failed()) {
            giveUp(kept.cause());
          } else {
            putToUse();
          }
        }));
      } else {
        Captured object = next.result().get();
        if (object.facts() == null) {
          broken.add(object.made());
        } else {
          write(object);
        }
        next();
      }
    }));
  }

  private void write(Captured object) throws IOException {
    counted += AROUND_OBJECT;
    if (hasRoom()) {
      out.object(new Kept(object.made(), object.factNumber(), object.sessions(), object.latest(), object.answers()));
    }
    object.encodeTo(fact -> {
      counted += fact.length + AROUND_FACT;
      if (hasRoom()) {
        out.fact(fact);
      }
    });
  }

  /** The free space is measured too rarely for a file that grows this fast. Without room, the file goes at once. */
  private boolean hasRoom() throws IOException {
    requireWanted();
    if (!onlyCounts) {
      disk.room().taken(out.written() - taken);
      taken = out.written();
      if (!disk.room().forLess()) {
        onlyCounts = true;
        discard();
      }
    }
    return !onlyCounts;
  }

  /**
   * The state of broken objects is unknown, so their records are taken from the previous snapshot and the log.
   * Without this, a single broken object would keep the log from ever being shortened.
   */
  private void writeBroken() throws IOException {
    if (!broken.isEmpty()) {
      for (StoredObject object : storedBroken()) {
        write(object.capture());
      }
    }
  }

  private Collection<StoredObject> storedBroken() throws IOException {
    while (true) {
      Map<Long, StoredObject> stored = new LinkedHashMap<>();
      broken.forEach(made -> stored.put(made.incarnation(), new StoredObject(made)));
      long[] bytes = {0};
      try {
        long last = JournalWalk.replay(disk.files(), from.getIndex(), entry -> { }, record -> {
          StoredObject object = stored.get(record.incarnation());
          if (object != null) {
            object.add(record);
            requireFew(bytes[0] += record instanceof KeptFacts kept ? lengthOf(kept.facts())
                : record instanceof StoredRecord.Turn turn ? lengthOf(turn.facts()) : 0);
          }
        }, read -> { });
        if (last >= from.getIndex()) {
          return stored.values();
        }
        throw new IOException("the log ends with entry " + last + ", but " + from + " was written");
      } catch (NoSuchFileException closedMeanwhile) {
        log.debug("reading the log again, because a segment has a new name", closedMeanwhile);
      }
    }
  }

  private static long lengthOf(List<byte[]> facts) {
    return facts.stream().mapToLong(fact -> fact.length).sum();
  }

  /** A long queue, or an actor with entries, may be larger than the heap. */
  private void requireFew(long bytesOfBroken) {
    if (bytesOfBroken > Runtime.getRuntime().maxMemory() / 2) {
      throw new IllegalStateException("the records of broken objects, such as '" + broken.get(0).object() + "', do not "
          + "fit into the heap; restart this host, or drop them");
    }
  }

  private void discard() throws IOException {
    if (out != null) {
      out.close();
      out = null;
      Files.deleteIfExists(unfinished);
    }
  }

  private void giveUp(Throwable why) {
    try {
      discard();
    } catch (IOException e) {
      why.addSuppressed(e);
    }
    done.tryFail(why);
  }
}
