package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestExtent;
import io.holdfast.kit.TestHost;
import io.holdfast.python.Pythons.Python;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * CPython's own manager tests, unmodified, against a served host, run by src/test/python/conformance. Those that make
 * the server run code have a worker. A quick run uses the oldest and the newest Python, and start method fork. A full
 * run uses all of them, and spawn with those two.
 */
@LongTest
@Tag("lane:clients") @Tag("python") @Tag("clients/python")
class ConformanceIT {
  private static final String RUNNER = Path.of("src/test/python/conformance/run.py").toAbsolutePath().toString();
  private static final long DEADLINE_S = 400;
  private static final int OLDEST_OF_CLIENT = 15;
  private static final List<String> START_METHODS = List.of("fork", "spawn");

  @TempDir
  static Path directory;

  private static void assertConforms(Python python, String startMethod) throws Exception {
    Path own = directory.resolve(python + "-" + startMethod);
    own.toFile().mkdir();
    try (TestHost host = TestHost.serve(own, "--declare", "get_job_q=queue");
        CommandRun runner = CommandRun.program(Path.of("."), Map.of(), List.of(python.executable(), RUNNER,
            "--at", host.at("python"), "--authkey-file", host.keyFile(), "--named-queue", "get_job_q",
            "--start-method", startMethod))) {
      String said = runner.output(DEADLINE_S); // zero: all have passed, none was skipped, nothing is left
      assertThat(said).containsPattern("native (\\d{2,}) of \\1; objects left: 0");
    }
  }

  /** The tests for which the server has to run Python code: a worker does. */
  private static void assertRunsCode(Python worker, Python client, String startMethod) throws Exception {
    Path own = Files.createTempDirectory(directory, "code");
    Files.writeString(own.resolve("short-grace.json"), "{\"limits\": {\"python\": {\"graceMs\": 1000}}}");
    try (TestHost host = TestHost.serve(own, "--config", "short-grace.json");
        AttachedWorkers workers = AttachedWorkers.start(worker.executable(), host, Path.of(RUNNER).getParent(),
            "manager_cases:Office", 4);
        CommandRun runner = CommandRun.program(Path.of("."), Map.of(), List.of(client.executable(), RUNNER, "--at",
            host.at("python"), "--authkey-file", host.keyFile(), "--only", "python", "--start-method", startMethod))) {
      assertThat(runner.output(DEADLINE_S)).containsPattern("python (\\d{2,}) of \\1; objects left: 0");
      assertThat(workers.processes()).hasSize(5);
    }
  }

  /** The same with {@code holdfast.Manager} in place of {@code SyncManager}. */
  @ReleaseTest
  @Test
  void everyTestPassesWithHoldfastsOwnClient() throws Exception {
    List<Python> pythons = Pythons.all();
    Python newest = pythons.get(pythons.size() - 1);
    assumeTrue(newest.minor() >= OLDEST_OF_CLIENT, "the client needs Python 3." + OLDEST_OF_CLIENT);
    Path own = Files.createTempDirectory(directory, "client");
    try (TestHost host = TestHost.serve(own, "--in-memory");
        AttachedWorkers workers = AttachedWorkers.start(newest.executable(), host, Path.of(RUNNER).getParent(),
            "manager_cases:Office", 4)) {
      assertThat(workers.processes()).isNotEmpty();
      for (String kind : TestExtent.isFull() ? List.of("native", "python") : List.of("native")) {
        List<String> command = List.of(newest.executable(), RUNNER, "--client", "--at", host.at("bridge"),
            "--authkey-file", host.keyFile(), "--only", kind);
        try (CommandRun runner = CommandRun.program(Path.of("."), Map.of("PYTHONPATH",
            Path.of("clients/python").toAbsolutePath().toString()), command)) {
          assertThat(runner.output(DEADLINE_S)).containsPattern(kind + " (\\d{2,}) of \\1;");
        }
      }
    }
  }

  /** The oldest and the newest. */
  private static <T> List<T> ends(List<T> versions) {
    T last = versions.get(versions.size() - 1);
    return versions.stream().filter(each -> each == versions.get(0) || each == last).toList();
  }

  /** Starting each process anew takes long, so only the newest Python does it. */
  private static List<String> startMethods(Python python) throws Exception {
    return TestExtent.isFull() && python.equals(newest()) ? START_METHODS : List.of("fork");
  }

  private static Python newest() throws Exception {
    List<Python> pythons = Pythons.all();
    return pythons.get(pythons.size() - 1);
  }

  @ReleaseTest
  @TestFactory
  List<DynamicTest> everyTestThatRunsCodePassesWithAWorker() throws Exception {
    Python newest = newest();
    List<DynamicTest> tests = new ArrayList<>();
    for (Python client : ends(Pythons.all())) {
      for (String startMethod : startMethods(client)) {
        tests.add(DynamicTest.dynamicTest("client " + client + ", worker " + newest + ", " + startMethod, () ->
            assertRunsCode(newest, client, startMethod)));
      }
    }
    return tests;
  }

  @TestFactory
  List<DynamicTest> everyNativeTestPasses() throws Exception {
    return nativeTests(List.of(newest()));
  }

  @ReleaseTest
  @TestFactory
  List<DynamicTest> soItDoesWithOlderPythons() throws Exception {
    List<Python> pythons = TestExtent.isFull() ? Pythons.all() : ends(Pythons.all());
    return nativeTests(pythons.subList(0, pythons.size() - 1));
  }

  private static List<DynamicTest> nativeTests(List<Python> pythons) throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (Python python : pythons) {
      for (String startMethod : startMethods(python)) {
        tests.add(DynamicTest.dynamicTest(python + ", " + startMethod, () -> assertConforms(python, startMethod)));
      }
    }
    return tests;
  }
}
