package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.HostPerTest;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class with a state form, in the places where its state was not kept. */
class UnstoredStateFormTest extends HostPerTest {
  public static class Tally implements StateForm<Tally.State> {
    record State(int count) {
    }

    private int count;

    public int add() {
      return ++count;
    }

    @Override
    public State state() {
      return new State(count);
    }

    @Override
    public void restore(State state) {
      count = state.count();
    }
  }

  @StateVersion(1)
  public static class Versioned extends Tally {
  }

  @Test
  void aDeployedInstanceNeedsNoVersionOnAHostInMemory() {
    await(vertx.deployVerticle(SharedVerticle.ofPlain("a", new Tally())));
    await(vertx.deployVerticle(SharedVerticle.ofPlain("b", new Versioned())));
    await(host.deployPlain("c", new Tally()));
    for (String name : List.of("a", "b", "c")) {
      assertThat(await(objects.call(name, "add"))).isEqualTo(Value.of(1));
    }
  }

  public static class Account {
    public long balance;
  }

  @StateVersion(1)
  public static class Bank implements StateForm<Bank.State> {
    record State(Map<String, Account> byName, Map<String, Account> byNumber) {
    }

    private State state = new State(Map.of(), Map.of());

    public void open() {
      Account one = new Account();
      state = new State(Map.of("ann", one), Map.of("1", one));
    }

    @Override
    public State state() {
      return state;
    }

    @Override
    public void restore(State stored) {
      state = stored;
    }
  }

  @Test
  void aCallThatPutsOneMutableObjectInTwoPlacesOfAStateFails() {
    await(vertx.deployVerticle(SharedVerticle.durable("bank", Bank.class, Bank::new)));
    assertThatThrownBy(() -> await(objects.call("bank", "open")))
        .hasMessageContaining("State.byNumber holds a " + Account.class.getName() + " that is also in another place");
  }

  @StateVersion(1)
  public static class LinkingBank extends Bank {
    @Override
    public void restore(State stored) {
      super.restore(stored.byName().isEmpty() ? stored
          : new State(stored.byName(), Map.of("1", stored.byName().get("ann"))));
    }

    public long deposit() {
      state().byName().get("ann").balance++;
      return state().byNumber().get("1").balance;
    }
  }

  @Test
  void anObjectMayBeInTwoPlacesIfRestoreJoinsThemAgain() {
    await(vertx.deployVerticle(SharedVerticle.durable("bank", LinkingBank.class, LinkingBank::new)));
    await(objects.call("bank", "open"));
    await(objects.call("bank", "deposit"));
    assertThat(await(objects.call("bank", "deposit"))).isEqualTo(Value.of(2));
  }

  @Test
  void anExportWithAClassThatWasRegisteredLateImportsWithoutIt(@TempDir Path data) throws Exception {
    ObjectType type = ObjectType.ofPlainClass("tally", Versioned.class, Set.of());
    try (KeptHost first = KeptHost.start(data.resolve("first"))) {
      first.host().register(type);
      first.make("tally", "late").call("late", "add");
    }
    JournalExportTest.importInto(data.resolve("second"), JournalExportTest.export(data.resolve("first"), false));
    try (KeptHost second = KeptHost.start(data.resolve("second"))) {
      second.host().register(type);
      assertThat(second.call("late", "add")).isEqualTo(Value.of(2));
    }
  }
}
