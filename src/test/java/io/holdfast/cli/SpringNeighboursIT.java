package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Boot configures whatever it finds on the class path, so each library of holdfast-host can change an application. */
@ReleaseTest
@Tag("lane:commands") @Tag("server") @Tag("packaging")
class SpringNeighboursIT {
  private static final String APPLICATION = """
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
      import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;

      @EnableAutoConfiguration
      public class Neighbour {
        public static void main(String[] arguments) throws Exception {
          try (var context = SpringApplication.run(Neighbour.class, arguments)) {
            ConditionEvaluationReport.get(context.getBeanFactory()).getConditionAndOutcomesBySource()
                .forEach((source, outcomes) -> {
                  if (outcomes.isFullMatch()) {
                    System.out.println("has " + source);
                  }
                });
            for (String bean : context.getBeanDefinitionNames()) {
              System.out.println("has " + bean);
            }
            if (context.containsBean("requestMappingHandlerAdapter")) {
              Object web = context.getBean("requestMappingHandlerAdapter");
              var converters = (java.util.List<?>) web.getClass().getMethod("getMessageConverters").invoke(web);
              System.out.println("has " + converters.stream().map(each -> each.getClass().getName()).toList());
            }
          }
        }
      }
      """;
  private static final String PARENT = """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-parent</artifactId>
          <version>%s</version>
        </parent>
        <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version><packaging>pom</packaging>
        <properties>%s</properties>
        <modules>%s</modules>
      </project>
      """;
  private static final String MODULE = """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <parent><groupId>shop</groupId><artifactId>shop</artifactId><version>1</version></parent>
        <artifactId>%s</artifactId>
        <dependencies>%s</dependencies>
      </project>
      """;
  private static final String ACTUATOR = dependency("org.springframework.boot", "spring-boot-starter-actuator", "");
  private static final Map<String, String> APPLICATIONS = Map.of("plain", ACTUATOR,
      "web", ACTUATOR + dependency("org.springframework.boot", "spring-boot-starter-web", "")
          + dependency("org.springframework.boot", "spring-boot-starter-cache", ""),
      "scraped", ACTUATOR + dependency("io.micrometer", "micrometer-registry-prometheus", ""));
  /** Boot 3.5 has these for every application with Hazelcast or Netty. They do nothing until it configures them. */
  private static final List<String> IDLE_IN_BOOT_3 = List.of("HazelcastAutoConfiguration",
      "HazelcastClientConfiguration", "HazelcastConnectionDetailsConfiguration", "HazelcastServerConfiguration",
      "HazelcastServerConfiguration$HazelcastLoggingConfigCustomizerConfiguration", "hazelcast-HazelcastProperties",
      "loggingHazelcastConfigCustomizer", "NettyAutoConfiguration", "netty-NettyProperties",
      "nettyAutoConfigurationLazyInitializationExcludeFilter");
  /** These serve the converters of Jackson 2, of which an application with Jackson 3 has none. */
  private static final List<String> IDLE_IN_WEB_OF_BOOT_4 = List.of("Jackson2EndpointAutoConfiguration",
      "Jackson2EndpointAutoConfiguration#jackson2EndpointJsonMapper", "jackson2EndpointJsonMapper",
      "WebMvcEndpointManagementContextConfiguration#endpointJackson2ObjectMapperWebMvcConfigurer",
      "endpointJackson2ObjectMapperWebMvcConfigurer");

  @TempDir
  Path directory;

  @AfterEach
  void deleteTheLinks() throws IOException {
    MavenRepository.deleteLinks(directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"boot3", "boot4"})
  void addingHoldfastChangesNoOtherAutoConfiguration(String boot) throws Exception {
    build(boot, APPLICATIONS);
    SoftAssertions softly = new SoftAssertions();
    for (String name : APPLICATIONS.keySet()) {
      String[] settings = {};
      if (boot.equals("boot4") && !name.equals("web")) { // these have no Jackson of their own
        settings = new String[] {"--management.endpoint.configprops.access=none"};
        assertRefused(run(name + "-host"), settings[0].substring(2));
      }
      Set<String> before = configurationOf(name, settings);
      Set<String> after = configurationOf(name + "-host", settings);
      assertThat(after).contains("HoldfastAutoConfiguration");
      after.removeIf(each -> each.matches("[Hh]oldfast.*|vertx"));

      softly.assertThat(after.contains("prometheusMeterRegistry")).as("%s has Prometheus", name)
          .isEqualTo(name.equals("scraped"));
      softly.assertThat(without(before, after)).as("what %s loses", name).isEmpty();
      softly.assertThat(without(after, before)).as("what %s gains", name).containsExactlyInAnyOrderElementsOf(
          boot.equals("boot3") ? IDLE_IN_BOOT_3 : name.equals("web") ? IDLE_IN_WEB_OF_BOOT_4 : List.of());
      softly.assertThat(without(librariesOf(name), librariesOf(name + "-host"))).as("the jars that %s loses", name)
          .isEmpty();
    }
    softly.assertAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"boot3", "boot4"})
  void jacksonDoesNotSilentlyReplaceGson(String boot) throws Exception {
    String web = dependency("org.springframework.boot", "spring-boot-starter-web", Stream.of("json", "jackson")
        .map(("<exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-%s</artifactId>"
            + "</exclusion>")::formatted).collect(Collectors.joining("", "<exclusions>", "</exclusions>")));
    String gson = dependency("com.google.code.gson", "gson", "");
    boolean hasStarter = boot.equals("boot4");
    build(boot, Map.of("bare", web + gson, "both", dependency("org.springframework.boot", "spring-boot-starter-web", "")
        + gson, "gson", web + (hasStarter ? dependency("org.springframework.boot", "spring-boot-starter-gson", "")
            : gson)));
    String choice = "spring.http.converters.preferred-json-mapper=gson";

    assertRefused(run("bare-host"), "set " + choice);
    if (hasStarter) {
      assertRefused(run("bare-host", "--" + choice), "add the dependency spring-boot-starter-gson");
    }
    assertThat(firstJsonConverter(configurationOf("gson-host", "--" + choice))).isEqualTo("Gson");
    assertThat(firstJsonConverter(configurationOf("both-host"))).isEqualTo("Jackson");
  }

  private static void assertRefused(Ended start, String advice) {
    assertThat(start.code()).as("%s", start).isEqualTo(1);
    assertThat(start.toString()).contains(advice);
  }

  private static String firstJsonConverter(Set<String> configuration) {
    return configuration.stream().filter(each -> each.startsWith("[")).findAny().orElseThrow()
        .replaceAll(".*?(Gson|Jackson).*", "$1");
  }

  /** Holdfast comes first, because Maven then prefers its choices to those of the starters. */
  private void build(String boot, Map<String, String> applications) throws Exception {
    SourceCode.compile(Files.createDirectory(directory.resolve("classes")), "Neighbour", APPLICATION);
    String host = dependency("io.holdfast", "holdfast-host", "<version>" + MavenRepository.ownVersion() + "</version>");
    StringBuilder modules = new StringBuilder();
    for (String name : applications.keySet()) {
      modules.append(module(name, applications.get(name)))
          .append(module(name + "-host", host + applications.get(name)));
    }
    Files.writeString(directory.resolve("pom.xml"), PARENT.formatted(element("pom.xml", boot + ".version"),
        "<netty.version>" + element("docs/spring.md", "netty.version") + "</netty.version>", modules));
    succeeded(CommandRun.program(directory, MavenRepository.in(directory), List.of("mvn", "-B", "-q",
        "-Dmdep.outputFile=jars", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"))
        .ended(CommandRun.BUILD_S));
  }

  private String module(String name, String dependencies) throws IOException {
    Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("pom.xml"),
        MODULE.formatted(name, dependencies));
    return "<module>" + name + "</module>";
  }

  private static String dependency(String group, String artifact, String more) {
    return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
        .formatted(group, artifact, more);
  }

  private static String element(String file, String name) throws IOException {
    return Files.readString(Path.of(file)).replaceAll("(?s).*<" + name + ">(.*?)<.*", "$1");
  }

  private String classPathOf(String module) throws IOException {
    return Files.readString(directory.resolve(module).resolve("jars"));
  }

  /** Without their versions. */
  private Set<String> librariesOf(String module) throws IOException {
    return Stream.of(classPathOf(module).split(File.pathSeparator))
        .map(jar -> Path.of(jar).getParent().getParent().getFileName().toString()).collect(Collectors.toSet());
  }

  private Ended run(String module, String... arguments) throws IOException {
    return CommandRun.program(directory, Map.of("CLASSPATH", "classes" + File.pathSeparator + classPathOf(module)),
        Stream.concat(Stream.of("java", "-XX:TieredStopAtLevel=1", "Neighbour", "--holdfast.enabled=true",
            "--holdfast.in-memory=true", "--server.address=127.0.0.1", "--server.port=0",
            "--management.endpoints.web.exposure.include=*"), Stream.of(arguments)).toList()).ended();
  }

  /** The conditions that match, and what they do not show: the beans, and the converters that Spring MVC finds. */
  private Set<String> configurationOf(String module, String... arguments) throws IOException {
    return succeeded(run(module, arguments)).out().stream()
        .filter(line -> line.startsWith("has ")).map(line -> line.replaceAll("^has |\\b([a-z][a-z0-9]*\\.)+", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<String> without(Set<String> all, Set<String> known) {
    return all.stream().filter(each -> !known.contains(each)).toList();
  }
}
