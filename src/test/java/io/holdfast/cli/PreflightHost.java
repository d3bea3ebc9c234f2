package io.holdfast.cli;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A durable host in the test's JVM, at which {@code holdfast preflight} runs. */
final class PreflightHost implements AutoCloseable {
  final Vertx vertx = Vertx.vertx();
  final String address = ClusterOfHosts.freeAddress();
  final SharedObjects objects;

  PreflightHost(Path directory, JsonObject settings) throws IOException {
    await(VerticleHost.deploy(vertx, JsonObject.of("data", directory.resolve("data").toString(), "bridge", address,
        "authkeyFile", Files.writeString(directory.resolve("key"), TestHost.KEY).toString(), "python", "off",
        "http", JsonObject.of("address", "off")).mergeIn(settings)));
    objects = await(SharedObjects.connect(vertx, address, TestHost.KEY));
  }

  /** Has the key, and the Python package of this checkout. */
  static Map<String, String> environment() {
    return Map.of(AuthKey.VARIABLE, TestHost.KEY, "PATH", System.getenv("PATH"),
        "PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString());
  }

  /** Skips the test unless the command would find a Python. */
  static String python() {
    Optional<String> found = Terminal.ofProcess().python();
    Assumptions.assumeTrue(found.isPresent(), "Python is not on the PATH");
    return found.get();
  }

  Ended preflight(Path directory, String... arguments) throws Exception {
    return CommandRun.run(directory, environment(),
        Stream.concat(Stream.of("preflight", "--at", address), Stream.of(arguments)).toArray(String[]::new));
  }

  @Override
  public void close() {
    await(objects.close().eventually(vertx::close));
  }
}
