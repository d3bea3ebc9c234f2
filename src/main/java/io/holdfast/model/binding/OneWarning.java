package io.holdfast.model.binding;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/** Logs each warning about a class once in a process. */
@ApiStatus.Internal
public final class OneWarning {
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet(); // a few for each class

  private OneWarning() {
  }

  /** The text must not contain data, because it is remembered for ever. */
  public static void log(Class<?> source, String text) {
    if (LOGGED.add(text)) {
      // Operators configure loggers by name, so the name does not depend on the sub-package.
      LoggerFactory.getLogger("io.holdfast.model.binding." + source.getSimpleName()).warn("{}", text);
    }
  }
}
