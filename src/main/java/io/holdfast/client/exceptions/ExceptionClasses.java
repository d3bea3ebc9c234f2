package io.holdfast.client.exceptions;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.reference.RemoteTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Looks up the classes that answers name, without initializing them. Thread-safe. */
@ApiStatus.Internal
public final class ExceptionClasses {
  /** Of the names that are looked up. A class loader remembers every name that it is asked for. */
  public static final int MOST = 1_000;
  private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}\\p{Nd}_$.]{1,500}");

  private final ClassLoader loader;
  private final Map<String, Optional<Class<?>>> found = new ConcurrentHashMap<>();

  /** Searches where the program has found this class. */
  public ExceptionClasses(Class<?> known) {
    this(RemoteTypes.isOfJdk(known) ? Thread.currentThread().getContextClassLoader() : known.getClassLoader());
  }

  ExceptionClasses(ClassLoader loader) {
    this.loader = loader;
  }

  /** The class of the exception and its superclasses, the nearest first. */
  public static List<String> namesOf(Failed failure) {
    return Stream.concat(Stream.of(failure.type()), failure.superclasses().stream()).toList();
  }

  /** Whether the text is short and plain enough to look it up, or to log it. */
  public static boolean isName(String text) {
    return CLASS_NAME.matcher(text).matches();
  }

  /** Null if the program has no such class. May read a class file, which an event loop must not. */
  public Class<?> find(String name) {
    if (!found.containsKey(name) && found.size() < MOST && isName(name)) {
      try {
        found.put(name, Optional.of(Class.forName(name, false, loader)));
      } catch (ClassNotFoundException | LinkageError absent) {
        found.put(name, Optional.empty());
      }
    }
    return found.getOrDefault(name, Optional.empty()).orElse(null);
  }

  public boolean hasSearched(String name) {
    return found.containsKey(name);
  }
}
