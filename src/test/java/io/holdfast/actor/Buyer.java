package io.holdfast.actor;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Internal;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import java.util.List;

/** The interface of {@link BuyerActor}. Each continuation notes what it has got. */
@SharedType("buyer")
public interface Buyer {
  record Receipt(String id, List<Integer> seats) {
  }

  /** Tasks. */
  interface Bank {
    Future<Receipt> charge(String order);

    int count(String text);

    void ring();
  }

  /** Runs the next step of its test. */
  Future<Void> run();

  Future<List<String>> notes();

  Future<Integer> twice(int number);

  @Internal
  Future<Void> got(int number);

  @Internal
  Future<Void> gotFor(long number, String tag);

  @Internal
  Future<Void> gotText(String text);

  @Internal
  Future<Void> gotTexts(List<String> texts);

  @Internal
  Future<Void> charged(Receipt receipt);

  @Internal
  Future<Void> done();

  @Internal
  Future<Void> failed(HoldfastException error);

  /** Every object has an operation of this name, too. */
  @Internal
  Future<Void> cancel(String text);
}
