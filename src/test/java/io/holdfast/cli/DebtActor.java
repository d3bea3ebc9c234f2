package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;
import java.time.Duration;

/** Has its text in the state and in an entry, and a reminder, so that it uses each map of the actors' file. */
public class DebtActor extends Actor<DebtActor.State> implements Debt {
  public record State(String text) {}

  private final Entries<String, String> notes = entries("notes", String.class, String.class);

  @Override
  protected State initial() {
    return new State("");
  }

  @Override
  public Future<Void> write(String text) {
    notes.remove(state().text()).put(text, text);
    setState(new State(text));
    remind("forgive", Duration.ofDays(30), Debt::forgive);
    return Future.succeededFuture();
  }

  @Override
  public Future<String> read() {
    return notes.ascending(9).map(all -> state().text() + all);
  }

  @Override
  public Future<Void> forgive() {
    delete();
    return Future.succeededFuture();
  }
}
