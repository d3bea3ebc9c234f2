package io.holdfast.object.transaction;

import io.holdfast.actor.Entries;
import io.holdfast.actor.Self;
import io.holdfast.client.SharedObjects;
import io.holdfast.model.ObjectCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** An account that runs small scripts, as a key or as a durable object. */
public class Account {
  /**
   * What the test gives all accounts.
   *
   * @param gates gives the Future that a step of this name waits for
   */
  public record World(SharedObjects objects, Function<String, Future<?>> gates) {
  }

  /** @param inner the steps of a further call */
  public record Step(String what, String target, long amount, List<Step> inner) {
  }

  private final transient World world;
  private final transient Self<Account> self; // null in a durable object
  private final transient Entries<Long, String> lines;
  private final List<Consumer<String>> listeners = new ArrayList<>();
  private long cents;

  Account(World world, Self<Account> self) {
    this.world = world;
    this.self = self;
    lines = self == null ? null : self.entries("lines", Long.class, String.class);
  }

  /** A blocking view. */
  public interface Blocking {
    void run(List<Step> steps);
  }

  public void listen(Consumer<String> listener) {
    listeners.add(listener);
  }

  public void unlisten(Consumer<String> listener) {
    listeners.remove(listener);
  }

  public long cents() {
    return cents;
  }

  public Future<List<String>> lines() {
    return lines.ascending(10_000).map(all -> all.stream().map(Map.Entry::getValue).toList());
  }

  public Future<Long> sum(List<String> accounts) {
    List<Future<Value>> all = accounts.stream().map(name -> world.objects.call(name, "cents")).toList();
    return Future.all(all).map(done -> all.stream().mapToLong(one -> Long.parseLong(one.result().toString())).sum());
  }

  public Future<Void> look(List<Step> steps) {
    return run(steps);
  }

  public Future<Void> run(List<Step> steps) {
    Future<?> done = Future.succeededFuture();
    for (Step step : steps) {
      done = done.compose(before -> take(step));
    }
    return done.mapEmpty();
  }

  private Future<?> take(Step step) {
    switch (step.what) {
      case "add" -> cents += step.amount;
      case "fail" -> throw new IllegalStateException("declined");
      case "call" -> {
        return call(step);
      }
      case "try" -> {
        return call(step).otherwiseEmpty();
      }
      case "block" -> world.objects.existing(Blocking.class, step.target).run(step.inner);
      case "tell" -> listeners.forEach(listener -> listener.accept(step.target));
      case "batch" -> {
        return world.objects.together(calls -> calls.of(world.objects.counter(step.target)).add(step.amount));
      }
      case "start" -> call(step);
      case "all" -> {
        List<Future<?>> all = new ArrayList<>();
        step.inner.forEach(each -> all.add(take(each)));
        return Future.all(all);
      }
      case "gate" -> {
        return Future.fromCompletionStage(world.gates.apply(step.target).toCompletionStage(), Vertx.currentContext());
      }
      case "line" -> {
        return lines.size().onSuccess(size -> lines.put(size, step.target));
      }
      case "large" -> lines.put(0L, "x".repeat((int) step.amount));
      case "send" -> self.send(ObjectCall.of(step.target, "add", step.amount));
      case "remind" -> self.remind(step.target, Duration.ZERO, Account::reminded, step.amount);
      case "delete" -> self.delete();
      case "count" -> {
        return world.objects.counter(step.target).add(step.amount);
      }
      case "put" -> {
        return world.objects.queue(step.target, Long.class).put(step.amount);
      }
      case "get" -> {
        return world.objects.queue(step.target, Long.class).get().onSuccess(item -> cents += item);
      }
      default -> {
        return world.objects.call(step.target, step.what);
      }
    }
    return Future.succeededFuture();
  }

  private Future<?> call(Step step) {
    return world.objects.call(step.target, "run", step.inner);
  }

  void reminded(long amount) {
    cents += amount;
  }
}
