package io.holdfast.object.instance;

import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import java.util.stream.IntStream;

/** A proxy learns the type of its object on the client's thread, which changes its stored form but not the instance. */
final class ResolvedProxies {
  private ResolvedProxies() {
  }

  /** Whether the two states differ in that, and in nothing else. */
  static boolean explain(DictValue before, DictValue after) {
    return before != null && !before.equals(after) && isSame(before, after);
  }

  private static boolean isSame(Value before, Value after) {
    if (before instanceof RefValue was && after instanceof RefValue is) {
      return was.name().equals(is.name());
    } else if (before instanceof ListValue was && after instanceof ListValue is) {
      return was.items().size() == is.items().size()
          && IntStream.range(0, was.items().size()).allMatch(i -> isSame(was.items().get(i), is.items().get(i)));
    } else if (before instanceof DictValue was && after instanceof DictValue is) {
      return was.entries().keySet().equals(is.entries().keySet()) && was.entries().entrySet().stream()
          .allMatch(each -> isSame(each.getValue(), is.entries().get(each.getKey())));
    }
    return before.equals(after);
  }
}
