package io.holdfast.journal.files;

import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.PastEntries;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jetbrains.annotations.ApiStatus;

/**
 * The entries in the files of one running log: the latest snapshot, and the log behind it up to an entry that is known
 * to be committed. A read opens all files first, so the host may rename and delete them meanwhile.
 *
 * @param last the index of that entry
 */
@ApiStatus.Internal
public record CommittedEntries(LogFiles files, long last) implements PastEntries {
  private static final int ATTEMPTS = 500;
  private static final long PAUSE_MS = 10;
  private static final int READ_BYTES = 256 << 10;
  private static final int HEADER_BYTES = 8;

  @Override
  public int partitions() {
    return 1;
  }

  /**
   * A host has one snapshot, so the time does not matter.
   *
   * @throws MalformedRecord if a file is damaged
   */
  @Override
  public void read(int partition, long sinceMs, Reader reader) throws IOException {
    Walk walk = new Walk(reader);
    for (int left = ATTEMPTS; !walk.attempt(); left--) {
      if (left == 0) {
        throw new IOException("the log lacks the committed entry " + walk.next);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }
  }

  /** One read. It goes on where it was if the files have changed, or if other voters have stored an entry sooner. */
  private final class Walk {
    private final Reader reader;
    private long next;
    private boolean isStopped;

    Walk(Reader reader) {
      this.reader = reader;
    }

    /** Returns true when the read is over. */
    boolean attempt() throws IOException {
      Map<SegmentFile, FileChannel> segments = new LinkedHashMap<>();
      Path snapshot = files.snapshot();
      long at = snapshot == null ? -1 : LogFiles.at(snapshot).getIndex();
      try (FileChannel objects = at < next ? null : FileChannel.open(snapshot)) {
        long expected = Math.max(next, at + 1);
        for (SegmentFile segment : files.segments()) {
          if (expected <= last && (segment.isOpen() || segment.last() >= expected)) {
            if (segment.first() > expected) {
              return false;
            }
            segments.put(segment, FileChannel.open(segment.path()));
            expected = segment.isOpen() ? Long.MAX_VALUE : segment.last() + 1;
          }
        }
        if (objects != null) {
          readSnapshot(objects, at);
        }
        for (Map.Entry<SegmentFile, FileChannel> segment : segments.entrySet()) {
          if (!isOver()) {
            readSegment(segment.getKey(), segment.getValue());
          }
        }
        return isOver();
      } catch (NoSuchFileException renamedOrDeleted) {
        return false;
      } finally {
        for (FileChannel open : segments.values()) {
          open.close();
        }
      }
    }

    private boolean isOver() {
      return isStopped || next > last;
    }

    private void readSnapshot(FileChannel file, long at) throws IOException {
      DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file), READ_BYTES));
      long longest = Math.min(file.size(), Runtime.getRuntime().maxMemory() / 8);
      in.skipNBytes(HEADER_BYTES);
      reader.snapshot(at);
      while (!isStopped) {
        int length = in.readInt();
        if (length == 0) {
          break;
        } else if (length < 0 || length > longest) {
          throw new MalformedRecord("an entry of the snapshot announces " + length + " bytes");
        }
        byte[] entry = new byte[length];
        in.readFully(entry);
        isStopped = !reader.entry(at, true, entry);
      }
      next = at + 1;
    }

    private void readSegment(SegmentFile segment, FileChannel file) throws IOException {
      InputStream in = new BufferedInputStream(Channels.newInputStream(file.position(HEADER_BYTES)), READ_BYTES);
      long index = segment.first();
      for (int at = HEADER_BYTES; !isOver(); index++) {
        byte[] bytes = SegmentFile.Frame.nextIn(in); // one at a time, because a reader may pause for long
        if (bytes.length == 0 || bytes[0] == 0) {
          return;
        }
        SegmentFile.Frame frame = SegmentFile.Frame.at(bytes, 0);
        if (frame.wrong() != null) {
          if (segment.isOpen()) {
            return; // it may be half written
          }
          throw new MalformedRecord(segment.path().getFileName() + ", byte " + at + ": " + frame.wrong());
        } else if (index == next) {
          take(LogEntryProto.parser().parseFrom(bytes, frame.from(), frame.length()));
          next++;
        }
        at += frame.end();
      }
    }

    private void take(LogEntryProto entry) {
      if (entry.getIndex() != next) {
        throw new MalformedRecord("an entry has the index " + entry.getIndex() + ", but " + next + " is expected");
      } else if (entry.hasStateMachineLogEntry()) {
        byte[] records = entry.getStateMachineLogEntry().getLogData().toByteArray();
        isStopped = Entry.header(records).term() == entry.getTerm() && !reader.entry(next, false, records);
      }
    }
  }
}
