package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.KeptHost;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast journal export} while the host works. */
@ReleaseTest
@Tag("lane:tools") @Tag("journal")
class BackupIT {
  private static final int WRITERS = 8;

  @TempDir
  Path directory;

  private Ended run(String... arguments) throws Exception {
    return CommandRun.run(directory, Map.of(), arguments);
  }

  /** Adds to one counter after the other, and remembers what the host has answered. */
  private static final class Writer {
    private final SharedObjects objects;
    private final int number;
    private volatile long answered;
    private volatile boolean stopped;

    private Writer(SharedObjects objects, int number) {
      this.objects = objects;
      this.number = number;
    }

    private Future<Void> write() {
      return stopped ? Future.succeededFuture()
          : objects.call("first/" + number, "add", 1)
              .compose(first -> objects.call("second/" + number, "add", 1))
              .compose(second -> {
                answered = number(second);
                return write();
              });
    }
  }

  @Test
  void aBackupUnderLoadHasOneMomentOfAllObjects() throws Exception {
    // small snapshots, so that the journal replaces its files while they are read
    Files.writeString(directory.resolve("conf.json"), new JsonObject().put("journal", new JsonObject()
        .put("snapshotBytes", 65_536)).put("access", new JsonObject().put("users", "conf/users.json")).encode());
    for (String[] user : new String[][] {{"ana", "reads"}, {"bob", "backup"}}) {
      assertThat(run("users", "add", user[0], "--key-file", user[0]).code()).isZero();
      assertThat(run("users", "allow", user[0], "", user[1]).code()).isZero();
    }
    Vertx vertx = Vertx.vertx();
    try (TestHost host = TestHost.serve(directory, "--config", "conf.json")) {
      String at = host.at("bridge");
      SharedObjects objects = await(SharedObjects.connect(vertx, BridgeAddress.of("127.0.0.1",
          Integer.parseInt(at.substring(at.indexOf(':') + 1)),
          AuthKey.read(directory.resolve("data/authkey"), "test"))));
      List<Writer> writers = new ArrayList<>();
      List<Future<Void>> ends = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        await(objects.host().create("counter", Optional.of("first/" + i), DictValue.of()));
        await(objects.host().create("counter", Optional.of("second/" + i), DictValue.of()));
        writers.add(new Writer(objects, i));
      }
      writers.forEach(writer -> ends.add(writer.write()));
      long[] before = writers.stream().mapToLong(writer -> writer.answered).toArray();
      Ended exported = run("journal", "export", "--at", at, "--user", "bob", "--authkey-file", "bob", "backup");
      assertThat(exported.code()).as("%s", exported).isZero();
      assertThat(exported.onlyError()).contains("exported " + 2 * WRITERS + " objects");
      writers.forEach(writer -> writer.stopped = true);
      await(Future.all(ends));
      assertThat(writers).allMatch(writer -> writer.answered > 0);
      hasOneMoment(before);
      refusals(at);
    } finally {
      await(vertx.close());
    }
  }

  private void hasOneMoment(long[] before) throws Exception {
    assertThat(run("journal", "import", "--data", "restored", "backup").code()).isZero();
    try (KeptHost restored = KeptHost.start(directory.resolve("restored"))) {
      for (int i = 0; i < WRITERS; i++) {
        long first = number(restored.call("first/" + i, "get"));
        long second = number(restored.call("second/" + i, "get"));
        assertThat(second).isGreaterThanOrEqualTo(before[i]);
        assertThat(first - second).as("the first counter is at most one ahead").isBetween(0L, 1L);
      }
    }
  }

  private void refusals(String at) throws Exception {
    assertThat(run("journal", "export", "--at", at, "backup").onlyError()).contains("the file exists");
    assertThat(run("journal", "export", "--at", at, "--user", "ana", "--authkey-file", "ana", "of-ana").onlyError())
        .contains("Denied").contains("'backup'");
    assertThat(run("call", "--at", at, "", "backup_read", "x", "0").onlyError()).contains("there is no such backup");
    for (int i = 0; i < 4; i++) {
      assertThat(run("call", "--at", at, "", "backup").out().get(0)).contains("journal.json");
    }
    assertThat(run("journal", "export", "--at", at, "fifth").onlyError()).contains("already has 4 backups");
    assertThat(Directories.list(directory).map(file -> file.getFileName().toString()))
        .noneMatch(name -> name.startsWith(".") || name.equals("fifth"));
  }

  private static long number(Value value) {
    return ((IntValue) value).value();
  }
}
