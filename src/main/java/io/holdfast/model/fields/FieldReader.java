package io.holdfast.model.fields;

import static io.holdfast.model.fields.Bounds.ANY;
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

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.fields.FactoryObjects.Home;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.Keyed.Unfinished;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Gives a stored state to an instance that a factory has just made. */
final class FieldReader {
  private static final JavaType COMPARATOR = TypeFactory.defaultInstance().constructType(Comparator.class);
  private static final String KEEP_TYPE = "; declare it as before, and add a field with another name for the new type";

  private final FieldLayouts layouts;
  private final FactoryObjects made;
  private final StateMemory memory;
  private final Map<Long, Home> homes = new HashMap<>(); // of the objects that have numbers
  private final Set<Long> begun = new HashSet<>();
  private final Deque<Runnable> deep = new ArrayDeque<>();
  private final List<Unfinished> keyed = new ArrayList<>();
  private final Deque<String> path = new ArrayDeque<>();
  private final FieldChanges changes;
  private final FactorySettings settings;
  private final NestedObjects nested;
  private Slot holder; // the nearest field of the user's classes around the place that is being read
  private JavaType bound = ANY; // what the place admits that is being read

  FieldReader(FieldLayouts layouts, FactoryObjects made, NestedConstructors constructors, StateMemory memory) {
    this.layouts = layouts;
    this.made = made;
    nested = new NestedObjects(layouts, constructors);
    changes = new FieldChanges(layouts);
    settings = new FactorySettings(layouts);
    this.memory = memory;
  }

  /** Returns the stored fields that the classes do not have, each with its class. */
  Set<String> readInstance(DictValue state, InstanceFactory factory) {
    index(state);
    if (state.get(MORE) instanceof ListValue more) {
      more.items().forEach(each -> memory.deep.add(idIn((DictValue) each)));
    }
    bind(state, made.root);
    if (read(state, ANY, made.root) != made.root.object) {
      throw new UnfitField("has stored another kind of object than the factory makes");
    }
    for (Runnable next = deep.poll(); next != null; next = deep.poll()) {
      next.run();
    }
    finishCollections();
    if (memory.unknown.isEmpty()) {
      memory.stored.clear();
      memory.read.clear();
    }
    settings.check(factory);
    return changes.check();
  }

  /**
   * A key or a comparator may depend on fields that were not read when its collection was first filled. The inner
   * collections come first, but not among objects that were stored apart or in a ring. So those get a second round.
   */
  private void finishCollections() {
    Set<Unfinished> troubled = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Unfinished each : keyed) {
      try {
        if (each.collection().finish() != null) {
          troubled.add(each);
        }
      } catch (UnfitField maybeTooEarly) {
        if (each.collection() instanceof Keyed.Table) { // it has lost items
          throw maybeTooEarly.at(each.path());
        }
        troubled.add(each);
      }
    }
    for (Unfinished each : keyed) {
      try {
        boolean isDone = !troubled.contains(each) && (memory.stored.isEmpty() || isComplete(each.collection()));
        String doubt = isDone ? null : each.collection().finish();
        // Keys that a call has made equal are missed by a local instance, too.
        boolean isExact = each.collection() instanceof ItemsToFill items && !items.mayNeedHook(layouts);
        if (!isExact && layouts.choice.hasRebuilt() && each.collection() instanceof ItemsToFill) {
          memory.awaitingHook.add(each);
        } else if (!isExact) {
          each.doubt(doubt, layouts);
        }
      } catch (UnfitField unfit) {
        throw unfit.at(each.path());
      }
    }
  }

  private static boolean isComplete(Keyed collection) {
    try {
      return collection.isComplete();
    } catch (RuntimeException keysThrow) {
      return false;
    }
  }

  private void finishLater(Keyed collection) {
    keyed.add(new Unfinished(collection, List.copyOf(path), holder));
  }

  private static Long idIn(DictValue stored) {
    return stored.get(ID) instanceof IntValue id ? id.value() : null;
  }

  private void index(Value stored) {
    if (stored instanceof ListValue list) {
      list.items().forEach(this::index);
    } else if (stored instanceof DictValue dict && dict.get(DATA) == null) {
      Long id = idIn(dict);
      if (id != null) {
        memory.stored.put(id, dict);
        memory.lastId = Math.max(memory.lastId, id);
      }
      dict.entries().values().forEach(this::index);
    }
  }

  // ---------------------------------------------------------------- what the factory has made

  /** First, because a reference to such an object may be read before its own field. */
  private void bind(Value field, Home home) {
    Value stored = field instanceof DictValue reference && reference.get(SAME) instanceof IntValue id
        ? memory.stored.get(id.value()) : field;
    if (home == null || !(stored instanceof DictValue dict) || !isOfMaker(dict)
        || idIn(dict) != null && homes.putIfAbsent(idIn(dict), home) != null) {
      return;
    }
    if (home.layout instanceof ObjectLayout layout) {
      layout.slots.forEach(slot -> bind(storedField(dict, slot, new HashSet<>()), home.children.get(slot.name)));
    } else if (home.layout instanceof Holding) {
      bind(dict.get(VALUE), home.children.get(""));
    }
  }

  static boolean isOfMaker(Value stored) {
    return !(stored instanceof DictValue dict) || dict.get(MADE) != null || dict.get(CLASS) == null;
  }

  /**
   * What is stored for a field, under its name or a former one; null for nothing.
   *
   * @param used gets those names
   */
  static Value storedField(DictValue owner, Slot slot, Set<String> used) {
    Value found = null;
    List<String> names = new ArrayList<>(List.of(slot.name));
    names.addAll(slot.formerNames);
    for (String name : names) {
      Value stored = owner.get(name);
      if (stored instanceof DictValue renamed && renamed.get(NOW) instanceof StringValue now) {
        used.add(name);
        if (found == null) { // a later version of the class has written it
          used.add(now.value());
          found = owner.get(now.value());
        }
      } else if (stored != null && found == null) {
        used.add(name);
        found = stored;
      }
    }
    return found;
  }

  // ---------------------------------------------------------------- one value

  private Object field(Slot slot, Value stored, Home home) {
    Slot outer = holder;
    holder = slot.isOfLibrary && outer != null ? outer : slot;
    try {
      return part(slot.name, stored, slot.type, slot.type, home);
    } finally {
      holder = outer;
    }
  }

  /** @param admitted as {@link Bounds} derives it from the collection's place */
  private Object item(String step, Value stored, JavaType declared, JavaType admitted) {
    return part(step, stored, declared, admitted.isJavaLangObject() ? declared : admitted, null);
  }

  private Object part(String step, Value stored, JavaType declared, JavaType admitted, Home home) {
    JavaType outer = bound;
    bound = admitted;
    path.addLast(step);
    try {
      Object object = read(stored, declared, home);
      Class<?> wanted = FieldLayouts.boxed(declared.getRawClass());
      if (object == null ? declared.isPrimitive() : !wanted.isInstance(object)) {
        throw unfit(declared, object == null ? "null" : "a " + object.getClass().getName());
      }
      return object;
    } catch (UnfitField unfit) {
      throw unfit.in(step);
    } finally {
      path.removeLast();
      bound = outer;
    }
  }

  private static UnfitField unfit(JavaType declared, String stored) {
    return new UnfitField("is declared as " + declared.getRawClass().getTypeName() + ", which cannot take what is "
        + "stored: " + stored + KEEP_TYPE);
  }

  private static UnfitField unfit(JavaType declared, Value stored) {
    return unfit(declared, stored instanceof IntValue || stored instanceof FloatValue ? "a number"
        : stored instanceof StringValue ? "text" : stored instanceof BoolValue ? "a boolean"
        : stored instanceof ListValue ? "a list" : stored instanceof DictValue ? "an object or a map" : "bytes");
  }

  /** @param home what the factory or a constructor has put into this place; null for nothing that could be filled */
  private Object read(Value stored, JavaType declared, Home home) {
    if (stored instanceof DictValue dict) {
      if (dict.get(SAME) instanceof IntValue id) {
        return shared(id.value(), declared);
      } else if (dict.get(GIVEN) instanceof StringValue given) {
        return supplied(made.at(given.value()), "what the factory had put into the field " + given.value());
      } else if (dict.get(STATIC) instanceof StringValue constant) {
        return supplied(layouts.constants.find(constant.value(), bound), "the constant " + constant.value());
      } else if (dict.get(StateKeys.PROXY) != null) {
        return StoredProxies.read(dict, declared, bound, layouts.classNames.loader);
      } else if (idIn(dict) != null) {
        return shared(idIn(dict), declared);
      }
    }
    return make(stored, declared, isOfMaker(stored) ? home : null);
  }

  private static Object supplied(Object object, String what) {
    if (object == null) {
      throw new UnfitField("refers to " + what + ", which is gone; add it again");
    }
    return object;
  }

  private Object shared(long id, JavaType declared) {
    Object known = memory.read.get(id);
    if (known != null) {
      return known;
    } else if (!begun.add(id)) {
      throw new UnfitField("leads back to an object that cannot be made before its parts; declare the fields in their "
          + "earlier order");
    }
    return make(memory.stored.get(id), homes.containsKey(id) ? declared : ANY, homes.get(id));
  }

  /** Lets the parts of an object refer to it. */
  private Object remember(Value stored, Object object) {
    Long id = stored instanceof DictValue dict ? idIn(dict) : null;
    if (id != null) {
      memory.read.put(id, object);
      memory.ids.put(object, id);
    }
    return object;
  }

  private Object make(Value stored, JavaType declared, Home home) {
    if (stored == Value.none()) {
      return null;
    }
    DictValue dict = stored instanceof DictValue own ? own : null;
    FieldLayout layout = home != null ? home.layout : dict != null && dict.get(CLASS) instanceof StringValue name
        ? layouts.named(name.value(), declared.getRawClass(), bound) : usualFor(stored, declared);
    if (dict != null && dict.get(VALUE) != null && !(layout instanceof Holding || layout instanceof Scalar
        && dict.get(CLASS) != null)) {
      return read(dict.get(VALUE), declared, home); // its field had a holder around it, such as an atomic
    }
    Object object;
    if (layout instanceof Scalar scalar) {
      object = scalar(dict == null ? stored : dict.get(dict.get(DATA) != null ? DATA : VALUE), scalar, declared);
    } else if (layout instanceof Holding holding) {
      object = holder(stored, holding, declared, home);
    } else if (layout instanceof Items items) {
      object = container(stored, items, declared, home);
    } else if (layout instanceof OfArray array) {
      object = array(stored, array.type(), declared, home == null || home.isCommon ? null : home);
    } else if (layout instanceof ObjectLayout own && (dict != null || own.base != null)) {
      object = own.type.isRecord() ? record(dict, own)
          : object(stored, own, own.base != null && home != null && home.isCommon ? null : home);
    } else {
      throw unfit(declared, stored);
    }
    Object constant = dict != null && dict.get(IS) instanceof StringValue name
        ? layouts.constants.find(name.value(), bound) : null;
    return remember(stored, constant == null ? object : constantOrCopy(constant, object, dict));
  }

  /** Hardly any code compares a collection by identity, and calls may have changed it. */
  private Object constantOrCopy(Object constant, Object copy, DictValue stored) {
    if (SameData.in(constant, copy, layouts)) {
      return constant;
    } else if (!(constant instanceof Collection || constant instanceof Map) && !layouts.isState(holder)) {
      layouts.doubts.add(holder, "held the constant " + ((StringValue) stored.get(IS)).value() + ", whose data differs "
          + "in this JVM; give the constant the same data in each JVM, or declare storing(NAME) to get a copy with the "
          + "stored data, for which == is false");
    }
    return copy;
  }

  private FieldLayout usualFor(Value stored, JavaType declared) {
    Class<?> natural = stored instanceof StringValue ? String.class : stored instanceof IntValue ? Long.class
        : stored instanceof FloatValue ? Double.class : stored instanceof BoolValue ? Boolean.class : null;
    if (natural != null && declared.getRawClass().isAssignableFrom(natural)) {
      return layouts.of(natural);
    }
    Bounds.require(bound, declared.getRawClass());
    return layouts.usualFor(declared, stored instanceof DictValue dict && dict.get(ITEMS) == null);
  }

  private Object scalar(Value stored, Scalar written, JavaType declared) {
    Class<?> wanted = FieldLayouts.boxed(declared.getRawClass());
    Scalar scalar = !wanted.isAssignableFrom(written.type()) && layouts.of(wanted) instanceof Scalar own ? own
        : written;
    try {
      return scalar.read().apply(stored);
    } catch (UnfitField unfit) {
      throw unfit;
    } catch (RuntimeException wrongKind) {
      throw unfit(declared, stored == null ? DictValue.of() : stored);
    }
  }

  private Object holder(Value stored, Holding holding, JavaType declared, Home home) {
    if (home != null && !home.isCommon) {
      remember(stored, home.object);
    }
    Value contents = stored instanceof DictValue dict && dict.get(VALUE) != null ? dict.get(VALUE) : stored;
    Home ofPart = home == null ? null : home.children.get("");
    JavaType type = holding.partType().apply(declared);
    JavaType outer = bound;
    bound = Bounds.ofPart(bound, holding);
    Object part = contents == stored ? make(contents, type, ofPart) : read(contents, type, ofPart);
    bound = outer;
    try {
      if (home != null && !home.isCommon && holding.fill() != null) {
        holding.fill().accept(home.object, part);
        return home.object;
      }
      return home != null && holding.part().apply(home.object) == part ? home.object : holding.make().apply(part);
    } catch (ClassCastException | NullPointerException | IllegalArgumentException wrongKind) {
      throw unfit(declared, contents);
    }
  }

  // ---------------------------------------------------------------- collections

  private Object array(Value stored, Class<?> type, JavaType declared, Home home) {
    Value contents = stored instanceof DictValue dict ? dict.get(ITEMS) : stored;
    Object whole = contents instanceof BytesValue bytes && type == byte[].class ? bytes.value()
        : contents instanceof StringValue text && type == char[].class ? text.value().toCharArray() : null;
    if (whole == null && !(contents instanceof ListValue)) {
      throw unfit(declared, stored);
    }
    int length = whole != null ? Array.getLength(whole) : ((ListValue) contents).items().size();
    Object array = remember(stored, home != null && Array.getLength(home.object) == length ? home.object
        : Array.newInstance(type.getComponentType(), length));
    if (whole != null) {
      System.arraycopy(whole, 0, array, 0, length);
    } else {
      JavaType component = FieldWriter.componentType(type, declared);
      JavaType admitted = Bounds.ofItems(bound);
      for (int i = 0; i < length; i++) {
        Array.set(array, i, item(UnfitField.ITEM, ((ListValue) contents).items().get(i), component, admitted));
      }
    }
    return array;
  }

  private Object container(Value stored, Items written, JavaType declared, Home home) {
    Value rule = stored instanceof DictValue dict ? dict.get(RULE) : null;
    Object container = home == null ? empty(written, rule, declared)
        : home.isCommon ? emptyLike(home.object, written, declared) : home.object;
    Items usual = JdkContainers.usualFor(declared.getRawClass(), written.isMap());
    if (home == null && written.freeze() == null && !declared.getRawClass().isInstance(container) && usual != null
        && rule == null && !(stored instanceof DictValue dict && idIn(dict) != null)) {
      container = empty(usual, null, declared); // the field is declared as another collection now
    }
    if (written.freeze() == null) {
      remember(stored, container);
    }
    ItemsToFill items = new ItemsToFill(container, null, itemsOf(stored, container, declared, bound), Map.of());
    if (written.freeze() == null) {
      fill(items);
      return container;
    } else if (!written.hashesWhenFrozen()) {
      items.finish();
      return written.freeze().apply(container);
    }
    Keyed.Frozen frozen = Keyed.Frozen.of(written, items);
    finishLater(frozen);
    return frozen.frozen();
  }

  private Object emptyLike(Object container, Items items, JavaType declared) {
    Object rule = items.rule().apply(container);
    return rule == null ? empty(items, null, declared) : items.make().apply(rule);
  }

  private Object empty(Items items, Value rule, JavaType declared) {
    Object own = rule != null ? part("comparator()", rule, ANY, COMPARATOR, null)
        : items.name().startsWith("java.util.Enum")
        ? (items.isMap() ? Bounds.keyType(declared) : Bounds.itemType(declared)).getRawClass() : null;
    if (own instanceof Class<?> ofKeys) {
      Bounds.require(Bounds.ofKeys(bound), ofKeys);
    }
    try {
      return items.make().apply(own);
    } catch (RuntimeException lacksRule) {
      throw new UnfitField("has stored the items of a " + items.name() + " that the factory no longer makes; make it "
          + "there again");
    }
  }

  /** Returns the items; of a map: a key, its value, and so on. */
  private List<Object> itemsOf(Value stored, Object container, JavaType declared, JavaType admitted) {
    boolean isMap = container instanceof Map;
    Value contents = stored instanceof DictValue dict && dict.get(isMap ? ENTRIES : ITEMS) != null
        ? dict.get(isMap ? ENTRIES : ITEMS) : stored;
    List<Object> items = new ArrayList<>();
    JavaType ofKeys = Bounds.ofKeys(admitted);
    JavaType ofItems = Bounds.ofItems(admitted);
    JavaType item = Bounds.itemType(declared);
    if (contents instanceof ListValue list && (!isMap || contents != stored)) {
      for (Value each : list.items()) {
        if (isMap) {
          items.add(item("keySet()", ((ListValue) each).items().get(0), Bounds.keyType(declared), ofKeys));
        }
        items.add(item(UnfitField.ITEM, isMap ? ((ListValue) each).items().get(1) : each, item, ofItems));
      }
    } else if (isMap && contents instanceof DictValue entries && entries.get(ITEMS) == null
        && entries.get(CLASS) == null) {
      entries.entries().forEach((key, value) -> {
        items.add(item("keySet()", key, Bounds.keyType(declared), ofKeys));
        items.add(item(UnfitField.ITEM, value, item, ofItems));
      });
    } else {
      throw unfit(declared, stored);
    }
    return items;
  }

  private void fill(ItemsToFill items) {
    if (items.container() instanceof List) {
      items.finish();
    } else {
      items.fillForNow();
      finishLater(items);
    }
  }

  // ---------------------------------------------------------------- fields

  /** Its constructor has accepted these components once. It may not today, as when it compares one with the clock. */
  private Object record(DictValue stored, ObjectLayout layout) {
    Set<String> used = new HashSet<>();
    List<Value> values = layout.slots.stream().map(slot -> storedField(stored, slot, used)).toList();
    Supplier<Object[]> components = () -> IntStream.range(0, values.size()).mapToObj(place ->
        values.get(place) == null ? NestedConstructors.zero(layout.slots.get(place).field.getType())
            : field(layout.slots.get(place), values.get(place), null)).toArray();
    Object record = JdkAccess.IS_OPEN ? remember(stored, NestedConstructors.bare(layout.type))
        : nested.constructRecord(layout, components.get());
    keepUnknown(record, layout, stored, used);
    IntStream.range(0, values.size()).filter(place -> values.get(place) == null)
        .forEach(place -> changes.lacks(layout.slots.get(place), null));
    if (JdkAccess.IS_OPEN) {
      nowOrLater(stored, () -> nested.fillRecord(record, layout, components.get(), values));
    }
    return record;
  }

  private void nowOrLater(DictValue stored, Runnable fill) {
    if (memory.deep.contains(idIn(stored))) {
      deep.add(fill);
    } else {
      fill.run();
    }
  }

  private Object object(Value given, ObjectLayout layout, Home home) {
    DictValue stored = given instanceof DictValue dict && (layout.base == null || dict.get(ITEMS) != null
        || dict.get(ENTRIES) != null) ? dict : DictValue.of(); // else the field had a plain collection
    if (layout.base == null && (stored.get(ITEMS) != null || stored.get(ENTRIES) != null)) {
      throw new UnfitField("is a " + layout.name() + " now, which cannot take the stored items" + KEEP_TYPE);
    }
    Set<String> used = new HashSet<>();
    Map<Slot, Value> fields = new LinkedHashMap<>();
    for (Slot slot : layout.slots) {
      Set<String> names = new HashSet<>();
      Value value = storedField(stored, slot, names);
      if (value != null && (slot.isStored || slot.isDependency && StoredProxies.areIn(value)
          || value instanceof DictValue reference && (reference.get(GIVEN) != null || reference.get(STATIC) != null
              || home == null && reference.get(SAME) != null))) {
        fields.put(slot, value);
        used.addAll(names);
      }
    }
    Map<String, Home> children = home != null ? home.children : new HashMap<>();
    Object ofFactory = home == null ? null : home.object;
    Object object = remember(given, home != null ? inPlace(home, layout) : nested(layout, fields, children));
    keepUnknown(object, layout, stored, used);
    if (fields.size() < layout.slots.size()) {
      layout.slots.stream().filter(slot -> !fields.containsKey(slot) && (home == null
              || !home.given.containsKey(slot.name) && !home.beanLists.containsKey(slot.name)))
          .forEach(slot -> changes.lacks(slot, slot.get(object)));
    }
    JavaType admitted = bound.isContainerType() ? bound : ANY;
    nowOrLater(stored, () -> {
      Map<Slot, Object> values = new LinkedHashMap<>();
      fields.forEach((slot, value) -> {
        values.put(slot, field(slot, value, children.get(slot.name)));
        if (home != null) {
          settings.compare(home, slot, slot.get(object), values.get(slot));
        }
        slot.set(object, values.get(slot));
      });
      if (layout.base != null) {
        fill(new ItemsToFill(object, layout, itemsOf(given, object, layout.itemTypes, admitted), values));
      } else if (layout.tableKind.isRebuilt()) {
        finishLater(new Keyed.Table(object, layout));
      }
    });
    if (home != null && object != ofFactory && !memory.deep.contains(idIn(stored))
        && !memory.unknown.containsKey(object) && fields.values().stream().noneMatch(FieldReader::hasReferences)
        && SameData.in(ofFactory, object, layouts)) {
      home.object = ofFactory; // code may compare it with a constant
      return ofFactory;
    }
    return object;
  }

  private static boolean hasReferences(Value stored) {
    return stored instanceof ListValue list ? list.items().stream().anyMatch(FieldReader::hasReferences)
        : stored instanceof DictValue dict && (dict.get(ID) != null || dict.get(SAME) != null
            || dict.entries().values().stream().anyMatch(FieldReader::hasReferences));
  }

  /** A configuration that the factory was given is not the object's own to overwrite, so it gets a copy of that. */
  private Object inPlace(Home home, ObjectLayout layout) {
    if (home != made.root && (home.isCommon || layout.looksImmutable() && !home.isTarget)) {
      Object copy = NestedConstructors.bare(layout.type);
      layout.slots.forEach(slot -> slot.set(copy, slot.get(home.object)));
      home.object = copy;
    }
    return home.object;
  }

  /** @param children gets the collections of the constructor that are to be filled */
  private Object nested(ObjectLayout layout, Map<Slot, Value> fields, Map<String, Home> children) {
    List<Slot> ofConstructor = layout.slots.stream().filter(slot -> !fields.containsKey(slot)
        ? slot.isStored && !slot.holdsAddresses
        : fields.get(slot) instanceof DictValue dict && dict.get(MADE) != null && !homes.containsKey(idIn(dict)))
        .toList();
    Object object = nested.make(layout, fields.keySet(), ofConstructor,
        slot -> fields.containsKey(slot) ? field(slot, fields.get(slot), null) : null);
    for (Slot slot : ofConstructor) {
      Object own = slot.get(object);
      if (own != null && fields.containsKey(slot)) {
        children.put(slot.name, new Home(own, layouts.of(own.getClass())));
        bind(fields.get(slot), children.get(slot.name));
      }
    }
    return object;
  }

  private void keepUnknown(Object object, ObjectLayout layout, DictValue stored, Set<String> used) {
    stored.entries().forEach((key, value) -> {
      String name = ((StringValue) key).value();
      if (!name.startsWith("@") && !used.contains(name) && changes.keeps(layout, name, value)) {
        memory.unknown.computeIfAbsent(object, first -> new LinkedHashMap<>()).put(name, value);
      }
    });
  }
}
