package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.RestoredObject.Dormant;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.object.HostNotes;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.instance.StandIn;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.overview.Overview.Event;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object of this JVM, from the moment that its name is taken: being created, running, or restored from the journal
 * and not called yet. {@link LocalObjects} changes it. Thread-safe.
 */
@ApiStatus.Internal
public final class LocalObject {
  public final String name;
  public final int partition;
  final String creator; // the user; null for none
  List<QuotaAccount> accounts; // guarded by the Quotas; null while they do not know the object
  public final boolean lasts; // the journal keeps it
  final Promise<ObjectVerticle> made = Promise.promise();
  final Promise<Void> deployed = Promise.promise(); // or failed; may not be durable yet
  public volatile ObjectVerticle verticle; // null before it is created, and while it is dormant
  volatile boolean revived; // it existed before this host was started
  volatile Dormant dormant; // null unless its class is missing
  final AtomicReference<Runnable> wake = new AtomicReference<>(); // deploys it; null if that has begun
  volatile Future<String> deployment;
  volatile HoldfastException disowned; // null unless another host leads its partition now
  final long madeWallMs; // on whichever node; the older of two objects of one name keeps it
  volatile boolean belongsToProgram; // which has made the instance, and would deploy it again after a restart
  boolean isMoving; // to or from another node; on the core's thread
  private final AtomicLong awaitsClassUntilMs = new AtomicLong(Long.MAX_VALUE); // set by the first call that waits
  volatile Arrival arrival; // null unless it was in the memory of another node before

  /** @param whence as the text of {@link #lastMove} */
  record Arrival(long atMs, String whence) {
  }

  LocalObject(String name, DictValue options, boolean lasts, int partition, long madeWallMs) {
    this.madeWallMs = madeWallMs;
    this.partition = partition;
    creator = HostNotes.creator(options);
    this.name = name;
    this.lasts = lasts;
  }

  /** It ends with this node, even if its type could move. */
  public void keepHere() {
    belongsToProgram = true;
  }

  /** When it came to this node, from where and why. Empty if it was made here. */
  public Optional<Event> lastMove(Directory directory, long nowMs) {
    return revived || dormant != null ? directory.lastTakeover(partition)
        : Optional.ofNullable(arrival).map(its -> new Event(nowMs - its.atMs, its.whence));
  }

  /** Whether its instance lives in a worker. */
  public boolean isStandIn() {
    ObjectVerticle object = verticle;
    return object != null && object.runtime().type().model().declaration() == StandIn.class;
  }

  /** Deploys the object first, if it comes from the journal and has not been called yet. */
  public Future<ObjectVerticle> made() {
    Dormant sleeper = dormant;
    if (sleeper != null) {
      return Future.failedFuture(new Unavailable("'" + name + "' is in the journal but cannot be used now: "
          + sleeper.why() + "; start the host with that class (--classpath, --deploy), or register it"));
    }
    Runnable first = wake.getAndSet(null);
    if (first != null) {
      first.run();
    }
    return made.future();
  }

  /** As {@link #made}, for a call. The first calls of a dormant object wait for its class. */
  public Future<ObjectVerticle> madeForCall(Scheduler clock, long deadlineMs) {
    Dormant sleeper = dormant;
    if (sleeper == null || !sleeper.lacksClass()) {
      return made();
    }
    long nowMs = clock.nowMs();
    long untilMs = awaitsClassUntilMs.accumulateAndGet(nowMs + StandingInstance.CLASS_WAIT_MS, Math::min);
    long waitMs = Math.min(deadlineMs, untilMs) - nowMs;
    return waitMs <= 0 ? made() : clock.atMost(waitMs, made.future())
        .compose(over -> made.future().isComplete() ? made.future() : made());
  }

  /** The state for a snapshot; empty if the object is gone or was never created. */
  Future<Optional<Captured>> capture() {
    Dormant sleeper = dormant;
    if (sleeper != null) {
      return Future.succeededFuture(Optional.of(sleeper.capture()));
    }
    return made().compose(ObjectVerticle::capture).map(Optional::of)
        .recover(failed -> {
          if (!revived && made.future().failed() || verticle.runtime().isClosed()) {
            return Future.succeededFuture(Optional.empty());
          }
          // Lack of heap breaks no object, and its stored records would need far more of it.
          return failed instanceof OutOfMemoryError ? Future.failedFuture(failed)
              : Future.succeededFuture(Optional.of(Captured.asItWasKept(described())));
        });
  }

  /** See {@link ObjectVerticle#eraseRemoved}. */
  Future<Void> eraseRemoved() {
    return made().transform(made -> made.failed() ? Future.succeededFuture() // it has no files then
        : made.result().eraseRemoved().recover(e -> verticle.runtime().isClosed() ? Future.succeededFuture()
            : Future.failedFuture(e)));
  }

  /** The object as callers see it; null before it can be called. */
  public Made shown() {
    Dormant sleeper = dormant;
    return sleeper != null ? sleeper.made() : revived || made.future().succeeded() ? described() : null;
  }

  private Made described() {
    ObjectRuntime object = verticle.runtime();
    return new Made(name, object.incarnation(), object.type().name(), object.options());
  }
}
