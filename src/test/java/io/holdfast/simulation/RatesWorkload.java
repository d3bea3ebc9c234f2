package io.holdfast.simulation;

import io.holdfast.actor.TaskRate;
import io.holdfast.actor.Throttled;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Customers send batches of letters through tasks that have a rate, and only one attempt. Each letter arrives, even if
 * it is throttled, and no fault lets a batch leave in a burst. {@link RateScriptsTest} checks the exact rate.
 */
final class RatesWorkload extends Workload {
  static final int BATCH = 14;
  private static final int RATE = 5;
  /** A leader that is cut off gives out slots beside its successor, and slots may be used late. */
  private static final int MOST_IN_A_SECOND = 2 * RATE + 2;
  /** A run has one thread, and its hosts are deployed before its workloads exist. */
  private static final ThreadLocal<RatesWorkload> OF_RUN = new ThreadLocal<>();

  private final Goal waited = new Goal("tasks use up their rate");
  private final Goal resumed = new Goal("a throttled task runs again");
  private final Map<String, String> open = new TreeMap<>(); // letters, with their customers
  private final Set<String> throttled = new HashSet<>();
  private final Map<String, List<Long>> startsMs = new HashMap<>(); // by tenant
  private boolean isSending;

  /** Tasks. */
  public interface Letters {
    @TaskRate(value = RATE, key = "tenant")
    Future<Void> post(String tenant, String letter);
  }

  RatesWorkload(Scene scene) {
    super(scene);
    OF_RUN.set(this);
  }

  static Future<Void> post(String tenant, String letter) {
    return OF_RUN.get().receive(tenant, letter);
  }

  private Future<Void> receive(String tenant, String letter) {
    List<Long> recent = startsMs.computeIfAbsent(tenant, first -> new ArrayList<>());
    recent.removeIf(ms -> ms <= world.nowMs() - 1_000);
    recent.add(world.nowMs());
    world.require(recent.size() <= MOST_IN_A_SECOND, () -> "the rate of " + tenant + " is exceeded: " + recent);
    if (letter.endsWith(Customer.STEP + (BATCH - 1)) && throttled.add(letter)) {
      throw new Throttled(Duration.ofMillis(300), "429");
    }
    String customer = open.remove(letter);
    if (customer != null && (throttled.contains(letter) || recent.size() >= RATE)) {
      (throttled.contains(letter) ? resumed : waited).reach(customer);
    }
    return Future.succeededFuture();
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    if (isSending || open.size() > RATE) { // or the backlog would outlast the run
      return book(client, id, anyCustomer());
    }
    isSending = true;
    return change(client, id, anyCustomer(), "write", id, world.any(List.of("north", "south")))
        .onComplete(done -> isSending = false);
  }

  @Override
  void changed(BookChange change) {
    if (change.operation().equals("write")) {
      IntStream.range(0, BATCH).forEach(letter -> open.put(change.id() + Customer.STEP + letter, change.actor()));
    }
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    OF_RUN.remove();
    world.require(open.isEmpty(), () -> "letters are lost: " + open);
  }
}
