package io.holdfast.object.reference;

import io.holdfast.value.ListValue;
import io.holdfast.value.StateJson;
import io.holdfast.value.Value;

/**
 * What an event tells a listener.
 *
 * @param method {@code None} if it stands for events that are lost
 * @param weight of the arguments
 */
record EventContent(Value method, ListValue arguments, long weight) {
  static final EventContent GAP = new EventContent(Value.none(), Value.list(), 0);

  boolean isSurelySame(EventContent other) {
    return this == other || method == other.method && StateJson.isSurelySame(arguments, other.arguments);
  }
}
