package io.holdfast.schema.forms;

import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Pickles;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.Type;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.Walk;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonContents;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Gives what the declared type shows of a value, as {@link UntaggedJson} or with its tags. */
@ApiStatus.Internal
public final class Encoder extends Walk {
  private static final Value SECRET = Value.of("**********");
  private static final Value WITHHELD = Value.of("withheld, because it may hold more than the declared type shows; "
      + "upgrade the worker, declare the type, or call from Python");

  /** What the value is. That decides which fields of its records are left out. */
  public enum Shown {
    /** A default, an example or a key, which callers send back. It keeps every field. */
    INPUT,
    /** A state or an entry. It keeps the fields of other versions of its class. */
    STORED,
    RESULT
  }

  /** Hears of each field that a result loses because its type does not declare it. */
  public interface Undeclared {
    Undeclared HIDDEN = (fields, name) -> { };

    void dropped(Fields declared, Value name);
  }

  /** The nearest model of pydantic around a part. */
  private enum Within { NO_MODEL, JSON_OF_MODEL, PICKLED_MODEL }

  private final Shown purpose;
  private final boolean isTagged;
  private final Undeclared undeclared;
  private Within within;

  private Encoder(Shown purpose, boolean isTagged, Within within) {
    this(purpose, isTagged, within, Undeclared.HIDDEN);
  }

  private Encoder(Shown purpose, boolean isTagged, Within within, Undeclared undeclared) {
    this.purpose = purpose;
    this.isTagged = isTagged;
    this.within = within;
    this.undeclared = undeclared;
  }

  /** Returns the JSON as maps, lists, text, numbers, booleans and null. */
  public static Object plain(Value value, Type declared, Shown purpose) {
    return UntaggedJson.write(new Encoder(purpose, false, Within.NO_MODEL).of(value, declared));
  }

  /** The same for {@link Shown#INPUT}. */
  public static Object plain(Value value, Type declared) {
    return plain(value, declared, Shown.INPUT);
  }

  /** The same for a result. */
  public static Object plain(Value result, Type declared, Undeclared undeclared) {
    return UntaggedJson.write(new Encoder(Shown.RESULT, false, Within.NO_MODEL, undeclared).of(result, declared));
  }

  /** A result that hides nothing stays as it is, so that its caller can send it back. */
  public static Value tagged(Value result, Type declared, Undeclared undeclared) {
    return new Encoder(Shown.RESULT, true, Within.NO_MODEL, undeclared).of(result, declared);
  }

  private boolean keepsTags() {
    return isTagged && within != Within.PICKLED_MODEL;
  }

  @Override
  protected Value visit(Value value, Type ofField, Place at) {
    Type declared = purpose == Shown.RESULT && at != null && at.type() instanceof Fields owner
        && owner.computes(at.key()) ? owner.computed().find(at.key()).type() : ofField;
    Type type = declared.core() instanceof Union union && union.members().contains(Type.ANYTHING) ? Type.ANYTHING
        : declared.core();
    Within outer = within;
    Value shown = value instanceof ForeignValue its ? instance(its, type, at) : super.visit(value, type, at);
    within = outer;
    return shown;
  }

  @Override
  protected Value single(Value value, Type type, Place at) {
    if (!keepsTags() && value instanceof IntValue count && type instanceof Scalar scalar && scalar.isCounted()) {
      return Value.of(scalar.read(count).toString());
    }
    return within == Within.PICKLED_MODEL ? ofPickledModel(value) : value;
  }

  /** Bytes are text in a model. Those that are no UTF-8 keep their tag, because text would lose some of them. */
  private Value ofPickledModel(Value value) {
    Value shown = Pickles.asJsonOfModel(value);
    if (value instanceof BytesValue bytes
        && !Arrays.equals(bytes.value(), ValueParts.text(shown).getBytes(StandardCharsets.UTF_8))) {
      return isTagged ? value : DictValue.of("$bytes", UntaggedJson.write(value));
    }
    return shown;
  }

  @Override
  protected Value withItems(Value container, List<Value> items, boolean differs, Type type, Place at) {
    return differs || !keepsTags() ? new ListValue(items) : container;
  }

  @Override
  protected Value recordAsKey(TupleValue key, Fields fields, Place at) {
    DictValue record = fields.recordOf(key, null);
    Value shown = record == null ? items(key, Type.ANYTHING, at) : record(record, fields, at);
    return shown == record && keepsTags() ? key : shown;
  }

  /** In a pickled model, the dict of a TypedDict is as unchecked as an instance. */
  @Override
  protected Value record(DictValue record, Fields fields, Place at) {
    DictValue known = within == Within.PICKLED_MODEL && !fields.owner().keepsUnknown()
        ? declared(record, fields, DictValue.of()) : record;
    return known == null ? withheld("dict") : map(known, fields, at);
  }

  /** A value that may be of several members of a union shows what any of them shows. */
  @Override
  protected Value map(Value map, Type type, Place at) {
    List<Type> members = type.alternatives();
    if (!(map instanceof DictValue record) || members.isEmpty() || !(members.get(0) instanceof Fields first)) {
      return super.map(map, type, at);
    } else if (type instanceof Union && within == Within.PICKLED_MODEL) {
      return record(record, first, at);
    }
    Map<Value, Value> shown = new LinkedHashMap<>(record.entries());
    boolean hides = shown.keySet()
        .removeIf(name -> purpose == Shown.INPUT ? first.computes(name) : leavesOut(members, name, record));
    within = within == Within.NO_MODEL && first.owner().inModel() ? Within.JSON_OF_MODEL : within;
    return super.map(hides ? new DictValue(shown) : record, type, at);
  }

  private boolean leavesOut(List<Type> members, Value name, DictValue record) {
    if (members.stream().anyMatch(each -> shows(each.fields(), name, record))) {
      return false;
    } else if (members.stream().anyMatch(each -> each.fields().findEver(name) != null)) {
      return true; // its class hides it
    }
    undeclared.dropped(members.get(0).fields(), name);
    return true;
  }

  private boolean shows(Fields fields, Value name, DictValue record) {
    Field field = fields.findEver(name);
    Fields.RecordClass owner = fields.owner();
    if (field != null || owner.isBean()) { // A subclass of a bean has added its further fields.
      return field != null && !field.isHidden();
    }
    // A method of a Python class may return a dict with any keys. But if a field is missing, the key may be its
    // name in another version, or an alias that only pydantic knows.
    return !owner.isOfPython() || owner.keepsUnknown() && owner.inModel() || purpose == Shown.STORED
        || fields.computes(name) || owner.otherNames().contains(name)
        || fields.all().stream().anyMatch(each -> !each.isHidden()
            && (each.mustBeGiven() || within == Within.JSON_OF_MODEL && !each.mayBeOmitted())
            && each.in(record) == null);
  }

  @Override
  protected Value key(Value key, Type keys, Place at) {
    return key instanceof StringValue || keepsTags() && new Encoder(Shown.INPUT, true, within).of(key, keys) == key
        ? key : UntaggedJson.writeKey(new Encoder(Shown.INPUT, false, within).of(key, keys));
  }

  @Override
  protected Value withEntries(Value map, List<Map.Entry<Value, Value>> entries, boolean differs, Place ofKeys) {
    boolean werePairs = map instanceof ListValue && !keepsTags();
    return super.withEntries(werePairs ? DictValue.of() : map, entries, differs || werePairs, ofKeys);
  }

  // ---------------------------------------------------------------- instances

  /**
   * Takes an instance that no worker has written for HTTP, such as one that was kept for a Python caller. A
   * pickle has every attribute, so what is in doubt is left out.
   */
  private Value instance(ForeignValue foreign, Type type, Place at) {
    Value opened = !(foreign.parts() instanceof ListValue) ? null
        : Pickles.rootOf(foreign) != null ? openRoot(foreign, type, at) : open(foreign, type, at);
    if (opened != null) {
      return opened;
    }
    Value contents = PythonContents.of(foreign);
    if (contents == foreign
        || contents instanceof TupleValue && type.alternatives().stream().anyMatch(Type::isRecord)) {
      return other(foreign, type);
    }
    Value shown = super.visit(contents, type, at);
    return shown == contents && keepsTags() ? foreign : shown;
  }

  /** Returns null unless it is clear which record or enum of the declared type the instance is. */
  private Value open(ForeignValue foreign, Type type, Place at) {
    Type member = type.memberOf(foreign);
    Value data = Pickles.open(foreign, member);
    if (data instanceof DictValue attributes && member instanceof Fields fields) {
      data = declared(attributes, fields, Pickles.extrasOf(foreign));
    }
    if (data == null) {
      return null;
    }
    within = Pickles.isModel(foreign) ? Within.PICKLED_MODEL : within;
    Fields wrapper = type instanceof Union union ? union.wrapperOf(member) : null;
    return wrapper == null ? visit(data, member, at) : wrapper.wrap(visit(data, member, at));
  }

  /** Opens a {@code RootModel}. Only the schema of a model around it says whether a serializer masks its scalar. */
  private Value openRoot(ForeignValue foreign, Type type, Place at) {
    List<Fields> wrappers = type.alternatives().stream().map(Type::fields).filter(each -> each.wrapped() != null)
        .toList();
    if (wrappers.isEmpty() && (within == Within.PICKLED_MODEL || type.hasParts())) {
      within = Within.PICKLED_MODEL;
      return visit(Pickles.rootOf(foreign), type, at);
    }
    return wrappers.stream().filter(each -> each.tagValue().equals(Value.of(foreign.typeName()))).findFirst()
        .map(each -> visit(each.wrap(foreign), each, at)).orElse(null);
  }

  /** Returns the attributes that can be shown without their class, or null if the schema does not say which. */
  private DictValue declared(DictValue attributes, Fields fields, DictValue extras) {
    List<Value> serialized = fields.owner().serialized();
    if (serialized == null) {
      return null;
    }
    Map<Value, Value> shown = new LinkedHashMap<>();
    fields.all().stream().filter(each -> !each.isHidden() && !serialized.contains(each.name()))
        .forEach(each -> shown.computeIfAbsent(each.name(), same -> each.in(attributes)));
    if (fields.owner().keepsUnknown()) {
      extras.entries().forEach(shown::putIfAbsent);
    }
    for (Value name : attributes.entries().keySet()) {
      if (!shown.containsKey(name) && fields.findEver(name) == null && !fields.computes(name)
          && !ValueParts.text(name).startsWith("_")) {
        undeclared.dropped(fields, name);
      }
    }
    return new DictValue(shown);
  }

  /** Returns what may be shown of an instance that is neither a declared record nor a collection. */
  private Value other(ForeignValue foreign, Type declared) {
    PythonInstance instance = PythonInstance.of(foreign);
    if (instance != null && instance.name().startsWith("pydantic.types.Secret")) {
      return Pickles.state(foreign).entries().values().stream().anyMatch(Value::truth) ? SECRET : Value.of("");
    } else if (instance != null && instance.name().startsWith("pydantic.networks.")
        && Pickles.state(foreign).get("_url") instanceof ForeignValue url && ForeignValue.plain(url) != url) {
      return ForeignValue.plain(url);
    }
    boolean mayBeRecord = declared.hasParts() && (instance == null || instance.isNew()
        || declared.alternatives().stream()
            .allMatch(each -> each instanceof Fields fields && !(fields.wrapped() instanceof Scalar)));
    return within == Within.PICKLED_MODEL || mayBeRecord || hasModel(foreign) ? withheld(foreign.type()) : foreign;
  }

  /** A value that contains itself is the bytes of a pickle. */
  private static boolean hasModel(ForeignValue foreign) {
    return (foreign.parts() instanceof ListValue parts && parts.items().size() > 1
        && parts.items().get(1) instanceof BytesValue pickle ? new String(pickle.value(), StandardCharsets.ISO_8859_1)
        : ValueJson.toText(foreign)).contains("pydantic");
  }

  private static Value withheld(String type) {
    return new ForeignValue("python", type, WITHHELD);
  }
}
