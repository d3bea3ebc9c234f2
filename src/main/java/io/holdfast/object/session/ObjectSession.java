package io.holdfast.object.session;

import io.holdfast.error.HoldfastException;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.model.Call;
import io.holdfast.object.Waiter;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one object knows of one session: its parked callers, and the answers that it keeps for it, so that a repeated
 * call is answered and not run again. An answer is kept until the session acknowledges it, and never evicted.
 *
 * <p>An acknowledgement is never undone by a late message: it covers what all calls of the session have said together.
 */
@ApiStatus.Internal
public final class ObjectSession {
  /** One kept answer. */
  public static final class KeptAnswer {
    final long callId;
    public final Value result;
    public final HoldfastException failure; // null when the call succeeded
    private List<BooleanSupplier> removed; // how to put back what the call removed, in its order; null for nothing
    private boolean toConfirm; // the session confirms the answer; until then, what was removed may go back

    private KeptAnswer(long callId, Value result, HoldfastException failure, List<BooleanSupplier> removed,
        boolean toConfirm) {
      this.callId = callId;
      this.result = result;
      this.failure = failure;
      this.removed = removed;
      this.toConfirm = toConfirm;
    }

    public boolean isToConfirm() {
      return toConfirm;
    }

    List<BooleanSupplier> removed() {
      return removed == null ? List.of() : removed;
    }

    /** Puts back what the call removed. @return whether the object has everything again */
    boolean putBack() {
      List<BooleanSupplier> removals = removed();
      removed = null; // only once
      toConfirm = false;
      return ObjectSession.putBack(removals);
    }
  }

  private final ArrayDeque<KeptAnswer> answers = new ArrayDeque<>(2);
  private boolean hasNews; // the session has confirmed answers, and the journal does not know it yet
  private long highestSeen;
  private long floor;
  private long[] open; // numbers below the floor without an answer, ascending; null for none
  private boolean repeatsNoMore; // a replay has passed its end
  private boolean isAway; // has no connection, as far as the object has heard
  private Waiter<?> latestParked; // from which the others are chained; null for none

  /**
   * Puts back what a call removed, the latest first. What has no place any more does not keep the rest away.
   *
   * @return whether the object has everything again
   */
  public static boolean putBack(List<BooleanSupplier> removals) {
    List<BooleanSupplier> latestFirst = new ArrayList<>(removals);
    Collections.reverse(latestFirst);
    boolean isWhole = !latestFirst.isEmpty();
    for (BooleanSupplier one : latestFirst) {
      isWhole &= one.getAsBoolean();
    }
    return isWhole;
  }

  long floor() {
    return floor;
  }

  public long highestSeen() {
    return highestSeen;
  }

  Progress progress(String session) {
    return new Progress(session, floor, open);
  }

  void forEach(Consumer<KeptAnswer> action) {
    answers.forEach(action);
  }

  Stream<Value> results() {
    return answers.stream().map(answer -> answer.result).filter(Objects::nonNull);
  }

  /** Only what may go back is kept from now on. Else a replay would keep the last answers of all sessions ever. */
  void repeatsNoMore() {
    repeatsNoMore = true;
    answers.removeIf(answer -> !answer.toConfirm);
  }

  /** Takes over an answer that was kept before. @param removed what its session has not confirmed; null for nothing */
  void restore(long callId, Value result, HoldfastException failure, List<BooleanSupplier> removed) {
    isNew(callId);
    if (!isRead(callId) && find(callId) == null) {
      answers.add(new KeptAnswer(callId, result, failure, removed, removed != null));
    }
  }

  /** The session has received the answer. @return whether that is news */
  boolean received(long callId) {
    KeptAnswer answer = find(callId);
    boolean isNews = answer != null && answer.toConfirm;
    if (isNews) {
      answer.toConfirm = false;
      if (repeatsNoMore) {
        answers.remove(answer);
      }
    }
    return isNews;
  }

  /** Whether the session has confirmed answers since this was last asked, and the journal does not know it yet. */
  boolean takeNews() {
    boolean had = hasNews;
    hasNews = false;
    return had;
  }

  public boolean hasUnconfirmed() {
    return answers.stream().anyMatch(KeptAnswer::isToConfirm);
  }

  /** What has not been confirmed goes back, the latest first. @return the calls that had removed it */
  List<Long> putBackUnread() {
    List<Long> calls = new ArrayList<>(0);
    for (Iterator<KeptAnswer> latest = answers.descendingIterator(); latest.hasNext();) {
      KeptAnswer answer = latest.next();
      if (answer.toConfirm) {
        answer.putBack();
        calls.add(answer.callId);
      }
    }
    return calls;
  }

  int size() {
    return answers.size();
  }

  /** Whether the session has acknowledged the answer of that call. */
  boolean isRead(long callId) {
    return callId < floor && (open == null || Arrays.binarySearch(open, callId) < 0);
  }

  /**
   * Drops acknowledged answers: all below the floor except the open ones. Answers complete nearly in order, so checking
   * the oldest is enough here.
   */
  void advance(long newFloor, long[] newOpen) {
    if (open != null || newOpen != null) {
      open = newFloor > floor ? Progress.stillOpen(newOpen, open, floor) : Progress.stillOpen(open, newOpen, newFloor);
    } else if (newFloor <= floor) {
      return;
    }
    floor = Math.max(floor, newFloor);
    while (!answers.isEmpty() && isRead(answers.peek().callId)) {
      hasNews |= answers.poll().toConfirm;
    }
  }

  /** Drops every acknowledged answer, also those behind one that is not acknowledged. */
  public void sweep(long newFloor) {
    advance(newFloor, null);
    sweep();
  }

  /** As above, without a new floor. */
  void sweep() {
    answers.removeIf(answer -> {
      boolean isRead = isRead(answer.callId);
      hasNews |= isRead && answer.toConfirm;
      return isRead;
    });
  }

  /** Notes a call; true when it cannot be a repeat because no call so late has been seen. */
  public boolean isNew(long callId) {
    if (callId > highestSeen) {
      highestSeen = callId;
      return true;
    }
    return false;
  }

  public KeptAnswer find(long callId) {
    for (Iterator<KeptAnswer> latest = answers.descendingIterator(); latest.hasNext();) {
      KeptAnswer answer = latest.next();
      if (answer.callId == callId) {
        return answer;
      }
    }
    return null;
  }

  /** The journal keeps the answer, and with it what the session has confirmed so far. */
  void keep(Call call, Value result, HoldfastException failure, List<BooleanSupplier> removed, boolean toConfirm) {
    hasNews = false;
    isNew(call.caller().callId()); // a read has not been noted
    answers.add(new KeptAnswer(call.caller().callId(), result, failure, removed, toConfirm));
  }

  // ---------------------------------------------------------------- parked callers

  public boolean isAway() {
    return isAway;
  }

  public void isAway(boolean now) {
    isAway = now;
  }

  public void park(Waiter<?> waiter) {
    waiter.previousOfSession = latestParked;
    if (latestParked != null) {
      latestParked.nextOfSession = waiter;
    }
    latestParked = waiter;
  }

  public void unpark(Waiter<?> waiter) {
    if (waiter.previousOfSession != null) {
      waiter.previousOfSession.nextOfSession = waiter.nextOfSession;
    }
    if (waiter.nextOfSession != null) {
      waiter.nextOfSession.previousOfSession = waiter.previousOfSession;
    } else {
      latestParked = waiter.previousOfSession;
    }
  }

  /** The parked caller whose call has that number; null when there is none. */
  public Waiter<?> parked(long callId) {
    Waiter<?> waiter = latestParked;
    while (waiter != null && waiter.call().caller().callId() != callId) {
      waiter = waiter.previousOfSession;
    }
    return waiter;
  }

  /** All parked callers, in the order in which they came. */
  public Iterable<Waiter<?>> parked() {
    ArrayDeque<Waiter<?>> all = new ArrayDeque<>();
    for (Waiter<?> waiter = latestParked; waiter != null; waiter = waiter.previousOfSession) {
      all.addFirst(waiter);
    }
    return all;
  }
}
