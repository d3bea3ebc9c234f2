package io.holdfast.client;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.client.call.CancelSignal;
import io.holdfast.client.call.Reference;
import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.RefValue;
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

  /** The handler of a blocking proxy. As a reference, it is the same as the proxy with Futures that it wraps. */
  public interface Wrapper extends ReferenceHandler {
    Operations operations();

    /** The same kind of proxy, which sends its calls through these operations. */
    Object proxyWith(Operations other);

    @Override
    default RefValue knownReference() {
      return operations().handler.knownReference();
    }

    @Override
    default Future<RefValue> presentReference() {
      return operations().handler.presentReference();
    }

    @Override
    default JavaType storedType() {
      return operations().handler.storedType();
    }
  }

  /** Sends the calls of a blocking proxy. */
  public static final class Operations {
    private final ObjectProxy handler;

    Operations(ObjectProxy handler) {
      this.handler = handler;
    }

    ObjectProxy handler() {
      return handler;
    }

    /**
     * Calls an operation.
     *
     * @param proxy the result of a fluent method
     * @param cancel if it is not null, the call has no deadline, and is cancelled when this completes
     */
    public Future<?> call(Object proxy, OperationModel operation, Object[] arguments, Future<?> cancel) {
      return (cancel == null ? handler
          : handler.with(handler.terms().withTimeout(Long.MAX_VALUE).withCancel(CancelSignal.of(cancel))))
          .call(proxy, operation, arguments)
          .map(result -> operation.isFluent() ? handler.orProxy(result, proxy, operation) : result);
    }

    public boolean meansSameAs(Object proxy) {
      return handler.meansSameAs(proxy);
    }

    public int hashOfName() {
      return handler.hashOfName();
    }
  }

  /** The operations of the object that has this name. */
  public Operations operationsOf(TypeModel model, String name) {
    return new Operations(objects.handler(model, objects.named(name)));
  }

  /** The operations of an object whose reference has come in a value. */
  public Operations operationsOf(TypeModel model, RefValue object, JavaType type) {
    return new Operations(objects.handler(model, Reference.received(object, type)));
  }

  public NamedExceptions namedExceptions() {
    return objects.namedExceptions();
  }

  /** Makes proxies for the references in results. */
  public ReferenceScope received() {
    return objects.received();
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
  public <T> T receivingIf(T proxy, BooleanSupplier wanted) {
    ObjectProxy handler = ObjectProxy.behind(proxy);
    return handler.with(handler.terms().withWanted(wanted)).newProxy();
  }
}
