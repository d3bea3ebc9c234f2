package tickets;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.Entries;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives each seat to one order. The seats are entries, so a sale writes only its own. */
@StateVersion(2)
public class EventActor extends Actor<EventActor.State> implements Event, Downgrade<EventActor.State> {
  public record State(int seats, long priceInCents) {}

  public record Ticket(String order, boolean scanned) {}

  private final Entries<Integer, Ticket> taken = entries("taken", Integer.class, Ticket.class)
      .upgradeWith((version, order) -> {
        requireVersion1(version);
        return new Ticket((String) order, false);
      }).downgradeWith((version, ticket) -> {
        requireVersion1(version);
        return ticket.order();
      });

  /** A version 3 that kept these conversions would otherwise apply them to values of version 2. */
  private static void requireVersion1(long version) {
    if (version != 1) {
      throw new IllegalStateException("no conversion for version " + version);
    }
  }

  @Override
  protected State initial() {
    return new State(50_000, 3_950);
  }

  @Override
  protected State upgrade(long version, Map<String, Object> parts) {
    requireVersion1(version);
    return new State(((Number) parts.get("seats")).intValue(),
        ((BigDecimal) parts.get("price")).movePointRight(2).longValueExact());
  }

  @Override
  public Object downgrade(long version, State state) {
    requireVersion1(version);
    return Map.of("seats", state.seats(), "price", BigDecimal.valueOf(state.priceInCents(), 2));
  }

  @Override
  public Future<BigDecimal> reserve(String order, List<Integer> seats) {
    Ticket ticket = new Ticket(order, false);
    return taken.getAll(seats).compose(sold -> {
      for (int seat : seats) {
        if (seat < 0 || seat >= state().seats()) {
          return Future.failedFuture("there is no seat " + seat);
        } else if (sold.putIfAbsent(seat, ticket) != null) {
          return Future.failedFuture("seat " + seat + " is taken"); // so the seats before it stay free
        }
        taken.put(seat, ticket);
      }
      return Future.succeededFuture(BigDecimal.valueOf(state().priceInCents() * seats.size(), 2));
    });
  }

  @Override
  public Future<Void> release(String order, List<Integer> seats) {
    return taken.getAll(seats).map(sold -> {
      seats.stream().filter(seat -> sold.containsKey(seat) && sold.get(seat).order().equals(order))
          .forEach(taken::remove);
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
        .map(found -> found.stream().collect(Collectors.toMap(Map.Entry::getKey, seat -> seat.getValue().order())));
  }
}
