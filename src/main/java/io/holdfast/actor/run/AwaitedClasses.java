package io.holdfast.actor.run;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.WaitingBytes.Load;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets calls wait for a class that this host lacks, because a program deploys its classes a moment after its host has
 * started. Later calls of the same actor wait behind them. Runs on the loop of its shard.
 */
final class AwaitedClasses {
  private static final class ClassWaiter {
    final Call call;
    final Load load;
    Clock.Timer deadline; // null if the wait ends first
    boolean isLate;

    ClassWaiter(Call call) {
      this.call = call;
      load = Load.of(call.arguments());
    }
  }

  private record ClassLine(List<ClassWaiter> waiters, Set<String> actors, Clock.Timer end) {
  }

  private final ActorShard shard;
  private final ActorTable table;
  private final Map<String, ClassLine> byType = new HashMap<>();
  private long bytes;

  AwaitedClasses(ActorShard shard, ActorTable table) {
    this.shard = shard;
    this.table = table;
  }

  boolean hasCallsOf(String actor) {
    ClassLine line = byType.isEmpty() ? null : byType.get(ActorNames.type(actor));
    return line != null && line.actors.contains(actor);
  }

  /** Returns false if the call goes on now, because the time for its class is over. */
  boolean takes(Call call) {
    String name = call.target().name();
    String type = ActorNames.type(name);
    ClassLine line = byType.get(type);
    long leftMs = table.classWaitMs(type);
    if (line == null && leftMs <= 0) {
      return false;
    } else if (line == null) {
      line = new ClassLine(new ArrayList<>(), new HashSet<>(), shard.loop.after(leftMs, () -> release(type)));
      byType.put(type, line);
    }
    ObjectLimits limits = table.host.limits();
    ClassWaiter waiter = new ClassWaiter(call);
    if (line.waiters.size() >= limits.getQueuedCalls() || !limits.queuedBytes().admits(waiter.load, bytes)) {
      call.fail(new Unavailable(call + " did not run, and no more calls can wait: " + table.classes.missing(type)));
      return true;
    }
    count(waiter, 1);
    line.waiters.add(waiter);
    line.actors.add(name);
    long nowMs = shard.loop.nowMs();
    if (call.deadlineMs() < nowMs + leftMs) {
      waiter.deadline = shard.loop.after(Math.max(1, call.deadlineMs() - nowMs), () -> {
        waiter.isLate = true;
        call.fail(new Unavailable(call + " did not run: " + table.classes.missing(type)));
      });
    }
    return true;
  }

  private void count(ClassWaiter waiter, int sign) {
    bytes += sign * waiter.load.bytes();
    if (sign > 0) {
      table.host.limits().queuedBytes().add(waiter.load);
    } else {
      table.host.limits().queuedBytes().remove(waiter.load);
    }
  }

  /** A class may have come, or the table is closed. */
  void look() {
    List.copyOf(byType.keySet()).stream().filter(type -> table.classes.find(type) != null || !table.isOpen())
        .forEach(this::release);
  }

  private void release(String type) {
    ClassLine line = byType.remove(type);
    if (line == null) {
      return;
    }
    line.end.stop();
    for (ClassWaiter waiter : line.waiters) {
      count(waiter, -1);
      if (waiter.deadline != null) {
        waiter.deadline.stop();
      }
      if (!waiter.isLate && waiter.call.isWithdrawn()) {
        waiter.call.fail(new Cancelled(waiter.call + " was cancelled before it ran"));
      } else if (!waiter.isLate) {
        shard.call(waiter.call);
      }
    }
  }
}
