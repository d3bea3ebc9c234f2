package io.holdfast.model;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.UpgradeParts;
import io.holdfast.model.binding.beans.HiddenProperties;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.model.binding.checks.CopyCheck.Kind;
import io.holdfast.model.binding.checks.CopyCheck.Loss;
import io.holdfast.model.binding.checks.RoundTrip;
import io.holdfast.model.binding.records.MarkedRecord;
import io.holdfast.model.binding.records.StateConversion;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.model.binding.schemas.JavaSchemas;
import io.holdfast.model.binding.schemas.StoredKind;
import io.holdfast.model.binding.schemas.UnknownFields;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.schema.Warnings;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.StateJson;
import io.holdfast.value.Value;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** How the state of an actor, or of a plain class with a {@link StateForm}, is stored and read back. Immutable. */
@ApiStatus.Internal
public final class StateModel {
  /** The largest state, in bytes of JSON. Each change writes all of it. */
  public static final int MOST_BYTES = 1 << 20;
  /** A state is encoded as deep as in its fact, so that it meets the limit on nesting here. */
  private static final int DEPTH_IN_FACT = 2;
  private static final String OLDER = "this version of the class is older than the state; run the newer class here, "
      + "or let a host that has it lead ('holdfast cluster move'). To roll back, run 'holdfast migrate --to' there";
  /** The warnings of a class that is not deployed as a class of actors. They go only to the log. */
  private static final ClassValue<Warnings> OF_CLASS = new PerClass<>(type -> new Warnings());

  private final Class<?> type;
  private final long version;
  private final Class<?> recordClass;
  private final Type schema;
  private final Conversion shape;
  private final boolean showsChanges;
  private final boolean isImmutable;
  private final boolean mayShareLists; // with the user's code, so an earlier value may have changed since
  private final boolean upgrades;
  private final boolean isOfActor;
  private final Warnings warnings;

  private StateModel(Class<?> type, Class<?> record, long version, boolean isOfActor, Warnings warnings) {
    if (version < 1) {
      throw new IllegalArgumentException(type.getName() + " is marked @StateVersion(" + version
          + "); versions start at 1");
    }
    this.type = type;
    this.version = version;
    this.isOfActor = isOfActor;
    this.warnings = warnings;
    recordClass = record;
    Conversions parts = isOfActor ? new Conversions(Conversions.TypeUse.STATE_OF_ACTOR)
        : new Conversions(Conversions.TypeUse.ANY, RemoteTypes::isRemoteOrListener);
    shape = shapeOf(record, parts);
    schema = new JavaSchemas().stateOf(record);
    showsChanges = RoundTrip.showsChanges(TypeFactory.defaultInstance().constructType(record));
    mayShareLists = parts.passesValuesOn() || !showsChanges;
    isImmutable = ClassFields.isFlat(record)
        && Arrays.stream(record.getRecordComponents()).noneMatch(component -> component.getType().isArray());
    upgrades = Arrays.stream(type.getMethods())
        .anyMatch(method -> isUpgrade(method) && method.getDeclaringClass() != StateForm.class);
  }

  /**
   * Reads the state form of a class.
   *
   * @return null if the class does not implement {@link StateForm}
   * @throws IllegalArgumentException when the class breaks a rule of {@link StateForm} or {@link StateVersion}; the
   *     message says what to change
   */
  public static StateModel of(Class<?> type) {
    StateVersion version = type.getAnnotation(StateVersion.class);
    if (!StateForm.class.isAssignableFrom(type)) {
      if (version != null) {
        throw new IllegalArgumentException(type.getName() + " is marked @StateVersion but has no state form; "
            + "implement StateForm, or remove the annotation");
      }
      return null;
    }
    if (version == null) {
      throw new IllegalArgumentException(type.getName() + " implements StateForm but has no version; mark it "
          + "@StateVersion(1)");
    }
    return new StateModel(type, recordOf(type), version.value(), false, OF_CLASS.get(type));
  }

  /** As {@link #of}, for an instance that lives in memory. Nothing of it is stored, so it needs no version. */
  public static StateModel ofInstance(Class<?> type) {
    return StateForm.class.isAssignableFrom(type) && !type.isAnnotationPresent(StateVersion.class) ? null : of(type);
  }

  /** As {@link #of}, for a singleton or a durable object. Without {@link StateVersion} its version is 1. */
  public static StateModel ofStanding(Class<?> type) {
    StateVersion version = type.getAnnotation(StateVersion.class);
    return new StateModel(type, recordOf(type), version == null ? 1 : version.value(), false, OF_CLASS.get(type));
  }

  /**
   * Reads the state of an actor's class. Without {@link StateVersion} its version is 1.
   *
   * @throws IllegalArgumentException when a component of the record can never be a value
   */
  public static StateModel ofActor(Class<?> type, Class<?> record) {
    return ofActor(type, record, OF_CLASS.get(type));
  }

  /** The same for a class that is deployed, and has its own warnings. */
  public static StateModel ofActor(Class<?> type, Class<?> record, Warnings warnings) {
    StateVersion version = type.getAnnotation(StateVersion.class);
    return new StateModel(type, record, version == null ? 1 : version.value(), true, warnings);
  }

  private static Class<?> recordOf(Class<?> type) {
    Class<?> state;
    try {
      state = type.getMethod("state").getReturnType();
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException("the methods of " + type.getName() + " cannot be reached: " + e.getMessage(),
          e);
    }
    if (!state.isRecord() || state.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(type.getName() + ".state() returns " + state.getSimpleName()
          + "; it must return a record class without type parameters, as in StateForm<State>");
    }
    return state;
  }

  private Conversion shapeOf(Class<?> state, Conversions parts) {
    boolean isOneValue = JacksonMarks.isOneValue(state);
    if (isOneValue && state.getRecordComponents().length > 1) {
      throw new IllegalArgumentException("the state " + state.getName() + " has a @JsonValue, but a state is stored by "
          + "its components; remove the annotation");
    }
    try {
      JavaType record = TypeFactory.defaultInstance().constructType(state);
      Conversion shape = isOneValue ? MarkedRecord.ifMarked(state, new RecordShape(record, parts)) // a state is a dict
          : parts.record(record);
      StoredKind.ofComponents(state);
      parts.requireUsableAnnotations();
      return parts.annotatedRecords().isEmpty() && ClassFields.isFlat(state) ? shape : new StateConversion(shape);
    } catch (StackOverflowError e) {
      throw new IllegalArgumentException("the record " + state.getName()
          + " contains itself; declare the nested component as io.holdfast.value.Value", e);
    }
  }

  /** Reads a stored state for a client, as a record or any other class. */
  public static <S> S toJava(Value stored, Class<S> type) {
    return type.cast(ofClient(type).toJava(stored));
  }

  /** Converts a state that a client has edited, without losing what its annotations hide. */
  public static Value toValue(Object state) {
    return state instanceof Record ? ofClient(state.getClass()).toValue(state)
        : HiddenProperties.whileStoring(() -> JavaValues.toValue(state));
  }

  /** Applies a client's edit to the object that it has read, and keeps the fields that its class does not know. */
  public static <S> Value edit(Value stored, Class<S> type, S state, UnaryOperator<S> change) {
    Value seen = RecordForm.current().attempt(() -> toValue(state)); // the edit may be what makes it writable
    return UnknownFields.keep(type, stored, seen, toExactValue(change.apply(state)),
        each -> toValue(toJava(each, type)));
  }

  /** The host sees only the value, so it cannot tell that an edited record would be read back as another. */
  private static Value toExactValue(Object edited) {
    Value value = toValue(edited);
    if (edited instanceof Record && !(edited instanceof Value)) {
      for (Loss loss : CopyCheck.between(edited, toJava(value, edited.getClass())).losses()) {
        if (loss.kind() == Kind.DATA) {
          throw new BadArguments("the state was not changed: " + loss.what() + ". Or mend it as a Map");
        }
      }
    }
    return value;
  }

  private static Conversion ofClient(Class<?> type) {
    return new StateConversion(Conversion.of("a state", value -> JavaValues.toJava(value, type), JavaValues::toValue));
  }

  /** Returns true if the class has the method because of {@link StateForm}. */
  public static boolean isOfForm(Class<?> type, Method method) {
    Class<?>[] parameters = method.getParameterTypes();
    return StateForm.class.isAssignableFrom(type) && (isUpgrade(method)
        || method.getName().equals("state") && parameters.length == 0
        || method.getName().equals("restore") && parameters.length == 1
            && Record.class.isAssignableFrom(parameters[0]));
  }

  private static boolean isUpgrade(Method method) {
    return method.getName().equals("upgrade")
        && Arrays.equals(method.getParameterTypes(), new Class<?>[] {long.class, Map.class});
  }

  /** The class that was read. */
  public Class<?> type() {
    return type;
  }

  /** The class of the state. */
  public Class<?> record() {
    return recordClass;
  }

  public Warnings warnings() {
    return warnings;
  }

  /** The class's {@link StateVersion}. */
  public long version() {
    return version;
  }

  /** Returns true if the class converts states of earlier versions. */
  public boolean upgrades() {
    return upgrades;
  }

  public ClassRevision revision() {
    return ClassRevision.of(version, recordClass);
  }

  /** What each component of the state is written as, by its name: {@code integer}, {@code string or null} … */
  public Map<String, String> components() {
    return StoredKind.ofComponents(recordClass);
  }

  /** Returns the stored form of a record that is only looked at, and so needs no checks. */
  public Value partsOf(Object state) {
    return shape.toValue(state);
  }

  // ---------------------------------------------------------------- to the journal

  /** A state as the journal gets it. One thread uses it at a time. */
  public static final class Written {
    private final DictValue parts;
    /** To compare states: 1 and 1.0 are equal values, but different states. Null if {@link StateJson#isBrief}. */
    private final byte[] json;
    private final SortedParts sorted;
    private Object state;
    private Object spare; // read from the parts, and given to nobody yet; null if there is none
    private boolean isOfCall; // a call has left it. Otherwise it was there before, and must open whatever it lacks
    private StateForm<Record> owner; // null unless it is of a plain class
    private Set<Loss> standing = Set.of(); // no call has made these. They do no harm until the state is stored
    private Set<Loss> excused = Set.of(); // these do no harm even then

    private Written(Object state, DictValue parts, SortedParts sorted, byte[] json) {
      this.state = state;
      this.parts = parts;
      this.sorted = sorted;
      this.json = json;
    }

    public SortedParts sorted() {
      return sorted;
    }

    public DictValue parts() {
      return parts;
    }

    /** The record to go on with. An Integer in an Object is a Long in it, as it will be after unloading. */
    public Object state() {
      return state;
    }

    public boolean isSameAs(Written other) {
      return other != null && sorted.equals(other.sorted)
          && (json == null || other.json == null ? StateJson.isSurelySame(parts, other.parts)
              : Arrays.equals(json, other.json));
    }
  }

  /**
   * Converts a state that no call has changed: the first one, or one that was read.
   *
   * @param source gives the record; may run a user's code
   * @throws Failed if that throws, or the record is null or has no value
   */
  public Written write(Supplier<?> source) {
    Written written = convert(source, null);
    if (!showsChanges) {
      try {
        written.standing = CopyCheck.between(written.state, copyToCheck(written)).losses();
        written.excused = written.standing.stream().filter(loss -> loss.kind() == Kind.MARKED).collect(toSet());
      } catch (RuntimeException | StackOverflowError unreadable) {
        written.standing = null; // it can still be used, and requireStorable refuses it
      }
    }
    return written;
  }

  /**
   * As {@link #write(Supplier)}, of the first state of an actor. All actors may have got the same record, from a
   * constant. So each goes on with a copy, if that is the same.
   */
  public Written writeFirst(Supplier<?> source) {
    Written first = write(source);
    if (showsChanges && !isImmutable) {
      try {
        Object copy = copyOf(first);
        CopyCheck check = CopyCheck.between(first.state, copy);
        first.state = check.losses().isEmpty() && !check.widens() ? copy : first.state;
      } catch (RuntimeException | StackOverflowError unreadable) {
        return first; // it can still be used, and requireStorable refuses it
      }
    }
    return first;
  }

  /**
   * The same state for the next operation, in a record that no earlier one can reach: a callback that has outlived its
   * operation may still change a list that it took from the state.
   *
   * @param isStored whether the journal has it in this form
   * @return null if the state has to be loaded anew
   */
  public Written forNext(Written last, boolean isStored) {
    if (isImmutable) {
      return last;
    }
    return isStored && showsChanges
        ? new Written(last.spare != null ? last.spare : copyOf(last), last.parts, last.sorted, last.json)
        : null;
  }

  /** A class must not rely on the parts that are stored against its annotations. */
  private Object copyToCheck(Written written) {
    return copyOf(showsChanges ? written : RecordForm.checked(() -> toWritten(written.state, written)));
  }

  private Object copyOf(Written written) {
    return written.sorted.toJava(shape::toJava, written.parts);
  }

  /**
   * Converts the state that a call of an actor has left.
   *
   * @param before the state that the call found
   * @throws Failed as {@link #write(Supplier)}, and if the call has changed only what is not written
   */
  public Written write(Supplier<?> source, Written before) {
    return after(before, convert(source, before));
  }

  /** As {@link #write(Supplier, Written)}, for a plain class. Its {@code restore()} may be tried once. */
  @SuppressWarnings("unchecked") // the record is that of its state()
  public Written writeOf(StateForm<?> instance, Written before) {
    Written written = convert(instance::state, before);
    written.owner = (StateForm<Record>) instance;
    return after(before, written);
  }

  private Written convert(Supplier<?> source, Written before) {
    try {
      Object state = source.get();
      if (state == null) {
        throw new IllegalStateException("it is null");
      }
      return toWritten(state, before);
    } catch (RuntimeException | Error e) {
      throw cannotBeKept(e);
    }
  }

  /** @param before its unchanged parts are taken over; null for none */
  private Written toWritten(Object state, Written before) {
    DictValue earlier = before == null ? null : before.parts;
    SortedParts.Noted noted = isOfActor && !isImmutable ? SortedParts.toValue(shape, earlier, state)
        : new SortedParts.Noted(shape.toValue(state), SortedParts.NONE);
    if (noted.value() instanceof DictValue parts) {
      return new Written(state, parts, noted.sorted(),
          StateJson.isBrief(parts) ? null : StateJson.encode(parts, DEPTH_IN_FACT, mayShareLists ? null : earlier));
    }
    throw new IllegalStateException("its annotations write it as one value, and a state is a dict. Remove them");
  }

  private Written after(Written before, Written written) {
    written.isOfCall = true;
    written.excused = before.excused;
    if (written.isSameAs(before)) {
      written.standing = before.standing;
      if (written.standing != null && (!showsChanges || written.state != before.state)) {
        requireComesBack(written, written.standing, false);
      }
    }
    return written;
  }

  /** @throws HoldfastException when the state is too large, unreadable, or would not come back */
  public Written requireStorable(Written state) {
    return requireStorable(state, MOST_BYTES, null);
  }

  /**
   * The same with another limit.
   *
   * @param stored a state that is no larger than this one may exceed the limit; null for none
   */
  public Written requireStorable(Written state, int mostBytes, Written stored) {
    int bytes = bytesOf(state);
    if (bytes > mostBytes && bytes > bytesOf(stored)) {
      throw new TooLarge("the state of " + type.getName() + " has " + bytes + " bytes as JSON, and the "
          + "limit is " + mostBytes + "; keep less in one object, and large data in "
          + (isOfActor ? "Entries" : "a dict or list"));
    }
    requireComesBack(state, Set.of(), true);
    return state;
  }

  private static int bytesOf(Written state) {
    return state == null || state.json == null ? 0 : state.json.length + DEPTH_IN_FACT * "[]".length();
  }

  private void requireComesBack(Written written, Set<Loss> harmless, boolean isStored) {
    try {
      Object copy = written.isOfCall ? copyToCheck(written) : copyOf(written);
      if (!written.isOfCall) {
        return;
      }
      CopyCheck check = CopyCheck.between(written.state, copy);
      if (check.split() != null && isStored && written.owner != null) {
        requireJoinedByRestore(written, check.split());
      }
      if (!check.losses().isEmpty()) {
        List<Loss> made = check.losses().stream()
            .filter(loss -> !harmless.contains(loss) && !written.excused.contains(loss)).toList();
        if (!made.isEmpty() && !isMendedByRestore(written, copy, made)) {
          throw new IllegalStateException(made.get(0).what());
        }
      } else if (check.widens()) {
        written.state = copy;
      } else if (isOfActor) {
        written.spare = copy;
      }
    } catch (RuntimeException | Error e) {
      throw cannotBeKept(e);
    }
  }

  /** A plain class may link the two places again, as when it rebuilds an index. That is tried once for each place. */
  private void requireJoinedByRestore(Written written, String place) {
    Loss split = new Loss(Kind.DATA, place, 0);
    if (!written.excused.contains(split)) {
      written.owner.restore((Record) copyOf(written));
      String left = CopyCheck.between(written.state, written.owner.state()).split();
      if (left != null) {
        throw new IllegalStateException(left + " that is also in another place, and would be two objects after a "
            + "restart. Keep it in one place and its key in the other, give each place a copy, or make it a record");
      }
      written.excused = Stream.concat(written.excused.stream(), Stream.of(split)).collect(toSet());
    }
  }

  /** A plain class may put the items back into a collection of its own, which has the comparator. */
  private static boolean isMendedByRestore(Written written, Object copy, List<Loss> losses) {
    if (written.owner == null || !losses.stream().allMatch(loss -> loss.kind() == Kind.RULE
        || loss.kind() == Kind.ORDER)) {
      return false;
    }
    written.owner.restore((Record) copy);
    written.excused = Stream.concat(written.excused.stream(), losses.stream()).collect(toSet());
    return Collections.disjoint(CopyCheck.between(written.state, written.owner.state()).losses(), losses);
  }

  private Failed cannotBeKept(Throwable why) {
    return new Failed("TypeError", "the state of " + type.getName() + " cannot be kept: "
        + (why instanceof StackOverflowError ? "it contains itself or is nested too deep" : reason(why))
        + "; change what state() returns, or what an actor gives to setState()");
  }

  private static String reason(Throwable why) {
    return String.valueOf(why instanceof IllegalArgumentException || why instanceof IllegalStateException
        ? why.getMessage() : why);
  }

  // ---------------------------------------------------------------- from the journal

  /** Converts a state of an earlier version, as {@link StateForm#upgrade} does. */
  public interface Upgrade {
    Object convert(long version, Map<String, Object> parts);
  }

  /**
   * Makes the record of a state that was kept.
   *
   * @param keptVersion the version of the class that had the state
   * @param taker gets the record; may run a user's code
   * @throws Unavailable when this class cannot take the state. Another version of it can, so nothing is lost
   */
  public void read(long keptVersion, DictValue parts, Upgrade upgrade, Consumer<Object> taker) {
    read(keptVersion, parts, SortedParts.NONE, reader(ReadFor.STORAGE, List.of()), upgrade, taker);
  }

  /**
   * The same, of an actor. Its {@link #unknownComponents} must be stored again with the next state.
   *
   * @param known the schemas that its type has had
   */
  public void read(long keptVersion, DictValue parts, SortedParts sorted, List<ClassSchema> known, Upgrade upgrade,
      Consumer<Object> taker) {
    read(keptVersion, parts, sorted, reader(ReadFor.STATE, known), upgrade, taker);
  }

  private ReadPolicy reader(ReadFor purpose, List<ClassSchema> known) {
    return ReadPolicy.of(purpose, warnings, known, ClassSchema::state);
  }

  /** Returns the components at the top of a stored state of this version that the class has under no name. */
  public Map<Value, Value> unknownComponents(DictValue parts, List<ClassSchema> known) {
    if (!schema.isRecord() || schema.fields().areExactlyIn(parts)
        || schema.fields().names().containsAll(parts.entries().keySet())) {
      return Map.of();
    }
    DictValue renamed = (DictValue) reader(ReadFor.COMPLETION, known).read(parts, schema);
    Map<Value, Value> unknown = new LinkedHashMap<>(renamed.entries());
    unknown.keySet().removeIf(name -> schema.part(name) != null);
    return unknown;
  }

  private void read(long keptVersion, DictValue parts, SortedParts sorted, ReadPolicy reader, Upgrade upgrade,
      Consumer<Object> taker) {
    try {
      taker.accept(record(keptVersion, parts, sorted, reader, upgrade));
    } catch (RuntimeException | Error e) { // of the class, too
      throw new Unavailable(cannotTake(keptVersion, reason(e)));
    }
  }

  /** Why this class cannot take a state of a later version. */
  public String isOlderThan(long keptVersion) {
    return cannotTake(keptVersion, OLDER);
  }

  private String cannotTake(long keptVersion, String why) {
    return type.getName() + " (state version " + version + ") cannot take the kept state of version " + keptVersion
        + ": " + why + ". The kept state is unchanged";
  }

  @SuppressWarnings("unchecked") // the keys of a state are names
  private Object record(long keptVersion, DictValue parts, SortedParts sorted, ReadPolicy reader, Upgrade upgrade) {
    if (keptVersion > version) {
      throw new IllegalStateException(OLDER);
    } else if (keptVersion == version) {
      return sorted.toJava(value -> shape.toJava(reader.read(value, schema, SortedParts::carry)), parts);
    }
    Object state = UpgradeParts.apply(parts, reader, map -> upgrade.convert(keptVersion, (Map<String, Object>) map));
    if (state == null) {
      throw new IllegalStateException("upgrade() returned null; return the converted state");
    }
    return state;
  }
}
