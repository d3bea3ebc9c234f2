package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.worker.WorkerClass;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The types of actors that workers have offered. They are in a durable dict, so that their calls wait for a worker also
 * after a restart. The host that has the dict tells the other nodes its version, and these read it when that has
 * changed. Where no worker has ever offered a type, there is no dict and no message. Thread-safe.
 */
final class OfferedActors {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.host.objects.OfferedActors");
  private static final String NAME = "holdfast.actor-types";
  private static final int MOST_TYPES = 1_000;
  private static final long LONGEST_READ_MS = 5_000;
  /** A silent node must not keep a worker from attaching. */
  private static final long LONGEST_TELLING_MS = 2_000;

  private final ActorClasses classes;
  private final SchemaRegistry schemas;
  private final LocalObjects objects;
  private final Directory directory;
  private final Scheduler clock;
  private final Consumer<Call> router;
  private final Set<String> told = ConcurrentHashMap.newKeySet(); // questions must not pile up at a silent node
  private final Map<String, List<Runnable>> held = new ConcurrentHashMap<>(); // by type; changed under its own lock
  private volatile Value version = Value.none(); // of the dict, when it was read last
  private volatile boolean hasRead;
  private Future<Void> latest = Future.succeededFuture(); // guarded by this
  private Future<Void> firstRead = Future.succeededFuture(); // likewise; the latest attempt

  @Message.Topic("actors.offered")
  private record Version(Value version) implements Message<Void> {
  }

  OfferedActors(ActorClasses classes, SchemaRegistry schemas, LocalObjects objects, Directory directory,
      Scheduler clock, Consumer<Call> router) {
    this.schemas = schemas;
    this.classes = classes;
    this.objects = objects;
    this.directory = directory;
    this.clock = clock;
    this.router = router;
    directory.answer(Version.class, (from, said) -> catchUp(said.version));
  }

  /** Stores these types. Completes when the nodes know them. */
  Future<Void> publish(DictValue types) {
    return inOrder(() -> {
      if (classes.countWith(types) > MOST_TYPES) {
        throw new TooLarge("workers have offered " + MOST_TYPES + " types of actors, the limit; remove unused ones "
            + "with 'holdfast call " + NAME + " pop TYPE'");
      }
      return call("", "create", Value.of("dict"), Value.of(NAME))
          .compose(made -> hasRead ? Future.<Void>succeededFuture() : read())
          .compose(known -> call(NAME, "update", classes.withKnownRates(types))).compose(stored -> read());
    }).compose(known -> clock.atMost(LONGEST_TELLING_MS,
        Future.join(schemas.exchange(), Future.join(directory.otherNodes().stream().map(this::tell).toList()))));
  }

  /** Call it at the start, and every second. Completes when this host knows what its own dict has. */
  Future<Void> look() {
    LocalObject dict = objects.entry(NAME);
    return dict == null ? Future.succeededFuture() : dict.made().compose(running -> {
      directory.otherNodes().stream().filter(told::add)
          .forEach(node -> tell(node).onComplete(done -> told.remove(node)));
      return catchUp(versionHere());
    }).otherwiseEmpty();
  }

  /** Runs a call of an actor. If its class is unknown, this node may have just started, and reads the dict first. */
  void whenKnown(String type, Runnable call) {
    if (!held.containsKey(type) && (classes.model(type) != null || directory.decides() && !objects.has(NAME))) {
      call.run();
      return;
    }
    synchronized (held) {
      List<Runnable> calls = held.computeIfAbsent(type, first -> new ArrayList<>());
      calls.add(call);
      if (calls.size() > 1) {
        return;
      }
    }
    inOrder(this::read).onComplete(done -> {
      synchronized (held) {
        held.get(type).forEach(Runnable::run);
        held.remove(type); // last, so that no call overtakes them
      }
    });
  }

  /** Completes when this host has read the dict since its start, or has just learned that there is none. */
  Future<Void> readOnce() {
    if (hasRead) {
      return Future.succeededFuture();
    }
    Promise<Void> done = Promise.promise();
    synchronized (this) {
      if (!firstRead.isComplete()) {
        return firstRead;
      }
      firstRead = done.future();
    }
    inOrder(this::read).recover(why -> why instanceof NoSuchObject ? Future.succeededFuture()
        : Future.failedFuture(new Unavailable("the call did not run, because this host cannot learn yet which actors "
            + "workers have offered (" + why.getMessage() + "); try again in a moment"))).onComplete(done);
    return done.future();
  }

  /** The next host of this Vert.x instance may have another journal. */
  void close() {
    if (hasRead) {
      classes.offered(DictValue.of(), 0, WorkerClass::new, (type, why) -> { });
    }
  }

  /** Read from another thread, it may be a moment old. The next look makes up for that. */
  private Value versionHere() {
    ObjectVerticle dict = objects.running(NAME);
    return dict == null ? Value.none() : Value.of(dict.runtime().incarnation() + "." + dict.runtime().factNumber());
  }

  private Future<Void> tell(String node) {
    return directory.ask(node, new Version(versionHere()));
  }

  private Future<Void> catchUp(Value now) {
    return inOrder(() -> now.equals(version) ? Future.succeededFuture()
        : read().andThen(done -> version = done.succeeded() ? now : version));
  }

  private Future<Void> read() {
    return call(NAME, "copy").map(types -> {
      hasRead = true;
      classes.offered((DictValue) types, MOST_TYPES, WorkerClass::new, (type, why) ->
          log.warn("the entry {} of '{}' is ignored: {}", HoldfastException.shortened(type.toString()), NAME, why));
      return null;
    });
  }

  /** An earlier read must not replace a later one. */
  private Future<Void> inOrder(Supplier<Future<Void>> step) {
    Promise<Void> done = Promise.promise();
    Future<Void> before;
    synchronized (this) {
      before = latest;
      latest = done.future();
    }
    before.transform(over -> step.get()).onComplete(done);
    return done.future();
  }

  private Future<Value> call(String object, String operation, Value... arguments) {
    PromisedCall call = new PromisedCall(new CallData(CallTarget.of(object), operation,
        Arguments.positional(arguments), Caller.anonymous(), clock.nowMs() + LONGEST_READ_MS, null, null));
    router.accept(call);
    return call.answer();
  }
}
