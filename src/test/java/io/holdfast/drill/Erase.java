package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastProcess;
import io.holdfast.cli.MarkedData;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.HostProcess;
import io.holdfast.kit.HostJvm;
import java.util.List;
import java.util.random.RandomGenerator;

/** {@code docs/erasure.md}. A host is away at first, and two erasures at once reach it later. */
final class Erase implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    TicketHosts hosts = drill.hosts;
    SharedObjects client = hosts.client();
    Patience.await(client.idempotent(client.actor(TicketBuyer.Event.class, "GONE-party"), "GONE-booking")
        .reserve("GONE-buyer", List.of(1)));
    Patience.await(client.idempotent(client.actor(WalletOwner.Wallet.class, "GONE-owner"), "GONE-payment")
        .topUp("bar", 5));
    MarkedData marked = new MarkedData(client).store(hosts.all().stream().map(HostProcess::data).toList());
    WalletOwner.awaitSums(client, "GONE-owner", 5);

    HostProcess away = hosts.any(random);
    away.stop();
    drill.operator.run("state @production event/GONE-party --delete");
    drill.operator.run("state @production wallet/GONE-owner --delete");
    marked.remove();
    String said = drill.operator.run(1, "erase @production");
    for (HostProcess host : hosts.all()) {
      assertThat(said).contains("(" + hosts.address(host) + (host == away ? "): away" : "): erased"), "1 of 3 hosts");
      assertThat(MarkedData.findIn(host.data())).as("%s", host).matches(found -> found.isEmpty() == (host != away));
    }

    away.start();
    hosts.awaitHealth();
    HoldfastProcess second = drill.operator.start(HostJvm.command(), "erase", "@production");
    drill.operator.run("erase @production");
    hosts.all().forEach(host -> assertThat(MarkedData.findIn(host.data())).as("%s", host).isEmpty());
    assertThat(second.ended()).matches(ended -> ended.code() == 0);
    drill.checks.add(() -> MarkedData.assertTheRestIsWhole(hosts.client()));
  }
}
