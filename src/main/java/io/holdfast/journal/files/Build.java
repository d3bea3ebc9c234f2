package io.holdfast.journal.files;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Tells builds of Holdfast apart by their classes. The version would not: many builds have the same. Nor would the
 * jar, which may also have an application that changes with each deployment.
 */
final class Build {
  /** Only this process has it if its classes cannot be listed. */
  static final long ID = find();
  private static final String CLASSES = "io/holdfast/";

  private Build() {
  }

  private static long find() {
    try {
      URL own = Build.class.getResource("Build.class");
      URLConnection source = own.openConnection();
      source.setUseCaches(false); // so that the jar is its own to close
      return source instanceof JarURLConnection jar ? ofJar(jar)
          : ofDirectory(Path.of(own.toURI()).getParent().getParent().getParent());
    } catch (IOException | URISyntaxException | RuntimeException unknown) {
      return System.nanoTime();
    }
  }

  private static long ofJar(JarURLConnection source) throws IOException {
    try (JarFile jar = source.getJarFile()) {
      return jar.stream().filter(entry -> entry.getName().contains(CLASSES) && entry.getName().endsWith(".class"))
          .mapToLong(JarEntry::getCrc).filter(sum -> sum >= 0).reduce(Long::sum).orElseThrow();
    }
  }

  private static long ofDirectory(Path classes) throws IOException {
    long all = 0;
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        CRC32 sum = new CRC32(); // as a jar has it
        sum.update(Files.readAllBytes(file));
        all += sum.getValue();
      }
    }
    return all;
  }
}
