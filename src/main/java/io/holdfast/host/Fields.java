package io.holdfast.host;

import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;

/** The arguments of a {@link Question}, or another list in a message, by position. */
record Fields(List<Value> values) {
  static Fields of(Value list) {
    return new Fields(((ListValue) list).items());
  }

  /** Null if the sender has left it out, as earlier versions do. */
  Value get(int at) {
    return at < values.size() ? values.get(at) : null;
  }

  String text(int at) {
    return ((StringValue) get(at)).value();
  }

  long number(int at) {
    return ((IntValue) get(at)).value();
  }

  boolean isTrue(int at) {
    return get(at).truth();
  }

  Fields list(int at) {
    return of(get(at));
  }

  /** All of them, which are texts. */
  List<String> texts() {
    return values.stream().map(each -> ((StringValue) each).value()).toList();
  }
}
