package io.holdfast.model;

import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * A stored record as an upgrade gets it. Its keys are in snake case, but people ask for the names that they wrote in
 * Java. So while the upgrade runs, {@code get("bestBidder")} finds {@code best_bidder}.
 */
@ApiStatus.Internal
public final class UpgradeParts extends LinkedHashMap<Object, Object> {
  private static final long serialVersionUID = 1;

  private final AtomicBoolean runs;

  private UpgradeParts(Map<?, ?> parts, AtomicBoolean runs) {
    super(parts);
    this.runs = runs;
  }

  /** Calls the upgrade with the Java object that is nearest to the value. */
  public static <T> T apply(Value stored, Function<Object, T> upgrade) {
    AtomicBoolean runs = new AtomicBoolean(true);
    try {
      return upgrade.apply(wrap(JavaValues.toJava(stored), runs));
    } finally {
      runs.set(false); // the upgrade may have put one of the maps into the state
    }
  }

  @SuppressWarnings("unchecked") // JavaValues has made them for any object
  private static Object wrap(Object part, AtomicBoolean runs) {
    if (part instanceof List<?> list) {
      ((List<Object>) list).replaceAll(item -> wrap(item, runs));
    } else if (part instanceof Map<?, ?> map) {
      ((Map<Object, Object>) map).replaceAll((key, item) -> wrap(item, runs));
      if (map.keySet().stream().anyMatch(key -> key instanceof String name && name.contains("_"))) {
        return new UpgradeParts(map, runs);
      }
    }
    return part;
  }

  private Object stored(Object key) {
    return runs.get() && key instanceof String name && !super.containsKey(key) && !name.isEmpty()
        && Character.isLowerCase(name.charAt(0)) ? Names.snakeCase(name) : key;
  }

  @Override
  public Object get(Object key) {
    return super.get(stored(key));
  }

  @Override
  public Object getOrDefault(Object key, Object otherwise) {
    return super.getOrDefault(stored(key), otherwise);
  }

  @Override
  public boolean containsKey(Object key) {
    return super.containsKey(stored(key));
  }

  @Override
  public Object remove(Object key) {
    return super.remove(stored(key));
  }
}
