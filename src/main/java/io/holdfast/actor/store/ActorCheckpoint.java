package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.PinnedBlocks.PinnedVersion;
import io.holdfast.actor.store.SpaceChanges.FewChanges;
import io.holdfast.host.objects.Extension;
import io.holdfast.journal.FilePin;
import io.holdfast.journal.Scratch;
import io.holdfast.system.DurableFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The part of a checkpoint that is an {@link ActorFile}: a hard link to the file, and notes on one version of it. The
 * version is pinned last, so each actor and each entry in it is at least as late as the checkpoint. As in a snapshot,
 * the replay skips or repeats what it has already.
 *
 * <p>The file goes on to get turns that may never be committed. They cannot come back: the notes have checksums only
 * for the blocks of the pinned version, and after a reopening all other blocks read as zeros. A reopening changes no
 * pinned block either, so it can be interrupted and repeated at any point.
 */
@ApiStatus.Internal
public final class ActorCheckpoint implements FilePin {
  private static final String FILE = Extension.CHECKPOINT_FILE;
  /** The pinned version with its checksums, and the entries that are still to be purged from it. */
  private static final String NOTES = "actors.notes";
  /** The changes of entries that were in the heap. To write them into the file would take far longer. */
  private static final String CHANGES = "actors.changes";
  private static final int BUFFER_BYTES = 256 << 10;

  private final ActorFile file;
  private final Path path; // in the scratch directory
  private final BlockSums sums;
  private final PinnedVersion version;

  /** What is taken between two flushes, and written while they go on. */
  private record Pinned(ActorCheckpoint pin, EntryStore.Unwritten unwritten, List<Space> forgotten) {
  }

  private interface Writing {
    void to(DataOutputStream out) throws IOException;
  }

  private ActorCheckpoint(ActorFile file, Path path, BlockSums sums, PinnedVersion version) {
    this.file = file;
    this.path = path;
    this.sums = sums;
    this.version = version;
    sums.pins.versions.add(version);
  }

  // ---------------------------------------------------------------- writing

  /** Blocks. The holder gets the pin, if there is a file, and has to release it even if this throws. */
  public static void write(ActorFile file, Path checkpoint, Consumer<FilePin> holder) throws IOException {
    if (file.entries().isEmpty() && !file.isUsed()) { // in this order, because a flush may end in between
      return;
    }
    Pinned pinned = file.whenFlushed(open -> {
      ActorCheckpoint pin = new ActorCheckpoint(file, Path.of(open.file.getFileName()), open.file.sums,
          open.latestVersion());
      holder.accept(pin);
      return new Pinned(pin, file.entries().unwritten(), file.entries().forgotten());
    });
    DurableFiles.link(checkpoint.resolve(FILE), pinned.pin.path);
    file.disk().space().takeRoom(file.entries().gatheredBytes());
    writeChecked(checkpoint.resolve(CHANGES), out -> writeChanges(pinned.unwritten, out));
    writeChecked(checkpoint.resolve(NOTES), out -> {
      pinned.pin.writeVersion(out);
      out.writeInt(pinned.forgotten.size());
      for (Space space : pinned.forgotten) {
        writeSpace(space, out);
      }
    });
  }

  /** A former leader reads its own checkpoint without the checks of a start, so these files end with a checksum. */
  private static void writeChecked(Path to, Writing writing) throws IOException {
    CRC32C sum = new CRC32C();
    try (DataOutputStream out = new DataOutputStream(
        new BufferedOutputStream(new CheckedOutputStream(Files.newOutputStream(to), sum), BUFFER_BYTES))) {
      writing.to(out);
      out.flush();
      out.writeLong(sum.getValue());
    }
  }

  private static void writeChanges(EntryStore.Unwritten all, DataOutputStream out) throws IOException {
    for (Map.Entry<Space, SpaceChanges> each : all.fresh().entrySet()) {
      List<Map.Entry<byte[], byte[]>> changes = new ArrayList<>();
      each.getValue().in(KeyRange.ALL, false).forEachRemaining(changes::add);
      out.writeInt(changes.size());
      writeSpace(each.getKey(), out);
      for (Map.Entry<byte[], byte[]> change : changes) {
        out.writeLong((long) change.getKey().length << Integer.SIZE | change.getValue().length);
        out.write(change.getKey());
        out.write(change.getValue());
      }
    }
    for (GatheredPage page : all.gathered()) {
      for (Map.Entry<Space, FewChanges> each : page.all()) {
        writeFew(each.getKey(), each.getValue(), out);
      }
      page.release();
    }
    out.writeInt(-1);
  }

  /** Writes the same form without copying each change first. */
  private static void writeFew(Space space, FewChanges few, DataOutputStream out) throws IOException {
    int count = 0;
    for (int key = few.from(); key < few.to(); key = few.after(few.after(key))) {
      count++;
    }
    out.writeInt(count);
    writeSpace(space, out);
    for (int key = few.from(); key < few.to(); key = few.after(few.after(key))) {
      int value = few.after(key);
      out.writeLong((long) few.lengthAt(key) << Integer.SIZE | few.lengthAt(value));
      out.write(few.rows(), key + Character.BYTES, few.lengthAt(key));
      out.write(few.rows(), value + Character.BYTES, few.lengthAt(value));
    }
  }

  private static void writeSpace(Space space, DataOutputStream out) throws IOException {
    out.writeLong(space.incarnation());
    out.writeLong(space.number());
  }

  private void writeVersion(DataOutputStream out) throws IOException {
    out.writeLong(version.number());
    out.write(version.header());
    out.writeInt(version.chunks().size());
    for (Map.Entry<Long, Integer> chunk : version.chunks().entrySet()) {
      out.writeLong(chunk.getKey());
      out.writeInt(chunk.getValue());
      sums.save(chunk.getKey(), chunk.getValue(), out);
    }
  }

  // ---------------------------------------------------------------- reading

  /**
   * Makes the checkpoint's file that of a new copy, in place. Its former user must be fenced, or dead. Blocks.
   *
   * @param reader gets the maps before anything changes them
   */
  static FilePin restore(Path checkpoint, ActorFile file, Consumer<ActorMaps> reader) throws IOException {
    if (!Files.exists(checkpoint.resolve(FILE)) && !Files.exists(checkpoint.resolve(NOTES))) {
      return NONE;
    }
    BlockSums sums = new BlockSums();
    try (DataInputStream notes = readChecked(checkpoint.resolve(NOTES));
        DataInputStream changes = readChecked(checkpoint.resolve(CHANGES))) {
      ActorCheckpoint pin = new ActorCheckpoint(file, file.disk().space().newFile(), sums, readVersion(notes, sums));
      pin.rewind(checkpoint.resolve(FILE));
      DurableFiles.link(pin.path, checkpoint.resolve(FILE));
      file.takeOver(pin.path, pin.version, sums, reader);
      readChanges(changes, file.entries());
      for (int left = notes.readInt(); left > 0; left--) {
        file.entries().forget(new Space(notes.readLong(), notes.readLong()));
      }
      file.indexes.planStep(); // the class may declare an index that the checkpoint lacks
      return pin;
    } catch (IOException | RuntimeException | Error e) {
      sums.pins.fence(); // nobody else can, without the pin
      throw e;
    }
  }

  private static DataInputStream readChecked(Path from) throws IOException {
    CRC32C sum = new CRC32C();
    try (DataInputStream in = new DataInputStream(
        new CheckedInputStream(new BufferedInputStream(Files.newInputStream(from), BUFFER_BYTES), sum))) {
      in.skipNBytes(Files.size(from) - Long.BYTES);
      if (Files.size(from) < Long.BYTES || sum.getValue() != in.readLong()) {
        throw new IOException("its file " + from.getFileName() + " is damaged");
      }
    }
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(from), BUFFER_BYTES));
  }

  private static PinnedVersion readVersion(DataInputStream in, BlockSums sums) throws IOException {
    PinnedVersion version = new PinnedVersion(in.readLong(), in.readNBytes(BlockSums.HEADER_BYTES), new TreeMap<>());
    for (int left = in.readInt(); left > 0; left--) {
      long position = in.readLong();
      int length = in.readInt();
      version.chunks().put(position, length);
      sums.load(position, length, in);
    }
    return version;
  }

  /** Gives the file the size and the header of the pinned version. */
  private void rewind(Path kept) throws IOException {
    if (!Files.exists(kept) || Files.size(kept) < version.end()) {
      throw new IOException("its file " + FILE + " is damaged or missing");
    }
    try (FileChannel out = FileChannel.open(kept, StandardOpenOption.WRITE)) {
      Channels.newOutputStream(out.truncate(version.end())).write(version.header());
    }
  }

  private static void readChanges(DataInputStream in, EntryStore into) throws IOException {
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

  // ---------------------------------------------------------------- the pin

  @Override
  public boolean isOf(Path inCheckpoint) {
    return inCheckpoint.endsWith(FILE);
  }

  @Override
  public void sync() throws IOException {
    try {
      DurableFiles.sync(path);
    } catch (IOException e) {
      if (Scratch.isLoss(e)) { // the system may have dropped the blocks, and would not report that again
        file.lost(path, e);
      }
      throw e;
    }
  }

  @Override
  public long heldBytes() {
    return sums.pins.heldBytes;
  }

  @Override
  public boolean isDamaged() {
    return sums.pins.isDamaged;
  }

  @Override
  public void fence() {
    sums.pins.fence();
  }

  @Override
  public void release() {
    sums.pins.release(version);
    file.planUpkeep();
  }
}
