package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException.BadArguments;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The deployments of a Vert.x instance that promise to keep a state: durable objects, keys and actors. They cannot run
 * on a host that would keep it in memory although the program has not said so. Whichever comes second fails: the
 * deployment, or the start of the host. Thread-safe.
 */
@ApiStatus.Internal
public final class StorageNeeds implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.storage";

  private final Map<Context, String> deployments = new LinkedHashMap<>(); // this and the next: guarded by this
  private BooleanSupplier wouldLose = () -> false;

  private StorageNeeds() {
  }

  public static StorageNeeds of(Vertx vertx) {
    return vertx.sharedData().<String, StorageNeeds>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new StorageNeeds());
  }

  /** Throws if the host would lose the state of the object or type with this name. */
  public synchronized void check(String name) {
    if (wouldLose.getAsBoolean()) {
      throw refusal(name);
    }
  }

  /** As {@link #check}, and also refuses later hosts that would, until the deployment is removed. */
  public synchronized void add(Context deployment, String name) {
    check(name);
    deployments.put(deployment, name);
  }

  public synchronized void remove(Context deployment) {
    deployments.remove(deployment);
  }

  /**
   * A host starts, or gets new options. Throws, and changes nothing, if it would lose the state of a deployment.
   *
   * @param losesState whether the host has neither a journal nor the permission to do without one. It must be
   *     false once the host stops
   */
  public synchronized void attach(BooleanSupplier losesState) {
    if (!deployments.isEmpty() && losesState.getAsBoolean()) {
      throw refusal(deployments.values().iterator().next());
    }
    wouldLose = losesState;
  }

  private static BadArguments refusal(String name) {
    return new BadArguments("the state of '" + name + "' cannot be stored, because this host has no journal. Deploy a "
        + "HostVerticle, or call Host.start with HostOptions.setData, before SharedObjects.connect or "
        + "SharedVerticle.ofPlain starts a host without one. To keep the state only in memory, turn on the setting "
        + "inMemory, or use HostOptions.setJournal(new MemoryJournal())");
  }
}
