package io.holdfast.server.settings;

import io.holdfast.overview.Ages;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The process as a command sees it.
 *
 * @param in standard input
 * @param out standard output, for results
 * @param err standard error, for messages
 * @param environment the environment variables
 * @param directory the working directory
 * @param interactive whether standard error is a terminal, so that progress can be drawn in place
 * @param onScreen whether standard output is a terminal too, so that a person reads the results
 * @param signals tells when to stop or to reload
 */
@ApiStatus.Internal
public record Terminal(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment,
    Path directory, boolean interactive, boolean onScreen, Signals signals) {
  /** The usual command for Python on this system, for messages. */
  public static final String PYTHON = ProgramSearch.ON_WINDOWS ? "python" : "python3";

  /** A terminal whose results a program reads. */
  public Terminal(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment, Path directory,
      boolean interactive) {
    this(in, out, err, environment, directory, interactive, false, new StopSignal());
  }

  /** The terminal of this process. */
  public static Terminal ofProcess() {
    Map<String, String> environment = System.getenv();
    // Java cannot ask about standard error alone; the launcher can, and says so
    boolean interactive = environment.getOrDefault("HOLDFAST_TERMINAL", System.console() == null ? "0" : "1")
        .equals("1");
    return new Terminal(System.in, System.out, System.err, environment, Path.of("").toAbsolutePath(), interactive,
        interactive && System.console() != null, new StopSignal());
  }

  /**
   * A leading {@code ~} is the home directory: no shell expands it in a file of settings, or behind {@code --data=}.
   *
   * @throws UsageException if the path also exists below a directory named {@code ~}, which may have the user's data
   */
  public Path resolve(String path) {
    Path literal = directory.resolve(path).normalize();
    if (!path.equals("~") && !path.startsWith("~/")) {
      return literal;
    } else if (Files.exists(literal)) {
      throw new UsageException(UsageException.shown(path) + " means the home directory, but "
          + UsageException.shown(literal) + " exists and may have your data; move it to the home directory, or write "
          + UsageException.shown("./" + path));
    }
    String home = environment.getOrDefault("HOME", "");
    return directory.resolve((home.isEmpty() ? System.getProperty("user.home") : home) + path.substring(1)).normalize();
  }

  /** The path of the Python 3 on the PATH. */
  public Optional<String> python() {
    return new ProgramSearch(environment).python();
  }

  public static String oneLine(String message) {
    return message == null ? "" : message.replaceAll("\\s*\\R\\s*", " ")
        .replaceAll("[\\p{Cc}\\u202A-\\u202E\\u2066-\\u2069]", "?"); // these turn the rest of a line around
  }

  /** An estimate as the end of a sentence; nothing if there is none. */
  public static String timeLeft(long seconds) {
    return seconds < 0 ? "" : ", about " + Ages.text(seconds * 1000) + " left";
  }

  /** This terminal with its messages in the log. It is not interactive, or the link that signs in would be logged. */
  public Terminal logged() {
    PrintStream logged = new PrintStream(err) {
      @Override
      public void println(String line) {
        LogLevels.logger("Server").info("{}", line.replaceFirst("^holdfast: ", ""));
      }
    };
    return new Terminal(in, out, logged, environment, directory, false, false, signals);
  }

  /** Prints one line to standard error. */
  public void say(String line) {
    err.println("holdfast: " + line);
  }
}
