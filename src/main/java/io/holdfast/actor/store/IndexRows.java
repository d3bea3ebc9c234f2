package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.fields.PlainFields;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import io.holdfast.system.MappedIterator;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.RootReference;
import org.jetbrains.annotations.ApiStatus;

/**
 * The indexes of the actors in an {@link ActorFile}. They are written with the actors, so followers and checkpoints
 * have them too. The file also has their schemas, and keeps them right while no class is deployed.
 *
 * <p>The key of a row is the id of its index, the keys of the state, the actor's name and its incarnation. A row too
 * many does no harm, because a search checks the state. Methods that get the maps run within a flush.
 */
@ApiStatus.Internal
public final class IndexRows {
  /** Before an id: the key of the next incarnation to build, or of one of the two words below. */
  private static final String PROGRESS = "\0";
  private static final String BUILT = "built";
  private static final String DROPPED = "dropped";
  /** Before an id: the key of the schema of its class. */
  private static final String SCHEMA = "\1";
  /** One step of a build. The more rows it sorts, the fewer times each page is written. */
  private static final int STEP_BYTES = 8 << 20;
  private static final int AROUND_ROW_BYTES = 80;
  /** Of the bytes of an actor that was only read, this part counts towards a step. */
  private static final int READ_SHARE = 8;

  /** The rows of one index at one moment, without its id. */
  public interface RowSource {
    RowSource NONE = (low, high, descends) -> Collections.emptyIterator();

    /** No row equals a bound. */
    Iterator<String> between(String low, String high, boolean descends);

    /** About how many rows that would give; 0 if it cannot tell without reading them. */
    default long estimate(String low, String high) {
      return 0;
    }
  }

  private record FileRows(MVMap<String, String> map, RootReference<String, String> root, String id)
      implements RowSource {

    @Override
    public Iterator<String> between(String low, String high, boolean descends) {
      Iterator<String> rows = map.cursor(root, id + (descends ? high : low), id + (descends ? low : high), descends);
      return new MappedIterator<>(rows, row -> row.substring(id.length()));
    }

    @Override
    public long estimate(String low, String high) {
      return map.getKeyIndex(id + low) - map.getKeyIndex(id + high); // the place of an absent key is negative
    }
  }

  private final ActorFile file;
  private final AtomicBoolean isStepPlanned = new AtomicBoolean();
  private final AtomicReference<Runnable> stopFollowing = new AtomicReference<>(() -> { });
  private volatile Map<String, ClassSchema> wanted = Map.of(); // by type
  private volatile Map<String, Integer> percents = Map.of(); // by id, of all that the file has
  // within a flush
  private final NavigableMap<String, IndexSchema> kept = new TreeMap<>(); // by id
  private final Map<String, Boolean> unwritten = new TreeMap<>(); // whether each row is to exist
  private boolean isUnfinished; // a flush has begun, and has not committed
  private boolean isRetry;
  private boolean takesStep;

  IndexRows(ActorFile file) {
    this.file = file;
  }

  public static String idOf(String type, IndexSchema index) {
    return type + "/" + index.fingerprint();
  }

  /** Returns the rows of an actor without the id: none if it has no state. The supplier throws if it is broken. */
  public static List<String> rowsOf(IndexSchema index, String actor, Supplier<StateSet> state) {
    try {
      StateSet its = state.get();
      return its == null ? List.of()
          : SortKey.joined(keysOf(index, its), List.of(SortKey.ofName(actor)));
    } catch (RuntimeException broken) { // the search that reads it will say why
      return List.of(IndexSchema.UNDECIDED + SortKey.ofName(actor));
    }
  }

  /** Throws if the state has fields that no search can read. */
  public static List<String> keysOf(IndexSchema index, StateSet stored) {
    DictValue state = stored.state();
    return index.keysOf(stored.version(), state, column -> index.ofFields()
        .map(type -> PlainFields.one(state, type, column.getFirst().name(), column.size() + 1)).orElse(state));
  }

  /** Returns a supplier that decodes the state only once. */
  public static Supplier<StateSet> stateOf(Captured packed) {
    StateSet[] known = {null};
    return () -> {
      known[0] = known[0] != null || packed == null ? known[0] : StateNumbers.read(packed).state();
      return known[0];
    };
  }

  // ---------------------------------------------------------------- on any thread

  /** Has the indexes that the classes declare, from now on. Takes {@code ActorClasses.whenSchemasChange}. */
  public void follow(Function<Consumer<Map<String, ClassSchema>>, Runnable> classes) {
    stopFollowing.getAndSet(classes.apply(running -> {
      wanted = running;
      planStep();
    })).run();
  }

  void close() {
    stopFollowing.get().run();
  }

  /** How much of this index is built. */
  public int percent(String id) {
    return file.isUsed() ? percents.getOrDefault(id, 0) : 100;
  }

  /** Returns what the task makes of the rows, or null if the index is not built. Blocks. The task must not throw. */
  public <T> T read(String id, Function<RowSource, T> task) {
    return !file.isUsed() ? task.apply(RowSource.NONE) : file.read(open -> {
      RootReference<String, String> now = open.indexes.flushAndGetRoot();
      return BUILT.equals(open.indexes.get(now.root, PROGRESS + id)) ? task.apply(new FileRows(open.indexes, now, id))
          : null;
    });
  }

  /** Builds or drops a further part in the background, unless the file has just the wanted indexes. */
  void planStep() {
    boolean isDone = percents.entrySet().stream().allMatch(each -> each.getValue() == 100 && !isUnwanted(each.getKey()))
        && wanted.entrySet().stream().allMatch(type -> type.getValue().indexes().stream()
            .allMatch(index -> percents.containsKey(idOf(type.getKey(), index))));
    if (!isDone && file.isUsed() && isStepPlanned.compareAndSet(false, true)) {
      file.inBackground(() -> { // the file reports a failure, and flushes again later
        file.whileUnchanged(() -> {
          isStepPlanned.set(false);
          if (!file.isClosed()) {
            takesStep = true;
            file.flush();
          }
        });
        return null;
      });
    }
  }

  private boolean isUnwanted(String id) {
    ClassSchema running = wanted.get(ActorNames.type(id));
    return running != null && find(id, running).isEmpty();
  }

  private static Optional<IndexSchema> find(String id, ClassSchema schema) {
    return schema.indexes().stream().filter(index -> id.endsWith(index.fingerprint())).findAny();
  }

  // ---------------------------------------------------------------- within a flush

  /** Another file has taken the place of this one, and may have other schemas. */
  void forgetSchemas() {
    kept.clear();
  }

  /** Comes before the actors are written. */
  void begin(ActorMaps open) {
    // A failed flush may have committed any of its rows and actors. This one has the same actors, or later states.
    isRetry = isUnfinished;
    isUnfinished = true;
    unwritten.replaceAll((row, exists) -> false);
    wanted.forEach((type, schema) -> schema.indexes().stream().map(index -> idOf(type, index)).forEach(id -> {
      if (open.indexes.putIfAbsent(PROGRESS + id, open.actors.isEmpty() ? BUILT : "0") == null) {
        open.indexes.put(SCHEMA + id, ValueJson.toText(ClassSchema.partOf(schema.toValue(), List.of(), true)));
      }
    }));
    Map<String, String> all = progress(open);
    kept.keySet().retainAll(all.keySet());
    all.forEach((id, progress) -> {
      if (progress.equals(DROPPED) || isUnwanted(id) || kept.computeIfAbsent(id, first ->
          find(id, ClassSchema.parse(ValueJson.fromText(open.indexes.get(SCHEMA + id)))).orElse(null)) == null) {
        kept.remove(id);
        open.indexes.put(PROGRESS + id, DROPPED);
      }
    });
  }

  private static Map<String, String> progress(ActorMaps open) {
    Map<String, String> all = new TreeMap<>();
    for (Cursor<String, String> each = open.indexes.cursor(PROGRESS, SCHEMA, false); each.hasNext();) {
      all.put(each.next().substring(PROGRESS.length()), each.getValue());
    }
    return all;
  }

  /** Takes an actor as the file had it and as it has it now. Each may be null. */
  void change(String name, long incarnation, byte[] before, IdleActor after) {
    Map<String, IndexSchema> indexes = kept.isEmpty() ? kept : keptFor(name);
    if (indexes.isEmpty()) {
      return;
    }
    Supplier<StateSet> was = stateOf(before == null ? null : IdleActor.decodeFacts(before, name, incarnation));
    Supplier<StateSet> is = stateOf(after == null ? null : after.state());
    indexes.forEach((id, index) -> {
      List<String> former = rowsOf(index, name, was);
      List<String> rows = rowsOf(index, name, is);
      if (isRetry || !former.equals(rows)) {
        former.forEach(row -> unwritten.put(keyOf(id, row, incarnation), false));
        rows.forEach(row -> unwritten.put(keyOf(id, row, incarnation), true));
      }
    });
  }

  private Map<String, IndexSchema> keptFor(String actor) {
    String type = ActorNames.type(actor) + "/";
    return kept.subMap(type, type + SortKey.ABOVE);
  }

  private static String keyOf(String id, String row, long incarnation) {
    return id + row + Long.toString(incarnation, Character.MAX_RADIX);
  }

  /** Comes after the actors are written. The writer sets a key, or removes it for null, and may commit. */
  void write(ActorMaps open, BiConsumer<String, String> writer) {
    for (String value : Arrays.asList("", null)) { // new rows first, so that a search finds each actor somewhere
      unwritten.forEach((row, exists) -> {
        if (exists == (value != null)) {
          writer.accept(row, value);
        }
      });
    }
    if (takesStep) {
      takesStep = false;
      long bytes = Math.min(STEP_BYTES, file.disk().idleBytes());
      Map<String, String> all = progress(open);
      all.values().removeIf(BUILT::equals);
      all.values().stream().sorted().findFirst().ifPresent(least -> {
        all.values().retainAll(List.of(least));
        if (least.equals(DROPPED)) {
          all.keySet().forEach(id -> drop(open, id, bytes, writer));
        } else {
          build(open, all.keySet(), Long.parseLong(least), bytes, writer);
        }
      });
    }
  }

  private void build(ActorMaps open, Set<String> ids, long from, long most, BiConsumer<String, String> writer) {
    List<String> rows = new ArrayList<>();
    Cursor<Long, byte[]> actors = open.actors.cursor(from);
    for (long bytes = 0; bytes <= most && actors.hasNext(); bytes += actors.getValue().length / READ_SHARE) {
      long incarnation = actors.next();
      IdleActor.Head actor = IdleActor.decodeHead(actors.getValue(), incarnation);
      List<String> own = keptFor(actor.name()).keySet().stream().filter(ids::contains).toList();
      Supplier<StateSet> state = stateOf(own.isEmpty() ? null : actor.facts().get());
      for (String id : own) {
        for (String row : rowsOf(kept.get(id), actor.name(), state)) {
          rows.add(keyOf(id, row, incarnation));
          bytes += AROUND_ROW_BYTES + row.length();
        }
      }
    }
    String next = actors.hasNext() ? actors.next().toString() : BUILT;
    rows.stream().sorted().forEach(row -> writer.accept(row, ""));
    ids.forEach(id -> open.indexes.put(PROGRESS + id, next));
  }

  private static void drop(ActorMaps open, String id, long most, BiConsumer<String, String> writer) {
    for (long bytes = 0; bytes <= most; bytes += AROUND_ROW_BYTES) {
      String row = open.indexes.higherKey(id);
      if (row == null || !row.startsWith(id)) {
        open.indexes.remove(PROGRESS + id);
        open.indexes.remove(SCHEMA + id);
        return;
      }
      writer.accept(row, null);
    }
  }

  /** Comes after the commit. */
  void written(ActorMaps open) {
    unwritten.clear();
    isUnfinished = false;
    Map<String, Integer> now = new HashMap<>();
    progress(open).forEach((id, next) -> now.put(id, next.equals(BUILT) ? 100 : next.equals(DROPPED) ? 0
        : (int) (100 * Math.abs(open.actors.getKeyIndex(Long.parseLong(next))) / (open.actors.sizeAsLong() + 2))));
    percents = now;
  }
}
