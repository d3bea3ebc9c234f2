package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an application gets with the artifact {@code io.holdfast:holdfast}, and what it does not get. */
@ReleaseTest
@Tag("lane:commands") @Tag("packaging")
class JavaArtifactIT {
  static final Pattern OPTIONAL = Pattern.compile(
      "<artifactId>([^<]*)</artifactId>(?:(?!</dependency>).)*<optional>true</optional>", Pattern.DOTALL);
  /** These words are in the paths of the optional dependencies, and of what they depend on. */
  private static final List<String> NOT_NEEDED = List.of("hazelcast", "ratis", "picocli", "logback", "vertx-web",
      "vertx-auth", "prometheus");
  private static final long MOST_BYTES = 20_499_999; // docs/java.md says 20 MB
  private static final String RULES = """
      <build><plugins><plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId><version>3.6.2</version>
        <configuration><rules><dependencyConvergence/><requireUpperBoundDeps/></rules></configuration>
      </plugin></plugins></build>""";

  @TempDir
  Path directory;

  @Test
  void theseDependenciesAreOptional() throws Exception {
    assertThat(OPTIONAL.matcher(Files.readString(Path.of("pom.xml"))).results().map(found -> found.group(1)))
        .contains("vertx-hazelcast", "ratis-server", "ratis-metrics-default", "picocli",
            "logback-classic");
  }

  @Test
  void theSourcesForIdesExplainEachOperationWithJavasNames() throws IOException {
    String file = "io/holdfast/types/SharedQueue.java";
    try (FileSystem jar = FileSystems.newFileSystem(Path.of("target/holdfast-sources.jar"))) {
      assertThat(Files.readString(jar.getPath(file))).doesNotContain("\n  @Operation")
          .contains("/** Adds an item. Waits while the queue is full. With {@code delayMs}, up to 365 days",
              "{@code delayMs} is in milliseconds.")
          .hasLineCount(Files.readAllLines(Path.of("src/main/java", file)).size());
    }
  }

  /** In an empty project, with the dependencies that Maven finds. */
  @Test
  void theProgramsOfTheGuideAndOfAnExampleRun() throws Exception {
    runPrograms(snippet());
  }

  @Test
  void theSnippetWorksBesideLibrariesWithAnOlderNettyAndJackson() throws Exception {
    Ended client = runFirstProgram(snippet().replace("\n<dependencies>", "<dependencies>"
        + dependency("io.lettuce", "lettuce-core", "6.6.0.RELEASE")
        + dependency("com.fasterxml.jackson.core", "jackson-databind", "2.15.2")));
    assertThat(client.err()).anyMatch(line -> line.contains("the class path has jackson-databind 2.15.2"));
  }

  @Test
  void theyRunOnTheOldestSupportedVertxToo() throws Exception {
    assertThat(Files.readString(Path.of("docs/java.md"))).contains("Vert.x " + OldestVertxTest.VERSION);
    runPrograms(snippet().replace(version("vertx"), OldestVertxTest.VERSION));
    assertThat(directory.resolve("target/dependency/vertx-core-" + OldestVertxTest.VERSION + ".jar")).exists();
  }

  @Test
  void anApplicationWithItsOwnVertxKeepsTheRulesOfEnforcer() throws Exception {
    writeProject("<dependencies>" + dependency("io.vertx", "vertx-core", version("vertx"))
        + dependency("io.holdfast", "holdfast", MavenRepository.ownVersion()) + "</dependencies>" + RULES);
    Ended checked = shell(MavenRepository.in(directory), "mvn -B enforcer:enforce").ended(CommandRun.BUILD_S);
    assertThat(checked.code()).as("%s", checked).isZero();
    assertThat(String.join("\n", checked.out())).contains("DependencyConvergence passed",
        "RequireUpperBoundDeps passed");
  }

  private void writeProject(String content) throws IOException {
    Files.writeString(directory.resolve("pom.xml"), "<project><modelVersion>4.0.0</modelVersion><groupId>shop</groupId>"
        + "<artifactId>shop</artifactId><version>1</version>" + content + "</project>");
  }

  private static String dependency(String group, String artifact, String version) {
    return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
        .formatted(group, artifact, version);
  }

  private static String snippet() throws IOException {
    String snippet = ReadmeIT.blocks("xml", Files.readString(Path.of("docs/java.md"))).get(0);
    assertThat(snippet).contains(version("vertx"));
    return snippet.replace("holdfast-host", "holdfast");
  }

  private void runPrograms(String project) throws Exception {
    runFirstProgram(project);
    requireThatAProgramCanBeAHost();
    requireFewAndFittingJars();
  }

  private Ended runFirstProgram(String project) throws Exception {
    String guide = Files.readString(Path.of("docs/java.md"));
    String section = guide.replaceAll("(?s).*\n## First program\n(.*?)\n## .*", "$1");
    Files.writeString(directory.resolve("Jobs.java"), ReadmeIT.blocks("java", section).get(0));
    List<String> commands = ReadmeIT.blocks("sh", section).get(0).lines().toList();
    writeProject(project);
    assertThat(commands).hasSize(2);

    Map<String, String> own = MavenRepository.in(directory);
    Ended copied = succeeded(shell(own, commands.get(0)).ended(CommandRun.BUILD_S));
    try (TestHost host = TestHost.serve(directory, "--python", "off")) {
      Ended client = shell(own, commands.get(1).replace("127.0.0.1:7870", host.at("bridge"))).ended();
      assertThat(client.out()).as("%s", client).containsExactly(commands.get(1).replaceAll(".* # ", ""));
      return client;
    }
  }

  private void requireThatAProgramCanBeAHost() throws Exception {
    String port = ClusterOfHosts.freeAddress().replaceAll(".*:", "");
    for (String program : List.of("EmployeeHost.java", "EmployeeClient.java")) {
      Files.writeString(directory.resolve(program),
          Files.readString(Path.of("examples/java-employee", program)).replace("7875", port));
    }
    Files.writeString(directory.resolve("key"), "a-key-that-both-programs-have");
    String java = "java " + HostJvm.SHORT_LIVED + " -cp 'target/dependency/*' ";
    try (CommandRun host = shell(Map.of(), java + "EmployeeHost.java key")) {
      assertThat(host.awaitLine("")).isEqualTo("bob is at port " + port);
      Ended client = shell(Map.of(), java + "EmployeeClient.java key").ended();
      assertThat(client.out()).as("%s", client).containsExactly("bob earns 1100.0");
      assertThat(host.terminate().ended().out()).containsExactly("bob is at port " + port);
    }
  }

  private CommandRun shell(Map<String, String> environment, String command) throws IOException {
    return CommandRun.program(directory, environment, List.of("bash", "-c", "exec " + command));
  }

  private void requireFewAndFittingJars() throws IOException {
    List<File> jars = Directories.list(directory.resolve("target/dependency")).map(Path::toFile).toList();
    assertThat(jars.stream().mapToLong(File::length).sum()).as("%s", jars).isLessThanOrEqualTo(MOST_BYTES);
    assertThat(jars.stream().map(File::getName).filter(name -> name.matches("jackson-(core|databind)-.*"))
        .map(name -> name.replaceAll(".*-", "")).distinct()).as("versions of Jackson").hasSize(1);
  }

  private static String version(String library) throws IOException {
    return Files.readString(Path.of("pom.xml")).replaceAll("(?s).*<" + library + "\\.version>(.*?)<.*", "$1");
  }

  @AfterEach
  void deleteTheLinks() throws IOException {
    MavenRepository.deleteLinks(directory);
  }

  @Test
  void whatNeedsAMissingDependencyNamesIt() throws Exception {
    SourceCode.compile(directory, "Missing", """
        import io.holdfast.host.*;
        import io.holdfast.http.*;
        import io.holdfast.journal.*;

        public class Missing {
          public static void main(String[] arguments) {
            print(() -> DiskJournal.open(null, null));
            print(() -> ClusterJournal.open(null, null, "127.0.0.1", null));
            print(() -> {
              throw (RuntimeException) Cluster.join(new ClusterOptions("127.0.0.1", 0, new byte[16])).cause();
            });
            print(() -> {
              throw (RuntimeException) HttpEntrance.start(null, null).cause();
            });
          }

          private static void print(Runnable needy) {
            try {
              needy.run();
            } catch (IllegalStateException e) {
              System.out.println(e.getMessage());
            }
          }
        }
        """);
    Ended application = javaWithoutThem("Missing");
    assertThat(application.out()).as("%s", application).hasSize(4)
        .allMatch(message -> message.contains("add io.holdfast:holdfast-host"));
    assertThat(application.out().get(0)).startsWith("a journal needs the dependency org.apache.ratis:ratis-server");
    assertThat(application.out().get(1)).contains("org.apache.ratis:ratis-server");
    assertThat(application.out().get(2)).contains("io.vertx:vertx-hazelcast");
    assertThat(application.out().get(3)).contains("io.vertx:vertx-web");
    Ended command = javaWithoutThem("io.holdfast.Main");
    assertThat(command.code()).as("%s", command).isEqualTo(2);
    assertThat(command.onlyError()).contains("info.picocli:picocli", "add io.holdfast:holdfast-host");
  }

  private Ended javaWithoutThem(String program) throws Exception {
    String classPath = String.join(File.pathSeparator, Stream.of(System.getProperty("java.class.path")
        .split(File.pathSeparator)).filter(entry -> NOT_NEEDED.stream().noneMatch(entry::contains))
        .map(entry -> new File(entry).getAbsolutePath()).toList());
    return CommandRun.program(directory, Map.of(), List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        directory + File.pathSeparator + classPath, program)).ended();
  }
}
