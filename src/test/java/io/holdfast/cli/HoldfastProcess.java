package io.holdfast.cli;

import io.holdfast.kit.HostJvm;
import io.holdfast.kit.SuiteOutput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A real {@code holdfast} process, as a user starts one. */
public final class HoldfastProcess implements AutoCloseable {
  /** For a run of Maven, which may have to download its plugins. */
  static final long BUILD_S = 600;
  private static final long DEADLINE_S = 120;
  /** What follows such a warning: an exception with the place of the thread. */
  private static final Pattern BLOCKED = Pattern.compile("\\tat |io\\.vertx\\.core\\.VertxException: Thread blocked");
  private static final String NO_MORE = "\0"; // no process prints that

  /** What a process that has ended left behind. */
  public record Ended(int code, List<String> out, List<String> err) {
    String onlyError() {
      if (err.size() != 1) {
        throw new AssertionError("one line on stderr was expected, not " + err);
      }
      return err.get(0);
    }

    @Override
    public String toString() {
      return SuiteOutput.failures(String.join("\n", out) + "\n" + String.join("\n", err)) + "exit code " + code
          + "\nout: " + String.join("\n     ", out) + "\nerr: " + String.join("\n     ", err);
    }
  }

  private final Process process;
  private final List<String> out = new ArrayList<>();
  private final BlockingQueue<String> newLines = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> newErrors = new LinkedBlockingQueue<>();
  private final CompletableFuture<List<String>> allOut;
  private final CompletableFuture<List<String>> allErr;

  private HoldfastProcess(Process process) {
    this.process = process;
    allOut = lines(process.getInputStream(), newLines);
    allErr = lines(process.getErrorStream(), newErrors);
  }

  /** Starts the built classes in that directory. Unless told, a host has a python entrance, and none for HTTP. */
  static HoldfastProcess start(Path directory, Map<String, String> environment,
      String... arguments) throws IOException {
    List<String> command = HostJvm.command();
    command.addAll(List.of(arguments));
    if (command.contains("serve") && !command.contains("--python")) {
      command.addAll(List.of("--python", "127.0.0.1:0"));
    }
    if (command.contains("serve") && !command.contains("--http")) {
      command.addAll(List.of("--http", "off"));
    }
    return startCommand(directory, environment, command);
  }

  public static HoldfastProcess startCommand(Path directory, Map<String, String> environment,
      List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().remove("HOLDFAST_AUTHKEY");
    builder.environment().putAll(environment);
    return new HoldfastProcess(builder.start());
  }

  static Ended run(Path directory, String... arguments) throws Exception {
    return start(directory, Map.of(), arguments).ended();
  }

  /** Without Vert.x's reports of blocked threads, which a busy machine causes, too. {@link EventLoopsIT} judges. */
  private static CompletableFuture<List<String>> lines(InputStream stream, BlockingQueue<String> heard) {
    CompletableFuture<List<String>> all = new CompletableFuture<>();
    Thread reader = new Thread(() -> {
      List<String> lines = new ArrayList<>();
      try (BufferedReader in = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
        boolean isOfMachine = false;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          isOfMachine = line.contains("BlockedThreadChecker") || isOfMachine && BLOCKED.matcher(line).lookingAt();
          if (!isOfMachine) {
            lines.add(line);
            heard.add(line);
          }
        }
        all.complete(lines);
        heard.add(NO_MORE);
      } catch (IOException e) {
        all.completeExceptionally(new UncheckedIOException(e));
      }
    }, "output of a holdfast process");
    reader.setDaemon(true);
    reader.start();
    return all;
  }

  /** Sends lines to its standard input. */
  public void type(String lines) throws IOException {
    OutputStream in = process.getOutputStream();
    in.write((lines + "\n").getBytes(StandardCharsets.UTF_8));
    in.flush();
  }

  public void endInput() throws IOException {
    process.getOutputStream().close();
  }

  /** The next line on standard output that begins like that. */
  public String awaitLine(String beginning) throws Exception {
    return awaitLine(beginning, DEADLINE_S);
  }

  public String awaitLine(String beginning, long deadlineS) throws Exception {
    while (true) {
      String line = newLines.poll(deadlineS, TimeUnit.SECONDS);
      if (line == null || line.equals(NO_MORE)) {
        newLines.add(NO_MORE);
        throw new AssertionError("no line '" + beginning + "…' came " + (line == null ? "within " + deadlineS + " s"
            : "before the output ended") + ", but " + out + (process.isAlive() ? "" : "; the process ended: "
            + ended()));
      }
      out.add(line);
      if (line.startsWith(beginning)) {
        return line;
      }
    }
  }

  /** The next line on standard error that contains this. */
  String awaitError(String text) throws Exception {
    while (true) {
      String line = newErrors.poll(DEADLINE_S, TimeUnit.SECONDS);
      if (line == null || line.equals(NO_MORE)) {
        throw new AssertionError("no line with '" + text + "' came on standard error");
      } else if (line.contains(text)) {
        return line;
      }
    }
  }

  /** Where the bridge listens, from the READY line. */
  public String awaitBridge() throws Exception {
    return awaitLine("READY ").replaceAll(".*\"bridge\":\"([^\"]*)\".*", "$1");
  }

  /** Where the python entrance listens, from the READY line. */
  String awaitPython() throws Exception {
    return awaitLine("READY ").replaceAll(".*\"python\":\"([^\"]*)\".*", "$1");
  }

  /** SIGTERM. */
  public HoldfastProcess terminate() {
    process.toHandle().destroy(); // Process.destroy would close our end of its output as well
    return this;
  }

  /** SIGKILL: the process has no say in it. */
  public HoldfastProcess kill() {
    process.toHandle().destroyForcibly(); // likewise
    return this;
  }

  /** Sends it a signal, such as STOP. */
  public void signal(String name) throws IOException {
    new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start().onExit().join();
  }

  /** The processes that it has started, and theirs. */
  List<ProcessHandle> descendants() {
    return process.descendants().toList();
  }

  /** Whether it ended by itself before so much time had passed. */
  public boolean endsWithin(long ms) throws InterruptedException {
    return process.waitFor(ms, TimeUnit.MILLISECONDS);
  }

  public Ended ended() throws Exception {
    return ended(DEADLINE_S);
  }

  Ended ended(long deadlineS) throws Exception {
    if (!process.waitFor(deadlineS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      List<String> said = List.copyOf(allOut.getNow(out));
      throw new AssertionError(SuiteOutput.running(String.join("\n", said)).orElse("the process")
          + " did not end within " + deadlineS + " s; it had said " + said);
    }
    return new Ended(process.exitValue(), allOut.get(DEADLINE_S, TimeUnit.SECONDS), allErr.get(DEADLINE_S,
        TimeUnit.SECONDS));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
