package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatsCommandTest {
  @TempDir
  Path directory;

  @Closing
  private AnasHost host;

  @BeforeEach
  void serve() throws Exception {
    host = new AnasHost(directory);
  }

  @Test
  void theTableHasWhatWasCalledAndWhatWasRefused() throws Exception {
    for (int i = 0; i < 3; i++) {
      host.run("call", "--create", "counter", "hits", "add", "1");
    }
    assertThat(host.runAsAna("call", "hits", "get").code()).isEqualTo(1);
    List<String> table = host.run("stats").out();
    assertThat(table.get(0)).contains("sessions 1").contains("objects counter 1");
    assertThat(table.get(1)).startsWith("bridge  connections 1  received ").endsWith("refused 1");
    assertThat(table.get(2)).matches("TYPE +OPERATION +CALLS +PER SECOND +FAILED +WAITING +MEAN µs +MAX µs");
    assertThat(table.get(3)).matches("counter +add +3 +[0-9.]+ +0 +0 +-? *[0-9.-]* +[0-9.-]*");
    assertThat(table).hasSize(4);
  }

  @Test
  void asJsonItIsEverything() throws Exception {
    host.run("call", "--create", "counter", "hits", "add", "1");
    JsonObject stats = new JsonObject(host.run("stats", "--json").out().get(0));
    assertThat(stats.getJsonArray("operations").getJsonObject(0).getInteger("calls")).isEqualTo(1);
    assertThat(stats.getJsonArray("entrances").getJsonObject(0).getLong("received_bytes")).isPositive();
  }

  @Test
  void watchedItComesAgain() throws Exception {
    Ended watched = host.run("stats", "--json", "--watch=0.1", "--count", "3");
    assertThat(watched.code()).isZero();
    assertThat(watched.out()).hasSize(3);
  }

  @Test
  void aUserNeedsAPermissionForIt() throws Exception {
    Ended refused = host.runAsAna("stats");
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.onlyError()).contains("may not call 'stats' on the host");
  }

  @Test
  void whatCannotBeIsSaid() throws Exception {
    assertThat(host.run("stats", "--watch=0").onlyError()).contains("--watch").contains("0.1");
    assertThat(host.run("stats", "--count", "2").onlyError()).contains("--count").contains("with --watch");
    assertThat(host.run("stats", "--top", "0").onlyError()).contains("--top");
  }
}
