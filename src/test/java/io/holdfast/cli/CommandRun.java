package io.holdfast.cli;

import io.holdfast.cli.HoldfastProcess.Ended;
import io.holdfast.server.settings.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A command run inside the test's own JVM, with a terminal of its own. */
public final class CommandRun {
  private CommandRun() {
  }

  public static Ended run(Path directory, Map<String, String> environment, String... arguments) throws Exception {
    return run(directory, environment, InputStream.nullInputStream(), arguments);
  }

  /** As above. @param in its standard input */
  static Ended run(Path directory, Map<String, String> environment, InputStream in, String... arguments)
      throws Exception {
    return run(directory, environment, in, false, arguments);
  }

  private static Ended run(Path directory, Map<String, String> environment, InputStream in, boolean onScreen,
      String... arguments) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(in, new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8), environment, directory, false, onScreen);
    int code = HoldfastCommand.run(terminal, arguments).toCompletionStage().toCompletableFuture().get(300,
        TimeUnit.SECONDS);
    return new Ended(code, lines(out), lines(err));
  }

  /** Runs a command whose results a person reads. */
  static Ended onScreen(Path directory, Map<String, String> environment, String... arguments) throws Exception {
    return run(directory, environment, InputStream.nullInputStream(), true, arguments);
  }

  private static List<String> lines(ByteArrayOutputStream bytes) {
    return bytes.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
