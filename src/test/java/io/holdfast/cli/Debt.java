package io.holdfast.cli;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;

@SharedType("debt")
public interface Debt {
  /** What {@link #read} answers after that text was written; the text is null if none was. */
  static String answerFor(String text) {
    return text == null ? "[]" : text + "[" + text + "=" + text + "]";
  }

  Future<Void> write(String text);

  @Operation(reads = true)
  Future<String> read();

  Future<Void> forgive();
}
