package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Shop.CarefulCartActor;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.NotingStockActor;
import io.holdfast.actor.Shop.SecondStockActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.actor.code.Effects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ActorUse;
import io.holdfast.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Actors as their users test them: with the kit. */
class ShopTest {
  private final ActorKit<Cart> kit = ActorKit.of(Actors.of(CartActor.class, StockActor.class), Cart.class, "42");
  private final Cart cart = kit.actor();
  private final Stock tea = kit.actor(Stock.class, "tea");

  @Test
  void oneClassIsTestedAlone() {
    ActorKit<Cart> alone = ActorKit.of(CartActor.class, "42");
    assertThat(alone.actor().add("tea", 2).result()).isEqualTo(2);
    assertThat(alone.sent()).containsExactly(ObjectCall.of("stock/tea", "reserve", "42", 2));
    assertThat(alone.state(CartActor.State.class)).contains(new CartActor.State(Map.of("tea", 2)));
    assertThat(alone.reminders()).containsExactly(Map.entry("abandon", alone.now().plus(Shop.PATIENCE)));
    assertThat(alone.actor().available("tea").cause()).hasMessageContaining("play it with kit.stub");
    assertThat(alone.stub("stock/tea", call -> 5).actor().available("tea").result()).isEqualTo(StockActor.ALL - 5);
    assertThat(alone.restart().advance(Shop.PATIENCE).isDeleted()).isTrue();
  }

  @Test
  void eachKeyHasItsOwnActorWhichKnowsIt() {
    for (String key : List.of("", "a/b", "100%", "%41", "it's \"*\"\n\u00a0\\", "größe 茶")) {
      assertThat(kit.actor(Cart.class, key).add("tea", 1).result()).isEqualTo(1);
      assertThat(kit.sent()).last().isEqualTo(ObjectCall.of("stock/tea", "reserve", key, 1));
    }
  }

  @Test
  void anOperationThatFailsChangesAndSendsNothing() {
    assertThat(cart.addAndFail("tea").cause()).isInstanceOf(Failed.class).hasMessageContaining("declined");
    assertThat(cart.items().result()).isEmpty();
    assertThat(kit.sent()).isEmpty();
    assertThat(kit.isDeleted()).isTrue();
  }

  @Test
  void aReminderIsSetAnewByItsName() {
    cart.add("tea", 1);
    kit.advance(Shop.PATIENCE.minusMillis(1));
    cart.add("tea", 1);
    kit.advance(Shop.PATIENCE.minusMillis(1));
    assertThat(tea.reserved().result()).isEqualTo(2);
    kit.advance(Duration.ofMillis(1));
    assertThat(kit.isDeleted()).isTrue();
    assertThat(tea.reserved().result()).as("the message of a deleted actor is delivered").isZero();
  }

  @Test
  void anIdleActorIsUnloadedAndADeletedOneRemoved() {
    cart.add("tea", 1);
    assertThat(kit.advance(Duration.ofSeconds(6)).use()).extracting(ActorUse::actors, ActorUse::loaded)
        .containsExactly(1L, 0L);
    assertThat(cart.add("tea", 1).result()).isEqualTo(2);
    assertThat(kit.advance(Duration.ofHours(1)).use()).extracting(ActorUse::actors, ActorUse::loaded)
        .containsExactly(0L, 0L);
    assertThat(cart.add("tea", 1).result()).isEqualTo(1);
  }

  @Test
  void aRefusedMessageIsShownUnlessItsSenderHandlesIt() {
    cart.add("tea", StockActor.ALL + 1);
    assertThat(kit.use().failed()).isEqualTo(1);
    assertThat(kit.use().lastFailure().orElseThrow().text()).contains("'cart/42'", "stock/tea.reserve", "sold out");

    kit.restart(Actors.of(CarefulCartActor.class, StockActor.class));
    cart.add("rice", 3);
    cart.add("rice", StockActor.ALL);
    cart.add("rice", 4);
    assertThat(cart.items().result()).containsEntry("rice", 7);
    assertThat(kit.actor(Stock.class, "rice").reserved().result()).isEqualTo(7);
    assertThat(kit.use()).extracting(ActorUse::failed, ActorUse::waiting).containsExactly(0L, 0L);
  }

  @Test
  void aTargetThatIsUnavailableHoldsUpNoOther() {
    kit.stub("stock/rice", call -> {
      throw new Unavailable("the silo is locked");
    });
    cart.add("rice", 1);
    cart.add("tea", 1);
    assertThat(tea.reserved().result()).isEqualTo(1);
    ActorUse use = kit.advance(Duration.ofMinutes(2)).use();
    assertThat(use.waiting()).isEqualTo(1);
    assertThat(use.delay().orElseThrow().agoMs()).isEqualTo(120_000);
    assertThat(use.delay().orElseThrow().text()).contains("'cart/42' waits for stock/rice.reserve", "silo is locked");

    List<ObjectCall> taken = new ArrayList<>();
    kit.restart().stub("stock/rice", taken::add).advance(Duration.ofSeconds(1));
    assertThat(taken).containsExactly(ObjectCall.of("stock/rice", "reserve", "42", 1));
    assertThat(kit.use().delay()).isEmpty();
  }

  @Test
  void aFullOutboxRefusesTheOperationUntilItHasRoom() {
    kit.stub("slow", call -> {
      throw new Unavailable("not now");
    });
    assertThat(cart.tell("slow", "put", Value.none(), Effects.MOST_MESSAGES + 1).cause()).isInstanceOf(TooLarge.class)
        .hasMessageContaining("send the rest in a later operation");
    assertThat(cart.tell("slow", "put", Value.none(), Effects.MOST_MESSAGES).succeeded()).isTrue();
    assertThat(cart.add("tea", 1).cause()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("the outbox of 'cart/42' is full").hasMessageContaining("waits for 'slow'");
    assertThat(cart.items().result()).isEmpty();
    kit.stub("slow", call -> null).advance(Duration.ofSeconds(1));
    assertThat(cart.add("tea", 1).result()).isEqualTo(1);
    assertThat(kit.sent()).hasSize(Effects.MOST_MESSAGES + 1);
  }

  @Test
  void largeMessagesHaveLimits() {
    assertThat(cart.tell("log", "put", Value.of("x".repeat(Effects.MOST_CALL_BYTES)), 1).cause())
        .isInstanceOf(TooLarge.class).hasMessageContaining("log.put");
    assertThat(cart.tell("log", "put", Value.of("x".repeat(1_000_000)), 17).cause()).isInstanceOf(TooLarge.class);
    assertThat(cart.tell("log", "drop", Value.none(), 1).cause()).isInstanceOf(BadArguments.class);
    assertThat(cart.tell("", "create", Value.none(), 1).cause()).isInstanceOf(BadArguments.class);
    assertThat(kit.sent()).isEmpty();
  }

  @Test
  void askingIsForOperationsThatOnlyRead() {
    cart.add("tea", 2);
    assertThat(cart.available("tea").result()).isEqualTo(StockActor.ALL - 2);
    Cart other = kit.actor(Cart.class, "other");
    for (String operation : List.of("abandon", "drop")) {
      assertThat(other.question("cart/42", operation).cause()).isInstanceOf(BadArguments.class)
          .hasMessageContaining("Use send");
    }
    assertThat(cart.items().result()).containsEntry("tea", 2);
    assertThat(cart.question("cart/42", "items").cause()).isInstanceOf(Denied.class)
        .hasMessageContaining("cart/42 -> cart/42");
  }

  @Test
  void aStateIsConvertedWhenItIsUsedAndStoredWhenItChanges() {
    Stock rice = kit.actor(Stock.class, "rice");
    tea.reserve("", 3);
    rice.reserve("", 4);
    kit.restart(Actors.of(CartActor.class, SecondStockActor.class));
    assertThat(rice.reserved().result()).isEqualTo(4);
    assertThat(tea.reserve("", 1).result()).isEqualTo(4);

    kit.restart(Actors.of(CartActor.class, StockActor.class));
    assertThat(rice.reserved().result()).isEqualTo(4);
    assertThat(tea.reserved().cause()).isInstanceOf(Unavailable.class).hasMessageContaining("older than the state")
        .hasMessageNotContaining("drop");
    cart.add("tea", 5);
    assertThat(kit.use()).extracting(ActorUse::waiting, ActorUse::failed).containsExactly(1L, 0L);

    kit.restart(Actors.of(CartActor.class, SecondStockActor.class));
    assertThat(tea.reserved().result()).isEqualTo(9);
  }

  @Test
  void anEarlierClassTakesAStateWithAComponentThatItLacks() {
    Stock rice = kit.actor(Stock.class, "rice");
    kit.restart(Actors.of(CartActor.class, NotingStockActor.class));
    tea.reserve("42", 1);
    rice.reserve("", 2);
    kit.restart(Actors.of(CartActor.class, StockActor.class));
    assertThat(rice.reserved().result()).isEqualTo(2);
    tea.reserve("43", 2);
    assertThat(tea.reserved().result()).isEqualTo(3);
  }

  @Test
  void remindersWaitForTheirClass() {
    cart.add("tea", 1);
    kit.restart(Actors.of(StockActor.class)).advance(Duration.ofDays(1));
    assertThat(cart.items().cause()).isInstanceOf(Unavailable.class).hasMessageContaining("but stock");
    assertThat(tea.reserved().result()).isEqualTo(1);
    kit.restart(Actors.of(CartActor.class, StockActor.class)).advance(Duration.ofMillis(1));
    assertThat(tea.reserved().result()).isZero();
  }
}
