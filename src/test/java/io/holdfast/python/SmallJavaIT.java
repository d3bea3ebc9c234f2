package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java runtime that has only what every Java SE has, as some packages bring it. */
@ReleaseTest
@Tag("lane:clients") @Tag("python")
class SmallJavaIT {
  @TempDir
  Path directory;

  private static void await(Future<?> future) throws Exception {
    future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  @Test
  void clientsNeedNoModuleBesideThoseOfJavaSe() throws Exception {
    Files.write(directory.resolve("key"), StockClient.KEY);
    List<String> command = new ArrayList<>(HostJvm.command("-Xshare:off", "--limit-modules=java.se,jdk.unsupported"));
    command.addAll(List.of("serve", "--bridge", "127.0.0.1:0", "--http", "127.0.0.1:0", "--python", "127.0.0.1:0",
        "--authkey-file", "key"));
    try (CommandRun host = CommandRun.program(directory, Map.of(), command)) {
      JsonObject ready = host.awaitReady();
      assertThat(StockClient.create(Integer.parseInt(ready.getString("python").replaceAll(".*:", "")), "dict"))
          .isNotEmpty();
      Vertx vertx = Vertx.vertx();
      try {
        await(SharedObjects.connect(vertx, ready.getString("bridge"), directory.resolve("key"))
            .compose(objects -> objects.counter("hits").add(1).compose(added -> objects.host().overview())
                .compose(seen -> objects.host().stats()).eventually(objects::close)));
      } catch (TimeoutException silent) {
        throw new AssertionError("the bridge does not answer: " + host.kill().ended(), silent);
      } finally {
        await(vertx.close());
      }
      for (String page : List.of("/", "/health/ready", "/metrics")) {
        try (InputStream answer = URI.create("http://" + ready.getString("http") + page).toURL().openStream()) {
          assertThat(answer.readAllBytes()).as(page).isNotEmpty();
        }
      }
      assertThat(host.terminate().ended().toString()).doesNotContain("NoClassDefFoundError", "ClassNotFound");
    }
  }
}
