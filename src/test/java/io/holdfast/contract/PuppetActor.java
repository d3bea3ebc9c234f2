package io.holdfast.contract;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.actor.EntryRange;
import io.holdfast.actor.MethodRef;
import io.holdfast.actor.PlannedRequest;
import io.holdfast.actor.PlannedTask;
import io.holdfast.actor.Refusals;
import io.holdfast.actor.TimeLimit;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Does what its arguments say; see {@code clients/contract/actors/README.md}. Its twin is {@code puppets.py}. */
abstract class PuppetActor extends Actor<PuppetActor.State> {
  private static final int LONGEST_NOTED_RESULT = 1_000;

  record State(List<Object> notes) {
  }

  final Entries<Long, Object> numbers = entries("numbers", Long.class, Object.class);
  private final Entries<String, Object> texts = entries("texts", String.class, Object.class);

  /** All classes, with this version of the type {@code puppet}. */
  static Actors classes(int version, PuppetTasks tasks) {
    Actors all = Actors.of(HandlerActor.class, FeederActor.class, LimitedActor.class)
        .and(version == 1 ? FirstActor.class : SecondActor.class);
    return version == 1 ? all.withTasks(PuppetTasks.Work.class, tasks::begin, 2)
        : all.withTasks(PuppetTasks.Deployed.Work.class, tasks::begin, 2);
  }

  @Override
  protected State initial() {
    return new State(new ArrayList<>());
  }

  public Future<Object> run(List<Object> actions) {
    Future<Object> last = Future.succeededFuture();
    for (Object action : actions) {
      last = last.compose(before -> perform(new Action(list(action))).map(result -> result));
    }
    return last;
  }

  public Future<Object> look(List<Object> actions) {
    return run(actions);
  }

  public Future<Object> hidden(List<Object> actions) {
    return run(actions);
  }

  public Future<Object> then(Object result, List<Object> actions) {
    state().notes().add(noteOf(result));
    return run(actions);
  }

  public Future<Object> orElse(HoldfastException error, List<Object> actions) {
    state().notes().add("or_else " + shown(error));
    return run(actions);
  }

  private Future<?> perform(Action action) {
    return switch (action.text(0)) {
      case "return" -> Future.succeededFuture(action.value(1));
      case "notes" -> Future.succeededFuture(state().notes());
      case "key" -> Future.succeededFuture(key());
      case "reminder" -> Future.succeededFuture(reminder(action.text(1))
          .map(time -> Duration.between(now(), time).toMillis()).orElse(null));
      case "repeat" -> run(LongStream.range(0, action.number(1)).mapToObj(action::repeated).toList());
      case "stall" -> Promise.promise().future();
      case "ask" -> action.isToActor()
          ? ask(Puppet.typeOf(action.text(1)), Puppet.keyOf(action.text(1)), other -> action.call(other, 2))
          : ask(action.objectCall()).map(JavaValues::toJava);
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
      case "note" -> state().notes().add(action.value(1));
      case "note_time" -> state().notes().add(now().toEpochMilli() % Duration.ofDays(1).toMillis());
      case "set" -> setState(new State(new ArrayList<>(List.of(action.value(1)))));
      case "delete" -> delete();
      case "fail" -> throw new IllegalStateException("a bug");
      case "fail_until" -> requireNote(action, new IllegalStateException("a bug"));
      case "refuse_until" -> requireNote(action, new NumberFormatException("refused"));
      case "wait_until" -> requireNote(action, new Unavailable("not yet"));
      case "padding" -> { }
      case "send" -> send(action);
      case "request" -> request(action);
      case "task" -> action.plan(task(PuppetTasks.Work.class, PuppetTasks.Work::run, padded(action.value(2))));
      case "cancel_task" -> cancelTask(action.text(1));
      case "remind" ->
          remind(action.text(1), Duration.ofMillis(action.number(2)), action.operation(), action.actions(3));
      case "remind_every" ->
          remindEvery(action.text(1), Duration.ofMillis(action.number(2)), action.operation(), action.actions(3));
      case "cancel_reminder" -> cancelReminder(action.text(1));
      case "put" -> entriesOf(action).put(action.value(2), action.value(3));
      case "remove" -> entriesOf(action).remove(action.value(2));
      case "clear" -> entriesOf(action).clear();
      default -> throw new IllegalArgumentException("the cases have no action " + action.text(0));
    }
  }

  private void requireNote(Action action, RuntimeException otherwise) {
    if (!state().notes().contains(action.value(1))) {
      throw otherwise;
    }
  }

  private void send(Action action) {
    if (action.isToActor()) {
      send(action.target(), Puppet.keyOf(action.text(1)), action.operation(), action.actions(2));
    } else {
      send(action.objectCall());
    }
  }

  private void request(Action action) {
    action.plan(action.isToActor()
        ? request(action.target(), Puppet.keyOf(action.text(1)), action.request(), action.actions(2))
        : request(action.objectCall(), Object.class));
  }

  @SuppressWarnings("unchecked") // a case gives keys of the right type
  private Entries<Object, Object> entriesOf(Action action) {
    return (Entries<Object, Object>) Map.<String, Object>of("numbers", numbers, "texts", texts).get(action.text(1));
  }

  /** A verb, its arguments, and perhaps a map of options. */
  record Action(List<Object> parts) {
    Object value(int index) {
      return expanded(parts.get(index));
    }

    String text(int index) {
      return String.valueOf(value(index));
    }

    long number(int index) {
      return (Long) value(index);
    }

    Map<?, ?> options() {
      return parts.get(parts.size() - 1) instanceof Map<?, ?> options ? options : Map.of();
    }

    Object option(String name, Object otherwise) {
      return options().containsKey(name) ? expanded(options().get(name)) : otherwise;
    }

    Object repeated(long round) {
      return list(parts.get(2)).stream().map(part -> "#".equals(part) ? (Object) round : part).toList();
    }

    boolean isToActor() {
      return parts.get(2) instanceof List;
    }

    ObjectCall objectCall() {
      return ObjectCall.of(text(1), text(2), list(parts.get(3)).stream().map(PuppetActor::expanded).toArray());
    }

    Future<Object> call(Puppet proxy, int indexOfActions) {
      return Puppet.call(proxy, (String) option("op", "run"), actions(indexOfActions));
    }

    List<Object> actions(int index) {
      return padded(parts.get(index));
    }

    void plan(PlannedRequest<Object> request) {
      List<Object> then = list(option("then", null));
      List<Object> orElse = list(option("or_else", null));
      if (then != null) {
        request.then(Puppet::then, padded(then));
      }
      if (orElse != null) {
        request.orElse(Puppet::orElse, padded(orElse));
      }
    }

    void plan(PlannedTask task) {
      Duration brief = Duration.ofMillis(10);
      switch (text(1)) {
        case "quick" -> task.timeout(Duration.ofHours(1)).attempts(3).pauses(brief, brief);
        case "hasty" -> task.timeout(Duration.ofMillis(100)).attempts(2).pauses(brief, brief);
        case "slow" -> task.timeout(Duration.ofSeconds(100)).attempts(5)
            .pauses(Duration.ofSeconds(80), Duration.ofSeconds(320));
        case "usual" -> { }
        default -> throw new IllegalArgumentException("the cases have no task " + text(1));
      }
      List<Object> then = list(option("then", null));
      List<Object> orElse = list(option("or_else", null));
      if (then != null) {
        task.then(Puppet::then, padded(then));
      }
      if (orElse != null) {
        task.orElse(Puppet::orElse, padded(orElse));
      }
      if (option("name", null) instanceof String name) {
        task.named(name);
      }
    }

    /** The keys or the values of a range, as the verb says. */
    Future<List<Object>> read(Entries<Object, Object> entries) {
      EntryRange<Object, Object> range = entries;
      for (Map.Entry<?, ?> bound : options().entrySet()) {
        range = switch ((String) bound.getKey()) {
          case "start" -> range.from(bound.getValue());
          case "after" -> range.after(bound.getValue());
          case "through" -> range.through(bound.getValue());
          case "before" -> range.before(bound.getValue());
          case "prefix" -> range.startingWith((String) bound.getValue());
          default -> range;
        };
      }
      int limit = ((Number) option("limit", 10_000)).intValue();
      return (option("reverse", false).equals(true) ? range.descending(limit) : range.ascending(limit))
          .map(found -> found.stream().map(each -> text(0).equals("keys") ? each.getKey() : each.getValue()).toList());
    }

    @SuppressWarnings("unchecked") // the host checks that the type has the operation
    Class<Puppet.Second> target() {
      return (Class<Puppet.Second>) Puppet.typeOf(text(1));
    }

    MethodRef.Call1<Puppet.Second, List<Object>> operation() {
      return Map.<Object, MethodRef.Call1<Puppet.Second, List<Object>>>of("run", Puppet::run, "look", Puppet::look,
          "hidden", Puppet::hidden, "added", Puppet.Second::added).get(option("op", "run"));
    }

    MethodRef.Request1<Puppet.Second, List<Object>, Object> request() {
      return Map.<Object, MethodRef.Request1<Puppet.Second, List<Object>, Object>>of("run", Puppet::run,
          "look", Puppet::look, "hidden", Puppet::hidden, "added", Puppet.Second::added).get(option("op", "run"));
    }
  }

  /** Large values are made here, so that the call which asks for them stays small. */
  static Object expanded(Object value) {
    if (value instanceof Map<?, ?> map && map.get("length") instanceof Long length) {
      Object text = (map.get("of") instanceof String letter ? letter : "x").repeat(length.intValue());
      return Stream.iterate(text, inner -> new ArrayList<>(List.of(inner)))
          .skip(map.get("depth") instanceof Long depth ? depth : 0).findFirst().orElseThrow();
    }
    return value;
  }

  static List<Object> padded(Object actions) {
    return list(actions).stream().map(each -> list(each).get(0).equals("padding")
        ? List.of("padding", "x".repeat(((Long) list(each).get(1)).intValue())) : each).toList();
  }

  @SuppressWarnings("unchecked") // JSON has no other lists
  static List<Object> list(Object json) {
    return (List<Object>) json;
  }

  static String noteOf(Object result) {
    return "then " + (result instanceof String text && text.length() > LONGEST_NOTED_RESULT
        ? text.length() + " characters" : result);
  }

  static String shown(HoldfastException error) {
    return error.code().label() + ": " + error.getMessage();
  }

  static final class FirstActor extends PuppetActor implements Puppet {
  }

  @StateVersion(2)
  static final class SecondActor extends PuppetActor implements Puppet.Second {
    SecondActor() {
      numbers.upgradeWith((version, old) -> old + " of version " + version);
    }

    @Override
    protected State upgrade(long version, Map<String, Object> parts) {
      List<Object> notes = new ArrayList<>(list(parts.get("notes")));
      if (notes.contains("break upgrade")) {
        throw new IllegalStateException("upgrade has a bug");
      }
      notes.add("upgraded from " + version);
      return new State(notes);
    }

    @Override
    public Future<Object> added(List<Object> actions) {
      return run(actions);
    }
  }

  @Refusals(IllegalArgumentException.class)
  abstract static class Handling extends PuppetActor {
    @Override
    protected void refused(ObjectCall call, HoldfastException error) {
      state().notes().add("refused " + call.object() + "." + call.op() + " " + shown(error));
      if (state().notes().get(0) instanceof List<?> actions) {
        actions.forEach(action -> super.performAtOnce(new Action(list(action))));
      }
    }
  }

  static final class HandlerActor extends Handling implements Puppet.Handler {
  }

  @ChangesTo("changes")
  @Refusals(ArithmeticException.class)
  static final class FeederActor extends Handling implements Puppet.Feeder {
  }

  @TimeLimit(value = 200, unit = TimeUnit.MILLISECONDS)
  static final class LimitedActor extends PuppetActor implements Puppet.Limited {
  }
}
