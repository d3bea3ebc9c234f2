package io.holdfast.model.plain;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Gathers the items of a result into a list. A result may be endless, so it is measured while it is read. */
final class ResultItems implements Consumer<Object> {
  /** The usual limit of a message. */
  private static final long MOST_BYTES = 16 << 20;

  private final String operation;
  private final Function<Object, Value> conversion;
  private final List<Value> items = new ArrayList<>();
  private long bytes;

  ResultItems(String operation, Function<Object, Value> conversion) {
    this.operation = operation;
    this.conversion = conversion;
  }

  @Override
  public void accept(Object item) {
    Value value = conversion.apply(item);
    bytes += Weight.of(value, MOST_BYTES + 1);
    if (bytes > MOST_BYTES) {
      throw new Failed("OverflowError", operation + " has run, but its items take more than " + MOST_BYTES
          + " bytes, the limit; call a method that returns fewer");
    }
    items.add(value);
  }

  Value list() {
    return new ListValue(items);
  }
}
