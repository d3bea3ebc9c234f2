package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.Formerly;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/** Versions of one class for {@link PreflightCommandTest}. The first uses only what version 0.4 has. */
public final class PreflightOrders {
  private PreflightOrders() {
  }

  public record Seat(long row, long column) {
  }

  public record Placed(long total, Set<Seat> seats) {
  }

  /** A blocking method would get a thread of its own, which a simulation cannot have. */
  public interface Bank {
    Future<String> charge(long total);
  }

  public static class ClosedBank implements Bank {
    @Override
    public Future<String> charge(long total) {
      throw new IllegalStateException("closed");
    }
  }

  @SharedType("order")
  public interface First {
    Future<Void> place(long total, int lines);

    Future<Void> pay();

    @Internal(false)
    Future<Void> charged(String receipt);

    Future<Void> move(String from, String to);

    Future<Void> expire();
  }

  public static class FirstActor extends Actor<Placed> implements First {
    private final Entries<Long, String> notes = entries("notes", Long.class, String.class);

    @Override
    protected Placed initial() {
      return new Placed(0, Set.of());
    }

    @Override
    public Future<Void> place(long total, int lines) {
      setState(new Placed(total, Set.of(new Seat(1, 2))));
      LongStream.range(0, lines).forEach(line -> notes.put(line, "tea"));
      remind("expiry", Duration.ofDays(1), First::expire);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> pay() {
      task(Bank.class, Bank::charge, 7L).pauses(Duration.ofDays(1), Duration.ofDays(1))
          .then(First::charged);
      send(ObjectCall.of("order/" + key(), "move", "here", "there")); // so it has no names
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> charged(String receipt) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> move(String from, String to) {
      return Future.failedFuture("sold out");
    }

    @Override
    public Future<Void> expire() {
      return Future.succeededFuture();
    }
  }

  /** Its upgrade fails for every total but 1, each time with another text. */
  @StateVersion(2)
  public static class UpgradingActor extends FirstActor {
    @Override
    protected Placed upgrade(long version, Map<String, Object> parts) {
      if (!parts.get("total").equals(1L)) {
        throw new IllegalStateException("no rate for x" + parts.get("total"));
      }
      return initial();
    }
  }

  public record Renamed(@Formerly("total") long sum, Set<Seat> seats) {
  }

  public static class RenamingActor extends Actor<Renamed> implements First {
    private final Entries<Long, String> notes = entries("notes", Long.class, String.class);

    @Override
    protected Renamed initial() {
      return new Renamed(0, Set.of());
    }

    @Override
    public Future<Void> place(long total, int lines) {
      setState(new Renamed(total, Set.of()));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> pay() {
      return notes.size().mapEmpty();
    }

    @Override
    public Future<Void> charged(String receipt) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> move(String from, String to) {
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> expire() {
      return Future.succeededFuture();
    }
  }

  @ChangesTo("order-changes")
  public static class FeedingRenamingActor extends RenamingActor {
  }

  public record TurnedSeat(long column, long row) {
  }

  public record Turned(long total, Set<TurnedSeat> seats) {
  }

  @SharedType("order")
  public interface Careless {
    @Internal(false)
    Future<Void> charged(long receipt);

    Future<Void> move(String to, String from);
  }

  public static class CarelessActor extends Actor<Turned> implements Careless {
    CarelessActor(Vertx needed) {
      Objects.requireNonNull(needed);
    }

    @Override
    protected Turned initial() {
      throw new AssertionError("preflight makes no actor");
    }

    @Override
    public Future<Void> charged(long receipt) {
      throw new AssertionError("preflight runs no operation");
    }

    @Override
    public Future<Void> move(String to, String from) {
      throw new AssertionError("preflight runs no operation");
    }
  }

  static Actors careless(Vertx vertx) {
    return Actors.of(CarelessActor.class, () -> new CarelessActor(vertx)).withTasks(Bank.class, new ClosedBank());
  }
}
