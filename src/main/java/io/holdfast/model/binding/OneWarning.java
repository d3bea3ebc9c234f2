package io.holdfast.model.binding;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/** Logs each warning about a class once in a process. */
final class OneWarning {
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet(); // a few for each class

  private OneWarning() {
  }

  /** The text must not contain data, because it is remembered for ever. */
  static void log(Class<?> source, String text) {
    if (LOGGED.add(text)) {
      LoggerFactory.getLogger(source).warn("{}", text);
    }
  }
}
