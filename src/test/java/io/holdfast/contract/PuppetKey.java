package io.holdfast.contract;

import static io.holdfast.contract.PuppetActor.list;
import static io.holdfast.contract.PuppetActor.padded;

import io.holdfast.actor.Entries;
import io.holdfast.actor.Self;
import io.holdfast.contract.PuppetActor.Action;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.SharedVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** The puppet as a plain class with an object for each key. Its twin is {@link PuppetActor}. */
public final class PuppetKey implements Puppet.Second {
  private final Self<PuppetKey> self;
  private final Entries<Long, Object> numbers;
  private final Entries<String, Object> texts;
  private List<Object> notes = new ArrayList<>();

  private PuppetKey(Self<PuppetKey> self) {
    this.self = self;
    numbers = self.entries("numbers", Long.class, Object.class);
    texts = self.entries("texts", String.class, Object.class);
  }

  /** The types {@code puppet} and {@code limited}. Only version 2 shares the method {@code added}. */
  static List<SharedVerticle> deployments(int version, PuppetTasks tasks) {
    SharedVerticle first = of("puppet", "run", "look").withTasks(PuppetTasks.Work.class, tasks::begin, 2);
    SharedVerticle second = of("puppet").withTasks(PuppetTasks.Deployed.Work.class, tasks::begin, 2);
    return List.of(version == 1 ? first : second, of("limited").timeLimit(Duration.ofMillis(200)));
  }

  private static SharedVerticle of(String name, String... exposed) {
    return SharedVerticle.perKey(name, PuppetKey.class, (key, self) -> new PuppetKey(self), exposed).reading("look");
  }

  @Override
  public Future<Object> run(List<Object> actions) {
    Future<Object> last = Future.succeededFuture();
    for (Object action : actions) {
      last = last.compose(before -> perform(new Action(list(action))).map(result -> result));
    }
    return last;
  }

  @Override
  public Future<Object> look(List<Object> actions) {
    return run(actions);
  }

  @Override
  public Future<Object> hidden(List<Object> actions) {
    return run(actions);
  }

  @Override
  public Future<Object> added(List<Object> actions) {
    return run(actions);
  }

  @Override
  public Future<Object> then(Object result, List<Object> actions) {
    notes.add(PuppetActor.noteOf(result));
    return run(actions);
  }

  @Override
  public Future<Object> orElse(HoldfastException error, List<Object> actions) {
    notes.add("or_else " + PuppetActor.shown(error));
    return run(actions);
  }

  private Future<?> perform(Action action) {
    return switch (action.text(0)) {
      case "return" -> Future.succeededFuture(action.value(1));
      case "notes" -> Future.succeededFuture(notes);
      case "key" -> Future.succeededFuture(self.key());
      case "reminder" -> Future.succeededFuture(self.reminder(action.text(1))
          .map(time -> Duration.between(self.now(), time).toMillis()).orElse(null));
      case "repeat" -> run(LongStream.range(0, action.number(1)).mapToObj(action::repeated).toList());
      case "stall" -> Promise.promise().future();
      case "get" -> entriesOf(action).get(action.value(2));
      case "size" -> entriesOf(action).size();
      case "append" -> entriesOf(action).get(action.value(2)).map(found -> list(found).add(action.value(3))).mapEmpty();
      case "keys", "values" -> action.read(entriesOf(action));
      default -> {
        performAtOnce(action);
        yield Future.succeededFuture();
      }
    };
  }

  private void performAtOnce(Action action) {
    switch (action.text(0)) {
      case "note" -> notes.add(action.value(1));
      case "set" -> notes = new ArrayList<>(List.of(action.value(1)));
      case "delete" -> self.delete();
      case "fail" -> throw new IllegalStateException("a bug");
      case "fail_until" -> requireNote(action, new IllegalStateException("a bug"));
      case "refuse_until" -> requireNote(action, new NumberFormatException("refused"));
      case "wait_until" -> requireNote(action, new Unavailable("not yet"));
      case "padding" -> { }
      case "send" -> send(action);
      case "request" -> action.plan(action.isToActor()
          ? self.request(action.target(), Puppet.keyOf(action.text(1)), action.request(), action.actions(2))
          : self.request(action.objectCall(), Object.class));
      case "task" -> action.plan(self.task(PuppetTasks.Work.class, PuppetTasks.Work::run, padded(action.value(2))));
      case "cancel_task" -> self.cancelTask(action.text(1));
      case "remind" ->
          self.remind(action.text(1), Duration.ofMillis(action.number(2)), action.operation(), action.actions(3));
      case "remind_every" ->
          self.remindEvery(action.text(1), Duration.ofMillis(action.number(2)), action.operation(), action.actions(3));
      case "cancel_reminder" -> self.cancelReminder(action.text(1));
      case "put" -> entriesOf(action).put(action.value(2), action.value(3));
      case "remove" -> entriesOf(action).remove(action.value(2));
      case "clear" -> entriesOf(action).clear();
      default -> throw new IllegalArgumentException("keys have no action " + action.text(0));
    }
  }

  private void requireNote(Action action, RuntimeException otherwise) {
    if (!notes.contains(action.value(1))) {
      throw otherwise;
    }
  }

  private void send(Action action) {
    if (action.isToActor()) {
      self.send(action.target(), Puppet.keyOf(action.text(1)), action.operation(), action.actions(2));
    } else {
      self.send(action.objectCall());
    }
  }

  @SuppressWarnings("unchecked") // a case gives keys of the right type
  private Entries<Object, Object> entriesOf(Action action) {
    return (Entries<Object, Object>) Map.<String, Object>of("numbers", numbers, "texts", texts).get(action.text(1));
  }
}
