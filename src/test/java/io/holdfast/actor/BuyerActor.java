package io.holdfast.actor;

import io.holdfast.actor.MethodRef.Call0;
import io.holdfast.actor.MethodRef.Call1;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.ObjectCall;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** An actor that does what a test has put into its queue of steps. */
public class BuyerActor extends Actor<BuyerActor.State> implements Buyer {
  record State(List<String> notes) {
  }

  private final Queue<Consumer<BuyerActor>> steps;

  public BuyerActor(Queue<Consumer<BuyerActor>> steps) {
    this.steps = steps;
  }

  @Override
  protected State initial() {
    return new State(new ArrayList<>());
  }

  public PlannedTask bank(Call0<Bank> method) {
    return plan(Bank.class, method);
  }

  public PlannedTask bank(Call1<Bank, String> method, String argument) {
    return task(Bank.class, method, argument);
  }

  public <T> PlannedTask plan(Class<T> type, Call0<T> method) {
    return task(type, method);
  }

  public PlannedRequest<String> textOf(ObjectCall call) {
    return request(call, String.class);
  }

  public Future<Void> note(Object what) {
    state().notes().add(String.valueOf(what));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> run() {
    steps.remove().accept(this);
    return Future.succeededFuture();
  }

  @Override
  public Future<List<String>> notes() {
    return Future.succeededFuture(state().notes());
  }

  @Override
  public Future<Integer> twice(int number) {
    return number < 0 ? Future.failedFuture(new IllegalStateException("negative"))
        : note("twice " + number).map(2 * number);
  }

  @Override
  public Future<Void> got(int number) {
    return note(number);
  }

  @Override
  public Future<Void> gotFor(long number, String tag) {
    return note(tag + " " + number);
  }

  @Override
  public Future<Void> gotText(String text) {
    return note(text.length());
  }

  @Override
  public Future<Void> gotTexts(List<String> texts) {
    return note(texts);
  }

  @Override
  public Future<Void> charged(Receipt receipt) {
    return note(receipt);
  }

  @Override
  public Future<Void> done() {
    return note("done");
  }

  @Override
  public Future<Void> failed(HoldfastException error) {
    return note(error);
  }

  @Override
  public Future<Void> cancel(String text) {
    send(ObjectCall.of("log", "put", text.length()));
    return Future.succeededFuture();
  }
}
