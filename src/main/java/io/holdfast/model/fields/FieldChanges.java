package io.holdfast.model.fields;

import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.fields.FieldLayout.Given;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * How the fields of a stored state differ from those of the classes. A field that is gone beside one that is new may
 * have been renamed or moved, and its successor would then start afresh.
 */
final class FieldChanges {
  private final FieldLayouts layouts;
  private final Set<String> unknown = new TreeSet<>();
  private final Set<String> gone = new TreeSet<>(); // those that no class has in any form, as a declaration names them
  private final Set<Slot> added = new LinkedHashSet<>(2);

  FieldChanges(FieldLayouts layouts) {
    this.layouts = layouts;
  }

  /** The state has a field that this class does not read. Returns whether it stays in the state. */
  boolean keeps(ObjectLayout owner, String name, Value stored) {
    String full = owner.type.getSimpleName() + "." + name;
    String declared = owner.type == layouts.root ? name : full;
    Set<String> retired = layouts.choice.named(Declaration.RETIRED);
    if (retired.contains(full) || retired.contains(declared)) {
      return false;
    } else if (!(stored instanceof DictValue renamed && renamed.get(StateKeys.NOW) != null)) {
      unknown.add(full);
      if (owner.slots.stream().noneMatch(slot -> slot.name.equals(name))) {
        gone.add(declared);
      }
    }
    return true;
  }

  /** The state lacks this field, which has that value from the factory or a constructor. */
  void lacks(Slot slot, Object value) {
    if (slot.isStored && !slot.holdsAddresses && (value == null || !(layouts.of(value.getClass()) instanceof Given))) {
      added.add(slot);
    }
  }

  /** Returns the stored fields that are kept and not read, each with its class. */
  Set<String> check() {
    if (!added.isEmpty()) {
      String news = added.stream().map(slot -> FieldChoice.nameOf(slot.field, layouts.root))
          .collect(Collectors.joining(", "));
      gone.forEach(name -> layouts.doubts.add(name, "is stored, but the class no longer has it, and has the new "
          + (added.size() == 1 ? "field " : "fields ") + news + "; mark its successor @Formerly(\""
          + name.substring(name.lastIndexOf('.') + 1) + "\"), or declare retired(NAME) to delete the stored value"));
    }
    return unknown;
  }
}
