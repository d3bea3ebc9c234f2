package io.holdfast.actor.scope;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.TypedProxies;
import java.lang.reflect.Type;
import org.jetbrains.annotations.ApiStatus;

/** A call that runs later, while its arguments are still objects. */
@ApiStatus.Internal
public record TypedCall(TypeModel type, OperationModel operation, Object[] arguments) {
  /**
   * Returns the call as it is stored.
   *
   * @throws BadArguments if an argument has no value, or would not arrive as it is
   */
  public ObjectCall to(String target) {
    Arguments values = TypedProxies.values(type, operation, arguments);
    for (int i = 0; i < values.size(); i++) {
      operation.checkArgumentIsReadable(i, values.value(i));
    }
    return new ObjectCall(target, operation.name(),
        ParameterNames.attach(operation.inOneValue(values), operation.versions().names(values.size())));
  }

  public Type result() {
    return OperationModel.resultType(operation.method());
  }
}
