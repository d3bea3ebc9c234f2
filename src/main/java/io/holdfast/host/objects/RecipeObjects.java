package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.link.Scheduler;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectType;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.instance.Recipes;
import io.holdfast.object.instance.Recipes.Deployed;
import io.holdfast.object.instance.Recipes.FailedAttempt;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.system.Backoff;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the singletons and durable objects whose recipes are deployed here. With a log, the leader of the name's
 * partition does, and one without the recipe hands over to a voter that {@linkplain RecipeOffer offers} it. Without a
 * log, the first node that claims the name does. Thread-safe.
 */
@ApiStatus.Internal
public final class RecipeObjects implements Recipes.Runner {
  private static final Logger log = LoggerFactory.getLogger(RecipeObjects.class);
  /** For so long, a node whose class cannot take the stored state leaves the object to others. */
  private static final long UNFIT_MS = 300_000;
  /** The same after its factory has failed. Each further attempt costs a change of the leader. */
  private static final Backoff FACTORY_RESTS = new Backoff(5_000, 60_000);

  private final Recipes recipes;
  private final StandingObjects standing;
  private final LocalObjects objects;
  private final Directory directory;
  private final Scheduler clock;
  private final HostSide host;
  private final boolean isDurable;
  private final Map<String, Long> expectedUntilMs = new ConcurrentHashMap<>();
  private final Set<String> withdrawn = ConcurrentHashMap.newKeySet(); // in this node's memory, without a recipe
  private volatile boolean isOpen;
  private volatile boolean isLeaving;

  /** The parts of the host that are made after this one, and the options that change when a client becomes a host. */
  public interface HostSide {
    Routes router();

    Partitions partitions();

    OnDemandObjects extension();

    Moves moves();

    boolean isCallsOnly();
  }

  public RecipeObjects(Recipes recipes, StandingObjects standing, LocalObjects objects, Directory directory,
      Scheduler clock, HostSide host) {
    this.recipes = recipes;
    this.standing = standing;
    this.objects = objects;
    this.directory = directory;
    this.clock = clock;
    this.host = host;
    isDurable = objects.services().journal().durable();
  }

  // ---------------------------------------------------------------- recipes come and go

  /**
   * The host is ready, and knows what kind of cluster it is in. The recipes that came before it count from now on.
   * Completes when the other nodes know that.
   */
  public Future<Void> open() {
    isOpen = true;
    recipes.all().forEach(early -> early.triedLate(deployed(early).onFailure(refused ->
        log.warn("'{}' cannot run here: {}", early.recipe.name(), refused.getMessage()))));
    return recipes.all().isEmpty() ? Future.succeededFuture() : directory.announceOffers();
  }

  @Override
  public Future<Void> deployed(Deployed recipe) {
    String name = recipe.recipe.name();
    objects.services().meters().apply(recipe.type); // the type of the object itself has no methods
    if (!isOpen) {
      return Future.succeededFuture();
    } else if (!canRun()) {
      return Future.failedFuture(new BadArguments("'" + name + "' can never run on this node, which "
          + (host.isCallsOnly() ? "only calls objects; start its host without callsOnly()"
              : "has no journal, and so never leads its cluster; give it a data directory")
          + ", or deploy the object only on the other nodes"));
    } else if (host.extension().reserves(name)) {
      return Future.failedFuture(OnDemandNames.refusalOfReserved(name));
    }
    withdrawn.remove(name);
    host.partitions().loadDormant();
    standing.keepTrying(keyOf(name), () -> make(name));
    return make(name).recover(why -> StandingObjects.mayPass(why) ? Future.succeededFuture() : Future.failedFuture(why))
        .compose(made -> directory.announceOffers()).compose(told -> here(name))
        .compose(object -> object == null ? requireOwnName(recipe) : begin(name, object));
  }

  /** A declaration of the settings may have the name, too. */
  private static String keyOf(String name) {
    return name + " of a SharedVerticle";
  }

  private boolean canRun() {
    return !host.isCallsOnly() && (isDurable || directory.isAlone() || directory.spreadsObjects());
  }

  /** A factory or a first state that fails, fails the deployment. A stored state that does not fit stops the calls. */
  private Future<Void> begin(String name, StandingInstance object) {
    return object.update().recover(why -> why instanceof Failed || why instanceof TooLarge
        ? object.stored().compose(state -> {
          ObjectVerticle running = objects.running(name);
          if (state == null && running != null) { // it would keep its name from a corrected program
            running.dropBecause("could not be made");
          }
          return Future.failedFuture(why);
        }) : Future.succeededFuture());
  }

  /** Fails if another kind of object has the name. That of the program's earlier release will give it up. */
  private Future<Void> requireOwnName(Deployed recipe) {
    String name = recipe.recipe.name();
    PromisedCall describe = new PromisedCall(CallTarget.of(name), CommonNames.DESCRIPTION, Arguments.none(),
        Caller.anonymous());
    host.router().call(describe);
    return clock.atMost(StandingInstance.CLASS_WAIT_MS, describe.answer()).map(over -> {
      if (!(describe.answer().result() instanceof DictValue other) || other.get(StandingInstance.KIND) != null) {
        return null;
      }
      boolean isStored = other.get("durability").equals(Value.of(CreateOptions.durability(true)));
      if (!other.get("type").equals(Value.of(recipe.type.name())) || (isStored ? !recipe.recipe.hasForm()
          : objects.has(name))) {
        throw new WrongType("the name '" + name + "' is taken by an object of the type " + other.get("type")
            + "; drop that first, or use another name");
      } else if (!isStored) {
        log.warn("'{}' is in the memory of another node, which has not deployed it with SharedVerticle.{}. It starts "
            + "afresh when that node has given up the name", name, recipe.recipe.kind());
      }
      return null;
    });
  }

  @Override
  public Future<Void> undeployed(Deployed recipe) {
    String name = recipe.recipe.name();
    if (recipes.find(name) == null) {
      standing.forget(keyOf(name));
    }
    return directory.announceOffers().transform(told -> withdraw(name));
  }

  private Future<Void> withdraw(String name) {
    return here(name).compose(object -> object == null ? Future.succeededFuture()
        : object.update().otherwiseEmpty().compose(retired -> awaitClose(name)).compose(closed -> {
          if (directory.spreadsObjects() && (isLeaving || recipes.find(name) == null)) {
            withdrawn.add(name);
          }
          return passOn(name);
        }));
  }

  /** An undeployment waits only a few seconds for {@code close()}. A stop waits for as long as its time lasts. */
  private Future<Void> awaitClose(String name) {
    ObjectVerticle object = objects.running(name);
    return !isLeaving || object == null || object.standing() == null ? Future.succeededFuture()
        : Future.future(closed -> object.run(() -> object.standing().suspend().onComplete(closed)));
  }

  /** The host stops. Without a log, it gives its objects to the nodes that can run them. */
  public Future<?> leave() {
    if (!directory.spreadsObjects() || isLeaving) {
      return Future.succeededFuture();
    }
    List<String> names = recipes.all().stream().map(each -> each.recipe.name()).toList();
    if (names.stream().noneMatch(this::isOfferedElsewhere)) {
      return Future.succeededFuture();
    }
    isLeaving = true;
    return directory.announceOffers().transform(told -> Future.join(names.stream().map(this::withdraw).toList()));
  }

  // ---------------------------------------------------------------- making them

  /** Gives the standing object of this name if it is on this node, and otherwise null. */
  private Future<StandingInstance> here(String name) {
    LocalObject entry = objects.entry(name);
    return entry == null ? Future.succeededFuture() : entry.made().map(ObjectVerticle::standing).otherwiseEmpty();
  }

  /** Makes the object if it is missing, and this node is the one to make it. */
  private Future<Void> make(String name) {
    Deployed recipe = recipes.find(name);
    if (recipe == null || !isOpen || isLeaving || objects.has(name) || !canRun()
        || (directory.spreadsObjects() ? directory.offers(name).values().stream().anyMatch(RecipeOffer::isHere)
            || hasFailed(recipe) && isOfferedElsewhere(name) : !directory.decides(name))) {
      return Future.succeededFuture();
    }
    ObjectType type = ObjectType.ofStanding(recipe.type.name());
    LocalObjects.Registered[] mine = new LocalObjects.Registered[1];
    return directory.claim(name, () -> mine[0] = objects.make(name, type, HostNotes.OF_STANDING, CreateOptions.FOR_EVER,
        isDurable, () -> new StandingInstance(recipes), null))
        .compose(owner -> mine[0] == null || !mine[0].created() ? Future.succeededFuture()
            : mine[0].entry().made().<Void>mapEmpty()
                .recover(why -> directory.release(name).transform(released -> Future.failedFuture(why))));
  }

  /** For a call that has found no object of this name. Returns whether there is one now. */
  public boolean makeNow(String name) {
    if (recipes.find(name) != null && directory.decides(name) && directory.placeOf(name).isEmpty()) {
      make(name);
      return objects.has(name);
    }
    return false;
  }

  /** At the leader: whether a missing object is about to be made by some node, so that its calls should wait. */
  public boolean isExpected(String name) {
    long nowMs = clock.nowMs();
    return (recipes.find(name) != null || !directory.offers(name).isEmpty())
        && nowMs < expectedUntilMs.computeIfAbsent(name, first -> nowMs + StandingInstance.CLASS_WAIT_MS);
  }

  /** Call this every second. */
  public void poll() {
    expectedUntilMs.keySet().removeIf(name -> objects.has(name) || directory.placeOf(name).isPresent()
        || !directory.decides(name) || recipes.find(name) == null && directory.offers(name).isEmpty());
    if (directory.spreadsObjects()) {
      recipes.all().stream().filter(this::hasFailed).forEach(failed -> withdrawn.add(failed.recipe.name()));
      withdrawn.forEach(this::passOn);
    }
  }

  // ---------------------------------------------------------------- other nodes

  /** What this node tells the others, by name. */
  public Map<String, RecipeOffer> offers() {
    Map<String, RecipeOffer> offers = new HashMap<>(standing.lackingLeader());
    if (isOpen && !isLeaving && canRun()) {
      recipes.all().stream().filter(each -> !hasFailed(each)).forEach(each -> offers.put(each.recipe.name(),
          new RecipeOffer(each.type.name(), directory.spreadsObjects() && objects.has(each.recipe.name()))));
    }
    return offers;
  }

  private boolean hasFailed(Deployed recipe) {
    return recentFailure(recipe).isPresent();
  }

  private Optional<FailedAttempt> recentFailure(Deployed recipe) {
    return Optional.ofNullable(recipe).map(Deployed::failure).filter(failure -> clock.nowMs() < failure.atMs()
        + (failure.isOfFactory() ? FACTORY_RESTS.pauseMs(failure.earlier()) : UNFIT_MS));
  }

  /** Why this node does not offer that name now, if the reason is its factory. */
  public Optional<String> factoryFailure(String name) {
    return recentFailure(recipes.find(name)).filter(FailedAttempt::isOfFactory).map(each -> each.why().getMessage());
  }

  /** The types of the objects with such a failure. */
  public List<String> failingTypes() {
    return recipes.all().stream().filter(each -> factoryFailure(each.recipe.name()).isPresent())
        .map(each -> each.type.name()).distinct().sorted().toList();
  }

  /** At a leader that does not offer this name: whether a leader that does would serve it. */
  public boolean lacksRecipe(String name) {
    LocalObject entry = objects.entry(name);
    ObjectVerticle object = entry == null ? null : entry.verticle;
    if (object != null && object.standing() != null && !object.standing().hasEverFailed()
        && factoryFailure(name).isPresent()) {
      return false; // that was in an earlier term, so a new leader tries its factory first
    }
    return entry == null ? directory.placeOf(name).isEmpty() : object == null || object.standing() != null;
  }

  /** Without a log: gives up an object that has no instance here, if another node can run it. */
  private Future<Void> passOn(String name) {
    if (!isOfferedElsewhere(name) || !withdrawn.remove(name)) {
      return Future.succeededFuture();
    }
    String cause = isLeaving ? Shipment.STOPPED : recipes.find(name) == null ? "where it was undeployed"
        : "which could not make its instance";
    return here(name).compose(object -> object == null ? Future.succeededFuture(true)
        : clock.ask(() -> host.moves().passOn(name, cause))).onSuccess(hasLeft -> {
          if (!hasLeft && recipes.find(name) == null) {
            withdrawn.add(name);
          }
        }).mapEmpty();
  }

  @Override
  public boolean isLeaving() {
    return isLeaving;
  }

  @Override
  public boolean isOfferedElsewhere(String name) {
    return !directory.offers(name).isEmpty();
  }

  @Override
  public String node() {
    return directory.address();
  }
}
