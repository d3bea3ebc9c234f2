package io.holdfast.archive;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Makes several requests to a store at a time, and returns their results in order. An archive may have thousands of
 * small files, and a bucket takes tens of milliseconds for each.
 */
final class ParallelRequests<K, T> implements AutoCloseable {
  /** For manifests and deletions. */
  static final int SMALL = 16;
  /** For data, whose results fill the heap. */
  static final int LARGE = 3;

  interface Request<K, T> {
    T send(K key) throws IOException;
  }

  private final Iterator<K> keys;
  private final Request<K, T> request;
  private final int atOnce;
  private final ExecutorService threads;
  private final Deque<Future<T>> sent = new ArrayDeque<>();

  ParallelRequests(List<K> keys, int atOnce, Request<K, T> request) {
    this.keys = keys.iterator();
    this.request = request;
    this.atOnce = atOnce;
    threads = Executors.newFixedThreadPool(atOnce, task -> {
      Thread thread = new Thread(task, "holdfast-archive");
      thread.setDaemon(true);
      return thread;
    });
  }

  boolean hasNext() {
    return !sent.isEmpty() || keys.hasNext();
  }

  /** Returns the next result, or throws what its request has thrown. The later results can be taken even then. */
  T next() throws IOException {
    while (sent.size() < atOnce && keys.hasNext()) {
      K key = keys.next();
      sent.add(threads.submit(() -> request.send(key)));
    }
    try {
      return sent.remove().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the command was stopped");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      } else if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e.getCause();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
