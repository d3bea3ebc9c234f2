package io.holdfast.testing;

import io.holdfast.actor.plain.PerKeyRules;
import io.holdfast.testing.DurableKit.Deployment;
import io.holdfast.host.RecipeDeployment;
import io.holdfast.testing.KitInstance.Outcome;
import io.holdfast.model.TypeModel;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StateLayouts;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.Vertx;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Compares local and restored instances of one deployment, in this JVM.
 *
 * <p>A class may read the time or draw random numbers. So the script runs on a local instance before the restored
 * ones, and on another after them. An answer counts only if those two agree.
 */
@ApiStatus.Internal
public final class Comparison {
  /** How many calls a state gets in the new JVM. A fault may show only when a key comes again. */
  private static final int CALLS_AHEAD = 4;
  private static final int CALLS_SHOWN = 8;

  private final Vertx vertx;
  private final Deployment deployment;
  private final Recipe recipe;
  private final TypeModel model;
  private final StateLayouts layouts; // null unless it has an object for each key
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> unstored = new LinkedHashSet<>(); // the fields that a restore has changed, as it may
  private List<ScriptedCall> calls = List.of();
  private String stage = "at its deployment";
  private int current = -1; // the call that a failure is about

  /**
   * What the test's JVM has seen of one call.
   *
   * @param answer null if local instances do not agree on one
   * @param state what was stored after the call, as JSON
   * @param fields after the call; null if it was taken back, or if a timer or a thread may have been changing them
   */
  record Seen(ScriptedCall call, KitAnswer answer, long version, byte[] state, FieldPicture fields)
      implements Serializable {
    StateBecame stored() {
      return new StateBecame(version, (DictValue) ValueJson.fromBytes(state));
    }
  }

  private record Answered(int call, KitAnswer answer) {
  }

  /** @throws IllegalArgumentException if the deployment has no state, or a host would not take its class */
  public Comparison(Vertx vertx, Deployment deployment) {
    this.vertx = vertx;
    this.deployment = deployment;
    recipe = deployment.on(vertx).recipe().filter(Recipe::hasState).orElseThrow(() -> new IllegalArgumentException(
        "the deployment stores nothing; give the kit one of SharedVerticle.durable or perKey"));
    if (recipe.hasHandle()) {
      throw new IllegalArgumentException("the factory of '" + recipe.name() + "' takes a Self, whose reminders, "
          + "messages, tasks and entries DurableKit.of cannot run; use DurableKit.ofKeys");
    }
    model = RecipeDeployment.typeOf(recipe).model();
    layouts = recipe.isPerKey() ? new StateLayouts() : null;
    if (recipe.isPerKey()) {
      PerKeyRules.check(recipe, model);
    }
  }

  public String name() {
    return recipe.name();
  }

  public TypeModel model() {
    return model;
  }

  List<String> warnings() {
    return warnings.stream().map(each -> "'" + name() + "': " + each).toList();
  }

  /** The answers of a local instance. */
  public List<KitAnswer> localAnswers(List<ScriptedCall> script) {
    calls = script;
    at("on a local instance", -1);
    try (KitInstance local = newInstance()) {
      local.beginLocal();
      return answersOf(local);
    }
  }

  /** Also finds what is refused only of an instance that lives long, such as a cache that a read has filled. */
  private List<KitAnswer> unrestoredAnswers() {
    at("on an instance that is stored", -1);
    try (KitInstance lasting = newInstance()) {
      lasting.begin(null);
      return answersOf(lasting);
    }
  }

  private List<KitAnswer> answersOf(KitInstance instance) {
    List<KitAnswer> answers = new ArrayList<>();
    for (current = 0; current < calls.size(); current++) {
      answers.add(instance.call(calls.get(current), false).answer());
    }
    current = -1;
    return answers;
  }

  /** Restores after every call. Returns what the new JVM needs. */
  List<Seen> inFirstJvm(List<ScriptedCall> script) {
    if (recipe.isPerKey() && script.stream().anyMatch(ScriptedCall::waits)) {
      warnings.add("the test waits for a change outside a call, which an object of perKey never stores. "
          + "Let the method return a Future that completes after the change");
    }
    List<KitAnswer> before = localAnswers(script);
    List<Outcome> outcomes = new ArrayList<>();
    at("on an instance that is stored", -1);
    StateBecame first;
    try (KitInstance made = newInstance()) {
      first = made.begin(null);
    }
    for (int i = 0; i < calls.size(); i++) {
      at("after a restore", i);
      Outcome outcome;
      try (KitInstance restored = newInstance()) {
        restored.begin(i == 0 ? first : outcomes.get(i - 1).stored());
        outcome = restored.call(calls.get(i), i + 1 == calls.size() || !calls.get(i + 1).waits());
      }
      outcomes.add(outcome);
      requireFields(outcome.fields(), outcome.stored(), false);
    }
    if (outcomes.stream().allMatch(each -> each.stored().equals(first))) {
      warnings.add("no call has changed its state, so the test says little; add calls that do");
    }
    List<KitAnswer> after = unrestoredAnswers();
    List<Seen> seen = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      Outcome outcome = outcomes.get(i);
      at("after a restore", i);
      boolean isCompared = requireAnswer(outcome.answer(), before.get(i), after.get(i));
      seen.add(new Seen(calls.get(i), isCompared ? before.get(i) : null, outcome.stored().version(),
          ValueJson.toBytes(outcome.stored().state()), outcome.fields()));
    }
    return seen;
  }

  /** Restores each state of the first JVM, and makes the calls that came after it. */
  void inNewJvm(List<Seen> seen) {
    List<KitAnswer> before = localAnswers(seen.stream().map(Seen::call).toList());
    List<Answered> answers = new ArrayList<>();
    for (int i = 0; i < seen.size(); i++) {
      at("after a restore in a new JVM", i);
      StateBecame stored = seen.get(i).stored();
      requireFields(seen.get(i).fields, stored, true);
      try (KitInstance restored = newInstance()) {
        restored.begin(stored);
        for (current = i + 1; current < Math.min(seen.size(), i + 1 + CALLS_AHEAD); current++) {
          answers.add(new Answered(current, restored.call(calls.get(current), false).answer()));
        }
      }
    }
    List<KitAnswer> after = localAnswers(calls);
    for (Answered each : answers) {
      at("after a restore in a new JVM", each.call);
      KitAnswer there = seen.get(each.call).answer;
      if (there != null && !there.isSameAs(each.answer)) {
        requireAnswer(each.answer, before.get(each.call), after.get(each.call));
      }
    }
  }

  /** Returns false if the answer could not be compared. */
  private boolean requireAnswer(KitAnswer restored, KitAnswer before, KitAnswer after) {
    String method = calls.get(current).method();
    if (!before.isSameAs(after)) {
      warnings.add("the answers of " + method + " were not compared, because two local instances give different "
          + "ones. They may depend on the time, on chance or on a static field");
      return false;
    } else if (restored.isSameAs(before)) {
      return true;
    } else if (restored.differsOnlyInOrder(before)) {
      warnings.add(method + " returns its items in another order after a restore. If the order matters, replace a "
          + "HashMap or HashSet by a linked or sorted one");
      return false;
    }
    throw new KitFailure("it " + restored + ", but on a local instance it " + before + (unstored.isEmpty() ? ""
        : ". These fields are not stored, and a restore has changed them: " + unstored.stream().limit(CALLS_SHOWN)
            .collect(Collectors.joining(", ")) + ". Store them, or compute them in afterRestore()"), null);
  }

  private void requireFields(FieldPicture original, StateBecame stored, boolean isFromOtherJvm) {
    if (original == null) {
      return;
    }
    FieldPicture copy;
    try (KitInstance restored = newInstance()) {
      copy = restored.fieldsOf(stored);
    }
    unstored.addAll(FieldPicture.differences(original.unstored(), copy.unstored()));
    List<String> paths = new ArrayList<>(FieldPicture.differences(original.stored(), copy.stored()));
    FieldPicture local = isFromOtherJvm && !paths.isEmpty() ? localFields() : null;
    if (local != null) { // a field may hold a hash code, which is right if it is this JVM's
      paths.retainAll(Set.copyOf(FieldPicture.differences(local.stored(), copy.stored())));
    }
    if (!paths.isEmpty()) {
      String path = paths.get(0);
      throw new KitFailure((path.isEmpty() ? "the instance" : path.matches("[.\\[].*") ? "its item " + path
          : "its field " + path) + " was " + original.at(path, copy) + ", and is restored as "
          + copy.at(path, original)
          + (calls.get(current).in(model).reads() ? ". The method is declared to read, so nothing that it changes is "
              + "stored" : ""), null);
    }
  }

  private FieldPicture localFields() {
    try (KitInstance local = newInstance()) {
      local.beginLocal();
      calls.subList(0, current).forEach(call -> local.call(call, false));
      return local.call(calls.get(current), true).fields();
    }
  }

  private KitInstance newInstance() {
    // After a restart, the factory is handed new objects.
    boolean needsOwn = !recipe.isPerKey() && recipe.fields().storesHandedObjects();
    return new KitInstance(vertx, needsOwn ? deployment.on(vertx).recipe().orElseThrow() : recipe, model, layouts);
  }

  private void at(String newStage, int call) {
    stage = newStage;
    current = call;
  }

  /** The whole message for a failure of the latest run. */
  String explain(KitFailure failure) {
    if (current < 0 || current >= calls.size()) {
      return "'" + name() + "' fails " + stage + ": " + failure.getMessage();
    }
    int from = Math.max(0, current - CALLS_SHOWN);
    return "'" + name() + "' fails " + stage + ", at call " + (current + 1) + ", " + calls.get(current) + ": "
        + failure.getMessage() + (current == 0 ? "" : "\n  the calls before: " + (from > 0 ? "…, " : "")
            + calls.subList(from, current).stream().map(ScriptedCall::toString).collect(Collectors.joining(", ")));
  }
}
