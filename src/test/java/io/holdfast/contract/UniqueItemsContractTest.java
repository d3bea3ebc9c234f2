package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UniqueItemsContractTest extends ContractHost {
  private static final int CLIENTS = 8;
  private static final int PUTS = 10_000;
  private static final int KEYS = 100;

  @Test
  void manyPutsOfFewKeysByManyClientsLeaveEachKeyOnce() {
    List<SharedQueue<String>> queues = IntStream.range(0, CLIENTS)
        .mapToObj(client -> connect(Entrance.BRIDGE).queue("invoices", String.class)).toList();
    List<Future<Boolean>> puts = new ArrayList<>();
    for (int i = 0; i < PUTS; i++) {
      String key = "invoice-" + i % KEYS;
      puts.add(queues.get(i / KEYS % CLIENTS).putUnique(key, key));
    }
    await(Future.all(puts));
    assertThat(puts).filteredOn(Future::result).hasSize(KEYS);
    assertThat(new HashSet<>(await(queues.get(0).drain(PUTS)))).hasSize(KEYS);
    assertThat(await(queues.get(0).size())).isZero();
  }
}
