package io.holdfast.cli;

import static io.holdfast.cli.SpringShop.JAR;
import static io.holdfast.cli.SpringShop.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications have copied the Spring example of version 0.8, which configures the host by hand. It keeps working. */
@ReleaseTest
@Tag("lane:commands") @Tag("server") @Tag("examples") @Tag("packaging")
class SpringByHandIT {
  private static final Path COPIED = Path.of("src/test/spring-by-hand");
  /** With the resources as plain files on the class path. */
  private static final String AS_IN_AN_IDE = "-cp src/main/resources:target/shop-1.0.jar "
      + "org.springframework.boot.loader.launch.JarLauncher";

  @TempDir
  Path directory;

  @AfterEach
  void deleteTheLinks() throws IOException {
    MavenRepository.deleteLinks(directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.5", "4"})
  void theShopStartsQuietlyAndKeepsItsCarts(String boot) throws Exception {
    List<String> changes = new ArrayList<>(SpringShop.changesFor(boot));
    if (boot.equals("3.5")) {
      changes.add("-boot.health.contributor.\n+boot.actuate.health.");
    }
    SpringShop.copy(COPIED, directory, changes);
    Files.writeString(Files.createDirectory(directory.resolve("src/main/resources/data")).resolve("prices.csv"), "");
    SpringShop.build(directory, "package");

    try (SpringShop shop = start(directory, AS_IN_AN_IDE).started()) {
      assertThat(shop.request("POST", "/carts/ann/tea").body()).isEqualTo("350");
      assertThat(directory.resolve("data/journal")).as("not the folder on the class path").isDirectory();
      assertThat(new JsonObject(shop.request("GET", "/actuator/health").body()).getJsonObject("components")
          .getJsonObject("holdfast").getString("status")).isEqualTo("UP");
      Ended second = start(directory, JAR).run().ended();
      assertThat(second.code()).as("its directory is in use: %s", second).isEqualTo(1);
      assertThat(shop.run().terminate().ended().out()).hasSizeLessThan(30)
          .anyMatch(line -> line.contains("Spring Boot") && line.contains("(v" + boot + "."))
          .contains("costs 350 cents now | INFO shop.CartActor cart/ann add")
          .noneMatch(line -> line.matches(".* \\| (WARN|ERROR|\\w+ org\\.apache\\.ratis).*"));
    }
    try (SpringShop shop = start(directory, JAR + " --holdfast.config.limits.objects=1").started()) {
      assertThat(shop.request("POST", "/carts/ann/cake").body()).isEqualTo("770");
      assertThat(shop.request("POST", "/carts/bob/cake").statusCode()).isEqualTo(500);
      assertThat(shop.run().terminate().ended().out()).anyMatch(line -> line.contains("this host has 1 objects"));
    }
  }

  @Test
  @StartsCluster
  void threeShopsFormOneClusterByTheirYaml() throws Exception {
    SpringShop.copy(COPIED, directory, List.of("-127.0.0.1:788${node}\n+${address${node}}",
        "-127.0.0.1:7881\n+'${address1}'", "-127.0.0.1:7882\n+'${address2}'", "-127.0.0.1:7883\n+'${address3}'"));
    SpringShop.build(directory, "package");
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Files.writeString(directory.resolve("authkey"), "a key of all clients");
    String node = JAR + " --spring.profiles.active=cluster --address1=%s --address2=%s --address3=%s --node="
        .formatted(ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress(), ClusterOfHosts.freeAddress());
    try (SpringShop first = start(directory, node + 1); SpringShop second = start(directory, node + 2);
        SpringShop third = start(directory, node + "3 --logging.level.org.apache.ratis=info")) {
      List.of(first, second, third).forEach(SpringShop::started);
      assertThat(third.request("POST", "/carts/ann/tea").body()).isEqualTo("350");
      assertThat(third.run().kill().ended().out()).anyMatch(line -> line.contains("INFO org.apache.ratis"));
      assertThat(first.request("POST", "/carts/ann/tea").body()).isEqualTo("700");
      assertThat(second.run().kill().ended().out()).noneMatch(line -> line.contains("INFO org.apache.ratis"));
    }
  }
}
