package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The directory of a host without a cluster, which has every name.
 *
 * @param hasEntrances whether other processes can reach this host; if not, all its callers are in its own JVM
 */
@ApiStatus.Internal
public record LoneDirectory(String nodeId, BooleanSupplier hasEntrances) implements Directory {
  @Override
  public void call(Call call) {
    String name = call.target().name();
    call.fail(Missing.of(call.target(), hasEntrances.getAsBoolean() || Names.isAnonymous(name)
        ? Missing.noSuchObject(name)
        : new NoSuchObject("no object is called '" + HoldfastException.shortened(name) + "' in this JVM, which is not "
            + "connected to any other. Create it first, or connect to the JVM that has it: "
            + "SharedObjects.connect(vertx, \"host:7870\", key)")));
  }
}
