package io.holdfast.host;

import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.routing.Router;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.ObjectVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The objects that verticles have deployed. Instances and deployments that give the same name and class share the first
 * object, as they would share a server. When the last of them is undeployed, the next deployment replaces the object.
 * Until then it stays, unless it is that of a {@link SharedVerticle}. Thread-safe.
 */
final class VerticleObjects {
  /** The object is gone at once. Without a leader, nobody takes the news that its name is free. */
  private static final long LONGEST_DROP_MS = 5_000;

  private final Vertx vertx;
  private final Router router;
  private final LocalObjects objects;
  private final Map<String, Deployed> byName = new HashMap<>(); // guarded by this

  private static final class Deployed {
    private final Class<?> type;
    private final Promise<Created> made = Promise.promise();
    private final Set<ContextInternal> verticles = new HashSet<>(); // this and the rest: guarded as above
    private boolean endsWithThem;
    private Promise<Void> dropped; // null until it is being dropped

    Deployed(Class<?> type) {
      this.type = type;
    }
  }

  VerticleObjects(Vertx vertx, Router router, LocalObjects objects) {
    this.vertx = vertx;
    this.router = router;
    this.objects = objects;
  }

  /** @param make deploys the object; fails if the name is taken */
  Future<Created> deploy(String name, Class<?> type, Supplier<Future<Created>> make) {
    ContextInternal verticle = VertxHost.of(vertx).currentVerticle();
    if (verticle == null) {
      return make.get();
    }
    Deployed before;
    Deployed own;
    synchronized (this) {
      before = byName.get(name);
      boolean isInUse = before != null && !before.verticles.isEmpty() && lives(name, before);
      // A verticle that is deployed again may have its classes from another loader.
      boolean isOther = before != null && !before.type.getName().equals(type.getName());
      if (isInUse && before.verticles.contains(verticle) || isOther && lives(name, before)) {
        return before.made.future().transform(made -> make.get()); // which says that the name is taken
      }
      own = isInUse ? before : new Deployed(type);
      own.verticles.add(verticle);
      byName.put(name, own);
    }
    verticle.closeFuture().add(closed -> release(name, own, verticle).onComplete(done -> closed.succeed()));
    if (own != before) {
      (before == null ? Future.succeededFuture() : drop(name, before)).compose(free -> make.get()).onComplete(own.made);
    }
    Promise<Created> answer = verticle.promise();
    own.made.future().map(made -> own != before ? made : new Created(name, made.type(), made.incarnation(), false))
        .onComplete(answer);
    return answer.future();
  }

  /** The object of this name is dropped when the last of its verticles is undeployed. */
  synchronized void endWithVerticles(String name) {
    byName.get(name).endsWithThem = true;
  }

  /** An older object has taken the name. A {@link SharedVerticle} would stay deployed with nothing to serve. */
  void replaced(String name) {
    List<ContextInternal> verticles;
    synchronized (this) {
      Deployed object = byName.get(name);
      verticles = object == null || !object.endsWithThem ? List.of() : List.copyOf(object.verticles);
    }
    verticles.stream().map(ContextInternal::deploymentID).distinct().forEach(vertx::undeploy);
  }

  /** A client may have dropped it. */
  private boolean lives(String name, Deployed object) {
    Future<Created> made = object.made.future();
    ObjectVerticle running = objects.running(name);
    return !made.isComplete()
        || made.succeeded() && running != null && running.runtime().incarnation() == made.result().incarnation();
  }

  private Future<Void> release(String name, Deployed object, ContextInternal verticle) {
    synchronized (this) {
      object.verticles.remove(verticle);
      if (!object.verticles.isEmpty() || !object.endsWithThem && lives(name, object)) {
        return Future.succeededFuture();
      }
    }
    return drop(name, object);
  }

  /** Completes when the name is free. */
  private Future<Void> drop(String name, Deployed object) {
    Promise<Void> dropped = Promise.promise();
    synchronized (this) {
      if (object.dropped != null) {
        return object.dropped.future();
      }
      object.dropped = dropped;
    }
    object.made.future().compose(made -> {
      if (!lives(name, object)) {
        return Future.succeededFuture();
      }
      PromisedCall drop = new PromisedCall(new CallTarget(name, made.incarnation()), CommonNames.REMOVAL,
          Arguments.none(), Caller.anonymous());
      router.call(drop);
      return drop.answer().timeout(LONGEST_DROP_MS, TimeUnit.MILLISECONDS);
    }).onComplete(done -> {
      synchronized (this) {
        byName.remove(name, object);
      }
      dropped.complete();
    });
    return dropped.future();
  }
}
