package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Finds calls that would fail with a NoSuchMethodError on the oldest supported Vert.x. Its internal interfaces change
 * their return types, so the same source compiles against both versions, and a program reaches only a few of the calls.
 */
@LongTest
class OldestVertxTest {
  /** {@code docs/java.md} promises it. */
  static final String VERSION = "5.0.0";
  /** The first is part of the command, which brings its own Vert.x. The second catches the error. */
  private static final Set<String> EXEMPT = Set.of("SpinningTransport", "VanishedPeers");
  private static final String CORE = "io.vertx.core.";

  @TempDir
  Path directory;

  @Test
  void itHasEveryMethodThatWeCall() throws Exception {
    List<JavaCodeUnitAccess<?>> calls = new ClassFileImporter().importPath("target/classes").stream()
        .flatMap(own -> callsToVertx(own).stream()).toList();
    List<String> missing = new ArrayList<>();
    try (URLClassLoader oldest = new URLClassLoader(libraries(), ClassLoader.getPlatformClassLoader())) {
      assertThat(oldest.getResource("io/vertx/core/Vertx.class").toString()).contains("vertx-core-" + VERSION);
      for (JavaCodeUnitAccess<?> call : calls) {
        if (Stream.of(oldest.loadClass(call.getTargetOwner().getName()), Object.class)
            .flatMap(type -> Stream.of(type.getMethods())).noneMatch(method -> answers(method, call))) {
          missing.add(call.getDescription());
        }
      }
    }
    assertThat(calls).isNotEmpty();
    assertThat(missing).isEmpty();
  }

  /** The class path of this test, with the oldest vertx-core in place of its own. */
  private URL[] libraries() throws Exception {
    succeeded(CommandRun.program(directory, Map.of("MAVEN_OPTS", HostJvm.SHORT_LIVED), List.of("mvn", "-B", "-q",
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy", "-Dartifact=io.vertx:vertx-core:" + VERSION,
        "-DoutputDirectory=" + directory)).ended(CommandRun.BUILD_S));
    List<URL> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      boolean isCore = entry.matches(".*vertx-core-[0-9.]+jar");
      jars.add((isCore ? directory.resolve("vertx-core-" + VERSION + ".jar") : Path.of(entry)).toUri().toURL());
    }
    return jars.toArray(URL[]::new);
  }

  private static List<JavaCodeUnitAccess<?>> callsToVertx(JavaClass own) {
    return Stream.<JavaCodeUnitAccess<?>>concat(own.getMethodCallsFromSelf().stream(),
        own.getMethodReferencesFromSelf().stream())
        .filter(call -> call.getTargetOwner().getName().startsWith(CORE) && !EXEMPT.contains(own.getSimpleName()))
        .toList();
  }

  private static boolean answers(Method method, JavaCodeUnitAccess<?> call) {
    return method.getName().equals(call.getName())
        && method.getReturnType().getName().equals(call.getTarget().getRawReturnType().getName())
        && Stream.of(method.getParameterTypes()).map(Class::getName).toList()
            .equals(call.getTarget().getRawParameterTypes().stream().map(JavaClass::getName).toList());
  }
}
