package io.holdfast.actor.code;

import io.holdfast.host.objects.SchemaBudget;
import io.holdfast.schema.ClassSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The schemas that the classes of each type, or of each interface of tasks, have had. Thread-safe. */
@ApiStatus.Internal
public final class KnownSchemas {
  /** For each name. Beyond that, the earliest is forgotten. */
  public static final int MOST = SchemaBudget.MOST_OF_TYPE;

  private final Map<String, List<ClassSchema>> byName = new ConcurrentHashMap<>();
  private final Map<String, List<ClassSchema>> remembered = new HashMap<>(); // this and the next: guarded by this
  private final Map<String, List<ClassSchema>> noted = new TreeMap<>(); // the latest, and those not yet remembered
  private volatile Runnable listener = () -> { };

  /** A schema that is known keeps its place, so a rollback does not make an added field look like a removed one. */
  public void note(String name, ClassSchema schema) {
    if ((of(name).contains(schema) || !ClassSchema.isTooLarge(schema.toValue())) && add(name, schema)) {
      listener.run();
    }
  }

  private synchronized boolean add(String name, ClassSchema schema) {
    List<ClassSchema> own = noted.getOrDefault(name, List.of());
    noted.put(name, latestOf(own, List.of(schema)));
    remember(name, remembered.getOrDefault(name, List.of()));
    return !own.contains(schema);
  }

  /** Takes the schemas that the cluster has stored. Their order counts, whatever this host has noted first. */
  public synchronized void remember(String name, List<ClassSchema> stored) {
    remembered.put(name, stored);
    noted.computeIfPresent(name, (same, own) -> own.stream()
        .filter(each -> !stored.contains(each) || each == own.get(own.size() - 1)).toList());
    byName.put(name, latestOf(stored, noted.getOrDefault(name, List.of())));
  }

  private static List<ClassSchema> latestOf(List<ClassSchema> earlier, List<ClassSchema> later) {
    List<ClassSchema> all = Stream.concat(earlier.stream(), later.stream()).distinct().toList();
    return all.subList(Math.max(0, all.size() - MOST), all.size());
  }

  /** Gives each schema that was noted here, and that the cluster has yet to store. */
  public synchronized void forEachUnstored(BiConsumer<String, ClassSchema> taker) {
    noted.forEach((name, own) -> own.stream().filter(each -> !remembered.get(name).contains(each))
        .forEach(each -> taker.accept(name, each)));
  }

  /** Replaces what runs after a new schema was noted, on the thread that has noted it. */
  public void whenNoted(Runnable next) {
    listener = next;
  }

  public Set<String> names() {
    return Set.copyOf(byName.keySet());
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /**
   * Completes the schema of a running class. A class of Java tells its entries only when it has an instance, which may
   * have been on another host, or before a restart.
   */
  public ClassSchema withEntries(String name, ClassSchema running) {
    return !running.entries().isEmpty() ? running : of(name).stream().filter(running::isCompletedBy)
        .filter(each -> !each.entries().isEmpty()).reduce((earlier, later) -> later).orElse(running);
  }

  /** The earliest first, with that of the running class. */
  public List<ClassSchema> of(String name) {
    return byName.getOrDefault(name, List.of());
  }
}
