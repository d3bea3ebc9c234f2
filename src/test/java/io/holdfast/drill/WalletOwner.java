package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.ActorEntry;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tops up its wallet in each step, at a kiosk that all owners share. These actors are in Python. */
final class WalletOwner extends Visitor {
  private static final String KIOSK = "gate";

  @SharedType("wallet")
  @StateVersion(1)
  interface Wallet {
    Future<Integer> topUp(String kiosk, int euros);

    Future<List<Integer>> sums();
  }

  record Balance(int euros, int payments) {
  }

  WalletOwner(String name, Logbook logbook, long seed) {
    super(name, logbook, seed);
  }

  private int euros(int step) {
    return randomOf(step).nextInt(1, 100);
  }

  private int balanceAfter(int payments) {
    return IntStream.range(0, payments).map(this::euros).sum();
  }

  @Override
  boolean change(SharedObjects client, int step) {
    Wallet wallet = keyed(client, Wallet.class, name, "payment-" + step);
    return logbook.call("top up wallet", () -> wallet.topUp(KIOSK, euros(step)),
        balance -> assertThat(balance).isEqualTo(balanceAfter(step + 1)));
  }

  @Override
  void look(SharedObjects client) {
    if (steps % 2 == 0) {
      logbook.call("read wallet", () -> client.state("wallet/" + name, Balance.class),
          found -> assertThat(found.state()).isEqualTo(new Balance(balanceAfter(steps), steps)));
      logbook.call("read lines", () -> client.entries(client.actor(Wallet.class, name), "lines", Long.class, Long.class)
          .collect(Collectors.summingLong(ActorEntry::value)), sum -> assertThat(sum).isEqualTo(balanceAfter(steps)));
    } else {
      logbook.call("search wallets",
          () -> client.states(Wallet.class, Balance.class).where("euros", balanceAfter(steps)).toList(),
          found -> assertThat(found).allMatch(each -> each.state().euros == balanceAfter(steps))
              .extracting(ActorState::key).containsOnlyOnce(name));
    }
  }

  @Override
  int storedSteps(SharedObjects client) {
    return payments(Patience.await(client.state("wallet/" + name, Object.class)));
  }

  private static int payments(ActorState<Object> ofAnyVersion) {
    return ((Number) ((Map<?, ?>) ofAnyVersion.state()).get("payments")).intValue();
  }

  /** Waits until the state, the entries, the tasks and the reminders of a wallet each add up to this. */
  static void awaitSums(SharedObjects client, String wallet, int euros) {
    Patience.until(() -> assertThat(Patience.await(client.actor(Wallet.class, wallet).sums()))
        .as("the sums of wallet/%s", wallet).containsOnly(euros));
  }

  static void audit(SharedObjects client, List<WalletOwner> owners) {
    owners.forEach(owner -> awaitSums(client, owner.name, owner.balanceAfter(owner.steps)));
    assertThat(Patience.await(client.call("kiosk/" + KIOSK, "takings")))
        .isEqualTo(Value.of(owners.stream().mapToInt(owner -> owner.balanceAfter(owner.steps)).sum()));
  }
}
