package io.holdfast.model;

import io.vertx.core.AsyncResult;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The operation of an object in whose code a call was made, and the operations that led to it. An object that waits for
 * an operation's {@code Future} runs nothing else meanwhile, so a call that comes back to it would wait for ever. The
 * object recognises such a call by its origin.
 *
 * @param object the name of the object that runs the operation
 * @param incarnation which life of that name
 * @param number the operation's number in that life
 * @param before where that operation was called from; null when no object called it
 * @param length the number of operations in this chain; it begins anew behind {@value #LONGEST}
 * @param scope what its calls join; null if they join nothing, as after a way over the network
 */
@ApiStatus.Internal
public record Origin(String object, long incarnation, long number, Origin before, int length, Scope scope) {
  /** The most operations that one chain remembers. A longer cycle is not recognised, and ends with its deadline. */
  public static final int LONGEST = 64;

  /** A running operation whose calls join its transaction. Thread-safe. */
  public interface Scope {
    /**
     * The code is making a call. Returns null if the operation is over.
     *
     * @param context where the answer's callbacks run; null if a thread waits for it
     */
    Expected expect(Promise<Object> answer, ContextInternal context);

    /**
     * The Future of one of its calls has failed.
     *
     * @param overlooked gives what the operation must fail with in the end, or null if its code has received that
     */
    void watch(Throwable failure, Supplier<Throwable> overlooked);

    /** Grows when the code makes a call, and when its outcome is decided. */
    int steps();

    /** The method has returned this result, or this Future. */
    void returned(Object result);
  }

  /** Such a call. The operation does not end before it. */
  public interface Expected extends Scope {
    /** Passes the outcome on to the code. */
    void answered(AsyncResult<Object> outcome);
  }

  /** An operation that was called from there. */
  public static Origin of(String object, long incarnation, long number, Origin calledFrom) {
    Origin before = calledFrom == null || calledFrom.length >= LONGEST ? null : calledFrom;
    return new Origin(object, incarnation, number, before, before == null ? 1 : before.length + 1, null);
  }

  /** The same operation with this scope, which may be null. */
  public Origin in(Scope other) {
    return new Origin(object, incarnation, number, before, length, other);
  }

  /** Pass what the operation's method returns through this, on the method's thread. */
  public <T> T returned(T result) {
    if (scope != null) {
      scope.returned(result);
    }
    return result;
  }

  /** The operation whose code is running on this thread, also in the handlers of its futures; null for none. */
  public static Origin current() {
    ContextInternal context = ContextInternal.current();
    if (context == null || !context.isDuplicate()) {
      return null;
    }
    ConcurrentMap<Object, Object> locals = ContextInternal.LOCAL_MAP.get(context);
    return locals == null ? null : (Origin) locals.get(Origin.class);
  }

  /** From now on, this is {@link #current} on that duplicate of a context. */
  public void mark(ContextInternal duplicate) {
    ContextInternal.LOCAL_MAP.get(duplicate, () -> new ConcurrentHashMap<>(2)).put(Origin.class, this);
  }

  /** This operation without those that have led to it, for use as a key. */
  public Origin alone() {
    return new Origin(object, incarnation, number, null, 1, null);
  }

  /** Whether both are the same operation, whatever has led to it. */
  public boolean isSameOperation(Origin other) {
    return number == other.number && incarnation == other.incarnation && object.equals(other.object);
  }

  /**
   * The way from an operation to a call with this origin.
   *
   * @return the names of the objects, {@code bob -> payroll}; null when the operation did not lead here
   */
  public String wayFrom(Origin operation) {
    StringBuilder way = new StringBuilder();
    for (Origin each = this; each != null; each = each.before) {
      way.insert(0, each.object);
      if (each.isSameOperation(operation)) {
        return way.toString();
      }
      way.insert(0, " -> ");
    }
    return null;
  }
}
