package io.holdfast.actor.run;

import io.holdfast.actor.state.EntryPages;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The reads of states in one {@link ActorShard}, and those that wait for another state. They pass the actor's turns,
 * and leave it where it is: loaded, packed or on disk. Runs on the shard's loop.
 */
@ApiStatus.Internal
public final class StateReads {
  public static final int MOST_WAITING = 65_536;
  /** Of entries, for others than the actors themselves. */
  static final int MOST_PAGES = 256;
  private static final int PAGE_TRIES = 5;
  /** Stands for the actor of those who read entries: no change concerns them, and no actor has this name. */
  private static final String OF_ENTRIES = "";

  /** A read that is not answered yet. */
  private static final class Reader {
    private final Call call;
    private final String of;
    private Long seen; // the number that it does not want; null if any will do
    private Clock.Timer timer; // null for none

    Reader(Call call, String of, Long seen) {
      this.call = call;
      this.of = of;
      this.seen = seen;
    }
  }

  private final ActorShard shard;
  private final Loop loop;
  private final Map<String, Set<Reader>> readers = new LinkedHashMap<>();
  private final Set<String> changed = new HashSet<>(); // whose readers are about to be served
  private int count;

  StateReads(ActorShard shard, Loop loop) {
    this.shard = shard;
    this.loop = loop;
  }

  void read(Call call) {
    StateCalls.StateRead asked;
    try {
      shard.table.requireOpen();
      asked = StateCalls.argument(call, StateCalls.StateRead.class);
      if (count >= (asked.waitMs() > 0 && asked.seen().isPresent() ? MOST_WAITING : 2 * MOST_WAITING)) {
        throw new Unavailable(MOST_WAITING + " calls wait for states on this event loop, the limit; try again later");
      }
    } catch (HoldfastException refused) {
      call.fail(refused);
      return;
    }
    Reader reader = admit(call, call.target().name(), asked.waitMs() > 0 ? asked.seen().orElse(null) : null);
    long endMs = Call.deadlineAfter(loop.nowMs(), asked.waitMs());
    if (reader.seen != null && endMs < call.deadlineMs()) {
      reader.timer = loop.after(asked.waitMs(), () -> {
        reader.seen = null;
        keepDeadline(reader);
        serve(call.target().name(), List.of(reader));
      });
    } else {
      keepDeadline(reader);
    }
    serve(call.target().name(), List.of(reader));
  }

  private Reader admit(Call call, String of, Long seen) {
    Reader reader = new Reader(call, of, seen);
    readers.computeIfAbsent(of, first -> new LinkedHashSet<>()).add(reader);
    count++;
    call.onCancel(() -> loop.run(() -> end(reader, null, new Cancelled("the read of a state was cancelled"))));
    return reader;
  }

  void readEntries(Call call) {
    ActorTable table = shard.table;
    String name = call.target().name();
    Reader reader = admit(call, OF_ENTRIES, null);
    keepDeadline(reader);
    Future.succeededFuture().compose(now -> {
      table.requireOpen();
      EntryRead asked = StateCalls.argument(call, EntryRead.class);
      ActorCell cell = table.cell(name);
      RunningOperation running = cell == null || cell.loaded == null ? null : cell.loaded.object().awaited();
      Value token = ((DictValue) call.arguments().value(0)).get(ActorTurn.TOKEN);
      boolean isOwn = running != null && running.turn.readsWith(token);
      if (token != null && !isOwn) { // it may have reached another leader, whose entries differ
        throw new Unavailable("the operation that reads the entries of '" + name + "' has ended, or another host "
            + "leads now; try again");
      } else if (asked.ofOperation() && isOwn) {
        asked.from().filter(key -> asked.through().equals(asked.from()))
            .ifPresent(key -> running.turn.askedFor(asked.name(), key));
        return scan(name, StateNumbers.read(cell.loaded.runtime, cell.loaded.data()), asked);
      } else if (readers.getOrDefault(OF_ENTRIES, Set.of()).size() > MOST_PAGES) {
        throw new Unavailable(MOST_PAGES + " calls read entries on this event loop, the limit; try again later");
      }
      return page(name, asked, PAGE_TRIES).compose(page -> shard.confirmRead().map(page));
    }).onComplete(done -> loop.run(() -> end(reader, done.result(), done.failed() ? failure(done.cause()) : null)));
  }

  /** The page may have changes that were made while it was read. The second look waits until they are durable. */
  private Future<Value> page(String name, EntryRead asked, int tries) {
    Supplier<Future<NumberedState>> look = () -> ActorTable.on(shard, () -> find(name)).compose(state -> state);
    return look.get().compose(before -> scan(name, before, asked).compose(page ->
        look.get().compose(after -> !EntryPages.wereCleared(asked, before, after) ? Future.succeededFuture(page)
            : tries > 1 ? page(name, asked, tries - 1)
            : Future.failedFuture(new Unavailable("the entries are cleared faster than they are read; try again")))));
  }

  private Future<Value> scan(String name, NumberedState state, EntryRead asked) {
    return EntryPages.read(shard.table.file.entries(), shard.table::unreadable, name, state, asked);
  }

  private void keepDeadline(Reader reader) {
    Call call = reader.call;
    if (call.deadlineMs() != Call.NO_DEADLINE) {
      reader.timer = loop.after(Math.max(1, call.deadlineMs() - loop.nowMs()), () -> end(reader, null,
          new Timeout("the deadline passed before '" + call.target().name() + "' had a state to give")));
    }
  }

  /** The state of the actor may be another when the present turn is over. */
  void changed(String name) {
    if (count > 0 && readers.containsKey(name) && changed.add(name)) {
      loop.run(() -> {
        changed.remove(name);
        if (readers.containsKey(name)) {
          serve(name, List.copyOf(readers.get(name)));
        }
      });
    }
  }

  private void serve(String name, List<Reader> asking) {
    find(name).compose(state -> shard.confirmRead().map(state))
        .onComplete(done -> loop.run(() -> answer(name, asking, done)));
  }

  /** Completes when the present state is durable. */
  private Future<NumberedState> find(String name) {
    ActorTable table = shard.table;
    ActorCell cell = table.cell(name);
    return cell != null ? look(cell).map(Supplier::get)
        : !shard.isAway(name) ? Future.succeededFuture(NumberedState.NONE)
        : table.file.soon(() -> onDisk(table.file, name)).recover(e -> Future.failedFuture(table.unreadable(e)));
  }

  /** Blocks. */
  static NumberedState onDisk(ActorFile file, String name) {
    List<IdleActor> found = file.find(name);
    return found.isEmpty() ? NumberedState.NONE : StateNumbers.read(found.get(0).state());
  }

  /**
   * The present state of an actor that is in the heap, or has just left it. Call it on the actor's loop.
   *
   * @return completes when that state is durable. The supplier decodes it, on any thread
   */
  static Future<Supplier<NumberedState>> look(ActorCell cell) {
    Captured packed = cell.isRemoved ? null : cell.idle();
    if (cell.loaded == null) {
      return Future.succeededFuture(() -> packed == null ? NumberedState.NONE : StateNumbers.read(packed));
    }
    try {
      NumberedState state = StateNumbers.read(cell.loaded.runtime, cell.loaded.data());
      Supplier<NumberedState> known = () -> state;
      return cell.loaded.runtime.lastKept().map(known);
    } catch (HoldfastException broken) {
      return Future.failedFuture(broken);
    }
  }

  private void answer(String name, List<Reader> asking, AsyncResult<NumberedState> found) {
    Value shown = null;
    for (Reader reader : asking) {
      if (found.failed()) {
        end(reader, null, failure(found.cause()));
      } else if (reader.seen == null || reader.seen != found.result().number()) {
        shown = shown != null ? shown : JavaValues.toValue(found.result().shown(name));
        end(reader, shown, null);
      }
    }
  }

  /** A read has no effect, so the caller may always repeat it. */
  static HoldfastException failure(Throwable why) {
    return why instanceof HoldfastException known && !(why instanceof HoldfastException.Unknown) ? known
        : new Unavailable("the state could not be read: " + why.getMessage() + "; try again");
  }

  private void end(Reader reader, Value result, HoldfastException failure) {
    Set<Reader> ofActor = readers.get(reader.of);
    if (ofActor == null || !ofActor.remove(reader)) {
      return;
    } else if (ofActor.isEmpty()) {
      readers.remove(reader.of);
    }
    count--;
    if (reader.timer != null) {
      reader.timer.stop();
    }
    if (failure == null) {
      reader.call.succeed(result);
    } else {
      reader.call.fail(failure);
    }
  }

  /** In a cluster, the calls go on at the next leader. */
  void close(HoldfastException reason) {
    readers.values().stream().flatMap(Set::stream).toList().forEach(reader -> end(reader, null, reason));
  }
}
