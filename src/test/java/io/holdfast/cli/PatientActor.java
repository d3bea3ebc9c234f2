package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;
import java.time.Duration;

public class PatientActor extends Actor<PatientActor.State> implements Patient {
  private static final int REMINDERS = 300;

  public record State(String text) {}

  private final Entries<String, String> notes = entries("notes", String.class, String.class);

  @Override
  protected State initial() {
    return new State("");
  }

  @Override
  public Future<String> write(String text) {
    String former = state().text();
    notes.remove("key " + former).put("key " + text, "value " + text);
    setState(new State(text));
    return Future.succeededFuture(former);
  }

  @Override
  public Future<Void> plan(String text) {
    for (int i = 0; i < REMINDERS; i++) {
      remind("visit " + i, Duration.ofDays(30), Patient::write, text);
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> writeTo(String other, String text) {
    request(Patient.class, other, Patient::write, text).then(Patient::leave);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> leave() {
    delete();
    return Future.succeededFuture();
  }

  @Override
  public Future<String> read() {
    return notes.ascending(9).map(all -> state().text() + all);
  }
}
