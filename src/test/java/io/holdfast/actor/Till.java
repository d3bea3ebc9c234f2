package io.holdfast.actor;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** An actor that takes payments. Each result shows how often it has been paid. */
@SharedType("till")
public interface Till {
  /** Returns the new total. Throws if that would be negative. */
  Future<Long> pay(long cents, @Default("\"EUR\"") String currency);

  /** Pays when the test completes the promise in {@link TillActor#GATES}. */
  Future<Long> payLater(long cents);

  /** Pays a cent, and returns the text so many times. */
  Future<String> print(String text, int times);

  @Operation(reads = true)
  Future<Long> total();

  /** Deletes the actor, and returns its total. */
  Future<Long> close();

  /** Its code. */
  final class TillActor extends Actor<TillActor.State> implements Till {
    static final Queue<Promise<Void>> GATES = new ConcurrentLinkedQueue<>();

    /** What it stores. */
    public record State(long total) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Long> pay(long cents, String currency) {
      if (state().total() + cents < 0) {
        throw new IllegalStateException("the till has only " + state().total());
      }
      setState(new State(state().total() + cents));
      return total();
    }

    @Override
    public Future<Long> payLater(long cents) {
      return Future.<Void>future(GATES::add).compose(open -> pay(cents, "EUR"));
    }

    @Override
    public Future<String> print(String text, int times) {
      return pay(1, "EUR").map(text.repeat(times));
    }

    @Override
    public Future<Long> total() {
      return Future.succeededFuture(state().total());
    }

    @Override
    public Future<Long> close() {
      Future<Long> total = total();
      delete();
      return total;
    }
  }
}
