package io.holdfast.actor;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The actor of {@code clients/contract/searches}, with and without indexes. */
@SharedType("purchase")
public interface Purchase {
  enum Standing { OPEN, PAID, CANCELLED }

  record Destination(String city) {
  }

  record Bought(String customer, Standing status, long items, BigDecimal total, Optional<Double> weight,
      Optional<Instant> placed, boolean gift, Optional<Destination> address, List<String> tags) {

    public static Bought of(String customer, long number) {
      return new Bought(customer, Standing.OPEN, number, BigDecimal.valueOf(number), Optional.empty(),
          Optional.of(Instant.ofEpochSecond(number)), false, Optional.empty(), List.of());
    }
  }

  Future<Void> set(Bought next);

  Future<Void> remove();

  class PlainPurchase extends Actor<Bought> implements Purchase {
    @Override
    protected Bought initial() {
      return Bought.of("nobody yet", 0);
    }

    @Override
    public Future<Void> set(Bought next) {
      setState(next);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> remove() {
      delete();
      return Future.succeededFuture();
    }
  }

  @Index({"customer", "placed"})
  @Index({"status", "total"})
  @Index({"gift", "status", "items"})
  @Index({"tags", "items"})
  @Index({"items", "tags"})
  @Index("weight")
  @Index("address.city")
  class IndexedPurchase extends PlainPurchase {
  }
}
