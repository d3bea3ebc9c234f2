package io.holdfast.system;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.NotebookActor;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.server.HostVerticle;
import io.holdfast.testing.DurableKit;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way into Holdfast names a library that is too old. These are the versions of Spring Boot 3.1. */
@ReleaseTest
@Tag("lane:commands") @Tag("packaging") @Tag("value")
class OldLibrariesIT {
  @TempDir
  static Path directory;

  @BeforeAll
  static void fetch() throws Exception {
    for (String artifact : List.of("com.fasterxml.jackson.core:jackson-core:2.15.4",
        "com.fasterxml.jackson.core:jackson-databind:2.15.4", "io.netty:netty-transport:4.1.110.Final")) {
      succeeded(CommandRun.program(directory, Map.of("MAVEN_OPTS", HostJvm.SHORT_LIVED), List.of("mvn", "-B", "-q",
          "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy", "-Dartifact=" + artifact,
          "-DoutputDirectory=" + directory.resolve(artifact.contains("netty") ? "netty" : "jackson")))
          .ended(CommandRun.BUILD_S));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"verticle", "voter", "host", "client", "bridge", "plain", "durable", "actors", "cluster",
      "actor kit", "durable kit"})
  void anOldJackson(String entry) throws Exception {
    assertThat(failureOf(entry, "jackson")).contains("the class path has jackson-core 2.15.4; import io.vertx");
  }

  /** The others get a Vert.x instance from the program, which cannot make one. */
  @ParameterizedTest
  @ValueSource(strings = {"cluster", "durable kit"})
  void anOldNetty(String entry) throws Exception {
    assertThat(failureOf(entry, "netty")).contains("needs Netty 4.2, but the class path has 4.1.110.Final");
  }

  private static String failureOf(String entry, String library) throws Exception {
    List<String> path = new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    path.removeIf(jar -> jar.contains("springframework") || jar.matches(library.equals("netty")
        ? ".*netty-transport-4.*" : ".*[/\\\\]jackson-(core|databind)-2.*"));
    path.add(directory.resolve(library) + File.separator + "*");
    List<String> command = new ArrayList<>(List.of(("java " + HostJvm.SHORT_LIVED).split(" ")));
    command.addAll(List.of("-cp", String.join(File.pathSeparator, path), Entry.class.getName(), entry));
    return CommandRun.program(directory, Map.of(), command).ended().text();
  }

  /** Prints the failure. */
  static final class Entry {
    public static void main(String[] arguments) {
      try {
        enter(arguments[0]);
      } catch (Exception | LinkageError failure) {
        System.out.println(failure);
      }
      Runtime.getRuntime().halt(0);
    }

    private static void enter(String way) throws Exception {
      switch (way) {
        case "verticle" -> Vertx.vertx().deployVerticle(new HostVerticle(),
            new DeploymentOptions().setConfig(JsonObject.of("data", "data"))).await();
        case "voter" -> Vertx.vertx().deployVerticle(HostVerticle.voter(Path.of("data"), 1)).await();
        case "host" -> Host.start(Vertx.vertx(), new HostOptions()).await();
        case "client" -> SharedObjects.connect(Vertx.vertx()).await();
        case "bridge" -> {
          try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            SharedObjects.connect(Vertx.vertx(), "127.0.0.1:" + own.getLocalPort(), "key").await();
          }
        }
        case "plain" -> Vertx.vertx().deployVerticle(SharedVerticle.ofPlain("a", new Tally())).await();
        case "durable" -> Vertx.vertx().deployVerticle(SharedVerticle.durable("a", Tally.class, Tally::new)).await();
        case "actors" -> Vertx.vertx().deployVerticle(Actors.of(NotebookActor.class)).await();
        case "cluster" -> Cluster.join(new ClusterOptions("127.0.0.1", 0, new byte[16])).await();
        case "actor kit" -> ActorKit.of(NotebookActor.class, "a");
        default -> DurableKit.of(vertx -> SharedVerticle.durable("a", Tally.class, Tally::new)).verify();
      }
    }
  }

  public static final class Tally {
    private long total;

    public long add(long amount) {
      return total += amount;
    }
  }
}
