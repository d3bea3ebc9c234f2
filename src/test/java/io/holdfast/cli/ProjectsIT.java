package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

  private CommandRun work(Path project, String module, String at, Path python) throws Exception {
    return CommandRun.fork(project, Map.of("PATH", python.getParent() + ":" + System.getenv("PATH"),
        "PYTHONPATH", CLIENT, "PYTHONDONTWRITEBYTECODE", "1"), "worker", module, "--at", at, "--processes", "1",
        "--authkey-file", directory.resolve("data/authkey").toString());
  }

  private void awaitTop(String bridge, String text) throws Exception {
    until("top says: " + text, Duration.ofSeconds(DEADLINE_S),
        () -> CommandRun.run(directory, Map.of(), "top", "--at", bridge, "--once").text().contains(text));
  }

  @Test
  void tasksWaitForAWorkerThatCanImportThem() throws Exception {
    Path python = PythonScript.assumeNewest().program();
    Path other = Files.createDirectory(directory.resolve("other"));
    Files.writeString(other.resolve("shop.py"), "");
    Files.writeString(directory.resolve("conf.json"), "{\"stuck\": {\"deadlockMs\": 100}}");
    try (TestHost host = TestHost.serve(directory, "--config", "conf.json")) {
      String bridge = host.at("bridge");
      String at = host.at("python");
      try (CommandRun foreign = work(other, "shop", at, python)) {
        foreign.awaitLine("READY shop-");
        foreign.awaitLine("READY shop-");
        try (CommandRun client = CommandRun.program(directory, Map.of("PYTHONPATH", CLIENT),
            List.of(python.toString(), "-B", PROGRAMS.resolve("use_ledger.py").toString(), at, bridge,
                "data/authkey"))) {
          client.awaitLine("SENT");
          awaitTop(bridge, "2 calls wait for a worker that has module 'ledger'");
          foreign.awaitError("leaves tasks to other workers: it has no module 'ledger'");
          try (CommandRun fitting = work(PROGRAMS, "ledger", at, python)) {
            fitting.awaitLine("READY ledger-");
            Ended ended = client.ended();
            assertThat(ended.code()).as("%s", ended).isZero();
          }
        }
      }
    }
  }
}
