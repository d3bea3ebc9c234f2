package io.holdfast.actor.java;

import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorAccess;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.scope.ActorScope;
import io.holdfast.actor.scope.OperationScope;
import java.util.function.LongSupplier;

/** An instance that only converts values. It belongs to no actor, but knows a key and the time. For one thread. */
final class DetachedInstance implements ActorScope {
  private final JavaActorClass type;
  private final LongSupplier wallMs;
  private Actor<?> actor; // null before the first value
  private String key;
  private boolean knowsKey; // the instance has asked for it, and may have cached what follows from it

  DetachedInstance(JavaActorClass type, LongSupplier wallMs) {
    this.type = type;
    this.wallMs = wallMs;
  }

  /** Returns the instance for the values of the actor with this key. Throws what the factory throws. */
  Actor<?> forKey(String next) {
    if (actor == null || knowsKey && !next.equals(key)) {
      actor = type.newInstance();
      ActorAccess.belongTo(actor, this);
    }
    key = next;
    return actor;
  }

  @Override
  public String key() {
    knowsKey = true;
    return key;
  }

  @Override
  public long wallMs() {
    return wallMs.getAsLong();
  }

  @Override
  public ActorSite home() {
    throw outsideOperation();
  }

  @Override
  public OperationScope operationOf(Object instance) {
    throw outsideOperation();
  }

  private static IllegalStateException outsideOperation() {
    return new IllegalStateException("this conversion runs outside the actor; let it use only its "
        + "arguments, key() and now()");
  }
}
