package io.holdfast.host.monitor;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.object.Clock;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import org.jetbrains.annotations.ApiStatus;

/**
 * The heap that large frames may take while they are read and handled, shared by all entrances of a host. An entrance
 * makes a claim before it allocates memory for a frame of more than {@value #SMALL} bytes. Smaller frames need none, so
 * what frees memory always gets in.
 *
 * <p>A claim is granted when the heap has room for it. If other frames take that room it waits for them, first come,
 * first served; if stored objects take it, it is refused. Thread-safe.
 */
@ApiStatus.Internal
public final class FrameMemory {
  /** Longest frame, in bytes, that needs no claim. */
  public static final int SMALL = 64 << 10;
  /** A frame is in memory as received, as a value, as a journal record, and once more while that record is written. */
  private static final int COPIES = 4;
  /** All claims together may take this part of the heap; a single one may take more. */
  private static final int PART = 4;
  private static final long LONGEST_WAIT_MS = 10_000;
  /** A frame that is still arriving after this time makes way for those that wait. */
  private static final long LONGEST_ARRIVAL_MS = 5_000;
  private static final long HANDLED_MS = 1_000;

  private final HeapGuard heap;
  private final Clock clock;
  private final long most;

  // guarded by this
  private final ArrayDeque<Claim> waiting = new ArrayDeque<>();
  private long claimed;
  private boolean asking;

  public FrameMemory(HeapGuard heap, Clock clock) {
    this.heap = heap;
    this.clock = clock;
    most = heap.limitBytes() / PART;
  }

  private enum State { WAITING, GRANTED, REFUSED, CLOSED }

  /** The memory of one frame. Close it, however the frame ends. */
  public final class Claim {
    private final int length;
    private final Runnable decided;
    private volatile State state = State.WAITING;
    private volatile HoldfastException refusal;
    private volatile long sinceMs = clock.nowMs();
    private boolean waited; // guarded by the account

    private Claim(int length, Runnable decided) {
      this.length = length;
      this.decided = decided;
    }

    private long bytes() {
      return (long) COPIES * length;
    }

    /** Whether it has been neither granted nor refused yet. */
    public boolean isWaiting() {
      return state == State.WAITING;
    }

    /** Whether the frame may be read. */
    public boolean isGranted() {
      return state == State.GRANTED;
    }

    /** Why the frame cannot be read; null unless the claim was refused. */
    public HoldfastException refusal() {
      return refusal;
    }

    private HoldfastException tooLittle() {
      String refused = "a frame of " + length + " bytes was refused: ";
      return bytes() > heap.limitBytes()
          ? new TooLarge(refused + "it would need more memory than the host has; send the value in parts, or give the "
              + "host a larger heap (-Xmx)")
          : new Unavailable(refused + "the host's memory is nearly full; take items out, or give the "
              + "host a larger heap (-Xmx)");
    }

    /** Refuses it if it has waited too long, or if its frame arrives too slowly while others wait. @return whether */
    public boolean expire() {
      synchronized (FrameMemory.this) {
        long age = clock.nowMs() - sinceMs;
        if (state == State.WAITING && age >= LONGEST_WAIT_MS) {
          refusal = new Unavailable("a frame of " + length + " bytes was refused: other large frames took the host's "
              + "memory for " + LONGEST_WAIT_MS + " ms; try again later");
        } else if (state == State.GRANTED && age >= LONGEST_ARRIVAL_MS && !waiting.isEmpty()) {
          refusal = new Unavailable("a frame of " + length + " bytes was refused: it did not arrive within "
              + LONGEST_ARRIVAL_MS + " ms, and other frames need the memory; try again later");
        } else {
          return false;
        }
        end(State.REFUSED);
      }
      serve();
      return true;
    }

    /** The frame has been handed over: closes the claim after a moment, when its value is in its place. */
    public void closeSoon() {
      if (state != State.CLOSED) {
        clock.after(HANDLED_MS, this::close);
      }
    }

    /** Gives the memory back. Harmless when that was done before. */
    public void close() {
      if (state == State.CLOSED) {
        return;
      }
      synchronized (FrameMemory.this) {
        end(State.CLOSED);
      }
      serve();
    }

    private void end(State how) {
      if (state == State.WAITING) {
        waiting.remove(this);
      } else if (state == State.GRANTED) {
        claimed -= bytes();
      }
      state = how;
    }
  }

  /**
   * Claims the memory for a frame.
   *
   * @param length bytes of the frame
   * @param decided runs, on any thread, when the claim is granted or refused; not if that is known at once
   */
  public Claim claim(int length, Runnable decided) {
    Claim claim = new Claim(length, decided);
    synchronized (this) {
      waiting.add(claim);
    }
    serve();
    synchronized (this) {
      claim.waited = claim.isWaiting();
    }
    return claim;
  }

  /** Decides about those that wait, in order, until one has to wait for others. */
  private void serve() {
    while (true) {
      Claim next;
      Future<Boolean> room;
      long others;
      synchronized (this) {
        next = waiting.peek();
        if (asking || next == null || claimed > 0 && claimed + next.bytes() > most) {
          return;
        }
        asking = true;
        others = claimed;
        room = heap.hasRoomFor(others + next.bytes());
      }
      if (!room.isComplete()) {
        room.onComplete(known -> {
          if (decide(next, known.result(), others)) {
            serve();
          }
        });
        return;
      }
      if (!decide(next, room.result(), others)) {
        return;
      }
    }
  }

  /**
   * @param others what had been claimed when the heap was asked
   * @return whether to look at the queue again
   */
  private boolean decide(Claim next, boolean hasRoom, long others) {
    boolean waited;
    synchronized (this) {
      asking = false;
      if (next.state != State.WAITING) {
        return true;
      }
      if (!hasRoom && others > 0) { // they may be what takes the room
        return claimed < others;
      }
      if (!hasRoom) {
        next.refusal = next.tooLittle();
      }
      next.end(hasRoom ? State.GRANTED : State.REFUSED);
      if (hasRoom) {
        claimed += next.bytes();
        next.sinceMs = clock.nowMs();
        heap.keepFree(2L * next.length); // for the answer that takes the value out again
      }
      waited = next.waited;
    }
    if (waited) {
      next.decided.run();
    }
    return true;
  }
}
