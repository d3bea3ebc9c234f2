package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * {@code docs/history.md}. A faulty version of the wallets empties some and deletes others, and a faulty caller frees
 * the seats of events. A revert needs actors that stand still, so the victims are not those of the customers.
 */
final class Repair implements Act {
  private static final List<String> KEYS = IntStream.range(0, 9).mapToObj(i -> "past" + i).toList();
  private static final String FREE = "\"\"\"Wallets are free.\"\"\"";
  private static final String FAULT = "self.delete() if int(self.key[-1]) % 2 else self.lines.clear()";
  private static final String ARCHIVE = " --archive archive";

  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    SharedObjects client = drill.hosts.client();
    for (String key : KEYS) {
      Patience.await(client.actor(WalletOwner.Wallet.class, key).topUp("past", 100));
      Patience.await(client.actor(TicketBuyer.Event.class, key).reserve("choir", List.of(1, 2)));
    }
    assertWhole(client);
    Instant before = Instant.now();
    int first = random.nextInt(KEYS.size() - 4);
    damage(drill, KEYS.subList(first, first + 5));

    drill.backups.awaitBackup();
    for (String source : List.of("", ARCHIVE)) {
      String history = drill.operator.run("history @production wallet/past* event/past* kiosk/past" + source);
      assertThat(history.lines()).filteredOn(line -> line.contains("by office")).hasSize(2 * (KEYS.size() + 5));
      KEYS.forEach(key -> assertThat(history).contains("by actor wallet/" + key));
      assertThat(drill.operator.run("history @production wallet/guest0 --since " + before + source))
          .contains("by web-0 (user shop)");
    }
    int fromArchive = random.nextInt(2);
    List<String> victims = List.of("wallet/ --changed-by charge_fee", "event/past*");
    for (int i = 0; i < victims.size(); i++) {
      String revert = "revert @production " + victims.get(i) + " --time " + before + (i == fromArchive ? ARCHIVE : "");
      assertThat(drill.operator.run(revert + " --dry-run")).contains("5 actors would get");
      assertThat(drill.operator.run(revert + " --yes")).contains("Reverted 5 of 5");
    }
    Patience.until(() -> assertThat(drill.hosts.all().stream().flatMap(host -> host.log().lines()))
        .as("the audit log").filteredOn(line -> line.contains("called revert_actor on")).hasSizeGreaterThan(9));
    drill.checks.add(() -> assertWhole(drill.hosts.client()));
  }

  private static void damage(Drill drill, List<String> keys) throws Exception {
    String correct = WalletWorkers.module(drill.hosts.version());
    Files.writeString(drill.operator.directory.resolve("faulty.py"),
        Files.readString(Operator.PYTHON_SOURCES.resolve(correct + ".py")).replace(FREE, FAULT));
    drill.workers.deploy("faulty");
    for (String key : keys) {
      Patience.await(drill.hosts.client().actor(WalletOwner.Wallet.class, key).chargeFee());
      Patience.await(drill.hosts.client().actor(TicketBuyer.Event.class, key).release("choir", List.of(2)));
    }
    drill.workers.deploy(correct);
  }

  private static void assertWhole(SharedObjects client) {
    for (String key : KEYS) {
      WalletOwner.awaitSums(client, key, 100);
      assertThat(Patience.await(client.actor(TicketBuyer.Event.class, key).block(0)))
          .isEqualTo(Map.of(1, "choir", 2, "choir"));
    }
  }
}
