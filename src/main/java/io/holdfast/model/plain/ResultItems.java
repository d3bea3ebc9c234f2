package io.holdfast.model.plain;

import io.holdfast.model.binding.ResultLimit;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Gathers the items of a result into a list, within the {@link ResultLimit}. */
final class ResultItems implements Consumer<Object> {
  private final Function<Object, Value> conversion;
  private final List<Value> items = new ArrayList<>();

  ResultItems(String operation, Function<Object, Value> conversion) {
    this.conversion = ResultLimit.ofItems(operation, conversion);
  }

  @Override
  public void accept(Object item) {
    items.add(conversion.apply(item));
  }

  Value list() {
    return new ListValue(items);
  }
}
