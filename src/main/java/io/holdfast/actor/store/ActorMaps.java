package io.holdfast.actor.store;

import io.holdfast.actor.store.PinnedBlocks.PinnedVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.DataType;
import org.h2.mvstore.type.LongDataType;
import org.h2.mvstore.type.StringDataType;
import org.jetbrains.annotations.ApiStatus;

/** The sorted maps of an {@link ActorFile} in H2's MVStore, from one opening until a failure closes them. */
@ApiStatus.Internal
public final class ActorMaps {
  /** By incarnation: {@link IdleActor#encode}. */
  final MVMap<Long, byte[]> actors;
  /** The incarnations, in the order of the names. That of a hidden actor is negated. */
  final MVMap<String, Long> names;
  /** The incarnations of those that have waiting or failed messages. */
  final MVMap<String, Long> senders;
  /** {@link ActorData.Summary#earliestMs}, in the order of the next reminders. */
  final MVMap<String, Long> reminders;
  /** As {@link EntryStore} writes them. */
  public final MVMap<byte[], byte[]> entries;
  /** As {@link IndexRows} writes them. */
  final MVMap<String, String> indexes;
  final FileTotals totals;
  final CompactFile file;
  private final MVStore store;
  private volatile long committed;

  private static final class SortedBytes extends BasicDataType<byte[]> {
    @Override
    public int compare(byte[] one, byte[] other) {
      return EntryBytes.ORDER.compare(one, other);
    }

    @Override
    public int getMemory(byte[] key) {
      return ByteArrayDataType.INSTANCE.getMemory(key);
    }

    @Override
    public void write(WriteBuffer out, byte[] key) {
      ByteArrayDataType.INSTANCE.write(out, key);
    }

    @Override
    public byte[] read(ByteBuffer in) {
      return ByteArrayDataType.INSTANCE.read(in);
    }

    @Override
    public byte[][] createStorage(int size) {
      return new byte[size][];
    }
  }

  /**
   * To copy a page out of its chunk, the store writes the page's first key again. That of an inner page may have been
   * removed, and then the chunk would stay for good. The next key is below the same page.
   */
  private static final class MovableMap<K, V> extends CountedMap<K, V> {
    MovableMap(Map<String, Object> config, Opener<K, V> types) {
      super(config, types);
    }

    @Override
    public V operate(K key, V value, DecisionMaker<V> decision) {
      K next = value == null && decision != DecisionMaker.<V>removeDecision() ? ceilingKey(key) : null;
      return super.operate(next == null ? key : next, value, decision);
    }
  }

  /** @param before the maps that had this file last; null if it is new, or that of a checkpoint */
  ActorMaps(CompactFile file, ActorMaps before) throws IOException {
    this.file = file;
    if (before == null) {
      file.trust();
    }
    try {
      store = new MVStore.Builder().adoptFileStore(file).autoCommitDisabled().autoCommitBufferSize(0).keysPerPage(32)
          .open();
    } catch (UncheckedIOException damaged) { // the store closes its file only after exceptions of its own
      file.close();
      throw damaged;
    }
    try {
      committed = store.getCurrentVersion();
      if (before != null && committed < before.committed) {
        throw new IOException(file + " has lost what was written to it");
      }
      store.setRetentionTime(0); // only pinned versions have to survive a power cut
      store.setVersionsToKeep(2); // with fewer, a failed write could damage what the latest commit refers to
      actors = open("actors", LongDataType.INSTANCE, ByteArrayDataType.INSTANCE);
      names = open("names", StringDataType.INSTANCE, LongDataType.INSTANCE);
      indexes = open("indexes", StringDataType.INSTANCE, StringDataType.INSTANCE);
      senders = open("senders", StringDataType.INSTANCE, LongDataType.INSTANCE);
      reminders = open("reminders", StringDataType.INSTANCE, LongDataType.INSTANCE);
      entries = open("entries", new SortedBytes(), ByteArrayDataType.INSTANCE);
      totals = new FileTotals(open("totals", LongDataType.INSTANCE, ByteArrayDataType.INSTANCE), actors);
      if (before != null) {
        file.storePlaces();
      }
    } catch (IOException | RuntimeException | Error e) {
      store.closeImmediately();
      throw e;
    }
  }

  private <K, V> MVMap<K, V> open(String name, DataType<K> keys, DataType<V> values) {
    return store.openMap(name, new CountedMap.Opener<>(keys, values) {
      @Override
      protected MVMap<K, V> create(Map<String, Object> config) {
        return new MovableMap<>(config, this);
      }
    });
  }

  /** Meanwhile, nothing that the task may read is overwritten. */
  <T> T read(Supplier<T> task) {
    MVStore.TxCounter version = store.registerVersionUsage();
    try {
      return task.get();
    } finally {
      store.deregisterVersionUsage(version);
    }
  }

  /** Changed pages wait in the heap until they are committed. */
  boolean shouldCommit() {
    return store.getUnsavedMemory() > CompactFile.SLICE_BYTES;
  }

  /** @param takeRoom hears of bytes before they are written, and may throw */
  void commit(LongConsumer takeRoom) {
    totals.save();
    takeRoom.accept(store.getUnsavedMemory());
    store.commit();
    requireOpen();
    committed = store.getCurrentVersion();
    file.keepUp(takeRoom);
  }

  /** See {@link CompactFile#shrink}. */
  boolean shrink(CompactFile.Aim aim, LongConsumer takeRoom) {
    totals.save();
    boolean hasMore = file.shrink(aim, takeRoom);
    requireOpen();
    return hasMore;
  }

  /** Call this when all changes are committed. */
  PinnedVersion latestVersion() {
    PinnedVersion latest = file.latestVersion();
    requireOpen(); // else the file has forgotten its chunks
    committed = latest.number();
    return latest;
  }

  long dataBytes() {
    return file.dataBytes();
  }

  private void requireOpen() {
    if (isClosed()) { // then it commits nothing, and does not say so
      throw new IllegalStateException("the file was closed by a failure", store.getPanicException());
    }
  }

  boolean isClosed() {
    return store.getPanicException() != null || store.isClosed();
  }

  /** Forgets what is not committed. */
  void close() {
    store.closeImmediately();
  }
}
