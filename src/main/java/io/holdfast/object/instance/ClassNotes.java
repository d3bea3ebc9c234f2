package io.holdfast.object.instance;

import io.holdfast.value.Value;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the author of a class should know about its state. The log gets each line once per deployment. Thread-safe. */
final class ClassNotes {
  private static final Logger log = LoggerFactory.getLogger(StandingInstance.class);

  private final String object;
  private final AtomicBoolean hasToldFields = new AtomicBoolean();
  private final Set<String> warnings = new CopyOnWriteArraySet<>();
  private volatile List<String> latest; // of a state, so that an unchanged list costs nothing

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
        log.warn("'{}' has stored fields that its class lacks, and keeps them: {}. If you have renamed one, mark it "
            + "@Formerly", object, String.join(", ", state.unknown()));
      }
    }
    tellWarnings(state);
  }

  void tellWarnings(InstanceState state) {
    List<String> all = state.warnings();
    if (all != latest) {
      latest = all;
      all.forEach(this::warn);
    }
  }

  void warn(String sentence) {
    if (warnings.add(sentence)) {
      log.warn("'{}': {}", object, sentence);
    }
  }

  void describe(BiConsumer<String, Value> details) {
    if (!warnings.isEmpty()) {
      details.accept("warnings", Value.from(List.copyOf(warnings)));
    }
  }
}
