package io.holdfast.actor.scope;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.Outgoing;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.TypedProxies;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** What one operation in Java sends and schedules, whether its class extends {@code Actor} or has a {@code Self}. */
@ApiStatus.Internal
public class EffectScope {
  public final Effects effects;
  final ActorSite home;
  final Activation activation;

  /** An actor or a key that this operation may call. */
  public record Target(String name, TypeModel type) {
  }

  public EffectScope(ActorSite home, Activation activation) {
    this.home = home;
    this.activation = activation;
    effects = activation.effects();
  }

  public final Instant now() {
    return Instant.ofEpochMilli(home.clock().wallMs());
  }

  public final TypeModel ownType() {
    return home.actorClass().type().model();
  }

  public final EntryEffects entries() {
    if (effects.entries() == null) {
      throw new IllegalStateException("refused() cannot wait for entries; send this actor a message that uses them");
    }
    return effects.entries();
  }

  /** @param declaration an interface that is marked {@code SharedType}, or a class that {@code perKey} has deployed */
  public final Target target(Class<?> declaration, String key) {
    ActorClass plain = declaration.isInterface() ? null : home.classes().perKeyOf(declaration);
    if (plain != null) {
      return new Target(ActorNames.of(plain.name(), key), plain.type().model());
    } else if (!declaration.isInterface() && TypeModel.declarationOf(declaration) == null) {
      throw new Unavailable("the keys of " + declaration.getName() + " cannot be called, because this host has no "
          + "deployment of that class; deploy it on every host, with SharedVerticle.perKey");
    }
    return new Target(home.requireClassOf(ActorNames.of(declaration, key), activation.cause()),
        TypedProxies.model(declaration));
  }

  /** Sends a message that is given as a method reference and its arguments. */
  public final void send(Class<?> type, String key, Serializable operation, Object... arguments) {
    Target target = target(type, key);
    effects.send(MethodRefs.call(target.type, operation, arguments).to(target.name), true);
  }

  /** Sends a message to any object by its name. */
  public final Outgoing send(ObjectCall message) {
    return effects.send(ParameterNames.attach(message, List.of()), false);
  }

  public final void remind(String name, Instant time, Serializable operation, Object... arguments) {
    effects.remind(name, time.toEpochMilli(), 0, ownCall(operation, arguments));
  }

  public final void remind(String name, Duration delay, Serializable operation, Object... arguments) {
    remind(name, now().plus(delay), operation, arguments);
  }

  public final void remindEvery(String name, Duration period, Serializable operation, Object... arguments) {
    effects.remindEvery(name, now().plus(period).toEpochMilli(), period.toMillis(), ownCall(operation, arguments));
  }

  private ObjectCall ownCall(Serializable operation, Object[] arguments) {
    return MethodRefs.call(ownType(), operation, arguments).to(home.name());
  }

  public final Optional<Instant> reminder(String name) {
    return Optional.ofNullable(effects.reminder(name)).map(set -> Instant.ofEpochMilli(set.atMs()));
  }
}
