package io.holdfast.model.binding;

import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.schema.OtherVersions;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * A stored record as an upgrade gets it. Its keys are in snake case, but people ask for the names that they wrote in
 * Java. So while the upgrade runs, {@code get("bestBidder")} finds {@code best_bidder}.
 */
@ApiStatus.Internal
public final class UpgradeParts extends LinkedHashMap<Object, Object> {
  private static final long serialVersionUID = 1;

  private final AtomicBoolean runs;

  private UpgradeParts(AtomicBoolean runs) {
    this.runs = runs;
  }

  /** Calls the upgrade with the Java object that is nearest to the value. The reader knows where records are. */
  public static <T> T apply(Value stored, ReadPolicy reader, Function<Object, T> upgrade) {
    AtomicBoolean runs = new AtomicBoolean(true);
    try {
      return upgrade.apply(toJava(stored, reader.others(), true, runs));
    } finally {
      runs.set(false); // the upgrade may have put one of the maps into the state
    }
  }

  /** The keys of a map are data, so only what a schema calls a record answers to other names. */
  private static Object toJava(Value part, OtherVersions versions, boolean isTop, AtomicBoolean runs) {
    if (part instanceof ListValue list) {
      OtherVersions ofItems = versions.in(list, Value.of(0));
      return list.items().stream().map(item -> toJava(item, ofItems, false, runs))
          .collect(Collectors.toCollection(ArrayList::new));
    }
    if (!(part instanceof DictValue dict)) {
      return JavaValues.toJava(part);
    }
    List<Type> schemas = versions.of(dict).schemas();
    Map<Object, Object> map = (isTop || !schemas.isEmpty()) && schemas.stream().allMatch(Type::isRecord)
        ? new UpgradeParts(runs) : new LinkedHashMap<>();
    dict.entries().forEach((key, item) -> map.put(JavaValues.toJava(key), item instanceof DictValue
        || item instanceof ListValue ? toJava(item, versions.in(dict, key), false, runs) : JavaValues.toJava(item)));
    return map;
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
