package io.holdfast.kit;

import io.holdfast.journal.Journal;
import io.holdfast.journal.MemoryJournal;
import io.vertx.core.Future;

/** What the journals of tests have in common: they count as durable, refuse nothing, and have no files. */
public abstract class FakeJournal implements Journal {
  private final MemoryJournal numbers = new MemoryJournal();

  @Override
  public Future<Void> confirmRead() {
    return Future.succeededFuture();
  }

  @Override
  public String refusal() {
    return null;
  }

  @Override
  public long newNumber() {
    return numbers.newNumber();
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
