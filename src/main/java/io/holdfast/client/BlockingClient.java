package io.holdfast.client;

import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.vertx.core.Future;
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

  /** Sends the calls of a blocking proxy. */
  public interface Operations {
    /**
     * Calls an operation.
     *
     * @param proxy the result of a fluent method
     * @param cancel if it is not null, the call has no deadline, and is cancelled when this completes
     */
    Future<?> call(Object proxy, OperationModel operation, Object[] arguments, Future<?> cancel);
  }

  /** The operations of the object that has this name. */
  public Operations operationsOf(TypeModel model, String name) {
    ObjectProxy handler = ObjectProxy.behind(objects.proxy(model, objects.named(name)));
    return (proxy, operation, arguments, cancel) -> (cancel == null ? handler
        : handler.with(handler.terms().withTimeout(Long.MAX_VALUE).withCancel(CancelSignal.of(cancel))))
        .call(operation, arguments).map(result -> operation.isFluent() ? handler.orProxy(result, proxy) : result);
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
