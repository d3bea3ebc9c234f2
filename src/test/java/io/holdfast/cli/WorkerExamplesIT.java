package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients in Java, in Python and on the command line use the example's workers, each in a process of its own. */
@ReleaseTest
@Tag("lane:commands") @Tag("examples")
class WorkerExamplesIT {
  private static final Path EXAMPLE = Path.of("examples/thermometers").toAbsolutePath();

  @TempDir
  Path directory;

  @Test
  void aWorkerInNode() throws Exception {
    assumeTrue(Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(path -> Files.isExecutable(Path.of(path, "node"))), "node is not installed");
    assertServes("node", EXAMPLE.resolve("thermometer.mjs").toString());
  }

  @Test
  void aWorkerInJava() throws Exception {
    List<String> command = HostJvm.java("-Dlogback.configurationFile=" + Path.of("conf/logback.xml").toAbsolutePath());
    command.add(EXAMPLE.resolve("ThermometerWorker.java").toString());
    assertServes(command.toArray(String[]::new));
  }

  private void assertServes(String... program) throws Exception {
    try (TestHost host = TestHost.serve(directory)) {
      String bridge = host.at("bridge");
      List<String> command = new ArrayList<>(List.of(program));
      command.addAll(List.of(bridge, "data/authkey"));
      try (CommandRun worker = CommandRun.program(directory, Map.of(), command)) {
        worker.awaitLine("ATTACHED");
        Ended called = CommandRun.run(directory, Map.of(), "call", "--at", bridge, "workers", "call", "fahrenheit",
            "[20]");
        assertShown("call fahrenheit", called.out());
        assertPythonIsServed(host.at("python"));
        assertJavaIsServed(bridge, worker);
      }
    }
  }

  private void assertPythonIsServed(String at) throws Exception {
    var python = PythonScript.newest();
    if (python.isPresent()) {
      assertShown("warm.py", PythonScript.run(python.get(), EXAMPLE.resolve("warm.py"), at,
          directory.resolve("data/authkey")));
    }
  }

  /** An object is gone with its worker, and its callers hear of it. */
  private void assertJavaIsServed(String at, CommandRun worker) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      SharedObjects objects = await(SharedObjects.connect(vertx, at,
          Files.readString(directory.resolve("data/authkey")).strip()));
      Value hall = ((DictValue) await(objects.call("workers", "make", "Thermometer", List.of("hall")))).get("id");
      assertThat(((DictValue) await(objects.call("workers", "invoke", hall, "warm", List.of(2)))).get("result"))
          .isEqualTo(Value.of(22));
      worker.kill().ended();
      assertThatThrownBy(() -> {
        await(objects.call("workers", "invoke", hall, "warm", List.of(1))); // the host may not know yet
        throw new AssertionError("nobody can have run this");
      }).isInstanceOf(HoldfastException.class);
      assertThatThrownBy(() -> await(objects.call("workers", "invoke", hall, "warm", List.of(1))))
          .isInstanceOf(ObjectGone.class);
    } finally {
      await(vertx.close());
    }
  }

  /** The README shows what a command prints, behind it. */
  private static void assertShown(String command, List<String> output) throws Exception {
    assertThat(output).hasSize(1);
    assertThat(Files.readAllLines(EXAMPLE.resolve("README.md"))).anySatisfy(
        line -> assertThat(line).contains(command).endsWith("# " + output.get(0)));
  }
}
