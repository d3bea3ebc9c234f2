package io.holdfast.model.fields;

import io.holdfast.model.fields.LibraryTables.Kind;
import io.holdfast.model.fields.ObjectLayout.Slot;
import java.math.MathContext;
import java.util.Currency;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The objects around a place in a state whose fields may depend on the hash codes of what they hold. A writer asks it
 * about each object whose hash code differs in the next JVM.
 *
 * @param fixed a set or map with a table that no restore can rebuild; null for none. Such an object is refused there
 * @param suspect an object that only seems to keep hash codes; null for none. The author has to say whether it does
 * @param rebuilt the nearest table that a restore rebuilds, with the nodes of its package; null for none
 */
record TableContext(ObjectLayout fixed, ObjectLayout suspect, ObjectLayout rebuilt) {
  static final TableContext NONE = new TableContext(null, null, null);
  private static final Pattern HASH_FIELD =
      Pattern.compile("(?i)_?(cached|memoized|precomputed)?_?hash_?(code|value|cache)?");

  /** Whether a class looks like a hash table of another kind, or caches its own hash code. */
  static boolean seemsToKeepCodes(ObjectLayout layout) {
    boolean holdsJdkTable = layout.base != null || layout.slots.stream().anyMatch(slot -> slot.type.isMapLikeType());
    return layout.slots.stream().anyMatch(TableContext::isCachedHash)
        || layout.type.getSimpleName().contains("Hash") && !holdsJdkTable
            && (Iterable.class.isAssignableFrom(layout.type) || Map.class.isAssignableFrom(layout.type)
                || layout.slots.stream().anyMatch(slot -> slot.field.getType() == Object[].class));
  }

  /** Returns what is around the fields of such an object. */
  TableContext inside(ObjectLayout layout) {
    if (layout.tableKind == Kind.FIXED) {
      boolean isKeyed = Map.class.isAssignableFrom(layout.type) || Set.class.isAssignableFrom(layout.type);
      return new TableContext(isKeyed ? layout : fixed, isKeyed || layout.keepsHashCodes ? layout : suspect, null);
    } else if (layout.tableKind != Kind.NONE) {
      return new TableContext(fixed, suspect, layout);
    }
    return layout.keepsHashCodes && (rebuilt == null || !isOfVendor(layout, rebuilt))
        ? new TableContext(fixed, layout, rebuilt) : this;
  }

  /** A table inherits its nodes, so they are in the package of one of its superclasses. */
  private static boolean isOfVendor(ObjectLayout node, ObjectLayout table) {
    return table.slots.stream()
        .anyMatch(slot -> slot.field.getDeclaringClass().getPackageName().equals(node.type.getPackageName()));
  }

  void checkScalar(Object scalar, FieldDoubts doubts) {
    if (scalar instanceof Enum) {
      check(doubts);
    } else if (scalar instanceof Currency || scalar instanceof Class || scalar instanceof Pattern
        || scalar instanceof MathContext) {
      doubt(doubts);
    }
  }

  /** The nodes of a table have no hash code of their own, but are not its keys. */
  void checkObject(ObjectLayout layout, FieldDoubts doubts) {
    ObjectLayout around = fixed != null ? fixed : suspect;
    if (around != null && layout.hashesByIdentity
        && !layout.type.getPackageName().equals(around.type.getPackageName())) {
      check(doubts);
    }
  }

  /** The place holds an object that hashes by its identity. */
  void check(FieldDoubts doubts) {
    if (fixed != null) {
      throw new UnfitField("is inside a " + fixed.name() + ", and has a hash code that differs in the next JVM; use "
          + "a collection of the JDK, or mark the field transient if it is a cache");
    }
    doubt(doubts);
  }

  private void doubt(FieldDoubts doubts) {
    if (suspect == null || suspect.slots.stream().anyMatch(slot -> slot.isState || slot.isRebuilt)) {
      return;
    }
    Slot cache = suspect.slots.stream().filter(TableContext::isCachedHash).findFirst().orElse(null);
    if (cache != null) {
      doubts.add(cache, "seems to keep the hash code of an enum, or of another object whose hash code differs in the "
          + "next JVM; compute it each time, or declare storing(NAME) if it depends on no such object");
    } else {
      doubts.add(suspect.slots.stream().filter(slot -> slot.isStored).findFirst().orElseThrow(), "seems to be part of "
          + "a hash table, and holds an enum or another object whose hash code differs in the next JVM; use a "
          + "collection of the JDK, or declare storing(NAME) if no such object is a key");
    }
  }

  private static boolean isCachedHash(Slot slot) {
    return slot.isStored && slot.field.getType() == int.class && HASH_FIELD.matcher(slot.field.getName()).matches();
  }
}
