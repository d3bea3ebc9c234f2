package io.holdfast.client;

import io.holdfast.host.Host;
import io.holdfast.host.ProxySource;
import io.holdfast.model.reference.ReferenceScope;
import org.jetbrains.annotations.ApiStatus;

/** Gives a host the proxies for the references that its objects receive. */
@ApiStatus.Internal
public final class HostProxies implements ProxySource {
  @Override
  public ReferenceScope connect(Host host) {
    return SharedObjects.over(host.vertx(), new LocalPath(host)).received();
  }
}
