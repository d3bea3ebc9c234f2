package io.holdfast.model.fields;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/** Where a copy may differ from the instance. A right class may do the same, so these never refuse a call. */
final class FieldWarnings {
  private static final int MOST = 100;

  private final Set<Object> subjects = new HashSet<>();
  private final Set<String> texts = new LinkedHashSet<>();

  /** Whether a warning about this field or class would be the first. */
  boolean lacks(Object subject) {
    return subjects.size() < MOST && !subjects.contains(subject);
  }

  void add(UnfitField doubt) {
    if (lacks(doubt.subject())) {
      subjects.add(doubt.subject());
      texts.add(doubt.getMessage());
    }
  }

  Set<String> texts() {
    return texts;
  }
}
