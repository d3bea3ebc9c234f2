package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.model.OperationModel;
import io.holdfast.object.ObjectType;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/**
 * A script that a CPython of this machine runs: that of the environment variable {@code HOLDFAST_PYTHON} when it is
 * set, else those on the PATH and among the versions of pyenv.
 */
public final class PythonScript {
  private static final Pattern NAME = Pattern.compile(OS.WINDOWS.isCurrentOs() ? "python(3\\.(\\d+))?\\.exe"
      : "python3(\\.(\\d+))?");
  private static final Pattern VERSION = Pattern.compile("3\\.(\\d+)(\\..*)?");
  /** The minor version that the package {@code holdfast} needs. */
  public static final int OF_CLIENT = 15;
  private static final int OLDEST = 8;
  private static final int SECONDS = 180;
  private static final String CLIENT = Path.of("clients", "python").toAbsolutePath().toString();
  /** Kept, because it takes seconds to try them all. */
  private static final Map<Integer, Interpreter> BY_VERSION = new TreeMap<>(Comparator.reverseOrder());

  /** How old it may be, and its program. The minor version of the program's name; the lowest when it has none. */
  private record Candidate(int minor, Path program) {
  }

  /** A CPython that runs. */
  public record Interpreter(Path program, int minor) {
    /** Whether it is 3.{@code minor} or later. */
    public boolean isAtLeast(int wanted) {
      return minor >= wanted;
    }
  }

  private PythonScript() {
  }

  /** Empty when there is none. */
  public static Optional<Interpreter> newest() {
    return installed().stream().findFirst();
  }

  /** The newest. Skips the test when there is none. */
  public static Interpreter assumeNewest() {
    return newest().orElseGet(() -> abort("no CPython on the PATH; set HOLDFAST_PYTHON"));
  }

  /** The newest. Skips the test unless it can run Holdfast's own client. */
  public static Interpreter assumeForClient() {
    return newest().filter(python -> python.isAtLeast(OF_CLIENT))
        .orElseGet(() -> abort("no Python 3." + OF_CLIENT + " or later is installed"));
  }

  /** As {@link #all}, but skips the test when there is none. */
  public static List<Interpreter> assumeAll() {
    assumeNewest();
    return List.copyOf(all());
  }

  /** Those to test with: one of each minor version, the newest first; in a quick run the newest alone. */
  public static Collection<Interpreter> all() {
    Collection<Interpreter> installed = installed();
    return TestExtent.isFull() || installed.isEmpty() ? installed : List.of(installed.iterator().next());
  }

  /** One of each minor version, the newest first. */
  public static synchronized Collection<Interpreter> installed() {
    if (BY_VERSION.isEmpty()) {
      chosen().map(Stream::of).orElseGet(() -> candidates().filter(each -> !BY_VERSION.containsKey(each.minor))
          .map(each -> tried(each.program)).flatMap(Optional::stream))
          .forEach(python -> BY_VERSION.putIfAbsent(python.minor(), python));
    }
    if (BY_VERSION.isEmpty()) {
      Skips.goOnWithout("Python 3." + OLDEST + " or later");
    }
    return List.copyOf(BY_VERSION.values());
  }

  private static Optional<Interpreter> chosen() {
    String chosen = System.getenv("HOLDFAST_PYTHON");
    return chosen == null || chosen.isEmpty() ? Optional.empty() : Optional.of(tried(Path.of(chosen)).orElseThrow(() ->
        new AssertionError("HOLDFAST_PYTHON is '" + chosen + "', which does not run as a CPython 3." + OLDEST
            + " or later; set it to one that does, or not at all")));
  }

  /** Those whose names tell the newest version first. Those of pyenv come before its shims, which start slowly. */
  private static Stream<Candidate> candidates() {
    return Stream.concat(ofPyenv(), onPath()).filter(each -> each.minor == 0 || each.minor >= OLDEST)
        .sorted(Comparator.comparingInt(Candidate::minor).reversed());
  }

  private static Stream<Candidate> onPath() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .flatMap(folder -> filesOf(Path.of(folder))).flatMap(program -> {
          Matcher name = NAME.matcher(program.getFileName().toString());
          return name.matches() && Files.isExecutable(program)
              ? Stream.of(new Candidate(name.group(2) == null ? 0 : Integer.parseInt(name.group(2)), program))
              : Stream.empty();
        });
  }

  private static Stream<Candidate> ofPyenv() {
    return filesOf(Path.of(System.getProperty("user.home"), ".pyenv", "versions")).flatMap(folder -> {
      Matcher version = VERSION.matcher(folder.getFileName().toString());
      Path program = folder.resolve("bin").resolve("python3");
      return version.matches() && Files.isExecutable(program)
          ? Stream.of(new Candidate(Integer.parseInt(version.group(1)), program)) : Stream.empty();
    });
  }

  private static Stream<Path> filesOf(Path folder) {
    if (!Files.isDirectory(folder)) {
      return Stream.empty();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList().stream();
    } catch (IOException unreadable) {
      return Stream.empty();
    }
  }

  private static Optional<Interpreter> tried(Path program) {
    try {
      List<String> lines = run(program, List.of("-c",
          "import sys; assert sys.version_info[0] == 3; print(sys.version_info[1])"));
      int minor = Integer.parseInt(lines.get(0));
      return minor >= OLDEST ? Optional.of(new Interpreter(program, minor)) : Optional.empty();
    } catch (IOException | AssertionError | RuntimeException doesNotRun) {
      return Optional.empty();
    }
  }

  /** The lines of the script's output. Fails when it does not end well within three minutes. */
  public static List<String> run(Interpreter python, Path script, Object... arguments) throws IOException {
    return run(python, Map.of(), script, arguments);
  }

  /** The same, with more in its environment. */
  public static List<String> run(Interpreter python, Map<String, String> environment, Path script, Object... arguments)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(script.toString()));
    Arrays.stream(arguments).map(Object::toString).forEach(all::add);
    return run(python.program(), all, environment, SECONDS);
  }

  /**
   * Runs tests of {@code clients/python} in a process of their own, with the package as it is there.
   *
   * @param environment says which host they test
   * @param seconds for each test, however many there are
   * @param tests names as unittest takes them
   */
  public static void unittest(Interpreter python, Map<String, String> environment, int seconds, String... tests)
      throws IOException {
    Map<String, String> all = new TreeMap<>(environment);
    all.put("PYTHONPATH", CLIENT);
    all.put("PYTHONFAULTHANDLER", "1");
    List<String> arguments = new ArrayList<>(List.of("-W", "error::ResourceWarning", "-m", "unittest"));
    arguments.addAll(List.of(tests));
    arguments.add("--verbose"); // so that a test that hangs is named
    run(python.program(), arguments, all, seconds);
  }

  /** What {@code tests/plan.py} selects for "ci" or "release". */
  public static List<String> plan(String build) throws IOException {
    List<String> arguments = List.of("-m", "tests.plan", build);
    return run(newest().orElseThrow().program(), arguments, Map.of("PYTHONPATH", CLIENT), SECONDS);
  }

  private static List<String> run(Path program, List<String> arguments) throws IOException {
    return run(program, arguments, Map.of(), SECONDS);
  }

  static List<String> run(Path program, List<String> arguments, Map<String, String> environment, int seconds)
      throws IOException {
    Path output = Files.createTempFile("holdfast", ".out");
    Path errors = Files.createTempFile("holdfast", ".err");
    try {
      List<String> command = new ArrayList<>(List.of(program.toString()));
      command.addAll(arguments);
      ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(output.toFile())
          .redirectError(errors.toFile());
      builder.environment().putAll(environment);
      Process process = builder.start();
      if (hangs(process, errors, seconds)) {
        new ProcessBuilder("kill", "-ABRT", String.valueOf(process.pid())).start().waitFor();
        if (!process.waitFor(60, TimeUnit.SECONDS)) { // it says where its threads are, if it was started for that
          process.destroyForcibly();
        }
        fail(latestTest(errors).orElse(String.join(" ", command)) + " did not end within " + seconds + " s: "
            + Files.readString(errors));
      }
      if (process.exitValue() != 0) {
        String said = Files.readString(errors);
        String failed = SuiteOutput.failures(said + "\n" + Files.readString(output));
        assertThat(process.exitValue()).as("%sexit of %s: %s", !failed.isEmpty() ? failed
            : latestTest(errors).map(test -> "ended in " + test + "; ").orElse(""), command, said).isZero();
      }
      return Files.readAllLines(output);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    } finally {
      for (File file : List.of(output.toFile(), errors.toFile())) {
        if (!file.delete()) { // on Windows, it can stay open for a moment after the process has ended
          file.deleteOnExit();
        }
      }
    }
  }

  /** Waits for its end, for as long as it begins another test in each such period. */
  private static boolean hangs(Process process, Path errors, int seconds) throws IOException, InterruptedException {
    Optional<String> before = Optional.empty();
    while (!process.waitFor(seconds, TimeUnit.SECONDS)) {
      Optional<String> latest = latestTest(errors);
      if (latest.equals(before)) {
        return true;
      }
      before = latest;
    }
    return false;
  }

  private static Optional<String> latestTest(Path errors) throws IOException {
    return SuiteOutput.running(new String(Files.readAllBytes(errors), StandardCharsets.UTF_8));
  }

  /** The operation that serves a method of Python's type: the one of that name, or the one that says so. */
  public static String operation(ObjectType type, String method) {
    Collection<OperationModel> operations = type.model().operations();
    return operations.stream().map(OperationModel::name).filter(method::equals).findFirst()
        .or(() -> operations.stream().filter(one -> one.python().contains(method)).map(OperationModel::name)
            .findFirst())
        .orElseThrow(() -> new AssertionError(type.name() + " has no operation for Python's " + method));
  }
}
