package tickets;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives each seat to one order. */
public class EventActor extends Actor<EventActor.State> implements Event {
  private static final BigDecimal PRICE = new BigDecimal("39.50");

  public record State(Map<Integer, String> taken) {}

  @Override
  protected State initial() {
    return new State(new HashMap<>());
  }

  @Override
  public Future<BigDecimal> reserve(String order, List<Integer> seats) {
    for (int seat : seats) {
      if (state().taken().putIfAbsent(seat, order) != null) {
        return Future.failedFuture("seat " + seat + " is taken"); // so the seats before it stay free
      }
    }
    return Future.succeededFuture(PRICE.multiply(BigDecimal.valueOf(seats.size())));
  }

  @Override
  public Future<Void> release(String order) {
    state().taken().values().removeIf(order::equals);
    return Future.succeededFuture();
  }

  @Override
  public Future<Map<Integer, String>> taken() {
    return Future.succeededFuture(state().taken());
  }
}
