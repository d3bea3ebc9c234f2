package io.holdfast.cli.commands;

import io.holdfast.actor.preflight.Review;
import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.MigrationTrial;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.system.Backoff;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Migrates all actors of a type, several at a time. It holds two pages of their states, however many there are. An
 * actor that is created meanwhile needs no migration, because the type stores the version already. Thread-safe.
 */
@ApiStatus.Internal
public final class TypeMigration {
  private static final int PAGE = 1_000;
  /** So many actors without entries are converted at once. */
  private static final int WINDOW = 256;
  /** What an actor with entries counts for in the window, because the host holds a page of them. */
  private static final int WEIGHT_WITH_ENTRIES = 16;
  private static final int MOST_NAMED = 20;
  /** These pauses add up to 20 s, which outlasts a failover or the restart of a worker. */
  private static final Backoff BACKOFF = new Backoff(50, 2_000);
  private static final int PAUSES = 15;

  /**
   * What a migration has done so far.
   *
   * @param actors how many are done, including those that have failed
   * @param failures the errors of the first actors that have failed
   */
  public record MigrationCounts(String type, long version, long actors, long statesChanged, long entriesChanged,
      long entriesRead, long failed, Map<String, String> failures) {
  }

  private final Vertx vertx;
  private final HostOperations host;
  private final String type;
  private final long version;
  private Consumer<Review> reviews; // null unless it only tries; set before it runs
  private final Promise<MigrationCounts> end = Promise.promise();
  private final Queue<StoredState> waiting = new ArrayDeque<>(); // this and the rest: guarded by this
  private final Map<String, String> failures = new TreeMap<>();
  private String nextPage = ""; // null after the last
  private boolean isReading;
  private int running; // in units of the window
  private long actors;
  private long statesChanged;
  private long entriesChanged;
  private long entriesRead;
  private long failed;
  private volatile Throwable trouble; // why the latest call is repeated; null if it has succeeded

  /** Takes the version that {@code begin_migration} has returned. */
  public TypeMigration(Vertx vertx, HostOperations host, String type, long version) {
    this.vertx = vertx;
    this.host = host;
    this.type = type;
    this.version = version;
  }

  /** Fails on an error that does not come from the values of one actor. */
  public Future<MigrationCounts> run() {
    advance();
    return end.future();
  }

  /** Stores nothing, and gives the review of each value to the taker, one at a time. */
  Future<MigrationCounts> tryOut(Consumer<Review> taker) {
    reviews = taker;
    return run();
  }

  Optional<Throwable> trouble() {
    return Optional.ofNullable(trouble);
  }

  boolean onlyChecks() {
    return reviews != null;
  }

  synchronized MigrationCounts counts() {
    return new MigrationCounts(type, version, actors, statesChanged, entriesChanged, entriesRead, failed,
        new TreeMap<>(failures));
  }

  private synchronized void advance() {
    while (running < WINDOW && !waiting.isEmpty() && !end.future().isComplete()) {
      StoredState state = waiting.remove();
      int weight = state.entries().isPresent() ? WEIGHT_WITH_ENTRIES : 1;
      running += weight;
      step(state.actor(), weight, Optional.empty());
    }
    if (waiting.isEmpty() && nextPage != null && !isReading && !end.future().isComplete()) {
      isReading = true;
      String after = nextPage;
      insist(() -> host.actorStates(type + "/", List.of(), after, PAGE), 0).onComplete(this::found, end::tryFail);
    } else if (nextPage == null && running == 0) {
      end.tryComplete(counts());
    }
  }

  private synchronized void found(StatePage page) {
    waiting.addAll(page.states());
    nextPage = page.next().orElse(null);
    isReading = false;
    advance();
  }

  private void step(String actor, int weight, Optional<Value> after) {
    insist(() -> onlyChecks() ? host.tryMigration(actor, version, after).map(this::reviewed)
        : host.migrateActor(actor, version, after), 0).onComplete(done -> stepped(actor, weight, done));
  }

  private synchronized MigrationStep reviewed(MigrationTrial trial) {
    List<Review> all = trial.reviews().stream().map(each -> JavaValues.toJava(each, Review.class)).toList();
    all.forEach(reviews);
    return new MigrationStep(false, 0, (int) all.stream().filter(each -> !each.name().isEmpty()).count(), trial.next());
  }

  private synchronized void stepped(String actor, int weight, AsyncResult<MigrationStep> done) {
    Throwable why = done.cause();
    if (done.succeeded()) {
      statesChanged += done.result().stateChanged() ? 1 : 0;
      entriesChanged += done.result().entriesChanged();
      entriesRead += done.result().entriesRead();
      if (done.result().next().isPresent() && !end.future().isComplete()) {
        step(actor, weight, done.result().next());
        return;
      }
    } else if (!(why instanceof Failed || why instanceof TooLarge || why instanceof BadArguments && !onlyChecks())) {
      end.tryFail(why);
    } else if (onlyChecks()) {
      reviews.accept(new Review("actor", "", actor, 0, 0, List.of(Objection.toFailure(why)), List.of()));
    } else if (failed++ < MOST_NAMED) {
      failures.put(actor, why.getMessage());
    }
    actors++;
    running -= weight;
    advance();
  }

  private <T> Future<T> insist(Supplier<Future<T>> call, int pauses) {
    return call.get().transform(done -> {
      Throwable why = done.cause();
      boolean passes = why instanceof Unavailable || why instanceof Unknown || why instanceof Timeout;
      trouble = passes ? why : null;
      return passes && pauses < PAUSES && !end.future().isComplete()
          ? vertx.timer(BACKOFF.pauseMs(pauses)).compose(over -> insist(call, pauses + 1))
          : why == null ? Future.succeededFuture(done.result()) : Future.failedFuture(why);
    });
  }
}
