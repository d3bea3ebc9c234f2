package io.holdfast.bench.scale;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;

/** The actor that is measured. */
public final class NoteActor extends Actor<NoteActor.State> implements Note {
  public record State(String text) {
  }

  @Override
  protected State initial() {
    return new State("");
  }

  @Override
  public Future<Void> write(String text) {
    setState(new State(text));
    return Future.succeededFuture();
  }
}
