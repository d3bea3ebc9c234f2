package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.cluster.ClusterDirectory;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.StopTime;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.Moves;
import io.holdfast.host.routing.Router;
import io.holdfast.host.session.Ledgers;
import io.holdfast.object.Clock;
import io.holdfast.object.instance.StorageNeeds;
import io.holdfast.overview.History;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the {@link HostParts} in order, runs their chores, and stops them. Thread-safe. */
final class HostLife {
  private static final Logger log = LoggerFactory.getLogger(Host.class);
  /** Above this share of the limit of objects, the host drops what can be spared. */
  private static final int FULL_PERCENT = 90;
  /** How long a stop waits for the next owner. The other hosts may be stopping, too. */
  private static final long LONGEST_HAND_OVER_MS = 10_000;
  /** A singleton that is slow to leave must not use up the time of the other objects. */
  private static final long RESERVE_FOR_MOVES_MS = 2_000;

  final Promise<Host> ready = Promise.promise();
  /** Completes when other nodes can reach the host. It may still wait for a leader. */
  final Promise<Void> joined = Promise.promise();
  volatile boolean isStopped;
  private final Host host;
  private final HostParts parts;
  private final Vertx vertx;
  private final HostOptions options;
  private final Scheduler clock;
  private final Directory directory;
  private final Router router;
  private final Path data; // null unless the host has opened its journal itself
  private final Runnable stopWatchingClasses;
  private final List<Clock.Timer> chores;
  private volatile Clock.Timer idleChore;
  private final AtomicLong nextCheckpointMs = new AtomicLong(Long.MIN_VALUE);
  private final Closeable closeHook = done -> stop().onComplete(done);
  private Future<Void> stopped; // guarded by this; null until somebody stops the host

  HostLife(Host host, HostParts parts, Path data) {
    this.host = host;
    this.parts = parts;
    this.data = data;
    vertx = parts.vertx;
    options = parts.options;
    clock = parts.clock;
    directory = parts.directory;
    router = parts.router;
    stopWatchingClasses = parts.extension.classes().whenChanged(() ->
        parts.extension.classes().models().forEach(parts.types::notePlanning));
    idleChore = dropIdleRegularly();
    chores = List.of(clock.every(Ledgers.SWEEP_EVERY_MS, this::sweep),
        clock.every(History.SAMPLE_EVERY_MS, parts.overview::sample), () -> idleChore.stop());
  }

  Future<Host> start() {
    return Future.succeededFuture(this).compose(HostLife::begin)
        .recover(failed -> stop().transform(over -> Future.failedFuture(failed))).onComplete(ready)
        .onFailure(joined::tryFail);
  }

  private Future<Host> begin() {
    ((VertxInternal) vertx).addCloseHook(closeHook);
    if (!VertxHost.of(vertx).enter(host)) {
      throw new IllegalStateException("this Vert.x instance has a host already; Host.of(vertx) returns it");
    }
    parts.types.recipes().attach(parts.recipeObjects);
    Future<Void> started;
    if (directory instanceof ClusterDirectory cluster) {
      parts.objects.serve(); // objects in memory; the owner has the others
      router.open();
      cluster.whenOwning(parts.standing::makeAgain);
      started = cluster.open();
    } else {
      started = parts.journal.start(parts.partitions.first()).onSuccess(read -> router.open());
    }
    return parts.partitions.heap().watch(started.compose(connected -> parts.address.open())
            .onSuccess(joined::tryComplete).compose(open -> directory.ready()))
        .compose(reached -> {
          refuseUnchosenMemory(options);
          return parts.extension.open();
        })
        .compose(open -> options.hasChosenJournal() && directory instanceof ClusterDirectory cluster
            && cluster.hasNoLog() ? parts.address.showWithoutLog() : Future.succeededFuture())
        // The program may yet start a host in place of one that its clients have started.
        .compose(open -> VertxHost.of(vertx).ofClients().isEmpty() ? parts.recipeObjects.open()
            : Future.succeededFuture()).map(host);
  }

  /** A node without a journal in a cluster of voters loses nothing, because the voters store the objects. */
  private void refuseUnchosenMemory(HostOptions wanted) {
    StorageNeeds.of(vertx).attach(() -> !isStopped && !wanted.hasChosenJournal() && !wanted.isCallsOnly()
        && (!(directory instanceof ClusterDirectory cluster) || cluster.hasNoLog()));
  }

  void sayIfItWaits(Runnable withoutHosts) {
    HostStart.sayIfItWaits(directory, clock, ready.future(), "", withoutHosts);
  }

  // ---------------------------------------------------------------- several hosts for one Vert.x instance

  /** See {@link Host#takeOver}. */
  Future<Host> takeOver(HostOptions wanted) {
    if (wanted.getData() != null || wanted.getJournal().durable()) {
      return Future.failedFuture(new IllegalStateException("clients of this Vert.x instance already use the objects of "
          + "other nodes; start a host with a journal before you call SharedObjects.connect"));
    }
    return OwnThreads.HOST.run(vertx, () -> {
      refuseUnchosenMemory(wanted);
      wanted.getTypes().forEach(host::register);
      host.setLimits(wanted);
      options.adopt(wanted);
      idleChore.stop();
      idleChore = dropIdleRegularly();
      return null;
    }).compose(adopted -> parts.address.openToOtherNodes()).compose(open -> parts.recipeObjects.open()).map(host);
  }

  /** This host for another verticle, as soon as it has started. */
  Future<Host> sharedWith(HostOptions wanted) {
    boolean hasJournal = wanted.getData() == null
        ? !wanted.getJournal().durable() || wanted.getJournal() == parts.journal
        : data != null && data.toAbsolutePath().normalize().equals(wanted.getData().toAbsolutePath().normalize());
    String misfit = !hasJournal ? "does not have that journal"
        : options.isCallsOnly() && !wanted.isCallsOnly() ? "only calls other hosts"
        : wanted.notIn(options).map(name -> "has another value of " + name).orElse(null);
    if (misfit != null) {
      return Future.failedFuture(new IllegalStateException("this Vert.x instance has a host already, which " + misfit
          + "; call Host.start with these options first, "
          + "before SharedObjects.connect or any verticle starts a host with others"));
    }
    return ready.future().andThen(done -> {
      if (done.succeeded()) {
        wanted.getTypes().forEach(host::register);
      }
    });
  }

  // ---------------------------------------------------------------- while it runs

  private void sweep() {
    parts.ledgers.sweep();
    parts.ledgers.look();
    parts.quotaExchange.look();
    parts.extension.poll();
    parts.pauses.poll();
    parts.recipeObjects.poll();
    Optional.ofNullable(parts.moves).ifPresent(Moves::poll);
    parts.standing.poll();
    parts.certificates.poll();
    parts.rates.measure(clock.nowMs());
    if (parts.objects.size() * 100L > parts.objects.maxObjects() * (long) FULL_PERCENT) {
      parts.reliefs.relieve(true);
    }
  }

  private Clock.Timer dropIdleRegularly() {
    return clock.every(Math.max(100, host.anonymousIdleMs() / 4), this::dropIdle);
  }

  private void dropIdle() {
    long sinceMs = clock.nowMs() - host.anonymousIdleMs(); // first, or a pause makes what is touched here look idle
    // A new leader's copy of an object does not know who has made it.
    parts.sessions.attachedHere().forEach(session -> session.made().forEach(host::touch));
    parts.service.dropIdle(sinceMs);
  }

  Optional<String> notReady() {
    if (router.isClosed()) {
      return Optional.of("the host is stopping");
    }
    Optional<String> ofCluster = host.progress().or(() -> parts.overview.cluster().flatMap(ClusterControl::whyNoOwner));
    if (ofCluster.isPresent()) {
      return ofCluster;
    }
    Optional<String> ofJournal = parts.partitions.refusal();
    if (ofJournal.isPresent()) {
      return ofJournal;
    }
    Optional<String> ofCopy = parts.overview.cluster().flatMap(ClusterControl::problem);
    if (ofCopy.isPresent()) {
      return ofCopy;
    }
    return !router.isOpen() || !directory.ready().succeeded() ? Optional.of("the host is starting")
        : parts.heap.isFull() ? Optional.of("its memory is nearly full") : host.missingClasses();
  }

  // ---------------------------------------------------------------- the stop

  Future<Void> handOver() {
    // Here, because clients are still connected: no lease runs out meanwhile. A stop may come here twice.
    long nowMs = clock.nowMs();
    Future<Void> checkpoint = nextCheckpointMs.getAndSet(nowMs + LONGEST_HAND_OVER_MS) > nowMs
        ? Future.succeededFuture() : parts.partitions.checkpoint();
    return new StopSteps().await(() -> checkpoint).await(directory::handOver).done();
  }

  Future<Void> handOverInTime() {
    parts.stopTime.begin(StopTime.USUAL_MS, false);
    Optional.ofNullable(parts.moves).ifPresent(Moves::refuseArrivals);
    return router.isClosed() ? Future.succeededFuture()
        : clock.atMost(Math.max(LONGEST_HAND_OVER_MS, parts.stopTime.leftMs()),
            Future.join(parts.stopTime.await(parts.recipeObjects.leave(), RESERVE_FOR_MOVES_MS), handOver()));
  }

  Future<Void> comeToRest() {
    return router.isClosed() ? Future.succeededFuture()
        : parts.windDown.finish().compose(down -> directory.awaitStoppingLeaders(parts.windDown.limitMs()));
  }

  void ignoreCloseOfVertx() {
    ((VertxInternal) vertx).removeCloseHook(closeHook);
  }

  synchronized Future<Void> stop() {
    if (stopped == null) {
      stopped = end();
    }
    return stopped;
  }

  private Future<Void> end() {
    isStopped = true;
    VertxHost.of(vertx).leave(host);
    HoldfastException reason = new Unavailable("the host is stopping; connect to another or try again later");
    return new StopSteps()
        .runEach(chores, Clock.Timer::stop)
        .run(stopWatchingClasses)
        .run(parts.ledgers::sweep) // the journal learns what clients have confirmed since the last one
        .await(this::handOverInTime)
        .await(parts.address::drain)
        .await(() -> parts.moves == null ? Future.succeededFuture()
            : clock.ask(() -> parts.moves.leave(parts.extension.size())))
        .await(this::comeToRest)
        .run(router::close)
        .await(parts.address::close)
        .await(() -> parts.extension.end(reason))
        .await(() -> parts.objects.end(reason))
        .await(parts.journal::close)
        .await(directory::close)
        .await(parts.partitions::close)
        .run(() -> parts.types.recipes().detach(parts.recipeObjects))
        .run(this::ignoreCloseOfVertx)
        .done().onFailure(e -> log.warn("A step of the host's stop has failed; all other steps were taken: {}",
            e.toString())).otherwiseEmpty();
  }
}
