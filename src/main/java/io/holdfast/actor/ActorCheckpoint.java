package io.holdfast.actor;

import io.holdfast.actor.EntryStore.Space;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies an {@link ActorFile} into a checkpoint, and back. The file is copied last, so each actor and each entry in it
 * is at least as late as the checkpoint. As in a snapshot, the replay skips or repeats what it has already.
 */
final class ActorCheckpoint {
  private static final String FILE = "actors";
  /** The version of the file, and the entries that are still to be purged from it. */
  private static final String NOTES = "actors.notes";
  private static final int SLICE_BYTES = 8 << 20;

  private ActorCheckpoint() {
  }

  /** Blocks. Flushes go on meanwhile, and wait only until what they have written is copied again. */
  static void copy(ActorFile file, Path checkpoint, Runnable requireWanted) throws IOException {
    if (file.entries().isEmpty() && !file.isUsed()) { // in this order, because a flush may end in between
      return;
    }
    ActorMaps maps = file.whenFlushed(open -> open);
    BitSet written = maps.file.watchWrites();
    try (FileChannel from = FileChannel.open(Path.of(maps.file.getFileName()));
        FileChannel to = FileChannel.open(checkpoint.resolve(FILE), StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE)) {
      file.whileUnchanged(() -> { }); // a write that began before it was watched has ended
      for (long at = 0; at < from.size(); at += SLICE_BYTES) {
        requireWanted.run();
        file.disk().space().takeRoom(Math.max(0, Math.min(SLICE_BYTES, from.size() - at)));
        copy(from, to, at, SLICE_BYTES);
      }
      file.whenFlushed(open -> {
        if (open != maps) {
          throw new IOException("the file of the actors was opened anew");
        }
        for (int block = written.nextSetBit(0); block >= 0; block = written.nextSetBit(block + 1)) {
          copy(from, to, (long) block * CompactFile.WATCHED_BYTES, CompactFile.WATCHED_BYTES);
        }
        to.truncate(from.size());
        return writeNotes(checkpoint, open.version(), file.entries().forgotten());
      });
    } finally {
      maps.file.endWatch();
    }
  }

  /** Up to the end of the file, which may shrink meanwhile. */
  private static void copy(FileChannel from, FileChannel to, long at, long bytes) throws IOException {
    to.position(at);
    for (long done = 0, more = 1; done < bytes && more > 0; done += more) {
      more = from.transferTo(at + done, bytes - done, to);
    }
  }

  private static Path writeNotes(Path checkpoint, long version, List<Space> forgotten) throws IOException {
    ByteBuffer notes = ByteBuffer.allocate(Long.BYTES * (1 + 2 * forgotten.size())).putLong(version);
    forgotten.forEach(space -> notes.putLong(space.incarnation()).putLong(space.number()));
    return Files.write(checkpoint.resolve(NOTES), notes.array());
  }

  /**
   * Makes the checkpoint's file that of a new copy. Blocks.
   *
   * @param taker hears of each actor in it
   */
  static void restore(Path checkpoint, ActorFile file, Consumer<IdleActor.Head> taker) throws IOException {
    if (Files.exists(checkpoint.resolve(FILE))) {
      ByteBuffer notes = ByteBuffer.wrap(Files.readAllBytes(checkpoint.resolve(NOTES)));
      file.takeOver(checkpoint.resolve(FILE), notes.getLong(), taker);
      file.entries().takeOver(file.read(open -> !open.entries.isEmpty()));
      while (notes.hasRemaining()) {
        file.entries().forget(new Space(notes.getLong(), notes.getLong()));
      }
    }
  }
}
