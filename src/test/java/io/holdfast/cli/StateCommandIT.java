package io.holdfast.cli;

import static io.holdfast.cli.ServedShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Sale;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast state} at a host that the launcher has started. */
@ReleaseTest
class StateCommandIT {
  @Test
  void aStateIsShownFoundMendedAndDeleted(@TempDir Path directory) throws Exception {
    try (ServedShop host = ServedShop.start(directory, "--actors", Sale.SaleActor.class.getName(), "--python", "off",
        "--http", "off")) {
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
      assertThat(host.stop().err()).filteredOn(line -> line.contains("called mend_state on 'sale/1'")).hasSize(2);
    }
  }

  private static void refused(ServedShop host, int code, String says, String... arguments) throws Exception {
    HoldfastProcess.Ended ended = host.run("state", arguments);
    assertThat(ended.code()).as("%s", List.of(arguments)).isEqualTo(code);
    assertThat(String.join(" ", ended.err())).contains(says);
  }
}
