package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

class SkipsTest {
  private static final String MISSING = "a tool is missing";

  static class InATest {
    @Test
    void test() {
      abort(MISSING);
    }
  }

  static class BeforeAllTests {
    @BeforeAll
    static void begin() {
      abort(MISSING);
    }

    @Test
    void test() {
      throw new AssertionError("not reached");
    }
  }

  static class BeforeEachTest {
    @BeforeEach
    void begin() {
      abort(MISSING);
    }

    @Test
    void test() {
      throw new AssertionError("not reached");
    }
  }

  static class InAFactory {
    @TestFactory
    List<DynamicTest> tests() {
      return abort(MISSING);
    }
  }

  static class InADynamicTest {
    @TestFactory
    List<DynamicTest> tests() {
      return List.of(DynamicTest.dynamicTest("test", () -> abort(MISSING)));
    }
  }

  static class OnAnotherMachine {
    @Test
    void test() {
      throw new Skips.OtherMachine("only root can do that");
    }
  }

  private static TestExecutionSummary run(Class<?> tests, boolean inCi) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
        .selectors(DiscoverySelectors.selectClass(tests)).filters(EngineFilter.includeEngines("junit-jupiter"))
        .configurationParameter(Skips.FAIL, String.valueOf(inCi)).build(), listener);
    return listener.getSummary();
  }

  @ParameterizedTest
  @ValueSource(classes = {InATest.class, BeforeAllTests.class, BeforeEachTest.class, InAFactory.class,
      InADynamicTest.class})
  void aSkipFailsOnlyInTheContinuousBuild(Class<?> tests) {
    assertThat(run(tests, false).getFailures()).isEmpty();
    assertThat(run(tests, true).getFailures()).singleElement().satisfies(failure ->
        assertThat(failure.getException()).hasMessageContainingAll("CI=true", MISSING));
  }

  @Test
  void aTestForAnotherMachineIsSkippedThereToo() {
    assertThat(run(OnAnotherMachine.class, true).getTestsAbortedCount()).isEqualTo(1);
  }
}
