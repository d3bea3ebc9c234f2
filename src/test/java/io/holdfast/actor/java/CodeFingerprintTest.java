package io.holdfast.actor.java;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class CodeFingerprintTest {
  @TempDir
  private Path work;

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments)).isZero();
  }

  private Path build(int rate, int port) throws Exception {
    Path classes = Files.createTempDirectory(work, "a build");
    run("javac", "-proc:none", "-d", classes.toString(), Files.writeString(work.resolve("Till.java"), """
        package shop;
        abstract class Till extends io.holdfast.actor.Actor<Record> { Runnable sale = () -> Money.cents(2.5); }
        class Money { static double cents(double euros) { return %d * euros; } }
        class Web { int port = %d; }""".formatted(rate, port)).toString());
    return classes;
  }

  private static Long fingerprint(Path classes) throws Exception {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      return CodeFingerprint.of(loader.loadClass("shop.Till"));
    }
  }

  @Test
  void itChangesWithAClassThatTheActorUsesAndNotWithOthersOrThePackaging() throws Exception {
    Path jar = work.resolve("shop.jar");
    run("jar", "cf", jar.toString(), "-C", build(100, 443).toString(), ".");
    assertThat(fingerprint(build(100, 80))).isEqualTo(fingerprint(jar)).isNotEqualTo(fingerprint(build(10, 80)));
  }
}
