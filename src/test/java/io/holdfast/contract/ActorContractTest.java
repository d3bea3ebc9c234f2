package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the cases of {@code clients/contract/actors} on all five targets. {@code -Dholdfast.cases=REGEX} selects some
 * by their titles, such as {@code java kit, tasks: …}.
 */
@LongTest
@Tag("lane:clients") @Tag("actor") @Tag("clients/python")
class ActorContractTest {
  /** A case of this file waits 15 s for the last attempt of a reminder. The others can run meanwhile. */
  private static final Comparator<Path> SLOWEST_FIRST =
      Comparator.comparing((Path file) -> !file.endsWith("reads.json")).thenComparing(Comparator.naturalOrder());

  /** A case on a host waits most of the time, so several run at once. */
  private final ExecutorService threads = Executors.newFixedThreadPool(4);
  private final Map<Thread, PuppetProcess> pythons = new ConcurrentHashMap<>();

  @TestFactory
  List<DynamicTest> everyCaseHoldsOnEveryTarget() throws IOException {
    return begin(false);
  }

  @ReleaseTest
  @TestFactory
  List<DynamicTest> theLargeCasesHoldToo() throws IOException {
    return begin(true);
  }

  private List<DynamicTest> begin(boolean large) throws IOException {
    String selected = ".*(" + System.getProperty("holdfast.cases", "") + ").*";
    List<DynamicTest> tests = new ArrayList<>();
    for (Path file : Directories.list(Path.of("clients/contract/actors"))
        .filter(each -> each.toString().endsWith(".json")).sorted(SLOWEST_FIRST).toList()) {
      for (ActorCase each : ActorCase.in(file)) {
        for (String target : ActorCase.TARGETS) {
          String title = target + ", " + file.getFileName().toString().replace(".json", ": ") + each.name();
          if (file.endsWith("large.json") == large && each.runsOn(target) && title.matches(selected)) {
            tests.add(begin(title, each.on(target), target));
          }
        }
      }
    }
    return tests;
  }

  private DynamicTest begin(String title, ActorCase each, String target) {
    Future<?> run = threads.submit(() -> {
      try (ActorTarget opened = open(target, each.actor())) {
        new ActorCaseRun(each, opened, target.startsWith("python")).run();
      }
    });
    return dynamicTest(title, () -> await(run, title, Duration.ofMinutes(3)));
  }

  private ActorTarget open(String target, String actor) {
    return switch (target) {
      case "java host" -> new HostTarget(actor, null);
      case "java keys" -> new HostTarget(actor, null, true);
      case "python worker" -> new HostTarget(actor, python());
      case "java kit" -> new JavaKitTarget(actor);
      default -> new PythonKitTarget(actor, python());
    };
  }

  private PuppetProcess python() {
    PythonScript.Interpreter python = PythonScript.assumeForClient();
    return pythons.computeIfAbsent(Thread.currentThread(), thread -> new PuppetProcess(python));
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    pythons.values().forEach(PuppetProcess::kill);
  }
}
