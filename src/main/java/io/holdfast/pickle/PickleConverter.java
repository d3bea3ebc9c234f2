package io.holdfast.pickle;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.pickle.Node.Container;
import io.holdfast.pickle.Node.ContainerKind;
import io.holdfast.pickle.Node.Done;
import io.holdfast.pickle.Node.Extension;
import io.holdfast.pickle.Node.Global;
import io.holdfast.pickle.Node.Instance;
import io.holdfast.pickle.Node.InstanceStep;
import io.holdfast.pickle.Node.Making;
import io.holdfast.pickle.Node.Tuple;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.Hashing;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.RecordEntries;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Converts the parts of a pickle to values. A shared part becomes one value that is referenced twice, as in Python. An
 * object that contains itself, or is nested too deep, is stored as the bytes of a pickle of its own.
 */
final class PickleConverter {
  /**
   * The deepest nesting that fits into a value, with the levels that are added around it later. An instance takes three
   * levels.
   */
  static final int DEEPEST = 90;
  private static final int LEVELS_OF_INSTANCE = 3;
  /** The items of a step are in a separate list, which is one more level. */
  private static final int LEVELS_OF_STEP = 4;
  private static final int LOOKS = 4;
  /**
   * An object that contains itself may become longer than it was in the message, because it is written in another form.
   */
  private static final int KEPT_OF_MESSAGE = 2;
  /** How many bytes of text count as one item. */
  private static final int BYTES_OF_ITEM = 8;
  /** A dict with more or longer keys gets a hash table, because {@link RecordEntries} compare a key with each name. */
  private static final int MOST_NAMES = 16;
  private static final int LONGEST_NAME = 64;

  /** The object cannot be a tree of values. */
  private static final class NoTree extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final NoTree IT = new NoTree();

    private NoTree() {
      super(null, null, false, false);
    }
  }

  private final ProxyTable proxies;
  private final PickleLimits limits;
  private final Seal seal;
  private Sealing sealing; // null until something is sealed
  private final long messageBytes;
  // A shared object is sent once but expanded every time it is referenced, so we count the expanded size.
  private final long allowed;
  private long spent;
  private long looks;
  private long kept;
  private Value[] latestNames = {};

  /** @param messageBytes the size of the pickle; everything that it contains only once is always allowed */
  PickleConverter(ProxyTable proxies, PickleLimits limits, Seal seal, int messageBytes) {
    this.proxies = proxies;
    this.limits = limits;
    this.seal = seal;
    this.messageBytes = messageBytes;
    this.allowed = limits.expanded() + messageBytes;
  }

  /** @throws MalformedPickle if Python could not build the object either, or if it exceeds a limit */
  Value value(Object part) {
    if (part instanceof Value atom) {
      spend(weight(atom));
      return atom;
    }
    Node node = (Node) part;
    if (node.whole != null) {
      return node.whole;
    }
    try {
      Value value = convert(node, 0);
      spend(node.size);
      return value;
    } catch (NoTree e) {
      node.whole = whole(node);
      return node.whole;
    }
  }

  private void spend(long size) {
    spent += size;
    if (spent > allowed) {
      throw tooMuch();
    }
  }

  /**
   * Counts repeated work. An object that cannot be a tree is visited again for each argument that contains it, and keys
   * are hashed.
   */
  private void look(long size) {
    looks += size;
    if (looks > allowed * LOOKS) {
      throw tooMuch();
    }
  }

  private MalformedPickle tooMuch() {
    return new MalformedPickle("the shared parts of this value stand for more than " + limits.expanded()
        + " items; send it in smaller parts");
  }

  /** Stores the object as a pickle of its own, with a list of the references in it. */
  private Value whole(Node node) {
    long room = limits.expanded() + KEPT_OF_MESSAGE * messageBytes - kept;
    PickleWriter out = new PickleWriter(proxies, new PickleLimits(limits.containers(), limits.expanded(),
        limits.integerBytes(), (int) Math.min(room, limits.outputBytes())), seal);
    List<RefValue> references;
    byte[] pickle;
    try {
      references = out.part(node);
      pickle = out.finish();
    } catch (TooLarge e) {
      throw tooMuch();
    }
    if (pickle.length > room) { // the first bytes of a pickle are not counted while it is written
      throw tooMuch();
    }
    kept += pickle.length;
    return sealed(typeName(node), Parts.PICKLE, new BytesValue(pickle), Value.list(references));
  }

  private Value convert(Object part, int depth) {
    if (part instanceof Value atom) {
      return atom;
    }
    Node node = (Node) part;
    if (node.converted == null) {
      if (node.converting || depth > DEEPEST) {
        throw NoTree.IT;
      }
      node.converting = true;
      try {
        node.size = 1;
        node.converted = make(node, depth);
      } finally {
        node.converting = false;
      }
    } else if (depth + node.height > DEEPEST) {
      throw NoTree.IT;
    }
    return node.converted;
  }

  private Value make(Node node, int depth) {
    if (node instanceof Tuple tuple) {
      return new TupleValue(all(node, Arrays.asList(tuple.items), depth));
    }
    if (node instanceof Container container) {
      return switch (container.kind) {
        case LIST -> container.parts instanceof NumberParts numbers ? numbers(node, numbers)
            : new ListValue(all(node, container.parts, depth));
        case DICT -> dict(node, container.parts, depth);
        case SET -> new SetValue(members(node, container.parts, depth), false);
        case FROZENSET -> new SetValue(members(node, container.parts, depth), true);
      };
    }
    if (node instanceof Global global) {
      node.size += (global.module.length() + global.name.length()) / BYTES_OF_ITEM;
      return sealed(global.shown(), Parts.GLOBAL, new StringValue(global.module), new StringValue(global.name));
    }
    if (node instanceof Extension extension) {
      return sealed("extension", Parts.EXTENSION, Value.of(extension.code));
    }
    return instance((Instance) node, depth);
  }

  private ListValue numbers(Node owner, NumberParts numbers) {
    owner.size += numbers.size();
    owner.height = 1;
    look(numbers.size());
    return numbers.toValue();
  }

  private List<Value> all(Node owner, List<Object> parts, int depth) {
    List<Value> values = new ArrayList<>(parts.size());
    for (Object part : parts) {
      values.add(inside(owner, part, depth, 1));
    }
    return values;
  }

  /** Most dicts are records, and the records of a list have the same names. */
  private DictValue dict(Node owner, List<Object> keysAndValues, int depth) {
    Value[] names = namesOfRecord(keysAndValues);
    if (names == null) {
      return new DictValue(entries(owner, keysAndValues, depth));
    }
    Value[] parts = new Value[names.length];
    for (int i = 0; i < names.length; i++) {
      inside(owner, names[i], depth, 1);
      parts[i] = inside(owner, keysAndValues.get(2 * i + 1), depth, 1);
    }
    return RecordEntries.dict(names, parts);
  }

  /** Returns null unless the keys are a few distinct texts. */
  private Value[] namesOfRecord(List<Object> keysAndValues) {
    int size = keysAndValues.size() / 2;
    boolean areLatest = size == latestNames.length;
    for (int i = 0; areLatest && i < size; i++) {
      areLatest = keysAndValues.get(2 * i) == latestNames[i]; // Python sends a name once, and then refers to it
    }
    if (areLatest) {
      return latestNames;
    } else if (size > MOST_NAMES) {
      return null;
    }
    Value[] names = new Value[size];
    for (int i = 0; i < size; i++) {
      if (!(keysAndValues.get(2 * i) instanceof StringValue name) || name.value().length() > LONGEST_NAME
          || isAmong(names, i, name)) {
        return null;
      }
      names[i] = name;
    }
    latestNames = names;
    return names;
  }

  private static boolean isAmong(Value[] names, int count, StringValue name) {
    for (int i = 0; i < count; i++) {
      if (name.equals(names[i])) {
        return true;
      }
    }
    return false;
  }

  private Map<Value, Value> entries(Node owner, List<Object> keysAndValues, int depth) {
    Map<Value, Value> entries = new LinkedHashMap<>(keysAndValues.size() * 2 / 3 + 1);
    for (int i = 0; i < keysAndValues.size(); i += 2) {
      Value key = key(keysAndValues.get(i), inside(owner, keysAndValues.get(i), depth, 1));
      entries.put(key, inside(owner, keysAndValues.get(i + 1), depth, 1));
    }
    return entries;
  }

  private Set<Value> members(Node owner, List<Object> parts, int depth) {
    Set<Value> members = new LinkedHashSet<>(parts.size() * 4 / 3 + 1);
    for (Object member : parts) {
      members.add(key(member, inside(owner, member, depth, 1)));
    }
    return members;
  }

  /** Checks that the value can be a key. This hashes it, which takes time in proportion to its size. */
  private Value key(Object part, Value key) {
    if (part instanceof Node node) {
      look(node.size);
    }
    try {
      return Hashing.requireHashable(key);
    } catch (UnsuitableValue e) {
      throw new MalformedPickle(e.getMessage());
    }
  }

  /** Converts a part of another part, and adds its size and height to those of its owner. */
  private Value inside(Node owner, Object part, int depth, int levels) {
    Value value = convert(part, depth + levels);
    if (part instanceof Node node) {
      owner.size += node.size;
      owner.height = Math.max(owner.height, node.height + levels);
    } else {
      owner.size += weight(value);
      owner.height = Math.max(owner.height, levels);
    }
    if (owner.size > allowed) {
      throw tooMuch();
    }
    look(1);
    return value;
  }

  private static long weight(Value atom) {
    return 1 + (atom instanceof StringValue text ? text.value().length()
        : atom instanceof BytesValue bytes ? bytes.value().length
        : atom instanceof BigIntValue number ? number.value().bitLength() / Byte.SIZE
        : atom instanceof ForeignValue foreign ? bytes(foreign).length : 0) / BYTES_OF_ITEM;
  }

  /** The bytes of a text or an integer that only Python can represent. */
  private static byte[] bytes(ForeignValue foreign) {
    return ((BytesValue) ((ListValue) foreign.parts()).items().get(1)).value();
  }

  // ---------------------------------------------------------------- instances

  private Value instance(Instance instance, int depth) {
    Value literal = literal(instance);
    if (literal != null) {
      return literal;
    }
    if (instance.steps.isEmpty() && instance.making == Making.CALL) {
      Value known = known(instance, depth);
      if (known != null) {
        return known;
      }
    }
    List<Value> parts = new ArrayList<>(3 + instance.steps.size());
    parts.add(instance.making == Making.CALL ? Parts.CALL : Parts.NEW);
    Value callable = part(instance, instance.callable, depth);
    Value arguments = part(instance, instance.arguments, depth);
    if (!(callable instanceof ForeignValue)) { // except for a time or a proxy
      throw new MalformedPickle("only a class or a function can be called");
    }
    if (!(arguments instanceof TupleValue) && !(arguments instanceof ForeignValue)) {
      throw new MalformedPickle("the arguments of a call must be a tuple");
    }
    parts.add(callable);
    parts.add(arguments);
    if (instance.keywords != null) {
      parts.add(part(instance, instance.keywords, depth));
    }
    for (Done done : instance.steps) {
      parts.add(step(instance, done, depth));
    }
    return sealed(typeName(instance), parts.toArray(new Value[0]));
  }

  private Value part(Instance owner, Object part, int depth) {
    return inside(owner, part, depth, LEVELS_OF_INSTANCE);
  }

  private Value step(Instance owner, Done done, int depth) {
    if (done.step() == InstanceStep.THEN) {
      throw NoTree.IT; // the call has the instance as an argument
    }
    if (done.step() == InstanceStep.BUILD) {
      return Value.tuple(new StringValue(done.step().tag), part(owner, done.parts().get(0), depth));
    }
    List<Value> parts = new ArrayList<>(done.parts().size());
    for (Object part : done.parts()) {
      parts.add(inside(owner, part, depth, LEVELS_OF_STEP));
    }
    return Value.tuple(new StringValue(done.step().tag), new ListValue(parts));
  }

  /** Converts an instance that has a value type of its own; returns null for others. */
  private Value known(Instance instance, int depth) {
    if (!(instance.callable instanceof Global global) || !(instance.arguments instanceof Tuple arguments)) {
      return null;
    }
    if (ProxyForm.rebuilds(global)) {
      return proxy(instance, depth);
    }
    if (global.is("datetime", "datetime")) {
      return PickleTime.read(arguments);
    }
    return global.is("builtins", Parts.BYTEARRAY) ? bytearray(instance, arguments.items) : null;
  }

  /**
   * Converts a Decimal, a date and the like to the unsealed form that clients in other languages use; returns null for
   * other instances.
   */
  private static Value literal(Instance instance) {
    if (!(instance.callable instanceof Global global) || !(instance.arguments instanceof Tuple tuple)
        || !PythonLiteral.isOne(global.shown()) || instance.steps.size() > 1
        || instance.making != (instance.steps.isEmpty() ? Making.CALL : Making.NEW)) {
      return null;
    }
    List<Value> arguments = atoms(Arrays.asList(tuple.items));
    DictValue state = instance.steps.isEmpty() ? null : state(instance.steps.get(0));
    if (arguments == null || state == null && !instance.steps.isEmpty()) {
      return null;
    }
    arguments.forEach(argument -> instance.size += weight(argument));
    return PythonLiteral.of(global.shown(), arguments, state);
  }

  /** Returns null if one of the parts contains others. */
  private static List<Value> atoms(List<Object> parts) {
    List<Value> atoms = new ArrayList<>(parts.size());
    for (Object part : parts) {
      if (!(part instanceof Value atom)) {
        return null;
      }
      atoms.add(atom);
    }
    return atoms;
  }

  private static DictValue state(Done done) {
    List<Value> entry = done.step() == InstanceStep.BUILD && done.parts().get(0) instanceof Container state
        && state.kind == ContainerKind.DICT && state.parts.size() == 2 ? atoms(state.parts) : null;
    return entry == null ? null : new DictValue(Map.of(entry.get(0), entry.get(1)));
  }

  private static Value bytearray(Instance instance, Object[] arguments) {
    BytesValue bytes = arguments.length == 0 ? new BytesValue(new byte[0])
        : arguments.length == 1 && arguments[0] instanceof BytesValue given ? given : null;
    if (bytes == null) {
      return null;
    }
    instance.size += weight(bytes);
    return new ForeignValue(Parts.PYTHON, Parts.BYTEARRAY, bytes);
  }

  /** Returns null if the proxy does not refer to an object of this host or cluster. */
  private Value proxy(Instance instance, int depth) {
    ProxyForm.FoundProxy found = ProxyForm.find(instance);
    if (found == null || !(part(instance, found.keywords(), depth) instanceof DictValue keywords)) {
      return null;
    }
    Value address = part(instance, found.address(), depth);
    RefValue reference = proxies.reference(found.typeid(), found.id(), address);
    if (reference == null || proxies.isOfReference(found.typeid())) {
      return reference;
    }
    ProxyForm usual = proxies.proxy(reference);
    ProxyForm form = new ProxyForm(found.managers(), found.function().module, found.function().name, found.typeid(),
        address, usual == null ? found.id() : usual.id(), withoutKey(keywords));
    return form.equals(usual) ? reference : sealed(form.function(), Parts.PROXY, reference, DictValue.of(
        "managers", form.managers(), "module", form.module(), "function", form.function(), "typeid", form.typeid(),
        "address", form.address(), "id", found.id(), "keywords", form.keywords()));
  }

  /** Removes the key. A proxy that is pickled for a new child process contains it, and it must not be stored. */
  private static DictValue withoutKey(DictValue keywords) {
    if (keywords.get("authkey") == null) {
      return keywords;
    }
    Map<Value, Value> rest = new LinkedHashMap<>(keywords.entries());
    rest.remove(new StringValue("authkey"));
    return new DictValue(rest);
  }

  private ForeignValue sealed(String type, Value... parts) {
    if (sealing == null) {
      sealing = new Sealing(seal);
    }
    return sealing.sealed(type, parts);
  }

  private static String typeName(Node node) {
    if (node instanceof Instance instance) {
      Object shown = instance.callable;
      if (instance.makes("copyreg", "_reconstructor") || instance.makes("copyreg", "__newobj__")) {
        shown = instance.arguments instanceof Tuple arguments && arguments.items.length > 0 ? arguments.items[0]
            : shown;
      }
      return shown instanceof Global global ? global.shown() : "object";
    }
    return node instanceof Container container ? container.kind.name().toLowerCase(Locale.ROOT)
        : node instanceof Tuple ? "tuple" : "type";
  }
}
