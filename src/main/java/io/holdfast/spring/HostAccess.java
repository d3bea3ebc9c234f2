package io.holdfast.spring;

import io.holdfast.client.SharedObjects;
import java.util.Optional;
import org.springframework.beans.factory.DisposableBean;

/** How the application reaches its objects: through a host of its own, or through others. */
sealed interface HostAccess extends DisposableBean permits EmbeddedHost, OtherHosts {
  SharedObjects objects();

  /** Why calls cannot be served now; empty if they can. May block for a moment. */
  Optional<String> notReady();
}
