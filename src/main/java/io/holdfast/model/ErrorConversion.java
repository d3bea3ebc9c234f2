package io.holdfast.model;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Arrays;

/** An error as an argument, as {@code orElse} passes it: a dict with its code, type and message. It has no stack. */
final class ErrorConversion {
  static final Conversion INSTANCE = Conversion.of("an error with its code, type and message",
      value -> read((DictValue) value), error -> write((HoldfastException) error));

  private ErrorConversion() {
  }

  private static Value write(HoldfastException error) {
    return DictValue.of("code", error.code().label(), "type", error instanceof Failed failed ? failed.type() : "",
        "message", error.getMessage());
  }

  private static HoldfastException read(DictValue error) {
    if (!(error.get("code") instanceof StringValue label && error.get("type") instanceof StringValue type
        && error.get("message") instanceof StringValue message)) {
      throw Conversion.not(error);
    }
    ErrorCode code = Arrays.stream(ErrorCode.values()).filter(one -> one.label().equals(label.value())).findAny()
        .orElseThrow(() -> Conversion.not(error));
    return code == ErrorCode.FAILED ? new Failed(type.value(), message.value())
        : HoldfastException.of(code, message.value());
  }
}
