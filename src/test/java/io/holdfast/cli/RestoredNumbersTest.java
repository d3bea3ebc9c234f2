package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Sale;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.KeptHost;
import io.holdfast.host.session.Session;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.LongTest;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After an import, no number comes again that a client has seen since the export. */
@LongTest
class RestoredNumbersTest {
  @TempDir
  private Path directory;

  private void journal(String arguments) throws Exception {
    succeeded(CommandRun.run(directory, Map.of(), ("journal " + arguments).split(" ")));
  }

  private KeptHost start(String data) {
    KeptHost host = KeptHost.start(directory.resolve(data));
    await(host.host().vertx().deployVerticle(Actors.of(Sale.FedSaleActor.class)));
    return host.make("queue", Sale.CHANGES).make("queue", "jobs", "max_deliveries", 1).make("topic", "news")
        .make("lock", "lock");
  }

  private static long number(Value dict, String name) {
    return ((IntValue) ((DictValue) dict).get(name)).value();
  }

  /** Makes the host give out one number of each kind. */
  private static Map<String, Long> use(KeptHost host) {
    Map<String, Long> seen = new TreeMap<>();
    host.call("sale/kept", "add", "tea");
    seen.put("state", number(host.call("", "actor_state", "sale/kept"), "number"));
    host.call("sale/deleted", "end");
    host.call("sale/deleted", "add", "tea");
    seen.put("state after a deletion", number(host.call("", "actor_state", "sale/deleted"), "number"));
    seen.put("message", ((IntValue) host.call("news", "publish", "hello")).value());
    seen.put("position of a watch", number(host.call("news", "facts"), "next"));
    host.call("jobs", "put_job", 1, "key");
    seen.put("job", number(host.call("jobs", "job", "key"), "id"));
    Session session = host.session(60_000);
    seen.put("delivery", number(host.call(session, 1, "jobs", "lease"), "id"));
    host.call(session, 2, "jobs", "release", seen.get("delivery"));
    List<Value> dead = ((ListValue) host.call("jobs", "dead_letters")).items();
    seen.put("dead letter", number(dead.get(dead.size() - 1), "id"));
    seen.put("fencing token", number(host.call(session, 3, "lock", "lease", 60_000), "token"));
    host.call(session, 4, "lock", "release");
    seen.put("incarnation", number(host.call("", "create", "dict", "brief"), "incarnation"));
    host.call("brief", "drop");
    return seen;
  }

  @Test
  void allNumbersRiseThroughEachImportOfEachExport() throws Exception {
    try (KeptHost host = start("data")) {
      use(host);
    }
    journal("export first");
    Map<String, Long> lost;
    try (KeptHost host = start("data")) {
      use(host);
      lost = use(host);
    }
    lost = restore("first", "a", lost);
    journal("export --data a second");
    lost = restore("second", "b", lost);
    restore("first", "c", lost);
    journal("check --data b");
  }

  private Map<String, Long> restore(String export, String data, Map<String, Long> lost) throws Exception {
    journal("import --data " + data + " " + export);
    try (KeptHost host = start(data)) {
      SoftAssertions all = new SoftAssertions();
      all.assertThat(number(host.call("", "actor_state", "sale/kept"), "number")).as("a restored state")
          .isGreaterThan(lost.get("state"));
      use(host).forEach((kind, number) -> all.assertThat(number).as(kind).isGreaterThan(lost.get(kind)));
      all.assertAll();
      assertThat(((DictValue) host.call("news", "facts", lost.get("position of a watch"))).get("gap"))
          .as("a watcher gets the whole state").isInstanceOf(DictValue.class);
      assertThat(number(host.call("news", "read", lost.get("message") + 1), "first")).as("a reader goes on")
          .isGreaterThan(lost.get("message"));
      return use(host);
    }
  }

  @Test
  void aSubscriptionReadsEachMessageOnceAcrossTheSkippedNumbers() throws Exception {
    try (KeptHost host = start("data")) {
      host.make("topic", "short", "history", 2).call("short", "subscribe", "reader");
      host.call("short", "drop_unread", true);
      host.call("short", "publish", "old");
    }
    journal("export first");
    journal("import --data a first");
    journal("export --data a second");
    journal("import --data b second");
    try (KeptHost host = start("b")) {
      host.call("short", "publish", "new");
      assertThat(host.call("short", "next", "reader"))
          .isEqualTo(DictValue.of("first", 1, "messages", Value.list(Value.of("old")), "next", 2));
      host.call("short", "acknowledge", "reader", 1);
      long latest = ((IntValue) host.call("short", "publish", "newer")).value();
      assertThat(host.call("short", "next", "reader"))
          .isEqualTo(DictValue.of("first", latest - 1, "messages", Value.list(Value.of("new"), Value.of("newer")),
              "next", latest + 1));
      host.call("short", "publish", "newest");
      assertThatThrownBy(() -> host.call("short", "next", "reader")).isInstanceOf(HoldfastException.Gap.class);
    }
  }
}
