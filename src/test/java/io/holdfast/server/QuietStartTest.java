package io.holdfast.server;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each voter says that it starts, where a new key is, and that it is ready. One also leads. A caller says nothing. */
@StartsCluster(electionTimeoutMs = 2_000)
class QuietStartTest {
  private static final String READY = "READY ";
  private static final String KEY = "generated the key";
  private static final String LEADS = "this host owns the objects";

  @Closing
  private final LocalManagers cluster = new LocalManagers();
  @TempDir
  private Path directory;

  public static class Tally {
    private long count;

    public long add() {
      return ++count;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aNewClusterAndARestartedOneLogAtMostFourLinesForEachVoter(int voters) {
    for (String start : List.of("new", "restarted")) {
      List<Vertx> nodes = IntStream.rangeClosed(0, voters).mapToObj(i -> cluster.join(start + i, "")).toList();
      try (LogLines log = new LogLines("io.holdfast").withInfo().quiet()) {
        await(Future.all(IntStream.range(0, voters).mapToObj(i -> nodes.get(i)
            .deployVerticle(HostVerticle.voter(directory.resolve("node" + i), voters).bridge("127.0.0.1:0"))
            .compose(id -> nodes.get(i).deployVerticle(SharedVerticle.durable("tally", Tally.class, Tally::new))))
            .toList()));
        await(await(SharedObjects.connect(nodes.get(voters))).call("tally", "add"));
        until("all are ready", () -> count(log, READY) == voters);

        assertThat(log.atLeast(Level.WARN)).as(start).isEmpty();
        assertThat(log.messages()).as(start)
            .allMatch(line -> line.matches("(" + String.join("|", HostVerticle.STARTING, READY, KEY, LEADS) + ").*"));
        assertThat(count(log, HostVerticle.STARTING)).as(start).isEqualTo(voters);
        assertThat(count(log, LEADS)).as(start).isOne();
        assertThat(count(log, KEY)).as(start).isLessThanOrEqualTo(start.equals("new") ? voters : 0);
      }
      await(Future.join(nodes.stream().map(Vertx::close).toList()));
    }
  }

  @Test
  void aVoterThatWaitsForTheOthersSaysAtOnceThatItStarts() {
    Vertx alone = cluster.join("alone", "");
    try (LogLines log = new LogLines("io.holdfast").withInfo().quiet()) {
      Future<String> deployed = alone.deployVerticle(HostVerticle.voter(directory, 3));
      until("a line", () -> !log.messages().isEmpty());
      assertThat(log.messages()).first().isEqualTo(HostVerticle.STARTING);
      assertThat(deployed.isComplete()).isFalse();
    }
  }

  private static long count(LogLines log, String beginning) {
    return log.messages().stream().filter(line -> line.startsWith(beginning)).count();
  }
}
