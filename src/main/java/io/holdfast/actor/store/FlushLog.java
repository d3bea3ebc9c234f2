package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFile.Change;
import io.holdfast.actor.store.EntryStore.Space;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Records on disk what is flushed to an {@link ActorFile} while its replacement is built, and then repeats that in the
 * replacement. Each record sets or removes a whole value, so it does not matter if the replacement has it already.
 * Flushes append, and the thread that builds the replacement does everything else. All methods block.
 */
final class FlushLog implements Closeable {
  /** Of the records in one flush of the replacement. Flushes of the file in use wait for the last step. */
  private static final int STEP_BYTES = 256 << 10;
  /** The kind, the space, two lengths and two checksums. */
  private static final int AROUND_RECORD = 1 + 2 * Long.BYTES + 4 * Integer.BYTES;
  private static final byte[] NOTHING = {};

  private enum RecordKind { ACTOR, REMOVED_ACTOR, ENTRY, PURGED_SPACE }

  private final ActorFile file;
  private final Path path;
  private final CRC32C writtenSum = new CRC32C();
  private final CRC32C readSum = new CRC32C();
  private final DataOutputStream out;
  private long appendedBytes;
  private long readBytes;
  private volatile long readableBytes;
  private volatile IOException failure;

  FlushLog(ActorFile file) throws IOException {
    this.file = file;
    path = file.disk().space().newFile();
    out = new DataOutputStream(
        new CheckedOutputStream(new BufferedOutputStream(Files.newOutputStream(path), STEP_BYTES), writtenSum));
  }

  /** Records a flush that has succeeded. A failure here ends the replacement, and does not affect the flush. */
  void append(List<Change> actors, EntryStore.Flush ofEntries) {
    if (failure != null) {
      return;
    }
    try { // in the order of the file, so that each step changes few pages
      actors.stream().sorted(Comparator.comparingLong(Change::incarnation)).forEachOrdered(this::write);
      new TreeMap<>(ofEntries.changes()).forEach((space, own) -> own.in(KeyRange.ALL, false)
          .forEachRemaining(entry -> write(RecordKind.ENTRY, space, entry.getKey(), entry.getValue())));
      ofEntries.purged().forEach(space -> write(RecordKind.PURGED_SPACE, space, NOTHING, NOTHING));
      out.flush();
      readableBytes = appendedBytes;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      failure = new IOException(path + " cannot be written: " + e.getMessage(), e);
    }
  }

  private void write(Change actor) {
    Space owner = new Space(actor.incarnation(), 0);
    if (actor.after() == null) {
      write(RecordKind.REMOVED_ACTOR, owner, actor.name().getBytes(StandardCharsets.UTF_8), NOTHING);
    } else {
      write(RecordKind.ACTOR, owner, NOTHING, actor.after().encode());
    }
  }

  private void write(RecordKind kind, Space space, byte[] key, byte[] value) {
    try {
      int bytes = AROUND_RECORD + key.length + value.length;
      file.disk().space().takeRoom(bytes);
      out.writeByte(kind.ordinal());
      out.writeLong(space.incarnation());
      out.writeLong(space.number());
      out.writeInt(key.length);
      out.writeInt(value.length);
      out.writeInt((int) writtenSum.getValue()); // a damaged length must not be allocated
      out.write(key);
      out.write(value);
      out.writeInt((int) writtenSum.getValue());
      appendedBytes += bytes;
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Repeats all flushes in the replacement, and runs the exchange before the next flush.
   *
   * <p>Flushes could outrun this for ever. So once the log has grown by a quarter, they are slowed to half the pace of
   * its replay. A flush then waits in proportion to the one before it, whatever the size of the file.
   */
  void catchUp(ActorFile replacement, Runnable exchange) throws IOException {
    long allowedBytes = readableBytes + readableBytes / 4;
    try (DataInputStream in = new DataInputStream(
        new CheckedInputStream(new BufferedInputStream(Files.newInputStream(path), STEP_BYTES), readSum))) {
      for (boolean[] isOver = {false}; !isOver[0];) {
        step(in, replacement);
        if (holdsFlushes(allowedBytes)) {
          file.whileUnchanged(() -> {
            while (!isOver[0] && holdsFlushes(allowedBytes)) {
              step(in, replacement);
              isOver[0] = readBytes == readableBytes;
            }
            if (isOver[0]) {
              exchange.run();
            }
          });
        }
      }
    }
  }

  private boolean holdsFlushes(long allowedBytes) {
    return readableBytes - readBytes <= STEP_BYTES || readableBytes > allowedBytes + readBytes / 2;
  }

  private void step(DataInputStream in, ActorFile replacement) {
    try {
      if (failure != null) {
        throw failure;
      }
      for (long end = Math.min(readableBytes, readBytes + STEP_BYTES); readBytes < end;) {
        repeatNext(in, replacement);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
    do { // the flush after a failed one has only the entries of that one
      replacement.flush();
    } while (!replacement.entries().isEmpty());
  }

  private void repeatNext(DataInputStream in, ActorFile replacement) throws IOException {
    int kind = in.readByte();
    Space space = new Space(in.readLong(), in.readLong());
    int keyBytes = in.readInt();
    int valueBytes = in.readInt();
    verify(in);
    byte[] key = in.readNBytes(keyBytes);
    byte[] value = in.readNBytes(valueBytes);
    verify(in);
    readBytes += AROUND_RECORD + keyBytes + valueBytes;
    switch (RecordKind.values()[kind]) {
      case ACTOR -> replacement.put(IdleActor.decode(value));
      case REMOVED_ACTOR -> replacement.remove(new String(key, StandardCharsets.UTF_8), space.incarnation());
      case PURGED_SPACE -> replacement.entries().forget(space);
      default -> replacement.entries().write(space,
          List.of(Map.entry(key, valueBytes == 0 ? EntryBytes.REMOVED : value)));
    }
  }

  private void verify(DataInputStream in) throws IOException {
    if ((int) readSum.getValue() != in.readInt()) {
      throw new IOException(path + " is damaged");
    }
  }

  /** Deletes the log. No flush may append to it any more. */
  @Override
  public void close() throws IOException {
    try {
      out.close();
    } finally {
      Files.deleteIfExists(path);
    }
  }
}
