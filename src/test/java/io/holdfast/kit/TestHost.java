package io.holdfast.kit;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.system.DurableFiles;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A {@code holdfast serve} that has the same directory and arguments at every start. It runs in the test's JVM, unless
 * a method under "processes" says otherwise. Only a process can be killed or paused, and has its own heap and loggers.
 */
public final class TestHost implements AutoCloseable {
  /** A property for benchmarks: for how long a host may start. */
  public static final String START_SECONDS = "holdfast.host.start.seconds";
  /** The key of all clients. */
  public static final String KEY = "the key of these tests";
  public static final Map<String, String> WITH_KEY = Map.of(AuthKey.VARIABLE, KEY);
  public static final String LAUNCHER = Path.of("holdfast").toAbsolutePath().toString();
  /** For {@link HostLogs}. */
  static final Set<TestHost> STARTED = new CopyOnWriteArraySet<>();
  private static final long START_S = Long.getLong(START_SECONDS, 240);
  private static final String HEAP = "-Xmx256m";

  private final Path directory;
  private final Map<String, String> environment = new HashMap<>(WITH_KEY);
  private final List<CommandRun> runs = new CopyOnWriteArrayList<>();
  private final List<String> ofServe;
  private List<String> arguments;
  private List<String> machine = List.of();
  private List<String> program = List.of(); // empty in the test's JVM
  private int skippedLines;

  /** Starts nothing yet. Unless the arguments say otherwise, it has free ports, and no listener for HTTP. */
  public TestHost(Path directory, List<String> ofServe) {
    this.directory = directory.toAbsolutePath();
    this.ofServe = ofServe;
    arguments = new ArrayList<>(List.of("serve"));
    arguments.addAll(ofServe);
    addDefault(arguments, "--data", data().toString());
    addDefault(arguments, "--bridge", "127.0.0.1:0");
    avoidDefaultPorts(arguments);
  }

  /** Starts a host in the test's JVM, with a key of its own. */
  public static TestHost serve(Path directory, String... arguments) throws IOException {
    return new TestHost(directory, List.of(arguments)).withOwnKey().start();
  }

  /** Adds options to those of {@code serve}, unless they are there. */
  public static void avoidDefaultPorts(List<String> arguments) {
    addDefault(arguments, "--python", "127.0.0.1:0");
    addDefault(arguments, "--http", "off");
  }

  private static void addDefault(List<String> arguments, String option, String value) {
    if (arguments.stream().noneMatch(each -> each.equals(option) || each.startsWith(option + "="))) {
      arguments.addAll(List.of(option, value));
    }
  }

  /** Uses {@link #keyFile}, which it generates if it is missing, instead of {@link #KEY}. */
  public TestHost withOwnKey() {
    environment.remove(AuthKey.VARIABLE);
    return this;
  }

  /** Writes {@link #KEY} to that file, and uses it. */
  public TestHost withKeyInFile() throws IOException {
    Files.createDirectories(data());
    DurableFiles.createPrivate(Path.of(keyFile()), KEY.getBytes(StandardCharsets.UTF_8));
    return withOwnKey();
  }

  /** A host with the same data and other arguments. Only one of the two can run at a time. */
  public TestHost with(String... others) {
    return new TestHost(directory, List.of(others)).startedBy(program);
  }

  /** The same with further arguments. */
  public TestHost plus(String... more) {
    return with(Stream.concat(ofServe.stream(), Stream.of(more)).toArray(String[]::new));
  }

  // ---------------------------------------------------------------- processes; each applies from the next start on

  public TestHost asProcess(String... javaOptions) {
    return startedBy(HostJvm.command(Stream.concat(Stream.of(HEAP), Stream.of(javaOptions)).toArray(String[]::new)));
  }

  /** @param holdfast the command, without its arguments */
  public TestHost startedBy(List<String> holdfast) {
    program = holdfast;
    return this;
  }

  public TestHost byLauncher(String javaOptions) {
    return byLauncher(Path.of(LAUNCHER), javaOptions);
  }

  /** With the launcher of any build. */
  public TestHost byLauncher(Path script, String javaOptions) {
    environment.put("HOLDFAST_JAVA_OPTS", javaOptions);
    return startedBy(List.of(script.toAbsolutePath().toString()));
  }

  /** @param classes has those that differ from this build; empty for none */
  public TestHost replaceVersion(String classes) {
    return replaceClassPath(classes.isEmpty() ? HostJvm.CLASS_PATH : classes + File.pathSeparator + HostJvm.CLASS_PATH);
  }

  public TestHost replaceClassPath(String whole) {
    return startedBy(HostJvm.commandFrom(whole, HEAP));
  }

  /** This program runs in place of {@code serve}. It must print a READY line. */
  public void runAs(Class<?> main, String argument) {
    program = HostJvm.java(HEAP);
    arguments = List.of(main.getName(), argument);
  }

  /** @param prefix what to put before a command so that it runs where this host shall */
  public TestHost on(List<String> prefix) {
    machine = prefix;
    return program.isEmpty() ? asProcess() : this;
  }

  // ---------------------------------------------------------------- what is done to it

  /** Starts those that do not run, and waits until all serve. */
  public static void startAll(List<TestHost> hosts) throws IOException {
    for (TestHost host : hosts) {
      if (!host.isAlive()) {
        host.start();
      }
    }
    hosts.forEach(TestHost::awaitReady);
  }

  /** Does not wait until it is ready. */
  public TestHost start() throws IOException {
    Files.createDirectories(directory);
    skippedLines = 0;
    if (program.isEmpty()) {
      runs.add(new CommandRun(directory, environment, InputStream.nullInputStream(), CommandRun.Outputs.ONE_PIPE,
          arguments.toArray(String[]::new)));
    } else {
      List<String> line = Stream.of(machine, program, arguments).flatMap(List::stream).toList();
      runs.add(new CommandRun(directory, environment, new ProcessBuilder(line).redirectErrorStream(true)));
    }
    STARTED.add(this);
    return this;
  }

  /** Its latest run. Its errors are part of its standard output, so that all lines keep their order. */
  public CommandRun command() {
    return runs.get(runs.size() - 1);
  }

  /** Sends a signal, such as STOP. */
  public void signal(String name) {
    assertThat(command().signal(name)).as(() -> "a process got SIG" + name + ": " + log()).isTrue();
  }

  /** Kills it, and returns what it has printed. */
  public List<String> kill() {
    return command().kill().ended().out();
  }

  /** Stops it as an administrator does, and returns what it has printed. */
  public List<String> stop() {
    assertThat(isAlive()).as(() -> "it still runs: " + log()).isTrue();
    return succeeded(command().terminate().ended()).out();
  }

  public int awaitExit() {
    return command().ended().code();
  }

  public boolean isAlive() {
    return !runs.isEmpty() && !command().endsWithin(0);
  }

  public long pid() {
    return command().process().pid();
  }

  public Duration processorTime() {
    return command().process().info().totalCpuDuration().orElseThrow();
  }

  @Override
  public void close() {
    runs.forEach(CommandRun::close);
  }

  /** After {@link #close}: a process writes to its directory until then. */
  public void awaitEnd() {
    runs.forEach(CommandRun::ended);
  }

  // ---------------------------------------------------------------- for its clients

  public Path data() {
    return directory.resolve("data");
  }

  public String keyFile() {
    return data().resolve("authkey").toString();
  }

  /** HOST:PORT of the listener bridge, python or http. Waits until the host is ready. */
  public String at(String listener) {
    return awaitReady().getString(listener);
  }

  public int port(String listener) {
    return Integer.parseInt(at(listener).replaceAll(".*:", ""));
  }

  public SharedObjects connect(Vertx vertx) {
    return Await.await(SharedObjects.connect(vertx, at("bridge"), KEY), "a connection to " + this);
  }

  /** Runs a command such as "cluster status" at this host, in its directory and in the test's JVM. */
  public Ended run(String command, String... more) {
    List<String> line = new ArrayList<>(List.of(command.split(" ")));
    line.addAll(List.of("--at", address("bridge")));
    line.addAll(List.of(more));
    return CommandRun.run(directory, environment, line.toArray(String[]::new));
  }

  /** What {@code holdfast call} prints. It must succeed. */
  public String call(String... words) {
    return String.join("\n", succeeded(run("call", words)).out());
  }

  /** As {@link #at}, but does not wait if the arguments name a port. */
  public String address(String listener) {
    int option = arguments.indexOf("--" + listener);
    return option < 0 || arguments.get(option + 1).endsWith(":0") ? at(listener) : arguments.get(option + 1);
  }

  // ---------------------------------------------------------------- what it says

  /** Waits until it serves, and returns what it says about itself then. */
  public JsonObject awaitReady() {
    return new JsonObject(await("the READY line", 0, line -> line.startsWith(CommandRun.READY))
        .substring(CommandRun.READY.length()));
  }

  /** Only what it says from now on is waited for. */
  public void skipSaid() {
    skippedLines = command().out.lines().size();
  }

  /** Waits for a line that contains this, behind the one that this method has returned last. */
  public String awaitNext(String text) {
    return command().out.next(line -> line.contains(text), START_S)
        .orElseThrow(() -> new AssertionError("'" + text + "' did not come: " + log()));
  }

  /** Waits for a line of the latest start. */
  public String await(String what, Predicate<String> which) {
    return await(what, skippedLines, which);
  }

  private String await(String what, int skipped, Predicate<String> which) {
    return command().out.find(skipped, which, START_S)
        .orElseThrow(() -> new AssertionError(what + " did not come: " + log()));
  }

  /** All that it has said since the latest start. */
  public String log() {
    return this + " said:\n" + (runs.isEmpty() ? "" : String.join("\n", command().out.unfiltered()));
  }

  /** The latest line of any start that contains this; empty if there is none. It begins with its time. */
  public String latest(String text) {
    return runs.stream().flatMap(run -> run.out.lines().stream()).filter(line -> line.contains(text))
        .reduce("", (earlier, later) -> later);
  }

  @Override
  public String toString() {
    return directory.getFileName().toString();
  }
}
