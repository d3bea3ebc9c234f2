package io.holdfast.simulation;

import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.PastTurn.PastReminder;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.overview.StoredState;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Customers set, replace and cancel reminders. A reminder comes once for each of its times, never early, and never
 * after it was replaced, cancelled or deleted. Unlike {@code holdfast revert}, the operation {@code revert_actor}
 * neither restores nor removes reminders, unless it deletes the customer.
 */
final class RemindersWorkload extends Workload {
  private record Plan(String id, String actor, String name, long periodMs, int periods, long earliestMs) {
    boolean isLate() {
      return periodMs >= Duration.ofHours(1).toMillis();
    }

    Plan notBefore(long wallMs) {
      return new Plan(id, actor, name, periodMs, periods, wallMs);
    }
  }

  private final Goal came = new Goal("a reminder comes");
  private final Goal cameLate = new Goal("a reminder comes after hours");
  private final Goal restored = new Goal("a revert restores a reminder");
  private final Goal restoredRepeating = new Goal("a revert restores a reminder that repeats");
  private final Goal repeated = new Goal("a reminder repeats");
  private final Goal replaced = new Goal("a reminder is replaced or cancelled");
  private final Goal deleted = new Goal("a deletion ends a reminder");
  private final Map<String, Plan> asked = new HashMap<>(); // this and the next two: by id
  private final Map<String, Plan> waiting = new TreeMap<>();
  private final Map<String, PastReminder> restorable = new TreeMap<>();
  private final Map<PastReminder, Plan> restoring = new HashMap<>();

  RemindersWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    if (!restorable.isEmpty() && world.random.nextInt(3) == 0) {
      return restore(client, asked.get(world.any(List.copyOf(restorable.keySet()))));
    }
    long periodMs = world.random.nextInt(3) == 0 ? Duration.ofHours(world.any(List.of(1, 5, 30))).toMillis()
        : 100 + world.random.nextInt(world.any(List.of(100, 1_000)));
    Plan plan = new Plan(id, anyCustomer(), world.any(List.of("a", "b", "c")), periodMs,
        world.any(List.of(0, 1, 1, 1, 3)), world.wallMs() + periodMs);
    asked.put(id, plan);
    return change(client, id, plan.actor, "plan", id, plan.name, periodMs, plan.periods);
  }

  /** Brings a reminder back with an earlier time, whatever has become of it, as {@code holdfast revert} does. */
  private Future<?> restore(SimulatedClient client, Plan plan) {
    PastReminder past = restorable.remove(plan.id);
    long atMs = world.wallMs() + world.any(List.of(300L, plan.periodMs / 2));
    PastReminder wanted = new PastReminder(atMs, past.everyMs(), past.op(), past.args());
    restoring.put(wanted, plan.notBefore(atMs));
    List<ReminderChange> changes = List.of(new ReminderChange(plan.name, inLog(plan), Optional.of(wanted)));
    return client.command(StoredState.class, "actor_state", plan.actor)
        .compose(read -> client.command(Long.class, "undo_actor", plan.actor, new ActorUndo(read.number(),
            Optional.empty(), false, Optional.empty(), List.of(), List.of(), changes, Map.of(), List.of())))
        .onSuccess(number -> world.require(!restoring.containsKey(wanted), () -> "a revert has not restored " + wanted))
        .recover(tolerate(StaleToken.class::isInstance));
  }

  private Optional<PastReminder> inLog(Plan plan) {
    return books.factsOf(plan.actor, ReminderSet.class).filter(set -> set.name().equals(plan.name)).findAny()
        .map(ReminderSet::toPast);
  }

  /** A revert of reminders changes no book, so this looks after each record. */
  @Override
  void start() {
    promises.watch(record -> Map.copyOf(restoring).forEach((wanted, plan) -> {
      if (inLog(plan).equals(Optional.of(wanted))) {
        set(restoring.remove(wanted));
        (plan.periods > 1 ? restoredRepeating : restored).reach(plan.actor);
      }
    }));
  }

  private void set(Plan plan) {
    if (waiting.values().removeIf(other -> other.actor.equals(plan.actor) && other.name.equals(plan.name))) {
      replaced.reach(plan.actor);
    }
    if (plan.periods > 0) {
      waiting.put(plan.id, plan);
    }
  }

  @Override
  void changed(BookChange change) {
    Plan plan = asked.get(change.id());
    if (plan != null) {
      set(plan);
      inLog(plan).filter(any -> plan.isLate()).ifPresent(past -> restorable.put(plan.id, past));
    } else if (change.operation().equals("ring")) {
      String[] parts = change.id().split(Customer.RANG);
      restorable.remove(parts[0]); // or it would book the same id again
      rang(change, waiting.remove(parts[0]), Long.parseLong(parts[1]));
    } else if (change.deletes() && waiting.values().removeIf(other -> other.actor.equals(change.actor()))) {
      deleted.reach(change.actor());
    }
  }

  private void rang(BookChange change, Plan plan, long nextMs) {
    if (plan == null) {
      world.require(false, () -> change.id() + ", though its reminder had ended");
      return;
    }
    world.require(change.wallMs() >= plan.earliestMs, () -> change.id() + " too early: " + plan);
    if (nextMs == 0) {
      long lastMs = asked.get(plan.id).earliestMs + (plan.periods - 1) * plan.periodMs;
      world.require(plan.periods == 1 || change.wallMs() >= lastMs, () -> plan + " does not repeat");
      (plan.isLate() && scene.isResting ? cameLate : came).reach(plan.actor);
    } else {
      world.require(plan.periods > 1 && nextMs <= change.wallMs() + plan.periodMs,
          () -> plan + " has the wrong next time " + nextMs);
      waiting.put(plan.id, plan.notBefore(nextMs));
      repeated.reach(plan.actor);
    }
  }

  /** Leaves a reminder that is due long before the kept answer of its call expires. */
  @Override
  void beforeRest(SimulatedClient client) {
    long periodMs = Duration.ofHours(1).toMillis();
    books.all().stream().filter(Book::exists).findFirst().ifPresent(book -> {
      Plan plan = new Plan("night", book.actor(), "n", periodMs, 1, world.wallMs() + periodMs);
      asked.put(plan.id, plan);
      world.failureOf(scene.expect(plan.id, client.call(new IdempotencyKey(plan.id), plan.actor, "plan",
          SimulatedClient.values(plan.id, plan.name, periodMs, plan.periods))));
    });
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    world.require(waiting.isEmpty(), () -> "reminders are lost: " + waiting.values());
  }
}
