package io.holdfast.durability;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.RawClient;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.ObjectCall;
import io.holdfast.types.ScheduledJob;
import io.holdfast.types.SharedSchedule;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several programs plan the same job. Its host is killed whenever the job runs, and still it runs once each time. */
@Tag("lane:objects") @Tag("types")
class ScheduleCrashIT {
  private static final int KILLS = TestExtent.of(3, 20);
  private static final int PROGRAMS = 3;
  private static final long EVERY_MS = 300;

  @TempDir
  Path directory;

  private static long number(Object dict, String part) {
    return ((IntValue) ((DictValue) dict).get(part)).value();
  }

  /** Programs start again with their host. */
  private static List<SharedObjects> programs(Vertx vertx, KilledHost host) throws Exception {
    List<SharedObjects> programs = new ArrayList<>();
    for (int i = 0; i < PROGRAMS; i++) {
      programs.add(await(SharedObjects.connect(vertx, "127.0.0.1:" + host.awaitUp().getPort(),
          new String(RawClient.KEY, StandardCharsets.UTF_8))));
      await(programs.get(i).schedule("jobs").every("nightly", EVERY_MS, ObjectCall.of("runs", "put", "run"),
          SharedSchedule.Missed.ALL));
    }
    return programs;
  }

  @ReleaseTest
  @Test
  void aJobRunsOnceEachTimeThoughItsHostIsKilledAtThatMoment() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (KilledHost host = new KilledHost(directory, List.of("--declare", "runs=queue"))) {
      host.start();
      for (int kill = 0; kill < KILLS; kill++) {
        List<SharedObjects> programs = programs(vertx, host);
        String moment = kill % 2 == 0 ? "jobs" : "runs"; // the run has been decided, or it has taken effect
        long next = number(await(programs.get(0).call(moment, "facts", 0, 1)), "next");
        await(programs.get(0).call(moment, "facts", next, 1));
        host.kill();
        for (SharedObjects program : programs) {
          await(program.close().otherwiseEmpty());
        }
        host.start();
      }
      SharedObjects last = programs(vertx, host).get(0);
      ScheduledJob job = await(last.schedule("jobs").job("nightly"));
      await(last.schedule("jobs").remove("nightly"));
      DictValue ended = await(last.describe("jobs"));
      while (number(ended, "running") > 0) {
        ended = await(last.describe("jobs"));
      }
      assertThat(await(last.queue("runs").size()).longValue()).as("runs that took effect")
          .isEqualTo(number(ended, "calls"));
      assertThat(job.runs()).isGreaterThan(KILLS);
      assertThat(job.nextMs().orElseThrow() - job.lastMs().orElseThrow()).as("no time was left out")
          .isEqualTo(EVERY_MS);
    } finally {
      await(vertx.close());
    }
  }
}
