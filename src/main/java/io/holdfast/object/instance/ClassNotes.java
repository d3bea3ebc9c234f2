package io.holdfast.object.instance;

import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the instances of one deployment have shown of their class. The log gets each line once. Thread-safe. */
final class ClassNotes {
  private static final Logger log = LoggerFactory.getLogger(StandingInstance.class);

  private final String object;
  private final AtomicBoolean hasToldFields = new AtomicBoolean();
  /** A state has changed behind a read that was not checked, so from now on every call is. */
  volatile boolean checksEveryCall;

  ClassNotes(String object) {
    this.object = object;
  }

  /** An instance has taken its first state. */
  void tellFields(InstanceState state) {
    if (!hasToldFields.getAndSet(true)) {
      if (!state.leftOut().isEmpty()) {
        log.info("'{}' does not store these fields, which come from its factory: {}", object,
            String.join(", ", state.leftOut()));
      }
      if (!state.unknown().isEmpty()) {
        log.info("'{}' has stored fields that its class lacks, and keeps them: {}. To delete one, name it in "
            + "retired()", object, String.join(", ", state.unknown()));
      }
    }
  }
}
