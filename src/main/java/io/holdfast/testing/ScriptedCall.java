package io.holdfast.testing;

import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * One call of a script.
 *
 * @param method its Java name
 * @param json the arguments
 * @param awaited the result for which the call is repeated, as JSON; null for an ordinary call
 * @param limit of that wait
 */
@ApiStatus.Internal
public record ScriptedCall(String method, List<String> json, String awaited, Duration limit) implements Serializable {
  public List<Value> values() {
    return json.stream().map(ValueJson::fromText).toList();
  }

  Arguments arguments() {
    return Arguments.positional(values());
  }

  public String operation() {
    return Names.snakeCase(method);
  }

  OperationModel in(TypeModel model) {
    return model.operation(operation()).choose(arguments());
  }

  public boolean waits() {
    return awaited != null;
  }

  @Override
  public String toString() {
    return method + "(" + String.join(", ", json) + ")";
  }
}
