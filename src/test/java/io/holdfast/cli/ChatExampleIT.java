package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.Skips;
import io.holdfast.kit.TestHost;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The clients of {@code examples/chat} talk to each other while clients and the host fail. */
@LongTest
class ChatExampleIT {
  private static final Path EXAMPLE = Path.of("examples/chat").toAbsolutePath();
  private static final String JAR = System.getProperty("holdfast.jar");
  private static final List<String> NAMES = List.of("ann", "bob", "cleo");
  private static final String STANDARD_LIBRARY = """
      import multiprocessing.managers, pathlib, sys
      host, port = sys.argv[1].split(":")
      multiprocessing.current_process().authkey = pathlib.Path("data/authkey").read_bytes().strip()
      multiprocessing.managers.SyncManager.register("lobby")
      manager = multiprocessing.managers.SyncManager((host, int(port)))
      manager.connect()
      room, events = manager.lobby().open(sys.argv[2]), manager.Queue()
      room.join(events)
      room.say(sys.argv[3] + " has joined")
      while True:
          print(*events.get()[1], flush=True)
      """;

  @TempDir
  Path directory;
  private final String python = PythonScript.assumeForClient().program().toString();
  private final List<CommandRun> clients = new ArrayList<>();

  @AfterEach
  void killClients() {
    clients.forEach(CommandRun::close);
  }

  private CommandRun join(String name, String... command) throws IOException {
    CommandRun client = CommandRun.program(directory,
        Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString()),
        Stream.concat(Stream.of(command), Stream.of("general", name)).toList());
    clients.add(client);
    client.awaitLine(name + " has joined");
    return client;
  }

  private TestHost serve(String... more) throws IOException {
    assumeTrue(CommandRun.works("node", "--version"), "this test needs node");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", JAR, "-d", directory.toString(),
        EXAMPLE.resolve("Chat.java").toString())).isZero();
    return TestHost.serve(directory, Stream.concat(Stream.of("--classpath", directory.toString(), "--deploy",
        "lobby=Chat,durability=memory"), Stream.of(more)).toArray(String[]::new));
  }

  private void joinInThreeLanguages(String bridge) throws IOException {
    join("ann", Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        JAR + File.pathSeparator + directory, "Chat", bridge);
    join("bob", python, EXAMPLE.resolve("chat.py").toString(), bridge);
    join("cleo", "node", EXAMPLE.resolve("chat.mjs").toString(), bridge);
  }

  private void everybodyHears(String text) throws IOException {
    for (int i = 0; i < NAMES.size(); i++) {
      clients.get(i).type(text);
      String line = NAMES.get(i) + ": " + text;
      clients.forEach(listener -> listener.awaitLine(line));
    }
  }

  @Test
  void theClientsRejoinAfterARestartOfTheHost() throws IOException {
    try (TestHost host = serve("--bridge", ClusterOfHosts.freeAddress())) {
      joinInThreeLanguages(host.at("bridge"));
      everybodyHears("before");
      host.stop();
      host.start();
      for (int i = 0; i < NAMES.size(); i++) {
        clients.get(i).awaitLine(NAMES.get(i) + " has joined");
      }
      everybodyHears("after");
      assertThat(new JsonObject(host.call("lobby", "describe")).getInteger("listeners")).isEqualTo(NAMES.size());
    }
  }

  @Test
  void nobodyWaitsForAKilledOrStoppedClient() throws IOException {
    Skips.assumeMachine(!OS.WINDOWS.isCurrentOs(), "Windows cannot stop a process");
    try (TestHost host = serve()) {
      joinInThreeLanguages(host.at("bridge"));
      CommandRun ann = clients.get(0);
      CommandRun bob = clients.get(1);
      CommandRun cleo = clients.get(2);
      CommandRun dan = join("dan", python, "-c", STANDARD_LIBRARY, host.at("python"));
      everybodyHears("hello");

      bob.kill();
      assertThat(cleo.signal("STOP")).isTrue();
      ann.type(IntStream.range(0, 300).mapToObj(i -> i + ".").collect(Collectors.joining("\n")));
      dan.awaitLine("ann: 299.");
      cleo.signal("CONT");
      cleo.awaitLine("ann: 299.");
      cleo.endInput();
      assertThat(cleo.ended().out()).endsWith(IntStream.range(0, 300).mapToObj(i -> "ann: " + i + ".")
          .toArray(String[]::new));
      dan.kill();
      until("only ann listens", () -> new JsonObject(host.call("lobby", "describe")).getInteger("listeners") == 1);
    }
  }

  @Test
  void theExampleIsShortAndTheGuideQuotesIt() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String file : List.of("Chat.java", "chat.py", "chat.mjs")) {
      Files.readAllLines(EXAMPLE.resolve(file)).forEach(line -> lines.add(line.strip()));
    }
    assertThat(lines).hasSizeLessThan(140)
        .containsSequence(Files.readString(Path.of("docs/references.md")).split("```(java)?")[1].strip().split("\\R"));
  }
}
