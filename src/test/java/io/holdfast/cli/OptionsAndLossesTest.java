package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.kit.Closing;
import io.holdfast.types.SharedTopic;
import io.holdfast.types.TopicOptions;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code options}, and what an operator sees of the things that objects drop. */
@Timeout(60)
class OptionsAndLossesTest {
  @TempDir
  private Path directory;
  @Closing
  private AnasHost host;
  private SharedObjects objects;
  private SharedTopic<Integer> news;

  @BeforeEach
  void start() throws Exception {
    host = new AnasHost(directory,
        new Permission(List.of(new NamePattern("news")), List.of(), List.of("reads", "create", "publish")));
    objects = host.connect("press");
    news = objects.topic("news", Integer.class, new TopicOptions().setHistory(2));
    objects.call("news", "drop_unread", true).await();
    news.subscribe("archive").await();
  }

  @Test
  void optionsShowsAndChangesThem() throws Exception {
    assertThat(host.run("options", "news").out()).containsExactly("history=2", "history_bytes=16777216");
    assertThat(host.run("options", "--json", "news", "history=5").out())
        .containsExactly("{\"history\":5,\"history_bytes\":16777216}");
    assertThat(host.run("options", "news", "history=0").toString()).contains("'history' is 1 to");
    assertThat(host.run("options", "news", "history").toString()).contains("such as limit=50");
  }

  @Test
  void aChangeNeedsItsOwnPermission() throws Exception {
    assertThat(host.runAsAna("options", "news", "history=5").toString()).contains("may not call 'change_options'");
    assertThat(host.runAsAna("options", "news").out()).contains("history=2");
  }

  @Test
  void topCountsASingleClientInTheSingular() throws Exception {
    objects.close().await();
    until("top is the only client", () -> host.run("top", "--once").out().get(0).startsWith("1 host  1 client  "));
  }

  @Test
  void topSaysThatAQueueIsPaused() throws Exception {
    objects.queue("jobs").pause().await();
    assertThat(host.run("top", "--once").out()).anyMatch(line -> line.matches("jobs +paused +0 .*"));
  }

  @Test
  void whatIsDroppedShowsInTopAndInAMetricAlsoWhenItsObjectIsGone() throws Exception {
    MeterRegistry metrics = new SimpleMeterRegistry();
    Host.of(host.vertx()).orElseThrow().metrics().bindTo(metrics);
    news.publishMany(List.of(1, 2, 3, 4, 5)).await();
    objects.drop("news").await();

    assertThat(host.run("top", "--once").out())
        .anyMatch(line -> line.matches("DROPPED \\d+ s ago: news: Dropped unread messages: 3\\. .*'archive'.*"))
        .anyMatch(line -> line.matches("news +topic +dropped unread messages +3 +\\d+ s ago"));
    assertThat(metrics.get("holdfast.losses").tags("type", "topic", "outcome", "dropped", "what", "unread messages")
        .functionCounter().count()).isEqualTo(3);
  }

  @Test
  void aChosenLimitOfDeadLettersStaysEvenIfItIsTheFormerDefault() {
    objects.host().create("queue", Optional.of("jobs"), DictValue.of("max_dead_letters", 1_000)).await();
    assertThat(((DictValue) objects.describe("jobs").await().get("options")).get("max_dead_letters"))
        .isEqualTo(Value.of(1_000));
  }
}
