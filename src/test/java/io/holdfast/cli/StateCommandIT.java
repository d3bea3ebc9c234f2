package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Guestbook;
import io.holdfast.actor.Sale;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast state} at a host that the launcher has started. */
@ReleaseTest
@Tag("lane:commands") @Tag("cli")
class StateCommandIT {
  @Test
  void aStateIsShownFoundMendedAndDeleted(@TempDir Path directory) throws Exception {
    try (TestHost host = ServedShop.host(directory, "--actors", Sale.SaleActor.class.getName(), "--python", "off",
        "--http", "off").asProcess().start()) {
      host.call("sale/1", "place", "5");
      host.call("sale/2", "place", "20");
      JsonObject first = new JsonObject(succeeded(host.run("state", "sale/1", "--json")).out().get(0));
      assertThat(succeeded(host.run("state", "sale/1")).out()).containsExactly(first.getJsonObject("state").encode());
      assertThat(succeeded(host.run("state", "sale/", "--where", "stage=PAYING", "--where",
          "placed_at<2026-12-01T12:10Z")).out()).containsExactly(first.encode());
      assertThat(succeeded(host.run("state", "sale/1", "--follow", "--limit", "1")).out())
          .containsExactly(first.encode());
      assertThat(succeeded(host.run("state", "sale/1", "--set", "stage=PAID", "--set", "note=\u009B2J")).out().get(0))
          .contains("\"stage\":\"paid\"", "\"note\":\"\\u009B2J\"");
      assertThat(host.call("sale/1", "actor_state")).contains("PAID 5");

      refused(host, 1, "StaleToken", "sale/1", "--set", "count=1", "--if-number", "" + first.getLong("number"));
      refused(host, 1, "does not fit its class", "sale/1", "--unset", "count");
      refused(host, 1, "it has count, items", "sale/", "--where", "status=PAID");
      refused(host, 2, "give TYPE/KEY", "sale/", "--delete");
      refused(host, 2, "no JSON", "sale/1", "--replace", "{");
      succeeded(host.run("state", "sale/1", "--delete"));
      refused(host, 1, "has no state", "sale/1");
      refused(host, 1, "mending makes none", "sale/1", "--set", "count=1");
      assertThat(host.stop()).filteredOn(line -> line.contains("called mend_state on 'sale/1'")).hasSize(2);
    }
  }

  @Test
  void entriesAreCountedPrintedAndDeleted(@TempDir Path directory) throws Exception {
    try (TestHost host = ServedShop.host(directory, "--actors", Guestbook.GuestbookActor.class.getName(),
        "--python", "off", "--http", "off").start()) {
      host.call("guestbook/1", "write", "--", "-999", "2500", "hello");
      host.call("guestbook/1", "sign", "ana");
      host.call("guestbook/1", "sign", "bo");
      CommandRun.Ended shown = succeeded(host.run("state", "guestbook/1"));
      assertThat(shown.out()).containsExactly("{\"title\":\"Welcome\"}");
      assertThat(String.join(" ", shown.err())).contains("guests (2), lines (2500)");
      assertThat(keys(host, "lines")).hasSize(2_500);
      assertThat(keys(host, "lines", "--before", "10", "--reverse", "--limit", "2")).containsExactly(9, 8);
      assertThat(keys(host, "lines", "--from", "-1", "--through", "1")).containsExactly(-1, 0, 1);
      assertThat(keys(host, "lines", "--key", "7")).containsExactly(7);
      assertThat(keys(host, "guests", "--prefix", "b")).containsExactly("bo");
      try (CommandRun node = ServedShop.node(host, "entries")) {
        succeeded(node.ended());
      }

      refused(host, 1, "that it has: guests (2), lines (2500)", "guestbook/1", "--entries", "line");
      refused(host, 2, "give --entries NAME", "guestbook/1", "--key", "7", "--delete");
      refused(host, 2, "only reads", "guestbook/1", "--entries", "lines", "--delete");
      assertThat(succeeded(host.run("state", "guestbook/1", "--delete")).out().get(0)).contains("and its entries");
      refused(host, 1, "none at all", "guestbook/1", "--entries", "lines");
    }
  }

  private static List<Object> keys(TestHost host, String... entries) throws Exception {
    return succeeded(host.run("state", Stream.concat(Stream.of("guestbook/1", "--entries"), Stream.of(entries))
        .toArray(String[]::new))).out().stream().map(line -> new JsonObject(line).getValue("key")).toList();
  }

  private static void refused(TestHost host, int code, String says, String... arguments) throws Exception {
    CommandRun.Ended ended = host.run("state", arguments);
    assertThat(ended.code()).as("%s", List.of(arguments)).isEqualTo(code);
    assertThat(String.join(" ", ended.err())).contains(says);
  }
}
