package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.PythonScript.Interpreter;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code clients/python/tests} where their marks say. Each module gets a process, a host, and a network that
 * breaks connections. {@code -Dholdfast.cases=REGEX} selects modules by their names.
 */
@LongTest
@Tag("lane:clients") @Tag("actor") @Tag("api") @Tag("clients/python")
class PythonClientIT {
  private static final int SECONDS = 300; // for each test
  private static final String SELECTED = System.getProperty("holdfast.cases", "");
  private static final String BORROWER = Path.of("clients/python/tests/borrowed_host.py").toAbsolutePath().toString();

  /** A line from {@code tests/plan.py}. */
  record Run(String module, String[] packages, String[] tests) {
  }

  /** Many tests wait for a lease or a time limit to end, so several modules run at once. */
  private final ExecutorService threads = Executors.newFixedThreadPool(3);
  private final LongAdder brokenConnections = new LongAdder();
  private Path socket;
  private HostLender lender;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    socket = directory.resolve("hosts");
    lender = new HostLender(socket);
    PythonScript.assumeForClient();
  }

  @AfterEach
  void stop() throws Exception {
    threads.shutdownNow();
    assertThat(lender.stop()).as("the tests have stopped their hosts").isTrue();
  }

  @TestFactory
  List<DynamicTest> itsTestsPass() throws IOException {
    List<DynamicTest> tests = begin("ci");
    if (SELECTED.isEmpty()) {
      tests.add(dynamicTest("connections broke", () -> assertThat(brokenConnections.sum()).isGreaterThan(100)));
    }
    return tests;
  }

  @ReleaseTest
  @TestFactory
  List<DynamicTest> soDoThoseOfARelease() throws IOException {
    return begin("release");
  }

  private List<DynamicTest> begin(String build) throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (String line : PythonScript.plan(build)) {
      Run run = Json.decodeValue(line, Run.class);
      if (run.module.matches(".*(" + SELECTED + ").*")) {
        Future<?> ended = threads.submit(() -> run(run));
        tests.add(dynamicTest(run.module, () -> await(ended, run.module, Duration.ofMinutes(30))));
      }
    }
    return tests;
  }

  private Void run(Run run) throws IOException {
    Interpreter python = PythonScript.assumeForClient();
    Map<String, String> environment = new HashMap<>(Map.of("HOLDFAST_TEST_KEY", ContractHost.KEY,
        "HOLDFAST_COMMAND", quoted(List.of(python.program().toString(), "-S", BORROWER, socket.toString())),
        "HOLDFAST_TEST_REAL_COMMAND", quoted(HostJvm.command("-Xmx256m"))));
    if (run.packages.length > 0) {
      PythonPackage installed = PythonPackage.install(run.packages);
      environment.put("HOLDFAST_TEST_PACKAGES", installed.folder().toString());
      python = installed.python();
    }
    ContractHost host = new ContractHost() { };
    host.startHost();
    try {
      LossyNetwork network = await(new LossyNetwork(host.vertx(), host.bridgePort(), Seeds.of(1)).open());
      environment.put("HOLDFAST_TEST_HOST", "127.0.0.1:" + host.bridgePort());
      environment.put("HOLDFAST_TEST_LOSSY", "127.0.0.1:" + network.port());
      PythonScript.unittest(python, environment, SECONDS, run.tests);
      brokenConnections.add(network.broken());
      host.theJournalHasTheStateOfEveryObject();
    } finally {
      host.stopHost();
    }
    return null;
  }

  private static String quoted(List<String> command) {
    return "'" + String.join("' '", command) + "'";
  }
}
