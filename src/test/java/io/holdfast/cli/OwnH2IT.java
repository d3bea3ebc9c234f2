package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.Notebook;
import io.holdfast.kit.NotebookActor;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.Vertx;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's H2 database and Holdfast's MVStore do not disturb each other. */
@Tag("lane:commands") @Tag("packaging")
class OwnH2IT {
  private static final String KEY = "the key of a host beside H2";
  private static final String TEXT = "x".repeat(5_000);
  private static final int PAGES = 40;
  private static final String DATABASE = """
      public class Database {
        public Database() throws Exception {
          var driver = (java.sql.Driver) Class.forName("org.h2.Driver").getConstructor().newInstance();
          try (var database = driver.connect("jdbc:h2:./own", new java.util.Properties())) {
            database.createStatement().execute("create table made as select h2version() v");
            var rows = database.createStatement().executeQuery("select v from made");
            rows.next();
            System.out.println("H2 " + rows.getString(1));
          }
        }

        public void ping() {
        }
      }
      """;

  @TempDir
  Path directory;

  @Test
  void noJarHasOrUsesClassesWithTheNamesOfH2() throws Exception {
    try (ZipFile runnable = new ZipFile(System.getProperty("holdfast.jar"));
        ZipFile library = new ZipFile("target/holdfast.jar")) {
      assertThat(runnable.stream().map(ZipEntry::getName).filter(name -> name.contains("org/h2/"))).isEmpty();
      assertThat(library.getEntry("io/holdfast/shaded/h2/mvstore/MVStore.class")).isNotNull();
      for (ZipEntry entry : Collections.list(library.entries())) {
        if (entry.getName().endsWith(".class")) {
          assertThat(new String(library.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1))
              .as(entry.getName()).doesNotContain("org/h2/", "org.h2.");
        }
      }
    }
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"2.3.232", "2.2.224", "1.4.200"})
  void bothWorkWhereverH2IsOnTheClassPath(String version) throws Exception {
    Ended fetched = CommandRun.program(directory, Map.of("MAVEN_OPTS", HostJvm.SHORT_LIVED), List.of("mvn",
        "-q", "-B", "dependency:copy", "-DoutputDirectory=.", "-Dartifact=com.h2database:h2:" + version))
        .ended(CommandRun.BUILD_S);
    assertThat(fetched.code()).as("%s", fetched).isZero();
    SourceCode.compile(directory.resolve("classes"), "Database", DATABASE);
    String own = directory.resolve("classes") + File.pathSeparator + directory.resolve("h2-" + version + ".jar");

    requireBoth(version, own + File.pathSeparator + HostJvm.CLASS_PATH);
    requireBoth(version, HostJvm.CLASS_PATH + File.pathSeparator + own);
    requireBoth(version, HostJvm.CLASS_PATH, "--classpath", own);
  }

  private void requireBoth(String version, String classPath, String... arguments) throws Exception {
    Path home = Files.createTempDirectory(directory, "host");
    Files.writeString(home.resolve("small.json"), "{\"journal\": {\"spillBytes\": 1}}");
    List<String> command = HostJvm.commandFrom(classPath);
    command.addAll(List.of("serve", "--config=small.json", "--bridge=127.0.0.1:0", "--python=off", "--http=off",
        "--deploy=database=Database,durability=memory", "--actors=" + NotebookActor.class.getName()));
    command.addAll(List.of(arguments));
    Vertx vertx = Vertx.vertx();
    try (CommandRun host = CommandRun.program(home, Map.of("HOLDFAST_AUTHKEY", KEY), command)) {
      SharedObjects objects = await(SharedObjects.connect(vertx, host.awaitBridge(), KEY));
      Notebook notebook = objects.actor(Notebook.class, "ann");
      for (int page = 0; page < PAGES; page++) {
        await(notebook.write(page, page + TEXT));
      }
      assertThat(await(notebook.read(0))).isEqualTo(0 + TEXT);
      assertThat(home.resolve("data")).as("Holdfast has used MVStore").isDirectoryRecursivelyContaining(
          file -> file.getParent().endsWith("scratch") && file.toFile().length() > 2L * TEXT.length());
      await(objects.close());
      Ended ended = host.terminate().ended();
      assertThat(ended.out()).as("%s", ended).contains("H2 " + version);
      assertThat(ended.toString()).doesNotContain("Error", " ERROR ");
    } finally {
      await(vertx.close());
    }
  }
}
