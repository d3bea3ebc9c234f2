package io.holdfast.drill;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Entries;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

/** The lockers of {@code docs/history.md}. {@code lockers.py} has the same in Python, as the type {@code box}. */
@SharedType("locker")
public interface ParcelLocker {
  Future<Void> move(String city);

  /** Has the card charged once, after so long. The ledger is a file. */
  Future<Void> subscribe(int seconds, String ledger);

  /** Returns how many readings it has. */
  Future<Integer> report();

  @Internal
  Future<Void> bill(String ledger);

  @Internal
  Future<Void> charged();

  @SharedType("box")
  interface InPython extends ParcelLocker {
  }

  interface Cards {
    void charge(String ledger, String line);
  }

  record Standing(String city, int readings, int bills, int charges) {
  }

  /** A repeated attempt writes the same line, as it would give a bank the same key. */
  final class CardsInFile implements Cards {
    @Override
    public void charge(String ledger, String line) {
      try {
        Files.writeString(Path.of(ledger), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  class RightLocker extends Actor<Standing> implements ParcelLocker {
    private final Entries<Integer, String> log = entries("log", Integer.class, String.class);

    @Override
    protected Standing initial() {
      return new Standing("", 0, 0, 0);
    }

    private Future<Void> add(String city, int readings, int bills, int charges) {
      setState(new Standing(city, state().readings() + readings, state().bills() + bills, state().charges() + charges));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> move(String city) {
      return add(city, 0, 0, 0);
    }

    @Override
    public Future<Void> subscribe(int seconds, String ledger) {
      remind("bill", Duration.ofSeconds(seconds), ParcelLocker::bill, ledger);
      return Future.succeededFuture();
    }

    @Override
    public Future<Integer> report() {
      log.put(state().readings(), "reading");
      return add(state().city(), 1, 0, 0).map(state().readings());
    }

    @Override
    public Future<Void> bill(String ledger) {
      String line = "locker/" + key() + " " + UUID.randomUUID() + "\n";
      task(Cards.class, Cards::charge, ledger, line).then(ParcelLocker::charged);
      return add(state().city(), 0, 1, 0);
    }

    @Override
    public Future<Void> charged() {
      return add(state().city(), 0, 0, 1);
    }
  }

  /** As {@link Repair#FAULT}. */
  final class FaultyLocker extends RightLocker {
    @Override
    public Future<Integer> report() {
      Future<Integer> readings = super.report();
      Objects.requireNonNull(key().equals("3") ? null : readings);
      move(state().city().substring(0, 2));
      cancelReminder("bill");
      if (Integer.parseInt(key()) < 3) {
        delete();
      }
      return readings;
    }
  }
}
