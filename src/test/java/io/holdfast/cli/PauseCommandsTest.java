package io.holdfast.cli;

import static io.holdfast.cli.EraseCommandTest.said;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOptions;
import io.holdfast.host.routing.AuditLog;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LogLines;
import io.holdfast.model.ObjectCall;
import io.holdfast.simulation.Sleeper;
import io.holdfast.simulation.Sleeper.Chores;
import io.holdfast.simulation.Sleeper.QuickChores;
import io.holdfast.simulation.Sleeper.SleeperActor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PauseCommandsTest {
  @TempDir
  private Path directory;

  private AnasHost start(String data) throws Exception {
    AnasHost host = new AnasHost(directory, new HostOptions().setData(directory.resolve(data)),
        new Permission(List.of(new NamePattern("sleeper/*")), List.of(), List.of("*")));
    await(host.vertx().deployVerticle(Actors.of(SleeperActor.class).withTasks(Chores.class, new QuickChores(), 1)));
    return host;
  }

  private String offline(int code, String command) {
    return said(code, CommandRun.run(directory, Map.of(), command.split(" ")));
  }

  @Test
  void aPauseNeedsAPermissionAndAKnownNameAndIsAudited() throws Exception {
    try (AnasHost host = start("data"); LogLines audit = new LogLines(AuditLog.LOGGER).withInfo().quiet()) {
      assertThat(said(1, host.runAsAna("pause sleeper/"))).contains("may not call 'set_paused'");
      assertThat(said(1, host.run("pause sleeper"))).contains("all, chores, chores.cook, chores.wash, sleeper/");
      assertThat(said(0, host.run("pause chores.wash --json"))).contains("\"name\":\"chores.wash\"");
      assertThat(said(0, host.run("resume all")))
          .contains("no pause with the name 'all'", "STILL PAUSED", "holdfast resume chores.wash");
      assertThat(said(0, host.run("resume chores.wash"))).isEqualTo("Nothing is paused.");
      until("three lines", () -> audit.messages().size() >= 3);
      assertThat(String.join("\n", audit.messages())).contains("pause on 'chores.wash'", "resume on 'chores.wash'");
    }
  }

  @Test
  void aRestoreStartsPausedAndKeepsThePausesOfItsBackup() throws Exception {
    try (AnasHost host = start("old")) {
      said(0, host.run("pause sleeper/"));
      await(host.connect("shop").actor(Sleeper.class, "1").begin());
      said(0, host.run("backup run archive --once"));
    }
    assertThat(offline(0, "backup restore archive --data new")).contains("resume all", "resume sleeper/");
    try (AnasHost host = start("new")) {
      SharedObjects objects = host.connect("shop");
      await(objects.counter("runs").get());
      await(objects.schedule("jobs").at("overdue", System.currentTimeMillis(), ObjectCall.of("runs", "add", 1),
          Optional.empty()));
      said(0, host.run("resume sleeper/"));
    }
    try (AnasHost host = start("new")) {
      SharedObjects objects = host.connect("shop");
      Sleeper sleeper = objects.actor(Sleeper.class, "1");
      assertThat(said(0, host.run("top --once"))).contains("PAUSED for ", "resume all", "Nothing is stuck.");
      assertThat(await(sleeper.done())).isEmpty();
      assertThat(await(objects.counter("runs").get())).isZero();
      said(0, host.run("resume all"));
      until("all has run", () -> await(sleeper.done()).equals("crw") && await(objects.counter("runs").get()) == 1);
    }
  }

  @Test
  void aHundredNamesCanBePausedAndThenOnlyAll() throws Exception {
    start("empty").close();
    offline(0, "journal export --data empty export");
    List<String> lines = new ArrayList<>(Files.readAllLines(directory.resolve("export")));
    IntStream.range(0, 101).forEach(i -> lines.add(lines.size() - 1, "{\"paused\":\"t" + i + "\",\"time_ms\":1}"));
    Files.write(directory.resolve("export"), lines);
    assertThat(offline(2, "journal import export --data full")).contains("at most 100 names");
    lines.remove(lines.size() - 2);
    Files.write(directory.resolve("export"), lines);
    assertThat(offline(0, "journal import export --data moved --keep-numbers")).doesNotContain("resume all");
    assertThat(offline(0, "journal import export --data full")).contains("resume all");
    try (AnasHost host = start("full")) {
      said(0, host.run("resume all"));
      assertThat(said(1, host.run("pause chores"))).contains("at most 100 names");
      said(0, host.run("pause all"));
    }
  }
}
