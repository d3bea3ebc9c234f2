package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.session.NeededAnswers;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Moves the idle actors of one {@link ActorShard} to disk when they take too much heap, and brings them back. Runs on
 * the shard's loop, and never waits for the disk. An actor leaves the heap only when the file has it as it is. While it
 * is being read, all its calls wait here in their order, so nothing can change it meanwhile.
 */
final class ActorSpill {
  /** Actors in one write. The loop has to look at each. */
  private static final int LONGEST_BATCH = 32_768;
  private static final int MOST_WAITING_CALLS = 65_536;
  private static final int REMOVAL_BYTES = 200;
  private static final int SENDER_WEIGHT = 3;
  private static final long RETRY_MS = 1_000;
  private static final int LONGEST_READ = 256;
  private static final long LONGEST_READ_PAUSE_MS = 200;

  /** An actor on its way from the disk. */
  private record Arrival(List<Call> calls, Promise<Void> done) {
  }

  private final ActorShard shard;
  private final ActorTable table;
  private final ActorFile file;
  /** The eldest first. One that is in use again stays here, because each move in a large set costs the collector. */
  private final Set<ActorCell> resting = new LinkedHashSet<>();
  private final Map<String, Arrival> arrivals = new LinkedHashMap<>();
  private final Deque<String> unread = new ArrayDeque<>(); // of the arrivals
  private boolean isReading;
  private long restingBytes;
  private long removalBytes;
  private long spareUntilMs = Long.MIN_VALUE; // spare heap pays only while idle actors are used again
  private boolean isWatchingSpare;
  private int waitingCalls;
  private Map<ActorCell, Integer> writing; // with their loads until then; null if no write is under way

  ActorSpill(ActorShard shard) {
    this.shard = shard;
    table = shard.table;
    file = table.file;
  }

  // ---------------------------------------------------------------- to the disk

  /** The actor is not loaded, and may leave the heap. */
  void offer(ActorCell cell) {
    if (!file.disk().exists() || cell.restingBytes > 0) {
      return;
    }
    byte[] read = cell.asRead;
    cell.asRead = null;
    if (read != null && Arrays.equals(read, new IdleActor(cell.idle(), cell.summary()).fingerprint())) {
      shard.leave(cell);
    } else {
      // While there is a backlog, the relays need their part of the heap, too.
      long bytes = IdleActor.weigh(cell.idle()) * (cell.summary().hasMessages() ? SENDER_WEIGHT : 1)
          + table.indexes.bytesOf(cell);
      cell.restingBytes = bytes;
      cell.hasRested = cell.hasRested || resting.add(cell);
      restingBytes += bytes;
      writeIfDue();
    }
  }

  /** It is in use again, or gone. */
  void withdraw(ActorCell cell) {
    if (cell.restingBytes > 0) {
      restingBytes -= cell.restingBytes;
      cell.restingBytes = 0;
      spareUntilMs = shard.loop.nowMs() + ActorShard.SPARE_IDLE_MS;
    }
  }

  void removed(ActorCell cell) {
    withdraw(cell);
    resting.remove(cell);
    if (cell.onDisk || cell.isStored && file.mayHaveAll()) {
      file.remove(cell.name, cell.incarnation);
      cell.onDisk = false;
      removalBytes += REMOVAL_BYTES;
      writeIfDue();
    }
  }

  private boolean isFull() {
    long excess = excessBytes();
    return excess > 0
        && (shard.loop.nowMs() > spareUntilMs || excess > table.shareOfShard(file.disk().spareIdleBytes()));
  }

  private long excessBytes() {
    return restingBytes + removalBytes - table.shareOfShard(file.disk().idleBytes());
  }

  /** The spare heap may be needed back while no actor is used. */
  private void watchSpare() {
    if (!isWatchingSpare && excessBytes() > 0) {
      isWatchingSpare = true;
      shard.loop.after(RETRY_MS, () -> {
        isWatchingSpare = false;
        writeIfDue();
      });
    }
  }

  private void writeIfDue() {
    if (writing != null || !table.isOpen()) {
      return;
    } else if (!isFull()) {
      watchSpare();
      return;
    }
    writing = new LinkedHashMap<>();
    removalBytes = 0;
    Iterator<ActorCell> eldest = resting.iterator();
    while (eldest.hasNext() && writing.size() < LONGEST_BATCH) {
      ActorCell cell = eldest.next();
      eldest.remove();
      cell.hasRested = false;
      if (cell.restingBytes == 0) {
        continue;
      }
      restingBytes -= cell.restingBytes;
      cell.restingBytes = 0;
      file.put(new IdleActor(NeededAnswers.of(cell.idle(), table.sessions()::isNeedless), cell.summary()));
      cell.onDisk = true;
      writing.put(cell, cell.loads);
    }
    flush();
  }

  private void flush() {
    if (table.isOpen()) {
      file.inBackground(() -> {
        file.flush();
        return null;
      }).onComplete(done -> shard.loop.run(() -> flushed(done.succeeded())));
    }
  }

  private void flushed(boolean succeeded) {
    if (!table.isOpen()) {
      return;
    } else if (succeeded) {
      writing.forEach((cell, loads) -> {
        if (cell.loads == loads && shard.mayLeave(cell)) { // else it was used meanwhile, or is about to be
          shard.leave(cell);
        }
      });
      writing = null;
      writeIfDue();
    } else {
      shard.loop.after(RETRY_MS, this::flush);
    }
    readNext();
  }

  // ---------------------------------------------------------------- and back

  /** Whether an actor that the heap does not have may be on disk. */
  boolean mayHave(String name) {
    ActorCounts type = file.isUsed() ? table.totals.byType.get(ActorNames.type(name)) : null;
    return type != null && type.hasAnyOnDisk() || arrivals.containsKey(name);
  }

  /** Runs the call when its actor is in the heap, or is known not to exist. */
  void bring(Call call) {
    String name = call.target().name();
    Arrival known = arrivals.get(name);
    if (waitingCalls >= MOST_WAITING_CALLS) {
      call.fail(new Unavailable(call + " did not run: " + waitingCalls + " calls wait for actors that are read from "
          + "disk; try again later"));
    } else if (known == null && isFull() && file.trouble() != null && table.host.refusalOfGrowth() != null) {
      call.fail(new Unavailable(call + " did not run: the host is short of memory, and " + file.trouble()));
    } else {
      waitingCalls++;
      (known != null ? known : expect(name)).calls.add(call);
    }
  }

  /** Completes when the actor is in the heap, or is known not to exist. */
  Future<Void> bring(String name) {
    Arrival known = arrivals.get(name);
    return (known != null ? known : expect(name)).done.future();
  }

  private Arrival expect(String name) {
    Arrival arrival = new Arrival(new ArrayList<>(1), Promise.promise());
    arrivals.put(name, arrival);
    unread.add(name);
    readNext();
    return arrival;
  }

  /** Reads a limited amount at a time, and not while the disk lags: actors could come faster than they leave. */
  private void readNext() {
    if (isReading || unread.isEmpty() || !table.isOpen() || writing != null && isFull() && file.trouble() == null) {
      return;
    }
    isReading = true;
    List<String> names = unread.stream().limit(LONGEST_READ).toList();
    ParallelRead.of(file, names).otherwise(e -> List.of(Future.failedFuture(e))).onSuccess(all -> shard.loop.run(() -> {
      all.forEach(found -> arrived(unread.remove(), found));
      afterTurnsOf(names.subList(0, all.size()));
    }));
  }

  /** An actor can be unloaded only when its turns are durable. An overloaded shard reads on after that. */
  private void afterTurnsOf(List<String> names) {
    Promise<Void> room = Promise.promise();
    shard.shed(LONGEST_READ);
    if (shard.isOverloaded()) {
      shard.loop.after(LONGEST_READ_PAUSE_MS, room::tryComplete);
      Future.join(names.stream().map(table::cell).filter(cell -> cell != null && cell.loaded != null)
          .map(cell -> cell.loaded.runtime.lastKept()).toList()).onComplete(kept -> shard.loop.run(room::tryComplete));
    } else {
      room.complete();
    }
    room.future().onComplete(now -> {
      isReading = false;
      readNext();
    });
  }

  private void arrived(String name, AsyncResult<List<IdleActor>> found) {
    Arrival arrival = arrivals.remove(name);
    if (arrival == null) { // the table is closed
      return;
    }
    waitingCalls -= arrival.calls.size();
    ActorCell cell;
    try {
      table.requireOpen();
      if (found.failed()) {
        throw table.unreadable(found.cause());
      }
      cell = found.result().isEmpty() ? null : enter(found.result());
    } catch (RuntimeException | Error e) {
      fail(arrival, e instanceof HoldfastException known ? known : table.unreadable(e));
      return;
    }
    arrival.calls.forEach(shard::callInHeap);
    arrival.done.complete();
    if (cell != null) {
      shard.planReminder(cell);
      shard.settle(cell);
    }
  }

  private ActorCell enter(List<IdleActor> found) {
    IdleActor actor = found.get(0);
    byte[] read = actor.fingerprint();
    ActorCell cell = table.add(actor.state(), actor.summary(), true);
    cell.asRead = read;
    found.forEach(each -> cell.counts.countOnDisk(each.summary(), -1));
    for (IdleActor earlier : found.subList(1, found.size())) {
      file.remove(earlier.name(), earlier.incarnation());
      StoredActor.forget(earlier.state(), earlier.summary(), earlier.incarnation(), file.entries());
      table.outboxes.forget(cell.sender(), StoredActor.withoutState(earlier.state()).outbox());
      table.totals.add(earlier.name(), earlier.summary(), Summary.NOTHING);
    }
    return cell;
  }

  private static void fail(Arrival arrival, HoldfastException reason) {
    arrival.calls.forEach(call -> call.fail(reason));
    arrival.done.fail(reason);
  }

  /** Ends the calls that wait, for this reason. */
  void close(HoldfastException reason) {
    List<Arrival> all = List.copyOf(arrivals.values());
    arrivals.clear();
    resting.clear();
    writing = null;
    all.forEach(arrival -> fail(arrival, reason));
  }
}
