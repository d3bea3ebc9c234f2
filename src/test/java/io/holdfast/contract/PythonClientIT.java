package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The tests of the Python client, {@code clients/python/tests}, against a host and a network that breaks connections.
 * They start hosts of their own, too, and kill them.
 */
@LongTest
@Tag("lane:clients") @Tag("actor") @Tag("api") @Tag("clients/python")
class PythonClientIT extends ContractHost {
  private static final int OLDEST = 9;
  private static final int SECONDS = 300; // for each test
  /** These start one host or interpreter after the other. */
  private static final List<String> SLOWEST = List.of("tests.test_endings", "tests.test_private",
      "tests.test_restarts", "tests.test_actor_failures", "tests.test_actor_values", "tests.test_moving",
      "tests.test_dev", "tests.test_task_workers", "tests.test_actor_slips", "tests.test_namesakes",
      "tests.test_names", "tests.test_revert", "tests.test_actor_batches", "tests.test_shown_results",
      "tests.test_odd_actors", "tests.test_aio_pool", "tests.test_actor_types", "tests.test_tasks",
      "tests.test_bridge_workers", "tests.test_readers", "tests.test_fastapi");
  /** These are marked {@code slow}, and the rest of their modules is quick. */
  private static final List<String> SLOW_PARTS = List.of("tests.test_migration.WorkerTest",
      "tests.test_contract.ContractTest.test_asyncio", "tests.test_kit_keys.KitKeysTest.test_a_host_agrees",
      "tests.test_pydantic.AgeingTest.test_on_a_host", "tests.test_contract.ContractTest.test_threads",
      "tests.test_actors.PrivateHostTest.test_a_class_that_is_defined_again_replaces_the_first",
      "tests.test_searches.HostContractTest.test_the_kit_agrees_on_each_type",
      "tests.test_searches.HostContractTest.test_a_host_takes_each_index_that_the_kit_takes",
      "tests.test_actors.PrivateHostTest.test_a_type_beyond_the_limit_is_refused",
      "tests.test_actors.PrivateHostTest.test_calls_beyond_the_threads_of_a_worker_wait");

  /** The newest first. */
  private static List<PythonScript.Interpreter> pythons() {
    List<PythonScript.Interpreter> all = new ArrayList<>(PythonScript.installed());
    all.removeIf(python -> !python.isAtLeast(OLDEST));
    assumeTrue(!all.isEmpty(), "no Python 3." + OLDEST + " or later is installed");
    return all;
  }

  private static String command() {
    return "'" + String.join("' '", HostJvm.command("-Xmx256m")) + "'";
  }

  private Map<String, String> environment(int lossyPort) {
    return Map.of("HOLDFAST_TEST_HOST", "127.0.0.1:" + bridgePort(), "HOLDFAST_TEST_LOSSY", "127.0.0.1:" + lossyPort,
        "HOLDFAST_TEST_KEY", KEY, "HOLDFAST_COMMAND", command());
  }

  @Test
  void itsTestsPassWithTheNewestPython() throws IOException {
    String[] modules;
    try (Stream<Path> files = Files.list(Path.of("clients/python/tests"))) {
      modules = files.map(file -> "tests." + file.getFileName().toString().replaceFirst("\\.py$", ""))
          .filter(name -> name.startsWith("tests.test_") && !SLOWEST.contains(name)).sorted().toArray(String[]::new);
    }
    LossyNetwork network = await(new LossyNetwork(vertx(), bridgePort(), Seeds.of(1)).open());
    try {
      Map<String, String> environment = new HashMap<>(environment(network.port()));
      environment.put("HOLDFAST_TEST_LATER", String.join(" ", SLOW_PARTS));
      PythonScript.unittest(pythons().get(0), environment, SECONDS, modules);
      assertThat(network.broken()).as("the network breaks connections").isGreaterThan(100);
    } finally {
      await(network.close());
    }
  }

  @ReleaseTest
  @Test
  void itsSlowestTestsPassToo() throws IOException {
    PythonScript.unittest(pythons().get(0), environment(0), SECONDS,
        Stream.concat(SLOWEST.stream(), SLOW_PARTS.stream()).toArray(String[]::new));
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"gevent", "numpy", "pydantic"})
  void itWorksWith(String name) throws IOException {
    PythonPackage other = PythonPackage.install(name);
    Map<String, String> environment = new HashMap<>(environment(0));
    environment.put("HOLDFAST_TEST_PACKAGES", other.folder().toString());
    PythonScript.unittest(other.python(), environment, SECONDS, "tests.test_" + name);
  }

  @ReleaseTest
  @Test
  void theRecipeForReportsWorksWithDuckDb() throws IOException {
    PythonPackage duckDb = PythonPackage.install("duckdb");
    PythonScript.unittest(duckDb.python(), Map.of("HOLDFAST_COMMAND", command(), "HOLDFAST_TEST_PACKAGES",
        duckDb.folder().toString()), SECONDS, "tests.test_recipes.ClientsTest.test_the_revenue_of_each_month");
  }

  @ReleaseTest
  @Test
  void unsetFieldsAreStoredWithTheirValues() throws IOException {
    PythonPackage pydantic = PythonPackage.install("pydantic");
    PythonScript.unittest(pydantic.python(), Map.of("HOLDFAST_COMMAND", command(), "HOLDFAST_TEST_PACKAGES",
        pydantic.folder().toString()), SECONDS, "tests.test_unset");
  }

  @ReleaseTest
  @Test
  void httpShowsOnlyWhatAnAnnotationShows() throws IOException {
    PythonPackage pydantic = PythonPackage.install("pydantic");
    PythonScript.unittest(pydantic.python(), Map.of("HOLDFAST_COMMAND", command(), "HOLDFAST_TEST_PACKAGES",
        pydantic.folder().toString()), SECONDS, "tests.test_shown_results");
  }

  @ReleaseTest
  @Test
  void aMethodOfAnActorHasTheTraceOfItsCall() throws IOException {
    PythonPackage api = PythonPackage.install("opentelemetry-api");
    PythonScript.unittest(api.python(), Map.of("HOLDFAST_TEST_PACKAGES", api.folder().toString()), SECONDS,
        "tests.test_actor_context");
  }

  @Test
  void locksAndActorsWorkInFastApiAndUvicorn() throws IOException {
    PythonPackage others = PythonPackage.install("fastapi", "uvicorn", "httpx");
    Map<String, String> environment = new HashMap<>(environment(0));
    environment.put("HOLDFAST_TEST_PACKAGES", others.folder().toString());
    PythonScript.unittest(others.python(), environment, SECONDS, "tests.test_web_servers");
  }

  @ReleaseTest
  @Test
  void theGuideIsRightAboutFastApiAndPytest() throws IOException {
    PythonPackage others = PythonPackage.install("fastapi", "uvicorn", "httpx", "pytest");
    PythonScript.unittest(others.python(), Map.of("HOLDFAST_COMMAND", command(), "HOLDFAST_TEST_PACKAGES",
        others.folder().toString()), SECONDS, "tests.test_fastapi");
  }

  /** Until 3.12.4, a process ran its finalizers before its threads had ended. Early 3.12 starts no thread by then. */
  @ReleaseTest
  @Test
  void aSessionEndsLastInOlderPythonsToo() throws IOException {
    for (PythonScript.Interpreter python : pythons()) {
      if (python.minor() == 12 || python.minor() == OLDEST) {
        PythonScript.unittest(python, Map.of(), SECONDS, "tests.test_endings");
      }
    }
  }

  @ReleaseTest
  @Test
  void itsReferenceIsFreshOnEveryPython() throws IOException {
    for (PythonScript.Interpreter python : pythons()) {
      PythonScript.unittest(python, Map.of(), SECONDS, "tests.test_reference");
    }
  }

  /** Without the tests that say the same on each version. */
  @ReleaseTest
  @Test
  void theOldestPythonUsesObjectsInTheSameWay() throws IOException {
    List<PythonScript.Interpreter> pythons = pythons();
    PythonScript.unittest(pythons.get(pythons.size() - 1), environment(0), SECONDS, "tests.test_objects",
        "tests.test_sharing", "tests.test_protocol", "tests.test_batches", "tests.test_pipelines",
        "tests.test_consumers");
  }
}
