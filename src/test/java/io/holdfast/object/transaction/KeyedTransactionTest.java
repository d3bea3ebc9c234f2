package io.holdfast.object.transaction;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.object.transaction.Bank.add;
import static io.holdfast.object.transaction.Bank.call;
import static io.holdfast.object.transaction.Bank.fail;
import static io.holdfast.object.transaction.Bank.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.transaction.Account.Step;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Idempotency keys of durable objects and of batches. */
class KeyedTransactionTest {
  private static final String BOB = "account/bob";

  @TempDir
  Path data;
  private Bank bank;

  @BeforeEach
  void open() {
    bank = new Bank(data, ThreadingModel.EVENT_LOOP);
  }

  @AfterEach
  void close() {
    bank.close();
  }

  private void restart() {
    close();
    open();
  }

  private Future<Value> keyed(String key, String object, String operation, Object argument) {
    return bank.objects.idempotentCall(key, object, operation, Arguments.positional(JavaValues.toValue(argument)),
        Duration.ofSeconds(30));
  }

  private static Value inBatch(String object, String operation, Object argument) {
    return DictValue.of("object", object, "op", operation, "args", Value.list(JavaValues.toValue(argument)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"till", "account/ann"})
  void aRepeatedTransferHasOneEffectAlsoAfterARestart(String payer) {
    List<Step> transfer = List.of(add(-5), call(BOB, add(5)));
    await(Future.all(keyed("a", payer, "run", transfer), keyed("a", payer, "run", transfer)));
    await(keyed("alone", payer, "run", List.of(add(100))));
    restart();
    await(keyed("a", payer, "run", transfer));
    await(keyed("alone", payer, "run", List.of(add(100))));
    assertThat(failureOf(keyed("a", payer, "run", List.of(add(1))))).isInstanceOf(BadArguments.class);
    assertThat(bank.cents(payer, BOB)).containsExactly(95L, 5L);
    assertThat(await(bank.objects.host().list("", "", "", 100)).toString()).contains(BOB)
        .doesNotContain(ActorNames.KEEPERS);
  }

  @Test
  void aDurableObjectKeepsItsExceptionWithItsChangesButNotOneThatHadNoEffect() {
    List<Step> throwing = List.of(add(1), fail());
    List<Step> takenBack = List.of(add(10), start(BOB, Bank.waitAt("counted"), fail()));
    bank.gate("counted").opened().complete();
    for (int i = 0; i < 2; i++) {
      assertThat(failureOf(keyed("a", "till", "run", throwing))).hasMessage("declined");
      assertThat(failureOf(keyed("b", "till", "run", takenBack))).hasMessage("declined");
    }
    assertThat(bank.cents("till")).isEqualTo(1);
    assertThat(bank.gate("counted").arrivals()).hasValue(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "tally"}) // the first object by name keeps the answer
  void aRepeatedBatchGetsTheFirstResults(String counter) {
    await(bank.objects.counter(counter).get());
    Value calls = Value.list(inBatch(counter, "add", 1), inBatch(BOB, "run", List.of(add(5), call("till", add(-5)))));
    Value failing = Value.list(inBatch(counter, "add", 1), inBatch(BOB, "run", List.of(fail())));
    assertThat(failureOf(keyed("a", "", "batch", failing))).hasMessageContaining("declined");
    Value first = await(keyed("a", "", "batch", calls));
    restart();
    assertThat(await(keyed("a", "", "batch", calls))).isEqualTo(first).isEqualTo(Value.list(Value.of(1), Value.none()));
    assertThat(failureOf(keyed("a", "", "batch", failing))).isInstanceOf(BadArguments.class);
    assertThat(bank.cents("till", BOB)).containsExactly(-5L, 5L);
    assertThat(await(bank.objects.counter(counter).get())).isEqualTo(1);
  }

  @Test
  void aBuiltInObjectTakesAKeyOnlyWithABatchAndOnlyIfItIsDurable() {
    await(bank.objects.counter("tally").get());
    await(bank.objects.host().create("counter", Optional.of("brief"), DictValue.of("durability", "memory")));
    Value calls = Value.list(DictValue.of("op", "add", "args", Value.list(Value.of(1))));
    assertThat(await(keyed("a", "tally", "batch", calls))).isEqualTo(await(keyed("a", "tally", "batch", calls)));
    assertThat(failureOf(keyed("b", "tally", "add", 1))).isInstanceOf(BadArguments.class);
    assertThat(failureOf(keyed("a", "brief", "batch", calls))).isInstanceOf(BadArguments.class);
    assertThat(await(bank.objects.counter("tally").get())).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"till", "{eu}till", "{a/b}till", "{100%}till", "{kept}till", "{}till", "{till", "till{eu}"})
  void theAnswersAreInThePartitionOfTheirObject(String object) {
    PartitionLayout layout = new PartitionLayout(1, "c", 64, 3, 0, Map.of(ActorNames.KEEPERS, true), Set.of("kept"),
        List.of(), List.of());
    assertThat(layout.keyOf(ActorNames.keeperOf(object, "hash"))).isEqualTo(layout.keyOf(object));
  }
}
