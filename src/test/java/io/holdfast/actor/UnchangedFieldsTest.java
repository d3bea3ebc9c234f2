package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.KitSearch.KitPage;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.schema.ClassSchema;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An index serves the states and the readers of other versions, if the conversions must keep its fields. */
class UnchangedFieldsTest {
  @SharedType("bill")
  public interface Bill {
    Future<Void> set(long placed);
  }

  record Euros(String customer, long placed, String size, long euros) {
  }

  record Cents(String customer, long placed, BigDecimal size, long cents) {
  }

  @Index({"customer", "placed"})
  public static class InEuros extends Actor<Euros> implements Bill {
    @Override
    protected Euros initial() {
      return new Euros("", 0, "0", 0);
    }

    @Override
    public Future<Void> set(long placed) {
      setState(new Euros("c" + placed % 4, placed, "" + placed, placed));
      return Future.succeededFuture();
    }
  }

  @StateVersion(2)
  @Index({"customer", "placed"})
  @Index("size")
  public static class InCents extends Actor<Cents> implements Bill, Downgrade<Cents> {
    @Override
    protected Cents initial() {
      return new Cents("", 0, BigDecimal.ZERO, 0);
    }

    @Override
    public Future<Void> set(long placed) {
      setState(new Cents(state().customer, placed, state().size, 100 * placed));
      return Future.succeededFuture();
    }

    @Override
    protected Cents upgrade(long version, Map<String, Object> old) {
      return new Cents((String) old.get("customer"), ((Number) old.get("placed")).longValue(),
          new BigDecimal((String) old.get("size")), 100 * ((Number) old.get("euros")).longValue());
    }

    @Override
    public Object downgrade(long version, Cents now) {
      return new Euros(now.customer, now.placed, now.size.toString(), now.cents / 100);
    }
  }

  @StateVersion(2)
  @UnchangedFields({"customer", "placed", "size"})
  public static class Declared extends InCents {
  }

  @StateVersion(2)
  public static class FalseUpgrade extends Declared {
    @Override
    protected Cents upgrade(long version, Map<String, Object> old) {
      Cents right = super.upgrade(version, old);
      return new Cents(right.customer, -right.placed, right.size, right.cents);
    }
  }

  @StateVersion(2)
  @UnchangedFields("customer")
  @UnchangedFields(value = "placed", since = 2)
  public static class Corrected extends FalseUpgrade {
  }

  @StateVersion(2)
  public static class FalseDowngrade extends Declared {
    @Override
    public Object downgrade(long version, Cents now) {
      return super.downgrade(version, new Cents("nobody", now.placed, now.size, now.cents));
    }
  }

  private static ActorKit<Bill> filled(int bills) {
    ActorKit<Bill> kit = ActorKit.of(InEuros.class, "1");
    IntStream.range(0, bills).forEach(i -> kit.actor(Bill.class, "" + i).set(i));
    return kit;
  }

  private static <S> KitPage<S> latest(ActorKit<Bill> kit, Class<S> reader) {
    return kit.states(reader).where("customer", "c1").orderBy("-placed").page(20);
  }

  @Test
  void aPageReads21StatesForOldAndNewReadersThroughoutADeployment() {
    ActorKit<Bill> kit = filled(1_316).restart(Actors.of(InCents.class));
    Map<Class<?>, KitPage<?>> scans = Map.of(Euros.class, latest(kit, Euros.class), Cents.class,
        latest(kit, Cents.class));
    for (Runnable step : List.<Runnable>of(() -> kit.restart(Actors.of(Declared.class)),
        () -> kit.actor(Bill.class, "1313").set(1_313), kit::migrate, () -> kit.migrateTo(1))) {
      step.run();
      scans.forEach((reader, scan) -> {
        assertThat(latest(kit, reader).states()).hasSize(20).isEqualTo(scan.states());
        assertThat(List.of(scan.read(), latest(kit, reader).read())).containsExactly(1_316L, 21L);
      });
    }
  }

  @Test
  void aReaderWhoseFieldHasAnotherOrderGetsItsOwn() {
    ActorKit<Bill> kit = filled(20).restart(Actors.of(Declared.class)).migrate();
    assertThat(kit.states(Euros.class).orderBy("-size").page(1).states().get(0).key()).isEqualTo("9");
    assertThat(kit.states(Cents.class).orderBy("-size").page(1).states().get(0).key()).isEqualTo("19");
  }

  @Test
  void frequentScansAcrossVersionsNameTheDeclaration() {
    for (Class<?> reader : List.of(Euros.class, Cents.class)) {
      ActorKit<Bill> kit = filled(100).restart(Actors.of(InCents.class));
      IntStream.range(0, 10).forEach(i -> latest(kit, reader));
      assertThat(kit.warnings()).anyMatch(each -> each.contains("@UnchangedFields({\"customer\", \"placed\"})"));
    }
  }

  @Test
  void nobodySeesOrStoresAnUpgradeThatContradictsTheIndex() {
    ActorKit<Bill> kit = filled(9);
    assertThat(kit.preflight(Actors.of(Declared.class)).toString()).doesNotContain("@UnchangedFields");
    assertThat(kit.preflight(Actors.of(FalseUpgrade.class)).toString()).contains("changes 'placed'; keep");
    kit.restart(Actors.of(FalseUpgrade.class));
    assertThat(kit.actor().set(2).cause()).hasMessageContaining("changes 'placed'");
    for (Runnable use : List.<Runnable>of(() -> latest(kit, Cents.class), kit::migrate)) {
      assertThatThrownBy(use::run).hasMessageContaining("changes 'placed'");
    }
    assertThatThrownBy(kit.states(Cents.class).where("placed>0")::totals).isInstanceOf(Unavailable.class)
        .hasMessageNotContaining("migrate");
    assertThat(latest(kit.restart(Actors.of(Corrected.class)), Cents.class).states())
        .extracting(each -> each.state().placed).containsExactly(-1L, -5L);
  }

  @Test
  void norSuchADowngrade() {
    ActorKit<Bill> kit = filled(9);
    assertThat(kit.preflight(Actors.of(FalseDowngrade.class)).toString()).contains("@UnchangedFields");
    kit.restart(Actors.of(Declared.class)).migrate().restart(Actors.of(FalseDowngrade.class));
    for (Runnable use : List.<Runnable>of(() -> latest(kit, Euros.class), () -> kit.migrateTo(1))) {
      assertThatThrownBy(use::run).hasMessageContaining("@UnchangedFields");
    }
  }

  @Test
  void aMalformedDeclarationIsRefused() {
    ClassSchema schema = Actors.of(InCents.class).read().get(0).schema().orElseThrow();
    Map<String, Long> many = IntStream.range(0, 33).boxed().collect(Collectors.toMap(i -> "f" + i, i -> 1L));
    Map.of(Map.of("plcaed", 1L), "'plcaed'", Map.of("placed", 3L), "to its own", many, "at most 32")
        .forEach((paths, says) -> assertThatThrownBy(() -> schema.withUnchanged(paths).withIndexes(List.of()))
            .hasMessageContaining(says));
  }
}
