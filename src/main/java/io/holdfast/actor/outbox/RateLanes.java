package io.holdfast.actor.outbox;

import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.actor.rate.Pacer.PaceAnswer;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.vertx.core.AsyncResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * The tasks of one partition that wait for a rate, in a lane for each key. A lane books slots at the {@link Pacer}, and
 * gives them to its tasks in their order. It has only their numbers, so a task keeps its position while it is in the
 * {@link Backlog}, and takes no room from other keys. Guarded by the lock of its {@link Outboxes}.
 */
final class RateLanes {
  static final String WAITS = "it waits for its rate";
  /** So many tasks or lanes move before others on the event loop get their turn. */
  private static final int LONGEST_STEP = 1_024;
  private static final long ASK_AGAIN_MS = 250;

  private record LaneKey(LineKey line, long key) { }

  private final Outboxes outboxes;
  private final TaskRelay relay;
  private final Loop loop;
  private final Map<LaneKey, RateLane> lanes = new LinkedHashMap<>();
  private final Map<Long, RateLane> slots = new HashMap<>(); // that tasks have not used yet, by their numbers
  private final TreeSet<RateLane> sleeping = new TreeSet<>(Comparator.<RateLane>comparingLong(lane -> lane.dueMs)
      .thenComparingLong(lane -> lane.order));
  private final Map<LineKey, Long> resumedMs = new HashMap<>();
  private long lanesMade;
  private Clock.Timer timer; // one serves all; null if none is set

  RateLanes(Outboxes outboxes, TaskRelay relay) {
    this.outboxes = outboxes;
    this.relay = relay;
    loop = outboxes.loop;
  }

  /** @param first whether it has had a slot, and could not use it */
  void add(Pending task, RateRule rule, long key, boolean first) {
    RateLane lane = lanes.computeIfAbsent(new LaneKey(task.line.key, key), id -> new RateLane(id, rule));
    lane.line = task.line;
    lane.add(task.number, first);
    if (!first && (lane.isAsking || lane.mayBook())) {
      lane.newcomers++;
    } else {
      relay.makeRoom(task.number);
    }
    lane.bookSoon();
  }

  /** Whether the task has waited, and its key was throttled without a break, for as long as its rule allows. */
  boolean hasExpired(Pending task, long key) {
    RateLane lane = lanes.get(new LaneKey(task.line.key, key));
    return lane != null && lane.hasExpired(task.sinceMs);
  }

  /** An operator has resumed the line. What its tasks have waited so far does not count against them. */
  void pauseEnded(BacklogLine line) {
    resumedMs.put(line.key, loop.nowMs());
  }

  boolean hasSlot(long number) {
    return slots.containsKey(number);
  }

  /** The task has used its slot, if it had one, or never will. */
  void endSlot(long number) {
    RateLane lane = slots.isEmpty() ? null : slots.remove(number);
    if (lane != null) {
      lane.unused--;
      lane.bookSoon();
    }
  }

  void classesChanged() {
    List.copyOf(lanes.values()).forEach(RateLane::followCode);
  }

  /** Also stops the timer when the outboxes are closed. */
  void setTimer() {
    if (timer != null) {
      timer.stop();
    }
    timer = outboxes.isClosed() || sleeping.isEmpty() ? null
        : loop.after(sleeping.first().dueMs - loop.nowMs(), this::wakeLanes);
  }

  private void wakeLanes() {
    List<RateLane> due = new ArrayList<>();
    synchronized (outboxes) {
      while (due.size() < LONGEST_STEP && !sleeping.isEmpty() && sleeping.first().dueMs <= loop.nowMs()) {
        due.add(sleeping.pollFirst());
      }
      due.forEach(RateLane::giveSlots);
      setTimer();
    }
    due.stream().map(RateLane::name).distinct().forEach(relay::offer);
  }

  /** Asks for slots, sleeps until they are due, gives them out, and asks again. */
  private final class RateLane extends NumberQueue {
    private final LaneKey id;
    private final long order = lanesMade++;
    private BacklogLine line;
    private RateRule rule;
    private boolean isAsking;
    private long dueMs;
    private int booked;
    private int unused;
    /** The last so many tasks stay in the relay until the answer comes, because they may not have to wait at all. */
    private int newcomers;
    private boolean isHopeless;

    RateLane(LaneKey id, RateRule rule) {
      this.id = id;
      this.rule = rule;
    }

    String name() {
      return id.line.destination();
    }

    private OptionalLong sinceMs(long number) {
      return relay.limitedSinceMs(line, number);
    }

    @Override
    boolean waits(long number) {
      return sinceMs(number).isPresent();
    }

    boolean hasExpired(long sinceMs) {
      return isHopeless
          && loop.nowMs() - Math.max(sinceMs, resumedMs.getOrDefault(id.line, sinceMs)) >= rule.throttledMs();
    }

    /** A lane is at most one booking ahead of its tasks, or they would queue for places in front of other keys. */
    boolean mayBook() {
      return !isAsking && unused <= booked && !sleeping.contains(this);
    }

    void bookSoon() {
      if (mayBook()) {
        isAsking = true;
        loop.run(this::book);
      }
    }

    private void book() {
      RateRule asked;
      int wanted;
      synchronized (outboxes) {
        if (!hasNext() || outboxes.isClosed()) {
          isAsking = false;
          if (unused == 0) {
            lanes.remove(id, this);
          }
          return;
        }
        TaskCode code = outboxes.classes.tasks(name());
        asked = rule;
        wanted = Math.min(size(), code == null ? 1 : code.atOnce);
      }
      outboxes.pacer.book(asked, id.key, wanted).onComplete(answer -> loop.run(() -> {
        synchronized (outboxes) {
          answered(answer, asked);
        }
        evict();
      }));
    }

    private void answered(AsyncResult<PaceAnswer> result, RateRule asked) {
      PaceAnswer answer = result.succeeded() && asked == rule ? result.result() : new PaceAnswer(0, ASK_AGAIN_MS, null);
      isAsking = false;
      isHopeless = answer.refusedForMs() != null && answer.refusedForMs() >= rule.throttledMs();
      booked = answer.slots();
      if (answer.waitMs() == 0) {
        giveSlots();
      } else {
        dueMs = loop.nowMs() + answer.waitMs();
        sleeping.add(this);
        if (sleeping.first() == this) {
          setTimer();
        }
      }
      for (newcomers = Math.min(newcomers, size()); newcomers > 0; newcomers--) {
        relay.makeRoom(get(size() - newcomers));
      }
    }

    void giveSlots() {
      for (int left = booked; left > 0 && hasNext(); left--) {
        long number = next();
        slots.put(number, this);
        unused++;
        relay.resume(line, number);
      }
      bookSoon();
    }

    /** Returns the tasks that have expired or need a new key to the relay, and has that begin what is ready. */
    private void evict() {
      int left = LONGEST_STEP;
      synchronized (outboxes) {
        for (; left > 0 && hasNext() && (lanes.get(id) != this || hasExpired(sinceMs(get(0)).orElseThrow())); left--) {
          relay.resume(line, next());
        }
      }
      relay.offer(name());
      if (left == 0) {
        loop.run(this::evict);
      }
    }

    void followCode() {
      TaskCode code = outboxes.classes.tasks(name());
      RateRule deployed = code == null ? rule : code.rate(id.line.operation(), outboxes.classes);
      if (!deployed.hasSameKeysAs(rule)) {
        lanes.remove(id, this);
        loop.run(this::evict);
      } else if (!deployed.equals(rule)) {
        rule = deployed;
        sleeping.remove(this);
        bookSoon();
      }
    }
  }
}
