package io.holdfast.actor;

import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Map;

/** A member's dues. The amounts change from euros to cents, but keep their names and types. */
@SharedType("dues")
public interface Dues {
  @Internal(false)
  Future<Void> due(long amount);

  /** Leaves a call of each kind, provided that {@code dues/away} is unavailable. */
  Future<Void> plan(long amount);

  interface Collector {
    void collect(long amount);
  }

  record Owed(long amount) {
  }

  class DuesInEuros extends Actor<Owed> implements Dues {
    private final Entries<String, Long> months = declare();

    Entries<String, Long> declare() {
      return entries("months", String.class, Long.class);
    }

    @Override
    protected Owed initial() {
      return new Owed(0);
    }

    @Override
    public Future<Void> due(long amount) {
      setState(new Owed(state().amount() + amount));
      months.put("may", amount);
      return key().equals("left") ? Future.failedFuture("no member") : Future.succeededFuture();
    }

    @Override
    public Future<Void> plan(long amount) {
      remind("due", Duration.ofDays(30), Dues::due, amount);
      send(Dues.class, "left", Dues::due, amount);
      send(Dues.class, "away", Dues::due, amount);
      request(Dues.class, "away", Dues::due, amount).then(Dues::due, amount);
      task(Collector.class, Collector::collect, amount);
      return Future.succeededFuture();
    }
  }

  @StateVersion(2)
  class DuesInCents extends DuesInEuros implements Downgrade<Owed> {
    @Override
    Entries<String, Long> declare() {
      return super.declare().upgradeWith((version, euros) -> 100 * (Long) euros)
          .downgradeWith((version, cents) -> cents / 100);
    }

    @Override
    protected Owed upgrade(long version, Map<String, Object> parts) {
      return new Owed(Math.multiplyExact(100, (Long) parts.get("amount")));
    }

    @Override
    public Object downgrade(long version, Owed state) {
      return new Owed(state.amount() / 100);
    }
  }

  @StateVersion(2)
  class DuesAsRevenue extends DuesInCents {
    @Override
    Entries<String, Long> declare() {
      return entries("revenue", String.class, Long.class);
    }
  }
}
