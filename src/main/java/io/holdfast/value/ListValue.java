package io.holdfast.value;

import java.util.Collections;
import java.util.List;

/** A list. Unhashable, as in Python. The value owns the given list: do not change it afterwards. */
public record ListValue(List<Value> items) implements Value {
  public ListValue(List<Value> items) {
    this.items = items instanceof RecordItems || items instanceof PackedNumbers ? items
        : Collections.unmodifiableList(items);
  }

  @Override
  public String typeName() {
    return "list";
  }

  @Override
  public boolean truth() {
    return !items.isEmpty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ListValue that ? items.equals(that.items)
        : other instanceof ForeignValue foreign && foreign.equals(this);
  }

  @Override
  public int hashCode() {
    return Hashing.hash(items);
  }

  @Override
  public String toString() {
    return Repr.of(this);
  }
}
