package io.holdfast.bench.peers;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A version of Holdfast that is measured: the directory with its sources and its launcher. */
public record Build(String name, Path root) {

  public static final Build OWN = new Build("holdfast", Path.of("").toAbsolutePath());

  /** That of {@code bench/run --against}. */
  public static Optional<Build> other() {
    return Optional.of(System.getProperty("bench.against", "")).filter(root -> !root.isEmpty())
        .map(root -> Path.of(root).toAbsolutePath()).map(root -> new Build(root.getFileName().toString(), root));
  }

  public static List<Build> all() {
    return Stream.concat(Stream.of(OWN), other().stream()).toList();
  }

  public Path launcher() {
    return root.resolve("holdfast");
  }

  /** The class path of this JVM, with this build's classes in place of the working tree's. */
  public String classPath() {
    Path classes = Path.of("target", "classes");
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).equals(classes) ? root.resolve(classes).toString() : entry)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** What the caller has in {@code HOLDFAST_JAVA_OPTS} is not for the other build, so that options can be compared. */
  public String javaOptions(int heapMegabytes) {
    return "-Xmx" + heapMegabytes + "m " + (equals(OWN) ? System.getenv().getOrDefault("HOLDFAST_JAVA_OPTS", "") : "");
  }
}
