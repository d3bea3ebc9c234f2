package io.holdfast.actor.store;

import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.write.JournalThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Where the idle actors and the entries of a host go, and when.
 *
 * @param idleBytes how much heap they may take before that
 * @param mostLoaded with more actors in use, those that were used longest ago are unloaded sooner
 * @param reader reads what callers wait for, several tasks at once
 * @param writer does all that takes longer, one task after the other
 * @param later gives a task to the writer after some seconds
 * @param heapBytes of the host. Actors in use and messages on their way each get a part of it
 * @param spareBytes see {@link SpareHeap}. Idle actors and changes of entries each get a part of it
 */
@ApiStatus.Internal
public record ActorDisk(Space space, long idleBytes, int mostLoaded, Executor reader, Executor writer,
    Executor later, long heapBytes, LongSupplier spareBytes) {
  /** Actors in use get a sixth of the heap, and each takes about 5 KB. */
  private static final int MOST_LOADED = (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 30_000);
  /** Of a host that has no directory: its actors stay in the heap. */
  public static final ActorDisk NONE = new ActorDisk(null, Long.MAX_VALUE, MOST_LOADED, Runnable::run, Runnable::run,
      never -> { }, Long.MAX_VALUE);
  /** So that a tiny threshold unloads actors all the time, too. */
  private static final int SPILL_BYTES_FOR_EACH_LOADED = 64;
  /** Below this, the log of a cluster and the host itself leave too little room for garbage. */
  private static final long SMALL_HEAP_BYTES = 192 << 20;
  /** Readers wait for the disk, so there may be more than cores. But each may decode a large actor. */
  private static final int READERS = (int) Math.max(1, Math.min(8, Runtime.getRuntime().maxMemory() / (96 << 20)));
  private static final int LEAST_CACHE_MEGABYTES = 8;
  private static final int MOST_CACHE_MEGABYTES = 4_096;
  private static final int THREAD_IDLE_SECONDS = 5;
  private static final int LATER_SECONDS = 5;
  /** As much as a new watcher gets of a state. */
  private static final int MOST_INLINE_BYTES = 1 << 20;

  /** A journal that brings its own disk, as a simulated one does. */
  public interface Provider {
    ActorDisk actorDisk();
  }

  /** The directory. Its methods may block. */
  public interface Space {
    /** A name that no file has. */
    Path newFile() throws IOException;

    /** @throws IOException if these bytes should not be written */
    void takeRoom(long bytes) throws IOException;

    /** See {@link Scratch#countData}. */
    default void countData(long moreBytes) {
    }

    /** See {@link Scratch#lost}. */
    default void lost(Path file, IOException why) {
    }

    /** See {@link Scratch#forgetLoss}. */
    default void forgetLoss(Path file) {
    }
  }

  /** Without spare heap. */
  public ActorDisk(Space space, long idleBytes, int mostLoaded, Executor reader, Executor writer, Executor later,
      long heapBytes) {
    this(space, idleBytes, mostLoaded, reader, writer, later, heapBytes, () -> 0);
  }

  public static ActorDisk of(Journal journal) {
    return journal instanceof Provider own ? own.actorDisk() : journal.scratch().map(ActorDisk::of).orElse(NONE);
  }

  /** It has threads of its own: a long write must hold up neither a call nor the queues that use the directory. */
  private static ActorDisk of(Scratch scratch) {
    Space space = new Space() {
      @Override
      public Path newFile() throws IOException {
        return scratch.newFile("actors");
      }

      @Override
      public void takeRoom(long bytes) throws IOException {
        scratch.takeRoom(bytes);
      }

      @Override
      public void countData(long moreBytes) {
        scratch.countData(moreBytes);
      }

      @Override
      public void lost(Path file, IOException why) {
        scratch.lost(file, why);
      }

      @Override
      public void forgetLoss(Path file) {
        scratch.forgetLoss(file);
      }
    };
    Executor writer = thread("actor-writer");
    return new ActorDisk(space, 4 * Math.min(scratch.spillBytes(), Runtime.getRuntime().maxMemory() / 40),
        (int) Math.min(MOST_LOADED, scratch.spillBytes() / SPILL_BYTES_FOR_EACH_LOADED), readers(),
        writer, CompletableFuture.delayedExecutor(LATER_SECONDS, TimeUnit.SECONDS, writer),
        Runtime.getRuntime().maxMemory(), // who lowers the threshold wants the heap for something else
        scratch.spillBytes() < JournalOptions.DEFAULT_SPILL_BYTES ? () -> 0 : new SpareHeap());
  }

  /** Returns this disk for a file that is being rebuilt. Its writes must not delay those that calls wait for. */
  public ActorDisk withOwnWriter() {
    return new ActorDisk(space, idleBytes, mostLoaded, reader, thread("actor-rebuild"), never -> { }, heapBytes,
        spareBytes);
  }

  private static Executor thread(String name) {
    return new ThreadPoolExecutor(0, 1, THREAD_IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
        JournalThreads.named(name));
  }

  private static Executor readers() {
    ThreadPoolExecutor pool = new ThreadPoolExecutor(READERS, READERS, THREAD_IDLE_SECONDS, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), JournalThreads.named("actor-reader"));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** The heap for the page caches of all partitions. */
  int cacheMegabytes() {
    return (int) Math.max(LEAST_CACHE_MEGABYTES, Math.min(MOST_CACHE_MEGABYTES, heapBytes / 24 >> 20));
  }

  /** The heap for the data of actors in use. With more, those that were used longest ago are unloaded sooner. */
  public long loadedBytes() {
    return heapBytes / (heapBytes < SMALL_HEAP_BYTES ? 16 : 5);
  }

  /** What idle actors may take beyond {@link #idleBytes}, while calls keep coming back to them. */
  public long spareIdleBytes() {
    return spareBytes.getAsLong() / 6;
  }

  /** The heap for {@link GatheredChanges}. */
  long gatheredBytes() {
    return spareBytes.getAsLong() / 8;
  }

  /** The heap for messages and tasks on their way. */
  public long relayBytes() {
    return heapBytes / 8;
  }

  /** See {@link EntryStore#inlineBytes}. */
  long inlineBytes() {
    return exists() ? Math.min(MOST_INLINE_BYTES, heapBytes / 32) : Long.MAX_VALUE;
  }

  public boolean exists() {
    return space != null;
  }
}
