package io.holdfast.object.instance;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.OperationModel;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** An instance of a plain class without a state form. It lives in memory only. */
@ApiStatus.Internal
public class OpaqueInstance extends PlainObject<OpaqueInstance.OpaqueFact> {
  public sealed interface OpaqueFact permits Changed {
  }

  /** Records that an operation may have changed the instance. */
  record Changed(String operation) implements OpaqueFact {
  }

  OpaqueInstance(Object instance) {
    super(instance);
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    if (!operation.reads()) {
      commit(new Changed(operation.name()));
    }
    return null;
  }

  @Override
  protected void apply(OpaqueFact fact) {
    // the operation itself has changed the instance
  }

  @Override
  protected Stream<OpaqueFact> snapshot() {
    return Stream.empty();
  }
}
