package io.holdfast.cli;

import static io.holdfast.cli.SpringShop.EXAMPLE;
import static io.holdfast.cli.SpringShop.JAR;
import static io.holdfast.cli.SpringShop.start;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds examples/spring-boot as its README says, and runs its fat jar. */
@ReleaseTest
@Tag("lane:commands") @Tag("server") @Tag("examples") @Tag("packaging")
class SpringBootExampleIT {
  private static final String ACTUATOR = "-spring-boot-starter-actuator\n+";

  @TempDir
  Path directory;
  private final List<SpringShop> replicas = new ArrayList<>();

  @AfterEach
  void cleanUp() throws IOException {
    replicas.forEach(SpringShop::close);
    MavenRepository.deleteLinks(directory);
  }

  private void build(List<String> changes) throws Exception {
    SpringShop.copy(EXAMPLE, directory, changes);
    SpringShop.build(directory, "package");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5", "4"})
  void theShopStartsQuietlyAndKeepsItsObjects(String boot) throws Exception {
    build(SpringShop.changesFor(boot));

    try (SpringShop shop = start(directory, JAR).started()) {
      assertThat(shop.request("POST", "/carts/ann/tea").body()).isEqualTo("350");
      assertThat(shop.request("POST", "/till/cake").body()).isEqualTo("420");
      assertThat(shop.request("POST", "/till/soup").statusCode()).isEqualTo(404);
      assertThat(shop.request("POST", "/carts/ann/soup").statusCode()).isEqualTo(404);
      assertThat(shop.request("POST", "/orders/tea").body()).contains("\"number\":1");
      assertThat(shop.request("POST", "/orders/soup").statusCode()).isEqualTo(404);
      assertThat(new JsonObject(shop.request("GET", "/actuator/health/readiness").body()).getJsonObject("components")
          .getJsonObject("holdfast").getString("status")).isEqualTo("UP");
      Ended second = start(directory, JAR).run().ended();
      assertThat(second.code()).as("its directory is in use: %s", second).isEqualTo(1);
      assertThat(second.out()).anyMatch(line -> line.startsWith("the host cannot start: holdfast.data: "))
          .noneMatch(line -> line.startsWith("\tat "));
      List<String> takings = shop.follow("/takings");
      until("the stream is open", () -> takings.contains("data:420"));
      assertThat(shop.run().terminate().ended().out()).hasSizeLessThan(32)
          .anyMatch(line -> line.contains("Spring Boot") && line.contains("(v" + boot + "."))
          .contains("costs 350 cents now | INFO shop.CartActor cart/ann add")
          .noneMatch(line -> line.matches(".* \\| (WARN|ERROR|\\w+ org\\.apache\\.ratis).*"));
    }
    try (SpringShop shop = start(directory, JAR + " --shop.cents.cake=500 --spring.main.lazy-initialization=true")
        .started()) {
      assertThat(shop.request("POST", "/carts/ann/tea").body()).isEqualTo("700");
      assertThat(shop.request("POST", "/till/cake").body()).as("with the new bean").isEqualTo("920");
      assertThat(shop.request("POST", "/orders/cake").body()).contains("\"number\":2", "\"cents\":500");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5", "4"})
  @StartsCluster
  void everyReplicaHearsTheTillThroughTheLossOfEach(String boot) throws Exception {
    build(SpringShop.changesFor(boot));
    List<String> members = List.of(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(),
        ClusterOfHosts.freeAddress());
    String name = UUID.randomUUID().toString();
    for (int i = 0; i < 3; i++) { // as the default does, but at free ports
      Files.writeString(directory.resolve("cluster" + i + ".xml"), Files.readString(Path.of("cluster.xml"))
          .replaceAll("(?s)<member>.*</member>", "<member>" + String.join("</member><member>", members) + "</member>")
          .replace(">5701<", ">" + members.get(i).replaceAll(".*:", "") + "<").replace(">holdfast<", ">" + name + "<"));
    }
    try (SpringShop alone = replica(0)) {
      alone.run().awaitLine("waiting for", 180);
      assertThat(alone.run().terminate().ended().code()).as("SIGTERM ends the wait for the others").isNotZero();
    }
    for (int i = 0; i < 3; i++) {
      replicas.add(replica(i));
    }
    replicas.forEach(SpringShop::started);

    long cents = 0;
    for (int lost = 0; lost < 3; lost++) { // so one of them runs the till
      List<List<String>> heard = new ArrayList<>(replicas.stream().map(shop -> shop.follow("/takings")).toList());
      sellAndHear(replicas.get(lost), cents += 350, heard);
      replicas.get(lost).run().kill().ended();
      heard.remove(lost);
      sellAndHear(replicas.get((lost + 1) % 3), cents += 350, heard);
      assertThat(replicas.get((lost + 1) % 3).request("POST", "/orders/tea").body())
          .contains("\"number\":" + (lost + 1));
      assertThat(replicas.get((lost + 2) % 3).request("POST", "/till/soup").statusCode()).isEqualTo(404);
      if (lost < 2) {
        replicas.set(lost, replica(lost).started());
      }
    }
    assertThat(replicas.get(0).run().terminate().ended().out()).noneMatch(line -> line.contains("not stopped cleanly"));
  }

  private SpringShop replica(int number) throws IOException {
    return start(directory, JAR + " --holdfast.cluster.expect=3 --holdfast.data=data" + number
        + " --holdfast.cluster.config-file=cluster" + number + ".xml");
  }

  private static void sellAndHear(SpringShop seller, long cents, List<List<String>> streams) throws Exception {
    assertThat(seller.request("POST", "/till/tea").body()).isEqualTo(Long.toString(cents));
    until("all replicas have heard of " + cents, () -> streams.stream().allMatch(all -> all.contains("data:" + cents)));
  }

  @ParameterizedTest
  @CsvSource({"'', set netty.version=4.2.",
      "<jackson-bom.version>2.15.4</jackson-bom.version>, set jackson-bom.version=2.21.8 and netty.version=4.2."})
  void librariesThatAreTooOldGiveOneMessageWithThePropertiesToSet(String property, String advice) throws Exception {
    build(List.of("-<version>4.2.1<\n+<version>3.5.16<", "-<properties>\n+<properties>" + property));

    Ended failed = start(directory, JAR).run().ended();

    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.out()).anyMatch(line -> line.startsWith("Holdfast needs") && line.contains(advice))
        .noneMatch(line -> line.startsWith("\tat "));
  }

  @Test
  void objectsSurviveARestartByDevtoolsAndNeedNoActuator() throws Exception {
    SpringShop.copy(EXAMPLE, directory, List.of(ACTUATOR + "spring-boot-devtools"));
    SpringShop.build(directory, "compile", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
        "-Dmdep.outputFile=libraries");

    try (SpringShop shop = start(directory, "-cp target/classes:$(cat libraries) shop.ShopApplication "
        + "--spring.devtools.livereload.enabled=false").started()) {
      assertThat(shop.request("POST", "/till/tea").body()).isEqualTo("350");
      assertThat(shop.request("POST", "/carts/ann/tea").body()).isEqualTo("350");
      assertThat(shop.request("POST", "/orders/tea").body()).contains("\"number\":1");
      Files.writeString(directory.resolve("target/classes/application.yaml"), "shop.cents.soup: 7\n",
          StandardOpenOption.APPEND);
      shop.run().awaitLine("Restarting due to");
      shop.started();

      List<String> takings = shop.follow("/takings");
      assertThat(shop.request("POST", "/till/soup").body()).isEqualTo("357");
      assertThat(shop.request("POST", "/carts/ann/soup").body()).isEqualTo("357");
      assertThat(shop.request("POST", "/orders/soup").body()).contains("\"number\":2");
      assertThat(shop.request("POST", "/till/pie").statusCode()).isEqualTo(404);
      until("the new listener hears it", () -> takings.contains("data:357"));
    }
  }

  @Test
  void aCallerNeedsOnlyTheSmallArtifact() throws Exception {
    build(List.of("-holdfast-host\n+holdfast"));
    try (TestHost host = new TestHost(directory, List.of()).withKeyInFile().start();
        SpringShop shop = start(directory, JAR + " --holdfast.client.addresses=" + host.at("bridge")
            + " --holdfast.client.key-file=" + host.keyFile()).started()) {
      until("it is ready", () -> shop.request("GET", "/actuator/health/readiness").statusCode() == 200);
    }
  }

  @Test
  void noJarOfOursHasSpringAndTheRunnableOneHasNoClassThatNeedsIt() throws IOException {
    try (ZipFile run = new ZipFile("target/holdfast-run.jar"); ZipFile library = new ZipFile("target/holdfast.jar")) {
      assertThat(run.stream().map(ZipEntry::getName)).noneMatch(name ->
          name.matches("(org/springframework|io/holdfast/spring/|META-INF/spring).*"));
      assertThat(library.stream().map(ZipEntry::getName)).noneMatch(name -> name.startsWith("org/springframework"));
    }
  }
}
