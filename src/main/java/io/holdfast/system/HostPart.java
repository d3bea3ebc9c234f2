package io.holdfast.system;

import io.vertx.core.Deployable;
import org.jetbrains.annotations.ApiStatus;

/** A verticle that a host deploys and undeploys itself. When Vert.x closes, it outlives those of the application. */
@ApiStatus.Internal
public interface HostPart extends Deployable {
}
