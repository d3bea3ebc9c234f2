package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.UsersFile;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The blocking views need no permission that they did not need in version 0.3. */
class ViewAccessTest extends BridgeUsers {
  private static final String KEY = "the-key-of-ana-in-these-tests";

  private SharedObjects anaWhoMay(String operations) {
    users.replace(UsersFile.EMPTY.with(UserEntry.of("ana", new UserKey(KEY), Optional.empty())
        .withPermissions(List.of(permission("*", "", operations.split(" "))))));
    return await(SharedObjects.connect(vertx(), BridgeAddress.of("127.0.0.1:" + bridge().port(), KEY).withUser("ana")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "drain lease_many", "drain release_untried acknowledge_many"})
  void aUserWhoMayDrainGetsEachItemOnce(String more) {
    SharedObjects ana = anaWhoMay("create reads put_nowait " + more);
    String name = more.replace(' ', '-');
    var jobs = ana.blocking().queue(name, Integer.class);
    jobs.addAll(List.of(1, 2, 3));
    Queue<Integer> drained = new ArrayDeque<>();
    assertThat(jobs.drainTo(drained)).isEqualTo(3);
    await(ana.close());
    assertThat(drained).containsExactly(1, 2, 3);
    assertThat(call(client(), name, "size")).isEqualTo(0);
  }

  @Test
  void aUserWhoMayOnlyRemoveByKeyRemovesByValue() {
    client().create("dict", "ages");
    call(client(), "ages", "update", Map.of("ann", 30, "bob", 99));
    SharedObjects ana = anaWhoMay("create reads remove_many");
    Map<String, Integer> ages = ana.blocking().map("ages", String.class, Integer.class);
    assertThat(ages.values().removeIf(age -> age > 90)).isTrue();
    assertThat(ages).containsOnlyKeys("ann");
    await(ana.close());
  }
}
