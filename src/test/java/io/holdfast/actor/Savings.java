package io.holdfast.actor;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.util.Map;
import java.util.stream.IntStream;

/** An account in three releases: in euros, with a field more, and in cents. */
@SharedType("savings")
public interface Savings {
  /** The upgrade throws for this amount. */
  int NO_UPGRADE = -1;
  /** The downgrade throws for this amount. */
  int NO_DOWNGRADE = -2;

  /** Books the amount under so many keys, and adds it once to the balance. Returns the balance. */
  @Operation
  Future<Long> book(int firstKey, int keys, long euros);

  @Operation(reads = true)
  Future<Long> booked(int key);

  record Euros(long euros) {
  }

  record Cents(long cents) {
  }

  record NotedEuros(long euros, @Default("\"none\"") String note) {
  }

  final class FirstSavings extends Actor<Euros> implements Savings {
    private final Entries<Integer, Euros> lines = entries("lines", Integer.class, Euros.class);

    @Override
    protected Euros initial() {
      return new Euros(0);
    }

    @Override
    public Future<Long> book(int firstKey, int keys, long euros) {
      IntStream.range(firstKey, firstKey + keys).forEach(key -> lines.put(key, new Euros(euros)));
      setState(new Euros(state().euros() + euros));
      return Future.succeededFuture(state().euros());
    }

    @Override
    public Future<Long> booked(int key) {
      return lines.get(key).map(Euros::euros);
    }
  }

  /** The first class reads its entries only if it knows the default of the note. */
  final class NotedSavings extends Actor<NotedEuros> implements Savings {
    private final Entries<Integer, NotedEuros> lines = entries("lines", Integer.class, NotedEuros.class);

    @Override
    protected NotedEuros initial() {
      return new NotedEuros(0, "none");
    }

    @Override
    public Future<Long> book(int firstKey, int keys, long euros) {
      IntStream.range(firstKey, firstKey + keys).forEach(key -> lines.put(key, new NotedEuros(euros, "none")));
      setState(new NotedEuros(state().euros() + euros, "used"));
      return Future.succeededFuture(state().euros());
    }

    @Override
    public Future<Long> booked(int key) {
      return lines.get(key).map(NotedEuros::euros);
    }
  }

  @StateVersion(2)
  class SecondSavings extends Actor<Cents> implements Savings, Downgrade<Cents> {
    private final Entries<Integer, Cents> lines = entries("lines", Integer.class, Cents.class)
        .upgradeWith((version, line) -> inCents((Map<?, ?>) line)).downgradeWith((version, line) -> inEuros(line));
    private final Entries<String, Integer> marks = entries("marks", String.class, Integer.class);

    private static Cents inCents(Map<?, ?> parts) {
      return new Cents(100 * unless(NO_UPGRADE, ((Number) parts.get("euros")).longValue()));
    }

    private static Euros inEuros(Cents amount) {
      return new Euros(unless(NO_DOWNGRADE, amount.cents() / 100));
    }

    private static long unless(int refused, long euros) {
      if (euros == refused) {
        throw new IllegalStateException("an odd amount");
      }
      return euros;
    }

    @Override
    protected Cents initial() {
      return new Cents(0);
    }

    @Override
    protected Cents upgrade(long version, Map<String, Object> parts) {
      return inCents(parts);
    }

    @Override
    public Object downgrade(long version, Cents state) {
      return inEuros(state);
    }

    @Override
    public Future<Long> book(int firstKey, int keys, long euros) {
      IntStream.range(firstKey, firstKey + keys).forEach(key -> lines.put(key, new Cents(100 * euros)));
      marks.put("latest", firstKey);
      setState(new Cents(state().cents() + 100 * euros));
      return Future.succeededFuture(state().cents() / 100);
    }

    @Override
    public Future<Long> booked(int key) {
      return lines.get(key).map(line -> line.cents() / 100);
    }
  }

  /** Its downgrade forgets to divide. */
  @StateVersion(2)
  final class ForgetfulSavings extends SecondSavings {
    @Override
    public Object downgrade(long version, Cents state) {
      return new Euros(state.cents());
    }
  }

  @StateVersion(3)
  final class ThirdSavings extends SecondSavings {
  }
}
