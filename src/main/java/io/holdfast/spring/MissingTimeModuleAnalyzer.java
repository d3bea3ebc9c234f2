package io.holdfast.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Boot 4's actuator takes Holdfast's jackson-databind for a whole Jackson 2. Holdfast cannot bring the missing module,
 * because Jackson would then give another form to the times in users' annotated classes, also in stored ones.
 */
final class MissingTimeModuleAnalyzer extends AbstractFailureAnalyzer<NoClassDefFoundError> {
  @Override
  protected FailureAnalysis analyze(Throwable root, NoClassDefFoundError failure) {
    return !String.valueOf(failure.getMessage()).startsWith("com/fasterxml/jackson/datatype/jsr310/") ? null
        : new FailureAnalysis("The actuator's endpoint configprops has found the Jackson 2 that Holdfast brings, which "
            + "has no module for java.time.", "Add the dependency spring-boot-starter-jackson, or set "
            + "management.endpoint.configprops.access=none.", failure);
  }
}
