package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The use of one feature in a {@link RandomRun}. A workload knows no other workload and no fault. It learns from the
 * {@link Books} what others do to the customers.
 */
abstract class Workload {
  /** All workloads. */
  enum Kind {
    CALLS(CallsWorkload::new),
    QUEUE(QueueWorkload::new),
    MESSAGES(MessagesWorkload::new),
    ORDERS(OrdersWorkload::new),
    RATES(RatesWorkload::new),
    KEYS(KeysWorkload::new),
    DELETIONS(DeletionsWorkload::new),
    REMINDERS(RemindersWorkload::new),
    SEARCHES(SearchesWorkload::new),
    VERSIONS(VersionsWorkload::new),
    EDITS(EditsWorkload::new),
    UNDOS(UndosWorkload::new),
    SORTING(SortingWorkload::new),
    PAUSES(PausesWorkload::new),
    FAILURES(FailuresWorkload::new),
    CLASSES(ClassesWorkload::new),
    REFERENCES(ReferencesWorkload::new),
    PER_KEY(PerKeyWorkload::new),
    HANDLES(HandlesWorkload::new);

    final Function<Scene, Workload> factory;

    Kind(Function<Scene, Workload> factory) {
      this.factory = factory;
    }
  }

  /** A situation that the workload is meant to test. {@link Coverage} reports a goal that no seed reaches. */
  final class Goal {
    final String name;
    final Set<String> objects = new HashSet<>();

    Goal(String name) {
      this.name = name;
      goals.add(this);
    }

    /** What happens only in the final checks does not count, because it meets no fault. */
    void reach(String object) {
      if (!scene.hasRecovered) {
        objects.add(object);
      }
    }
  }

  final Scene scene;
  final SimulatedCluster cluster;
  final World world;
  final Promises promises;
  final Books books;
  final List<Goal> goals = new ArrayList<>();

  Workload(Scene scene) {
    this.scene = scene;
    cluster = scene.cluster;
    world = scene.world;
    promises = cluster.promises;
    books = scene.books;
  }

  /** Runs before the first step and the first fault. It may wait. */
  void start() {
  }

  /** Makes calls, one at a time. The id is new. A failure ends the run, unless {@link Scene#excuses} it. */
  abstract Future<?> step(SimulatedClient client, String id);

  /** Sees each change of a customer when it is committed, whichever workload has caused it. */
  void changed(BookChange change) {
  }

  /** While this is true, the steps of all workloads go on, and more faults strike. It must end after the faults. */
  boolean isUnderWay() {
    return false;
  }

  /** Runs when the clients have fallen silent, to leave something behind for the night. It may wait. */
  void beforeRest(SimulatedClient client) {
  }

  /** Runs when the cluster has recovered, and nothing is under way. No answer has expired yet. It may wait. */
  void check(SimulatedClient client) {
  }

  /** Runs days later, when no task, reminder or answer is left. It may wait. */
  void checkAfterDays(SimulatedClient client) {
  }

  // ---------------------------------------------------------------- for steps

  /** The first choice of a step is its {@link Scene#target}, if it has one. */
  final String anyCustomer() {
    String target = scene.target;
    scene.target = null;
    return target != null ? target : world.any(Customer.NAMES);
  }

  /**
   * Makes a call that answers whether it has had an effect. If it answers false, or is refused, the id must never be in
   * the log.
   */
  final Future<Boolean> attempt(SimulatedClient client, String id, String object, String operation,
      Object... arguments) {
    if (client.isConnected() && promises.hasEndedAt(object, client.session())) {
      promises.neverRuns(id, "its session had ended before");
    }
    return told(id, client.call(object, operation, SimulatedClient.values(arguments)).map(Value::truth));
  }

  /** As {@link #attempt}. If the call answers true, the id must be in the log already. */
  final Future<Boolean> change(SimulatedClient client, String id, String object, String operation,
      Object... arguments) {
    return attempt(client, id, object, operation, arguments).onSuccess(hasRun -> {
      if (hasRun) {
        promises.acknowledged(id);
      }
    });
  }

  /** Makes a plain booking, so that a workload has something to act on even if it runs alone. */
  final Future<?> book(SimulatedClient client, String id, String actor) {
    return change(client, id, actor, "pay", id, -1);
  }

  private Future<Boolean> told(String id, Future<Boolean> answer) {
    return answer.onComplete(done -> {
      if (done.succeeded() ? !done.result() : !(done.cause() instanceof Unknown)) {
        promises.neverRuns(id, "its client was told " + (done.succeeded() ? done.result() : done.cause()));
      }
    });
  }

  /**
   * Acts as an operator: reads the number of the customer's state, thinks, and calls a command with the name, that
   * number and the further arguments. The command must turn {@code seen} into {@code wanted}, or change nothing.
   */
  final Future<?> edit(SimulatedClient client, String id, Book seen, Book wanted, String command, Object... further) {
    String actor = seen.actor();
    return client.command(StoredState.class, "actor_state", actor).compose(read -> {
      if (books.of(actor) != seen || !books.allow(id, seen, wanted)) {
        return Future.succeededFuture();
      }
      Object[] arguments = Stream.concat(Stream.of(actor, read.number()), Stream.of(further)).toArray();
      return world.pause(world.any(List.of(0, 0, 200)))
          .compose(decided -> told(id, client.command(Value.class, command, arguments).map(true)))
          .onSuccess(done -> promises.acknowledged(id))
          .recover(tolerate(e -> e instanceof StaleToken && books.of(actor) != seen
              || e instanceof NoSuchObject && seen.exists() && !books.since(seen).allMatch(Book::exists)));
    });
  }

  /** Only a host of version 2 can convert (docs/deploy.md). */
  static boolean lacksCode(Throwable failure) {
    return failure instanceof Unavailable && failure.getMessage().contains("whose class has version 2");
  }

  /** For {@code recover}: turns these failures into null. */
  static <T> Function<Throwable, Future<T>> tolerate(Predicate<Throwable> isRight) {
    return e -> isRight.test(e) ? Future.succeededFuture() : Future.failedFuture(e);
  }
}
