package io.holdfast.client.call;

import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.reference.ReferenceNames;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides which of a client's calls may be sent. The oldest goes first. When the usual number is in flight, spare
 * places remain for objects that have few calls in flight, so that a slow object holds up no other. The calls of one
 * object stay in order.
 *
 * <p>Large calls also have a window in bytes for each object. Without it they would wait in the connection, where they
 * hold up the calls of other objects, and where their deadlines do not run. Not thread-safe.
 */
@ApiStatus.Internal
public final class CallLanes<T extends CallLanes.LaneCall> {
  /** An object with fewer calls in flight may use the spare places. */
  private static final int FEW = 64;
  private static final long WINDOW_BYTES = 2 << 20;
  /** An object that answers nothing for so long gets a new window, because its calls may be waiting for a later one. */
  private static final long WINDOW_MS = 500;
  /** The number of places limits smaller calls. */
  private static final long LARGE_BYTES = 1_024;

  private final Map<String, ObjectLane> lanes = new HashMap<>();
  private final Set<LaneCall> waiting = new LinkedHashSet<>();
  private final Set<ObjectLane> overtaking = new LinkedHashSet<>(); // their next calls may use a spare place
  private long usual;
  private long spare;
  private int inFlight;
  private long windowsEndMs = Long.MIN_VALUE;

  /** One call, from {@link #add} to {@link #remove}. */
  public static class LaneCall {
    private final String object;
    private final int places;
    private final long bytes; // 0 unless it counts for the window
    private final long overdueAfterMs;
    private ObjectLane lane;
    private boolean isInFlight;

    /** @param request null for the client's own calls */
    public LaneCall(CallTarget target, boolean takesPlace, CallRequest request) {
      object = ReferenceNames.rootOf(target.name());
      places = takesPlace ? 1 : 0;
      long its = request == null || request.waits() ? 0 : request.memory().bytes();
      bytes = its < LARGE_BYTES ? 0 : its;
      overdueAfterMs = bytes == 0 || request.persists() ? Call.NO_DEADLINE : request.deadlineMs();
    }

    /** A large call that has waited past its deadline fails at its turn, because the host would only refuse it. */
    public boolean isOverdue(long nowMs) {
      return nowMs > overdueAfterMs;
    }
  }

  private static final class ObjectLane {
    private Set<LaneCall> waiting = Set.of();
    private int calls;
    private int inFlight;
    private long windowBytes;
    private boolean hasAnswered; // since the windows were last renewed
  }

  void setPlaces(long usualPlaces, long sparePlaces) {
    usual = usualPlaces;
    spare = sparePlaces;
  }

  /** How many calls of the same object are unanswered. */
  int callsLike(LaneCall call) {
    ObjectLane lane = lanes.get(call.object);
    return lane == null ? 0 : lane.calls;
  }

  /** Returns true if the call is to be sent now. Otherwise it waits, and {@link #next} gives it in its turn. */
  boolean add(T added, boolean canSend) {
    LaneCall call = added;
    ObjectLane lane = enter(call);
    if (canSend && waiting.isEmpty() && fits(call, usual) && fitsWindow(call)) {
      setInFlight(call, true);
      return true;
    }
    lane.waiting = lane.waiting.isEmpty() ? new LinkedHashSet<>(2) : lane.waiting;
    lane.waiting.add(call);
    waiting.add(call);
    review(lane);
    return false;
  }

  void addInFlight(LaneCall call) {
    enter(call);
    setInFlight(call, true);
  }

  private ObjectLane enter(LaneCall call) {
    call.lane = lanes.computeIfAbsent(call.object, first -> new ObjectLane());
    call.lane.calls++;
    return call.lane;
  }

  /** Returns a call that is to be sent now; null if there is none. */
  @SuppressWarnings("unchecked") // only add() brings calls
  T next() {
    LaneCall call = first(waiting);
    if (call != null && !(fits(call, usual) && fitsWindow(call))) {
      call = overtaking.isEmpty() ? null : first(first(overtaking).waiting);
    }
    if (call == null || !fits(call, usual + spare)) {
      return null;
    }
    stopWaiting(call);
    setInFlight(call, true);
    overtaking.remove(call.lane); // so that it goes behind the others
    review(call.lane);
    return (T) call;
  }

  /** The call is answered, or will never be sent. Does nothing if it is not here. */
  void remove(LaneCall call) {
    ObjectLane lane = call.lane;
    if (lane == null) {
      return;
    } else if (call.isInFlight) {
      setInFlight(call, false);
      lane.hasAnswered = true;
    } else {
      stopWaiting(call);
    }
    call.lane = null;
    if (--lane.calls == 0) {
      lanes.remove(call.object);
    }
    review(lane);
  }

  /** The calls that wait, the oldest first. */
  @SuppressWarnings("unchecked") // as above
  Set<T> waiting() {
    return (Set<T>) waiting;
  }

  int inFlight() {
    return inFlight;
  }

  /** Whether the usual places are taken. */
  boolean isFull() {
    return inFlight >= usual;
  }

  /** Call it regularly while calls wait, and then {@link #next}. */
  void renewWindows(long nowMs) {
    if (nowMs >= windowsEndMs) {
      windowsEndMs = nowMs + WINDOW_MS;
      for (ObjectLane lane : lanes.values()) {
        lane.windowBytes = lane.hasAnswered ? lane.windowBytes : 0;
        lane.hasAnswered = false;
      }
    }
  }

  private static boolean fitsWindow(LaneCall call) {
    return call.bytes == 0 || call.lane.inFlight < FEW || call.lane.windowBytes < WINDOW_BYTES;
  }

  private boolean fits(LaneCall call, long places) {
    return call.places == 0 || inFlight < places;
  }

  private void setInFlight(LaneCall call, boolean isInFlight) {
    int change = isInFlight ? call.places : -call.places;
    call.isInFlight = isInFlight;
    call.lane.inFlight += change;
    call.lane.windowBytes = Math.max(0, call.lane.windowBytes + (isInFlight ? call.bytes : -call.bytes));
    inFlight += change;
  }

  private void stopWaiting(LaneCall call) {
    waiting.remove(call);
    call.lane.waiting.remove(call);
  }

  private void review(ObjectLane lane) {
    if (!lane.waiting.isEmpty() && (lane.inFlight < Math.min(FEW, spare) || first(lane.waiting).places == 0)) {
      overtaking.add(lane);
    } else if (!overtaking.isEmpty()) {
      overtaking.remove(lane);
    }
  }

  private static <E> E first(Set<E> all) {
    return all.isEmpty() ? null : all.iterator().next();
  }
}
