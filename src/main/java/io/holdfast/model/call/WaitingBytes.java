package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.value.BytesValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * Limits the heap that waiting calls take, at their caller or at their host. When a slow object has used it all, a
 * reserve still admits the calls of objects that have little. What calls share counts once. Thread-safe.
 */
@ApiStatus.Internal
public final class WaitingBytes {
  /** Of a call without arguments. */
  private static final int CALL_BYTES = 384;
  private static final int RESERVE_PART = 4;
  private static final int LITTLE_PART = 64;
  /** It is not worth looking for other users of a smaller part. */
  private static final int SHAREABLE_BYTES = 1_024;

  private final long most;
  private final AtomicLong used = new AtomicLong();
  private final Map<Object, Integer> users = new IdentityHashMap<>(); // of the shareable parts; guarded by this

  private record Part(Object identity, long bytes) {
  }

  /**
   * The heap that one call takes. Its long strings and bytes may be the same instances as those of other calls.
   *
   * @param bytes as if it shared nothing
   */
  public record Load(long bytes, List<Part> shareable) {
    public static final Load NONE = new Load(0, List.of());

    public static Load of(Arguments arguments) {
      return of(arguments, WaitingBytes.of(arguments));
    }

    /** @param bytes what {@link WaitingBytes#of} has returned for these arguments */
    public static Load of(Arguments arguments, long bytes) {
      if (bytes < SHAREABLE_BYTES || bytes >= Integer.MAX_VALUE) { // the weight has stopped counting there
        return new Load(bytes, List.of());
      }
      List<Part> parts = new ArrayList<>();
      for (int i = 0; i < arguments.size(); i++) {
        Weight.forEachTextOrBytes(arguments.value(i), part -> {
          long size = Weight.inHeap(part);
          if (size >= SHAREABLE_BYTES) {
            parts.add(new Part(part instanceof StringValue text ? text.value() : ((BytesValue) part).value(), size));
          }
        });
      }
      return new Load(bytes, parts);
    }
  }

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
  public boolean admits(Load load, long ofObject) {
    long now = used.get();
    return now + load.bytes <= most || now < most / 2 || now + uncounted(load) <= most
        || ofObject + load.bytes <= most / LITTLE_PART && now < most + most / RESERVE_PART;
  }

  private synchronized long uncounted(Load load) {
    return load.bytes - load.shareable.stream().filter(part -> users.containsKey(part.identity))
        .mapToLong(Part::bytes).sum();
  }

  /** Whether calls are admitted only from the reserve. */
  public boolean isFull() {
    return used.get() > most;
  }

  /** A call begins to wait. */
  public void add(Load load) {
    used.addAndGet(load.shareable.isEmpty() ? load.bytes : load.bytes - count(load, 1));
  }

  /** A call waits no longer. */
  public void remove(Load load) {
    used.addAndGet(load.shareable.isEmpty() ? -load.bytes : count(load, -1) - load.bytes);
  }

  /** Returns the bytes of the parts that others use, too. */
  private synchronized long count(Load load, int more) {
    long ofOthers = 0;
    for (Part part : load.shareable) {
      Integer now = users.merge(part.identity, more, (had, added) -> had + added == 0 ? null : had + added);
      ofOthers += now == null || more > 0 && now == 1 ? 0 : part.bytes;
    }
    return ofOthers;
  }

  /** The place is "its caller" or "its host". */
  public Unavailable refusal(String call, String place) {
    return new Unavailable(call + " did not run: the calls that wait at " + place + " take " + (most >> 20) + " MiB, "
        + "a quarter of the heap, which is the limit. Wait for answers before you make more calls");
  }
}
