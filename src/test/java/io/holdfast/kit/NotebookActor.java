package io.holdfast.kit;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;

/** Keeps its pages as entries, so that a host with a small {@code journal.spillBytes} uses its file of actors. */
public final class NotebookActor extends Actor<NotebookActor.State> implements Notebook {
  /** Counts the writes. */
  public record State(long writes) {
  }

  private final Entries<Long, String> pages = entries("pages", Long.class, String.class);

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Void> write(long page, String text) {
    pages.put(page, text);
    setState(new State(state().writes() + 1));
    return Future.succeededFuture();
  }

  @Override
  public Future<String> read(long page) {
    return pages.get(page);
  }
}
