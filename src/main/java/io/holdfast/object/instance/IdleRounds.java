package io.holdfast.object.instance;

import io.holdfast.object.Clock;
import io.holdfast.object.ObjectEnvironment;
import io.netty.channel.EventLoop;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the instances of one node are compared with their stored states although nothing has run on their
 * contexts. That finds a change by another thread. Each is compared in every round, as long as the budget of
 * processor time allows. Beyond that, each gets an equal share, so the largest states skip rounds first. Thread-safe.
 */
final class IdleRounds {
  static final long ROUND_MS = 700;
  /** 1.2 % of a processor. The rounds themselves cost a little, too. */
  static final long BUDGET_NANOS = ROUND_MS * 12_000;

  private static final Logger log = LoggerFactory.getLogger(IdleRounds.class);
  /** Other tasks get the event loop after this time. */
  private static final long SLICE_MS = 2;
  /** Code that the JVM has not compiled yet is slow, which is not worth a line in the log. */
  private static final int SHORT_ROUNDS_TO_TELL = 100;
  /** The fractions of the multiples of the golden ratio are evenly spread. */
  private static final double SPREAD = 0.618_033_988_75;

  private final Set<Member> members = new LinkedHashSet<>();
  private final Map<EventLoop, ContextInternal> loops = new LinkedHashMap<>(); // contexts that outlive the instances
  private boolean isRunning;
  private int shortRounds; // in a row
  private boolean hasTold;

  /** How likely it is that another thread changes an instance. */
  enum Urgency {
    /** It is not idle, so the budget does not apply. */
    ACTIVE,
    /** It is served first, from up to two thirds of the budget. */
    LIKELY,
    UNLIKELY
  }

  /** One instance. Its methods are called on any thread, except for {@link #compareInRound}. */
  abstract static class Member {
    private ObjectEnvironment host;
    private EventLoop loop;
    private long price; // of this round, so that it does not change during the sort
    private double saved = Double.NaN; // as a part of its price; NaN while it need not save
    private volatile boolean isQueued;

    abstract Urgency urgency(long nowMs);

    abstract long costNanos();

    /** On its event loop. */
    abstract void compareInRound();
  }

  synchronized void add(Member member, ObjectEnvironment host, ContextInternal code) {
    member.host = host;
    member.loop = code.nettyEventLoop();
    members.add(member);
    ContextInternal own = loops.computeIfAbsent(member.loop, loop -> code.owner().contextBuilder()
        .withThreadingModel(ThreadingModel.EVENT_LOOP).withEventLoop(loop).build());
    if (!isRunning) {
      isRunning = true;
      own.setTimer(ROUND_MS, timer -> round(own));
    }
  }

  synchronized void remove(Member member) {
    members.remove(member);
  }

  private synchronized void round(ContextInternal own) {
    if (members.isEmpty()) {
      isRunning = false;
      return;
    }
    own.setTimer(ROUND_MS, timer -> round(own));
    Clock clock = members.iterator().next().host.clock();
    List<Member> due = due(members, clock.nowMs());
    shortRounds = due.size() < members.size() ? shortRounds + 1 : 0;
    if (shortRounds == SHORT_ROUNDS_TO_TELL && !hasTold) {
      hasTold = true;
      log.info("The {} durable objects of this node are too large to compare each of them every second. So if another "
          + "thread changes one that has been idle, that is noticed later. Calls, and changes on an object's own "
          + "context, are not affected", members.size());
    }
    Map<EventLoop, Queue<Member>> byLoop = new LinkedHashMap<>();
    for (Member member : due) {
      if (!member.isQueued) {
        member.isQueued = true;
        byLoop.computeIfAbsent(member.loop, first -> new ArrayDeque<>()).add(member);
      }
    }
    byLoop.forEach((loop, its) -> {
      ContextInternal there = loops.get(loop);
      there.runOnContext(now -> compare(its, there, clock));
    });
  }

  /** Chooses the members of one round, the most urgent first. */
  static List<Member> due(Set<? extends Member> all, long nowMs) {
    List<Member> due = new ArrayList<>();
    List<Member> likely = new ArrayList<>();
    List<Member> unlikely = new ArrayList<>();
    for (Member member : all) {
      member.price = member.costNanos();
      Urgency urgency = member.urgency(nowMs);
      (urgency == Urgency.ACTIVE ? due : urgency == Urgency.LIKELY ? likely : unlikely).add(member);
    }
    long reserved = Math.min(BUDGET_NANOS / 3, unlikely.stream().mapToLong(member -> member.price).sum());
    share(unlikely, reserved + share(likely, BUDGET_NANOS - reserved, due), due);
    return due;
  }

  /**
   * A member saves its shares until it can pay for a comparison. Returns what is left of the budget. Members that
   * begin to save together start at different amounts, or they would all be compared in the same round.
   */
  private static long share(List<Member> group, long budget, List<Member> due) {
    group.sort(Comparator.comparingLong(member -> member.price));
    long left = budget;
    int waiting = group.size();
    for (Member member : group) {
      long its = Math.min(member.price, left / waiting--);
      left -= its;
      if (its == member.price) {
        member.saved = Double.NaN;
        due.add(member);
        continue;
      }
      member.saved = (Double.isNaN(member.saved) ? waiting * SPREAD % 1 : member.saved) + (double) its / member.price;
      if (member.saved >= 1) {
        member.saved--;
        due.add(member);
      }
    }
    return left;
  }

  private static void compare(Queue<Member> queue, ContextInternal there, Clock clock) {
    long endMs = clock.nowMs() + SLICE_MS;
    while (!queue.isEmpty() && clock.nowMs() < endMs) {
      Member next = queue.remove();
      next.isQueued = false;
      next.compareInRound();
    }
    if (!queue.isEmpty()) {
      there.setTimer(1, later -> compare(queue, there, clock));
    }
  }
}
