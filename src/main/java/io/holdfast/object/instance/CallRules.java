package io.holdfast.object.instance;

import io.holdfast.object.reference.ListenerRemoval;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a deployment says about the calls of a plain object.
 *
 * @param timeLimitMs after which a method that has not finished is aborted; 0 for none
 * @param isReentrant whether other calls run while the Future of a method is pending
 * @param listenerRemoval the methods that the host calls for a listener that has ended
 */
@ApiStatus.Internal
public record CallRules(long timeLimitMs, boolean isReentrant, ListenerRemoval listenerRemoval) {
  public static final CallRules DEFAULT = new CallRules(0, false, ListenerRemoval.UNDECLARED);
  public static final String NOT_WITH_STATE = "an object with a stored state cannot be reentrant, because one call "
      + "would store the half-made changes of another. Move the methods that wait to a singleton without a state";
}
