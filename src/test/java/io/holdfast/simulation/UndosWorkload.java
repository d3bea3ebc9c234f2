package io.holdfast.simulation;

import io.holdfast.actor.store.ActorFact.AnswerKept;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ActorUndo.FieldUndo;
import io.holdfast.overview.FreedKeys;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Operators make the calls of {@code holdfast revert} and {@code holdfast free-keys} while the customers are in use
 * (docs/reference/history.md). A hold loses no call, lets none hang, and keeps the order of messages. The undo of a
 * field changes nothing else, and is refused only if that field has changed. A freed key runs exactly once more, and
 * an undone key never does.
 */
final class UndosWorkload extends Workload {
  private static final int STEPS = 3;
  private static final int POLL_MS = 50;

  /** A call with an idempotency key. */
  private static final class Charge {
    private final String actor;
    private final String key;
    private final List<Value> runs = new ArrayList<>(); // their results, as the log has them
    private String storedKey;
    private KeyStatus status = KeyStatus.FREE;
    private int allowedRuns = 1;

    Charge(String actor, String key) {
      this.actor = actor;
      this.key = key;
    }
  }

  private final Goal waited = new Goal("messages wait for a held customer");
  private final Goal failedOver = new Goal("the leader changes while they wait");
  private final Goal overtaken = new Goal("a field is undone though its customer has changed");
  private final Goal refused = new Goal("an undo is refused because its field has changed");
  private final Goal ranAgain = new Goal("a freed key runs again");
  private final Goal toldUndone = new Goal("a repeat is told that its call was undone");
  private final Goal freedUndone = new Goal("an undone key is freed");
  private final Map<String, Charge> charges = new HashMap<>(); // by key
  private final List<Charge> idle = new ArrayList<>(); // no step has them, and their status is certain
  private final Map<String, Integer> arrived = new HashMap<>(); // how many steps of each payment
  private final Map<String, Book> seenBy = new HashMap<>(); // by the id of an undo
  private Charge booked; // by the record that the log is committing

  UndosWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    promises.watch(this::committed);
    // A hold has no request id, so no host sends it to the next leader (docs/cluster.md). A revert ignores that.
    scene.refusals.add(call -> call.operation().equals("hold_actor") && call.error() instanceof Unknown);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    int choice = world.random.nextInt(9);
    if (choice < 2) {
      return hold(client, id, anyCustomer());
    } else if (choice == 2) {
      return undo(client, id, anyCustomer(), Map.of());
    }
    Charge charge = idle.isEmpty() ? new Charge(anyCustomer(), id) : idle.remove(world.random.nextInt(idle.size()));
    charges.put(charge.key, charge);
    // A mark that meets a fault may take effect at any later time. Then only the count of runs is checked.
    return charge.status == KeyStatus.FREE || choice < 5 ? repeat(client, charge).onComplete(any -> idle.add(charge))
        : mark(client, id, charge).onSuccess(certain -> idle.add(charge));
  }

  // ---------------------------------------------------------------- holds

  /** Half of the operators vanish, and leave the hold to end by itself. */
  private Future<?> hold(SimulatedClient client, String id, String actor) {
    return client.command(Value.class, "hold_actor", actor, 1 + world.random.nextInt(1_000)).compose(held -> {
      watchHold(id, actor, cluster.consensus.leader());
      return change(client, id, anyCustomer(), "pay_in_steps", id, ActorNames.key(actor), STEPS);
    }).compose(sent -> undo(client, id + " held", actor, Map.of())).compose(done -> world.random.nextBoolean()
        ? client.command(Value.class, "hold_actor", actor, 0) : Future.succeededFuture());
  }

  /** Reaches the goals, for as long as the messages are sent and have not arrived. */
  private void watchHold(String id, String actor, SimulatedLog leader) {
    world.after(POLL_MS, () -> {
      if (arrived.getOrDefault(id, STEPS) == 0) {
        (cluster.consensus.leader() == leader ? waited : failedOver).reach(actor);
        watchHold(id, actor, leader);
      }
    });
  }

  // ---------------------------------------------------------------- undos

  /** Marks the keys, and mostly also gives the note the id. Answers whether the host has done so. */
  private Future<Boolean> undo(SimulatedClient client, String id, String actor, Map<String, KeyStatus> keys) {
    Book first = books.of(actor);
    return client.command(StoredState.class, "actor_state", actor).compose(read -> {
      seenBy.put(id, books.of(actor));
      return world.pause(world.any(List.of(0, 200, 400))).compose(decided ->
          read.state().isPresent() && (keys.isEmpty() || world.random.nextBoolean())
          ? undoNote(client, id, first, read, keys)
          : send(client, read, List.of(), keys)
              .recover(tolerate(e -> e instanceof StaleToken && books.of(actor) != first)));
    }).map(number -> number != null);
  }

  /** The field must have the version of the leader's class, which the operator finds out by trying. */
  private Future<Long> undoNote(SimulatedClient client, String id, Book first, StoredState read,
      Map<String, KeyStatus> keys) {
    String seen = Book.Stored.of(read.version(), read.state().orElseThrow()).sum().note();
    books.allowNote(id, read.actor(), seen);
    return send(client, read, note(1, seen, id), keys)
        .recover(e -> meetsOtherVersion(e) ? send(client, read, note(2, seen, id), keys) : Future.failedFuture(e))
        .onSuccess(number -> promises.acknowledged(id)).onFailure(e -> {
          if (!(e instanceof Unknown)) {
            promises.neverRuns(id, "its operator was told " + e);
          }
          if (e instanceof StaleToken) {
            refused.reach(read.actor());
          }
        }).recover(tolerate(e -> meetsOtherVersion(e)
            || e instanceof StaleToken && !books.since(first).allMatch(book -> book.hasNote(seen))));
  }

  private static List<FieldUndo> note(long version, String seen, String wanted) {
    return List.of(new FieldUndo("note", version, List.of(Value.of(seen)), List.of(Value.of(wanted))));
  }

  private static boolean meetsOtherVersion(Throwable failure) {
    return failure instanceof BadArguments
        && (failure.getMessage().contains("stores another version") || Scene.comesFromOlderClass(failure));
  }

  private static Future<Long> send(SimulatedClient client, StoredState read, List<FieldUndo> fields,
      Map<String, KeyStatus> keys) {
    return client.command(Long.class, "undo_actor", read.actor(), new ActorUndo(read.number(), Optional.empty(), false,
        Optional.empty(), fields, List.of(), List.of(), keys, List.of()));
  }

  // ---------------------------------------------------------------- keys

  private Future<?> mark(SimulatedClient client, String id, Charge charge) {
    KeyStatus wanted = world.any(List.of(KeyStatus.FREE,
        charge.status == KeyStatus.DONE ? KeyStatus.UNDONE : KeyStatus.DONE));
    int furtherRuns = wanted == KeyStatus.FREE ? 1 : 0;
    charge.allowedRuns += furtherRuns; // a late copy of a repeat may run before the operator has the answer
    return (wanted == KeyStatus.FREE && world.random.nextInt(3) > 0 ? free(client, charge)
        : undo(client, id, charge.actor, Map.of(charge.storedKey, wanted))).onSuccess(isMarked -> {
          if (isMarked) {
            charge.status = wanted;
          } else {
            charge.allowedRuns -= furtherRuns;
          }
        });
  }

  private Future<Boolean> free(SimulatedClient client, Charge charge) {
    boolean isUndone = charge.status == KeyStatus.UNDONE;
    return client.command(FreedKeys.class, "free_keys", charge.actor, charge.key).map(freed -> {
      world.require(freed.counts().equals(Map.of(isUndone ? KeyMarks.UNDONE : KeyMarks.DONE, 1L)),
          () -> charge.key + " was " + charge.status + ", but freeing it gave " + freed);
      if (isUndone) {
        freedUndone.reach(charge.actor);
      }
      return true;
    });
  }

  private Future<?> repeat(SimulatedClient client, Charge charge) {
    return client.call(new IdempotencyKey(charge.key), charge.actor, "charge", Value.of(charge.key)).map(result -> {
      world.require(charge.status != KeyStatus.UNDONE && charge.runs.indexOf(result) == charge.allowedRuns - 1,
          () -> charge.key + " is " + charge.status + ", but gave " + result + " after the runs " + charge.runs);
      charge.status = KeyStatus.DONE;
      return result;
    }).recover(tolerate(e -> charge.status == KeyStatus.UNDONE && e instanceof Failed failed
        && failed.type().equals(KeyMarks.UNDONE))).onSuccess(result -> {
          if (result == null) {
            toldUndone.reach(charge.actor);
          }
        });
  }

  // ---------------------------------------------------------------- the log

  @Override
  void changed(BookChange change) {
    if (change.operation().equals("charge")) {
      booked = charges.get(change.id().split(Customer.RUN)[0]);
      booked.runs.add(Value.of(change.id()));
      world.require(booked.runs.size() <= booked.allowedRuns, () -> change.id() + " ran, though its key is not free");
      if (booked.runs.size() > 1) {
        ranAgain.reach(change.actor());
      }
    } else if (change.operation().equals("pay_in_steps")) {
      arrived.put(change.id(), 0);
      promises.sent(change.id() + Customer.STEP + (STEPS - 1));
    } else if (change.id().contains(Customer.STEP)) {
      String[] parts = change.id().split(Customer.STEP);
      world.require(arrived.merge(parts[0], 1, Integer::sum) == Integer.parseInt(parts[1]) + 1,
          () -> change.id() + " has arrived out of order");
    } else if (seenBy.getOrDefault(change.id(), change.before()) != change.before()) {
      overtaken.reach(change.actor());
    }
  }

  /** Learns the hash of a key from the log, as a history does. The books have had the record before. */
  private void committed(StoredRecord record) {
    if (booked != null) {
      for (byte[] fact : ((StoredRecord.Turn) record).facts()) {
        if (FactObject.STORED.facts().decode(fact) instanceof AnswerKept kept) {
          booked.storedKey = kept.id();
        }
      }
      booked = null;
    }
  }

  @Override
  void check(SimulatedClient client) {
    idle.forEach(charge -> world.await("the repeat of " + charge.key, repeat(client, charge)));
  }
}
