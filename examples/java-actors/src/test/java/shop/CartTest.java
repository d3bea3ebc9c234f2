package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.model.ObjectCall;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CartTest {
  @Test
  void addingReservesStock() {
    ActorKit<Cart> kit = ActorKit.of(CartActor.class, "42");
    assertEquals(2, kit.actor().add("tea", 2).result());
    assertEquals(List.of(ObjectCall.of("stock/tea", "reserve", 2)), kit.sent());
  }

  @Test
  void anAbandonedCartGivesItsStockBack() {
    ActorKit<Cart> kit = ActorKit.of(Actors.of(CartActor.class, StockActor.class), Cart.class, "42");
    kit.actor().add("tea", 2);
    kit.restart().advance(Duration.ofMinutes(30));
    assertTrue(kit.isDeleted());
    assertEquals(0, kit.actor(Stock.class, "tea").reserved().result());
  }

  @Test
  void aCallerCannotGiveStockBack() {
    ActorKit<Cart> kit = ActorKit.of(Actors.of(CartActor.class, StockActor.class), Cart.class, "42");
    kit.actor().add("tea", 2);
    assertTrue(kit.actor().add("tea", -5).failed());
    assertTrue(kit.actor().abandon().failed());
    assertTrue(kit.actor(Stock.class, "tea").release(5).failed());
    assertEquals(2, kit.actor(Stock.class, "tea").reserved().result());
  }

  @Test
  void aPaidCartStaysAsItIs() {
    ActorKit<Cart> kit = ActorKit.of(CartActor.class, "42");
    kit.actor().add("tea", 2);
    kit.actor().pay();
    assertTrue(kit.actor().add("rice", 1).failed());
    assertFalse(kit.advance(Duration.ofDays(1)).isDeleted());
    assertEquals(1, kit.sent().size());
  }
}
