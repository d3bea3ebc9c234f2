package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each consumer of docs/queues.md gets SIGTERM in the middle of a job, finishes it, and ends. */
@ReleaseTest
@Tag("lane:commands") @Tag("types") @Tag("client") @Tag("clients/python") @Tag("clients/node")
class ConsumersPageIT {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  @TempDir
  Path directory;

  @Test
  void onOneHost() throws Exception {
    try (TestHost host = TestHost.serve(directory)) {
      runWorkers(host.at("bridge"));
    }
  }

  @Test
  @StartsCluster(electionTimeoutMs = 2_000)
  void atAFollower(@TempDir Path hosts) throws Exception {
    Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("authkey"), TestHost.KEY);
    try (ClusterOfHosts cluster = new ClusterOfHosts(hosts)) {
      List<ClusterOfHosts.Place> places = cluster.add(3, "--expect", "3");
      cluster.startAll();
      TestHost leader = cluster.owner();
      runWorkers(places.stream().filter(place -> place.host() != leader).findFirst().orElseThrow().bridge());
    }
  }

  private void runWorkers(String address) throws Exception {
    SharedObjects objects = await(SharedObjects.connect(vertx, address, directory.resolve("data/authkey")));
    SharedQueue<String> orders = objects.queue("orders", String.class, new QueueOptions().setMaxDeliveries(5));
    SharedQueue<String> parcels = objects.queue("parcels", String.class, new QueueOptions().setMaxsize(1));
    String section = Files.readString(Path.of("docs/queues.md")).split("\n## Consumers\n")[1].split("\n## ")[0];
    List<MatchResult> programs = Pattern.compile("(?s)```(\\w+)\n(.*?)```").matcher(section).results().toList();
    assertThat(programs).hasSize(4);
    for (MatchResult program : programs) {
      await(parcels.put("keeps the job waiting"));
      await(orders.put("ann"));
      try (CommandRun worker = start(program.group(1), program.group(2).replace("127.0.0.1:7870", address))) {
        while (!Value.of(1).equals(await(objects.describe("parcels")).entries().get(Value.of("waiting")))) {
          if (worker.endsWithin(20)) {
            throw new AssertionError(worker.ended());
          }
        }
        worker.terminate();
        assertThat(worker.endsWithin(500)).as("it waits for its job: %s", program.group(2)).isFalse();
        await(parcels.get());
        CommandRun.Ended ended = worker.ended();
        assertThat(ended.code()).as("%s", ended).isEqualTo(program.group(1).equals("java") ? 143 : 0);
        assertThat(await(parcels.getNowait())).isEqualTo("parcel for ann");
        assertThat(await(orders.leased()) + await(orders.delayed()) + await(orders.size())).isZero();
      }
    }
  }

  private CommandRun start(String language, String code) throws Exception {
    if (language.equals("js")) {
      Files.writeString(directory.resolve("packer.mjs"),
          code.replace("'holdfast'", "'" + Path.of("clients/node/index.js").toUri() + "'"));
      return NodeProgram.start(directory, "packer.mjs");
    }
    if (language.equals("java")) {
      List<String> command = HostJvm.java();
      command.add(Files.writeString(directory.resolve("Packer.java"), code).toString());
      return CommandRun.program(directory, Map.of(), command);
    }
    Path python = PythonScript.newest().orElseGet(() -> Assumptions.abort("no Python is installed")).program();
    return CommandRun.program(directory, Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString()),
        List.of(python.toString(), "-B", "-c", code));
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
  }
}
