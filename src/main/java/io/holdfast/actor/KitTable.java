package io.holdfast.actor;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.java.ActorDeployment;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.actor.run.ActorRepair;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.StoredEntry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors and keys of a test kit. They run on the caller's thread, and outlive a restart.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class KitTable {
  public final ManualLoop loop = new ManualLoop();
  public final ActorClasses classes = new ActorClasses();
  final KitVertx vertx = new KitVertx();
  final ActorDeployment deployment = new ActorDeployment(vertx.proxy);
  final KitHost host;
  ActorTable table;
  private final TreeMap<Long, Runnable> held = new TreeMap<>(); // deliveries by their numbers; guarded by the loop
  private Future<?> delivered;

  /** With this host, a restart changes nothing but the instances: no order, number, id or time. */
  private final class StepwiseHost extends KitHost {
    private final Map<String, Long> incarnations = new HashMap<>();

    StepwiseHost() {
      super(KitTable.this::table, new MemoryJournal(() -> 0));
    }

    @Override
    public void deliver(Call message, boolean followsAnother) {
      if (followsAnother) { // a round of several messages would never end between two restarts
        message.fail(new Unavailable("an earlier message comes first"));
        return;
      }
      held.put(message.caller().callId(), () -> {
        delivered = ((PromisedCall) message).answer();
        super.deliver(message, false);
      });
    }

    @Override
    public long newIncarnation(String name) {
      return incarnations.computeIfAbsent(name, super::newIncarnation);
    }

    @Override
    public boolean unloadsIdleActors() {
      return false;
    }

    /** Limits nothing, because a restart would reset the rates. */
    @Override
    public Pacer pacer(Clock clock) {
      return new Pacer() {
        @Override
        public Future<PaceAnswer> ask(PaceRequest request) {
          return Future.succeededFuture(new PaceAnswer((int) request.amount(), 0, null));
        }
      };
    }
  }

  /** @param isStepwise whether messages wait for {@link #deliverNext} */
  public KitTable(boolean isStepwise) {
    host = isStepwise ? new StepwiseHost() : new KitHost(this::table, new MemoryJournal(() -> 0));
  }

  public ActorTable table() {
    return table;
  }

  public Vertx vertx() {
    return vertx.proxy;
  }

  public void add(Actors actors) {
    classes.add(actors, actors.read(deployment), actors.readTasks(deployment));
  }

  public void stub(String object, Function<ObjectCall, ?> answer) {
    host.stub(object, answer);
  }

  /** Starts the table, or restarts it with what it has stored. */
  public void restart() {
    ReplayedActors stored = table == null ? new ReplayedActors(ActorDisk.NONE) : stop();
    stored.highestNumber = 0; // the journal has kept its count, and skipping would use up a number
    start(stored);
  }

  void start(ReplayedActors stored) {
    loop.run(() -> {
      held.clear();
      table = new ActorTable(host, classes, List.of(loop), stored);
    });
  }

  ReplayedActors stop() {
    ReplayedActors stored = new ReplayedActors(ActorDisk.NONE);
    Replica.Capture all = table.capture();
    for (Optional<Captured> next = all.next().result(); next.isPresent(); next = all.next().result()) {
      Captured state = next.get();
      stored.replay(new Kept(state.made(), state.factNumber(), state.sessions(), state.latest(), state.answers()));
      stored.replay(new KeptFacts(state.made().incarnation(),
          state.facts() == null ? List.of(new byte[0]) : state.encodeAll())); // a broken one stays so
    }
    table.close(new Unavailable("the kit was restarted; call again"));
    return stored;
  }

  public boolean holdsMessages() {
    synchronized (loop) {
      return !held.isEmpty();
    }
  }

  /** Delivers the earliest message that is held, and returns its answer. */
  public Future<?> deliverNext() {
    loop.run(() -> held.pollFirstEntry().getValue().run());
    return delivered;
  }

  /** The messages and requests that have left for other objects. */
  public List<ObjectCall> sentOut() {
    return host.sent().stream().filter(call -> host.hasObject(call.object())).toList();
  }

  KitData data() {
    return new KitData(table, classes);
  }

  /** The actors of a type that have a state or a reminder, by their names. */
  public Map<String, ActorData> stored(String type) {
    Map<String, ActorData> all = new TreeMap<>();
    data().actorsOf(type).stream().filter(table::has).forEach(name -> all.put(name, table.dataOf(name).result()));
    all.values().removeIf(data -> data.state() == null && data.reminders().isEmpty());
    return all;
  }

  public List<StoredEntry> entries(String actor, String name) {
    EntriesCounted stored = table.dataOf(actor).result().entries().get(name);
    return stored == null ? List.of()
        : table.file.entries().scanNow(new Space(table.cell(actor).incarnation, stored.space()),
            new Asked(KeyRange.ALL, false, Integer.MAX_VALUE, Long.MAX_VALUE)).entries().stream().map(EntryBytes::shown)
            .toList();
  }

  /** As {@link ActorKit#failed}. */
  public List<FailedMessage> failed() {
    List<FailedMessage> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      MessagePage page = new ActorRepair(table).list("", after.get(), 1_000).result();
      all.addAll(page.messages());
      after = page.next();
    }
    return all;
  }
}
