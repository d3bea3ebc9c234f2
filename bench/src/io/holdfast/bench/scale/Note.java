package io.holdfast.bench.scale;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;

/** An actor that keeps a text. */
@SharedType("note")
public interface Note {
  Future<Void> write(String text);
}
