package io.holdfast.api;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Gives out names for generated code. Generators change the case of names and drop their punctuation, so two names are
 * the same here if they differ only in that. Not thread-safe.
 */
@ApiStatus.Internal
public final class UniqueNames {
  private final Set<String> taken = new HashSet<>();

  /** Returns a name with only letters, digits and underscores of ASCII, which begins with no digit. */
  public static String identifier(String name) {
    String plain = name.replaceAll("\\W", "_");
    return plain.matches("_*[A-Za-z].*") ? plain : "N" + plain;
  }

  /** Keeps this name from being given out. */
  public void reserve(String name) {
    taken.add(folded(name));
  }

  /** Returns the name if it is free. Otherwise it adds the suffix, and then also a number. */
  public String take(String name, String suffix) {
    return take(name, suffix, List.of(""));
  }

  /** The same for a name from which generators derive others, by these endings. */
  public String take(String name, String suffix, List<String> endings) {
    for (int attempt = 0;; attempt++) {
      String next = attempt == 0 ? name : attempt == 1 ? name + suffix : name + suffix + attempt;
      if (endings.stream().noneMatch(ending -> taken.contains(folded(next + ending)))) {
        endings.forEach(ending -> reserve(next + ending));
        return next;
      }
    }
  }

  private static String folded(String name) {
    return name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
  }
}
