package io.holdfast.cli;

import io.holdfast.kit.Directories;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.TestExtent;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A local repository of one test, in which this build of Holdfast is installed. */
final class MavenRepository {
  private MavenRepository() {
  }

  static String ownVersion() throws IOException {
    return Files.readString(Path.of("pom.xml")).replaceAll("(?s).*?<version>(.*?)<.*", "$1");
  }

  /**
   * Makes one. In a full run it has nothing else, as for a new user; otherwise it has links to what this machine has
   * downloaded.
   *
   * @return the environment in which Maven uses it
   */
  static Map<String, String> in(Path directory) throws IOException {
    Path there = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
        .filter(entry -> entry.getFileName().toString().startsWith("vertx-core-")).findFirst().orElseThrow();
    for (int i = 0; i < 5; i++) { // io/vertx/vertx-core/VERSION/jar
      there = there.getParent();
    }
    Path repository = directory.resolve("repository");
    if (!TestExtent.isFull()) {
      link(there, repository, "io");
      link(there.resolve("io"), repository.resolve("io"), "holdfast");
    }
    install("holdfast", repository);
    install("holdfast-host", repository);
    return Map.of("MAVEN_OPTS", HostJvm.SHORT_LIVED + " -Dmaven.repo.local=" + repository);
  }

  private static void install(String artifact, Path repository) throws IOException {
    String name = artifact + "-" + ownVersion();
    Path place = Files.createDirectories(repository.resolve("io/holdfast/" + artifact + "/" + ownVersion()));
    Path jar = Files.copy(Path.of("target", artifact + ".jar"), place.resolve(name + ".jar"));
    try (FileSystem content = FileSystems.newFileSystem(jar)) {
      Files.copy(content.getPath("META-INF/maven/io.holdfast", artifact, "pom.xml"), place.resolve(name + ".pom"));
    }
  }

  /** JUnit would warn about each of them. */
  static void deleteLinks(Path directory) throws IOException {
    for (Path link : Directories.walk(directory).filter(Files::isSymbolicLink).toList()) {
      Files.delete(link);
    }
  }

  private static void link(Path from, Path to, String except) throws IOException {
    Files.createDirectories(to);
    for (Path file : Directories.list(from).filter(each -> !each.getFileName().toString().equals(except)).toList()) {
      Files.createSymbolicLink(to.resolve(file.getFileName()), file);
    }
  }
}
