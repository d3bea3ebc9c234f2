package io.holdfast.cluster;

import io.holdfast.kit.HostJvm;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A {@code holdfast serve} that has the same data directory and the same addresses at every start. */
public final class HostProcess {
  /** A property for benchmarks: for how long a host may start. */
  public static final String START_SECONDS = "holdfast.host.start.seconds";
  /** The key of all clients. */
  public static final String KEY = "the key of a cluster of tests";
  /** For {@link HostLogs}. */
  static final Set<HostProcess> STARTED = new CopyOnWriteArraySet<>();
  static final String LAUNCHER = Path.of("holdfast").toAbsolutePath().toString();
  private static final long START_S = Long.getLong(START_SECONDS, 240);
  private static final long STOP_S = 60;
  private static final String READY = "READY ";
  private static final String END = "the process has ended";

  private final Path directory;
  private final List<String> arguments;
  private final List<String> said = new ArrayList<>(); // on both outputs; guarded by this
  private int start; // where the lines of the latest start begin; guarded by this
  private int awaitedFrom; // the first line that counts for await; guarded by this
  private List<String> prefix = List.of();
  private Process process; // null before the first start
  private String classPath = HostJvm.CLASS_PATH;
  private Path launcher; // null unless one starts it
  private String launcherOptions;
  private List<String> program; // null for holdfast serve

  /**
   * Starts nothing yet.
   *
   * @param directory for its data and its log
   * @param arguments of {@code serve}
   */
  public HostProcess(Path directory, List<String> arguments) {
    this.directory = directory;
    this.arguments = arguments;
  }

  public Path data() {
    return directory.resolve("data");
  }

  /** A host with the same data. Only one of the two can run at a time. @param others arguments of {@code serve} */
  HostProcess with(String... others) {
    return new HostProcess(directory, List.of(others));
  }

  /** @param machine what to put before a command so that it runs where this host shall */
  public HostProcess on(List<String> machine) {
    prefix = machine;
    return this;
  }

  /** From its next start on, this program runs in place of {@code serve}. It must print a READY line. */
  public void runAs(Class<?> main, String argument) {
    program = List.of(main.getName(), argument);
  }

  /** From its next start on, {@code ./holdfast} starts it. @param javaOptions its {@code HOLDFAST_JAVA_OPTS} */
  public HostProcess byLauncher(String javaOptions) {
    return byLauncher(Path.of(LAUNCHER), javaOptions);
  }

  /** The same with the launcher of any build. */
  public HostProcess byLauncher(Path script, String javaOptions) {
    launcher = script;
    launcherOptions = javaOptions;
    return this;
  }

  /** From its next start on, it is of another version. @param classes has those that differ; empty for none */
  void replaceVersion(String classes) {
    classPath = classes.isEmpty() ? HostJvm.CLASS_PATH : classes + File.pathSeparator + HostJvm.CLASS_PATH;
  }

  /** From its next start on, it is of another version. @param whole the class path, with its libraries */
  void replaceClassPath(String whole) {
    classPath = whole;
  }

  // ---------------------------------------------------------------- what is done to it

  public HostProcess start() throws IOException {
    List<String> command = launcher != null ? new ArrayList<>(List.of(launcher.toString()))
        : HostJvm.command("-Xmx256m");
    command.replaceAll(each -> each.equals(HostJvm.CLASS_PATH) ? classPath : each);
    command.addAll(List.of("serve", "--data", data().toString()));
    if (!arguments.contains("--http")) {
      command.addAll(List.of("--http", "off"));
    }
    command.addAll(arguments);
    if (program != null) {
      command = HostJvm.java("-Xmx256m");
      command.addAll(program);
    }
    command.addAll(0, prefix);
    Files.createDirectories(directory);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("HOLDFAST_AUTHKEY", KEY);
    if (launcher != null) {
      builder.environment().put("HOLDFAST_JAVA_OPTS", launcherOptions);
    }
    synchronized (this) {
      start = said.size();
    }
    process = builder.start();
    STARTED.add(this);
    BufferedReader lines = process.inputReader();
    Thread reader = new Thread(() -> read(lines), "output of " + directory.getFileName());
    reader.setDaemon(true);
    reader.start();
    return this;
  }

  private void read(BufferedReader lines) {
    try (lines) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        add(line);
      }
    } catch (IOException e) {
      add(e.toString());
    }
    add(END);
  }

  private synchronized void add(String line) {
    said.add(line);
    notifyAll();
  }

  /** Has its process get a signal, such as STOP. */
  public void signal(String name) throws Exception {
    if (new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start().waitFor() != 0) {
      throw new AssertionError("no process got SIG" + name + ": " + log());
    }
  }

  /** Kills it without a warning. */
  public void kill() throws Exception {
    process.toHandle().destroyForcibly();
    await(END, END::equals);
  }

  /** Stops it as an administrator does. */
  public void stop() throws Exception {
    signal("TERM");
    if (awaitExit() != 0) {
      throw new AssertionError("the host did not stop well: " + log());
    }
  }

  int awaitExit() throws Exception {
    if (!process.waitFor(STOP_S, TimeUnit.SECONDS)) {
      throw new AssertionError("the host did not stop within " + STOP_S + " s: " + log());
    }
    await(END, END::equals);
    return process.exitValue();
  }

  boolean isAlive() {
    return process != null && process.isAlive();
  }

  public long pid() {
    return process.pid();
  }

  /** What its process has used of all processors. */
  public Duration processorTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  // ---------------------------------------------------------------- what it says

  /** Waits until it serves. @return what it says about itself then */
  public JsonObject awaitReady() throws Exception {
    return new JsonObject(await("the READY line", line -> line.startsWith(READY)).substring(READY.length()));
  }

  /** Only what it says from now on is waited for. */
  synchronized void skipSaid() {
    awaitedFrom = said.size();
  }

  /** Waits for a line of the latest start. */
  public synchronized String await(String what, Predicate<String> which) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_S);
    int next = Math.max(start, awaitedFrom);
    while (true) {
      for (; next < said.size(); next++) {
        if (which.test(said.get(next))) {
          return said.get(next);
        }
      }
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (left <= 0 || said.size() > start && said.get(said.size() - 1).equals(END)) {
        throw new AssertionError(what + " did not come" + (left <= 0 ? " within " + START_S + " s" : "") + ": "
            + log());
      }
      wait(left);
    }
  }

  /** All that it has said since the latest start. */
  public synchronized String log() {
    return directory.getFileName() + " said:\n" + String.join("\n", said.subList(start, said.size()));
  }

  /** When it said the latest line that contains this, in the order of its log's time stamps; empty if never. */
  public synchronized String latest(String text) {
    for (int i = said.size() - 1; i >= 0; i--) {
      if (said.get(i).contains(text)) {
        return said.get(i);
      }
    }
    return "";
  }

  @Override
  public String toString() {
    return directory.getFileName().toString();
  }

  /** After {@link #close}: it writes to its directory until then. */
  public void awaitEnd() {
    if (process != null) {
      process.onExit().join();
    }
  }

  public void close() {
    if (process != null) {
      process.toHandle().destroyForcibly();
    }
  }
}
