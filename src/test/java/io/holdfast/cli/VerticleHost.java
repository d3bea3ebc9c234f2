package io.holdfast.cli;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.server.HostVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/** An application with a {@link HostVerticle}, in the test's JVM or as a process. */
public final class VerticleHost {
  private VerticleHost() {
  }

  /** Takes the config as JSON. Deploys the host twice in turn, and ends without {@code System.exit}. */
  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    try {
      vertx.undeploy(deploy(vertx, new JsonObject(arguments[0])).await()).await();
      deploy(vertx, new JsonObject(arguments[0])).await();
      System.out.println("counted " + SharedObjects.connect(vertx).await().counter("hits").add(1).await());
    } finally {
      vertx.close().await();
    }
  }

  static Future<String> deploy(Vertx vertx, JsonObject config) {
    return vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(config));
  }

  /** A verticle that takes a step when it stops, and then writes "saved" to the debt with this key. */
  static VerticleBase savingAtStop(String key, Supplier<Future<?>> start, Function<SharedObjects, Future<?>> step) {
    return new VerticleBase() {
      private SharedObjects objects;

      @Override
      public Future<?> start() {
        return start.get().compose(started -> SharedObjects.connect(vertx)).onSuccess(client -> objects = client);
      }

      @Override
      public Future<?> stop() {
        return step.apply(objects).compose(taken -> objects.isClosed() ? Future.failedFuture("the client is closed")
            : objects.actor(Debt.class, key).write("saved"));
      }
    };
  }

  /** The config of a single host with all listeners, whose data is in a new directory below that one. */
  static JsonObject config(Path directory) throws IOException {
    return JsonObject.of("data", Files.createTempDirectory(directory, "data").toString(),
        "authkeyFile", writeOnce(directory.resolve("key"), "a key of all clients"),
        "bridge", ClusterOfHosts.freeAddress(), "python", ClusterOfHosts.freeAddress(),
        "http", JsonObject.of("address", ClusterOfHosts.freeAddress()));
  }

  /** The same for one of so many hosts that begin a cluster. */
  static JsonObject config(Path directory, int expect) throws IOException {
    return config(directory).put("cluster", JsonObject.of("address", ClusterOfHosts.freeAddress(), "expect", expect,
        "secretFile", writeOnce(directory.resolve("secret"), "a secret that all hosts have")));
  }

  /** Writing again would empty the file for a moment, while another host may be reading it. */
  private static String writeOnce(Path file, String text) throws IOException {
    return (Files.exists(file) ? file : Files.writeString(file, text)).toString();
  }
}
