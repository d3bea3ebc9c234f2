package io.holdfast.object;

import io.holdfast.model.Arguments;
import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.overview.Who;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The operations of every object, whatever its type. A type cannot declare operations with these names, except for
 * {@code cancel}, {@code describe} and {@code change_options}: then callers get the type's own.
 */
@SharedType(value = "object", doc = "The operations of every object, whatever its type.")
public interface ObjectOperations {
  /** The operations as the host serves them. */
  @ApiStatus.Internal
  TypeModel MODEL = TypeModel.of(ServedOperations.class);

  @Operation(value = "Returns the object's name, type, incarnation and options, the number of its facts, and what its "
      + "type adds. 'waiting' is the number of waiting callers, without those whose clients have lost their "
      + "connection.", reads = true)
  Future<DictValue> describe();

  @Operation(value = "Returns who holds the object, since when and until when, and which calls wait for it, in their "
      + "order: at most 'most' (1 to 1000) of each, and how many there are. Objects of plain classes have no holders.",
      reads = true)
  Future<Who> who(@Default("100") int most);

  @Operation(value = "Removes the object and frees its name. Calls that wait in it fail with ObjectGone. A broken "
      + "object can be dropped too.", shrinks = true)
  Future<Void> drop();

  @Operation("Cancels a waiting call of the same session, given its number: it fails with Cancelled. Returns true if "
      + "the call was waiting. Needs a session.")
  Future<Boolean> cancel(long call);

  @Operation("Puts back what a call of the same session removed, given its number, because the caller cannot use the "
      + "result. The item of a queue's get is next again; the entry of a dict's pop is there again. Returns false if "
      + "the object has no place for it any more, or no longer knows the call. An object knows a call with a request "
      + "id until its session confirms the answer with a higher floor. A restart of the host ends this, too, unless "
      + "the client confirms its answers.")
  Future<Boolean> putBack(long call);

  @Operation("Drops the object after ttl_ms milliseconds, from 1 ms to ten years. Calling this again restarts the "
      + "time. With idle=true every batch and call of its type's operations restarts it too, and the object stays "
      + "as long as callers wait in it. The time goes on through restarts of the host; after one, an object with "
      + "idle=true stays for a minute at least, or for its whole time if that is shorter.")
  Future<Void> expireAfter(long ttlMs, @Default("false") boolean idle);

  @Operation("Removes the expiry. Returns true if one was set.")
  Future<Boolean> neverExpire();

  @Operation("Changes some of the object's options, all or none, and returns all its options. The object keeps what it "
      + "has, and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails "
      + "with BadArguments for an option that cannot change.")
  Future<DictValue> changeOptions(DictValue options);

  /**
   * One call of a batch.
   *
   * @param op an operation of the object's type
   * @param args a list by position, or a dict by name; None when there are none
   * @param overload which method of a plain class is meant; empty for the best fit
   */
  record BatchCall(String op, Value args, @AbsentIfEmpty Optional<String> overload) {
    /** A call that names no overload. */
    public BatchCall(String op, Value args) {
      this(op, args, Optional.empty());
    }
  }

  @Operation("Runs up to 1,000 calls in one turn and returns their results in order. Either all take effect or none. "
      + "Each call is {op, args}, with an operation of the object's type. Nothing in a batch waits: a call that would "
      + "have to wait ends as if its wait were over. If a call fails, the batch fails with its error, the message says "
      + "which call it was, and the object is unchanged. Fails with BadArguments for objects in workers, and for "
      + "those of plain classes that are not durable, because their changes cannot be undone.")
  Future<List<Value>> batch(List<BatchCall> calls);

  /**
   * The calls of a batch with these arguments.
   *
   * @throws io.holdfast.error.HoldfastException.BadArguments when the arguments do not fit {@link #batch}
   */
  @SuppressWarnings("unchecked") // what the declaration says
  static List<BatchCall> callsOfBatch(Arguments arguments) {
    return (List<BatchCall>) MODEL.find("batch").bind(arguments)[0];
  }

  @Operation(value = "Returns the object's facts from the given number on, oldest first, and waits until there is "
      + "one. The result is {facts: [{number, fact, parts}], next, gap, incarnation}; pass 'next' as 'from' next time. "
      + "With from=0, or when the facts asked for are no longer kept, there are no facts but a gap: {number, state}. "
      + "Its state is the list of facts that gives the object's state after fact 'number'. It is null when the state "
      + "is too large or the class has none; then read it with the type's own operations.", reads = true)
  Future<DictValue> facts(@Default("0") long from, @Default("1024") int most, Wait wait);
}
