package io.holdfast.types.collection;

import io.holdfast.value.Value;
import java.util.List;

/**
 * What happens to a list. Facts name positions, not the item that was searched for: nan equals only itself, and a
 * replay makes another nan.
 */
sealed interface ListFact {
  record Appended(Value item) implements ListFact {
  }

  record Extended(List<Value> items) implements ListFact {
  }

  record Inserted(int index, Value item) implements ListFact {
  }

  record Replaced(int index, Value item) implements ListFact {
  }

  record Deleted(int index) implements ListFact {
  }

  /** The {@code count} items from {@code start} on were replaced by these, which can be more or fewer. */
  record RangeReplaced(int start, int count, List<Value> items) implements ListFact {
  }

  /** Every {@code step}-th item from {@code start} on was replaced by one of these. */
  record StrideReplaced(int start, int step, List<Value> items) implements ListFact {
  }

  /** {@code count} items were removed: {@code start}, {@code start + step} …. The step is positive. */
  record SliceDeleted(int start, int step, int count) implements ListFact, ArrayObject.ArrayFact {
  }

  record Reversed() implements ListFact, ArrayObject.ArrayFact {
  }

  record Sorted(boolean reverse) implements ListFact {
  }

  record Repeated(int times) implements ListFact, ArrayObject.ArrayFact {
  }

  record Cleared() implements ListFact {
  }

  /** An item was changed inside, by facts of its own kind. The first step of the path is its index. */
  record ChangedWithin(List<Value> path, List<Value> facts) implements ListFact {
  }
}
