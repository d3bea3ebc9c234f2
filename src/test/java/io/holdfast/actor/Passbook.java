package io.holdfast.actor;

import io.holdfast.model.ChangesTo;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** An account with lines, which changes in each way that a history tells apart. */
@SharedType("account")
@ChangesTo("account-changes")
public interface Passbook {
  Future<Long> deposit(long amount);

  /** Takes the monthly fee. */
  Future<Long> chargeFee();

  /** Puts so many lines with this text, or removes them if it is empty. */
  Future<Void> write(int first, int count, String text, boolean clearsFirst);

  /** Has a message, a request, a task and a reminder change accounts. */
  Future<Void> stir(String other);

  Future<Void> tag(String tag);

  Future<Void> close();

  @Operation(reads = true)
  Future<Long> balance();

  @Operation(reads = true)
  Future<Map<Integer, String>> lines();

  @Operation(reads = true)
  Future<Boolean> hasSortedTags();

  @Internal
  Future<Void> noted();

  /** The tasks of an account. */
  interface Clerk {
    void file();
  }

  record Booked(long balance, Map<String, Integer> tags) {
  }

  class PassbookActor extends Actor<Booked> implements Passbook {
    protected final Entries<Integer, String> lines = entries("lines", Integer.class, String.class);

    @Override
    protected Booked initial() {
      return new Booked(0, new TreeMap<>());
    }

    @Override
    public Future<Long> deposit(long amount) {
      setState(new Booked(state().balance() + amount, state().tags()));
      return balance();
    }

    @Override
    public Future<Long> chargeFee() {
      return deposit(-1);
    }

    @Override
    public Future<Void> write(int first, int count, String text, boolean clearsFirst) {
      if (clearsFirst) {
        lines.clear();
      }
      for (int key = first; key < first + count; key++) {
        if (text.isEmpty()) {
          lines.remove(key);
        } else {
          lines.put(key, text);
        }
      }
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> stir(String other) {
      request(Passbook.class, other, Passbook::chargeFee).then(Passbook::noted);
      task(Clerk.class, Clerk::file).then(Passbook::noted);
      remind("soon", Duration.ofMillis(1), Passbook::noted);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> tag(String tag) {
      state().tags().put(tag, 1);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> noted() {
      return deposit(1).mapEmpty();
    }

    @Override
    public Future<Void> close() {
      delete();
      return Future.succeededFuture();
    }

    @Override
    public Future<Long> balance() {
      return Future.succeededFuture(state().balance());
    }

    @Override
    public Future<Map<Integer, String>> lines() {
      return lines.getAll(IntStream.range(0, 100).boxed().toList());
    }

    @Override
    public Future<Boolean> hasSortedTags() {
      return Future.succeededFuture(state().tags() instanceof TreeMap);
    }
  }

  /** A faulty deployment: its fee takes all the money, and the lines with it. */
  final class FaultyPassbook extends PassbookActor {
    @Override
    public Future<Long> chargeFee() {
      lines.clear();
      if (key().endsWith("0")) {
        return close().map(0L);
      }
      return deposit(-state().balance());
    }
  }
}
