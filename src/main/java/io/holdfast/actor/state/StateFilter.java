package io.holdfast.actor.state;

import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.VersionedValue;
import io.holdfast.actor.state.IndexRange.KeyBound;
import io.holdfast.actor.state.ReaderVersions.Sight;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Fields.Field;
import io.holdfast.value.DictValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The conditions of one page of a search. Each is written in one version of the class, and sees states in that version:
 * the reader's, unless only another version has its path. One thread uses it at a time.
 */
@ApiStatus.Internal
public final class StateFilter {
  private static final int MOST_COMPONENTS = 1_000;

  private final ReaderVersions versions;
  private final long version;
  private final List<StateCondition> conditions = new ArrayList<>(); // those of the columns are the last
  private final List<StateColumn> columns;
  private final boolean hidesNotes;
  private final boolean checks;
  private final Set<Value> components = new HashSet<>();
  private final Map<Long, Map<StateSet, Sight>> sights = new TreeMap<>(); // of the latest batch, by version
  private boolean convertsAll;
  private int acrossVersions; // states that were compared while they or the reader were older than the class
  private long earliest = Long.MAX_VALUE; // of their versions

  /**
   * Also reads these paths of each state that matches. With {@code checks}, it gathers what {@link #requireSensible}
   * needs. Throws if a condition is malformed.
   */
  public StateFilter(List<Value> where, List<String> paths, ReaderVersions versions, boolean hasNotes, boolean checks) {
    this.versions = versions;
    this.checks = checks;
    version = versions.version();
    List<ClassView> views = where.isEmpty() && paths.isEmpty() ? List.of() : views();
    conditions.addAll(StateCondition.of(where, views));
    columns = paths.stream().map(path -> StateCondition.column(path, views)).toList();
    columns.forEach(each -> conditions.add(each.reader));
    if (versions.lacksPlainClass && !conditions.stream().allMatch(each -> each.mayBeUnknown)) {
      throw new Unavailable("only the class of '" + versions.type + "' can tell what its fields mean, and a host that "
          + "leads its keys lacks it; deploy the class on every host, or write ? behind each name to compare what is "
          + "stored");
    }
    hidesNotes = hasNotes && !conditions.isEmpty();
  }

  /** Has states converted for {@link #asSeen} even if no condition or column looks at them. */
  public void convertWithoutConditions() {
    convertsAll = conditions.isEmpty() && version != 0;
  }

  public List<StateColumn> columns() {
    return columns;
  }

  /** The indexes of the running class that serve it, the best first. If it sorts, then by its first column. */
  public List<IndexRange> ranges(boolean sorts) {
    return indexed() == null ? List.of() : IndexRange.among(indexed().indexes(), bounds(), order(sorts));
  }

  /** Null without a class. */
  private ClassSchema indexed() {
    return versions.running != null ? versions.running : versions.ofPlainClass;
  }

  /** The paths of an index that would serve it; empty if none could. */
  public List<String> idealIndex(boolean sorts) {
    return IndexRange.ideal(bounds(), order(sorts));
  }

  /** If so many states were read across versions: the paths of a fitting index that are not declared as unchanged. */
  public List<String> undeclaredPaths(int leastStates) {
    ClassSchema running = versions.running;
    return acrossVersions < leastStates ? List.of() : running.indexes().stream()
        .filter(index -> conditions.stream()
            .anyMatch(each -> index.columns().get(0).equals(each.path.columnIn(running.state()))))
        .flatMap(index -> running.unchanged().missingFor(index, earliest)).distinct().toList();
  }

  private List<KeyBound> bounds() {
    return conditions.stream().map(each -> each.boundIn(indexed())).filter(Objects::nonNull).toList();
  }

  private List<Field> order(boolean sorts) {
    return sorts ? columns.get(0).reader.columnIn(indexed()) : null;
  }

  /** In the order in which they are tried. The first also takes the conditions that fit none. */
  private List<ClassView> views() {
    if (versions.ofPlainClass != null) {
      return List.of(new ClassView(versions.type, versions.ofPlainClass, List.of()));
    }
    List<ClassSchema> all = new ArrayList<>(versions.known);
    Collections.reverse(all);
    // Without a version, a condition on a field that was removed within this version means what is stored.
    Stream<ClassSchema> others = all.stream().takeWhile(each -> versions.reader != null
        || !each.equals(versions.running));
    List<ClassView> views = Stream.concat(Stream.ofNullable(versions.running), others)
        .filter(each -> each.version() == version).map(each -> new ClassView(versions, each, version))
        .collect(Collectors.toCollection(ArrayList::new));
    if (version > 0 && versions.reader != null && versions.reader.schema().isPresent()) {
      views.add(new ClassView(versions, parse(versions.reader.schema().get()), version));
    } else if (views.isEmpty()) {
      return List.of(new ClassView(versions, null, version));
    }
    all.stream().filter(each -> each.version() != version)
        .forEach(each -> views.add(new ClassView(versions, each, each.version())));
    return views;
  }

  private static ClassSchema parse(Value schema) {
    try {
      return ClassSchema.parse(schema);
    } catch (IllegalArgumentException malformed) {
      throw new BadArguments(malformed.getMessage() + "; correct the 'schema' of the reader, or leave it out");
    }
  }

  /** Whether the state has to pass {@link #convert} before {@link #matches}. */
  public boolean needsClass(StateSet stored) {
    for (StateCondition each : conditions) {
      if (needsClass(each, stored)) {
        return true;
      }
    }
    return convertsAll && stored.version() != version;
  }

  private boolean needsClass(StateCondition condition, StateSet stored) {
    return condition.needsConversion(stored) && !isLeftToReader(condition, stored);
  }

  private boolean isLeftToReader(StateCondition condition, StateSet stored) {
    return versions.isLeftToReader(stored.version()) && condition.version() == version;
  }

  /** Has the class convert a batch of states, by the keys of their actors. Completes on any thread. */
  public Future<?> convert(Map<String, StateSet> states) {
    sights.clear();
    if (convertsAll) {
      return convert(version, states.entrySet().stream().filter(state -> needsClass(state.getValue())).toList());
    }
    return Future.all(conditions.stream().collect(Collectors.groupingBy(StateCondition::version)).entrySet().stream()
        .map(same -> convert(same.getKey(), states.entrySet().stream()
            .filter(state -> same.getValue().stream().anyMatch(each -> needsClass(each, state.getValue()))).toList()))
        .toList());
  }

  private Future<?> convert(long to, List<Map.Entry<String, StateSet>> states) {
    Map<StateSet, Sight> seen = new IdentityHashMap<>(states.size());
    sights.put(to, seen);
    return versions.look(new ValueBatch(versions.type, Optional.empty(), to, states.stream()
        .map(each -> new VersionedValue(each.getKey(), each.getValue().version(), each.getValue().state())).toList()))
        .map(all -> {
          IntStream.range(0, all.size()).forEach(i -> seen.put(states.get(i).getValue(), all.get(i)));
          return null;
        });
  }

  /** Throws if that cannot be told. */
  public boolean matches(StateSet stored) {
    StateSet state = !hidesNotes ? stored : withoutNotes(stored.version(), stored.state());
    if (checks && components.size() < MOST_COMPONENTS) {
      components.addAll(state.state().entries().keySet());
    }
    long earlier = Math.min(version, stored.version());
    if (versions.running != null && earlier < versions.running.version()) {
      acrossVersions++;
      earliest = Math.min(earliest, earlier);
    }
    boolean matches = true;
    for (int i = 0; i < conditions.size() && (matches || checks); i++) {
      StateCondition each = conditions.get(i);
      matches &= !each.needsConversion(stored) ? each.holdsFor(state)
          : isLeftToReader(each, stored) || holdsFor(each, state, sights.get(each.version()).get(stored));
    }
    return matches;
  }

  private boolean holdsFor(StateCondition condition, StateSet state, Sight sight) {
    if (sight.converted() != null) {
      return condition.holdsFor(withoutNotes(condition.version(), sight.converted()));
    } else if (condition.version() != version) {
      throw sight.refusal(". Only version " + condition.version() + " has the field '" + condition.path + "'. Use the "
          + "fields of version " + version + ", or write ? behind the name to compare what is stored");
    }
    sight.requireReadable(condition::partsOf);
    return condition.holdsFor(state.version() < version ? state : withoutNotes(version, sight.unconverted()));
  }

  private StateSet withoutNotes(long its, Value state) {
    return new StateSet(its, (DictValue) (hidesNotes ? UnsetNotes.hidden(state, true) : state));
  }

  /** Checks the conditions that were left to a reader, for a state that it has upgraded, or has failed to. */
  public boolean matchesUpgraded(long its, DictValue state) {
    StateSet bare = withoutNotes(its, state);
    return conditions.stream().allMatch(each -> each.version() != version || each.holdsFor(bare));
  }

  /** The state in the version in which the conditions have seen it. */
  public StateSet asSeen(StateSet stored) {
    if (sights.isEmpty()) {
      return stored;
    }
    long asked = conditions.stream().mapToLong(StateCondition::version).filter(each -> each != 0 && each != version)
        .findFirst().orElse(version);
    Sight sight = sights.getOrDefault(asked, Map.of()).get(stored);
    return sight == null || sight.converted() == null ? stored : new StateSet(asked, (DictValue) sight.converted());
  }

  public boolean hasSeenStates() {
    return !components.isEmpty();
  }

  /** See {@link StateCondition#requireOrder}. */
  public void requireOrders() {
    conditions.forEach(StateCondition::requireOrder);
  }

  /** See {@link StateCondition#requireSensible}. */
  public void requireSensible() {
    conditions.forEach(each -> each.requireSensible(components));
  }
}
