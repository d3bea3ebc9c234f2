package io.holdfast.cli.serve;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What depends on time. {@code test_private_jvm.py} tests the rest, with real processes. */
class PrivateHostsTest {
  private static final String KEY = "the key of the first host";
  private static final Duration NEVER = Duration.ofDays(1);

  @TempDir
  private Path root;
  private final Promise<Void> halted = Promise.promise();
  private PrintStream requests;

  @AfterEach
  void endProgram() {
    requests.close();
    await(halted.future());
  }

  @Test
  void theJvmEndsWhenItHasBeenIdleForLongEnough() throws Exception {
    Path first = serve(Duration.ZERO);
    Path second = directory("second", "127.0.0.1:0");
    request("start", second);
    request("stop", first);
    said(first, "ENDED");
    said(second, "READY");
    assertThat(halted.future().isComplete()).isFalse();
    request("stop", second);
    await(halted.future());
  }

  @Test
  void aHostThatCannotStartSaysWhyAndHarmsNoOther() throws Exception {
    Path first = serve(NEVER);
    Path second = directory("second", bridgeOf(first));
    request("start", second);
    assertThat(said(second, "ENDED")).doesNotContain("READY");
    assertThat(second.resolve("log")).content().contains("address already in use");
    assertThat(first.resolve("said")).content().doesNotContain("ENDED");
    request("stop", first);
    said(first, "ENDED");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aForkedChildKeepsItsHostWithoutAConnection() throws Exception {
    serve(NEVER);
    Path second = directory("second", "127.0.0.1:0");
    Path lifeline = second.resolve(Lifeline.FILE);
    assertThat(new ProcessBuilder("mkfifo", lifeline.toString()).start().waitFor()).isZero();
    FileChannel child = FileChannel.open(lifeline, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try (child) {
      request("start", second);
      requests.close();
      said(second, "READY");
      assertThat(halted.future().isComplete()).isFalse();
    }
    await(halted.future());
    assertThat(second).doesNotExist();
  }

  private Path serve(Duration idle) throws Exception {
    Pipe pipe = Pipe.open();
    requests = new PrintStream(Channels.newOutputStream(pipe.sink()), true);
    Terminal terminal = new Terminal(Channels.newInputStream(pipe.source()), System.out, System.err,
        Map.of(AuthKey.VARIABLE, KEY), root, false);
    PrivateHosts hosts = new PrivateHosts(terminal,
        (own, directory) -> Settings.ofFile(directory.resolve(PrivateHost.SETTINGS), PrivateHost.SETTINGS), idle,
        halted::tryComplete);
    Path first = directory("first", "127.0.0.1:0");
    new Thread(() -> hosts.serve(first)).start();
    said(first, "READY");
    return first;
  }

  private Path directory(String name, String bridge) throws IOException {
    Path directory = Files.createDirectory(root.resolve(name));
    Files.writeString(directory.resolve(PrivateHost.SETTINGS), JsonObject.of("bridge", bridge, "python", "off",
        "http", JsonObject.of("address", "off"), "inMemory", true, "data", directory.toString()).encode());
    Files.createFile(directory.resolve("said"));
    Files.createFile(directory.resolve("log"));
    return directory;
  }

  private void request(String what, Path directory) {
    requests.println(JsonObject.of("do", what, "directory", directory.toString(), "key", "the key of another host"));
  }

  private static String said(Path directory, String word) throws IOException {
    until("the host says " + word, () -> Files.readString(directory.resolve("said")).contains(word));
    return Files.readString(directory.resolve("said"));
  }

  private static String bridgeOf(Path directory) throws IOException {
    return new JsonObject(said(directory, "READY").substring("READY ".length())).getString("bridge");
  }
}
