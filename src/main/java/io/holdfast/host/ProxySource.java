package io.holdfast.host;

import io.holdfast.model.reference.ReferenceScope;
import org.jetbrains.annotations.ApiStatus;

/** Makes the proxies that a host gives its objects. The client depends on the host, so it is found by its name. */
@ApiStatus.Internal
public interface ProxySource {
  /** Opens a session, in which the proxies of the returned scope make their calls. */
  ReferenceScope connect(Host host);
}
