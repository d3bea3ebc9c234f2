package io.holdfast.actor.preflight;

import org.jetbrains.annotations.ApiStatus;

/** What a finding means for the deployment. */
@ApiStatus.Internal
public enum Severity {
  /** The new code would decline the value. */
  STUCK("would be declined", ""),
  /** The new code would take the value, and lose or corrupt a part of it. */
  LOSS("would be read with a loss", ""),
  /** Programs that still run the old code would fail. */
  BREAK("would break", ""),
  /** It looks like a mistake, but may be meant. */
  WARNING("may be misread", "warning: "),
  /** Only a person can tell whether it is a mistake. Hosts never send it. */
  CAUTION("may be misread", "caution: "),
  NOTE("would be ignored", "note: "),
  UNCHECKED("could not be checked", "not checked: ");

  final String verb;
  final String label;

  Severity(String verb, String label) {
    this.verb = verb;
    this.label = label;
  }

  boolean fails() {
    return this == STUCK || this == LOSS || this == BREAK;
  }
}
