package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Proxies as keys and as arguments. */
class DerivedProxiesTest extends WithHost {
  public interface Till {
    Future<Integer> pay(int amount);

    Future<Void> payLike(Till other);
  }

  public static class CashTill {
    private int sum;

    public int pay(int amount) {
      return sum += amount;
    }

    public void payLike(Till other) {
      sum++;
    }
  }

  @Test
  void proxiesOfOneObjectAreEqualUnlessTheirIdempotencyKeysDiffer() {
    String name = share(new CashTill());
    Till till = objects.existing(Till.class, name);
    Future<Void> signal = Promise.<Void>promise().future();
    List<Supplier<Till>> kinds = List.of(() -> objects.existing(Till.class, name),
        () -> objects.idempotent(till, "invoice 1"), () -> objects.idempotent(till, "invoice 2"));

    for (Supplier<Till> one : kinds) {
      for (Supplier<Till> other : kinds) {
        assertThat(one.get().equals(other.get())).isEqualTo(one == other);
      }
      assertThat(new HashSet<>(List.of(one.get(), objects.within(one.get(), Duration.ofSeconds(1)),
          objects.guarded(one.get(), "lock", 1), objects.cancelledBy(one.get(), signal)))).hasSize(1);
    }
  }

  @Test
  void closeSendsTheCallsThatWaitForTheProxiesThatTheyPass() {
    String name = share(new CashTill());
    SharedObjects leaving = connect(port);
    Till till = leaving.existing(Till.class, name);
    await(till.pay(0));

    await(vertx().deployVerticle(context -> { // on the only event loop, so no answer comes in between
      till.payLike(leaving.existing(Till.class, name));
      till.pay(10);
      return leaving.close();
    }));

    until("both calls", () -> await(objects.existing(Till.class, name).pay(0)) == 11);
  }
}
