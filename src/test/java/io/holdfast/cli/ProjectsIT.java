package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers of two projects share a host. */
@ReleaseTest
@Tag("lane:commands") @Tag("clients/python")
class ProjectsIT {
  private static final Path PROGRAMS = Path.of("src/test/python").toAbsolutePath();
  private static final String CLIENT = Path.of("clients/python").toAbsolutePath().toString();
  private static final long DEADLINE_S = 120;

  @TempDir
  Path directory;

  private HoldfastProcess work(Path project, String module, String at, Path python) throws Exception {
    return HoldfastProcess.start(project, Map.of("PATH", python.getParent() + ":" + System.getenv("PATH"),
        "PYTHONPATH", CLIENT, "PYTHONDONTWRITEBYTECODE", "1"), "worker", module, "--at", at, "--processes", "1",
        "--authkey-file", directory.resolve("data/authkey").toString());
  }

  private void awaitTop(String bridge, String text) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
    Ended top;
    do {
      top = HoldfastProcess.run(directory, "top", "--at", bridge, "--once");
    } while (!String.join("\n", top.out()).contains(text) && System.nanoTime() < deadline);
    assertThat(String.join("\n", top.out())).as("%s", top).contains(text);
  }

  @Test
  void tasksWaitForAWorkerThatCanImportThem() throws Exception {
    assumeTrue(PythonScript.newest().isPresent(), "no Python 3.8 or later is installed");
    Path python = PythonScript.newest().orElseThrow().program();
    Path other = Files.createDirectory(directory.resolve("other"));
    Files.writeString(other.resolve("shop.py"), "");
    Files.writeString(directory.resolve("conf.json"), "{\"stuck\": {\"deadlockMs\": 100}}");
    try (HoldfastProcess host = HoldfastProcess.start(directory, Map.of(), "serve", "--bridge", "127.0.0.1:0",
        "--config", "conf.json")) {
      String ready = host.awaitLine("READY ");
      String bridge = ready.replaceAll(".*\"bridge\":\"([^\"]*)\".*", "$1");
      String at = ready.replaceAll(".*\"python\":\"([^\"]*)\".*", "$1");
      try (HoldfastProcess foreign = work(other, "shop", at, python)) {
        foreign.awaitLine("READY shop-");
        foreign.awaitLine("READY shop-");
        try (HoldfastProcess client = HoldfastProcess.startCommand(directory, Map.of("PYTHONPATH", CLIENT),
            List.of(python.toString(), "-B", PROGRAMS.resolve("use_ledger.py").toString(), at, bridge,
                "data/authkey"))) {
          client.awaitLine("SENT");
          awaitTop(bridge, "2 calls wait for a worker that has module 'ledger'");
          foreign.awaitError("leaves tasks to other workers: it has no module 'ledger'");
          try (HoldfastProcess fitting = work(PROGRAMS, "ledger", at, python)) {
            fitting.awaitLine("READY ledger-");
            Ended ended = client.ended();
            assertThat(ended.code()).as("%s", ended).isZero();
          }
        }
      }
    }
  }
}
