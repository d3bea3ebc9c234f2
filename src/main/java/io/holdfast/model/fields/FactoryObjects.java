package io.holdfast.model.fields;

import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.fields.FieldLayout.Items;
import io.holdfast.model.fields.FieldLayout.OfArray;
import io.holdfast.model.fields.FieldLayout.Refused;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.text.Collator;
import java.text.Format;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What a factory has made, before any call or stored state has changed it. */
final class FactoryObjects {
  /** Deeper objects are restored as copies, so that a long chain needs no deep recursion. */
  private static final int DEEPEST_HOME = 16;
  private static final int LONGEST_PATH = 400;
  private static final Home OF_BEAN = new Home(null, null);

  /** An object that is restored in place for as long as it stays in its field. */
  static final class Home {
    Object object; // replaced by a copy if the original may be shared with other code
    final FieldLayout layout;
    /** By the names of fields. The part of a holder has the empty name. */
    final Map<String, Home> children = new LinkedHashMap<>();
    /** The functions and monitors in its fields. */
    final Map<String, Object> given = new HashMap<>();
    /** By their names: how its fields of addresses began. */
    final Map<String, UnstoredFields.Start> starts = new HashMap<>();
    /** By their names: what the fields held that are not stored; null where that was too much. */
    final Map<String, List<Object>> data = new HashMap<>();
    /** Its collections of beans, each of which is a dependency until a call changes it. */
    final Map<String, Object> beanLists = new HashMap<>();
    /** Its data in the state that is being restored. Null unless the factory has supplied a bean. */
    Value stored;
    String path;
    /** Whether other instances have this very object, so that a restore must leave it as it is. */
    boolean isCommon;
    /** Whether a proxy passes its calls to this very object, so that no copy can replace it. */
    boolean isTarget;

    Home(Object object, FieldLayout layout) {
      this.object = object;
      this.layout = layout;
    }
  }

  /**
   * An object to look at.
   *
   * @param parent null unless only fields lead to it from the root
   * @param holder the nearest field of the user's classes that leads to it; null for none
   * @param isDeclared whether a field that leads to it is declared as state
   */
  private record Visit(Object object, String path, Home parent, String name, int depth, Slot holder,
      boolean isDeclared) {
    Visit ofPart(Object part, String itsPath, Home home) {
      return new Visit(part, itsPath, home, "", home == null ? 0 : depth + 1, holder, isDeclared);
    }
  }

  /** A collection of addresses or beans, which is a dependency until a call changes it. */
  private record AddressList(String path, UnstoredFields.Start start) {
  }

  /** A bean that is not stored, with an undeclared field that leads to it. */
  record UsedBean(Slot holder, Object bean) {
  }

  final Home root;
  boolean hasBeans;
  /** The undeclared fields that lead to an object which the factory has not made for this instance alone. */
  final Map<Slot, Object> handed = new LinkedHashMap<>(2);
  /** Those that have not been checked for data yet. */
  final List<UsedBean> usedBeans = new ArrayList<>(0);
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));
  private final Set<Object> filled = Collections.newSetFromMap(new IdentityHashMap<>(4));
  private final FieldLayouts layouts;
  final ContainerBeans beans;
  private final Map<Object, String> paths = new IdentityHashMap<>(2); // of what is never stored
  private final Map<String, Object> byPath = new HashMap<>();
  private final Map<Object, AddressList> addressLists = new IdentityHashMap<>(2);
  private final Set<Object> listedAddresses = Collections.newSetFromMap(new IdentityHashMap<>(2));
  private final Set<String> leftOut = new TreeSet<>();

  /** @param state what the instance is about to get; null for nothing */
  FactoryObjects(Object instance, FieldLayouts layouts, Map<String, Object> ofContainer, DictValue state) {
    this.layouts = layouts;
    beans = new ContainerBeans(ofContainer, instance, state);
    Home above = new Home(null, null);
    List<Visit> unstored = new ArrayList<>();
    Deque<Visit> inFields = new ArrayDeque<>(List.of(new Visit(instance, "", above, "", 0, null, false)));
    Deque<Visit> inItems = new ArrayDeque<>(); // later, so that an object with a field of its own gets a home
    while (!inFields.isEmpty() || !inItems.isEmpty()) {
      Visit next = inFields.isEmpty() ? inItems.poll() : inFields.poll();
      FieldLayout layout = next.object == null ? null
          : layouts.isAdvised(next.object) ? SpringProxies.LAYOUT : layouts.of(next.object.getClass());
      if (layout instanceof Given || layout != null && next.object.getClass() == Object.class
          || beans.include(next.object) && !isStoredBean(next)) {
        give(next);
        if (next.holder != null && (beans.include(next.object) || SpringProxies.include(next.object))) {
          usedBeans.add(new UsedBean(next.holder, next.object));
        }
      } else if (layout != null && !(layout instanceof Scalar) && seen.add(next.object)) {
        look(noteIfHanded(next), layout, visit -> (visit.parent == null ? inItems : inFields).add(visit),
            unstored::add);
      }
    }
    unstored.stream().filter(visit -> !seen.contains(visit.object)).forEach(this::give);
    root = above.children.get("");
    if (root != null) {
      noteData(root);
    }
  }

  /** A bean is state if the deployment says so. If a stored state has its data, the deployment has to say it. */
  private boolean isStoredBean(Visit bean) {
    hasBeans = true;
    return bean.holder != null && bean.holder.isState && bean.parent != null && bean.holder.name.equals(bean.name)
        || bean.parent != null && beans.storedIn(bean.parent, bean.name) != null || beans.isReferredInto(bean.path);
  }

  /** The parts of such an object need no declaration of their own. */
  private Visit noteIfHanded(Visit visit) {
    if (visit.holder == null || visit.isDeclared || !layouts.handed.include(visit.object)
        && !beans.include(visit.object) && !(visit.parent != null && layouts.common.mayChangeAt(visit.path))) {
      return visit;
    }
    handed.putIfAbsent(visit.holder, visit.object);
    return new Visit(visit.object, visit.path, visit.parent, visit.name, visit.depth, visit.holder, true);
  }

  private void noteData(Home home) {
    if (home.layout instanceof ObjectLayout layout) {
      for (Slot slot : layout.slots) {
        Object value = slot.get(home.object);
        if (UnstoredFields.isWatched(slot)
            && (!slot.isStored || value instanceof Format || value instanceof Collator)) {
          home.data.put(slot.name, UnstoredFields.dataOf(value, layouts, this));
        }
      }
    }
    home.children.values().forEach(this::noteData);
  }

  /** Notes it if it is a bean that a call has looked up, and has put into the state. */
  void noteIfLookedUp(Slot holder, Object object) {
    if (!paths.containsKey(object) && !seen.contains(object) && beans.include(object)) {
      usedBeans.add(new UsedBean(holder, object));
    }
  }

  /** Whether the factory has made it, and it is stored. */
  boolean isInState(Object object) {
    return seen.contains(object);
  }

  /** Whether a restore gives this very object its data. */
  boolean isFilled(Object object) {
    return filled.contains(object);
  }

  /** Whether it is a dependency that each instance gets from the factory or the container. */
  boolean isGiven(Object object) {
    return !seen.contains(object) && (paths.containsKey(object) || beans.include(object));
  }

  boolean isBean(Object object) {
    return beans.include(object);
  }

  /** For an object in a field that is not stored: whether it belongs to the application, and not to the instance. */
  boolean isDependency(Object object) {
    return layouts.handed.include(object) || beans.include(object);
  }

  private void give(Visit visit) {
    if (visit.parent != null) {
      if (visit.object == null || !Dependencies.isHandle(visit.object.getClass())) {
        leftOut.add(visit.path);
      }
      visit.parent.given.put(visit.name, visit.object);
    }
    if (visit.object != null && visit.path.length() <= LONGEST_PATH
        && !(layouts.of(visit.object.getClass()) instanceof Scalar)) {
      if (visit.parent != null || !listedAddresses.contains(visit.object)) {
        paths.putIfAbsent(visit.object, visit.path);
      }
      byPath.put(visit.path, visit.object);
    }
  }

  private void look(Visit visit, FieldLayout layout, Consumer<Visit> stored, Consumer<Visit> unstored) {
    Object object = visit.object;
    Home home = visit.parent == null || !canFill(object, layout) || visit.depth > DEEPEST_HOME ? null
        : new Home(object, layout);
    if (home != null) {
      visit.parent.children.put(visit.name, home);
      home.stored = beans.storedIn(visit.parent, visit.name);
      home.path = visit.path;
      home.isTarget = visit.parent.layout == SpringProxies.LAYOUT;
      if (layout == SpringProxies.LAYOUT) { // a state in which it was a dependency may refer to it
        byPath.put(visit.path, object);
      }
      if (!(layout instanceof Holding holding) || holding.fill() != null) {
        filled.add(object);
      }
      // A restore that is going to be refused must not overwrite what the factory was handed.
      home.isCommon = visit.parent.isCommon || visit.depth > 0 && layouts.common.isAt(visit.path)
          || handed.containsKey(visit.holder);
    }
    String path = visit.path.length() > LONGEST_PATH ? visit.path : visit.path.isEmpty() ? "" : visit.path + ".";
    if (layout instanceof Holding holding && holding.sharesPart()) {
      stored.accept(visit.ofPart(partOf(object, holding), visit.path, home));
    } else if (layout instanceof ObjectLayout fields) {
      for (Slot slot : fields.slots) {
        Object value = slot.get(object);
        if (home != null && slot.holdsAddresses) {
          home.starts.put(slot.name, UnstoredFields.withContents(value));
        }
        if (slot.holdsAddresses && value != null && !StoredAddresses.include(value)) {
          byPath.put(path + slot.name, value);
          addressLists.putIfAbsent(value, new AddressList(path + slot.name, UnstoredFields.withContents(value)));
          listedAddresses.addAll(UnstoredFields.itemsOf(value));
        } else if (home != null && slot.isStored && beans.fill(value)) {
          home.beanLists.put(slot.name, value);
          byPath.put(path + slot.name, value);
          addressLists.putIfAbsent(value, new AddressList(path + slot.name, UnstoredFields.withContents(value)));
        }
        boolean isConfiguration = slot.holdsAddresses || home != null && home.beanLists.containsKey(slot.name);
        (slot.isStored ? stored : unstored).accept(new Visit(value,
            path.length() > LONGEST_PATH ? path : path + slot.name, home, slot.name, visit.depth + 1,
            slot.isOfLibrary && visit.holder != null ? visit.holder : slot,
            visit.isDeclared || slot.isState || isConfiguration));
      }
    }
    Items items = layout instanceof ObjectLayout fields ? fields.base : layout instanceof Items own ? own : null;
    if (items != null && SortedParts.orderOf(object) != null) {
      unstored.accept(visit.ofPart(SortedParts.orderOf(object), path + "comparator()", null));
    }
    if (layout instanceof Items && object instanceof Map<?, ?> map) {
      map.forEach((key, item) -> stored.accept(visit.ofPart(item, visit.path + "[" + keyText(key) + "]", null)));
    } else if (layout instanceof Items || layout instanceof OfArray && object instanceof Object[]) {
      int place = 0;
      for (Object item : object instanceof Object[] array ? Arrays.asList(array) : (Collection<?>) object) {
        stored.accept(visit.ofPart(item, visit.path + "[" + place++ + "]", null));
      }
    }
  }

  static Object partOf(Object holder, Holding layout) {
    try {
      return layout.part().apply(holder);
    } catch (UnfitField hidden) {
      return null; // the writer says so, with the path
    }
  }

  /** Items under other keys get a path that is too long to count. */
  private String keyText(Object key) {
    return key != null && layouts.of(key.getClass()) instanceof Scalar scalar ? scalar.write().apply(key).toString()
        : "?".repeat(LONGEST_PATH);
  }

  private boolean canFill(Object object, FieldLayout layout) {
    return layouts.constants.ownName(object) == null && !(layout instanceof Refused)
        && !(layout instanceof Items items && items.freeze() != null)
        && !(layout instanceof Holding holding && holding.fill() == null && !holding.sharesPart())
        && !(object instanceof Record);
  }

  /** Where the factory has put this dependency or function; null if it has not. */
  String pathOf(Object object) {
    AddressList list = addressLists.isEmpty() ? null : addressLists.get(object);
    String path = list != null && UnstoredFields.hasSameAddresses(list.start, object) ? list.path : paths.get(object);
    return path != null ? path : beans.pathOf(object);
  }

  /** Whether the field still has the collection of beans that the factory has put there, with the same items. */
  boolean hasBeanList(Home home, String name, Object value) {
    return !home.beanLists.isEmpty() && value != null && home.beanLists.get(name) == value && pathOf(value) != null;
  }

  /**
   * What a writer finds in a place; null for nothing that could be filled. An object that has replaced a bean is marked
   * like one that has replaced data, or a reader would take it for the data of that bean.
   */
  Home childOf(Home home, String name) {
    Home child = home == null ? null : home.children.get(name);
    return child == null && home != null && beans.include(home.given.get(name)) ? OF_BEAN : child;
  }

  /** Returns null if the factory has put nothing there. */
  Object at(String path) {
    return byPath.getOrDefault(path, beans.at(path));
  }

  /** The paths of the fields that are not stored. */
  Set<String> leftOut() {
    return leftOut;
  }
}
