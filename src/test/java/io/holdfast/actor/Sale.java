package io.holdfast.actor;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An actor whose state has one of each kind of component, for the tests of states. */
@SharedType("sale")
public interface Sale {
  String CHANGES = "sale-changes";
  Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

  enum Stage { PAYING, PAID, CANCELLED }

  record Town(String name, String zip) {
  }

  record Sold(Stage stage, int count, BigDecimal total, Instant placedAt, Town town, Optional<String> note,
      Map<String, Integer> items) {
    public Sold with(Stage next) {
      return new Sold(next, count, total, placedAt, town, note, items);
    }
  }

  /** The count is also the tenths of the total, and the minutes after noon. */
  Future<Void> place(int count);

  Future<Void> note(String text);

  /** Adds an item, and returns all. */
  Future<List<String>> add(String item);

  /** A released class may have operations with the names of the host's. */
  Future<String> actorState();

  Future<Void> pay();

  Future<Void> payLater();

  Future<Void> tell(String object);

  Future<Void> hang();

  Future<Void> end();

  class SaleActor extends Actor<Sold> implements Sale {
    @Override
    protected Sold initial() {
      return new Sold(Stage.PAYING, 0, BigDecimal.ZERO, NOON, new Town("Ulm", "089"), Optional.empty(),
          new TreeMap<>());
    }

    private Future<Void> become(Sold next) {
      setState(next);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> place(int count) {
      return become(new Sold(Stage.PAYING, count, BigDecimal.valueOf(count * 10L, 2), NOON.plusSeconds(60L * count),
          state().town(), state().note(), state().items()));
    }

    @Override
    public Future<Void> note(String text) {
      Sold now = state();
      return become(new Sold(now.stage(), now.count(), now.total(), now.placedAt(), now.town(), Optional.of(text),
          now.items()));
    }

    @Override
    public Future<List<String>> add(String item) {
      state().items().merge(item, 1, Integer::sum);
      return Future.succeededFuture(List.copyOf(state().items().keySet()));
    }

    @Override
    public Future<String> actorState() {
      return Future.succeededFuture(state().stage() + " " + state().count());
    }

    @Override
    public Future<Void> pay() {
      return become(state().with(Stage.PAID));
    }

    @Override
    public Future<Void> payLater() {
      remind("pay", Duration.ofMinutes(1), Sale::pay);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> tell(String object) {
      send(ObjectCall.of(object, "put", key()));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> hang() {
      pay();
      return Promise.<Void>promise().future();
    }

    @Override
    public Future<Void> end() {
      delete();
      return Future.succeededFuture();
    }
  }

  @ChangesTo(CHANGES)
  final class FedSaleActor extends SaleActor {
    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      setState(state().with(Stage.CANCELLED));
    }
  }

  /** Version 2 counts in dozens. */
  @StateVersion(2)
  final class NextSaleActor extends SaleActor {
    @Override
    protected Sold upgrade(long version, Map<String, Object> parts) {
      return new Sold(Stage.PAID, ((Number) parts.get("count")).intValue() / 12, BigDecimal.ONE, NOON,
          new Town("Ulm", "089"), Optional.empty(), Map.of());
    }
  }
}
