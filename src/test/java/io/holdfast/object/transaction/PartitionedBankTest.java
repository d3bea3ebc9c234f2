package io.holdfast.object.transaction;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.object.transaction.Bank.add;
import static io.holdfast.object.transaction.Bank.call;
import static io.holdfast.object.transaction.Bank.step;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.ThreadingModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Transactions in a cluster that is divided. */
@StartsCluster
class PartitionedBankTest {
  private static final PartitionLayout LAYOUT = new PartitionLayout(1, "", 2, 1, 0, Map.of(), Set.of(), List.of(),
      List.of());

  private static String tagOf(int partition) {
    return IntStream.range(0, 100).mapToObj(i -> "{" + i + "}").filter(tag -> LAYOUT.partitionOf(tag) == partition)
        .findFirst().orElseThrow();
  }

  @Test
  void aChangeInAnotherPartitionIsRefusedAndAReadIsNot() {
    LocalCluster cluster = new LocalCluster();
    try (Bank bank = new Bank(cluster.host(new HostOptions().setPartitions(2)), cluster::close,
        ThreadingModel.EVENT_LOOP)) {
      String ann = "account/" + tagOf(1) + "ann";
      String bob = "account/" + tagOf(1) + "bob";
      String eve = "account/" + tagOf(0) + "eve";
      await(bank.run(eve, add(100)));
      await(bank.run(ann, add(-5), call(bob, add(5)), step("put", tagOf(1) + "jobs", 1)));
      for (Account.Step away : List.of(call(eve, add(1)), call("till", add(1)), step("put", "jobs", 1))) {
        assertThat(failureOf(bank.run(ann, add(-1), away))).isInstanceOf(BadArguments.class)
            .hasMessageContainingAll("another partition", "{tag}", "message");
      }
      assertThat(await(bank.objects.call(ann, "sum", List.of(bob, eve, "till")))).isEqualTo(Value.of(105));
      assertThat(bank.cents(ann)).isEqualTo(-5);

      await(bank.objects.host().create("counter", Optional.of("hits"), DictValue.of("durability", "memory")));
      await(bank.run(ann, step("count", "hits", 1)));
      assertThat(await(bank.objects.counter("hits").get())).isEqualTo(1);

      await(bank.objects.counter(tagOf(1) + "tally").get());
      Arguments once = Arguments.positional(JavaValues.toValue(List.of(Map.of("op", "add", "args", List.of(1)))));
      for (int repeat = 0; repeat < 2; repeat++) {
        assertThat(await(bank.objects.idempotentCall("a", tagOf(1) + "tally", "batch", once, null)))
            .isEqualTo(Value.list(Value.of(1)));
      }
    }
  }
}
