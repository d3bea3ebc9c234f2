package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.Value;

/**
 * What another object has answered an actor in a worker. An error is data here, so that the worker can tell it from a
 * failure of its own connection.
 *
 * @param code of the error, such as {@code Failed}; empty for a result
 * @param type the class of the exception, if the code is {@code Failed}
 */
public record ActorReply(Value result, String code, String type, String message) {
  private static final int LONGEST_MESSAGE = 4_096;

  /** The reply for an error. */
  public static ActorReply of(HoldfastException error) {
    String message = error.getMessage();
    return new ActorReply(Value.none(), error.code().label(), error instanceof Failed failed ? failed.type() : "",
        message.length() <= LONGEST_MESSAGE ? message : message.substring(0, LONGEST_MESSAGE) + "…");
  }
}
