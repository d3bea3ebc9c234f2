package io.holdfast.client;

import io.holdfast.client.call.CancelSignal;
import io.vertx.core.internal.ContextInternal;

/**
 * States of actors: those that a search finds, or those that one actor has one after the other.
 *
 * @param <S> the class of the states
 */
public class StateStream<S> extends PagedStream<ActorState<S>, StateStream<S>> {
  StateStream(Shared client, ContextInternal context, PageSource<ActorState<S>> source, CancelSignal cancel) {
    super(client, context, source, cancel);
  }
}
