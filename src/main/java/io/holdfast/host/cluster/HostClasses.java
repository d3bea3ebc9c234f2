package io.holdfast.host.cluster;

import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The classes of its users that a host has, by their types. Those of workers do not count: every host can use them.
 *
 * @param objects of other durable objects. Hosts may differ in these on purpose
 * @param missed the types of such objects that it has found in a partition, and could not run
 */
@ApiStatus.Internal
public record HostClasses(Map<String, ClassRevision> actors, Map<String, ClassRevision> objects, List<String> missed) {
  /** Of a node that does not say them. It neither lacks nor offers any. */
  static final HostClasses UNKNOWN = new HostClasses(Map.of(), Map.of(), List.of());

  static HostClasses of(Value said) {
    return said instanceof DictValue ? JavaValues.toJava(said, HostClasses.class) : UNKNOWN;
  }

  Value toValue() {
    return this == UNKNOWN ? Value.none() : JavaValues.toValue(this);
  }

  /** The types of actors for which the other has a class, and this has none or an older one. */
  List<String> actorsBehind(HostClasses other) {
    return behind(actors, other.actors);
  }

  /** The same of other objects. */
  List<String> objectsBehind(HostClasses other) {
    return behind(objects, other.objects);
  }

  private List<String> behind(Map<String, ClassRevision> own, Map<String, ClassRevision> others) {
    return this == UNKNOWN ? List.of() : others.keySet().stream()
        .filter(type -> !own.containsKey(type) || own.get(type).isOlderThan(others.get(type))).sorted().toList();
  }

  /** Whether the other can run all actors that this can, and more. */
  boolean isOutdoneBy(HostClasses other) {
    return !actorsBehind(other).isEmpty() && other.actorsBehind(this).isEmpty();
  }
}
