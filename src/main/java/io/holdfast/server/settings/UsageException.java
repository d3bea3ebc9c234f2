package io.holdfast.server.settings;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** A bad option or setting. The message is one line: the option, its value, what is wrong and what to do. */
@ApiStatus.Internal
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient List<String> lines;
  private int exitCode = ExitCode.USAGE;

  public UsageException(String message) {
    this(List.of(message));
  }

  private UsageException(List<String> lines) {
    super(String.join("\n", lines), null, false, false);
    this.lines = lines;
  }

  /** Several errors, each with a line of its own. */
  public static UsageException all(List<UsageException> problems) {
    return new UsageException(problems.stream().flatMap(problem -> problem.lines.stream()).distinct().toList())
        .mayPassIf(problems.stream().allMatch(problem -> problem.exitCode == ExitCode.FAILED));
  }

  /**
   * The setting may be right, and the cause may pass, as a full disk or a taken port does. A service manager tries
   * again unless the exit code says that a setting is wrong.
   */
  public UsageException mayPassIf(boolean mayPass) {
    exitCode = mayPass ? ExitCode.FAILED : ExitCode.USAGE;
    return this;
  }

  public int exitCode() {
    return exitCode;
  }

  /** The message of each error. */
  public List<String> lines() {
    return lines;
  }

  /**
   * A value that is written wrong.
   *
   * @param source the option, {@code --bridge}, or the file and its key, {@code conf/holdfast.json: bridge}
   * @param allowed begins with a verb: {@code use HOST:PORT}
   */
  public static UsageException of(String source, Object value, String allowed) {
    return new UsageException(source + ": invalid value " + shown(value) + "; " + allowed);
  }

  /**
   * A value that is written well but does not work here.
   *
   * @param problem with what to do about it, behind a semicolon
   */
  public static UsageException unusable(String source, Object value, String problem) {
    return new UsageException(source + ": cannot use " + shown(value) + ": " + problem);
  }

  /** The value in quotes, on one line and of bounded length. */
  public static String shown(Object value) {
    String text = "'" + String.valueOf(value).replaceAll("\\p{Cntrl}", "?") + "'";
    return text.length() <= 120 ? text : text.substring(0, 120) + "…'";
  }
}
