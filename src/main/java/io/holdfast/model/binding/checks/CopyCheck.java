package io.holdfast.model.binding.checks;

import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ClassFields.OneField;
import io.holdfast.model.binding.LazyEntities;
import io.holdfast.model.binding.PairConversion;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.Value;
import io.vertx.core.buffer.Buffer;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Compares an object with the copy that was read from its value, and lists what the copy lacks. It goes by fields,
 * because {@code equals} is often missing, and ignores comparators. Messages name fields and classes, never data.
 */
@ApiStatus.Internal
public final class CopyCheck extends DeepComparison {
  public enum Kind {
    DATA,
    /** It comes back as the declared class, without what its own adds. */
    SUBCLASS,
    /** In a field that is transient, or that an annotation leaves out. */
    MARKED,
    /** The items are all there, but the collection will behave differently: see {@link CollectionRules}. */
    RULE,
    /** As {@link #RULE}, and the items are in another order already. */
    ORDER
  }

  /** @param fingerprint of what is lost, to tell whether it has changed */
  public record Loss(Kind kind, String what, int fingerprint) {
  }

  private final CopyCheck whole; // this, unless this is a trial
  private final boolean callsReaders; // to recognise caches. Outside a state, such a method may have any effect
  private final ResultLimit limit = ResultLimit.current();
  private Set<Loss> found = Set.of();
  private boolean widens;
  private String split;
  private boolean hasSkipped; // an object that it cannot compare, and takes for no data

  private CopyCheck(CopyCheck outer, boolean callsReaders) {
    super(outer);
    whole = outer == null ? this : outer.whole;
    this.callsReaders = callsReaders;
  }

  public static CopyCheck between(Object original, Object copy) {
    CopyCheck check = new CopyCheck(null, true);
    try {
      check.compare(original, copy, null);
    } catch (RuntimeException | StackOverflowError e) { // it calls equals() and hashCode() of users
      check.add(Kind.DATA, null, "cannot be compared with its copy, because that throws " + e.getClass().getName()
          + ". Correct its equals() and hashCode(), or use records", null);
    }
    return check;
  }

  /** Returns true if the two differ at most in the rules of their collections, as a defensive copy may. */
  public static boolean hasSameData(Object original, Object copy) {
    return new CopyCheck(null, false).trial(original, copy).found.stream()
        .allMatch(loss -> loss.kind() == Kind.RULE || loss.kind() == Kind.ORDER);
  }

  public Set<Loss> losses() {
    return found;
  }

  /** Returns true if all data was compared and is in the copy. A collection may still behave differently. */
  public boolean provesAllData() {
    return !hasSkipped && found.stream().allMatch(loss -> loss.kind() == Kind.RULE);
  }

  /** Returns true if a number came back with its value but of another class, as an Integer does in an Object. */
  public boolean widens() {
    return widens;
  }

  private void add(Kind kind, OneField where, String what, Object lost) {
    found = found.isEmpty() ? new LinkedHashSet<>() : found;
    found.add(new Loss(kind, (where == null ? "it" : where) + " " + what, ObjectContents.fingerprint(lost)));
  }

  private void compare(Object was, Object is, OneField where) {
    limit.add(ResultLimit.ENTRY);
    if (was == is) {
      return;
    } else if (was == null || is == null) {
      if (was != null || !Optional.empty().equals(is) && is != Value.none()) {
        differs(was, where);
      }
    } else if (was instanceof String || was instanceof Long || was instanceof Integer || was instanceof Double) {
      if (!was.equals(is)) {
        compareObjects(was, is, where);
      }
    } else if (was instanceof Record && was.getClass() == is.getClass() && !(was instanceof Value)) {
      if (!ClassFields.isFlat(was.getClass()) || !was.equals(is)) {
        compareFields(was, is);
      }
    } else if (was instanceof Map<?, ?> map && is instanceof Map<?, ?> other) {
      compareRules(was, is, where);
      if (!map.isEmpty() || !other.isEmpty()) {
        compareUnordered(map.entrySet(), other.entrySet(), true, where);
      }
    } else if (was instanceof Collection<?> items && is instanceof Collection<?> others) {
      compareRules(was, is, where);
      if (!(is instanceof ArrayList) && is instanceof Set) { // a class is tested faster than an interface
        compareUnordered(items, others, false, where);
      } else {
        compareInOrder(items, others, where);
      }
    } else {
      compareObjects(was, is, where);
    }
  }

  private void compareObjects(Object was, Object is, OneField where) {
    Class<?> type = was.getClass();
    if (was instanceof Value || was instanceof Buffer && is instanceof Buffer) {
      if (!was.equals(is)) {
        differs(was, where);
      }
    } else if (ReferenceHandler.behind(was) != null && ReferenceHandler.behind(is) != null) {
      if (!ReferenceHandler.behind(was).knownReference().name()
          .equals(ReferenceHandler.behind(is).knownReference().name())) {
        differs(was, where);
      }
    } else if (type.isArray() && is.getClass().isArray()) {
      if (!type.getComponentType().isPrimitive() || !Objects.deepEquals(was, is)) {
        compareInOrder(ObjectContents.ofArray(was), ObjectContents.ofArray(is), where);
      }
    } else if (was instanceof Iterable<?> items && is instanceof Iterable<?> others && is.getClass().isSynthetic()) {
      compareInOrder(ObjectContents.listOf(items), ObjectContents.listOf(others), where); // declared as an Iterable
    } else if (was instanceof Map.Entry<?, ?> pair && is instanceof Map.Entry<?, ?> other
        && PairConversion.converts(is.getClass(), true)) {
      compare(pair.getKey(), other.getKey(), where);
      compare(pair.getValue(), other.getValue(), where);
    } else if (type != is.getClass()) {
      compareAcrossClasses(was, is, where);
    } else if (ObjectContents.isHolder(was)) {
      compare(ObjectContents.of(was), ObjectContents.of(is), where);
    } else if (RemoteTypes.isOfJdk(type) || was instanceof Enum) {
      if (!was.equals(is) && ObjectContents.hasEquals(type)) { // a lock or a formatter has none, and is no data
        differs(was, where);
      } else if (type != Object.class && !was.equals(is)) {
        whole.hasSkipped = true;
      }
    } else {
      noteIfSplit(was, is, where);
      if (isNew(was, is)) {
        compareFields(was, is);
      }
    }
  }

  private void noteIfSplit(Object was, Object is, OneField where) {
    Object earlier = split != null ? null : copyOf(was);
    if (earlier != null && earlier != is && ClassFields.of(was.getClass()).stream()
        .anyMatch(each -> !each.isMarked() && !Modifier.isFinal(each.field().getModifiers()))) {
      split = (where == null ? "it" : where) + " holds a " + was.getClass().getName();
    }
  }

  /** Names a place whose mutable object is also in another, so that the copy has two; null if there is none. */
  public String split() {
    return split;
  }

  private void compareAcrossClasses(Object was, Object is, OneField where) {
    if (isWhole(was) && isWhole(is) && ((Number) was).longValue() == ((Number) is).longValue()
        || was instanceof Float number && is.equals(number.doubleValue())) {
      widens = true;
    } else if (LazyEntities.unwrap(was) != was) {
      compare(LazyEntities.unwrap(was), is, where);
    } else {
      Kind kind = is.getClass().isInstance(was) ? Kind.SUBCLASS : Kind.DATA;
      add(kind, where, "holds a " + was.getClass().getName() + ", which would come back as a "
          + is.getClass().getName() + ". Declare the exact class, or a sealed interface of records", was);
    }
  }

  private static boolean isWhole(Object number) {
    return number instanceof Long || number instanceof Integer || number instanceof Short || number instanceof Byte;
  }

  private void differs(Object was, OneField where) {
    add(Kind.DATA, where, "would come back changed. Constructors, getters, setters and Jackson's annotations must "
        + "leave it as it is", was);
  }

  // ---------------------------------------------------------------- collections

  private void compareRules(Object was, Object is, OneField where) {
    if (CollectionRules.hasNone(was, is)) {
      return;
    }
    String rule = CollectionRules.lost(was, is);
    if (rule != null) {
      add(CollectionRules.changesOrder(was, is) ? Kind.ORDER : Kind.RULE, where, "would come back without " + rule
          + ". Use a plain List, Set or Map, or let the record's constructor build the collection", null);
    } else if (was.getClass() == is.getClass() && CollectionRules.isExtended(was.getClass()) && isNew(was, is)) {
      compareFields(was, is);
    }
  }

  private void compareInOrder(Collection<?> was, Collection<?> is, OneField where) {
    boolean hasAll = pairInOrder(was, is, (one, other) -> {
      compare(one, other, where);
      return true;
    });
    if (!hasAll) {
      differs(was, where);
    }
  }

  /** Of a set's members or a map's entries. */
  private void compareUnordered(Collection<?> was, Collection<?> is, boolean isMap, OneField where) {
    if (was.size() != is.size()) {
      add(Kind.DATA, where, "has keys or members that would come back as one. Use text, numbers or records", was);
      return;
    }
    Object[] items = was.toArray();
    int lone = pairInAnyOrder(items, is.toArray(), item -> keyOf(item, isMap), (one, other) -> {
      Object key = keyOf(one, isMap);
      if (!Objects.equals(key, keyOf(other, isMap)) && !isSameKey(key, keyOf(other, isMap))) {
        return false;
      }
      compare(key, keyOf(other, isMap), where);
      if (isMap) {
        compare(((Map.Entry<?, ?>) one).getValue(), ((Map.Entry<?, ?>) other).getValue(), where);
      }
      return true;
    });
    if (lone >= 0) {
      add(Kind.DATA, where, "has a key or member that would come back changed. Declare its exact class, and make that "
          + "a record", keyOf(items[lone], isMap));
    }
  }

  private static Object keyOf(Object item, boolean isMap) {
    return isMap ? ((Map.Entry<?, ?>) item).getKey() : item;
  }

  /** A key that comes back as a wider number is no longer found. */
  private boolean isSameKey(Object was, Object is) {
    CopyCheck trial = trial(was, is);
    return !trial.widens && trial.found.stream().allMatch(loss -> loss.kind() == Kind.SUBCLASS);
  }

  // ---------------------------------------------------------------- fields

  private void compareFields(Object was, Object is) {
    for (OneField field : ClassFields.of(was.getClass())) {
      Object part = field.of(was);
      if (field.isWritten()) {
        if (part != null || field.of(is) == null || !readsAsCopy(field, was, is)) {
          compare(part, field.of(is), field);
        }
      } else if (part != field.of(is) && isTool(field, part, field.of(is))) {
        whole.hasSkipped = true;
      } else if (!isSame(part, field.of(is)) && !(callsReaders && isCache(field, was, is))) {
        add(field.isMarked() ? Kind.MARKED : Kind.DATA, field, field.isMarked()
            ? "is transient or ignored, so its value would be lost. Leave it unset, or remove the mark"
            : "would not come back the same. Give it a getter and a setter, or use a record; mark a cache transient",
            part);
      }
    }
  }

  /** A getter may give a default for null. */
  private boolean readsAsCopy(OneField field, Object was, Object is) {
    return !callsReaders || field.readers().stream().anyMatch(getter -> isSame(call(getter, was), field.of(is)));
  }

  /** An object of a library, such as a mapper or a logger, has caches of its own. */
  public static boolean isTool(OneField field, Object was, Object is) {
    if (was == null || is == null || was.getClass() != is.getClass() || was instanceof Map || was instanceof Iterable) {
      return false;
    }
    Class<?> type = was.getClass();
    return !RemoteTypes.isOfJdk(type) && !type.isArray() && !ObjectContents.hasEquals(type)
        && !vendor(type).equals(vendor(field.field().getDeclaringClass()));
  }

  private static List<String> vendor(Class<?> type) {
    List<String> parts = List.of(type.getPackageName().split("\\."));
    return parts.subList(0, Math.min(2, parts.size()));
  }

  private boolean isCache(OneField field, Object was, Object is) {
    Object part = field.of(was);
    if (field.isMarked() && !was.getClass().isRecord()) {
      boolean isLazy = (part == null || field.of(is) == null) && !Modifier.isFinal(field.field().getModifiers())
          && !ObjectContents.isScalar(field.field().getType());
      if (isLazy || part instanceof Map || was.equals(is)) {
        return true;
      }
    }
    // Twice, because a method that counts could reach the original's value by chance.
    for (int i = 0; i < 2; i++) {
      field.readers().forEach(reader -> call(reader, is));
      if (!isSame(part, field.of(is))) {
        return false;
      }
    }
    return true;
  }

  private static Object call(Method reader, Object owner) {
    try {
      return reader.invoke(owner);
    } catch (ReflectiveOperationException fillsNothing) {
      return null;
    }
  }

  private boolean isSame(Object was, Object is) {
    CopyCheck trial = trial(was, is);
    if (trial.found.isEmpty()) {
      accept(trial);
    }
    widens |= trial.widens;
    return trial.found.isEmpty();
  }

  private CopyCheck trial(Object was, Object is) {
    CopyCheck trial = new CopyCheck(this, callsReaders);
    trial.compare(was, is, null);
    return trial;
  }
}
