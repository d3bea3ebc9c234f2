package io.holdfast.actor.run;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.transaction.InnerCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the calls of some actors wait for a moment, so that a revert can read their last changes and get in before the
 * next. Nothing depends on it but that progress: a hold ends by itself, and is lost with its leader. Runs on the loop
 * of its shard.
 */
final class HeldActors {
  static final long LONGEST_MS = 60_000;
  /** Of one shard. More end the hold of their actor. */
  static final int MOST_CALLS = 10_000;
  static final int MOST_ACTORS = 10_000;

  private record HeldActor(List<Call> calls, Clock.Timer end) {
  }

  private final ActorShard shard;
  private final Map<String, HeldActor> held = new HashMap<>();
  private int waiting;

  HeldActors(ActorShard shard) {
    this.shard = shard;
  }

  /** Returns false if the call goes on now. That of a hold does, so its answer follows the turns before it. */
  boolean takes(Call call) {
    if (call.operation().equals(StateCalls.HOLD)) {
      return !begin(call);
    }
    HeldActor actor = held.isEmpty() ? null : held.get(call.target().name());
    if (actor == null || call instanceof AskCall || call instanceof InnerCall
        || call.operation().equals(StateCalls.UNDO) || shard.table.onlyLooks(call)) {
      return false;
    } else if (waiting == MOST_CALLS || shard.table.refusalOfGrowth() != null) {
      release(call.target().name());
      return false;
    }
    waiting++;
    return actor.calls.add(call);
  }

  private boolean begin(Call call) {
    String name = call.target().name();
    try {
      long ms = StateCalls.argument(call, StateCalls.HoldCalls.class).ms();
      if (ms < 0 || ms > LONGEST_MS) {
        throw new BadArguments("an actor is held for 0 to " + LONGEST_MS + " ms, not " + ms);
      }
      HeldActor earlier = held.get(name);
      if (ms == 0) {
        release(name);
      } else if (earlier == null && held.size() == MOST_ACTORS) {
        throw new TooLarge(MOST_ACTORS + " actors of one event loop are held, the limit; release some first");
      } else if (shard.table.isOpen()) {
        Optional.ofNullable(earlier).ifPresent(shorter -> shorter.end.stop());
        held.put(name, new HeldActor(earlier == null ? new ArrayList<>() : earlier.calls,
            shard.loop.after(ms, () -> release(name))));
      }
      return true;
    } catch (HoldfastException refused) {
      call.fail(refused);
      return false;
    }
  }

  private void release(String name) {
    HeldActor actor = held.remove(name);
    if (actor != null) {
      actor.end.stop();
      waiting -= actor.calls.size();
      actor.calls.forEach(shard::call);
    }
  }

  /** The table is closed, so the calls fail. */
  void close() {
    List.copyOf(held.keySet()).forEach(this::release);
  }
}
