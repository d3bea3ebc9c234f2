package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples with ordinary classes in this JVM, compiled without flags. {@link ExamplesIT} starts processes. */
@Timeout(120)
class SharingExamplesTest {
  @TempDir
  Path classes;

  private URLClassLoader compile(String directory, String name) throws Exception {
    SourceCode.compile(classes, name, Files.readString(Path.of("examples", directory, name + ".java")), List.of());
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
  }

  private static Object run(Class<?> example, String method, Vertx vertx) throws Exception {
    return example.getMethod(method, Vertx.class).invoke(null, vertx);
  }

  @Test
  void anImmutableEmployeeInASharedListGetsARaise() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (URLClassLoader loader = compile("java-employee", "EmployeeExample")) {
      assertThat(run(loader.loadClass("EmployeeExample"), "run", vertx)).isEqualTo("bob earns 1100.0");
    } finally {
      vertx.close().await();
    }
  }

  @StartsCluster
  @Test
  void oneNodeCallsTheThermometerOfAnother() throws Exception {
    try (URLClassLoader loader = compile("java-cluster", "ThermometerNode");
        LocalCluster cluster = new LocalCluster()) {
      cluster.host(new HostOptions());
      Class<?> node = loader.loadClass("ThermometerNode");
      assertThat(run(node, "share", cluster.vertx())).isEqualTo("node 1 shares hall");
      assertThat(run(node, "read", cluster.vertx())).isEqualTo("hall has 21.5");
    }
  }
}
