package io.holdfast.cli;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** An actor that does what it is told, through a right operation or a faulty one. */
@SharedType("locker")
public interface Locker {
  /** Takes steps such as {@code city Bern, read}, and returns the count of readings. */
  Future<Long> good(String steps);

  Future<Long> bad(String steps);

  @Internal
  Future<Void> due(String steps);

  @Internal
  Future<Void> charged(long cents);

  interface Till {
    long charge(String locker);
  }

  record Site(String city, long readings, long fee, String status) {
  }

  class LockerActor extends Actor<Site> implements Locker {
    static volatile boolean isBuggy;

    private final Entries<Long, String> log = entries("log", Long.class, String.class);

    @Override
    protected Site initial() {
      return new Site("", 0, 0, "");
    }

    @Override
    public Future<Long> good(String steps) {
      Stream.of(steps.split(", ")).forEach(step -> take((step + "   ").split(" ", -1), state()));
      return Future.succeededFuture(state().readings());
    }

    /** The steps of a reminder are written with + and = in place of commas and spaces. */
    private void take(String[] step, Site now) {
      String later = step[3].replace("+", ", ").replace('=', ' ');
      switch (step[0]) {
        case "city" -> setState(new Site(step[1], now.readings(), now.fee(), now.status()));
        case "fee" -> setState(new Site(now.city(), now.readings(), Long.parseLong(step[1]), now.status()));
        case "status" -> setState(new Site(now.city(), now.readings(), now.fee(), step[1]));
        case "read" -> {
          log.put(now.readings(), "reading");
          setState(new Site(now.city(), now.readings() + 1, now.fee(), now.status()));
        }
        case "wipe" -> log.clear();
        case "remind" -> remind(step[1], Duration.ofMillis(Long.parseLong(step[2])), Locker::due, later);
        case "every" ->
            remindEvery(step[1], Duration.ofMillis(Long.parseLong(step[2])), Locker::due, later);
        case "cancel" -> cancelReminder(step[1]);
        case "delete" -> delete();
        case "charge" -> task(Till.class, Till::charge, key()).then(Locker::charged);
        case "tell" -> send(Locker.class, step[1], Locker::good, "trip, read");
        case "refuse" -> throw new IllegalStateException("refused");
        case "trip" -> Objects.requireNonNull(isBuggy ? null : now);
        default -> { }
      }
    }

    @Override
    public Future<Long> bad(String steps) {
      return good(steps);
    }

    @Override
    public Future<Void> due(String steps) {
      return good(steps).mapEmpty();
    }

    @Override
    public Future<Void> charged(long cents) {
      return due("status paid" + cents);
    }
  }

  /** Its fee is in cents. */
  @StateVersion(2)
  final class LockerInCents extends LockerActor {
    @Override
    protected Site upgrade(long version, Map<String, Object> old) {
      return new Site((String) old.get("city"), (Long) old.get("readings"), 100 * (Long) old.get("fee"),
          (String) old.get("status"));
    }
  }
}
