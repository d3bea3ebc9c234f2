package io.holdfast.model.binding;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Ends the conversion of a user's result before it fills the heap. A result may be endless, or a small view of very
 * many items, so each container counts its parts while it converts them.
 *
 * <p>The limit applies to a thread, because Jackson passes no argument on to nested conversions. Outside
 * {@link #convert}, as for states and built-in types, nothing is counted. Not thread-safe.
 */
@ApiStatus.Internal
public final class ResultLimit {
  /** The bytes of a place in a list, with the room that the list needs to grow. */
  public static final int ITEM = 16;
  /** The bytes of a place in a hash table. */
  public static final int ENTRY = 56;
  /** The bytes of an empty hash table. */
  public static final int TABLE = 128;

  private static final int REFERENCE = 4;
  private static final int LARGEST_CAPACITY = 1 << 20;
  private static final long BYTES_BETWEEN_CHECKS = 256 << 10;
  /** Shared parts take no heap, but each visit takes time. They may add up to this many heaps. */
  private static final int HEAPS_OF_WORK = 8;
  /** Programs rely on this limit of streams, and on its error. */
  private static final long MOST_STREAMED = 16 << 20;
  private static final ResultLimit NONE = new ResultLimit(false);
  private static final ThreadLocal<ResultLimit> CURRENT = ThreadLocal.withInitial(() -> NONE);
  private static final AtomicLong HELD_BY_ALL = new AtomicLong();
  private static final AtomicInteger HOLDERS = new AtomicInteger();

  /** Only tests change it. */
  static volatile long heapBytes = Runtime.getRuntime().maxMemory();

  private final boolean staysOnThread;
  private long counted;
  private long nextCheck = BYTES_BETWEEN_CHECKS;
  private long allocatedBefore = AllocatedBytes.UNKNOWN;
  private long held;
  private long streamed;
  private Oversized refusal;

  /** Says that a result is beyond the limit. Whoever has run the method knows what became of its effects. */
  @ApiStatus.Internal
  public static final class Oversized extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private Oversized() {
      super("it is endless, or too large for a heap of " + (heapBytes >> 20) + " MiB, of which results may take half; "
          + "return less at a time, or give the JVM a larger heap (-Xmx)");
    }

    /** The error of a call whose changes stay. */
    public TooLarge afterRunOf(String operation) {
      return new TooLarge(operation + " has run, but its result cannot be sent: " + getMessage());
    }

    /** The error of a call whose changes are taken back. */
    public TooLarge afterUndoOf(String operation) {
      return new TooLarge(operation + " gave a result that cannot be sent: " + getMessage()
          + ". The operation had no effect");
    }
  }

  private ResultLimit(boolean staysOnThread) {
    this.staysOnThread = staysOnThread;
  }

  /**
   * Runs the conversion of one result.
   *
   * @throws Oversized if the result is beyond the limit
   */
  public static <T, R> R convert(T result, Function<T, R> conversion) {
    return result == null || result instanceof Number || result instanceof String || result instanceof Boolean
        ? conversion.apply(result) : new ResultLimit(true).apply(result, conversion);
  }

  /** Returns a conversion for the items of one stream, iterator or publisher, which count together. */
  public static Function<Object, Value> ofItems(String operation, Function<Object, Value> conversion) {
    ResultLimit limit = new ResultLimit(false);
    Function<Object, Value> counting = item -> limit.count(conversion.apply(item), ITEM);
    return item -> limit.nextItem(operation, item, counting);
  }

  private Value nextItem(String operation, Object item, Function<Object, Value> conversion) {
    Value value;
    try {
      value = apply(item, conversion);
    } catch (Oversized e) {
      throw new Failed("OverflowError", e.afterRunOf(operation).getMessage());
    }
    streamed += Weight.of(value, MOST_STREAMED + 1);
    if (streamed > MOST_STREAMED) {
      throw new Failed("OverflowError", operation + " has run, but its items take more than " + MOST_STREAMED
          + " bytes, the limit; call a method that returns fewer");
    }
    return value;
  }

  /** The refusal stands even if Jackson has wrapped it, or a user's code has caught it. */
  private <T, R> R apply(T object, Function<T, R> conversion) {
    ResultLimit outer = CURRENT.get();
    CURRENT.set(this);
    try {
      R converted = conversion.apply(object);
      if (refusal != null) {
        throw refusal;
      }
      return converted;
    } catch (RuntimeException e) {
      throw refusal == null ? e : refusal;
    } finally {
      CURRENT.set(outer);
      if (held > 0) {
        hold(0);
      }
    }
  }

  // ---------------------------------------------------------------- for conversions

  /** The limit of the result that this thread converts, or one that counts nothing. */
  public static ResultLimit current() {
    return CURRENT.get();
  }

  /** Returns true if this thread converts the result of a user's method. */
  public static boolean isConverting() {
    return CURRENT.get() != NONE;
  }

  /** Counts a value that a user's code has made, with all its parts. */
  public static Value countWhole(Value value) {
    if (ValueParts.hasParts(value)) {
      ResultLimit limit = current();
      if (limit != NONE) {
        limit.add(Weight.inHeap(value));
      }
    }
    return value;
  }

  /** Counts a component of a record or a pair. */
  public Value count(Value part) {
    return count(part, REFERENCE);
  }

  /** Counts a value and its place in a container. Its own parts were counted when they were converted. */
  public Value count(Value part, int place) {
    if (this != NONE) {
      add(place + bytesOf(part));
    }
    return part;
  }

  private static long bytesOf(Value value) {
    if (value instanceof StringValue text) {
      return bytesOf(text.value());
    } else if (value instanceof IntValue || value instanceof FloatValue) {
      return 24;
    } else if (value instanceof DictValue || value instanceof ListValue || value instanceof SetValue
        || value instanceof TupleValue || value instanceof DateTimeValue) {
      return 88;
    }
    return value == Value.none() || value instanceof BoolValue ? 0 : Weight.inHeap(value);
  }

  public static long bytesOf(String text) {
    return text == null ? 0 : 48 + 2L * text.length();
  }

  /** Returns the room to make for a list of this size. Refuses a size that can never fit. */
  int capacityFor(int size) {
    if (this == NONE) {
      return size;
    } else if ((long) size * REFERENCE > heapBytes / 2) {
      throw refuse();
    }
    int capacity = Math.min(size, LARGEST_CAPACITY);
    add((long) capacity * REFERENCE);
    return capacity;
  }

  /** The same for a hash table. */
  public int tableFor(int size) {
    add(TABLE);
    return capacityFor(size) * 4 / 3 + 1;
  }

  public void add(long bytes) {
    if (this != NONE) {
      counted += bytes;
      if (counted >= nextCheck) {
        check();
      }
    }
  }

  /** Results that are converted at the same time share the room, and those above their share give way. */
  private void check() {
    hold(Math.min(counted, allocated()));
    long room = heapBytes / 2;
    if (refusal != null || counted / HEAPS_OF_WORK > heapBytes
        || HELD_BY_ALL.get() > room && held * HOLDERS.get() > room) {
      throw refuse();
    }
    nextCheck = counted + BYTES_BETWEEN_CHECKS;
  }

  /** The count includes text that existed before. But a result cannot take more than its thread has allocated. */
  private long allocated() {
    long now = staysOnThread ? AllocatedBytes.ofThread() : AllocatedBytes.UNKNOWN;
    if (now == AllocatedBytes.UNKNOWN) {
      return Long.MAX_VALUE;
    } else if (allocatedBefore == AllocatedBytes.UNKNOWN) {
      allocatedBefore = now;
    }
    return now - allocatedBefore;
  }

  private void hold(long bytes) {
    HOLDERS.addAndGet(Long.signum(bytes) - Long.signum(held));
    HELD_BY_ALL.addAndGet(bytes - held);
    held = bytes;
  }

  private Oversized refuse() {
    nextCheck = 0;
    refusal = refusal == null ? new Oversized() : refusal;
    return refusal;
  }
}
