package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.MarkedData;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.TestHost;
import io.holdfast.schema.SortKey;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** {@code docs/erasure.md}. A host is away at first, and two erasures at once reach it later. */
final class Erase implements Act {
  /** An index of the orders has this value. One of its two orders is deleted, and the other is edited. */
  private static final String CUSTOMER = "GONE-customer";
  private static final String DELETED = TicketBuyer.GUEST + "deleted";
  private static final String EDITED = TicketBuyer.GUEST + "edited";

  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    TicketHosts hosts = drill.hosts;
    SharedObjects client = hosts.client();
    Patience.await(client.idempotent(client.actor(TicketBuyer.Event.class, "GONE-party"), "GONE-booking")
        .reserve("GONE-buyer", List.of(1)));
    Patience.await(client.idempotent(client.actor(WalletOwner.Wallet.class, "GONE-owner"), "GONE-payment")
        .topUp("bar", 5));
    for (String order : List.of(DELETED, EDITED)) { // for a seat that does not exist, so the books stay as they are
      Patience.await(client.actor(TicketBuyer.Order.class, order).place(CUSTOMER, "gig0", List.of(-1)));
    }
    MarkedData marked = new MarkedData(client).store(hosts.all().stream().map(TestHost::data).toList());
    WalletOwner.awaitSums(client, "GONE-owner", 5);
    awaitInIndex(client, CUSTOMER, 2);
    Pattern row = Pattern.compile(SortKey.of(CUSTOMER), Pattern.LITERAL);
    Patience.until(() -> assertThat(hosts.all()).as("hosts with a row of the index on disk")
        .anyMatch(host -> !MarkedData.findIn(host.data(), row).isEmpty()));

    TestHost away = hosts.any(random);
    away.stop();
    drill.operator.run("state @production event/GONE-party --delete");
    drill.operator.run("state @production wallet/GONE-owner --delete");
    drill.operator.run("state @production order/" + DELETED + " --delete");
    drill.operator.run("state @production order/" + EDITED + " --set customer=anonymous");
    marked.remove();
    String said = drill.operator.run(1, "erase @production");
    for (TestHost host : hosts.all()) {
      assertThat(said).contains("(" + hosts.address(host) + (host == away ? "): away" : "): erased"), "1 of 3 hosts");
      assertThat(MarkedData.findIn(host.data())).as("%s", host).matches(found -> found.isEmpty() == (host != away));
    }

    away.start();
    hosts.awaitHealth();
    CommandRun second = drill.operator.start(HostJvm.command(), "erase", "@production");
    drill.operator.run("erase @production");
    hosts.all().forEach(host -> assertThat(MarkedData.findIn(host.data())).as("%s", host).isEmpty());
    assertThat(second.ended()).matches(ended -> ended.code() == 0);
    awaitInIndex(client, CUSTOMER, 0);
    awaitInIndex(client, "anonymous", 1);
    drill.operator.run("state @production order/" + EDITED + " --delete");
    drill.checks.add(() -> MarkedData.assertTheRestIsWhole(hosts.client()));
  }

  private static void awaitInIndex(SharedObjects client, String customer, int orders) {
    Patience.until(() -> assertThat(Patience.await(TicketBuyer.latestOrders(client, customer)))
        .matches(page -> !page.index().isEmpty() && page.states().size() == orders));
  }
}
