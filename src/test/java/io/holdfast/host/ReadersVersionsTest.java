package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.Entries;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.model.Default;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader gets the values of its own version, or an error, whichever version has stored them or runs. */
class ReadersVersionsTest {
  private static final long NO_UPGRADE = -1;

  @Closing
  private KeptHost kept;
  private SharedObjects objects;

  @SharedType("meter")
  @StateVersion(1)
  interface OldMeter {
    Future<Void> report(long percent);
  }

  @SharedType("meter")
  @StateVersion(2)
  interface NewMeter {
    Future<Void> report(long percent);
  }

  record Charge(long battery) { }

  record Town(String city) { }

  @StateVersion(1)
  record WithTariff(long battery, String city, @Default("\"basic\"") String tariff) { }

  static class InPercent extends Actor<InPercent.State> implements OldMeter {
    record State(long battery, String city) { }

    private final Entries<Integer, Long> readings = entries("readings", Integer.class, Long.class);

    @Override
    protected State initial() {
      return new State(0, "");
    }

    @Override
    public Future<Void> report(long percent) {
      readings.put(0, percent);
      setState(new State(percent, "Ulm"));
      return Future.succeededFuture();
    }
  }

  @StateVersion(2)
  static class InTenths extends Actor<InTenths.State> implements NewMeter {
    record State(long battery, String city, String label) { }

    final Entries<Integer, Long> readings = entries("readings", Integer.class, Long.class)
        .upgradeWith((version, percent) -> 10 * (Long) percent);

    @Override
    protected State initial() {
      return new State(0, "", "");
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      if (parts.get("battery").equals(NO_UPGRADE)) {
        throw new IllegalStateException("an odd charge");
      }
      return new State(10 * (Long) parts.get("battery"), (String) parts.get("city"), key());
    }

    @Override
    public Future<Void> report(long percent) {
      readings.put(0, 10 * percent);
      setState(new State(10 * percent, "Ulm", key()));
      return Future.succeededFuture();
    }
  }

  static class Reversible extends InTenths implements Downgrade<InTenths.State> {
    Reversible() {
      readings.downgradeWith((version, tenths) -> tenths / 10);
    }

    @Override
    public Object downgrade(long version, State state) {
      return new InPercent.State(state.battery() / 10, state.city());
    }
  }

  @BeforeEach
  void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    deploy(InPercent.class);
    Map.of("old", 15, "full", 90, "empty", 1).forEach((key, percent) -> await(old(key).report(percent)));
  }

  /** A new client, because one that has read knows the schemas for a second. */
  private void deploy(Class<? extends Actor<?>> type) {
    await(kept.host().vertx().deployVerticle(Actors.of(type)));
    objects = await(SharedObjects.connect(kept.host().vertx()));
    await(old("new").report(15));
  }

  private OldMeter old(String key) {
    return objects.actor(OldMeter.class, key);
  }

  private static List<String> keys(ActorSearch<?> search) {
    return await(search.toList()).stream().map(ActorState::key).toList();
  }

  private long reading(Object actor) {
    return await(objects.entries(actor, "readings", Integer.class, Long.class).collect(Collectors.toList())).get(0)
        .value();
  }

  @Test
  void eachWayToReadGivesTheUnitOfTheInterface() {
    deploy(Reversible.class);
    Map.of(OldMeter.class, 1, NewMeter.class, 10).forEach((type, unit) -> {
      assertThat(await(objects.states(type, Charge.class).where("battery", "<", 20 * unit)
          .where("battery>" + 10 * unit).toList())).hasSize(2).allMatch(each -> each.state().battery == 15L * unit);
      for (String key : List.of("old", "new")) {
        Object meter = objects.actor(type, key);
        assertThat(List.of(await(objects.state(meter, Charge.class)).state().battery,
            await(objects.until(meter, Charge.class, any -> true)).battery, reading(meter))).containsOnly(15L * unit);
      }
    });
    assertThat(await(objects.state("meter/old", InTenths.State.class)).stored().state())
        .contains(DictValue.of("battery", 15, "city", "Ulm"));
  }

  @Test
  void aRecordHasTheVersionOfTheClassAroundItAndElseThatOfTheRunningClass() {
    deploy(Reversible.class);
    assertThat(await(objects.state("meter/new", InPercent.State.class)).state().battery).isEqualTo(15);
    assertThat(await(objects.states("meter/", InTenths.State.class).where("label", "old").toList()))
        .extracting(ActorState::state).containsExactly(new InTenths.State(150, "Ulm", "old"));
    assertThat(await(objects.state("meter/old", Charge.class)).state().battery).isEqualTo(reading("meter/old"))
        .isEqualTo(150);
    assertThat(await(objects.states("meter/", Object.class).where("battery", 150).toList())).hasSize(2)
        .allMatch(each -> each.version() == 2);
  }

  @Test
  void callersMayComeBeforeTheirActors() {
    assertThat(keys(objects.states("meter/", WithTariff.class).where("tariff", "basic"))).hasSize(4);
    assertThatThrownBy(() -> keys(objects.states("meter/", WithTariff.class).where("tarif", "basic")))
        .hasMessageContaining("no component 'tarif'");
    assertThatThrownBy(await(objects.state(objects.actor(NewMeter.class, "old"), Charge.class))::state)
        .hasMessageContaining("start a host or a worker whose class has version 2");
    Future<Charge> awaited = objects.until(objects.actor(NewMeter.class, "old"), Charge.class, any -> true);
    await(old("full").report(91));
    deploy(Reversible.class);
    assertThat(await(awaited).battery).isEqualTo(150);
  }

  @Test
  void withoutADowngradeOnlyTheFieldsThatHaveKeptTheirMeaningCanBeRead() {
    deploy(InTenths.class);
    assertThat(await(objects.state(old("new"), Town.class)).state().city).isEqualTo("Ulm");
    assertThat(keys(objects.states(OldMeter.class, Town.class).where("city", "Ulm"))).hasSize(4);
    assertThat(List.<Runnable>of(() -> reading(old("new")), await(objects.state(old("new"), Charge.class))::state,
        await(objects.state("meter/new", InPercent.State.class))::state,
        () -> keys(objects.states(OldMeter.class, Town.class).where("battery<20"))))
        .allSatisfy(read -> assertThatThrownBy(read::run).hasMessageContainingAll("meter/new", "has no downgrade"));
  }

  @Test
  void aConditionOnAFieldOfAnotherVersionFailsIfAStateCannotBeConvertedToThatVersion() {
    await(old("odd").report(NO_UPGRADE));
    deploy(Reversible.class);
    ActorSearch<Town> all = objects.states(OldMeter.class, Town.class);
    assertThatThrownBy(() -> keys(all.where("label", "odd"))).hasMessageContainingAll("meter/odd", "write ? behind");
    assertThat(keys(all.where("label?", "new"))).containsExactly("new");
  }

  @Test
  void anEntryReportsTheVersionOfItsValue() {
    deploy(Reversible.class);
    Map.of(OldMeter.class, List.of(1L, 15L), NewMeter.class, List.of(2L, 150L)).forEach((type, seen) -> {
      for (String key : List.of("old", "new")) {
        assertThat(await(objects.entries(objects.actor(type, key), "readings", Integer.class, Long.class)
            .collect(Collectors.toList()))).flatMap(each -> List.of(each.stored().version(), each.value()))
            .isEqualTo(seen);
      }
    });
    assertThat(await(objects.state(old("new"), Charge.class)).version()).isEqualTo(1);
  }

  @Test
  void aSumNeverMixesUnits() {
    deploy(InTenths.class);
    assertThat(await(objects.states("meter/", Charge.class).totals("battery")).sum("battery")).isEqualTo("1210");
  }

  @Test
  void aPageWithoutConditionsOrAnOrderHasOneVersion() {
    deploy(Reversible.class);
    assertThat(await(objects.host().searchStates("meter/", List.of(), List.of(), "", 9)).states())
        .extracting(StoredState::version).containsExactly(2L, 2L, 2L, 2L);
  }

  @Test
  void anUpgradeThatThrowsFailsOnlyWhatDependsOnIt() {
    await(old("odd").report(NO_UPGRADE));
    deploy(Reversible.class);
    ActorSearch<Charge> all = objects.states(NewMeter.class, Charge.class);
    assertThat(keys(all)).hasSize(5);
    assertThat(keys(all.where("battery?<0"))).containsExactly("odd");
    assertThatThrownBy(() -> keys(all.where("battery<0"))).hasMessageContainingAll("meter/odd", "an odd charge");
  }

  @Test
  void anEditNeverStoresTheUnitOfAnotherVersion() {
    deploy(Reversible.class);
    await(objects.mend("meter/old", InTenths.State.class, was -> new InTenths.State(was.battery + 5, was.city, "")));
    await(objects.mend("meter/old", InPercent.State.class, was -> new InPercent.State(was.battery, "Bonn")));
    assertThat(await(objects.state("meter/old", InTenths.State.class)).state())
        .isEqualTo(new InTenths.State(155, "Bonn", ""));
    await(objects.mend("meter/full", InPercent.State.class, was -> new InPercent.State(was.battery + 1, was.city)));
    assertThat(await(objects.state("meter/full", InTenths.State.class)).state().battery).isEqualTo(910);
    for (long percent : List.of(0L, 20L)) {
      await(objects.mend("meter/old", InPercent.State.class, was -> new InPercent.State(percent, was.city)));
      assertThat(await(objects.state("meter/old", InTenths.State.class)).state().battery).isEqualTo(10 * percent);
    }
  }

  @Test
  void pagesOfAnyLengthHaveEachMatchOnceThroughSeveralBatches() {
    List<Integer> all = IntStream.range(1_000, 2_300).boxed().toList();
    await(Future.all(all.stream().map(key -> old("p" + key).report(key % 10)).toList()));
    deploy(Reversible.class);
    await(Future.all(all.stream().filter(key -> key % 7 == 0).map(key -> old("p" + key).report(key % 10 + 10))
        .toList()));
    for (int limit : List.of(97, 512, 1_000)) {
      List<StoredState> found = new ArrayList<>();
      for (Optional<String> after = Optional.of(""); after.isPresent();) {
        StatePage page = JavaValues.toJava(await(objects.host().readAs(StateReader.of(2), "actor_states",
            Value.from(List.of("meter/p", List.of("battery>=10"), after.get(), limit)))), StatePage.class);
        assertThat(page.states()).hasSizeLessThanOrEqualTo(limit);
        found.addAll(page.states());
        after = page.next();
      }
      assertThat(found).allMatch(each -> each.version() == 2).extracting(StoredState::key)
          .isEqualTo(all.stream().filter(key -> key % 10 > 0 || key % 7 == 0).map(key -> "p" + key).toList());
    }
  }

  @Test
  void aWrongReaderIsRefused() {
    Value search = Value.from(List.of("meter/", List.of("battery>0")));
    Function<Value, StateReader> withSchema = its -> new StateReader(List.of(), Optional.empty(), Optional.of(its),
        Optional.empty(), Optional.empty());
    Map.of(StateReader.of(0), "1 or more", StateReader.of(9), "no running class of meter has version 9",
        new StateReader(Collections.nCopies(101, 1L), Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty()), "at most 100",
        withSchema.apply(Value.of(7)), "malformed", withSchema.apply(Value.of("x".repeat(300_000))), "262144 bytes")
        .forEach((reader, error) -> assertThatThrownBy(() -> await(objects.host().readAs(reader, "actor_states",
            search))).hasMessageContaining(error));
    assertThatThrownBy(() -> await(objects.host().readAs(StateReader.of(1), "drop", search)))
        .hasMessageContaining("call any other directly");
    assertThatThrownBy(() -> await(objects.host().matchingStates(StateReader.of(1), "meter", List.of(),
        Collections.nCopies(1_001, new PastValue(1, DictValue.of(), Optional.empty())))))
        .hasMessageContaining("at most 1000");
  }
}
