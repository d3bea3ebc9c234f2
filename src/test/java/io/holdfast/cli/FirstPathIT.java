package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.Directories;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the README's first example and the manual's first four pages as a reader does: saves the files, types the
 * commands into a shell, and expects the output that their comments show. Only the ports differ.
 */
@LongTest
@Tag("lane:guides") @Tag("examples") @Tag("server")
class FirstPathIT {
  private static final Pattern FILE = Pattern.compile("(?s)\\sas\\s`([\\w.]+)`:\n\n```\\w+\n(.*?)```");
  private static final long START_S = 180; // three nodes start at once

  @TempDir
  Path checkout;
  @TempDir
  Path work;
  private int ports;
  private List<String> logged;

  static String twoNodesOfTheReadme() throws IOException {
    return read("README.md").split("\n## Share your own class\n")[1].split("\n## ")[0];
  }

  @BeforeEach
  void imitateACheckout() throws IOException {
    ports = ClusterGuideIT.freePorts();
    Files.createSymbolicLink(checkout.resolve("clients"), Path.of("clients").toAbsolutePath());
    Files.createSymbolicLink(Files.createDirectory(checkout.resolve("target")).resolve("holdfast-run.jar"),
        Path.of("target/holdfast-run.jar").toAbsolutePath());
    Files.writeString(checkout.resolve("cluster.xml"), atFreePorts(read("cluster.xml"))
        .replace("570", String.valueOf(Integer.parseInt(ClusterOfHosts.freeAddress().split(":")[1]) / 10)));
    Path launcher = Files.writeString(checkout.resolve("holdfast"),
        "#!/bin/sh\nexec '" + String.join("' '", HostJvm.command()) + "' \"$@\"\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  @Test
  @StartsCluster
  void theClassOfTheReadmeIsCalledFromAnotherNodeAndFromPythonAndSurvivesAKill() throws Exception {
    followTwoNodes();
  }

  @Test
  @StartsCluster
  void theClassOfTheReadmeNeedsNoActors() throws Exception {
    Path jar = checkout.resolve("target/holdfast-run.jar");
    Files.copy(jar.toRealPath(), jar, StandardCopyOption.REPLACE_EXISTING);
    try (FileSystem inside = FileSystems.newFileSystem(jar)) {
      for (Path file : Directories.walk(inside.getPath("io/holdfast/actor")).filter(Files::isRegularFile).toList()) {
        Files.delete(file);
      }
    }
    followTwoNodes();
    assertThat(logged).noneMatch(line -> line.contains("io/holdfast/actor"));
  }

  private void followTwoNodes() throws Exception {
    Path example = Path.of("examples/two-nodes");
    Files.createDirectories(checkout.resolve(example));
    for (Path file : Directories.walk(example).filter(each -> each.toString().matches(".*\\.(java|py)")).toList()) {
      Files.writeString(checkout.resolve(file), atFreePorts(Files.readString(file)));
    }
    assertThat(follow(checkout, twoNodesOfTheReadme())).isEqualTo(4);
    assertThat(logged).noneMatch(line -> line.matches(".* (WARN|ERROR) +i\\.h\\..*|WARNING: Hazelcast.*"));
  }

  @Test
  @ReleaseTest
  @StartsCluster
  void theFirstPagesRunOneAfterTheOther() throws Exception {
    String nodes = read("docs/cluster.md").split("\n## Three hosts on one machine\n")[0]; // ClusterGuideIT has the rest
    String pages = read("docs/objects.md") + read("docs/durable-objects.md") + nodes + read("docs/languages.md");
    assertThat(follow(work, pages)).isGreaterThanOrEqualTo(22);
  }

  @Test
  void theBankSurvivesAKillAndItsNodeCompiles() throws Exception {
    save(work, read("docs/cluster.md"));
    assertThat(follow(work, read("docs/objects.md") + read("docs/durable-objects.md"))).isEqualTo(13);
    assertThat(work.resolve("Node.class")).exists();
  }

  @Test
  void theSeatsKeepTheirTimerThroughAKill() throws Exception {
    Path example = Path.of("examples/seats");
    for (Path file : Directories.walk(example).filter(each -> each.toString().endsWith(".java")).toList()) {
      Files.writeString(work.resolve(file.getFileName()), atFreePorts(Files.readString(file)));
    }
    String setUp = read("docs/objects.md").split("\n## Deploy")[0];
    assertThat(follow(work, setUp + Files.readString(example.resolve("README.md")))).isEqualTo(5);
  }

  @Test
  void theJavaFormsOfTheManagerCompile() throws Exception {
    String page = read("docs/objects.md");
    save(work, page);
    List<String> calls = Pattern.compile("`((?:vertx|objects|Shared\\w+|Workers|Wait)\\.[^`]+)`")
        .matcher(page.split("\\| Python \\| Java \\|")[1]).results().map(call -> call.group(1)).toList();
    assertThat(calls).hasSizeGreaterThan(20);
    Files.writeString(work.resolve("Table.java"), """
        import io.holdfast.client.*;
        import io.holdfast.client.worker.*;
        import io.holdfast.host.*;
        import io.holdfast.model.*;
        import io.holdfast.server.*;
        import io.holdfast.types.*;
        class Table extends Payroll {
          void use(io.vertx.core.Vertx vertx, SharedObjects objects, Employee employee, String name, String address,
              String key) { %s; }
        }""".formatted(String.join(";\n", calls)));
    CommandRun.program(work, Map.of(), List.of("javac", "-proc:none", "-cp", HostJvm.CLASS_PATH + ":.", "Table.java",
        "Office.java")).output(START_S);
  }

  /** Returns the number of outputs that it has compared. */
  private int follow(Path directory, String pages) throws Exception {
    String text = atFreePorts(pages).replace("/path/to/holdfast", checkout.toString());
    save(directory, text);
    int compared = 0;
    try (CommandRun shell = CommandRun.program(directory,
        Map.of("JAVA_TOOL_OPTIONS", HostJvm.SHORT_LIVED, "npm_config_offline", "true"), List.of("bash"))) {
      for (String line : String.join("\n", ReadmeIT.blocks("bash", text)).split("\n")) {
        String[] parts = line.split(" {2,}# ");
        shell.type("{ " + parts[0] + "\n} </dev/null || echo failed");
        if (parts.length > 1) {
          String[] shown = parts[1].split(" \\((?=\\d times\\)$)");
          for (int left = shown.length > 1 ? Integer.parseInt(shown[1].split(" ")[0]) : 1; left > 0; left--) {
            assertThat(shell.awaitLine("", START_S)).as(line).isEqualTo(shown[0]);
          }
          compared++;
        }
      }
      shell.type("echo done");
      assertThat(shell.awaitLine("")).isEqualTo("done");
      logged = shell.kill().ended().err();
    }
    return compared;
  }

  private static void save(Path directory, String page) throws IOException {
    for (MatchResult file : FILE.matcher(page).results().toList()) {
      Files.writeString(directory.resolve(file.group(1)), file.group(2));
    }
  }

  private String atFreePorts(String text) {
    return ClusterGuideIT.atFreePorts(ports, text);
  }

  private static String read(String file) throws IOException {
    return Files.readString(Path.of(file));
  }
}
