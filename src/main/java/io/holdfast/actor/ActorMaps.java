package io.holdfast.actor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.DataType;
import org.h2.mvstore.type.LongDataType;
import org.h2.mvstore.type.StringDataType;

/** The sorted maps of an {@link ActorFile} in H2's MVStore, from one opening until a failure closes them. */
final class ActorMaps {
  /** Changed pages wait in the heap until they are committed. */
  private static final int MOST_UNSAVED_BYTES = 3 << 20;
  /** The store only appends. Parts of the file are rewritten while less than this is in use. */
  private static final int LEAST_FILL_PERCENT = 40;

  /** By incarnation: {@link IdleActor#encode}. */
  final MVMap<Long, byte[]> actors;
  /** The incarnations, in the order of the names. */
  final MVMap<String, Long> names;
  /** {@link ActorData.Summary#earliestMs}, in the order of the next reminders. */
  final MVMap<String, Long> reminders;
  /** As {@link EntryStore} writes them. */
  final MVMap<byte[], byte[]> entries;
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

  /** @param before the maps that had this file last; null if it is new */
  ActorMaps(Path file, int cacheMegabytes, ActorMaps before) throws IOException {
    store = new MVStore.Builder().fileName(file.toAbsolutePath().toString()).autoCommitDisabled()
        .autoCommitBufferSize(0).cacheSize(cacheMegabytes).cacheConcurrency(2).keysPerPage(32).open();
    try {
      committed = store.getCurrentVersion();
      if (before != null && committed < before.committed) {
        throw new IOException(file + " has lost what was written to it");
      }
      store.setRetentionTime(0); // the file need not survive a power cut
      store.setVersionsToKeep(2);
      actors = open("actors", LongDataType.INSTANCE, ByteArrayDataType.INSTANCE);
      names = open("names", StringDataType.INSTANCE, LongDataType.INSTANCE);
      reminders = open("reminders", StringDataType.INSTANCE, LongDataType.INSTANCE);
      entries = open("entries", new SortedBytes(), ByteArrayDataType.INSTANCE);
    } catch (IOException | RuntimeException | Error e) {
      store.closeImmediately();
      throw e;
    }
  }

  private <K, V> MVMap<K, V> open(String name, DataType<K> keys, DataType<V> values) {
    return store.openMap(name, new MVMap.Builder<K, V>().keyType(keys).valueType(values));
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

  int unsavedBytes() {
    return store.getUnsavedMemory();
  }

  boolean shouldCommit() {
    return store.getUnsavedMemory() > MOST_UNSAVED_BYTES;
  }

  void commit() {
    store.compact(LEAST_FILL_PERCENT, MOST_UNSAVED_BYTES / 4);
    store.commit();
    if (isClosed()) { // then it commits nothing, and does not say so
      throw new IllegalStateException("the file was closed by a failure", store.getPanicException());
    }
    committed = store.getCurrentVersion();
  }

  boolean isClosed() {
    return store.getPanicException() != null || store.isClosed();
  }

  /** Forgets what is not committed. */
  void close() {
    store.closeImmediately();
  }
}
