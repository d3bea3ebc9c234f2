package io.holdfast.journal.raft;

import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.write.DiskRoom;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the parts of a snapshot that the leader sends to this voter. Ratis would take any, whatever the room on the
 * disk, keep each transfer that breaks off, and find out only at the last part that it cannot use it. Thread-safe.
 */
@ApiStatus.Internal
public final class ArrivingSnapshot {
  /** The leader tries again several times a second, so after this silence it has given up. */
  static final long GIVEN_UP_NS = TimeUnit.SECONDS.toNanos(20);
  private static final Logger log = LoggerFactory.getLogger(ArrivingSnapshot.class);

  /** This voter takes no snapshot now. */
  static final class NotNow extends IOException {
    private static final long serialVersionUID = 1;

    private NotNow(String why) {
      super("this voter takes no snapshot now: " + why);
    }
  }

  private final LogFiles files;
  private final DiskRoom room;
  private final BooleanSupplier isReplaying;
  private final LongSupplier nanos;
  private volatile long latestNs;
  private volatile int percent = -1; // negative unless a transfer is under way
  private volatile String problem; // why the latest transfer has failed; null if it has not

  /** @param isReplaying whether the snapshot before is still being replayed */
  ArrivingSnapshot(LogFiles files, DiskRoom room, BooleanSupplier isReplaying, LongSupplier nanos) {
    this.files = files;
    this.room = room;
    this.isReplaying = isReplaying;
    this.nanos = nanos;
  }

  /** Has Ratis store the part, unless it is refused. Blocks. */
  synchronized <T> T take(SnapshotChunkProto part, CheckedSupplier<T, IOException> store) throws IOException {
    latestNs = nanos.getAsLong();
    if (isReplaying.getAsBoolean()) {
      throw new NotNow("it still replays the one before");
    }
    long offset = part.getFileChunksCount() == 0 ? 0 : part.getFileChunks(0).getOffset();
    try {
      if (part.getRequestIndex() == 0) {
        discard();
        room.look();
      }
      if (room.bytes() < room.neededFor(part.getTotalSize() - offset)) {
        discard();
        failed("its disk has no room for a snapshot that it needs, of " + DiskRoom.megabytes(part.getTotalSize()));
        throw new NotNow(problem);
      }
      room.taken(part.getSerializedSize());
      T reply = store.get();
      percent = part.getDone() ? -1 : (int) (100 * offset / Math.max(1, part.getTotalSize()));
      problem = null;
      return reply;
    } catch (NotNow refused) {
      throw refused;
    } catch (IOException | RuntimeException e) {
      failed("it could not store a snapshot that it needs (" + e.getMessage() + ")");
      throw e;
    } finally {
      latestNs = nanos.getAsLong();
    }
  }

  private void failed(String why) {
    if (problem == null) {
      log.warn("this host cannot complete its copy in {}: {}. The leader tries again", files.directory(), why);
    }
    problem = why;
  }

  /** Why this voter cannot catch up; empty if it can. */
  public Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** How much has arrived; empty if no snapshot is on its way. */
  public OptionalInt percent() {
    int now = percent;
    return now < 0 ? OptionalInt.empty() : OptionalInt.of(now);
  }

  /** Forgets a transfer that the leader has given up. Called regularly. Blocks. */
  public void look() {
    if ((percent >= 0 || problem != null) && nanos.getAsLong() - latestNs > GIVEN_UP_NS) {
      giveUp();
    }
  }

  private synchronized void giveUp() {
    try {
      if (nanos.getAsLong() - latestNs > GIVEN_UP_NS) {
        problem = null;
        discard();
      }
    } catch (IOException e) {
      log.warn("the rest of a snapshot in {} could not be deleted ({}); the next start tries again", files.directory(),
          e.toString());
    }
  }

  private void discard() throws IOException {
    percent = -1;
    files.deleteArrived();
  }
}
