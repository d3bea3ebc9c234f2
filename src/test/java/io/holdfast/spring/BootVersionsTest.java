package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/** Runs whole applications, and this package's tests, with the libraries that each version of Boot chooses. */
@ReleaseTest
@Tag("lane:commands") @Tag("server")
class BootVersionsTest {
  private static final String POM = """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-parent</artifactId>
          <version>%s</version>
        </parent>
        <artifactId>libraries</artifactId>
        <dependencies>%s</dependencies>
      </project>
      """;
  private static final List<String> LIBRARIES = List.of("org.springframework.boot:spring-boot-starter-cache:",
      "org.springframework:spring-tx:", "org.springframework:spring-web:", "javax.cache:cache-api:",
      "org.ehcache:ehcache:jakarta", "com.hazelcast:hazelcast:");

  @TempDir
  Path directory;

  @EnableAutoConfiguration
  @EnableCaching
  static class Application {
    @Bean
    CommandLineRunner runner(CacheManager caches, ObjectProvider<SharedObjects> objects) {
      return arguments -> {
        System.out.println("caches: " + caches.getClass().getSimpleName());
        objects.ifAvailable(own -> System.out.println("count: " + own.counter("runs").add(1).await()));
      };
    }

    static void main(String[] arguments) {
      SpringApplication.run(Application.class, arguments);
    }
  }

  /** Boot's choice, before those libraries of this JVM that are not Spring's. */
  private List<String> classPathOf(String boot) throws IOException {
    String version = Files.readString(Path.of("pom.xml")).replaceAll("(?s).*<" + boot + ".version>(.*?)<.*", "$1");
    Files.writeString(directory.resolve("pom.xml"), POM.formatted(version, LIBRARIES.stream()
        .map(each -> each.replaceAll("(.*):(.*):(.*)", "<dependency><groupId>$1</groupId><artifactId>$2</artifactId>"
            + "<classifier>$3</classifier></dependency>").replace("<classifier></classifier>", ""))
        .collect(Collectors.joining())));
    CommandRun.succeeded(CommandRun.program(directory, Map.of(), List.of("mvn", "-B", "-q", "-Dmdep.outputFile=jars",
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath")).ended(CommandRun.BUILD_S));
    return Stream.concat(Stream.of(Files.readString(directory.resolve("jars")).split(File.pathSeparator)),
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(each -> !each.contains("springframework"))).toList();
  }

  private static List<String> withoutFirst(String artifact, List<String> jars) {
    List<String> others = new ArrayList<>(jars);
    others.remove(jars.stream().filter(each -> Path.of(each).getFileName().toString().startsWith(artifact + "-"))
        .findFirst().orElseThrow());
    return others;
  }

  private CommandRun java(List<String> jars, String main, String... arguments) throws IOException {
    return CommandRun.program(directory, Map.of("CLASSPATH", String.join(File.pathSeparator, jars)),
        Stream.concat(Stream.of("java", "-XX:TieredStopAtLevel=1", main), Stream.of(arguments)).toList());
  }

  private CommandRun application(List<String> jars, String... arguments) throws IOException {
    return java(jars, Application.class.getName(), arguments);
  }

  private void passWithBoot4(String... selectors) throws IOException {
    Files.createDirectory(directory.resolve("target")); // for the files of the test kit
    Ended tests = java(withoutFirst("hazelcast", classPathOf("boot4")), "org.junit.platform.console.ConsoleLauncher",
        Stream.concat(Stream.of("execute", "--details=summary", "--fail-if-no-tests"), Stream.of(selectors))
            .toArray(String[]::new)).ended(CommandRun.BUILD_S);
    assertThat(tests.code()).as("%s", tests).isZero();
    assertThat(tests.out()).as("tests that did not run").noneMatch(line -> line.matches(".* [1-9]\\d* \\w+ skipped.*"));
  }

  @Test
  void theTestsOfBoot3AlsoPassWithBoot4() throws IOException {
    String properties = SpringPropertiesTest.class.getName();
    passWithBoot4("-c", SpringStateTest.class.getName(), "-c", SpringLifeTest.class.getName(),
        "-c", DurableBeanTest.class.getName(), "-c", SpringKeysTest.class.getName(),
        "-m", properties + "#filesAreLocationsAndNoValueKeepsAPlaceholder",
        "-m", properties + "#durationsSizesListsAndMapsHaveTheFormsOfSpring",
        "-m", properties + "#anotherHazelcastFailsTheStartUnlessTheClusterIsDeclaredToRunIt",
        "-m", properties + "#aNameThatSpringWouldChangeFailsTheStart(java.lang.String,java.lang.String,"
            + "java.lang.String)");
  }

  @Test
  @StartsCluster
  void soDoesTheTestOfACluster() throws IOException {
    passWithBoot4("-c", SpringClusterTest.class.getName());
  }

  @ParameterizedTest
  @ValueSource(strings = {"boot3", "boot4"})
  void bootChoosesTheCacheThatItWouldChooseWithoutHoldfast(String boot) throws IOException {
    List<String> jars = classPathOf(boot);
    assertThat(application(jars).ended().out()).contains("caches: JCacheCacheManager");
    assertThat(application(withoutFirst("ehcache", jars)).ended().out()).contains("caches: ConcurrentMapCacheManager");
  }

  @ParameterizedTest
  @ValueSource(strings = {"boot3", "boot4"})
  @StartsCluster
  void aCallerExitsAndBootsOwnHazelcastIsRefused(String boot) throws IOException {
    List<String> ofBoot = classPathOf(boot);
    List<String> jars = withoutFirst("hazelcast", ofBoot);
    String on = "--holdfast.enabled=true";
    String bridge = ClusterOfHosts.freeAddress();
    Ended refused = application(ofBoot, on, "--holdfast.cluster.expect=1").ended();
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.toString()).contains("set hazelcast.version=5.6.0");

    String first = ClusterOfHosts.freeAddress();
    try (CommandRun host = application(jars, on, "--holdfast.cluster.expect=1", "--holdfast.bridge=" + bridge,
        memberAt(first, first))) {
      host.awaitLine("count: 1", 180);
      assertThat(CommandRun.succeeded(application(jars, on, "--holdfast.client.addresses=" + bridge,
          "--holdfast.client.key-file=file:data/authkey").ended()).out()).contains("count: 2");
      assertThat(CommandRun.succeeded(application(jars, on, "--holdfast.calls-only=true",
          memberAt(ClusterOfHosts.freeAddress(), first)).ended()).out()).contains("count: 3");
    }
  }

  /** Returns the argument for a member of Hazelcast at a free port. */
  private String memberAt(String address, String first) throws IOException {
    String port = address.replaceAll(".*:", "");
    return "--holdfast.cluster.config-file=" + Files.writeString(directory.resolve(port + ".xml"),
        Files.readString(Path.of("cluster.xml")).replaceAll("(?s)<member>.*</member>", "<member>" + first + "</member>")
            .replace(">5701<", ">" + port + "<"));
  }
}
