package io.holdfast.cli;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.kit.Directories;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Finds calls that would fail with a NoSuchMethodError on another version of Vert.x. Its internal interfaces change
 * their return types, so the same source compiles against both versions, and a program reaches only a few of the calls.
 */
final class OlderVertx {
  /** The first is part of the command, which brings its own Vert.x. The second catches the error. */
  private static final Set<String> EXEMPT = Set.of("SpinningTransport", "VanishedPeers");
  private static final String CORE = "io.vertx.core.";

  private OlderVertx() {
  }

  /** @param libraries a directory with the jars of that version, and those that it needs */
  static List<String> missingMethods(Path holdfast, Path libraries) throws IOException, ClassNotFoundException {
    List<URL> jars = new ArrayList<>();
    for (Path file : Directories.list(libraries).toList()) {
      jars.add(file.toUri().toURL());
    }
    List<String> missing = new ArrayList<>();
    try (URLClassLoader older = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        JarFile jar = new JarFile(holdfast.toFile())) {
      for (JavaClass own : new ClassFileImporter().importJar(jar)) {
        for (JavaCodeUnitAccess<?> call : callsToVertx(own)) {
          if (Stream.of(older.loadClass(call.getTargetOwner().getName()), Object.class)
              .flatMap(type -> Stream.of(type.getMethods())).noneMatch(method -> answers(method, call))) {
            missing.add(call.getDescription());
          }
        }
      }
    }
    return missing;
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
