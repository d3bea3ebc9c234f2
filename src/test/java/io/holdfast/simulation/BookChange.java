package io.holdfast.simulation;

/**
 * A committed change of a customer.
 *
 * @param id of the booking or of the operator's edit; empty for other changes
 * @param wallMs when the leader made the change
 */
record BookChange(String operation, String id, long wallMs, Book before, Book after) {
  String actor() {
    return after.actor();
  }

  boolean deletes() {
    return !after.exists();
  }
}
