package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import io.holdfast.model.StateForm;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.overview.Finding;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A durable object near its limit, and beyond the default one. */
class LargeDurableObjectTest {
  private static final int MIB = 1 << 20;

  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private Host host;
  private SharedObjects objects;

  public static class Archive {
    List<String> pages = new ArrayList<>();
    int mark;

    public void add(int length) {
      pages.add("x".repeat(length));
    }

    public void removeLast() {
      pages.remove(pages.size() - 1);
    }

    public int mark(int digit) {
      int before = mark;
      mark = digit;
      return before;
    }
  }

  public static class FormArchive extends Archive implements StateForm<FormArchive.State> {
    public record State(List<String> pages, int mark) {
    }

    @Override
    public State state() {
      return new State(List.copyOf(pages), mark);
    }

    @Override
    public void restore(State state) {
      pages = new ArrayList<>(state.pages);
      mark = state.mark;
    }
  }

  private void deploy(boolean hasForm) {
    await(vertx.deployVerticle(hasForm ? SharedVerticle.durable("archive", FormArchive.class, FormArchive::new)
        : SharedVerticle.durable("archive", Archive.class, Archive::new)));
  }

  private static HostOptions limit(int bytes) {
    return new HostOptions().setLimits(new ObjectLimits().setDurableBytes(bytes));
  }

  private void start(String data, int limit) {
    host = await(Host.start(vertx, limit(limit).setData(directory.resolve(data))));
    objects = await(SharedObjects.connect(vertx));
  }

  private Value call(String operation, Object... arguments) {
    return await(objects.call("archive", operation, arguments));
  }

  private List<Finding> findings() {
    return await(objects.host().overview()).stuck().stream().map(Finding::of).toList();
  }

  @Test
  void itShowsItsSizeAndWarnsFromThreeQuartersOfTheLimit() {
    deploy(false);
    start("data", MIB);
    try (LogLines log = new LogLines(StandingInstance.class).quiet()) {
      call("add", MIB / 4 * 3 - 100);
      assertThat(findings()).isEmpty();
      assertThat(log.messages()).isEmpty();
      call("add", 100);
      call("mark", 1);
      assertThat(log.messages()).singleElement().asString().contains("'archive' is nearly full", "perKey");
    }
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    host.metrics().bindTo(meters);
    int bytes = MIB / 4 * 3 + "{'pages':['',''],'mark':1}".length();
    assertThat(await(objects.describe("archive")).entries())
        .containsAllEntriesOf(DictValue.of("state_bytes", bytes, "state_limit_bytes", MIB).entries());
    assertThat(meters.get("holdfast.durable.largest.bytes").gauge().value()).isEqualTo(bytes);
    assertThat(findings()).containsExactly(Finding.NEARLY_FULL);
    int port = await(Bridge.start(host, new BridgeOptions(TestHost.KEY.getBytes(UTF_8)).setAddress("127.0.0.1", 0)))
        .port();
    assertThat(CommandRun.run(directory, TestHost.WITH_KEY, "top", "--once", "--at", "127.0.0.1:" + port).text())
        .contains("NEARLY FULL: archive: Its state has 786,458 bytes", "perKey", "limits.durableBytes");

    host.setLimits(limit(2 * MIB));
    assertThat(findings()).isEmpty();
    assertThat(meters.get("holdfast.durable.limit.bytes").gauge().value()).isEqualTo(2 * MIB);
    call("add", MIB / 2);
    assertThatThrownBy(() -> limit(16 * MIB + 1)).hasMessageContaining("from 1048576 to 16777216");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHostWithALowerLimitOpensTheStateAndRefusesOnlyGrowth(boolean hasForm) {
    deploy(hasForm);
    start("data", 4 * MIB);
    call("add", 3 * MIB);
    call("add", 10);
    call("mark", 1);
    await(host.stop());

    start("data", MIB);
    assertThat(call("mark", 2)).isEqualTo(Value.of(1));
    assertThat(failureOf(objects.call("archive", "mark", 10))).isInstanceOf(TooLarge.class)
        .hasMessageContaining("limits.durableBytes");
    call("remove_last");
    assertThat(call("mark", 3)).isEqualTo(Value.of(2));
    assertThat(findings()).containsExactly(Finding.NEARLY_FULL);
  }

  @LongTest
  @Test
  void theLargestStateReachesWatchersBackupsAndExports() throws Exception {
    int length = 16 * MIB - (64 << 10) - "{'pages':[''],'mark':0}".length();
    deploy(false);
    start("data", 16 * MIB);
    assertThat(failureOf(objects.call("archive", "add", length + 1))).isInstanceOf(TooLarge.class);
    call("add", length);
    call("mark", 7);
    await(host.stop());

    try (TestHost served = TestHost.serve(directory)) {
      assertThat(CommandRun.succeeded(served.run("call", "archive", "facts", "0")).text().length())
          .isGreaterThan(length);
      CommandRun.succeeded(served.run("backup run", "backups", "--once"));
    }
    CommandRun.succeeded(CommandRun.run(directory, Map.of(), "backup", "restore", "backups", "--data", "restored"));
    CommandRun.succeeded(CommandRun.run(directory, Map.of(), "journal", "export", "--data", "restored", "all.jsonl"));
    CommandRun.succeeded(CommandRun.run(directory, Map.of(), "journal", "import", "--data", "imported", "all.jsonl"));
    start("imported", MIB);
    assertThat(call("mark", 8)).isEqualTo(Value.of(7));
  }
}
