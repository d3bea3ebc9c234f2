package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.holdfast.python.Template;
import io.holdfast.value.DictValue;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Stock Python programs all call themselves MainProcess. */
@EnabledOnOs(OS.LINUX)
class StockProgramNamesTest {
  private static final String PROGRAM = """
      import sys
      from multiprocessing.managers import BaseManager
      BaseManager.register("stock")
      manager = BaseManager(("127.0.0.1", int(sys.argv[1])), b"the key")
      manager.connect()
      stock = manager.stock()
      stock.acquire()
      sys.stdin.read()
      """;

  @TempDir
  Path directory;

  private String run(Bridge bridge, String line) throws Exception {
    return CommandRun.run(directory, Map.of(), (line + " --authkey-file key --at 127.0.0.1:" + bridge.port())
        .split(" ")).toString();
  }

  @Test
  @Timeout(60)
  void twoOfThemHaveTheirScriptAndProcessIdInEveryCommand() throws Exception {
    assumeTrue(Stream.of(System.getenv("PATH").split(":"))
        .anyMatch(path -> Files.isExecutable(Path.of(path, "python3"))), "python3 is not installed");
    Path key = Files.writeString(directory.resolve("key"), "the key\n");
    Path script = Files.writeString(directory.resolve("shop.py"), PROGRAM);
    List<Process> programs = new ArrayList<>();
    Vertx vertx = Vertx.vertx();
    try {
      Host host = await(Host.start(vertx, new HostOptions()));
      await(host.create("lock", "stock", DictValue.of()));
      Bridge bridge = await(Bridge.start(host, new BridgeOptions(key).setAddress("127.0.0.1", 0)));
      int port = await(PythonEntrance.start(host, new PythonOptions(key).setAddress("127.0.0.1", 0)
          .setTemplates(List.of(Template.parse("stock", "lock", DictValue.of()))))).port();
      for (int i = 0; i < 2; i++) {
        programs.add(new ProcessBuilder("python3", script.toString(), String.valueOf(port)).start());
      }
      String who;
      do { // their calls are on their way
        assertThat(programs).allMatch(Process::isAlive);
        who = run(bridge, "who stock");
      } while (!who.contains("WAITING"));
      List<String> names = programs.stream().map(program -> "shop.py " + program.pid()).toList();
      assertThat(run(bridge, "who stock")).as("the second may have come amid the last look").contains(names);
      assertThat(run(bridge, "clients")).contains(names);
      assertThat(run(bridge, "top --once")).contains(names);
    } finally {
      programs.forEach(Process::destroyForcibly);
      await(vertx.close());
    }
  }

  @Test
  void holdfastsOwnClientHasThemToo() throws Exception {
    PythonScript.assumeForClient();
    Path key = Files.writeString(directory.resolve("key"), "the key\n");
    Path script = Files.writeString(directory.resolve("page.py"), """
        import os, sys, holdfast
        with holdfast.Manager(sys.argv[1], b"the key") as manager:
            manager.named("stock").Lock().acquire()
            print(os.getpid(), flush=True)
            sys.stdin.read()
        """);
    Vertx vertx = Vertx.vertx();
    Bridge bridge = await(Host.start(vertx, new HostOptions())
        .compose(host -> Bridge.start(host, new BridgeOptions(key).setAddress("127.0.0.1", 0))));
    try (CommandRun program = CommandRun.program(directory, Map.of("PYTHONPATH",
        Path.of("clients/python").toAbsolutePath().toString()), List.of(PythonScript.newest().get().program()
        .toString(), script.toString(), "127.0.0.1:" + bridge.port()))) {
      String pid = program.awaitLine("");
      assertThat(run(bridge, "who stock")).contains("page.py " + pid);
    } finally {
      await(vertx.close());
    }
  }
}
