package io.holdfast.model.fields;

import static io.holdfast.model.fields.Bounds.ANY;
import static io.holdfast.model.fields.Bounds.itemType;
import static io.holdfast.model.fields.Bounds.keyType;
import static io.holdfast.model.fields.StateKeys.CLASS;
import static io.holdfast.model.fields.StateKeys.DATA;
import static io.holdfast.model.fields.StateKeys.ENTRIES;
import static io.holdfast.model.fields.StateKeys.GIVEN;
import static io.holdfast.model.fields.StateKeys.ID;
import static io.holdfast.model.fields.StateKeys.IS;
import static io.holdfast.model.fields.StateKeys.ITEMS;
import static io.holdfast.model.fields.StateKeys.MADE;
import static io.holdfast.model.fields.StateKeys.MORE;
import static io.holdfast.model.fields.StateKeys.NOW;
import static io.holdfast.model.fields.StateKeys.RULE;
import static io.holdfast.model.fields.StateKeys.SAME;
import static io.holdfast.model.fields.StateKeys.STATIC;
import static io.holdfast.model.fields.StateKeys.VALUE;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Refused;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.MetObjects.Progress;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/** One pass that writes the fields of an instance as JSON. */
final class FieldWriter {
  /** From this depth on, an object is written at the top of the state. A linked list is as deep as it is long. */
  private static final int DEEP = 40;
  /** The same for a record. That is later, because constructors and constants want their records whole. */
  private static final int DEEP_RECORD = 80;
  static final int DEEPEST = 90;
  private static final String LEAVE_OUT = "; keep its data in another type, or name the field in without() if the "
      + "factory supplies it";

  /** Who makes the object in a place, when the state is read. */
  private enum Maker {
    READER, FACTORY, CONSTRUCTOR
  }

  private record DeepObject(Object object, TableContext hashing, Slot holder) {
  }

  private final FieldLayouts layouts;
  private final FactoryObjects made;
  private final StateMemory memory;
  private final JsonGenerator out;
  private final MetObjects progress;
  private final ConstructorParts ofConstructors;
  private final UnstoredFields unstored;
  private final Map<Object, Long> ids = new IdentityHashMap<>(2);
  private final Map<Object, Map<String, Value>> unknown = new IdentityHashMap<>(2);
  private final Set<Long> unknownWritten = new HashSet<>();
  private final Deque<Object> deep = new ArrayDeque<>(); // DeepObjects, and the stored forms of unknown ones
  private final Map<Class<?>, Items> usualMaps = new IdentityHashMap<>(2); // by their declared classes
  private final Map<Class<?>, Items> usualCollections = new IdentityHashMap<>(2);
  private TableContext hashing = TableContext.NONE;
  private int knownClasses = -1;
  private Slot holder; // the nearest field of the user's classes around the place that is being written
  private boolean hasNewIds;
  private JavaType lastDeclared; // items mostly have one class, and this spares their lookups
  private FieldLayout lastUsual;

  FieldWriter(FieldLayouts layouts, FactoryObjects made, NestedConstructors constructors, StateMemory memory,
      JsonGenerator out, int expectedObjects) {
    this.layouts = layouts;
    this.made = made;
    this.memory = memory;
    this.out = out;
    progress = new MetObjects(expectedObjects);
    ofConstructors = new ConstructorParts(layouts, made, constructors, memory, progress);
    unstored = new UnstoredFields(layouts, made, constructors);
  }

  /** Returns false if the JSON is of no use, because an object turned out to need a number after it was written. */
  boolean writeInstance() throws IOException {
    reserve(made.root);
    Object object = made.root.object;
    FieldLayout layout = layouts.of(object.getClass());
    progress.put(object, Progress.WRITTEN);
    out.writeStartObject();
    writeId(object);
    contents(object, layout, ANY, made.root, Maker.FACTORY);
    if (!deep.isEmpty()) {
      out.writeArrayFieldStart(MORE);
      for (Object next = deep.poll(); next != null; next = deep.poll()) {
        if (next instanceof DeepObject one) {
          hashing = one.hashing;
          holder = one.holder;
          define(one.object, layouts.of(one.object.getClass()), ANY, null, Maker.READER);
        } else {
          unknownEntries((DictValue) next);
        }
      }
      out.writeEndArray();
    }
    out.writeEndObject();
    hasNewIds |= !ofConstructors.wasRight();
    if (!hasNewIds) { // forget the objects that have left the state
      memory.ids = ids;
      memory.unknown = unknown;
      memory.ofConstructors = ofConstructors.functions;
    }
    return !hasNewIds;
  }

  int objects() {
    return progress.size();
  }

  /** An object that is still in the field where the factory has put it is written there, wherever it is met first. */
  private void reserve(Home home) {
    progress.put(home.object, Progress.RESERVED);
    if (home.layout instanceof ObjectLayout layout) {
      for (Slot slot : layout.slots) {
        Home child = home.children.get(slot.name);
        if (child != null && child.object == slot.get(home.object)
            && !(slot.holdsAddresses && made.pathOf(child.object) != null)
            && !made.hasBeanList(home, slot.name, child.object)) {
          reserve(child);
        }
      }
    } else if (home.layout instanceof Holding holding && home.children.containsKey("")
        && home.children.get("").object == holding.part().apply(home.object)) {
      reserve(home.children.get(""));
    }
  }

  // ---------------------------------------------------------------- one value

  /** @param home what the factory has put into this place; null for nothing that could be filled */
  private void write(Object object, JavaType declared, Home home) throws IOException {
    Class<?> wanted = declared.getRawClass();
    if (object == null) {
      out.writeNull();
    } else if (object instanceof String text && wanted == String.class) {
      ValueJson.write(out, new StringValue(text));
    } else if (object instanceof Long number && (wanted == Long.class || wanted == long.class)) {
      ValueJson.write(out, IntValue.of(number));
    } else if (object instanceof Boolean flag && wanted == boolean.class) {
      out.writeBoolean(flag);
    } else if (object instanceof Integer number && (wanted == Integer.class || wanted == int.class)) {
      out.writeNumber(number);
    } else if (wanted != object.getClass() && !wanted.isPrimitive() && !wanted.isInstance(object)) {
      throw new UnfitField("holds a " + object.getClass().getName() + ", but is declared as " + wanted.getName()
          + "; correct the declaration");
    } else {
      FieldLayout layout = layouts.of(object.getClass());
      if (layout instanceof Scalar scalar) {
        scalar(object, scalar, wanted, home != null);
      } else if (layout instanceof Given && StoredProxies.include(object, made)) {
        ValueJson.write(out, StoredProxies.write(object));
      } else if (layout instanceof Given && isStoredAddress(object)) {
        ValueJson.write(out, StoredAddresses.write(object));
      } else if (home != null && home.object == object) {
        define(object, home.layout, declared, home, Maker.FACTORY);
      } else if (!refer(object, layout)) {
        if (layout instanceof Given && layouts.isAdvised(object)) {
          throw new UnfitField(SpringProxies.NOT_REMADE);
        }
        define(object, layout, home == null ? declared : ANY, home, Maker.READER);
      }
    }
  }

  private boolean isStoredAddress(Object object) {
    return StoredAddresses.include(object) && made.pathOf(object) == null;
  }

  /** @param replaces whether a reader would take it for the contents of what the factory has put there */
  private void scalar(Object object, Scalar scalar, Class<?> wanted, boolean replaces) throws IOException {
    if (hashing != TableContext.NONE) {
      hashing.checkScalar(object, layouts.doubts);
    }
    Value value = scalar.write().apply(object);
    boolean isDeclared = wanted.isPrimitive() || wanted == scalar.type();
    if (!replaces && scalar.type() != Value.class && value != Value.none() && (isDeclared || isNatural(object))) {
      ValueJson.write(out, value);
      return;
    }
    out.writeStartObject();
    out.writeStringField(CLASS, scalar.name());
    out.writeFieldName(scalar.type() == Value.class ? DATA : VALUE);
    ValueJson.write(out, value);
    out.writeEndObject();
  }

  /** Whether its JSON alone tells its class. */
  private static boolean isNatural(Object scalar) {
    return scalar instanceof String || scalar instanceof Long || scalar instanceof Boolean || scalar instanceof Double;
  }

  /** Writes a reference if the object is somewhere else: earlier or later in the state, or outside it. */
  private boolean refer(Object object, FieldLayout layout) throws IOException {
    Progress known = progress.put(object, Progress.WRITTEN);
    if (known == Progress.UNFINISHED) {
      throw new UnfitField("leads back to a " + layout.name() + " that holds it, and that cannot change after it is "
          + "made; use a mutable class there");
    } else if (known != Progress.NONE) {
      progress.put(object, known);
      hasNewIds |= !memory.ids.containsKey(object);
      reference(SAME, Value.of(idOf(object)));
      return true;
    }
    String given = made.pathOf(object);
    String constant = given != null ? layouts.constants.ownName(object) : constantName(object);
    if (given != null || constant != null && !isCopied(object, layout)) {
      if (constant != null && object.getClass() == Object.class) { // such as the key that stands for null
        hashing.check(layouts.doubts);
      }
      made.noteIfLookedUp(holder, object);
      progress.put(object, Progress.NONE);
      reference(constant != null ? STATIC : GIVEN, Value.of(constant != null ? constant : given));
      return true;
    } else if (depth() > DEEP && layout instanceof ObjectLayout own && own.base == null && constant == null
        && !isMadeLast(object) && (!(object instanceof Record) || depth() > DEEP_RECORD)) {
      deep.add(new DeepObject(object, hashing, holder));
      reference(SAME, Value.of(idOf(object)));
      return true;
    }
    return false;
  }

  private String constantName(Object object) {
    if (knownClasses != layouts.classes.size()) { // at the first object, and after each new class
      knownClasses = layouts.classes.size();
      layouts.constants.update();
    }
    return layouts.constants.name(object);
  }

  /** Whether a constant is stored with its data, so that the state can do without it. */
  private boolean isCopied(Object constant, FieldLayout layout) {
    return hasData(constant, layout) || layouts.constants.ownName(constant) == null
        && (layout instanceof OfArray || layout instanceof ObjectLayout own && !own.isAnonymous);
  }

  private static boolean isMadeLast(Object object) {
    return object instanceof Record && !JdkAccess.IS_OPEN;
  }

  private static boolean hasData(Object object, FieldLayout layout) {
    return layout instanceof ObjectLayout own ? !own.isAnonymous && (own.base != null || !own.slots.isEmpty())
        : layout instanceof OfArray ? Array.getLength(object) > 0
        : layout instanceof Items || layout instanceof Holding;
  }

  private long idOf(Object object) {
    return memory.ids.computeIfAbsent(object, first -> ++memory.lastId);
  }

  private void reference(String key, Value target) throws IOException {
    out.writeStartObject();
    out.writeFieldName(key);
    ValueJson.write(out, target);
    out.writeEndObject();
  }

  private int depth() {
    return out.getOutputContext().getNestingDepth();
  }

  /**
   * Writes the object itself.
   *
   * @param home as in {@link #write}; it is another object's unless the factory makes it
   */
  private void define(Object object, FieldLayout layout, JavaType declared, Home home, Maker maker)
      throws IOException {
    requireStorable(layout, maker);
    boolean isShared = !memory.ids.isEmpty() && memory.ids.containsKey(object);
    JavaType context = isShared ? ANY : declared; // another reference may be read first, with another declaration
    boolean isNamed = isShared || maker == Maker.READER && (home != null || layout != usualFor(declared, layout));
    String constant = maker == Maker.READER ? layouts.constants.name(object) : null;
    boolean isMarked = isNamed || constant != null || maker == Maker.CONSTRUCTOR;
    boolean comesLast = maker == Maker.READER && (isMadeLast(object)
        || layout instanceof Items items && items.freeze() != null || layout instanceof Holding);
    if (comesLast || maker == Maker.FACTORY) {
      progress.put(object, comesLast ? Progress.UNFINISHED : Progress.WRITTEN);
    }
    Home own = maker == Maker.FACTORY ? home : null;
    if (isMarked || !bare(object, layout, context, maker)) {
      out.writeStartObject();
      if (isMarked) {
        writeId(object);
        writeText(CLASS, isNamed ? layout.name() : null);
        writeText(IS, constant);
        if (maker != Maker.READER) {
          out.writeBooleanField(MADE, true);
        }
      }
      contents(object, layout, context, own, maker);
      out.writeEndObject();
    }
    if (comesLast) {
      progress.put(object, Progress.WRITTEN);
    }
  }

  private FieldLayout usualFor(JavaType declared, FieldLayout actual) {
    if (actual instanceof Items items) {
      return items.isMap()
          ? usualMaps.computeIfAbsent(declared.getRawClass(), type -> JdkContainers.usualFor(type, true))
          : usualCollections.computeIfAbsent(declared.getRawClass(), type -> JdkContainers.usualFor(type, false));
    } else if (declared != lastDeclared) {
      lastDeclared = declared;
      lastUsual = layouts.usualFor(declared, true);
    }
    return lastUsual;
  }

  private void requireStorable(FieldLayout layout, Maker maker) {
    if (layout instanceof Refused refused) {
      throw new UnfitField("holds a " + refused.name() + ", " + refused.why() + LEAVE_OUT);
    } else if (layout instanceof Given given) {
      throw new UnfitField("holds a " + given.name() + " that the factory has not made" + (given.isFunction()
          ? "; keep it in a static final field, or use a named class or an enum" : LEAVE_OUT));
    } else if (maker == Maker.READER && layout instanceof ObjectLayout own && own.isAnonymous) {
      throw new UnfitField("holds an object of the anonymous class " + own.name() + ", whose name may change; give "
          + "the class a name");
    } else if (depth() > DEEPEST) {
      throw new UnfitField("nests collections more than " + DEEPEST + " deep; keep a flat list instead");
    }
  }

  private void writeId(Object object) throws IOException {
    Long id = memory.ids.get(object);
    if (id != null) {
      ids.put(object, id);
      out.writeNumberField(ID, id);
    }
  }

  private void writeText(String key, String text) throws IOException {
    if (text != null) {
      out.writeStringField(key, text);
    }
  }

  /** Writes a plain list, dict or scalar if that says all, and returns whether it does. */
  private boolean bare(Object object, FieldLayout layout, JavaType declared, Maker maker) throws IOException {
    if (layout instanceof OfArray) {
      array(object, declared);
      return true;
    } else if (layout instanceof Holding holding && !holding.sharesPart()) {
      write(holding.part().apply(object), holding.partType().apply(declared), null);
      return true;
    } else if (layout instanceof Items items && ruleToWrite(object, items, declared, maker) == null) {
      if (!items.isMap()) {
        items(((Collection<?>) object).iterator(), declared);
        return true;
      }
      MapEntries entries = new MapEntries((Map<?, ?>) object);
      if (entries.haveTextKeys) {
        entries(entries, declared);
        return true;
      }
    }
    return false;
  }

  /** Writes the keys of an object's dict. */
  private void contents(Object object, FieldLayout layout, JavaType declared, Home home, Maker maker)
      throws IOException {
    if (layout instanceof ObjectLayout own) {
      fields(object, own, home, maker);
    } else if (layout instanceof Holding holding) {
      out.writeFieldName(VALUE);
      write(holding.part().apply(object), holding.partType().apply(declared), made.childOf(home, ""));
    } else if (layout instanceof Items items) {
      Object rule = ruleToWrite(object, items, declared, maker);
      if (rule != null) {
        ofConstructors.noteConstantsOfItems(object, declared);
        out.writeFieldName(RULE);
        part(rule instanceof Comparator ? "comparator()" : UnfitField.ITEM, rule, ANY, null);
      }
      if (object instanceof Map<?, ?> map) {
        out.writeFieldName(ENTRIES);
        entries(new MapEntries(map), declared);
      } else {
        out.writeFieldName(ITEMS);
        items(((Collection<?>) object).iterator(), declared);
      }
    } else {
      requireStorable(layout, maker);
      out.writeFieldName(ITEMS);
      array(object, declared);
    }
  }

  private void part(String step, Object object, JavaType declared, Home home) throws IOException {
    try {
      write(object, declared, home);
    } catch (UnfitField unfit) {
      throw unfit.in(step);
    }
  }

  // ---------------------------------------------------------------- collections

  private Object ruleToWrite(Object object, Items items, JavaType declared, Maker maker) {
    if (maker != Maker.READER) {
      return null;
    }
    Object rule = items.rule().apply(object);
    if (rule == null && object instanceof EnumMap) {
      if (!keyType(declared).getRawClass().isEnum()) {
        throw new UnfitField("holds an empty EnumMap of an unknown enum; declare the type of its keys");
      }
      return declared.getKeyType().getRawClass();
    }
    return rule;
  }

  /** An array of a generic class may be an {@code Object[]} whatever it is declared as. */
  static JavaType componentType(Class<?> array, JavaType declared) {
    return declared.getRawClass() == array ? declared.getContentType()
        : TypeFactory.defaultInstance().constructType(array.getComponentType());
  }

  private void array(Object array, JavaType declared) throws IOException {
    if (array instanceof byte[] bytes) {
      ValueJson.write(out, new BytesValue(bytes));
    } else if (array instanceof char[] text) {
      ValueJson.write(out, new StringValue(new String(text)));
    } else {
      JavaType component = componentType(array.getClass(), declared);
      out.writeStartArray();
      for (int i = 0, length = Array.getLength(array); i < length; i++) {
        part(UnfitField.ITEM, array instanceof Object[] all ? all[i] : Array.get(array, i), component, null);
      }
      out.writeEndArray();
    }
  }

  private void items(Iterator<?> items, JavaType declared) throws IOException {
    JavaType item = itemType(declared);
    out.writeStartArray();
    while (items.hasNext()) {
      part(UnfitField.ITEM, items.next(), item, null);
    }
    out.writeEndArray();
  }

  private void entries(MapEntries entries, JavaType declared) throws IOException {
    JavaType item = itemType(declared);
    if (entries.haveTextKeys) {
      out.writeStartObject();
      for (int i = 0; i < entries.size; i++) {
        out.writeFieldName((String) entries.key(i));
        part(UnfitField.ITEM, entries.value(i), item, null);
      }
      out.writeEndObject();
      return;
    }
    JavaType key = keyType(declared);
    out.writeStartArray();
    for (int i = 0; i < entries.size; i++) {
      out.writeStartArray();
      part("keySet()", entries.key(i), key, null);
      part(UnfitField.ITEM, entries.value(i), item, null);
      out.writeEndArray();
    }
    out.writeEndArray();
  }

  // ---------------------------------------------------------------- fields

  private void fields(Object object, ObjectLayout layout, Home home, Maker maker) throws IOException {
    TableContext outer = hashing;
    outer.checkObject(layout, layouts.doubts);
    hashing = outer.inside(layout);
    if (!layout.wasWritten && layout.type != Object.class) {
      layouts.meet(layout);
    }
    Slot outerHolder = holder;
    if (layout.keepsNanoTime && !layouts.isState(holder)) {
      layouts.doubts.add(holder, "has a " + layout.name() + " in it, which " + ClassDoubts.HAS_NANO_TIME + "; declare "
          + "without(NAME) if it may start afresh, or storing(NAME) if that time does not matter");
    }
    Map<String, Value> kept = memory.unknown.isEmpty() ? null : memory.unknown.get(object);
    for (Slot slot : layout.slots) {
      holder = slot.isOfLibrary && outerHolder != null ? outerHolder : slot;
      try {
        field(object, layout, slot, home, kept);
      } catch (UnfitField unfit) {
        throw unfit.in(slot.name);
      }
    }
    holder = outerHolder;
    if (layout.base != null) {
      base(object, layout, maker);
    }
    if (kept != null) {
      unknown.put(object, kept);
      for (Map.Entry<String, Value> field : kept.entrySet()) {
        out.writeFieldName(field.getKey().startsWith("$") ? "$" + field.getKey() : field.getKey());
        unknown(field.getValue());
      }
    }
    hashing = outer;
  }

  private void field(Object owner, ObjectLayout layout, Slot slot, Home home, Map<String, Value> kept)
      throws IOException {
    Object value = slot.get(owner);
    boolean isScalar = value == null || slot.type.isPrimitive() || value instanceof String;
    boolean hasProxies = !isScalar && StoredProxies.areIn(slot, value, made);
    boolean isKept = kept != null && !slot.isStored && kept.containsKey(slot.name); // an earlier class has stored it
    boolean isAdvised = !isScalar && slot.isStored && layouts.isAdvised(value);
    if (isAdvised) {
      made.noteIfLookedUp(holder, value);
    }
    if (isKept || !hasProxies && (!isAdvised || made.isGiven(value))
        && (home != null ? comesFromFactory(value, isScalar, home, slot)
        : (!slot.isStored || !isScalar && !isStoredAddress(value))
            && ofConstructors.supplies(owner, layout, slot, value))) {
      if (home != null) {
        unstored.checkOfFactory(slot, value, home);
        return;
      }
      String doubt = unstored.doubtOfConstructor(layout, slot, value);
      if (doubt != null) {
        ofConstructors.doubtUnlessInState(value, slot, doubt);
      }
      return;
    }
    out.writeFieldName(slot.key);
    if (hasProxies && !(value instanceof Proxy)) { // the factory's collection would count as a dependency
      define(value, layouts.of(value.getClass()), slot.type, null, Maker.READER);
    } else if (home == null && ofConstructors.refersBack(slot, value)) {
      reference(SAME, Value.of(idOf(value)));
    } else if (home == null && !isScalar && ofConstructors.suppliesRule(owner, layout, slot, value)) {
      progress.put(value, Progress.WRITTEN);
      define(value, layouts.of(value.getClass()), slot.type, null, Maker.CONSTRUCTOR);
    } else {
      write(value, slot.type, made.childOf(home, slot.name));
    }
    for (int i = 0; i < slot.formerNames.size(); i++) {
      String former = slot.formerNames.get(i);
      if ((kept == null || !kept.containsKey(former))
          && layout.slots.stream().noneMatch(other -> other.name.equals(former))) {
        out.writeFieldName(former);
        reference(NOW, Value.of(slot.name));
      }
    }
  }

  /** Whether the field is not stored, holds a dependency, or still has the function or address of the factory. */
  private boolean comesFromFactory(Object value, boolean isScalar, Home home, Slot slot) {
    if (slot.holdsAddresses) {
      return UnstoredFields.hasSameAddresses(home.starts.get(slot.name), value)
          || value instanceof SocketAddress && !StoredAddresses.include(value);
    }
    return !slot.isStored || !isScalar && (home.given.get(slot.name) == value
        || made.hasBeanList(home, slot.name, value)
        || layouts.of(value.getClass()) instanceof Given given && !given.isFunction() && !isStoredAddress(value));
  }

  private void base(Object object, ObjectLayout layout, Maker maker) throws IOException {
    if (maker == Maker.READER) {
      ofConstructors.requireBase(object, layout);
    }
    if (layout.base.isMap()) {
      out.writeFieldName(ENTRIES);
      entries(new MapEntries(layout.items(object), 0), layout.itemTypes);
    } else {
      out.writeFieldName(ITEMS);
      items(layout.items(object), layout.itemTypes);
    }
  }

  // ---------------------------------------------------------------- fields of another version of the class

  /** Writes back what was stored. It may share objects with the known fields, which have the present data. */
  private void unknown(Value stored) throws IOException {
    if (stored instanceof ListValue list) {
      out.writeStartArray();
      for (Value item : list.items()) {
        unknown(item);
      }
      out.writeEndArray();
    } else if (!(stored instanceof DictValue dict) || dict.get(DATA) != null) {
      ValueJson.write(out, stored);
    } else if (!((dict.get(ID) != null ? dict.get(ID) : dict.get(SAME)) instanceof IntValue id)) {
      unknownEntries(dict);
    } else if (memory.read.containsKey(id.value())) {
      Object known = memory.read.get(id.value());
      memory.ids.putIfAbsent(known, id.value());
      write(known, ANY, null);
    } else if (!unknownWritten.add(id.value())) {
      reference(SAME, id);
    } else if (memory.deep.contains(id.value()) || depth() > DEEP) {
      deep.add(memory.stored.get(id.value()));
      reference(SAME, id);
    } else {
      unknownEntries(memory.stored.get(id.value()));
    }
  }

  private void unknownEntries(DictValue stored) throws IOException {
    out.writeStartObject();
    for (Map.Entry<Value, Value> entry : stored.entries().entrySet()) {
      String key = ((StringValue) entry.getKey()).value();
      out.writeFieldName(key.startsWith("$") ? "$" + key : key);
      unknown(entry.getValue());
    }
    out.writeEndObject();
  }
}
