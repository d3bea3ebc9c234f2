package io.holdfast.python;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which objects of Python clients are removed, and when, on a clock that the tests move. */
class UpkeepTest {
  private static final long GRACE_MS = 60_000;
  private static final long YEAR_MS = TimeUnit.DAYS.toMillis(365);

  private Vertx vertx;
  private Host host;
  private PythonCalls objects;
  private ObjectTable table;
  private Upkeep upkeep;
  private volatile long now;

  @BeforeEach
  void start() throws Exception {
    vertx = Vertx.vertx();
    host = await(Host.start(vertx, new HostOptions()));
    objects = new PythonCalls(host);
    table = new ObjectTable(host.nodeId(), objects, () -> now);
    upkeep = new Upkeep(host, table, () -> now, GRACE_MS);
  }

  @AfterEach
  void stop() throws Exception {
    await(host.stop()); // what was dropped last has gone then
    await(vertx.close());
  }

  /** A list with one reference. */
  private Referent list() throws Exception {
    return table.created(Referent.object("list", Adapters.ofType("list"),
        await(objects.createOn(null, "list", DictValue.of())), true));
  }

  private void put(Referent item, String list) throws Exception {
    item.escape(); // as every value does that comes from a client
    await(objects.call(Caller.anonymous(), list, "append", Arguments.positional(item.reference())));
  }

  private void sweepAt(long ms) throws Exception {
    now = ms;
    await(upkeep.sweep());
  }

  private boolean isThere(Referent referent) {
    return table.find(referent.ident()) == referent && !referent.isGone();
  }

  @Test
  void nothingIsKeptOfAnActorThatAClientRefersToAndItsProxyIsStillKnown() throws Exception {
    ActorTypes actors = new ActorTypes(host);
    Referent cart = table.created(actors.described("cart", new RefValue("cart/42", "cart", 0), List.of("add")));
    sweepAt(1);
    assertThat(table.all()).isEmpty();
    assertThat(new Typeids(objects, table, actors, List.of()).find("cart/42").adapter()).isSameAs(cart.adapter());
    assertThat(table.all()).isEmpty();
  }

  @Test
  void timeAloneRemovesNothingThatAClientRefersTo() throws Exception {
    Referent referent = list();
    sweepAt(YEAR_MS);
    assertThat(isThere(referent)).isTrue();
  }

  @Test
  void aReleasedObjectIsRemovedAfterTheTimeOfGraceUnlessItIsReferredToAgain() throws Exception {
    Referent released = list();
    Referent taken = list();
    table.decrease(taken);
    table.decrease(released);
    sweepAt(GRACE_MS - 1);
    assertThat(isThere(released)).isTrue();
    table.increase(taken);
    sweepAt(GRACE_MS);
    assertThat(isThere(released)).isFalse();
    assertThat(isThere(taken)).isTrue();
    table.decrease(taken);
    sweepAt(2 * GRACE_MS - 1);
    assertThat(isThere(taken)).as("its grace begins again").isTrue();
    sweepAt(2 * GRACE_MS);
    assertThat(isThere(taken)).isFalse();
  }

  @Test
  void whatAnObjectHoldsStaysUntilTheTimeOfGraceAfterItsLastPlace() throws Exception {
    await(host.create("list", "named", DictValue.of()));
    Referent held = list();
    put(held, "named");
    table.decrease(held);
    sweepAt(YEAR_MS);
    assertThat(isThere(held)).isTrue();
    await(objects.call(Caller.anonymous(), "named", "clear", Arguments.none()));
    sweepAt(2 * YEAR_MS);
    assertThat(isThere(held)).isTrue();
    sweepAt(2 * YEAR_MS + GRACE_MS);
    assertThat(isThere(held)).isFalse();
  }

  @Test
  void whenMemoryIsShortOnlyUnreferencedObjectsGo() throws Exception {
    Referent unused = list();
    Referent released = list();
    now = YEAR_MS;
    table.decrease(released);
    for (int i = 0; i < 3; i++) {
      await(upkeep.makeRoom(true));
    }
    assertThat(isThere(released)).isFalse();
    assertThat(isThere(unused)).as("its program may only be idle").isTrue();
  }

  @Test
  void whenMemoryIsShortWhatIsOutOfItsContainerGoes() throws Exception {
    await(host.create("list", "named", DictValue.of()));
    Referent unused = list();
    Referent taken = list();
    put(taken, "named");
    table.decrease(taken);
    now = GRACE_MS;
    await(objects.call(Caller.anonymous(), "named", "clear", Arguments.none()));
    await(upkeep.makeRoom(true));
    now++;
    await(upkeep.makeRoom(true));
    assertThat(isThere(taken)).isFalse();
    assertThat(isThere(unused)).isTrue();
  }

  @Test
  void anObjectThatSomebodyElseDroppedIsForgotten() throws Exception {
    Referent referent = list();
    await(objects.call(Caller.anonymous(), referent.ident(), "drop", Arguments.positional(new Value[0])));
    sweepAt(0);
    assertThat(table.find(referent.ident())).isNull();
  }
}
