package tickets;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives each seat to one order. The seats are entries, so a sale writes only its own. */
public class EventActor extends Actor<EventActor.State> implements Event {
  public record State(int seats, BigDecimal price) {}

  private final Entries<Integer, String> taken = entries("taken", Integer.class, String.class);

  @Override
  protected State initial() {
    return new State(50_000, new BigDecimal("39.50"));
  }

  @Override
  public Future<BigDecimal> reserve(String order, List<Integer> seats) {
    return taken.getAll(seats).compose(sold -> {
      for (int seat : seats) {
        if (seat < 0 || seat >= state().seats()) {
          return Future.failedFuture("there is no seat " + seat);
        } else if (sold.putIfAbsent(seat, order) != null) {
          return Future.failedFuture("seat " + seat + " is taken"); // so the seats before it stay free
        }
        taken.put(seat, order);
      }
      return Future.succeededFuture(state().price().multiply(BigDecimal.valueOf(seats.size())));
    });
  }

  @Override
  public Future<Void> release(String order, List<Integer> seats) {
    return taken.getAll(seats).map(sold -> {
      seats.stream().filter(seat -> order.equals(sold.get(seat))).forEach(taken::remove);
      return null;
    });
  }

  @Override
  public Future<Long> sold() {
    return taken.size();
  }

  @Override
  public Future<Map<Integer, String>> block(int first) {
    return taken.from(first).before(first + BLOCK).ascending(BLOCK)
        .map(found -> found.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }
}
