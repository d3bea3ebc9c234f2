package io.holdfast.spring;

import io.holdfast.server.settings.UsageException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Has Spring Boot print a wrong property without a stack trace. A failure of the user's code keeps its trace. */
final class StartFailureAnalyzer extends AbstractFailureAnalyzer<StartFailure> {
  @Override
  protected FailureAnalysis analyze(Throwable root, StartFailure failure) {
    return failure.getCause() == null || failure.getCause() instanceof UsageException
        ? new FailureAnalysis(failure.getMessage(), null, failure) : null;
  }
}
