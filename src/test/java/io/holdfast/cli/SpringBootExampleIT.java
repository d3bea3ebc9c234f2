package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds and runs examples/spring-boot as its README says. */
@ReleaseTest
@Tag("lane:commands") @Tag("server") @Tag("examples") @Tag("packaging")
class SpringBootExampleIT {
  private static final Path EXAMPLE = Path.of("examples/spring-boot");
  private static final String JAR = "-jar target/shop-1.0.jar";
  /** With the resources as plain files on the class path. */
  private static final String AS_IN_AN_IDE = "-cp src/main/resources:target/shop-1.0.jar "
      + "org.springframework.boot.loader.launch.JarLauncher";

  @TempDir
  Path directory;
  private String address;

  @AfterEach
  void deleteTheLinks() throws IOException {
    MavenRepository.deleteLinks(directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5", "4"})
  void theShopStartsQuietlyAndKeepsItsCarts(String boot) throws Exception {
    copy(boot.equals("4") ? List.of()
        : List.of(ReadmeIT.blocks("diff", Files.readString(EXAMPLE.resolve("README.md"))).get(0).split("\n\n")));
    Files.writeString(Files.createDirectory(directory.resolve("src/main/resources/data")).resolve("prices.csv"), "");
    build();

    try (CommandRun shop = start(AS_IN_AN_IDE)) {
      shop.awaitLine("Started ShopApplication");
      assertThat(request("POST", "/carts/ann/tea").body()).isEqualTo("350");
      assertThat(directory.resolve("data/journal")).as("not the folder on the class path").isDirectory();
      assertThat(new JsonObject(request("GET", "/actuator/health").body()).getJsonObject("components")
          .getJsonObject("holdfast").getString("status")).isEqualTo("UP");
      Ended second = start(JAR).ended();
      assertThat(second.code()).as("its directory is in use: %s", second).isEqualTo(1);
      assertThat(shop.terminate().ended().out()).hasSizeLessThan(30)
          .anyMatch(line -> line.contains("Spring Boot") && line.contains("(v" + boot + "."))
          .contains("costs 350 cents now | INFO shop.CartActor cart/ann add")
          .noneMatch(line -> line.matches(".* \\| (WARN|ERROR|\\w+ org\\.apache\\.ratis).*"));
    }
    try (CommandRun shop = start(JAR + " --holdfast.config.limits.objects=1")) {
      shop.awaitLine("Started ShopApplication");
      assertThat(request("POST", "/carts/ann/cake").body()).isEqualTo("770");
      assertThat(request("POST", "/carts/bob/cake").statusCode()).isEqualTo(500);
      assertThat(shop.terminate().ended().out()).anyMatch(line -> line.contains("this host has 1 objects"));
    }
  }

  @Test
  @StartsCluster
  void threeShopsFormOneClusterByTheirYaml() throws Exception {
    copy(List.of("-127.0.0.1:788${node}\n+${address${node}}", "-127.0.0.1:7881\n+'${address1}'",
        "-127.0.0.1:7882\n+'${address2}'", "-127.0.0.1:7883\n+'${address3}'"));
    build();
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Files.writeString(directory.resolve("authkey"), "a key of all clients");
    String node = JAR + " --spring.profiles.active=cluster --address1=%s --address2=%s --address3=%s --node="
        .formatted(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress());
    try (CommandRun first = start(node + 1)) {
      String survivor = address;
      try (CommandRun second = start(node + 2);
          CommandRun third = start(node + "3 --logging.level.org.apache.ratis=info")) {
        for (CommandRun shop : List.of(first, second, third)) {
          shop.awaitLine("Started ShopApplication");
        }
        assertThat(request("POST", "/carts/ann/tea").body()).isEqualTo("350");
        assertThat(third.kill().ended().out()).anyMatch(line -> line.contains("INFO org.apache.ratis"));
        address = survivor;
        assertThat(request("POST", "/carts/ann/tea").body()).isEqualTo("700");
        assertThat(second.kill().ended().out()).noneMatch(line -> line.contains("INFO org.apache.ratis"));
      }
    }
  }

  private void build() throws Exception {
    Ended built = CommandRun.program(directory, MavenRepository.in(directory),
        List.of("mvn", "-B", "-q", "package")).ended(CommandRun.BUILD_S);
    assertThat(built.code()).as("%s", built).isZero();
  }

  /** @param changes each has lines that begin with - and +, as in a diff */
  private void copy(List<String> changes) throws IOException {
    try (Stream<Path> files = Stream.concat(Stream.of(EXAMPLE.resolve("pom.xml")),
        Files.walk(EXAMPLE.resolve("src")))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file);
        for (String change : changes) {
          text = text.replace(side(change, "-"), side(change, "+"));
        }
        Path copy = directory.resolve(EXAMPLE.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, text);
      }
    }
  }

  private static String side(String change, String sign) {
    return change.lines().filter(line -> line.startsWith(sign)).map(line -> line.substring(1))
        .collect(Collectors.joining("\n"));
  }

  private CommandRun start(String arguments) throws IOException {
    address = ClusterOfHosts.freeAddress();
    return CommandRun.program(directory, Map.of("SERVER_PORT", address.replaceAll(".*:", ""),
        "LOGGING_PATTERN_CONSOLE", "%msg | %level %logger %X{holdfast.object} %X{holdfast.operation}%n"),
        List.of("bash", "-c", "exec java " + HostJvm.SHORT_LIVED + " " + arguments));
  }

  private HttpResponse<String> request(String method, String path) throws Exception {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().send(HttpRequest.newBuilder(
        URI.create("http://" + address + path)).method(method, HttpRequest.BodyPublishers.noBody()).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
