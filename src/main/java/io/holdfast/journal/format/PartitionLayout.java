package io.holdfast.journal.format;

import io.holdfast.model.RecordShape;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * How a cluster divides its objects among several logs. The log of partition 0 has it. The partition of a name that is
 * in use never changes, so a node with an earlier version sends a call either to the right partition or to partition 0.
 *
 * <p>The layout is in the log because settings could differ between hosts. It lists the actor types, because a slash
 * does not identify an actor, and some nodes lack the classes. Only actors and tagged names spread, because hashing
 * every name would break existing batches. A batch over two tags is refused even if they hash to the same partition, so
 * that no batch works by luck.
 *
 * @param version ascends with each change; 0 for a cluster that was never divided
 * @param cluster the id of the cluster
 * @param count how many partitions there are
 * @param copies how many hosts keep each of them
 * @param firstNumber all incarnations and tokens since the division are greater
 * @param actorTypes whether the actors of a type spread. They do not if partition 0 had one of their names before
 * @param keptTags the tags that were in use before the division; their objects stay in partition 0
 * @param founders the hosts that begin the log of each partition, by its number; none when all logs have begun
 * @param retired the hosts that were removed, and get no copies
 */
@ApiStatus.Internal
public record PartitionLayout(long version, String cluster, int count, int copies, long firstNumber,
    Map<String, Boolean> actorTypes, Set<String> keptTags, List<List<String>> founders, List<String> retired)
    implements JournalRecord, StoredRecord {
  public static final int MOST_PARTITIONS = 1_024;
  /** All objects are in partition 0. */
  public static final PartitionLayout UNDIVIDED = new PartitionLayout(0, "", 1, 0, 0, Map.of(), Set.of(), List.of(),
      List.of());

  /** Reading the shape of a record takes time, which a host without partitions saves. */
  private static final class Json {
    private static final RecordShape SHAPE = new RecordShape(PartitionLayout.class);
  }

  /** Sorts them, so that equal layouts have equal bytes. */
  public PartitionLayout {
    actorTypes = Collections.unmodifiableMap(new LinkedHashMap<>(new TreeMap<>(actorTypes)));
    keptTags = Collections.unmodifiableSet(new LinkedHashSet<>(new TreeSet<>(keptTags)));
  }

  public static PartitionLayout of(Value value) {
    return (PartitionLayout) Json.SHAPE.toJava(value);
  }

  public Value toValue() {
    return Json.SHAPE.toValue(this);
  }

  public boolean isDivided() {
    return count > 1;
  }

  // ---------------------------------------------------------------- names

  public int partitionOf(String name) {
    String key = keyOf(name);
    return key == null ? 0 : Math.floorMod(hash(key), count);
  }

  /** What decides the partition of a name: its tag, or the name of an actor. Null if it is bound to partition 0. */
  public String keyOf(String name) {
    if (!isDivided()) {
      return null;
    }
    boolean isKeeper = name.startsWith(ActorNames.KEEPERS + "/");
    String tag = tagOf(isKeeper ? ActorNames.unescape(name.substring(name.indexOf('/') + 1)) : name, 0);
    if (tag == null && !isKeeper && spreadsActor(name)) {
      tag = tagOf(name, name.indexOf('/') + 1);
      if (tag == null) {
        return name;
      }
    }
    return tag == null || keptTags.contains(tag) ? null : tag;
  }

  /** Whether the name is of a type of actors that spread. */
  public boolean spreadsActor(String name) {
    String type = isDivided() ? ActorNames.type(name) : null;
    return type != null && actorTypes.getOrDefault(type, false);
  }

  /** The text in the braces that begin at this position; null if there is none. */
  public static String tagOf(String name, int from) {
    int end = name.startsWith("{", from) ? name.indexOf('}', from) : -1;
    return end > from + 1 ? name.substring(from + 1, end) : null;
  }

  /** Whether a name with this beginning can be in that partition. */
  public boolean mayHave(int partition, String prefix) {
    if (tagOf(prefix, 0) != null) {
      return partitionOf(prefix) == partition;
    }
    return partition == 0 || prefix.isEmpty() || prefix.startsWith("{") || spreadsActor(prefix)
        || actorTypes.entrySet().stream().anyMatch(type -> type.getValue() && type.getKey().startsWith(prefix));
  }

  /** Stored objects depend on it, so it never changes: {@link String#hashCode}, then the finalizer of MurmurHash3. */
  private static int hash(String key) {
    int hash = key.hashCode();
    hash = (hash ^ hash >>> 16) * 0x85ebca6b;
    hash = (hash ^ hash >>> 13) * 0xc2b2ae35;
    return hash ^ hash >>> 16;
  }

  // ---------------------------------------------------------------- the next version

  public PartitionLayout withActorType(String type, boolean spreads) {
    Map<String, Boolean> types = new HashMap<>(actorTypes);
    types.put(type, spreads);
    return new PartitionLayout(version + 1, cluster, count, copies, firstNumber, types, keptTags, founders, retired);
  }

  public PartitionLayout withoutFounders() {
    return new PartitionLayout(version + 1, cluster, count, copies, firstNumber, actorTypes, keptTags, List.of(),
        retired);
  }

  public PartitionLayout withRetired(List<String> hosts) {
    return new PartitionLayout(version + 1, cluster, count, copies, firstNumber, actorTypes, keptTags, founders, hosts);
  }
}
