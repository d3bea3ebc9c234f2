package io.holdfast.model.plain;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * The public methods of a plain class, including those that cannot be called. A worker sends this to its host.
 *
 * @param reasons for each signature, why the method was left out; the reason is empty if it can be called
 */
@ApiStatus.Internal
public record MethodList(SortedMap<String, String> reasons) {
  public static final MethodList NONE = new MethodList(Collections.emptySortedMap());
  static final String RENAMED = "Kotlin renames a function that takes or returns a value class, such as a Result, a "
      + "Duration or a UInt; add a function that uses the underlying type";

  public static boolean isSignature(String name) {
    return name.endsWith(")");
  }

  public Map<String, String> leftOut() {
    return leftOut(reasons);
  }

  private static Map<String, String> leftOut(Map<String, String> methods) {
    Map<String, String> left = new TreeMap<>(methods);
    left.values().removeIf(String::isEmpty);
    return left;
  }

  /** Says why methods of this name were left out; empty if none was. */
  public String explain(String name) {
    if (!has(name)) {
      return explainRenamed(name);
    }
    return leftOut(named(name)).entrySet().stream().map(each -> each.getKey() + " is not shared: " + each.getValue())
        .collect(Collectors.joining(". "));
  }

  /** Kotlin compiles {@code pay} to {@code pay-abc123}. */
  private String explainRenamed(String name) {
    return reasons.subMap(name + "-", name + ".").entrySet().stream()
        .map(each -> name + " is not shared: " + each.getValue()).distinct()
        .collect(Collectors.joining(". "));
  }

  public boolean has(String name) {
    return !named(name).isEmpty();
  }

  private Map<String, String> named(String name) {
    return reasons.subMap(name + "(", name + ")");
  }
}
