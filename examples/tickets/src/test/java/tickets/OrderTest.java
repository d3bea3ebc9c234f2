package tickets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.actor.DoNotRetry;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OrderTest {
  private final List<String> calls = new ArrayList<>();
  private RuntimeException trouble;
  private final Payments bank = new Payments() {
    @Override
    public Receipt charge(String order, BigDecimal amount) {
      calls.add("charge " + amount);
      if (trouble != null) {
        throw trouble;
      }
      return new Receipt("r1");
    }

    @Override
    public void refund(String order) {
      calls.add("refund");
    }
  };
  private final ActorKit<Order> kit = ActorKit.of(Actors.of(OrderActor.class, EventActor.class), Order.class, "42")
      .stub(Payments.class, bank);

  private OrderActor.State state() {
    return kit.state(OrderActor.State.class).orElseThrow();
  }

  private Map<Integer, String> taken() {
    return kit.actor(Event.class, "jazz").block(0).result();
  }

  @Test
  void anOrderIsConfirmedWhenTheBankIsBack() {
    trouble = new IllegalStateException("the bank is down");
    kit.actor().place("ann", "jazz", List.of(1, 2));
    assertEquals(Order.Status.PAYING, state().status());
    trouble = null;
    kit.restart().advance(Duration.ofSeconds(1));
    assertEquals(Order.Status.CONFIRMED, state().status());
    assertEquals(List.of("charge 79.00", "charge 79.00"), calls);
    assertEquals(Map.of(1, "42", 2, "42"), taken());
  }

  @Test
  void aSeatThatIsTakenCancelsTheOrderWithoutACharge() {
    kit.actor(Event.class, "jazz").reserve("7", List.of(2));
    kit.actor().place("ann", "jazz", List.of(1, 2));
    assertEquals("seat 2 is taken", state().note());
    assertEquals(List.of(), calls);
    assertEquals(Map.of(2, "7"), taken());
  }

  @Test
  void anEventSellsAllItsSeatsAndNoMore() {
    Event jazz = kit.actor(Event.class, "jazz");
    for (int first = 0; first < 50_000; first += Event.BLOCK) {
      jazz.reserve("block", IntStream.range(first, first + Event.BLOCK).boxed().toList());
    }
    kit.restart().actor().place("ann", "jazz", List.of(50_000));
    assertEquals("there is no seat 50000", state().note());
    assertEquals(50_000, jazz.sold().result());
  }

  @Test
  void aCardThatIsDeclinedGivesTheSeatsBack() {
    trouble = new DoNotRetry("the card was declined");
    kit.actor().place("ann", "jazz", List.of(1));
    assertEquals("the card was declined", state().note());
    assertEquals(Map.of(), taken());
  }

  @Test
  void aBankThatStaysDownIsAskedForARefund() {
    trouble = new IllegalStateException("the bank is down");
    kit.actor().place("ann", "jazz", List.of(1));
    kit.advance(Duration.ofMinutes(1));
    assertEquals(Order.Status.CANCELLED, state().status());
    assertEquals(List.of("charge 39.50", "charge 39.50", "charge 39.50", "refund"), calls);
  }
}
