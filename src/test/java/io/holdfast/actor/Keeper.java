package io.holdfast.actor;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;

/** An actor whose state, arguments and results can hold what does not come back the same. */
@SharedType("keeper")
interface Keeper {
  Future<Object> run();

  Future<Void> put(Things things);

  Future<Things> give();

  /** Has a getter without a setter. */
  class Counter {
    public String name = "";
    int n;

    public int getCount() {
      return n;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Counter that && name.equals(that.name) && n == that.n;
    }

    @Override
    public int hashCode() {
      return n;
    }
  }

  record Point(int x, String label) {
  }

  record Things(String text, double real, BigDecimal cost, Optional<Instant> at, Counter counter,
      SortedSet<String> sorted, Queue<Integer> jobs, Map<Point, Set<Long>> places, Object any, List<Things> more) {
    static Things of(SortedSet<String> sorted) {
      return new Things("", 0, BigDecimal.ONE, Optional.empty(), new Counter(), sorted, new ArrayDeque<>(), Map.of(),
          "", List.of());
    }
  }

  record State(Counter counter, Object stamp, Shelf shelf) {
  }

  /** Holds the things, because a state cannot contain itself. */
  class Shelf {
    public Things things;
  }

  /** Does what the test says. */
  final class KeeperActor extends Actor<State> implements Keeper {
    final List<Function<KeeperActor, Object>> steps;
    final List<String> members = new ArrayList<>();
    final Map<String, Integer> prices = new HashMap<>();
    int count;
    transient int marked;

    KeeperActor(List<Function<KeeperActor, Object>> steps) {
      this.steps = steps;
    }

    @Override
    protected State initial() {
      return new State(new Counter(), null, new Shelf());
    }

    @Override
    public Future<Object> run() {
      return Future.succeededFuture(steps.remove(0).apply(this));
    }

    @Override
    public Future<Void> put(Things things) {
      state().shelf().things = things;
      return Future.succeededFuture();
    }

    @Override
    public Future<Things> give() {
      return run().map(Things.class::cast);
    }

    Object putLater(Things things) {
      remind("put", Duration.ofSeconds(1), Keeper::put, things);
      return null;
    }
  }
}
