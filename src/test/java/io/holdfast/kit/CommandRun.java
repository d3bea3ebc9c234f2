package io.holdfast.kit;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastCommand;
import io.holdfast.server.HostVerticle;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Signals;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of a command. {@link #run} and {@link #start} run {@code holdfast} in the test's JVM. {@link #fork} gives it
 * a process, which costs a second or two of processor time, and {@link #program} starts anything else.
 */
public final class CommandRun implements AutoCloseable {
  /** For a run of Maven, which may have to download its plugins. */
  public static final long BUILD_S = 600;
  static final String READY = "READY ";
  private static final long DEADLINE_S = 120;
  private static final long RUN_S = 300;

  /** What a command that has ended left behind. */
  public record Ended(int code, List<String> out, List<String> err) {
    /** A host may have said before that it starts. */
    public String onlyError() {
      List<String> lines = err.stream().dropWhile(("holdfast: " + HostVerticle.STARTING)::equals).toList();
      assertThat(lines).as("the lines on standard error").hasSize(1);
      return lines.get(0);
    }

    /** Standard output, and then standard error. */
    public String text() {
      return Stream.concat(out.stream(), err.stream()).collect(Collectors.joining("\n"));
    }

    @Override
    public String toString() {
      return SuiteOutput.failures(text() + "\n") + "exit code " + code + "\nout: " + String.join("\n     ", out)
          + "\nerr: " + String.join("\n     ", err);
    }
  }

  /** Stands for SIGTERM in the test's JVM. Other signals need a process. */
  private record StopRequest(CompletableFuture<Void> made) implements Signals {
    @Override
    public void onStop(Runnable action, LongSupplier extraMs) {
      onEachStop(action);
    }

    @Override
    public void onEachStop(Runnable action) {
      made.thenRun(action);
    }

    @Override
    public void onHangUp(Runnable action) {
    }
  }

  final CommandOutput out = new CommandOutput();
  private final CommandOutput err = new CommandOutput();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final StopRequest stop = new StopRequest(new CompletableFuture<>());
  private final Process process; // null in the test's JVM

  /** Where a command in the test's JVM prints. */
  enum Outputs { PIPES, ONE_PIPE, SCREEN }

  CommandRun(Path directory, Map<String, String> environment, InputStream in, Outputs outputs, String... arguments) {
    process = null;
    PrintStream results = new PrintStream(out, true, StandardCharsets.UTF_8);
    PrintStream messages = outputs == Outputs.ONE_PIPE ? results : new PrintStream(err, true, StandardCharsets.UTF_8);
    Terminal terminal = new Terminal(in, results, messages, environment, directory.toAbsolutePath(), false,
        outputs == Outputs.SCREEN, stop);
    exitCode.whenComplete((code, failure) -> List.of(out, err).forEach(CommandOutput::close));
    exitCode.completeAsync(() -> HoldfastCommand.run(terminal, arguments).toCompletionStage().toCompletableFuture()
        .join(), command -> Await.inBackground("holdfast command", command));
  }

  CommandRun(Path directory, Map<String, String> environment, ProcessBuilder builder) throws IOException {
    builder.directory(directory.toFile()).environment().remove(AuthKey.VARIABLE);
    builder.environment().putAll(environment);
    process = builder.start();
    out.follow(process.getInputStream());
    err.follow(process.getErrorStream());
    process.onExit().thenRun(() -> exitCode.complete(process.exitValue()));
  }

  // ---------------------------------------------------------------- starting

  /** Runs {@code holdfast} to its end. It sees only these environment variables. */
  public static Ended run(Path directory, Map<String, String> environment, String... arguments) {
    return start(directory, environment, arguments).ended(RUN_S);
  }

  /** Runs a command line that begins with {@code first}. */
  public static Ended run(Path directory, Map<String, String> environment, List<String> first, String... more) {
    return run(directory, environment, Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new));
  }

  public static Ended run(Path directory, Map<String, String> environment, InputStream in, String... arguments) {
    return new CommandRun(directory, environment, in, Outputs.PIPES, arguments).ended(RUN_S);
  }

  /** Runs a command whose results a person reads. */
  public static Ended onScreen(Path directory, Map<String, String> environment, String... arguments) {
    return new CommandRun(directory, environment, InputStream.nullInputStream(), Outputs.SCREEN, arguments).ended();
  }

  public static CommandRun start(Path directory, Map<String, String> environment, String... arguments) {
    return new CommandRun(directory, environment, InputStream.nullInputStream(), Outputs.PIPES, arguments);
  }

  /** Unless told otherwise, {@code serve} listens for Python at a free port, and not for HTTP. */
  public static CommandRun fork(Path directory, Map<String, String> environment, String... arguments)
      throws IOException {
    List<String> command = HostJvm.command();
    command.addAll(List.of(arguments));
    if (command.contains("serve")) {
      TestHost.avoidDefaultPorts(command);
    }
    return program(directory, environment, command);
  }

  /** Runs a command that must succeed, by the launcher. */
  public static void byLauncher(Path directory, String javaOptions, String... words) throws IOException {
    program(directory, Map.of("HOLDFAST_JAVA_OPTS", javaOptions, AuthKey.VARIABLE, TestHost.KEY),
        Stream.concat(Stream.of(TestHost.LAUNCHER), Stream.of(words)).toList()).output(TimeUnit.MINUTES.toSeconds(10));
  }

  /** Whether a program is installed, and ends well with these arguments. */
  public static boolean works(String... command) {
    try {
      return program(Path.of("."), Map.of(), List.of(command)).ended().code() == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  /** Starts a process. It also inherits the test's environment, but for a key. */
  public static CommandRun program(Path directory, Map<String, String> environment, List<String> command)
      throws IOException {
    return new CommandRun(directory, environment, new ProcessBuilder(command));
  }

  // ---------------------------------------------------------------- input and output

  /** Sends lines to its standard input. */
  public void type(String lines) throws IOException {
    try {
      process().outputWriter(StandardCharsets.UTF_8).append(lines).append('\n').flush();
    } catch (IOException e) {
      throw endsWithin(1_000) ? new IOException("the command has ended: " + ended(), e) : e;
    }
  }

  public void endInput() throws IOException {
    process().getOutputStream().close();
  }

  /** The next line on standard output that begins like that. */
  public String awaitLine(String beginning) {
    return awaitLine(beginning, DEADLINE_S);
  }

  public String awaitLine(String beginning, long deadlineS) {
    return out.next(line -> line.startsWith(beginning), deadlineS)
        .orElseThrow(() -> missing("the line '" + beginning + "…'"));
  }

  /** The next line on standard error that contains this. */
  public String awaitError(String text) {
    return err.next(line -> line.contains(text), DEADLINE_S).orElseThrow(() -> missing("an error with '" + text + "'"));
  }

  /** What {@code serve} says about itself in its READY line. */
  public JsonObject awaitReady() {
    return new JsonObject(awaitLine(READY).substring(READY.length()));
  }

  public String awaitBridge() {
    return awaitReady().getString("bridge");
  }

  private AssertionError missing(String what) {
    return new AssertionError(what + " did not come; the command " + (endsWithin(1_000) ? "has ended: " + ended()
        : "has printed " + out.lines() + " and " + err.lines()));
  }

  // ---------------------------------------------------------------- ending

  public Process process() {
    return Objects.requireNonNull(process, "this needs a process: use CommandRun.fork or TestHost.asProcess");
  }

  /** SIGTERM. */
  public CommandRun terminate() {
    if (process == null) {
      stop.made.complete(null);
    } else {
      process.toHandle().destroy(); // Process.destroy would close our end of its output as well
    }
    return this;
  }

  /** SIGKILL. */
  public CommandRun kill() {
    process().toHandle().destroyForcibly();
    return this;
  }

  /** Sends a signal, such as STOP, and returns whether the process was still there. */
  public boolean signal(String name) {
    return works("kill", "-" + name, String.valueOf(process().pid()));
  }

  /** The processes that it has started, and theirs. */
  public List<ProcessHandle> descendants() {
    return process().isAlive() ? process.descendants().toList() : List.of();
  }

  public boolean endsWithin(long ms) {
    return await(exitCode.handle((code, failure) -> true).completeOnTimeout(false, ms, TimeUnit.MILLISECONDS),
        "a timer", Duration.ofMillis(ms).plusSeconds(DEADLINE_S));
  }

  public Ended ended() {
    return ended(DEADLINE_S);
  }

  public Ended ended(long deadlineS) {
    if (!endsWithin(TimeUnit.SECONDS.toMillis(deadlineS))) {
      abort();
      throw missing("within " + deadlineS + " s, the end of "
          + SuiteOutput.running(String.join("\n", out.lines())).orElse("the command"));
    }
    return new Ended(exitCode.join(), out.awaitAll(DEADLINE_S), err.awaitAll(DEADLINE_S));
  }

  /** Waits until it has succeeded, and returns all that it has printed. */
  public String output(long deadlineS) {
    return succeeded(ended(deadlineS)).text().strip();
  }

  public static Ended succeeded(Ended ended) {
    assertThat(ended.code()).as("%s", ended).isZero();
    return ended;
  }

  private void abort() {
    if (process == null) {
      terminate();
    } else {
      List<ProcessHandle> descendants = descendants();
      kill();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Kills a process with its descendants. In the test's JVM, stops the command and waits for its end. */
  @Override
  public void close() {
    abort();
    if (process == null) {
      ended();
    }
  }
}
