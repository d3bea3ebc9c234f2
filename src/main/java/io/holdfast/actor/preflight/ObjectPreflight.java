package io.holdfast.actor.preflight;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.object.ObjectDeployment;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.object.instance.StateLayouts;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Gives the stored states of durable objects, keys and singletons to their new classes, on this machine. Blocks.
 *
 * @param typeNames names the type as a deployment does. It throws if a host would refuse the class
 * @param addKeys gives a class with an object for each key to the new code. It throws likewise
 */
@ApiStatus.Internal
public record ObjectPreflight(StoredObjects host, Vertx vertx, Function<Recipe, String> typeNames,
    Consumer<Recipe> addKeys, Findings report) {
  private static final String OBJECT = "object";
  private static final String STATE = "state";

  /** All reads fail with {@code NoSuchObject} or {@code Denied}. */
  public interface StoredObjects {
    Future<DictValue> describe(String object);

    /** The answer of the object's operation {@code facts} from the number 0, which has the present state. */
    Future<DictValue> facts(String object);

    Future<StatePage> states(String type, String after);
  }

  /**
   * Throws {@link HoldfastException} if the host stays unavailable.
   *
   * @param ofCode makes the run for actors and tasks. That also checks the entries and the waiting calls of keys
   */
  public void run(List<Recipe> recipes, Supplier<Preflight> ofCode) {
    // The description of an object that is deployed nowhere takes seconds, so all are requested at once.
    List<Consumer<Preflight>> begun = recipes.stream().map(this::begin).toList();
    Preflight values = ofCode.get();
    values.run();
    begun.forEach(each -> each.accept(values));
  }

  private Consumer<Preflight> begin(Recipe recipe) {
    String name = recipe.name();
    report.expect(name);
    String type;
    try {
      type = typeNames.apply(recipe);
      if (recipe.isPerKey()) {
        addKeys.accept(recipe);
        return values -> checkKeys(recipe, values);
      }
    } catch (HoldfastException | IllegalArgumentException | LinkageError refused) {
      return values -> report.add(name, OBJECT, Severity.STUCK, "hosts would refuse it: " + refused.getMessage());
    }
    Supplier<DictValue> description = HostPages.begin(() -> host.describe(name));
    return values -> {
      try {
        check(recipe, type, description.get());
      } catch (NoSuchObject missing) {
        report.add(name, OBJECT, Severity.NOTE, "the object does not exist yet, and will start afresh. If you have "
            + "renamed it, restore the name, or its stored state will not be found");
        tryOut(recipe, Optional.empty());
      } catch (Denied denied) {
        report.add(name, STATE, Severity.UNCHECKED, denied.getMessage());
      }
    };
  }

  /** A plain class of the same name is most likely what the program's earlier release has deployed. */
  private void check(Recipe recipe, String type, DictValue described) {
    boolean isOwnType = Value.of(type).equals(described.get("type"));
    boolean isStored = Value.of("journal").equals(described.get("durability"));
    if (described.get(StandingInstance.KIND) != null || isOwnType && isStored && recipe.hasForm()) {
      checkState(recipe);
    } else if (isOwnType && !isStored) {
      report.warn(recipe.name(), OBJECT, OBJECT, 0, "the name is taken by a plain instance in the memory of one node. "
          + "The object starts afresh when that node has given up the name");
      tryOut(recipe, Optional.empty());
    } else {
      report.add(recipe.name(), OBJECT, Severity.STUCK, "the name is taken by an object of the type "
          + described.get("type") + "; drop that first, or use another name");
    }
  }

  private void checkState(Recipe recipe) {
    DictValue gap = (DictValue) HostPages.begin(() -> host.facts(recipe.name())).get().get("gap");
    if (!(gap.get(STATE) instanceof ListValue facts)) {
      report.add(recipe.name(), STATE, Severity.UNCHECKED, "the host does not show a state of this size");
      return;
    }
    Optional<StateBecame> stored = facts.items().stream().map(DictValue.class::cast)
        .filter(fact -> fact.get("fact").equals(Value.of("state_became"))).map(fact -> (DictValue) fact.get("parts"))
        .map(parts -> new StateBecame(((IntValue) parts.get("version")).value(), (DictValue) parts.get(STATE)))
        .findAny();
    if (stored.isPresent() && !recipe.hasState()) {
      report.warn(recipe.name(), STATE, STATE, stored.get().version(), "a singleton without a StateForm ignores the "
          + "stored state; deploy it with SharedVerticle.durable, or implement StateForm");
    }
    tryOut(recipe, stored);
  }

  private void tryOut(Recipe recipe, Optional<StateBecame> stored) {
    if (!recipe.hasState()) { // its factory would only open connections
      return;
    }
    long version = stored.map(StateBecame::version).orElse(0L);
    Recipe.Trial trial;
    try {
      trial = asOnANode(recipe, () -> recipe.tryOut(version, stored.map(StateBecame::state).orElse(null)));
    } catch (HoldfastException unfit) {
      report.add(recipe.name(), STATE, Severity.STUCK, unfit.getMessage());
      return;
    }
    stored.ifPresent(fitting -> report.addFitting(recipe.name(), STATE));
    addWarnings(recipe, version, trial);
  }

  private void checkKeys(Recipe recipe, Preflight values) {
    StateLayouts layouts = new StateLayouts();
    try { // a new key, which also shows the faults of a class that has none yet
      addWarnings(recipe, 1, asOnANode(recipe, () -> recipe.tryOut(0, null, layouts)));
    } catch (HoldfastException unfit) { // but a factory may rightly refuse a key that is made up
      report.add(recipe.name(), OBJECT, Recipe.isThrownByUser(unfit) ? Severity.UNCHECKED : Severity.STUCK,
          "new keys. For a made-up key, " + unfit.getMessage());
    }
    try {
      HostPages.begin(after -> host.states(recipe.name(), after.orElse("")), StatePage::next, page -> {
        Map<String, Object> handles = new HashMap<>();
        asOnANode(recipe, () -> {
          page.states().forEach(state -> checkKey(recipe, state, layouts, handles));
          return null;
        });
        values.checkEntries(recipe.name(), page.states(), handles);
      }).run();
    } catch (NoSuchObject unknown) {
      report.add(recipe.name(), STATE, Severity.NOTE, "the host does not have this type. If you have renamed it, "
          + "restore the name, or the stored objects will not be found");
    } catch (Denied denied) {
      report.add(recipe.name(), STATE, Severity.UNCHECKED, denied.getMessage());
    }
  }

  private void checkKey(Recipe recipe, StoredState stored, StateLayouts layouts, Map<String, Object> handles) {
    try {
      Recipe.Trial trial =
          recipe.forKey(stored.key()).tryOut(stored.version() - 1, stored.state().orElseThrow(), layouts);
      addWarnings(recipe, stored.version(), trial);
      handles.put(stored.actor(), trial.handle());
      report.addFitting(recipe.name(), STATE);
    } catch (HoldfastException unfit) {
      report.add(recipe.name(), STATE, Severity.STUCK, unfit.getMessage(), stored.actor());
    }
  }

  private void addWarnings(Recipe recipe, long version, Recipe.Trial trial) {
    trial.unknown().stream().sorted().forEach(field -> report.warn(recipe.name(), STATE, field, version, "the new "
        + "class lacks the stored field " + field + ". The value is kept, but not read. To delete it, name the "
        + "field in retired()"));
  }

  /**
   * Runs a trial on a context of its own, and closes that in the same task, so the timers of the factory never fire.
   * The program's threading model is unknown, so the trial gets the one that allows most.
   */
  private Recipe.Trial asOnANode(Recipe recipe, Supplier<Recipe.Trial> trial) {
    Recipe.Trial[] result = new Recipe.Trial[1];
    Deployable once = context -> Future.future(done -> {
      ObjectDeployment own = ObjectDeployment.beside((ContextInternal) context, (ContextInternal) context, null);
      own.methods().runOnContext(there -> {
        Future<Recipe.Trial> tried = Future.succeededFuture().map(now -> result[0] = trial.get());
        own.close(Future::succeededFuture);
        done.handle(tried.mapEmpty());
      });
    });
    vertx.deployVerticle(once, new DeploymentOptions().setConfig(new JsonObject())
        .setClassLoader(recipe.factory().getClass().getClassLoader())
        .setThreadingModel(ThreadingModel.VIRTUAL_THREAD)).compose(vertx::undeploy).await();
    return result[0];
  }
}
