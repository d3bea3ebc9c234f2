package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.kit.Closing;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entry of version 1 meets a class of version 2 from which its upgrade has been removed. */
class RemovedUpgradeTest {
  private static final String JAR = "jar/1";

  @Closing
  private KeptHost kept;

  @SharedType("jar")
  interface Jar {
    Future<Long> coin(int key);
  }

  record Lid(boolean open) { }

  static class EuroJar extends Actor<Lid> implements Jar {
    final Entries<Integer, Long> coins = entries("coins", Integer.class, Long.class);

    @Override
    protected Lid initial() {
      return new Lid(true);
    }

    @Override
    public Future<Long> coin(int key) {
      coins.put(key + 1, 3L);
      return coins.get(key);
    }
  }

  @StateVersion(2)
  static class CentJar extends EuroJar {
    @Override
    protected Lid upgrade(long version, Map<String, Object> parts) {
      return initial();
    }
  }

  static class UpgradingJar extends CentJar {
    UpgradingJar() {
      coins.upgradeWith((version, euros) -> 100 * (Long) euros);
    }
  }

  static class UnchangingJar extends CentJar {
    UnchangingJar() {
      coins.upgradeWith((version, value) -> (Long) value);
    }
  }

  @BeforeEach
  void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    coinWith(EuroJar.class, 0);
  }

  private Value coinWith(Class<? extends Actor<?>> type, int key) {
    await(kept.host().vertx().deployVerticle(Actors.of(type)));
    return kept.call(JAR, "coin", key);
  }

  private Value number() {
    return ((DictValue) kept.call("", "actor_state", JAR)).get("number");
  }

  private void revert() {
    kept.call("", "revert_actor", JAR, number(), Map.of("version", 2, "value", Map.of("open", true)),
        List.of(Map.of("name", "coins", "cleared", false, "removed", List.of(),
            "put", List.of(Map.of("key", 1, "version", 1, "value", 3)))));
  }

  private void edit() {
    kept.call("", "mend_entry", JAR, number(), "coins", 1, List.of(), 3, 1);
  }

  private List<String> warnings() {
    return kept.host().actors().get(0).warnings();
  }

  @Test
  void noRevertBringsItBackUntilTheUpgradeReturns() {
    coinWith(UpgradingJar.class, 1);
    coinWith(CentJar.class, 5);
    assertThatThrownBy(this::revert).hasMessageContainingAll("'coins'", "no longer has their upgrade");

    coinWith(UpgradingJar.class, 1);
    revert();
    assertThat(kept.call(JAR, "coin", 1)).isEqualTo(Value.of(300));
  }

  @Test
  void aReadAndAnEditFailUntilTheClassSaysThatTheUpgradeIsNeedless() {
    coinWith(UpgradingJar.class, 1);
    assertThatThrownBy(() -> coinWith(CentJar.class, 1)).hasMessageContaining("no longer has their upgrade");
    assertThatThrownBy(this::edit).hasMessageContaining("no longer has their upgrade");
    assertThat(coinWith(UnchangingJar.class, 1)).isEqualTo(Value.of(3));
  }

  @Test
  void entriesThatNeverHadAnUpgradeComeBack() {
    coinWith(CentJar.class, 1);
    revert();
    edit();
    assertThat(kept.call(JAR, "coin", 1)).isEqualTo(Value.of(3));
    assertThat(warnings()).isEmpty();
  }
}
