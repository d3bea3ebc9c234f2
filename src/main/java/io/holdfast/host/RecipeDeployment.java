package io.holdfast.host;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.Extension;
import io.holdfast.host.objects.PerKeyDeployment;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.LoopBlocking;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.Recipes;
import io.holdfast.object.instance.StorageNeeds;
import io.holdfast.object.reference.ListenerRemoval;
import io.holdfast.system.OwnThreads;
import io.holdfast.types.BuiltInTypes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys a {@link Recipe} on one node: checks its class, and gives it to the host, or to its extension. */
@ApiStatus.Internal
public final class RecipeDeployment {
  private static final Logger log = LoggerFactory.getLogger(SharedVerticle.class);
  private static final long SAY_AFTER_MS = 5_000;

  private RecipeDeployment() {
  }

  /** See {@link Recipes#useBeans}. */
  public static void useBeans(Vertx vertx, Function<Boolean, Map<String, Object>> ofContainer) {
    VertxHost.of(vertx).recipes().useBeans(ofContainer);
  }

  /** See {@link Recipes#confirm}. */
  public static Future<Void> confirm(Vertx vertx) {
    return VertxHost.of(vertx).recipes().confirm();
  }

  /** The class that the factory of such an object makes; empty if it has no factory. */
  public static Optional<Class<?>> classOf(SharedVerticle object) {
    return object.recipe().map(Recipe::type);
  }

  static Future<Void> deploy(Recipe given, CallRules rules, ContextInternal context) {
    VertxHost slot = VertxHost.of(context.owner());
    Function<Boolean, Map<String, Object>> beans = slot.recipes().beans();
    Recipe recipe = given.withBeans(() -> beans.apply(given.isPerKey()));
    Future<Void> deployed = recipe.isPerKey()
        ? tryFactory(recipe).compose(tried -> OwnThreads.HOST.run(context, () -> deployKeys(tried, rules, context)))
        : OwnThreads.HOST.run(context, () -> admit(recipe, context))
            .compose(type -> slot.recipes().add(
                new Recipes.Deployed(recipe, Extension.INSTALLED.rulesOf(recipe, rules), type, context)));
    return deployed.andThen(outcome -> {
      if (outcome.failed()) {
        StorageNeeds.of(context.owner()).remove(context);
      }
    }).onSuccess(added -> {
      if (slot.lacksHost()) {
        int before = slot.servers();
        context.setTimer(SAY_AFTER_MS, late -> {
          if (slot.lacksHost() && slot.servers() == before) { // else a host has come, and has stopped again
            log.warn("'{}' waits for a host on this node; deploy a HostVerticle, or call Host.start", recipe.name());
          }
        });
      }
    });
  }

  /** On the deployment's own context, because it runs the factory. */
  private static Future<Recipe> tryFactory(Recipe recipe) {
    return Future.future(done -> done.complete(recipe.requireStorableKeys()));
  }

  /** Checks the class, and that the host can keep its state. Blocks. */
  private static ObjectType admit(Recipe recipe, ContextInternal context) {
    ObjectType type = read(recipe, context.isEventLoopContext());
    recipe.requireDeclarations();
    if (recipe.hasState()) {
      StorageNeeds.of(context.owner()).add(context, recipe.name());
    }
    return type;
  }

  private static Void deployKeys(Recipe recipe, CallRules rules, ContextInternal context) {
    Extension.INSTALLED.deploy(new PerKeyDeployment(recipe, rules, admit(recipe, context).model(),
        context, () -> Host.of(context.owner()).orElseThrow(() ->
            new Unavailable("the host of this node has stopped; repeat the call")).parts.references));
    return null;
  }

  static Future<?> undeploy(Recipe recipe, ContextInternal context) {
    StorageNeeds.of(context.owner()).remove(context);
    return recipe.isPerKey() ? Extension.INSTALLED.undeploy(context)
        : VertxHost.of(context.owner()).recipes().remove(recipe.name(), context);
  }

  /** For {@code holdfast preflight}: checks the class as a deployment does, and returns its type. Blocks. */
  public static ObjectType typeOf(Recipe recipe) {
    return read(recipe, false);
  }

  /** Reads the files of the class, which an event loop must not. */
  private static ObjectType read(Recipe recipe, boolean isOnEventLoop) {
    Names.requireValid(recipe.name());
    recipe.declaredForm(); // which checks it
    ObjectType type = recipe.isPerKey() ? ObjectType.ofRecipe(recipe.name(), recipe)
        : BuiltInTypes.withDistinctName(Host.typeNameOf(recipe.type()), name -> ObjectType.ofRecipe(name, recipe));
    Extension.INSTALLED.checkMarks(recipe, type.model(), isOnEventLoop);
    if (recipe.storesFields() && !recipe.isPerKey() && !recipe.removesListeners()) {
      ListenerRemoval.firstTakingListener(type.model()).ifPresent(method -> {
        throw new IllegalArgumentException(recipe.type().getName() + "." + method.getName() + " takes a listener, "
            + "which would stay in the state after its client has gone. Name the method that removes one, as in "
            + "listenerRemoval(" + recipe.type().getSimpleName() + ".class, \"removeListener\"); it may be private. "
            + "If callers do not need " + method.getName() + ", name the methods to expose instead");
      });
    }
    if (isOnEventLoop && type.model().operations().stream()
        .flatMap(each -> Stream.concat(Stream.of(each), each.overloads().stream())).map(OperationModel::plain)
        .anyMatch(method -> method != null && (method.mayBlock()
            || method.blocking().isUnexamined() && method.blocking().isSuspect(null)))) {
      LoopBlocking.warnOfSuspicion(recipe.name(), recipe.type());
    }
    return type;
  }
}
