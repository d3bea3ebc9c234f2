package io.holdfast.actor.preflight;

import org.jetbrains.annotations.ApiStatus;

/** What new code does to one field, with the words of the report. In a complaint, %s stands for the field. */
@ApiStatus.Internal
public enum Effect {
  CHANGED("changes", ""),
  ADDED("is added", ""),
  RENAMED("is renamed", ""),
  /** It is gone, but the downgrade brings it back, so other fields have its content. */
  REPLACED("is replaced", ""),
  RESET("is reset", "the upgrade resets %s; return its stored value, too"),
  DROPPED("is dropped", "the upgrade drops %s, and no downgrade brings it back; keep it"),
  NO_UPGRADE("has no upgrade", "the entries %s have no upgrade. A migration marks them as converted, so an upgrade "
      + "that you add later does not reach them; add it now"),
  CONVERTED_AGAIN("is converted again", "the upgrade changes %s whichever version it is given, so it may convert a "
      + "value twice; let it check its version"),
  NEW_DEFAULT("gets another default", "the default of %s changes, and stored values that lack the field change with "
      + "it; keep the default until you have migrated, and no such call waits"),
  NAME_REUSED("reuses a former name", "%s reuses a former name, which stored values still have in its old meaning; "
      + "choose another name until you have migrated, and no such call waits"),
  SAME_NUMBER("keeps its number", "%s has a new name, and gets the numbers of waiting calls unconverted; if its unit "
      + "has changed, keep the operation as it was, and add a new one"),
  FAILS("fails", "the downgrade fails for %s, so you could not roll back; correct it"),
  DRIFTS("drifts", "the downgrade does not undo the upgrade: each round trip changes %s; correct one of them");

  private static final String NOT_RESTORED = "a rollback does not restore %s; let the downgrade return it as it was";

  final String verb;
  private final String complaint;

  Effect(String verb, String complaint) {
    this.verb = verb;
    this.complaint = complaint;
  }

  String complaint(String field, boolean isOfDowngrade) {
    return (isOfDowngrade && (this == CHANGED || loses()) ? NOT_RESTORED : complaint).formatted("'" + field + "'");
  }

  boolean loses() {
    return this == RESET || this == DROPPED;
  }
}
