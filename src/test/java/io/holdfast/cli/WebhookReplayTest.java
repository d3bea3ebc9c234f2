package io.holdfast.cli;

import static io.holdfast.cli.EraseCommandTest.said;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.model.SharedType;
import io.holdfast.object.ObjectLimits;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promises of 'Replay webhooks' in docs/backups.md. */
class WebhookReplayTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private final Map<String, String> taskIds = new ConcurrentHashMap<>();
  @TempDir
  private Path directory;

  @SharedType("hook")
  public interface Hook {
    /** Returns how many events have taken effect. */
    Future<Long> receive(String event);
  }

  public interface Confirmations {
    Future<Void> confirm(String event);
  }

  public static final class HookActor extends Actor<HookActor.Received> implements Hook {
    record Received(long events) {
    }

    @Override
    protected Received initial() {
      return new Received(0);
    }

    @Override
    public Future<Long> receive(String event) {
      setState(new Received(state().events() + 1));
      task(Confirmations.class, Confirmations::confirm, event);
      return Future.succeededFuture(state().events());
    }
  }

  private AnasHost start(String data, long idempotencyMs) throws Exception {
    AnasHost host = new AnasHost(directory, new HostOptions().setData(directory.resolve(data))
        .setLimits(new ObjectLimits().setIdempotencyMs(idempotencyMs)));
    await(host.vertx().deployVerticle(Actors.of(HookActor.class).withTasks(Confirmations.class, event -> {
      taskIds.put(data + " " + event, TaskAttempt.current().id());
      return Future.succeededFuture();
    }, 1)));
    return host;
  }

  private static String deliver(AnasHost host, String event) throws Exception {
    return said(0, host.run("call --idempotency-key " + event + " hook/1 receive " + event));
  }

  private void offline(String command) {
    said(0, CommandRun.run(directory, Map.of(), command.split(" ")));
  }

  @ParameterizedTest
  @CsvSource({"backup run copy --once, backup restore copy", "journal export copy, journal import copy"})
  void anOverlappingReplayAppliesEachEventOnceButRepeatsTasks(String save, String restore) throws Exception {
    try (AnasHost host = start("old", DAY_MS)) {
      said(0, host.run("pause all")); // so that the copy has a pending task
      deliver(host, "early");
      said(0, host.run(save));
      deliver(host, "late");
      said(0, host.run("resume all"));
      until("both tasks have run", () -> taskIds.size() == 2);
    }
    offline(restore + " --data new");
    try (AnasHost host = start("new", DAY_MS)) {
      assertThat(deliver(host, "early")).isEqualTo("1");
      assertThat(said(0, host.run("state hook/1"))).contains("{\"events\":1}");
      assertThat(deliver(host, "late")).isEqualTo("2");
      assertThat(deliver(host, "late")).isEqualTo("2");
      said(0, host.run("resume all"));
      until("both tasks have run again", () -> taskIds.size() == 4);
    }
    assertThat(taskIds.get("new early")).isEqualTo(taskIds.get("old early"));
    assertThat(taskIds.get("new late")).isNotIn(taskIds.get("old early"), taskIds.get("old late"));
  }

  @Test
  void neitherARestoreNorALongerSettingExtendsAKey() throws Exception {
    long keptMs = 1_000;
    long expiredMs;
    try (AnasHost host = start("old", keptMs)) {
      deliver(host, "early");
      expiredMs = System.currentTimeMillis() + keptMs;
      said(0, host.run("backup run copy --once"));
    }
    offline("backup restore copy --data new");
    try (AnasHost host = start("new", DAY_MS)) {
      until("the key has expired", () -> System.currentTimeMillis() > expiredMs);
      assertThat(deliver(host, "early")).isEqualTo("2");
    }
  }
}
