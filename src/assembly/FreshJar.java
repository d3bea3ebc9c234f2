import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the jar of a checkout if it is missing or older than the sources. holdfast.cmd runs this, because cmd can
 * neither compare the times of files nor wait for a lock.
 */
final class FreshJar {
  private static final List<String> SOURCES = List.of("pom.xml", "src/main",
      "examples/python-manager/leases/worker.py", "clients/python/holdfast/worker.py");

  private FreshJar() {
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Path root = Path.of(args[0]).normalize();
    Path jar = root.resolve("target/holdfast-run.jar");
    if (isFresh(root, jar)) {
      return;
    }
    Path lock = Files.createDirectories(jar.getParent()).resolve("holdfast-cmd.lock");
    try (FileChannel builders = FileChannel.open(lock, CREATE, WRITE)) {
      builders.lock();
      if (!isFresh(root, jar)) {
        build(root, jar);
      }
    }
  }

  private static boolean isFresh(Path root, Path jar) throws IOException {
    long built = jar.toFile().lastModified(); // 0 if it is missing
    for (Path source : SOURCES.stream().map(root::resolve).filter(Files::exists).toList()) {
      try (Stream<Path> newer = Files.find(source, Integer.MAX_VALUE,
          (file, about) -> about.lastModifiedTime().toMillis() > built)) {
        if (newer.findAny().isPresent()) {
          return false;
        }
      }
    }
    return true;
  }

  private static void build(Path root, Path jar) throws IOException, InterruptedException {
    if (Stream.of(System.getenv("PATH").replace("\"", "").split(";"))
        .noneMatch(place -> new File(place, "mvn.cmd").exists() || new File(place, "mvn.exe").exists())) {
      fail("Maven is missing: install Maven 3.10 or later and put mvn on the PATH; it is needed to build " + jar);
    }
    System.err.println("holdfast: building " + jar + " (only needed once, and after the sources change)");
    Path log = jar.resolveSibling("holdfast-build.log");
    String made = "target/holdfast-run.jar.new"; // relative, so that cmd finds nothing to interpret
    ProcessBuilder maven = new ProcessBuilder("cmd", "/c", "mvn", "-q", "-B", "-Dmaven.test.skip=true",
        "-Dassembly.skipAssembly=true", "-Drun.jar=" + made, "package");
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    if (maven.directory(root.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor() != 0) {
      new String(Files.readAllBytes(log), Charset.defaultCharset()).lines().limit(5).forEach(System.err::println);
      fail("the build failed; the whole output is in " + log);
    }
    try {
      Files.move(root.resolve(made), jar, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      fail("cannot replace " + jar + "; stop the hosts and workers that use it, and try again");
    }
  }

  private static void fail(String message) {
    System.err.println("holdfast: " + message);
    System.exit(2);
  }
}
