package io.holdfast.client;

import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/** What the blocking views need of a client, beyond its API. */
@ApiStatus.Internal
public final class BlockingClient {
  private final SharedObjects objects;

  BlockingClient(SharedObjects objects) {
    this.objects = objects;
  }

  /**
   * The client, with Futures that complete on the thread that brings the answer. The context of a worker verticle could
   * not complete them while its thread waits.
   */
  public SharedObjects objects() {
    return objects;
  }

  /** Returns a proxy for the same object that is a holder of its own. */
  @SuppressWarnings("unchecked") // the new proxy implements the same interface
  public <T> T newHolder(T proxy) {
    ObjectProxy handler = ObjectProxy.behind(proxy);
    return (T) objects.proxy(handler.model(), handler.reference());
  }

  /**
   * Returns a proxy whose calls ask before they accept a result. If it is not wanted, the object keeps or gets back
   * what the call removed, and the call fails.
   *
   * @param wanted may be asked several times and on any thread; must not block
   */
  @SuppressWarnings("unchecked") // as above
  public <T> T receivingIf(T proxy, BooleanSupplier wanted) {
    ObjectProxy handler = ObjectProxy.behind(proxy);
    return (T) handler.with(handler.terms().withWanted(wanted)).newProxy();
  }
}
