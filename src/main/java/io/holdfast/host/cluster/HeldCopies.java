package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.object.Clock;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the leader of a partition does for {@link ClusterBackups}: it holds its log, and keeps a copy open. Timers end
 * both if the node that has asked is gone. Runs on the core's thread.
 */
final class HeldCopies {
  /** Changes wait for a backup no longer than this. */
  static final long LONGEST_HOLD_MS = 2_000;
  static final long IDLE_MS = 60_000;
  private static final Logger logger = LoggerFactory.getLogger(HeldCopies.class);

  /** Holds the log, and gives the files of the copy. */
  @Message.Topic("backup.hold")
  record Hold(String backup, int partition) implements Message<List<JournalCopy.Part>> {
  }

  /** Lets the log go on. Fails unless it has stood still since the hold, at this leader and at any later one. */
  @Message.Topic("backup.release")
  record Release(String backup, int partition) implements Message<Void> {
  }

  @Message.Topic("backup.read")
  record Read(String backup, int partition, long offset) implements Message<byte[]> {
  }

  /** The copy is still needed. */
  @Message.Topic("backup.keep")
  record Keep(String backup, int partition) implements Message<Void> {
  }

  @Message.Topic("backup.end")
  record End(String backup, int partition) implements Message<Void> {
  }

  private record Key(String backup, int partition) {
  }

  private final PartitionCores cores;
  private final Scheduler clock;
  private final Map<Key, Held> copies = new HashMap<>();

  HeldCopies(PartitionCores cores, NodeLink link, Scheduler clock) {
    this.cores = cores;
    this.clock = clock;
    link.answer(Hold.class, (from, said) -> hold(new Key(said.backup, said.partition)));
    link.answer(Release.class, (from, said) -> find(said.backup, said.partition).release());
    link.answer(Read.class,
        (from, said) -> find(said.backup, said.partition).hold.copy().compose(copy -> copy.read(said.offset)));
    link.answer(Keep.class, Message.notice((from, said) -> find(said.backup, said.partition).keep()));
    link.answer(End.class, Message.notice((from, said) -> end(new Key(said.backup, said.partition))));
  }

  private Future<List<JournalCopy.Part>> hold(Key key) {
    ReplicatedLog log = key.partition < cores.all().size() ? cores.get(key.partition).copy.log() : null;
    if (log == null || copies.containsKey(key)) {
      throw new Unavailable("it has another leader now");
    }
    Held held = new Held(key, log.hold());
    copies.put(key, held);
    return held.hold.copy().map(JournalCopy::parts);
  }

  private Held find(String backup, int partition) {
    Held held = copies.get(new Key(backup, partition));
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

  static void close(JournalCopy copy) {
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
