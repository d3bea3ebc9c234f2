import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.*;
import java.util.function.Consumer;

public class Seats {
  private record Hold(String customer, Instant end) {}

  private final Map<String, Hold> holds = new TreeMap<>();
  private final Set<Consumer<String>> listeners = new LinkedHashSet<>();
  private final Vertx vertx;

  Seats(Vertx vertx) { this.vertx = vertx; }

  public boolean hold(String seat, String customer, long seconds) {
    return holds.putIfAbsent(seat, new Hold(customer, Instant.now().plusSeconds(seconds))) == null;
  }

  public List<String> held() { return List.copyOf(holds.keySet()); }

  public void onFree(Consumer<String> listener) { listeners.add(listener); }

  void removeListener(Consumer<String> listener) { listeners.remove(listener); }

  void startTimer() {
    vertx.setPeriodic(500, tick -> {
      for (String seat : held()) {
        if (holds.get(seat).end().isBefore(Instant.now())) {
          holds.remove(seat);
          listeners.forEach(listener -> listener.accept(seat));
        }
      }
    });
  }
}
