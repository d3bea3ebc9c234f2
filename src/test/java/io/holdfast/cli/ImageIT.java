package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container image runs, with nothing but its own files. */
@ReleaseTest
@Tag("lane:commands") @Tag("packaging")
class ImageIT {
  private static final Path IMAGE = Path.of("target/holdfast-image.tar").toAbsolutePath();
  /**
   * Becomes another root directory with the system's devices, and a user that is not root. Arguments may have escapes,
   * because this JVM may be unable to pass other letters than ASCII.
   */
  private static final String ENTER = "mkdir -p $0/proc $0/dev && mount --rbind /proc $0/proc "
      + "&& mount --rbind /dev $0/dev && exec chroot --userspec=1000:1000 $0 \"${@@E}\"";

  @TempDir
  Path directory;

  private Ended run(Path where, String... command) throws Exception {
    return CommandRun.program(where, Map.of(), List.of(command)).ended();
  }

  private void require(Path where, String... command) throws Exception {
    succeeded(CommandRun.program(where, Map.of(), List.of(command)).ended(CommandRun.BUILD_S));
  }

  @Test
  void itServesAndSaysItsVersion() throws Exception {
    assumeMachine(run(directory, "unshare", "--mount", "chroot", "/", "true").code() == 0,
        "only root can run the image without a container engine");
    require(Path.of("").toAbsolutePath(), "mvn", "-q", "-B", "-Pimage", "-Djib.disableUpdateChecks=true",
        "exec:exec@runtime", "jib:buildTar@image");
    require(directory, "tar", "-xf", IMAGE.toString());
    JsonObject manifest = new JsonArray(Files.readString(directory.resolve("manifest.json"))).getJsonObject(0);
    Path root = Files.createDirectory(directory.resolve("root"));
    for (Object layer : manifest.getJsonArray("Layers")) {
      require(root, "tar", "-xzf", directory.resolve((String) layer).toString());
    }
    JsonObject config = new JsonObject(Files.readString(directory.resolve(manifest.getString("Config"))))
        .getJsonObject("config");

    Ended version = start(config, root, List.of("--version")).ended();
    assertThat(version.out()).as("%s", version).singleElement().asString().matches("holdfast \\d+\\.\\d+\\.\\d+ .*");
    assertThat(config.getJsonArray("Entrypoint").encode()).as("it would override the user's").doesNotContain("-XX:");
    assertThat(run(directory, root + "/java/bin/java", "-XX:+PrintFlagsFinal", "-version").out())
        .anyMatch(line -> line.matches(".* MaxRAMPercentage += 75\\..*"))
        .anyMatch(line -> line.matches(".* G1ReservePercent .*\\{jimage}"));
    Ended misspelt = start(config, root, List.of("ls", "--at", "gr\\303\\266\\303\\237e")).ended();
    assertThat(misspelt.onlyError()).contains("'größe'");
    List<String> serve = new ArrayList<>();
    config.getJsonArray("Cmd").forEach(argument -> serve.add(((String) argument).replaceAll("0\\.0\\.0\\.0:\\d+",
        "127.0.0.1:0")));
    Files.writeString(root.resolve("data/secret"), "a-secret-that-only-hosts-have");
    serve.addAll(List.of("--http", "127.0.0.1:0", "--cluster", ClusterOfHosts.freeAddress(), "--cluster-secret-file",
        "/data/secret"));
    try (CommandRun host = start(config, root, serve)) {
      Ended called = CommandRun.run(directory, Map.of(), "call", "--at", host.awaitBridge(), "--authkey-file",
          root + "/data/holdfast/authkey", "--create", "counter", "hits", "add", "1");
      assertThat(called.out()).as("%s", called).containsExactly("1");
      Ended ended = host.terminate().ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
  }

  /** Runs the entry point of the image, with its environment alone. */
  private CommandRun start(JsonObject config, Path root, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "bash", "-c", ENTER, root.toString()));
    config.getJsonArray("Entrypoint").forEach(part -> command.add(part.equals("java") ? "/java/bin/java"
        : (String) part));
    command.addAll(arguments);
    return CommandRun.program(directory, Map.of("LC_ALL", "C.UTF-8"), command);
  }
}
