package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** The tests in {@code examples/junit-restart} pass, without a flag of the compiler. */
@LongTest
class JUnitExampleTest {
  @Test
  void itPasses(@TempDir Path classes) throws Exception {
    SourceCode.compile(classes, Map.of("Employee", Files.readString(Path.of("examples/two-nodes/Employee.java")),
        "EmployeeTest", Files.readString(Path.of("examples/junit-restart/EmployeeTest.java"))), List.of());
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
          .selectors(selectClass(loader.loadClass("EmployeeTest"))).build(), results);
    }
    assertThat(results.getSummary().getFailures()).extracting(Failure::getException).isEmpty();
    assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(2);
  }
}
