package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.value.Weight;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * Limits the heap that waiting calls take, at their caller or at their host. When a slow object has used it all, a
 * reserve still admits the calls of objects that have little. Thread-safe.
 */
@ApiStatus.Internal
public final class WaitingBytes {
  /** Of a call without arguments. */
  private static final int CALL_BYTES = 384;
  private static final int RESERVE_PART = 4;
  private static final int LITTLE_PART = 64;

  private final long most;
  private final AtomicLong used = new AtomicLong();

  /** Allows a quarter of the heap. */
  public WaitingBytes() {
    this(Runtime.getRuntime().maxMemory() / 4);
  }

  public WaitingBytes(long most) {
    this.most = most;
  }

  public static long of(Arguments arguments) {
    long bytes = CALL_BYTES;
    for (int i = 0; i < arguments.size(); i++) {
      bytes += Weight.inHeap(arguments.value(i));
    }
    return bytes;
  }

  /**
   * Whether there is room for a call. Its size alone is never a reason to refuse it.
   *
   * @param ofObject the bytes of the calls that wait for the same object
   */
  public boolean admits(long bytes, long ofObject) {
    long now = used.get();
    return now + bytes <= most || now < most / 2
        || ofObject + bytes <= most / LITTLE_PART && now < most + most / RESERVE_PART;
  }

  /** Whether calls are admitted only from the reserve. */
  public boolean isFull() {
    return used.get() > most;
  }

  /** Takes a negative number for a call that waits no longer. */
  public void add(long bytes) {
    used.addAndGet(bytes);
  }

  /** The place is "its caller" or "its host". */
  public Unavailable refusal(String call, String place) {
    return new Unavailable(call + " did not run: the calls that wait at " + place + " take " + (most >> 20) + " MiB, "
        + "a quarter of the heap, which is the limit. Wait for answers before you make more calls");
  }
}
