package io.holdfast.cli.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.PythonScript;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the checklist's commands on one machine. Each host and the bucket are directories, each address is a free port
 * on loopback, and this class does the work of ssh, scp and systemd.
 */
final class ChecklistShell {
  static final List<String> HOSTS = List.of("db-1", "db-2", "db-3");

  private static final String OWN_MACHINE = "own";
  private static final String SETTINGS = "/etc/holdfast/holdfast.json";

  private final Path directory;
  private final Map<String, String> environment;
  private final Map<String, String> addresses = new HashMap<>();
  private final Map<String, CommandRun> services = new HashMap<>();
  private final List<CommandRun> started = new ArrayList<>();

  ChecklistShell(Path directory) throws IOException {
    this.directory = directory;
    environment = Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString(), "no_proxy", "127.0.0.1",
        "PATH", PythonScript.newest().orElseThrow().program().getParent() + File.pathSeparator + System.getenv("PATH"));
    addresses.put(OWN_MACHINE + ":7870", ClusterOfHosts.freeAddress());
    for (String host : HOSTS) {
      for (String port : List.of(":7870", ":7872", ":7880")) {
        addresses.put(host + port, ClusterOfHosts.freeAddress());
      }
      Files.createDirectories(directory.resolve(host).resolve("opt/holdfast"));
      Files.createDirectories(directory.resolve(host).resolve("etc/holdfast"));
      Files.writeString(Path.of(local(SETTINGS, host)), local("{\"http\": {\"address\": \"$HOST:7872\"}}", host));
    }
  }

  /** The text with the addresses and paths of this test. */
  String local(String text, String host) {
    String local = text.replace("/opt/holdfast/holdfast ", "holdfast ").replaceFirst("^scp ", "cp ")
        .replace("ssh root@$HOST ", "").replace("root@$HOST:", "").replace("$HOST", host).replace("0.0.0.0", host)
        .replaceAll("DNS:db-\\d", "IP:127.0.0.1").replace("s3://bucket/", "bucket-");
    for (Map.Entry<String, String> address : addresses.entrySet()) {
      local = local.replace(address.getKey(), address.getValue());
    }
    assertThat(local).as("nothing may leave this test").doesNotContain("ssh ", "root@", "s3:", "db-");
    return local.replaceAll("/(etc|opt|var/lib)/holdfast", directory.resolve(host) + "$0");
  }

  void addSettings(String host, String json) throws IOException {
    Path file = Path.of(local(SETTINGS, host));
    Files.writeString(file, new JsonObject(Files.readString(file)).mergeIn(new JsonObject(local(json, host))).encode());
  }

  /** Runs commands that must succeed, and returns the output of the last. */
  String run(List<String> commands) throws Exception {
    return runFor(OWN_MACHINE, commands);
  }

  /** The same, with that value of {@code $HOST}. */
  String runFor(String host, List<String> commands) throws Exception {
    String output = "";
    for (String command : commands) {
      String local = local(command, host);
      if (local.startsWith("systemctl ")) {
        control(host, local);
      } else {
        Ended ended = execute(local);
        assertThat(ended.code()).as("%s: %s", command, ended).isZero();
        output = ended.toString();
      }
    }
    return output;
  }

  /** Runs a command that may fail. */
  Ended attempt(String command) throws Exception {
    return execute(local(command, OWN_MACHINE));
  }

  /** Holdfast's commands run in this JVM, which saves the start of another. */
  private Ended execute(String command) throws Exception {
    if (!command.startsWith("holdfast ")) {
      return logged(command, CommandRun.program(directory, environment, List.of("bash", "-c", command)).ended());
    }
    String[] parts = command.split(" (?=[|>])", 2);
    Ended ended = logged(command, CommandRun.run(directory, environment, words(parts[0]).toArray(String[]::new)));
    if (parts.length == 1 || ended.code() != 0) {
      return ended;
    }
    Files.write(directory.resolve("output"), ended.out());
    return execute("cat output " + parts[1]);
  }

  /** The arguments of a command of Holdfast. A free port takes the place of the default address. */
  private Stream<String> words(String command) {
    String own = addresses.get(OWN_MACHINE + ":7870");
    String more = command.matches(".* (@|--at |--config |users |backup (check|restore) ).*") ? ""
        : command.startsWith("holdfast serve") ? " --python off --http off --bridge " + own : " --at " + own;
    return Stream.of((command + more).split(" +")).skip(1).map(word -> word.replace("'", ""));
  }

  /** Starts a command that the page puts into the background. */
  CommandRun background(String command) throws IOException {
    assertThat(command).endsWith(" &");
    return startHoldfast(local(command.replace(" &", ""), OWN_MACHINE));
  }

  private CommandRun startHoldfast(String command) throws IOException {
    CommandRun process = logged(command, CommandRun.program(directory, environment,
        Stream.concat(HostJvm.command("-Xmx256m").stream(), words(command)).toList()));
    started.add(process);
    return process;
  }

  private void control(String host, String command) throws Exception {
    boolean restarts = command.equals("systemctl restart holdfast");
    if (restarts) {
      stop(services.get(host));
    } else {
      assertThat(command).isEqualTo("systemctl start --no-block holdfast");
    }
    services.put(host, startHoldfast(local("holdfast serve --config " + SETTINGS + " --data /var/lib/holdfast", host)));
    if (restarts) {
      awaitReady(host);
    }
  }

  void awaitReady(String host) throws Exception {
    services.get(host).awaitLine("READY");
  }

  /** Sends SIGTERM, and expects a clean end. */
  void stop(CommandRun process) throws Exception {
    Ended ended = logged("SIGTERM", process.terminate().ended());
    started.remove(process);
    assertThat(ended.code()).as("%s", ended).isZero();
  }

  private <T> T logged(String command, T outcome) throws IOException {
    Files.writeString(directory.resolve("commands.log"), LocalTime.now() + " $ " + command + "\n" + outcome + "\n",
        StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return outcome;
  }

  void killAll() throws Exception {
    started.forEach(CommandRun::kill);
    for (CommandRun process : started) {
      logged("SIGKILL", process.ended());
    }
  }
}
