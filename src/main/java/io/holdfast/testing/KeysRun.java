package io.holdfast.testing;

import io.holdfast.actor.KitTable;
import io.holdfast.actor.plain.PerKeyClass;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.RecipeDeployment;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.overview.FailedMessage;
import io.holdfast.testing.DurableKit.Deployment;
import io.holdfast.testing.KeysKit.Keys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Takes the steps of a {@link KeysKit} once, with or without restarts. The methods throw {@link KitFailure}. */
final class KeysRun implements Keys {
  private static final int MOST_MESSAGES = 10_000;
  private static final int MOST_SHOWN = 8;
  private static final KitAnswer ABSENT = new KitAnswer(null, "null");

  private final KitTable kit = new KitTable(true);
  private final boolean restarts;
  private final Map<Class<?>, Object> tasks = new HashMap<>();
  private final List<Runnable> invariants = new ArrayList<>();
  private final List<String> reads = new ArrayList<>(); // of the latest rule
  private final Map<String, KitAnswer> answers = new LinkedHashMap<>(); // the latest of each method
  private final Set<String> returned = new LinkedHashSet<>();
  private final Set<String> uncompared = new LinkedHashSet<>();

  KeysRun(List<Deployment> deployments, List<Consumer<KitTable>> additions, boolean restarts) {
    this.restarts = restarts;
    for (Deployment each : deployments) {
      Recipe recipe = each.on(kit.vertx()).recipe().filter(Recipe::isPerKey).orElseThrow(() ->
          new IllegalArgumentException("ofKeys takes only deployments of SharedVerticle.perKey; use DurableKit.of"));
      recipe.requireStorableKeys();
      recipe.requireDeclarations();
      PerKeyClass type = new PerKeyClass(new PerKeyDeployment(recipe, CallRules.DEFAULT,
          RecipeDeployment.typeOf(recipe).model(), null, () -> {
            throw new Unavailable("the kit has no proxies of shared objects; test this method on a host");
          }));
      kit.classes.add(type, List.of(type), type.tasks());
      recipe.keyOptions().tasks().forEach(code -> tasks.put(code.type(), code.implementation()));
    }
    additions.forEach(each -> each.accept(kit));
    kit.restart();
  }

  TypeModel model(String type) {
    return Optional.ofNullable(kit.classes.model(type)).orElseThrow(() -> new IllegalArgumentException("the kit has no "
        + "type '" + type + "'; name one of " + kit.classes.models().stream().map(TypeModel::name).toList()));
  }

  // ---------------------------------------------------------------- steps

  void call(String type, String key, ScriptedCall call) {
    KitAnswer answer = answerOf(type, key, call);
    answers.put(type + "." + call.method(), answer);
    if (answer.thrown() == null) {
      returned.add(type + "." + call.method());
    }
    settle();
  }

  private KitAnswer answerOf(String type, String key, ScriptedCall call) {
    PromisedCall made = new PromisedCall(CallTarget.of(ActorNames.of(model(type).name(), key)), call.operation(),
        call.arguments(), Caller.anonymous());
    kit.table().call(made);
    return KitInstance.await(made.answer().map(KitAnswer::of).otherwise(thrown -> {
      if (thrown instanceof Unavailable || thrown instanceof Denied
          || thrown instanceof Failed failed && !Recipe.isThrownByUser(failed)) {
        throw new KitFailure("a host refuses it: " + thrown.getMessage(), thrown);
      }
      return thrown instanceof Failed failed ? new KitAnswer(failed.type(), failed.getMessage()) : KitAnswer.of(thrown);
    }));
  }

  void advance(long ms) {
    long leftMs = ms;
    do {
      long stepMs = Math.min(leftMs, kit.loop.msToNextTimer());
      int calls = kit.table().calls();
      kit.loop.advance(Duration.ofMillis(stepMs));
      leftMs -= stepMs;
      if (leftMs == 0 || kit.table().calls() != calls || kit.holdsMessages()) {
        settle();
      }
    } while (leftMs > 0);
  }

  /** Delivers all messages, and checks the invariants. */
  private void settle() {
    for (int left = MOST_MESSAGES; ; left--) {
      boolean hasMessage = kit.holdsMessages(); // also waits for another thread that has completed a Future
      requireNoRetry();
      if (restarts) {
        kit.restart();
      }
      if (!hasMessage) {
        break;
      } else if (left == 0) {
        throw new KitFailure(MOST_MESSAGES + " messages have followed from it; let the keys stop sending", null);
      }
      KitInstance.await(kit.deliverNext().otherwiseEmpty());
    }
    invariants.forEach(Runnable::run);
  }

  /** A host counts only the attempts of tasks across restarts. Anything else would be tried without end here. */
  private void requireNoRetry() {
    for (FailedMessage each : kit.failed()) {
      if (each.waits() && !each.error().isEmpty() && kit.classes.tasks(each.call().object()) == null) {
        throw new KitFailure(shown(each), null);
      }
    }
  }

  private static String shown(FailedMessage failed) {
    return "the " + (failed.reminder().isPresent() ? "reminder " : "call ") + failed.call().object() + "."
        + failed.call().op() + " of '" + failed.actor() + "' has not succeeded: " + failed.error();
  }

  void addInvariant(String name, Predicate<Keys> rule) {
    require(name, rule);
    invariants.add(() -> require(name, rule));
  }

  void require(String name, Predicate<Keys> rule) {
    reads.clear();
    Throwable thrown = null;
    try {
      if (rule.test(this)) {
        return;
      }
    } catch (RuntimeException | AssertionError e) {
      thrown = e;
    }
    throw new KitFailure("'" + name + "' does not hold at " + now() + (thrown == null ? "" : ": " + thrown.getMessage())
        + (reads.isEmpty() ? "" : "\n  it has read: "
            + String.join(", ", reads.subList(Math.max(0, reads.size() - MOST_SHOWN), reads.size()))), thrown);
  }

  // ---------------------------------------------------------------- the comparison

  /** What must not depend on restarts, by its description. */
  private Map<String, KitAnswer> picture() {
    Map<String, KitAnswer> all = new LinkedHashMap<>();
    answers.forEach((method, answer) -> all.put("the answer of " + method, answer));
    kit.classes.models().forEach(type -> kit.stored(type.name()).forEach((name, data) -> {
      if (data.state() != null) {
        data.state().state().entries().forEach((field, value) ->
            all.put("the field " + JavaValues.toJava(field) + " of '" + name + "'", KitAnswer.of(value)));
      }
      data.reminders().forEach((reminder, set) -> all.put("the reminder '" + reminder + "' of '" + name + "'",
          asAnswer(List.of(Instant.ofEpochMilli(set.atMs()), set.everyMs(), set.op(), set.args()))));
      data.entries().keySet().forEach(entries -> kit.entries(name, entries).forEach(entry -> all.put("the entry "
          + JavaValues.toJava(entry.key()) + " in '" + entries + "' of '" + name + "'", KitAnswer.of(entry.value()))));
    }));
    Map<String, Integer> counts = new HashMap<>();
    sent().forEach(call -> all.put("message " + counts.merge(call.object(), 1, Integer::sum) + " to '" + call.object()
        + "'", asAnswer(List.of(call.op(), call.args()))));
    return all;
  }

  private static KitAnswer asAnswer(Object object) {
    return KitAnswer.of(JavaValues.toValue(object));
  }

  /** As in {@link Comparison}, something counts only if the two runs without restarts agree on it. */
  void requireSameAs(KeysRun earlier, KeysRun later) {
    Map<String, KitAnswer> own = picture();
    Map<String, KitAnswer> before = earlier.picture();
    Map<String, KitAnswer> after = later.picture();
    Set<String> parts = new LinkedHashSet<>(before.keySet());
    if (parts.equals(after.keySet())) { // else the names themselves are random
      parts.addAll(own.keySet());
    }
    for (String part : parts) {
      KitAnswer actual = own.getOrDefault(part, ABSENT);
      KitAnswer expected = before.getOrDefault(part, ABSENT);
      boolean differs = !actual.isSameAs(expected);
      if (!expected.isSameAs(after.getOrDefault(part, ABSENT)) || differs && actual.differsOnlyInOrder(expected)) {
        uncompared.add(part);
      } else if (differs && !uncompared.contains(part)) {
        throw new KitFailure(part + " is " + shown(actual) + ", but without restarts it is " + shown(expected)
            + ". A restart forgets the fields that are not stored; store them, or compute them in afterRestore()",
            null);
      }
    }
  }

  private static String shown(KitAnswer answer) {
    return answer == ABSENT ? "absent" : answer.thrown() == null ? answer.text() : answer.thrown();
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>();
    if (!uncompared.isEmpty()) {
      all.add("these were not compared, because they depend on the real time, on chance, on a static field or on the "
          + "order of a HashMap: " + String.join(", ", uncompared.stream().limit(MOST_SHOWN).toList()));
    }
    answers.keySet().stream().filter(method -> !returned.contains(method))
        .forEach(method -> all.add("no call of " + method + " has returned; the last one " + answers.get(method)));
    kit.failed().stream().filter(one -> !one.error().isEmpty()).limit(MOST_SHOWN).forEach(one -> all.add(shown(one)));
    return List.copyOf(all);
  }

  // ---------------------------------------------------------------- for the rules

  @Override
  public List<String> of(String type) {
    return kit.stored(model(type).name()).keySet().stream().map(ActorNames::key).sorted().toList();
  }

  @Override
  public <R> R read(Class<R> result, String type, String key, String method, Object... arguments) {
    ScriptedCall call = KitScript.callOf(method, arguments, null, null);
    KitAnswer answer = answerOf(type, key, call);
    reads.add(type + "/" + key + "." + call + " " + answer);
    if (answer.thrown() != null) {
      throw new IllegalStateException(reads.getLast());
    }
    return JavaValues.toJava(answer.value(), result);
  }

  @Override
  public List<ObjectCall> sent() {
    return kit.sentOut();
  }

  @Override
  public <T> T tasks(Class<T> type) {
    return type.cast(Optional.ofNullable(tasks.get(type)).orElseThrow(() -> new IllegalArgumentException(
        "no deployment of perKey names " + type.getName() + " in withTasks")));
  }

  @Override
  public Instant now() {
    return Instant.ofEpochMilli(kit.loop.wallMs());
  }

  @Override
  public String toString() {
    return restarts ? "with restarts" : "without restarts";
  }
}
