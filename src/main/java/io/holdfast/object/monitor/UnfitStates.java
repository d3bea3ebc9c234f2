package io.holdfast.object.monitor;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects whose classes cannot take their kept states at this host, mostly because a later version of the class has
 * written them. Their calls are {@code Unavailable}. Thread-safe.
 */
@ApiStatus.Internal
public final class UnfitStates {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.object.UnfitStates");
  /** Of each type. More objects would say nothing new. */
  private static final int MOST_NOTED = 1_000;

  private final Map<String, Map<String, String>> byType = new ConcurrentSkipListMap<>();

  /** @param why null if the object has its state now, or has ended */
  public void note(String type, String object, String why) {
    Map<String, String> noted = why == null ? byType.get(type)
        : byType.computeIfAbsent(type, first -> new ConcurrentHashMap<>());
    if (why == null && noted != null) {
      noted.remove(object);
    } else if (why != null && noted.size() < MOST_NOTED) {
      if (noted.isEmpty()) {
        log.warn(sentence(type, object, why));
      }
      noted.put(object, why);
    }
  }

  /** A sentence for each type that has such objects. */
  public Map<String, String> sentences() {
    Map<String, String> sentences = new LinkedHashMap<>();
    byType.forEach((type, noted) -> noted.entrySet().stream().findAny()
        .ifPresent(one -> sentences.put(type, sentence(type, one.getKey(), one.getValue()))));
    return sentences;
  }

  /** Forgets all objects, because there are other classes now. */
  public void clear() {
    byType.clear();
  }

  /** Forgets these objects, because another host has them. */
  public void forget(Predicate<String> objects) {
    byType.values().forEach(noted -> noted.keySet().removeIf(objects));
  }

  public static String sentence(String type, String object, String why) {
    return "Objects of the type " + type + ", such as '" + object + "', are unavailable: " + why + ".";
  }
}
