package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.IdleActor;
import io.vertx.core.Future;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads idle actors by their names on several threads, which take the names in order until they have read enough. */
final class ParallelRead {
  private static final int MOST_BYTES = 1 << 20;
  private static final int MOST_THREADS = 4;
  /** To wake a thread for fewer would cost more than it saves if the system has the pages in its cache. */
  private static final int NAMES_PER_THREAD = 8;

  private final ActorFile file;
  private final List<String> names;
  private final List<Future<List<IdleActor>>> results = new ArrayList<>(); // this and the next: guarded by this
  private long bytes;

  private ParallelRead(ActorFile file, List<String> names) {
    this.file = file;
    this.names = names;
  }

  /** Gives the results of {@link ActorFile#find(String)} for the first names, at least one. On another thread. */
  static Future<List<Future<List<IdleActor>>>> of(ActorFile file, List<String> names) {
    ParallelRead read = new ParallelRead(file, names);
    return Future.join(Stream.generate(() -> file.soon(read::run))
        .limit(Math.min(MOST_THREADS, 1 + names.size() / NAMES_PER_THREAD)).toList()).map(read.results);
  }

  private Void run() {
    for (int place = take(); place >= 0; place = take()) {
      try {
        List<IdleActor> found = file.find(names.get(place));
        finish(place, Future.succeededFuture(found), found.isEmpty() ? 0 : IdleActor.weigh(found.get(0).state()));
      } catch (UncheckedIOException e) {
        finish(place, Future.failedFuture(e), 0);
      }
    }
    return null;
  }

  /** Returns the place of the next name, or -1. */
  private synchronized int take() {
    if (results.size() == names.size() || bytes >= MOST_BYTES) {
      return -1;
    }
    results.add(null);
    return results.size() - 1;
  }

  private synchronized void finish(int place, Future<List<IdleActor>> result, long moreBytes) {
    results.set(place, result);
    bytes += moreBytes;
  }
}
