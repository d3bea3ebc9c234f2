package io.holdfast.journal;

import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.StoredRecord;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The state of a host, as the journal sees it. The journal restores it at the start, and makes snapshots of it. */
@ApiStatus.Internal
public interface Replica {

  /**
   * Restores a stored record. Records come in order, one at a time. An unreadable record breaks the object that it
   * belongs to. Throws only if the {@link Scratch} files cannot be read.
   */
  void replay(StoredRecord record);

  /**
   * Everything that was stored has been replayed, and this host decides from now on: its objects may be called.
   */
  void own();

  /** Another host decides now, or nobody. Returns at once. {@link #begin} follows. */
  default void disown() {
    // a host that is alone decides as long as it runs
  }

  /** Forgets everything that was replayed, and the objects made of it: all of it will be replayed again. */
  default void begin() {
    // as above
  }

  /** The log was closed, on purpose or after a failure. On any thread. */
  default void logClosed() {
    // only a start needs to know
  }

  /** The types whose objects may be stored here, with the codecs of their facts. */
  Map<String, FactCodec> schema();

  /** The number of objects restored so far. Callable from any thread. */
  long objects();

  /** The number of facts replayed so far. Callable from any thread. */
  long facts();

  /**
   * The records that do not belong to an object: sessions, and calls that may be repeated. Callable from any thread.
   */
  List<StoredRecord> sessions();

  /** The records that end a snapshot, when all objects are written. Callable from any thread. */
  default List<StoredRecord> ending() {
    return List.of();
  }

  /** Visits all objects in any order. Each is captured in the state that it has when its turn comes. */
  Capture capture();

  /** What a checkpoint needs; empty if this replica has none. */
  default Optional<InHeap> inHeap() {
    return Optional.empty();
  }

  /** Takes over what {@link ScratchFiles#keepIn} has put into a checkpoint, before its records are replayed. Blocks. */
  default FilePin restoreFiles(Path checkpoint) throws IOException {
    return FilePin.NONE;
  }

  /** Reads now what {@link #own} would read from those files, while a failure can still be met with {@link #begin}. */
  default void finishReplay() {
    // it has no such files
  }

  /**
   * Reads the scratch files that no fact refers to, and reports damage to {@link Scratch#lost}. Blocks.
   *
   * @param pace hears of the bytes that were read; it may wait, or throw to end the reading
   */
  default void verifyFiles(LongConsumer pace) {
    // it has no such files
  }

  /** Makes those files anew if they are damaged, while the objects run. Blocks, and throws if it fails. */
  default void rebuildFiles(StoredRecords journal) {
    // as above
  }

  /** While the objects run: rewrites all scratch files that may have removed data. Blocks, and throws if it fails. */
  default void rewriteFiles(StoredRecords journal) {
    // as above
  }

  /** The objects of which the latest {@link #capture} has all changes, because they are broken or lack their class. */
  default List<String> keptAsStored() {
    return List.of();
  }

  /** The snapshot and the log of a running journal. */
  interface StoredRecords {
    /** Passes on what a start would replay, including all records that were appended before this call. Blocks. */
    void replay(Consumer<StoredRecord> taker);
  }

  /** As {@link #sessions} and {@link #capture}, but without the objects that the files have. */
  record InHeap(List<StoredRecord> sessions, Capture objects, ScratchFiles files) {
  }

  /** Those that no fact refers to. */
  interface ScratchFiles {
    /**
     * Call this when all objects are captured. Blocks.
     *
     * @param holder gets the pin, if there is one, and has to release it even after a failure
     * @return completes when the journal has been given the record of each change that the checkpoint has
     */
    Future<?> keepIn(Path checkpoint, Consumer<FilePin> holder) throws IOException;
  }

  /** An iteration over the objects. */
  interface Capture {
    /**
     * Returns the next object; empty at the end. Completes on any thread. Never called while another call is pending.
     */
    Future<Optional<Captured>> next();
  }

  /** Stands for consecutive facts that are made only when they are written, to spare the heap. On any thread. */
  interface LaterFacts {
    Stream<?> make();
  }

  /** Stands for more consecutive facts than the heap may take. */
  interface StreamedFacts {
    /** Blocks. */
    void giveTo(FactSink sink) throws IOException;
  }

  /** Takes encoded facts. */
  interface FactSink {
    void take(byte[] fact) throws IOException;
  }

  /**
   * An object between two of its turns. It never changes, so another thread can write it.
   *
   * @param latest the highest call number seen of each session, in the order of {@code sessions}
   * @param facts the facts that give the object's state, to be encoded by {@code codec}; already encoded if the type is
   *     not known here; null if the state is unknown, so that the stored records must be kept
   * @param codec null if the facts are already encoded
   */
  record Captured(Made made, long factNumber, List<Progress> sessions, List<Long> latest, List<Answer> answers,
      Object[] facts, FactCodec codec) {
    /** The bytes of one of its {@link #facts}, or of those it stands for. Blocks for {@link FactsOnDisk}. */
    public List<byte[]> encode(Object fact) throws IOException {
      return fact instanceof FactsOnDisk stored ? stored.read()
          : fact instanceof LaterFacts later ? later.make().map(codec::encode).toList()
          : List.of(codec == null ? (byte[]) fact : codec.encode(fact));
    }

    /** Passes on the bytes of all its facts. Blocks for those that are not in the heap. */
    public void encodeTo(FactSink sink) throws IOException {
      encodeTo(null, sink);
    }

    /** The same, but facts on disk may stay there. @param checkpoint gets their files; null for a snapshot */
    public void encodeTo(Path checkpoint, FactSink sink) throws IOException {
      for (Object fact : facts) {
        byte[] link = checkpoint != null && fact instanceof FactsOnDisk stored ? stored.keepIn(checkpoint) : null;
        if (link != null) {
          sink.take(link);
        } else if (fact instanceof StreamedFacts streamed) {
          streamed.giveTo(sink);
        } else {
          for (byte[] encoded : encode(fact)) {
            sink.take(encoded);
          }
        }
      }
    }

    /** The bytes of all its facts at once, for kits, whose objects are small. */
    public List<byte[]> encodeAll() {
      List<byte[]> all = new ArrayList<>();
      try {
        encodeTo(all::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return all;
    }

    /** A broken object. */
    public static Captured asItWasKept(Made made) {
      return new Captured(made, 0, List.of(), List.of(), List.of(), null, null);
    }
  }
}
