package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.object.ObjectType;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The recipes that are deployed on one Vert.x instance. They may come before its host, and outlive it. Thread-safe. */
@ApiStatus.Internal
public final class Recipes {
  /** Each node tells the others their names. */
  public static final int MOST = 1_000;

  private static final Runner NO_HOST = new Runner() { };

  final IdleRounds rounds = new IdleRounds();
  private final Map<String, List<Deployed>> byName = new ConcurrentHashMap<>();
  private final AtomicReference<Runner> runner = new AtomicReference<>(NO_HOST);
  private volatile Function<Boolean, Map<String, Object>> beans = isForKey -> Map.of();

  /** One deployment of a recipe. */
  public static final class Deployed {
    public final Recipe recipe;
    public final ObjectType type;
    final CallRules rules;
    final ContextInternal context;
    final ClassNotes notes;
    /** Completes when its latest instance is closed. */
    volatile Future<?> closed = Future.succeededFuture();
    private volatile FailedAttempt failure;
    private volatile Future<Void> lateOutcome = Future.succeededFuture();

    public Deployed(Recipe recipe, CallRules rules, ObjectType type, ContextInternal context) {
      this.recipe = recipe;
      this.rules = rules;
      this.type = type;
      this.context = context;
      notes = new ClassNotes(recipe.name());
    }

    /** It was deployed before its host, which now tries to run it. */
    public void triedLate(Future<Void> outcome) {
      lateOutcome = outcome;
    }

    /** Null unless the latest attempt to make an instance has failed. */
    public FailedAttempt failure() {
      return failure;
    }

    void failed(HoldfastException why, long nowMs) {
      FailedAttempt before = failure;
      failure = new FailedAttempt(why, nowMs, before == null ? 0 : before.earlier + 1);
    }

    void succeeded() {
      failure = null;
    }
  }

  /**
   * An attempt to make an instance that has failed.
   *
   * @param atMs on the host's clock
   * @param earlier how many attempts have failed in a row before it
   */
  public record FailedAttempt(HoldfastException why, long atMs, int earlier) {
    /** A factory may succeed later. A class that cannot take the stored state never will. */
    public boolean isOfFactory() {
      return why instanceof Failed;
    }
  }

  /** The host, as recipes and their objects see it. */
  public interface Runner {
    /** Fails if the object can never run here. */
    default Future<Void> deployed(Deployed recipe) {
      return Future.succeededFuture();
    }

    /** Completes when no instance of that deployment is left. */
    default Future<Void> undeployed(Deployed recipe) {
      return Future.succeededFuture();
    }

    /** Whether the host stops, and has asked others to run its objects. */
    default boolean isLeaving() {
      return false;
    }

    default boolean isOfferedElsewhere(String name) {
      return false;
    }

    /** How operators know this node. */
    default String node() {
      return "";
    }
  }

  /** Completes when the object runs here or elsewhere, or at once if there is no host yet. */
  public Future<Void> add(Deployed added) {
    Recipe recipe = added.recipe;
    synchronized (this) {
      Deployed first = find(recipe.name());
      // A verticle that is deployed again may have its classes from another loader.
      if (first != null && !(first.recipe.type().getName().equals(recipe.type().getName())
          && first.recipe.kind().equals(recipe.kind()))) {
        return Future.failedFuture(new WrongType("'" + recipe.name() + "' is already deployed here as a "
            + first.recipe.type().getName() + ", with SharedVerticle." + first.recipe.kind() + "; undeploy that first, "
            + "or use another name"));
      } else if (first == null && byName.size() >= MOST) {
        return Future.failedFuture(new TooLarge("'" + recipe.name() + "' was not deployed: a node has at most " + MOST
            + " singletons and durable objects. For one object per key, use SharedVerticle.perKey, or write an actor "
            + "(docs/durable-objects.md)"));
      }
      byName.merge(recipe.name(), List.of(added), (all, one) -> Stream.concat(all.stream(), one.stream()).toList());
    }
    return runner().deployed(added)
        .recover(refused -> remove(recipe.name(), added.context).transform(gone -> Future.failedFuture(refused)));
  }

  public Future<Void> remove(String name, ContextInternal context) {
    Deployed removed;
    synchronized (this) {
      List<Deployed> all = byName.getOrDefault(name, List.of());
      removed = all.stream().filter(each -> each.context == context).findAny().orElse(null);
      byName.compute(name, (same, before) -> removed == null ? before
          : all.size() == 1 ? null : all.stream().filter(each -> each != removed).toList());
    }
    // A host that has stopped first has only begun to close the instance.
    return removed == null ? Future.succeededFuture() : runner().undeployed(removed).eventually(() -> removed.closed);
  }

  /** Of several deployments, the earliest counts, so that a further one restarts nothing. Null if there is none. */
  public Deployed find(String name) {
    List<Deployed> all = byName.get(name);
    return all == null ? null : all.get(0);
  }

  public List<Deployed> all() {
    return byName.values().stream().map(all -> all.get(0)).toList();
  }

  /** The outcome that their deployments would have had if the host had been there first. */
  public Future<Void> confirm() {
    return Future.all(all().stream().map(each -> each.lateOutcome.recover(why -> tryAgain(each, why))).toList())
        .mapEmpty();
  }

  /** The host may have started before something that the factory needs. */
  private Future<Void> tryAgain(Deployed each, Throwable first) {
    // An attempt also succeeds if it meets the object while the one before drops it.
    return runner().deployed(each).compose(over -> each.failure == null
        || runner().isOfferedElsewhere(each.recipe.name()) ? Future.succeededFuture() : Future.failedFuture(first));
  }

  /** As in {@link Recipe#withBeans}, for the recipes that are deployed from now on. It is told which are perKey. */
  public void useBeans(Function<Boolean, Map<String, Object>> ofContainer) {
    beans = ofContainer;
  }

  public Function<Boolean, Map<String, Object>> beans() {
    return beans;
  }

  Runner runner() {
    return runner.get();
  }

  public void attach(Runner host) {
    runner.set(host);
  }

  public void detach(Runner host) {
    runner.compareAndSet(host, NO_HOST);
  }
}
