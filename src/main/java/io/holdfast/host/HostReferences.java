package io.holdfast.host;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.object.reference.ReferenceHost;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** Lets the plain objects of a host use references. Their proxies share one client, which opens with the first. */
final class HostReferences implements ReferenceHost {
  private static final long CALL_MS = 30_000;

  private final Host host;
  private final Supplier<String> ids;
  private ReferenceScope client; // guarded by this

  HostReferences(Host host, Supplier<String> ids) {
    this.host = host;
    this.ids = ids;
  }

  @Override
  public Object proxy(RefValue reference, JavaType type) {
    return client().resolve(reference, type);
  }

  private synchronized ReferenceScope client() {
    if (client == null) {
      try { // a ServiceLoader would search the class path on an event loop
        client = Class.forName("io.holdfast.client.HostProxies").asSubclass(ProxySource.class).getConstructor()
            .newInstance().connect(host);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("this host cannot make proxies; keep io.holdfast.client in its jar", e);
      }
    }
    return client;
  }

  @Override
  public String newId() {
    return ids.get();
  }

  @Override
  public Future<Value> call(RefValue object, String operation, Arguments arguments) {
    PromisedCall call = new PromisedCall(new CallData(new CallTarget(object.name(), object.incarnation()), operation,
        arguments, Caller.anonymous(), host.clock().nowMs() + CALL_MS, null, null));
    host.router().call(call);
    return call.answer();
  }
}
