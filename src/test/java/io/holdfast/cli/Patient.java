package io.holdfast.cli;

import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** Keeps a text in each place that an actor has. */
@SharedType("patient")
public interface Patient {
  /** Puts the text into the state, and into the key and the value of an entry. Returns the former text. */
  Future<String> write(String text);

  /** Sets so many reminders with this argument that the file of the actors compresses them. */
  Future<Void> plan(String text);

  /** Writes to another patient by a request, whose answer has the former text. */
  Future<Void> writeTo(String other, String text);

  @Internal(false)
  Future<Void> leave();

  @Operation(reads = true)
  Future<String> read();
}
