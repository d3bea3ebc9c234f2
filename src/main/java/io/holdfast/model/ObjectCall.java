package io.holdfast.model;

import io.holdfast.value.Value;
import java.util.Arrays;

/**
 * A call as an argument, for an object that makes it later. Whoever passes it needs the permission to make it.
 *
 * @param object the name of the object to call
 * @param op the operation's wire name
 * @param args a list by position, or a dict by name; None when there are none
 */
public record ObjectCall(String object, String op, Value args) {

  /** A call with these arguments, by position. */
  public static ObjectCall of(String object, String op, Object... arguments) {
    return new ObjectCall(object, op,
        Value.list(Arrays.stream(arguments).map(JavaValues::toValue).toArray(Value[]::new)));
  }
}
