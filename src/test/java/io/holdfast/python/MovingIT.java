package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of "Moving a program over" in docs/python-entrance.md. */
@ReleaseTest
@Tag("lane:clients") @Tag("python")
class MovingIT {
  private static final Path EXAMPLE = Path.of("examples/python-manager/moving").toAbsolutePath();
  private static final Path PROXYTYPES = Path.of("src/test/python/proxytypes.py").toAbsolutePath();
  private static final String SOLD = "{'cake': 80, 'tea': 60} 180";
  private static final long DEADLINE_S = 60;

  @TempDir
  Path directory;

  private CommandRun start(Path script, Object... arguments) throws Exception {
    List<Pythons.Python> pythons = Pythons.all();
    List<String> command = new ArrayList<>(List.of(pythons.get(pythons.size() - 1).executable(), "-B",
        script.toString()));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    return CommandRun.program(Path.of("."), Map.of(), command);
  }

  private String run(Path script, Object... arguments) throws Exception {
    try (CommandRun program = start(script, arguments)) {
      return program.output(DEADLINE_S);
    }
  }

  @Test
  void aMovedProgramGivesTheSameResultInEachRun() throws Exception {
    assertThat(run(EXAMPLE.resolve("before.py"))).isEqualTo(SOLD);
    List<Pythons.Python> pythons = Pythons.all();
    try (TestHost host = TestHost.serve(directory, "--declare", "orders=joinable_queue",
        "--declare", "stock=dict,durability=memory",
        "--declare", "stock_lock=lock", "--declare", "a_lock=lock", "--declare", "a_semaphore=semaphore", "--declare",
        "a_condition=condition", "--declare", "a_list=list", "--declare", "a_value=value,typecode=i,value=3",
        "--declare", "a_namespace=namespace", "--declare", "a_barrier=barrier,parties=1", "--declare", "a_dict=dict");
        AttachedWorkers workers = AttachedWorkers.start(pythons.get(pythons.size() - 1).executable(), host, EXAMPLE,
            "shop:Shop", 1)) {
      assertThat(workers.processes()).isNotEmpty();
      for (int run = 0; run < 2; run++) {
        assertThat(run(EXAMPLE.resolve("shop.py"), host.at("python"), host.keyFile(), "open")).isEmpty();
        try (CommandRun one = start(EXAMPLE.resolve("desk.py"), host.at("python"), host.keyFile());
            CommandRun other = start(EXAMPLE.resolve("desk.py"), host.at("python"), host.keyFile())) {
          assertThat(run(EXAMPLE.resolve("shop.py"), host.at("python"), host.keyFile(), "close")).isEqualTo(SOLD);
          one.output(DEADLINE_S);
          other.output(DEADLINE_S);
        }
      }
      assertThat(run(PROXYTYPES, host.at("python"), host.keyFile())).isEqualTo("as the table says");
    }
    assertThat(Files.readString(EXAMPLE.resolve("README.md"))).contains("# " + SOLD);
    withoutWhatWasLeft();
  }

  private void withoutWhatWasLeft() throws Exception {
    try (TestHost host = TestHost.serve(directory, "--fresh", "a_*", "--fresh", "orders", "--fresh", "stock")) {
      host.awaitReady();
      assertThat(host.log()).contains("--fresh removed a_", "a_value, orders").doesNotContain("stock");
    }
  }
}
