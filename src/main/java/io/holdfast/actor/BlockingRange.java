package io.holdfast.actor;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.object.Failures;
import io.holdfast.object.loop.ManualLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * The {@link BlockingEntries} whose keys are within some bounds, as in {@link EntryRange}.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public sealed class BlockingRange<K, V> permits BlockingEntries {
  private final EntryRange<K, V> range;

  BlockingRange(EntryRange<K, V> range) {
    this.range = range;
  }

  /** Only this key and higher ones. */
  public final BlockingRange<K, V> from(K key) {
    return new BlockingRange<>(range.from(key));
  }

  /** Only higher keys. */
  public final BlockingRange<K, V> after(K key) {
    return new BlockingRange<>(range.after(key));
  }

  /** Only this key and lower ones. */
  public final BlockingRange<K, V> through(K key) {
    return new BlockingRange<>(range.through(key));
  }

  /** Only lower keys. */
  public final BlockingRange<K, V> before(K key) {
    return new BlockingRange<>(range.before(key));
  }

  /** Only keys that begin with this text. */
  public final BlockingRange<K, V> startingWith(String prefix) {
    return new BlockingRange<>(range.startingWith(prefix));
  }

  /** As {@link EntryRange#ascending}. */
  public final List<Map.Entry<K, V>> ascending(int limit) {
    return await(() -> range.read(false, limit));
  }

  /** As {@link EntryRange#descending}. */
  public final List<Map.Entry<K, V>> descending(int limit) {
    return await(() -> range.read(true, limit));
  }

  /** {@code Future.await} would refuse a worker of Vert.x. */
  static <T> T await(Supplier<Future<T>> read) {
    if (Context.isOnEventLoopThread()) {
      throw new IllegalStateException("blocking entries were read on an event loop, which must not block; deploy the "
          + "class with ThreadingModel.WORKER or VIRTUAL_THREAD, or use Self.entries, whose reads return Futures");
    }
    try {
      return ManualLoop.withItsTasks(read).toCompletionStage().toCompletableFuture().get();
    } catch (ExecutionException failed) {
      throw Failures.of(failed.getCause());
    } catch (InterruptedException aborted) {
      Thread.currentThread().interrupt();
      throw new Cancelled("the thread was interrupted while it read entries; repeat the call");
    }
  }
}
