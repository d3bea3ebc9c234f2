package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command that runs workers, as an operator uses it. */
@ReleaseTest
@Tag("lane:commands") @Tag("cli") @Tag("clients/python")
class WorkerIT {
  private static final long DEADLINE_S = 60;

  @TempDir
  Path directory;

  @BeforeAll
  static void needsPython() {
    PythonScript.assumeNewest();
  }

  private Ended run(String... arguments) throws Exception {
    return CommandRun.run(directory, Map.of(), arguments);
  }

  private CommandRun work(String python, String... more) throws Exception {
    Files.copy(Path.of("examples/employees/staff.py"), directory.resolve("staff.py"));
    Files.writeString(directory.resolve("staff.py"), """

        def debugged(number):
            breakpoint()
            return number

        def wait(number):
            import os
            os.mkfifo("gate")
            print("waits", number, flush=True)
            with open("gate") as gate:
                gate.read()
            return number
        """, StandardOpenOption.APPEND);
    String path = PythonScript.newest().orElseThrow().program().getParent() + ":" + System.getenv("PATH");
    List<String> arguments = new ArrayList<>(List.of("worker", "staff", "--at", python));
    arguments.addAll(List.of(more));
    if (!arguments.contains("--dev")) {
      arguments.add("--processes=1");
    }
    return CommandRun.fork(directory, Map.of("PATH", path), arguments.toArray(new String[0]));
  }

  @Test
  void aUserCallsTheOneFunctionThatIsAllowed() throws Exception {
    run("users", "add", "ana", "--key-file", "ana.key");
    run("users", "allow", "ana", "workers", "call:score");
    Files.writeString(directory.resolve("conf.json"), "{\"access\": {\"users\": \"conf/users.json\"}}");
    try (TestHost host = TestHost.serve(directory, "--config", "conf.json")) {
      String bridge = host.at("bridge");
      String python = host.at("python");
      try (CommandRun workers = work(python, "--name", "night")) {
        workers.awaitLine("READY night-");
        workers.awaitLine("READY night-");
        String[] ana = {"call", "--at", bridge, "--user", "ana", "--authkey-file", "ana.key",
            "workers", "call", "score", "[[1, 2]]"};
        Ended scored = run(ana);
        assertThat(scored.out()).as("%s", scored).containsExactly("3");
        ana[9] = "other";
        assertThat(run(ana).onlyError()).startsWith("holdfast: Denied: user 'ana' may not call 'call' on 'workers'");
        Ended stopped = workers.terminate().ended();
        assertThat(stopped.code()).as("%s", stopped).isZero();
        assertThat(stopped.err()).isEmpty();
      }
    }
  }

  private CommandRun call(String bridge, int number) throws Exception {
    return CommandRun.fork(directory, Map.of(), "call", "--at", bridge, "workers", "call", "wait", "[" + number + "]");
  }

  @Test
  void theFirstSignalLetsACallFinishAndTheSecondDoesNot() throws Exception {
    try (TestHost host = TestHost.serve(directory)) {
      String bridge = host.at("bridge");
      String python = host.at("python");
      try (CommandRun workers = work(python)) {
        workers.awaitLine("READY staff-");
        workers.awaitLine("READY staff-");
        try (CommandRun first = call(bridge, 1)) {
          workers.awaitLine("waits 1");
          workers.terminate().awaitError("processes finish their calls, for 30 s at most");
          Files.writeString(directory.resolve("gate"), "open"); // waits until the function reads it
          assertThat(first.ended().out()).containsExactly("1");
          assertThat(workers.ended().code()).isZero();
        }
      }
      Files.delete(directory.resolve("gate"));
      Files.delete(directory.resolve("staff.py"));
      try (CommandRun workers = work(python, "--grace", "1000")) {
        workers.awaitLine("READY staff-");
        workers.awaitLine("READY staff-");
        try (CommandRun second = call(bridge, 2)) {
          workers.awaitLine("waits 2");
          List<ProcessHandle> started = workers.descendants();
          workers.terminate().awaitError("for 1000 s at most");
          assertThat(workers.terminate().ended().code()).isZero();
          for (ProcessHandle each : started) {
            each.onExit().get(DEADLINE_S, TimeUnit.SECONDS);
          }
        }
      }
    }
  }

  @Test
  void noProcessIsLeftWhenTheCommandIsKilled() throws Exception {
    try (TestHost host = TestHost.serve(directory, "--bridge", "off");
        CommandRun workers = work(host.at("python"))) {
      workers.awaitLine("READY staff-");
      workers.awaitLine("READY staff-");
      List<ProcessHandle> started = workers.descendants();
      assertThat(started).hasSize(3);
      workers.kill();
      for (ProcessHandle each : started) {
        each.onExit().get(DEADLINE_S, TimeUnit.SECONDS);
      }
    }
  }

  @Test
  void withDevTheDebuggerReadsTheInputOfTheCommand() throws Exception {
    try (TestHost host = TestHost.serve(directory)) {
      try (CommandRun worker = work(host.at("python"), "--dev")) {
        worker.awaitLine("READY staff-");
        worker.type("number += 41\ncontinue");
        assertThat(run("call", "--at", host.at("bridge"), "workers", "call",
            "debugged", "[1]").out()).containsExactly("42");
        List<ProcessHandle> started = worker.descendants();
        worker.kill();
        for (ProcessHandle each : started) {
          each.onExit().get(DEADLINE_S, TimeUnit.SECONDS);
        }
      }
    }
  }

  @Test
  void whatKeepsWorkersFromStartingIsSaidInOneLine() throws Exception {
    try (TestHost host = TestHost.serve(directory, "--bridge", "off")) {
      String at = host.at("python");
      Files.writeString(directory.resolve("other.key"), "another key");
      try (CommandRun workers = work(at, "--authkey-file", "other.key")) {
        Ended refused = workers.ended();
        assertThat(refused.code()).as("%s", refused).isEqualTo(2);
        assertThat(refused.err()).allMatch(line -> line.endsWith("the host at " + at + " has another key"));
      }
      Files.delete(directory.resolve("staff.py"));
      Ended missing = CommandRun.fork(directory, Map.of(), "worker", "staff", "--at", at).ended();
      assertThat(missing.code()).isEqualTo(2);
      assertThat(missing.onlyError()).contains("there is no module 'staff' in this directory");
    }
  }
}
