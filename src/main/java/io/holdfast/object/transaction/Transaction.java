package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.Origin;
import io.holdfast.object.Clock;
import io.holdfast.object.Participant;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * One attempt of an outermost call, with the calls that it leads to. They run one after the other, depth first. So the
 * changes of a failed call are the latest ones, and a transaction waits for at most one object.
 *
 * <p>Thread-safe. A method decides under the lock, and acts after it.
 */
@ApiStatus.Internal
public final class Transaction {
  public static final int MOST_OBJECTS = 10_000;
  public static final int MOST_CALLS = 100_000;
  public static final long MOST_BYTES = 32 << 20;
  /** From its first inner call on. */
  public static final long LONGEST_MS = 30_000;

  private static final int MOST_NAMED = 5;
  private static final AtomicLong AGES = new AtomicLong();
  private static final Runnable NOTHING = () -> { };

  /** Most calls call nobody, and go from {@code ALONE} to {@code OVER}. */
  private enum Phase { ALONE, OPEN, OVER, TAKEN_BACK }

  /** The drafts that an object had before a call. */
  private record Savepoint(Member member, int drafts) {
  }

  public final Participant root;
  public final Call call;
  public final CallFrame outermost;
  /** The object whose turn its active call waits for; else null. */
  volatile Participant awaited;
  /** How many deadlocks it has won in that wait. */
  volatile int wins;

  private volatile Phase phase = Phase.ALONE;
  private List<Member> members = List.of(); // the root is the first
  private List<Savepoint> savepoints = List.of();
  private List<InnerCall> late = List.of(); // made by the code of calls that are over
  private int calls;
  private int begun;
  private long bytes;
  private Clock.Timer limit;
  private volatile HoldfastException reason; // for which it was taken back; null if it runs again

  public Transaction(Participant root, Call call) {
    this.root = root;
    this.call = call;
    outermost = new CallFrame(this, null, call);
    outermost.object = root;
  }

  /** Lower for an older one. A call keeps it when it runs again. */
  public long age() {
    return call.age();
  }

  public boolean isOpen() {
    return phase == Phase.OPEN;
  }

  public boolean isTakenBack() {
    return phase == Phase.TAKEN_BACK;
  }

  /** After it was taken back: the answer of its outermost call, or null if that runs again. */
  public HoldfastException reason() {
    return reason;
  }

  /** Returns the root as a member. */
  public synchronized Member open() {
    if (phase == Phase.ALONE) {
      phase = Phase.OPEN;
      members = new ArrayList<>(List.of(new Member(this, root)));
      savepoints = new ArrayList<>(4);
      call.beginsAt(AGES.incrementAndGet());
      root.heldBy(this);
    }
    return members.getFirst();
  }

  // ---------------------------------------------------------------- code makes calls

  synchronized boolean expect(CallFrame caller) {
    if (!takesCallsOf(caller)) {
      return false;
    }
    caller.expected++;
    caller.made++;
    return true;
  }

  private boolean takesCallsOf(CallFrame caller) {
    if (phase == Phase.ALONE) {
      open();
    }
    return phase == Phase.OPEN && !caller.isOver;
  }

  void expectNoMore(CallFrame caller) {
    synchronized (this) {
      caller.expected--;
    }
    advance(caller);
  }

  synchronized void callFailed(CallFrame caller, Throwable failure, boolean isTooLate) {
    if (!caller.isOver) {
      caller.callFailed(failure, isTooLate);
    }
  }

  void submit(InnerCall inner) {
    CallFrame caller = inner.frame.parent;
    Runnable next;
    synchronized (this) {
      if (takesCallsOf(caller)) {
        caller.queued = caller.queued == null ? new ArrayDeque<>(2) : caller.queued;
        caller.queued.add(inner);
        next = ++calls > MOST_CALLS ? toTakeBack(tooLarge(MOST_CALLS + " calls")) : nextStep(caller);
      } else if (phase == Phase.OPEN) {
        late = late.isEmpty() ? new ArrayList<>() : late;
        late.add(inner);
        next = NOTHING;
      } else {
        next = () -> runLate(inner);
      }
    }
    next.run();
  }

  /** A callback or a timer has outlived its call. Its own calls count only if that call does. */
  private void runLate(InnerCall inner) {
    if (phase == Phase.TAKEN_BACK || inner.frame.parent.isTakenBack() || inner.isOfBatch()) {
      refuse(inner);
    } else {
      inner.runOutside();
    }
  }

  private void refuse(InnerCall inner) {
    inner.original.fail(new Cancelled(inner + " had no effect, because the call that made it is being taken back; let "
        + "the method end with this error"));
  }

  private TooLarge tooLarge(String what) {
    return new TooLarge(call + " had no effect: a transaction has at most " + what + "; split the work, and send a "
        + "message for the rest");
  }

  // ---------------------------------------------------------------- objects run them

  /** The call is about to wait for its object. Returns false if it need not come any more. */
  public boolean waitFor(Participant object) {
    awaited = object;
    wins = 0;
    WaitCycles.resolve(this);
    return isOpen();
  }

  public void stopWaiting() {
    awaited = null;
  }

  /**
   * The object is about to run the call. On its context.
   *
   * @param member null unless it has joined before
   * @return null if the call must not run, because the transaction was taken back
   */
  public Member enter(InnerCall inner, Participant object, Member member) {
    Runnable refusal;
    synchronized (this) {
      if (phase != Phase.OPEN) {
        return null;
      } else if (member != null || members.size() < MOST_OBJECTS) {
        Member own = member != null ? member : join(object);
        inner.frame.object = object;
        savepoints.add(new Savepoint(own, own.drafts));
        limit = limit != null ? limit : object.clock().after(LONGEST_MS, this::timeOut);
        return own;
      }
      refusal = toTakeBack(tooLarge(MOST_OBJECTS + " objects"));
    }
    refusal.run();
    return null;
  }

  private void timeOut() {
    takeBack(new Timeout(label() + " had no effect: it has held objects for " + LONGEST_MS / 1000 + " s, the limit of "
        + "a transaction. Do slow work before its first call, or in a task"));
  }

  private Member join(Participant object) {
    Member member = new Member(this, object);
    member.seen = object.lastKept();
    members.add(member);
    return member;
  }

  /**
   * The code of the outermost call has ended. Returns the root as a member, or null if the call is alone.
   *
   * @param keepsAnswer whether it is about to store its answer in another object
   */
  public synchronized Member afterOutermostCode(boolean keepsAnswer) {
    if (keepsAnswer) {
      return open();
    }
    boolean isAlone = phase == Phase.ALONE || phase == Phase.OPEN && members.size() == 1 && outermost.active == null
        && !outermost.hasFailedCalls() && outermost.expected == 0
        && (outermost.queued == null || outermost.queued.isEmpty());
    if (isAlone) {
      phase = Phase.OVER;
      outermost.isOver = true;
      members = List.of();
    }
    return isAlone ? null : members.getFirst();
  }

  /** If a call that was alone had no effect, neither must the calls of its code that still runs, as after an abort. */
  public void endedAlone(HoldfastException refusal) {
    if (refusal != null && phase == Phase.OVER) {
      phase = Phase.TAKEN_BACK;
    }
  }

  /**
   * The code of a call has ended. Call {@link #advance} in a later task.
   *
   * @param failure null for a success
   * @param hasOtherFacts whether the object has to write, whatever becomes of its drafts
   */
  public synchronized void codeEnded(CallFrame frame, Member member, Drafts drafts, boolean hasOtherFacts,
      Value result, HoldfastException failure) {
    boolean changesInRead = frame.onlyReads && !frame.isOutermost() && drafts.count() > member.drafts;
    frame.end(result, failure != null || !changesInRead ? failure : new Failed("TypeError", frame.call + " had no "
        + "effect: it changes its object, but its caller is declared as reading; remove that declaration"),
        failure != null && frame.isOutermost() && drafts.outliveFailure());
    member.drafts = drafts.count();
    member.mayWrite |= hasOtherFacts || drafts.hasFacts();
    bytes += drafts.bytes() - member.bytes;
    member.bytes = drafts.bytes();
  }

  /** Whether an inner call has changed something, or may yet do so. */
  public synchronized boolean hasChanges() {
    return outermost.active != null || outermost.queued != null && !outermost.queued.isEmpty()
        || members.stream().anyMatch(member -> member.drafts > 0);
  }

  /** A batch has made its last call. */
  void batchEnded(CallFrame frame, Value result, HoldfastException failure) {
    synchronized (this) {
      frame.end(result, failure, false);
    }
    advance(frame);
  }

  /** The host, and not the code of its object, has answered the call. */
  void answeredAside(InnerCall inner, Value result, HoldfastException failure) {
    if (inner.frame.object == null) {
      batchEnded(inner.frame, result, failure);
    } else if (!inner.frame.hasCodeEnded) { // which still runs, so its object cannot go back to a savepoint
      takeBack(new Timeout(call + " had no effect: its call " + inner + " has outlasted its deadline, or was aborted; "
          + "make that method faster, or give the call more time"));
    }
  }

  void letOut(InnerCall inner) {
    synchronized (this) {
      if (phase != Phase.OPEN) {
        return;
      }
      inner.frame.parent.active = null;
    }
    inner.runOutside();
    advance(inner.frame.parent);
  }

  /** Starts the next call of the frame, or ends it. */
  public void advance(CallFrame frame) {
    Runnable next;
    synchronized (this) {
      next = nextStep(frame);
    }
    next.run();
  }

  private Runnable nextStep(CallFrame frame) {
    if (phase != Phase.OPEN || frame.isOver) {
      return NOTHING;
    } else if (frame.isOutermost() && frame.hasFailed()) {
      return toTakeBack(frame.failure);
    } else if (bytes > MOST_BYTES) {
      return toTakeBack(tooLarge(MOST_BYTES + " bytes of changes"));
    } else if (frame.active != null) {
      return NOTHING;
    } else if (frame.hasFailed()) {
      return toFail(frame);
    }
    InnerCall next = frame.queued == null ? null : frame.queued.poll();
    if (next != null) {
      frame.active = next;
      next.frame.firstSavepoint = savepoints.size();
      next.frame.number = ++begun;
      return () -> {
        next.original.onCancel(next::cancel);
        next.routes.accept(next);
      };
    } else if (!frame.hasCodeEnded || frame.expected > 0) {
      return NOTHING;
    }
    frame.failIfOverlooked();
    if (frame.hasFailed()) {
      return nextStep(frame);
    }
    frame.isOver = true;
    return frame.isOutermost() ? toCommit() : toAnswer(frame);
  }

  private Runnable toFail(CallFrame frame) {
    while (savepoints.size() > frame.firstSavepoint) {
      Savepoint before = savepoints.removeLast();
      before.member.drafts = before.drafts;
    }
    frame.isOver = true;
    List<InnerCall> unrun = frame.queued == null ? List.of() : List.copyOf(frame.queued);
    Runnable answer = toAnswer(frame);
    return () -> {
      unrun.forEach(this::refuse);
      answer.run();
    };
  }

  private Runnable toAnswer(CallFrame frame) {
    frame.parent.active = null;
    Origin maker = InnerCall.asMade(frame.call).origin();
    if (frame.failure != null && maker != null && maker.scope() instanceof ExpectedCall expected
        && expected.frame == frame.parent) {
      expected.atFailure = frame.parent.progress();
    }
    return () -> {
      if (frame.failure == null) {
        InnerCall.asMade(frame.call).succeed(frame.result);
      } else {
        InnerCall.asMade(frame.call).fail(frame.failure);
      }
      advance(frame.parent);
    };
  }

  /** The way from running code of this transaction to a call with this origin; null if none has led to it. */
  public synchronized String wayTo(Origin origin) {
    for (CallFrame each = outermost; each != null; each = each.active == null ? null : each.active.frame) {
      String way = each.hasCodeEnded || each.origin == null ? null : origin.wayFrom(each.origin);
      if (way != null && phase == Phase.OPEN) {
        return way;
      }
    }
    return null;
  }

  // ---------------------------------------------------------------- for the operator

  /** Its outermost call. The name of an anonymous object is a capability, so this leaves that out. */
  public String label() {
    return shown(root) + "." + call.operation().replace("$", "");
  }

  private static String shown(Participant object) {
    return Names.isAnonymous(object.name()) ? "~" : object.name();
  }

  /** Whether it holds or wants more than its root. */
  public synchronized boolean involvesOthers() {
    return members.size() > 1 || awaited != null;
  }

  /** What a call that hangs waits for, and what it keeps from others. Each sentence begins with a full stop. */
  public synchronized String sentences(CallFrame frame) {
    Participant wanted = awaited;
    Transaction holder = wanted == null ? null : wanted.holder();
    List<String> held = members.stream().filter(member -> member.object != frame.object)
        .map(member -> shown(member.object)).toList();
    return (frame.active == null ? "" : wanted == null ? ". It waits for its call of " + frame.active.operation()
        : ". It waits for " + shown(wanted) + (holder == null ? "" : ", which " + holder.label() + " holds"))
        + (held.isEmpty() ? "" : ". Its transaction also holds " + String.join(", ", held.subList(0,
            Math.min(MOST_NAMED, held.size()))) + (held.size() > MOST_NAMED ? ", and others" : ""));
  }

  // ---------------------------------------------------------------- all or nothing

  private Runnable toCommit() {
    TransactionCommit commit = new TransactionCommit(this, members, outermost.result, outermost.failure);
    Runnable end = toEnd(Phase.OVER);
    return () -> {
      commit.run();
      end.run();
    };
  }

  /**
   * Takes back all changes, unless the commit has begun. Code that still runs keeps its object until it ends.
   *
   * @param why the answer of the outermost call; null to run it again
   */
  public void takeBack(HoldfastException why) {
    Runnable next;
    synchronized (this) {
      next = phase == Phase.OPEN ? toTakeBack(why) : NOTHING;
    }
    next.run();
  }

  private Runnable toTakeBack(HoldfastException why) {
    reason = why;
    List<InnerCall> open = new ArrayList<>();
    for (CallFrame each = outermost; each != null; each = each.active == null ? null : each.active.frame) {
      if (each.active != null) {
        open.add(each.active);
      }
      open.addAll(each.queued == null ? List.of() : each.queued);
    }
    List<Member> held = members;
    // The failure of the outermost call may tell what it has seen in the others.
    held.getFirst().seen = TransactionCommit.seenBy(held).mapEmpty();
    Runnable end = toEnd(Phase.TAKEN_BACK);
    members = List.of(held.getFirst());
    return () -> {
      held.forEach(member -> member.object.resume(() -> member.object.leaveIfIdle(member)));
      for (InnerCall inner : open) {
        inner.cancel();
        refuse(inner);
      }
      end.run();
    };
  }

  /** A timer may keep the origin of its call, which must not keep other objects in the heap. */
  private Runnable toEnd(Phase last) {
    phase = last;
    awaited = null;
    members = List.of();
    savepoints = List.of();
    List<InnerCall> waiting = late;
    late = List.of();
    if (limit != null) {
      limit.stop();
    }
    return () -> waiting.forEach(this::runLate);
  }
}
