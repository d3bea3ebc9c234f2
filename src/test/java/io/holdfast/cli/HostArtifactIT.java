package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs a project whose only dependency is {@code io.holdfast:holdfast-host}, as docs/java.md has it. */
@Tag("lane:guides") @Tag("packaging")
class HostArtifactIT {
  private static final String KEY = "the-key-of-a-project-of-its-own";
  private static final String PROGRAM = """
      import io.holdfast.client.SharedObjects;
      import io.holdfast.server.HostVerticle;
      import io.vertx.core.DeploymentOptions;
      import io.vertx.core.Vertx;
      import io.vertx.core.json.JsonObject;

      public class Shop {
        public static void main(String[] args) {
          Vertx vertx = Vertx.vertx();
          vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(args[0])))
              .compose(id -> SharedObjects.connect(vertx))
              .compose(objects -> objects.counter("starts").add(1))
              .onComplete(done -> System.out.println("start " + (done.failed() ? done.cause() : done.result())));
        }
      }
      """;

  @TempDir
  Path directory;

  @AfterEach
  void deleteTheLinks() throws IOException {
    MavenRepository.deleteLinks(directory);
  }

  @Test
  void itHasEveryOptionalLibraryExceptS3AndTheLoggingBackend() throws IOException {
    List<String> optional = JavaArtifactIT.OPTIONAL.matcher(Files.readString(Path.of("pom.xml"))).results()
        .map(found -> found.group(1)).toList();
    String host = Files.readString(Path.of("src/assembly/holdfast-host/pom.xml"));
    assertThat(optional).filteredOn(name -> !host.contains("<artifactId>" + name + "<"))
        .containsExactly("s3", "sts", "url-connection-client", "logback-classic");
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void mavenBuildsDurableHost() throws Exception {
    Files.writeString(directory.resolve("pom.xml"), """
        <project><modelVersion>4.0.0</modelVersion><groupId>shop</groupId><artifactId>shop</artifactId>
        <version>1</version><properties><maven.compiler.source>25</maven.compiler.source>
        <maven.compiler.target>25</maven.compiler.target></properties>%s</project>
        """.formatted(documented("xml")));
    build("mvn -B -q compile dependency:copy-dependencies -DoutputDirectory=lib");
    requireDurableHost("target/classes");
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void gradleBuildsDurableHost() throws Exception {
    assumeTrue(shell(Map.of(), "which gradle").ended().code() == 0, "Gradle is not installed");
    Files.writeString(directory.resolve("settings.gradle"), "rootProject.name = 'shop'");
    Files.writeString(directory.resolve("build.gradle"), """
        plugins { id 'java' }
        %s
        task libraries(type: Copy) { from configurations.runtimeClasspath; into 'lib' }
        """.formatted(documented("groovy")));
    build("gradle --no-daemon -q \"-Dmaven.repo.local=$PWD/repository\" classes libraries");
    requireDurableHost("build/classes/java/main");
  }

  private static String documented(String language) throws IOException {
    return ReadmeIT.blocks(language, Files.readString(Path.of("docs/java.md"))).get(0);
  }

  private void build(String command) throws Exception {
    Files.writeString(Files.createDirectories(directory.resolve("src/main/java")).resolve("Shop.java"), PROGRAM);
    succeeded(shell(MavenRepository.in(directory), command).ended(CommandRun.BUILD_S));
    List<String> tested = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> new File(entry).getName()).toList();
    List<String> resolved = List.of(directory.resolve("lib").toFile().list());
    assertThat(resolved).noneMatch(name -> name.startsWith("h2") || name.startsWith("logback"));
    assertThat(resolved).filteredOn(name -> !name.startsWith("holdfast-") && !tested.contains(name))
        .as("libraries and versions that Holdfast is not tested with").isEmpty();
  }

  private void requireDurableHost(String classes) throws Exception {
    Files.writeString(directory.resolve("key"), KEY);
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    String http = ClusterOfHosts.freeAddress();
    JsonObject config = JsonObject.of("data", "data", "authkeyFile", "key", "bridge", "127.0.0.1:0",
        "python", "127.0.0.1:0", "http", JsonObject.of("address", http),
        "cluster", JsonObject.of("address", ClusterOfHosts.freeAddress(), "secretFile", "secret", "expect", 1));
    String library = Pattern.compile("/lib/htm/[^']+")
        .matcher(Files.readString(Path.of("src/main/resources/io/holdfast/http/page/preact.js"))).results()
        .findFirst().orElseThrow().group();
    for (int start = 1; start <= 2; start++) {
      try (CommandRun host = shell(Map.of(),
          "java " + HostJvm.SHORT_LIVED + " -cp '" + classes + ":lib/*' Shop '" + config + "'")) {
        assertThat(host.awaitLine("start ")).isEqualTo("start " + start);
        for (String path : List.of("/", library, "/metrics")) {
          HttpResponse<String> page = HttpClient.newHttpClient().send(
              HttpRequest.newBuilder(URI.create("http://" + http + path)).header("Authorization", "Bearer " + KEY)
                  .timeout(Duration.ofSeconds(60)).build(), HttpResponse.BodyHandlers.ofString());
          assertThat(page.statusCode()).as("%s: %s", path, page.body()).isEqualTo(200);
        }
        host.kill().ended();
      }
    }
  }

  private CommandRun shell(Map<String, String> environment, String command) throws IOException {
    return CommandRun.program(directory, environment, List.of("bash", "-c", "exec " + command));
  }
}
