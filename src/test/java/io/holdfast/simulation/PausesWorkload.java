package io.holdfast.simulation;

import io.holdfast.journal.format.Pauses;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An operator pauses something, a customer starts a reminder and a task, and the operator resumes. Between the answer
 * to the pause and the commit of its end, nothing that it covers runs, whichever host leads. Afterwards all of it runs.
 */
final class PausesWorkload extends Workload {
  private static final List<String> NAMES = List.of("all", "customer/", "work", "work.on");
  private static final List<String> OF_REMINDERS = NAMES.subList(0, 2);
  private static final int LONGEST_PAUSE_MS = 4_000;
  private static final int RETRY_MS = 200;

  private final Goal resumedReminder = new Goal("a reminder runs after its pause");
  private final Goal resumedTask = new Goal("a task runs after its pause");
  private final Goal changedLeader = new Goal("the leader changes during a pause");
  private final Set<String> forbidden = new HashSet<>(); // this and the next: ids that have yet to be booked
  private final Set<String> held = new HashSet<>();
  private Pauses committed = Pauses.NONE;
  private String name; // of the one step that is under way; null if none is
  private boolean isResuming;

  PausesWorkload(Scene scene) {
    super(scene);
  }

  /** A command whose outcome was unknown may take effect late, so this follows the log. */
  @Override
  void start() {
    promises.watch(record -> {
      if (record instanceof Pauses pauses) {
        committed = committed.orLater(pauses);
        if (!committed.has(name)) {
          forbidden.clear();
        }
        world.after(0, this::resumeLeftovers);
      }
    });
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    String actor = anyCustomer();
    if (name != null || isResuming) {
      return book(client, id, actor);
    }
    name = world.any(NAMES);
    return client.command(Value.class, "set_paused", name, true).compose(paused -> work(client, id, actor))
        .onComplete(done -> {
          name = null;
          resumeLeftovers();
        });
  }

  private Future<?> work(SimulatedClient client, String id, String actor) {
    if (committed.has(name)) {
      forbidden.add(id + Customer.DONE);
      if (OF_REMINDERS.contains(name)) {
        forbidden.add(id + Customer.WOKE);
      }
      held.addAll(forbidden);
    }
    SimulatedLog leader = cluster.consensus.leader();
    return change(client, id, actor, "postpone", id)
        .compose(started -> world.pause(world.random.nextInt(LONGEST_PAUSE_MS))).onSuccess(over -> {
          if (cluster.consensus.leader() != leader) {
            changedLeader.reach(actor);
          }
        });
  }

  /** Repeats the command until the log has no pause. A partition that has missed it must catch up by itself. */
  private void resumeLeftovers() {
    if (name == null && !isResuming && !committed.names().isEmpty()) {
      isResuming = true;
      SimulatedHost host = world.any(cluster.hosts());
      if (host.runs() && host.ready().succeeded()) {
        cluster.command(host, "set_paused", Value.of(committed.names().get(0).name()), Value.of(false));
      }
      world.after(RETRY_MS, () -> {
        isResuming = false;
        resumeLeftovers();
      });
    }
  }

  @Override
  void changed(BookChange change) {
    world.require(!forbidden.contains(change.id()), () -> change.id() + " during a pause: " + committed);
    if (held.remove(change.id())) {
      (change.id().endsWith(Customer.WOKE) ? resumedReminder : resumedTask).reach(change.actor());
    }
  }

  @Override
  void beforeRest(SimulatedClient client) {
    world.until("the last pause has ended", Scene.HEALING_MS, () -> committed.names().isEmpty());
  }
}
