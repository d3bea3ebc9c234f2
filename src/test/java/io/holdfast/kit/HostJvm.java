package io.holdfast.kit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How tests run Holdfast in a JVM of its own. Most of these end before an optimizing compiler pays. Integration tests
 * start hundreds, so they use the jar that was just built and an archive of its classes, as the launcher does.
 */
public final class HostJvm {
  /** Options for any other JVM that ends soon. */
  public static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
  private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String JAR = System.getProperty("holdfast.jar", ""); // empty while unit tests run
  public static final String CLASS_PATH = JAR.isEmpty() ? absolute(System.getProperty("java.class.path"))
      : JAR + File.pathSeparator + Path.of(JAR).resolveSibling("test-classes");
  private static final Path ARCHIVE = Path.of(JAR).resolveSibling("class-archive");
  private static boolean hasTried; // to make it

  private HostJvm() {
  }

  /** Makes the archive ahead of the tests, so that the first ones have it too. Needs {@code -Dholdfast.jar}. */
  public static void main(String[] arguments) {
    System.out.println(hasArchive() ? "made" : "this Java makes none, so hosts start more slowly");
  }

  /** The command {@code holdfast}, without its arguments. @param options more of them for the JVM */
  public static List<String> command(String... options) {
    return commandFrom(CLASS_PATH, options);
  }

  /** The same with other classes, such as those of a release. */
  public static List<String> commandFrom(String classPath, String... options) {
    List<String> command = javaFrom(classPath, options);
    command.add("io.holdfast.Main");
    return command;
  }

  /** The command {@code java} for any program that uses Holdfast, up to the program's class or source file. */
  public static List<String> java(String... options) {
    return javaFrom(CLASS_PATH, options);
  }

  public static List<String> javaFrom(String classPath, String... options) {
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(options(classPath));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", classPath));
    return command;
  }

  /** Hosts run in directories of their own. */
  private static String absolute(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator)).map(entry -> new File(entry).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static List<String> options(String classPath) {
    List<String> options = new ArrayList<>(List.of("-Dio.netty.jfr.enabled=false"));
    options.addAll(List.of(SHORT_LIVED.split(" ")));
    options.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
    String electionTimeoutMs = System.getProperty(ClusterTurn.ELECTION_TIMEOUT);
    if (electionTimeoutMs != null) {
      options.add("-D" + ClusterTurn.ELECTION_TIMEOUT + "=" + electionTimeoutMs);
    }
    // It pays after a dozen starts. With a class path that does not fit, Java would not even use its own archive.
    if (!JAR.isEmpty() && classPath.startsWith(JAR) && !TestExtent.isQuick() && hasArchive()) {
      options.addAll(List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
    }
    return options;
  }

  /** Tests run in several JVMs. The first one makes the archive, and the others do without it meanwhile. */
  private static synchronized boolean hasArchive() {
    try (FileChannel one = FileChannel.open(Path.of(ARCHIVE + ".lock"), StandardOpenOption.CREATE,
        StandardOpenOption.WRITE)) {
      if (!isFresh() && !hasTried && one.tryLock() != null && !isFresh()) {
        hasTried = true;
        make(ARCHIVE);
      }
      return isFresh();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isFresh() throws IOException {
    return Files.exists(ARCHIVE)
        && Files.getLastModifiedTime(ARCHIVE).compareTo(Files.getLastModifiedTime(Path.of(JAR))) >= 0;
  }

  private static void make(Path archive) throws IOException {
    Path made = Path.of(archive + ".new");
    Path data = Files.createTempDirectory("rehearsal");
    run("-Xshare:off", "-XX:TieredStopAtLevel=1", "-XX:DumpLoadedClassList=" + archive + ".classes", "-cp", JAR,
        "io.holdfast.cli.Rehearsal", data.toString(), "cluster");
    run("-Xshare:dump", "-XX:SharedClassListFile=" + archive + ".classes", "-XX:SharedArchiveFile=" + made, "-cp",
        JAR);
    if (Files.exists(made)) {
      Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE); // half an archive would crash a JVM
    }
  }

  private static void run(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(List.of(arguments));
    try {
      new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor(); // without an archive, starts take longer
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted while the class archive was made", e);
    }
  }
}
