package io.holdfast.model.fields;

import io.holdfast.model.fields.ObjectLayout.Slot;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The fields that may come back different, each with the declaration that would settle it. They are collected, so that
 * one refusal names them all.
 */
final class FieldDoubts {
  private static final int MOST = 50;

  private final Class<?> root;
  private final Map<String, String> byField = new LinkedHashMap<>(2);

  FieldDoubts(Class<?> root) {
    this.root = root;
  }

  /** @param why follows the name of the field, and has {@code (NAME)} where a declaration names it */
  void add(Field field, String why) {
    add(FieldChoice.nameOf(field, root), why);
  }

  /** @param slot null for the instance itself */
  void add(Slot slot, String why) {
    add(slot == null ? FieldChoice.INSTANCE : FieldChoice.nameOf(slot.field, root), why);
  }

  void add(String name, String why) {
    if (byField.size() < MOST && !byField.containsKey(name)) {
      byField.put(name, (name.equals(FieldChoice.INSTANCE) ? "it " : "its field " + name + " ")
          + why.replace("(NAME)", "(\"" + name + "\")"));
    }
  }

  /** A fault that no declaration but leaving the field out would settle. */
  void add(UnfitField fault) {
    byField.putIfAbsent(fault.path(), fault.getMessage());
  }

  void addAll(FieldDoubts more) {
    more.byField.forEach(byField::putIfAbsent);
  }

  boolean isEmpty() {
    return byField.isEmpty();
  }

  /** Throws {@link UnfitField} if there are any. */
  void refuse() {
    if (!byField.isEmpty()) {
      String all = String.join(". Also, ", byField.values());
      byField.clear();
      throw UnfitField.saying(all);
    }
  }
}
