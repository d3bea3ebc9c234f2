package io.holdfast.actor.plain;

import io.holdfast.actor.code.ActorSite;
import io.holdfast.model.CallTarget;
import io.holdfast.object.reference.ListenerRemoval;
import io.holdfast.object.reference.ReferenceHost;
import io.holdfast.object.reference.ReferenceOwner;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;

/** A loaded key, as its listeners see it. */
final class KeyOwner implements ReferenceOwner {
  private final PerKeyCode code;
  private volatile ReferenceHost services; // a host that stops can no longer be looked up, but still ends listeners

  KeyOwner(PerKeyCode code) {
    this.code = code;
  }

  @Override
  public ActorSite host() {
    return code.home;
  }

  @Override
  public RefValue reference() {
    return new RefValue(code.home.name(), code.type.name(), CallTarget.ANY);
  }

  @Override
  public ListenerRemoval listenerRemoval() {
    return code.type.deployment.rules().listenerRemoval();
  }

  @Override
  public boolean isInCall() {
    return code.isInCall();
  }

  @Override
  public boolean isInTransaction() {
    return code.home.isInTransaction();
  }

  @Override
  public void afterTurns(Runnable body) {
    throw new IllegalStateException("the events of a key wait for their call, and not for a further turn");
  }

  @Override
  public Future<Void> durable() {
    return code.home.durable();
  }

  @Override
  public ReferenceHost services() {
    services = services != null ? services : code.type.deployment.references().get();
    return services;
  }
}
