package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Copies an {@link ActorFile} into a checkpoint, and back. The file is copied last, so each actor and each entry in it
 * is at least as late as the checkpoint. As in a snapshot, the replay skips or repeats what it has already.
 */
@ApiStatus.Internal
public final class ActorCheckpoint {
  private static final String FILE = "actors";
  /** The version and the checksums of the file, and the entries that are still to be purged from it. */
  private static final String NOTES = "actors.notes";
  /** The changes of entries that were in the heap. To write them into the file would take far longer. */
  private static final String CHANGES = "actors.changes";
  private static final int SLICE_BYTES = 256 << 10;

  private ActorCheckpoint() {
  }

  /** Blocks. Flushes go on meanwhile, and wait only until what they have written is copied again. */
  public static void copy(ActorFile file, Path checkpoint, Runnable requireWanted) throws IOException {
    if (file.entries().isEmpty() && !file.isUsed()) { // in this order, because a flush may end in between
      return;
    }
    ActorMaps maps = file.whenFlushed(open -> open);
    BitSet written = maps.file.watchWrites();
    Path path = Path.of(maps.file.getFileName());
    BlockSums sums = maps.file.sums;
    try (FileChannel from = FileChannel.open(path);
        FileChannel to = FileChannel.open(checkpoint.resolve(FILE), StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE)) {
      BlockSums.BlockReader blocks = BlockSums.readerOf(from, SLICE_BYTES);
      file.whileUnchanged(() -> { }); // a write that began before it was watched has ended
      for (long at = 0; at < from.size(); at += SLICE_BYTES) {
        requireWanted.run();
        file.disk().space().takeRoom(Math.max(0, Math.min(SLICE_BYTES, from.size() - at)));
        write(sums.read(blocks, at, SLICE_BYTES), to, at);
      }
      file.whenFlushed(open -> {
        if (open != maps) {
          throw new IOException("the file of the actors was opened anew");
        }
        for (int block = written.nextSetBit(0); block >= 0; block = written.nextSetBit(block + 1)) {
          long at = (long) block * CompactFile.WATCHED_BYTES;
          write(sums.read(blocks, at, CompactFile.WATCHED_BYTES), to, at);
        }
        to.truncate(from.size());
        long ofChanges = writeChanges(file, checkpoint.resolve(CHANGES));
        return writeNotes(checkpoint, open.version(), ofChanges, sums.toArray(), file.entries().forgotten());
      });
    } catch (BlockSums.DamagedBlock damage) {
      file.lost(path, damage);
      throw damage;
    } finally {
      maps.file.endWatch();
    }
  }

  private static void write(ByteBuffer bytes, FileChannel to, long at) throws IOException {
    while (bytes.hasRemaining()) {
      to.write(bytes, at + bytes.position());
    }
  }

  /** Returns the checksum. */
  private static long writeChanges(ActorFile file, Path to) throws IOException {
    file.disk().space().takeRoom(file.entries().gatheredBytes());
    CRC32C sum = new CRC32C();
    try (DataOutputStream out = new DataOutputStream(
        new BufferedOutputStream(new CheckedOutputStream(Files.newOutputStream(to), sum), SLICE_BYTES))) {
      for (Map.Entry<Space, SpaceChanges> each : file.entries().unwritten()) {
        List<Map.Entry<byte[], byte[]>> changes = new ArrayList<>();
        each.getValue().in(KeyRange.ALL, false).forEachRemaining(changes::add);
        out.writeInt(changes.size());
        out.writeLong(each.getKey().incarnation());
        out.writeLong(each.getKey().number());
        for (Map.Entry<byte[], byte[]> change : changes) {
          out.writeLong((long) change.getKey().length << Integer.SIZE | change.getValue().length);
          out.write(change.getKey());
          out.write(change.getValue());
        }
      }
      out.writeInt(-1);
    }
    return sum.getValue();
  }

  private static void readChanges(Path from, long checksum, EntryStore into) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(from), new CRC32C())) {
      in.transferTo(OutputStream.nullOutputStream());
      if (in.getChecksum().getValue() != checksum) {
        throw new IOException("its file " + CHANGES + " is damaged");
      }
    }
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(from), SLICE_BYTES))) {
      for (int count = in.readInt(); count >= 0; count = in.readInt()) {
        Space space = new Space(in.readLong(), in.readLong());
        List<Map.Entry<byte[], byte[]>> changes = new ArrayList<>(count);
        while (changes.size() < count) {
          long lengths = in.readLong();
          changes.add(Map.entry(in.readNBytes((int) (lengths >>> Integer.SIZE)),
              (int) lengths == 0 ? EntryBytes.REMOVED : in.readNBytes((int) lengths)));
        }
        into.write(space, changes);
        into.awaitRoom();
      }
    }
  }

  private static Path writeNotes(Path checkpoint, long version, long ofChanges, int[] sums, List<Space> forgotten)
      throws IOException {
    ByteBuffer notes = ByteBuffer.allocate(Integer.BYTES * (2 + sums.length) + Long.BYTES * (2 + 2 * forgotten.size()));
    notes.position(Integer.BYTES).putInt(sums.length);
    Arrays.stream(sums).forEach(notes::putInt);
    notes.putLong(version).putLong(ofChanges);
    forgotten.forEach(space -> notes.putLong(space.incarnation()).putLong(space.number()));
    return Files.write(checkpoint.resolve(NOTES), notes.putInt(0, checksum(notes)).array());
  }

  /** A former leader reads its own checkpoint without the checks of a start, so the notes begin with a checksum. */
  private static int checksum(ByteBuffer notes) {
    CRC32C sum = new CRC32C();
    sum.update(notes.array(), Integer.BYTES, notes.capacity() - Integer.BYTES);
    return (int) sum.getValue();
  }

  /**
   * Makes the checkpoint's file that of a new copy. Blocks.
   *
   * @param taker hears of each actor in it
   */
  static void restore(Path checkpoint, ActorFile file, Consumer<IdleActor.Head> taker) throws IOException {
    if (Files.exists(checkpoint.resolve(FILE)) || Files.exists(checkpoint.resolve(NOTES))) {
      ByteBuffer notes = ByteBuffer.wrap(Files.readAllBytes(checkpoint.resolve(NOTES)));
      if (notes.getInt() != checksum(notes)) {
        throw new IOException("its file " + NOTES + " is damaged");
      }
      int[] sums = new int[notes.getInt()];
      Arrays.setAll(sums, block -> notes.getInt());
      file.takeOver(checkpoint.resolve(FILE), notes.getLong(), new BlockSums(sums), taker);
      file.entries().takeOver(file.read(open -> !open.entries.isEmpty()));
      readChanges(checkpoint.resolve(CHANGES), notes.getLong(), file.entries());
      while (notes.hasRemaining()) {
        file.entries().forget(new Space(notes.getLong(), notes.getLong()));
      }
      file.indexes.planStep(); // the class may declare an index that the checkpoint lacks
    }
  }
}
