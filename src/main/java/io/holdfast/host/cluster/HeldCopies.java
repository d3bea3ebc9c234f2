package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Fields;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.object.Clock;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the leader of a partition does for {@link ClusterBackups}: it holds its log, and keeps a copy open. Timers end
 * both if the node that has asked is gone. Each question begins with the id of a backup and the number of a partition.
 * Runs on the core's thread.
 */
final class HeldCopies {
  /** Holds the log, and answers with the path and size of each file of the copy. */
  static final String HOLD = "backup.hold";
  /** Lets the log go on. Fails unless it has stood still since the hold, at this leader and at any later one. */
  static final String RELEASE = "backup.release";
  static final String READ = "backup.read";
  /** The copy is still needed. */
  static final String KEEP = "backup.keep";
  static final String END = "backup.end";
  /** Changes wait for a backup no longer than this. */
  static final long LONGEST_HOLD_MS = 2_000;
  static final long IDLE_MS = 60_000;
  private static final Logger logger = LoggerFactory.getLogger(HeldCopies.class);

  private record Key(String backup, int partition) {
    static Key of(Fields said) {
      return new Key(said.text(0), (int) said.number(1));
    }
  }

  private final PartitionCores cores;
  private final Scheduler clock;
  private final Map<Key, Held> copies = new HashMap<>();

  HeldCopies(PartitionCores cores, NodeLink link, Scheduler clock) {
    this.cores = cores;
    this.clock = clock;
    link.answer(HOLD, (from, said) -> hold(Key.of(said)));
    link.answer(RELEASE, (from, said) -> find(said).release().map(Value.none()));
    link.answer(READ, (from, said) -> find(said).hold.copy().compose(copy -> copy.read(said.number(2)))
        .map(Value::from));
    link.answer(KEEP, (from, said) -> {
      find(said).keep();
      return Future.succeededFuture(Value.none());
    });
    link.answer(END, (from, said) -> {
      end(Key.of(said));
      return Future.succeededFuture(Value.none());
    });
  }

  private Future<Value> hold(Key key) {
    ReplicatedLog log = key.partition < cores.all().size() ? cores.get(key.partition).copy.log() : null;
    if (log == null || copies.containsKey(key)) {
      throw new Unavailable("it has another leader now");
    }
    Held held = new Held(key, log.hold());
    copies.put(key, held);
    return held.hold.copy().map(copy -> Value.from(copy.parts().stream()
        .map(part -> List.of(part.path(), part.bytes())).toList()));
  }

  private Held find(Fields said) {
    Held held = copies.get(Key.of(said));
    if (held == null) {
      throw new BadArguments("its host has ended the backup");
    }
    return held;
  }

  private void end(Key key) {
    Held held = copies.remove(key);
    if (held != null) {
      held.release();
      held.idle.stop();
      held.hold.copy().onSuccess(HeldCopies::close);
    }
  }

  private static void close(JournalCopy copy) {
    try {
      copy.close();
    } catch (IOException e) {
      logger.warn("could not close the files of a backup", e);
    }
  }

  /** The part of one partition in one backup. */
  private final class Held {
    private final Key key;
    private final ReplicatedLog.Standstill hold;
    private Clock.Timer limit; // null when the log is released
    private Clock.Timer idle;

    Held(Key key, ReplicatedLog.Standstill hold) {
      this.key = key;
      this.hold = hold;
      limit = clock.after(LONGEST_HOLD_MS, this::release);
      idle = clock.after(IDLE_MS, () -> end(key));
    }

    Future<Void> release() {
      if (limit == null) {
        return Future.failedFuture(new Unavailable("it could not wait for the other partitions any longer"));
      }
      limit.stop();
      limit = null;
      return hold.release().get();
    }

    void keep() {
      idle.stop();
      idle = clock.after(IDLE_MS, () -> end(key));
    }
  }
}
