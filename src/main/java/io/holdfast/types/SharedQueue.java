package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.LeftOutIfUnfit;
import io.holdfast.model.marks.NullIfUnfit;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A queue of items. Its order and its limits are options.
 *
 * <p>A {@code get} or {@code lease} takes no item after its {@code timeout} or {@code await} has given up.
 *
 * <p>In the results of {@link #deadLetters} and {@link #delayedJobs}, an item that does not fit the class is null.
 * {@link #leaseMany} leaves it out, and it comes back when its lease ends; the call fails only if no item fits.
 *
 * @param <V> the class of the items
 */
@SharedType(value = "queue", python = "Queue", doc = "A queue: first in first out, last in first out, or smallest "
    + "first. Options: kind, one of fifo, lifo and priority; maxsize, the most items it holds, 0 for no limit; "
    + "max_deliveries, how often an item is delivered before it becomes a dead letter if nobody acknowledges it, 0 for "
    + "no limit; max_dead_letters, how many of those are kept before the oldest is dropped, 0 for no limit. "
    + "Waiting callers are served in order of arrival. "
    + "Leased and delayed items count for maxsize, so there is always room for them to come back; "
    + "dead letters do not, and they count as done for join. A priority queue returns equal items in order of arrival.")
public interface SharedQueue<V> {
  /** Which item comes next. */
  enum Kind {
    /** The oldest. */
    FIFO,
    /** The newest. */
    LIFO,
    /** The smallest in Python's order; the oldest of equal ones. */
    PRIORITY
  }

  /** What becomes of a job whose key another job has. */
  enum IfTaken {
    /** It is not added. */
    REFUSE,
    /** If the other is leased, this one runs afterwards, unless one is already waiting for that. */
    AGAIN,
    /** It replaces the job that waits or is delayed, and runs after one that is leased. */
    REPLACE
  }

  /** The default lease, in milliseconds. */
  long DEFAULT_LEASE_MS = 30_000;

  /** The longest lease, in milliseconds: 30 days. It can be extended any number of times. */
  long LONGEST_LEASE_MS = 30L * 24 * 60 * 60 * 1000;

  /** The longest key or group of an item, in characters. */
  int LONGEST_KEY = 1_000;

  /** So many characters of an error are kept. */
  int LONGEST_ERROR = 4_000;

  /** The longest delay of an item, in milliseconds: 365 days. */
  long LONGEST_DELAY_MS = 365L * 24 * 60 * 60 * 1000;

  // ---------------------------------------------------------------- put

  @Operation(value = "Adds an item. Waits while the queue is full. With delay_ms, up to 365 days, the item can be "
      + "taken only after that time; it then takes the place of an item put at that moment, or in a priority queue "
      + "its place among its equals. Until then it counts for maxsize and join. The delay goes on through restarts of "
      + "the host. Fails with Full if the wait ends first, ShutDown once the queue is shut down, and TypeError if a "
      + "priority queue cannot order the item with its others.", python = "put", grows = true)
  Future<Void> put(V item, Wait wait, @Default("0") long delayMs);

  @Operation(value = "Adds an item without waiting. Fails with Full if there is no room, and otherwise as put does.",
      python = "put_nowait", grows = true)
  Future<Void> putNowait(V item);

  @Operation(value = "Adds items in their order, all of them or none. Waits until all fit. At most 10,000 at once and "
      + "at most maxsize; more fail with TooLarge. Otherwise as put.", grows = true)
  Future<Void> putMany(List<V> items, Wait wait, @Default("0") long delayMs);

  @Operation(value = "Adds an item unless the queue has one with an equal key that waits, is delayed or is leased. "
      + "Returns true if it was added. With keep_key_ms, up to 365 days, the key stays taken for this time after the "
      + "item was taken for good or acknowledged. A dead letter does not keep others with its key out. The key has at "
      + "most 1,000 characters. Otherwise as put.", grows = true)
  Future<Boolean> putUnique(V item, String key, Wait wait, @Default("0") long delayMs, @Default("0") long keepKeyMs);

  @Operation(value = "Adds items, each with the key at the same place of keys, except those whose key is taken. Waits "
      + "until all fit. Returns the keys of the items that were not added. Otherwise as put_many and put_unique.",
      grows = true)
  Future<List<String>> putManyUnique(List<V> items, List<String> keys, Wait wait, @Default("0") long delayMs,
      @Default("0") long keepKeyMs);

  @Operation(value = "Adds an item and returns its id as a job, or null if its key kept it out. Of the jobs of a "
      + "group, one is leased at a time, the oldest first; one that is tried again keeps the others waiting. If "
      + "another job has the key, if_taken decides. With refuse this one is not added. With again it runs after the "
      + "other if that is leased, unless a job already waits for that. With replace it takes the place of the one "
      + "that waits or is delayed, and runs after one that is leased. A key that is only kept always refuses. The "
      + "group has at most 1,000 characters. Otherwise as put_unique.", grows = true)
  Future<Optional<Long>> putJob(V item, @Default("null") Optional<String> key, @Default("null") Optional<String> group,
      @Default("0") long delayMs, @Default("\"refuse\"") IfTaken ifTaken, @Default("0") long keepKeyMs, Wait wait);

  // ---------------------------------------------------------------- take

  @Operation(value = "Removes and returns the next item. Waits while there is none. Fails with Empty if the wait ends "
      + "first, and with ShutDown once the queue is shut down and has no items left.", python = "get", shrinks = true)
  Future<V> get(Wait wait);

  @Operation(value = "Removes and returns the next item without waiting. Fails with Empty if there is none, and with "
      + "ShutDown as get does.", python = "get_nowait", shrinks = true)
  Future<V> getNowait();

  @Operation(value = "Removes and returns the next items, up to most. Waits while there is none, but not for more than "
      + "there are. Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Fails as get "
      + "does.", shrinks = true)
  Future<List<V>> getMany(@Default("100") int most, Wait wait);

  @Operation(value = "Removes and returns the next items without waiting, up to most; an empty list if there is none, "
      + "even if the queue is shut down. Returns at most 10,000, and fewer if they are large: repeat until the list is "
      + "empty. Leased and delayed items stay.", shrinks = true)
  Future<List<V>> drain(@Default("10000") int most);

  // ---------------------------------------------------------------- leases

  @Operation("Takes the next item for lease_ms, 1 ms to 30 days. Waits while there is none. Acknowledge the item when "
      + "you are done with it; it is then gone for good. If you release it, the lease runs out or your session ends, "
      + "the item goes back to the front, and after max_deliveries deliveries it becomes a dead letter instead. Count "
      + "the lease from when you sent the call; if the call waited, extend the lease first. After a restart of the "
      + "host the lease starts again, in full. Fails with Empty if the wait ends first, ShutDown as get does, and "
      + "Denied for callers without a session.")
  Future<Delivery<V>> lease(@Default("30000") long leaseMs, Wait wait);

  @Operation("Takes the next items for lease_ms, up to most; each is a delivery of its own. Waits while there is none, "
      + "but not for more than there are. Returns at most 10,000, and fewer if they are large. Otherwise as lease.")
  @LeftOutIfUnfit
  Future<List<Delivery<V>>> leaseMany(@Default("100") int most, @Default("30000") long leaseMs, Wait wait);

  @Operation(value = "Removes a leased item for good. Fails with NotOwner if another session leased the item, or if it "
      + "was acknowledged or went back to the queue.", shrinks = true)
  Future<Void> acknowledge(long id);

  @Operation(value = "Removes leased items for good, at most 10,000 at once. Returns the ids that were not the "
      + "caller's any more: leased by another session, already acknowledged, or gone back to the queue.",
      shrinks = true)
  Future<List<Long>> acknowledgeMany(List<Long> ids);

  @Operation("Puts a leased item back at the front, or after delay_ms where an item put at that moment would be. Fails "
      + "with NotOwner if another session leased the item, or if it was acknowledged or went back to the queue.")
  Future<Void> release(long id, @Default("0") long delayMs);

  @Operation("Puts leased items that were not worked on back at the front, in their order, at most 10,000 at once. "
      + "These deliveries do not count for max_deliveries. Returns the ids that were not the caller's any more.")
  Future<List<Long>> releaseUntried(List<Long> ids);

  @Operation("Ends a delivery with an error, which the job keeps until the next one, also as a dead letter. With "
      + "retry the item goes back as by release, after delay_ms; without, it becomes a dead letter at once. Of an "
      + "error of more than 4,000 characters the beginning and the end are kept. Fails as release does.")
  Future<Void> fail(long id, String error, @Default("true") boolean retry, @Default("0") long delayMs);

  @Operation("Sets the lease of an item to end lease_ms from now. Fails with NotOwner if another session leased the "
      + "item, or if it was acknowledged or went back to the queue.")
  Future<Void> extend(long id, @Default("30000") long leaseMs);

  @Operation(value = "Returns the W3C trace context of the call that put a leased item, so that its work can be part "
      + "of that trace: traceparent, and perhaps tracestate. It is empty if that call had none, or the lease is over. "
      + "The queue remembers the contexts of its latest 10,000 traced items, in memory.", reads = true)
  Future<Map<String, String>> traceOf(long id);

  // ---------------------------------------------------------------- one job

  @Operation(value = "Returns the job with this key, which is text, or this id, which put_job returns; null if there "
      + "is none, for example because it is done. Its state is waiting, delayed, leased or dead. A key finds the "
      + "latest dead letter only if no other job has it. The id of a delivery or of a dead letter is not that of its "
      + "job.", reads = true)
  Future<Optional<QueuedJob<V>>> job(Value keyOrId);

  @Operation(value = "Removes a job that waits, is delayed or is dead. A key also removes the job that was to run "
      + "after the one that has it. Returns false if nothing was removed: a leased job stays with its consumer.",
      shrinks = true)
  Future<Boolean> cancelJob(Value keyOrId);

  @Operation("Ends the delay of a job and moves it to the front. It still waits for its group, and in a priority "
      + "queue for smaller items. A dead job is requeued first, with a new id, which fails as requeue_dead_letter "
      + "does. Returns false if there is no such job, or it is leased.")
  Future<Boolean> runNow(Value keyOrId);

  @Operation(value = "Returns the delayed jobs with an id greater than after, by id. Pass the last id to get the next "
      + "page. Returns at most 10,000, and fewer if they are large.", reads = true)
  @NullIfUnfit("item")
  Future<List<QueuedJob<V>>> delayedJobs(@Default("0") long after, @Default("100") int most);

  // ---------------------------------------------------------------- dead letters

  @Operation(value = "Returns the dead letters with an id of at least from, the oldest first. Each has its id, its "
      + "item, how often it was delivered, the reason (released, lease_over or session_ended), and the last error "
      + "that fail was given. They stay in the queue. Returns at most 10,000, and fewer if they are large.",
      reads = true)
  @NullIfUnfit("item")
  Future<List<DeadLetter<V>>> deadLetters(@Default("1") long from, @Default("100") int most);

  @Operation(value = "Returns the number of dead letters.", reads = true)
  Future<Integer> deadLetterCount();

  @Operation(value = "Removes and returns the dead letter with this id, or the oldest if id is null. Fails with Empty "
      + "if there are no dead letters, and with KeyError if none has this id.", shrinks = true)
  Future<DeadLetter<V>> takeDeadLetter(@Default("null") Optional<Long> id);

  @Operation("Moves an item that its readers cannot deserialize to the dead letters, without returning it: the one "
      + "that went back from the session's last call that took items, or else the next one. Returns false if it is not "
      + "there. If several went back, returns false, and the session gets them one at a time to find out which it is. "
      + "Fails with Denied for callers without a session.")
  Future<Boolean> setAside();

  @Operation("As set_aside, for a client that knows which item it cannot deserialize: the one that it has leased with "
      + "this id, or else the one at this position, from 0, of those that went back from its last call. The dead "
      + "letter has the error.")
  Future<Boolean> setAsideOne(String error, @Default("null") Optional<Long> id, @Default("0") int position);

  @Operation(value = "Puts a dead letter back into the queue as a new item that was never delivered. Fails with "
      + "KeyError if none has this id, ValueError if its key is taken again, and otherwise as put_nowait "
      + "does.", grows = true)
  Future<Void> requeueDeadLetter(long id);

  @Operation(value = "Puts the oldest dead letters back into the queue, up to most and as many as there is room for. "
      + "Returns how many. Those whose key is taken again stay, and those that a priority queue cannot order with "
      + "its items. One call reads at most an eighth of the host's heap from disk, so it may requeue fewer if they are "
      + "large. Fails with ShutDown once the queue is shut down.", grows = true)
  Future<Integer> requeueDeadLetters(@Default("10000") int most);

  @Operation(value = "Removes all dead letters and returns how many there were.", shrinks = true)
  Future<Integer> clearDeadLetters();

  // ---------------------------------------------------------------- the whole queue

  @Operation(value = "Returns the next item without removing it. Fails with Empty if there is none.", reads = true)
  Future<V> peek();

  @Operation(value = "Returns the next items without removing them, in the order in which they will be taken; those "
      + "that wait for another of their group or key come last. Returns at most 10,000, and fewer if they are large.",
      reads = true)
  Future<List<V>> peekMany(@Default("100") int most);

  @Operation(value = "Returns the number of items that wait, without leased and delayed ones. It includes those that "
      + "wait for their group or key, or for the end of a pause.", python = "qsize", reads = true)
  Future<Integer> size();

  @Operation(value = "Returns the number of items that are leased and not yet acknowledged.", reads = true)
  Future<Integer> leased();

  @Operation(value = "Returns the number of items whose delay has not passed yet.", reads = true)
  Future<Integer> delayed();

  @Operation(value = "Returns true if size is 0.", python = "empty", reads = true)
  Future<Boolean> empty();

  @Operation(value = "Returns true if the queue holds maxsize items, leased and delayed ones included. Always false "
      + "without maxsize.", reads = true, python = "full")
  Future<Boolean> full();

  @Operation(value = "Removes all items that wait and all delayed ones. Returns how many. Leased items and dead "
      + "letters stay.", shrinks = true)
  Future<Integer> clear();

  @Operation("Pauses the queue: callers that take or lease wait as if it had no items. Everything else goes on: items "
      + "can be put, leases end, and delays pass. Returns false if it was paused already.")
  Future<Boolean> pause();

  @Operation("Ends a pause. Returns false if the queue was not paused.")
  Future<Boolean> resume();

  @Operation(value = "Marks one item that was taken as done, for join. Acknowledging a leased item does this too, and "
      + "so do clear, a dead letter and a shutdown for the items they remove. Fails with ValueError if every item put "
      + "is already done.", python = "task_done", shrinks = true)
  Future<Void> taskDone();

  @Operation(value = "Waits until every item that was ever put is done. Returns true then, false if the wait ends "
      + "first.", reads = true, python = "join")
  Future<Boolean> join(Wait wait);

  @Operation(value = "Shuts the queue down. From now on, and for callers that already wait, put fails with ShutDown, "
      + "and get fails with it once no items are left. Leased items can still be acknowledged or go back, and delayed "
      + "items still come. With immediate=true all items are removed at once, and leased ones when they would go back. "
      + "Dead letters stay.", python = "shutdown")
  Future<Void> shutdown(@Default("false") boolean immediate);

  /** Adds an item, waiting as long as it takes. */
  default Future<Void> put(V item) {
    return put(item, Wait.forever(), 0);
  }

  /** Adds an item without a delay. */
  default Future<Void> put(V item, Wait wait) {
    return put(item, wait, 0);
  }

  /** Adds an item unless the queue has one with an equal key, waiting as long as it takes until it fits. */
  default Future<Boolean> putUnique(V item, String key) {
    return putUnique(item, key, Wait.forever(), 0, 0);
  }

  /** Adds an item and returns its id as a job, waiting as long as it takes until it fits. */
  default Future<Long> putJob(V item) {
    return putJob(item, Optional.empty(), Optional.empty(), 0, IfTaken.REFUSE, 0, Wait.forever())
        .map(Optional::orElseThrow);
  }

  /** As above, with a key. The result is empty if the key kept the item out. */
  default Future<Optional<Long>> putJob(V item, String key, IfTaken ifTaken) {
    return putJob(item, Optional.of(key), Optional.empty(), 0, ifTaken, 0, Wait.forever());
  }

  /** As {@link #putJob(Object)}, for a job of a group. */
  default Future<Long> putInGroup(V item, String group) {
    return putJob(item, Optional.empty(), Optional.of(group), 0, IfTaken.REFUSE, 0, Wait.forever())
        .map(Optional::orElseThrow);
  }

  /** Adds items without a delay, waiting as long as it takes until all fit. */
  default Future<Void> putMany(List<V> items) {
    return putMany(items, Wait.forever(), 0);
  }

  /** Removes and returns the next item, waiting as long as it takes. */
  default Future<V> get() {
    return get(Wait.forever());
  }

  /** Leases the next item for {@link #DEFAULT_LEASE_MS}, waiting as long as it takes. */
  default Future<Delivery<V>> lease() {
    return lease(DEFAULT_LEASE_MS, Wait.forever());
  }

  /** Puts a leased item back now. */
  default Future<Void> release(long id) {
    return release(id, 0);
  }

  /** Ends a delivery with an error. The item is tried again now, unless it was delivered too often. */
  default Future<Void> fail(long id, String error) {
    return fail(id, error, true, 0);
  }

  /** As {@link #job(Value)}, by the key. */
  default Future<Optional<QueuedJob<V>>> job(String key) {
    return job(Value.of(key));
  }

  /** As {@link #job(Value)}, by the id. */
  default Future<Optional<QueuedJob<V>>> job(long id) {
    return job(Value.of(id));
  }

  /** As {@link #cancelJob(Value)}, by the key. */
  default Future<Boolean> cancelJob(String key) {
    return cancelJob(Value.of(key));
  }

  /** As {@link #cancelJob(Value)}, by the id. */
  default Future<Boolean> cancelJob(long id) {
    return cancelJob(Value.of(id));
  }

  /** As {@link #runNow(Value)}, by the key. */
  default Future<Boolean> runNow(String key) {
    return runNow(Value.of(key));
  }

  /** As {@link #runNow(Value)}, by the id. */
  default Future<Boolean> runNow(long id) {
    return runNow(Value.of(id));
  }

  /** Removes and returns the oldest dead letter. */
  default Future<DeadLetter<V>> takeDeadLetter() {
    return takeDeadLetter(Optional.empty());
  }

  /** Sets a lease to end {@link #DEFAULT_LEASE_MS} from now. */
  default Future<Void> extend(long id) {
    return extend(id, DEFAULT_LEASE_MS);
  }

  /** Waits until every item is done, as long as it takes. */
  default Future<Boolean> join() {
    return join(Wait.forever());
  }

  /** Shuts the queue down. The items that it holds can still be taken. */
  default Future<Void> shutdown() {
    return shutdown(false);
  }

  /** As {@link #put(Object, Wait, long)}. */
  default Future<Void> put(V item, Wait wait, Duration delay) {
    return put(item, wait, delay.toMillis());
  }

  /** As {@link #putMany(List, Wait, long)}. */
  default Future<Void> putMany(List<V> items, Wait wait, Duration delay) {
    return putMany(items, wait, delay.toMillis());
  }

  /** As {@link #putUnique(Object, String, Wait, long, long)}. */
  default Future<Boolean> putUnique(V item, String key, Wait wait, Duration delay, Duration keepKey) {
    return putUnique(item, key, wait, delay.toMillis(), keepKey.toMillis());
  }

  /** As {@link #putManyUnique(List, List, Wait, long, long)}. */
  default Future<List<String>> putManyUnique(List<V> items, List<String> keys, Wait wait, Duration delay,
      Duration keepKey) {
    return putManyUnique(items, keys, wait, delay.toMillis(), keepKey.toMillis());
  }

  /** As {@link #putJob(Object, Optional, Optional, long, IfTaken, long, Wait)}. */
  default Future<Optional<Long>> putJob(V item, Optional<String> key, Optional<String> group, Duration delay,
      IfTaken ifTaken, Duration keepKey, Wait wait) {
    return putJob(item, key, group, delay.toMillis(), ifTaken, keepKey.toMillis(), wait);
  }

  /** As {@link #lease(long, Wait)}. */
  default Future<Delivery<V>> lease(Duration lease, Wait wait) {
    return lease(lease.toMillis(), wait);
  }

  /** As {@link #leaseMany(int, long, Wait)}. */
  default Future<List<Delivery<V>>> leaseMany(int most, Duration lease, Wait wait) {
    return leaseMany(most, lease.toMillis(), wait);
  }

  /** As {@link #release(long, long)}. */
  default Future<Void> release(long id, Duration delay) {
    return release(id, delay.toMillis());
  }

  /** As {@link #fail(long, String, boolean, long)}. */
  default Future<Void> fail(long id, String error, boolean retry, Duration delay) {
    return fail(id, error, retry, delay.toMillis());
  }

  /** As {@link #extend(long, long)}. */
  default Future<Void> extend(long id, Duration lease) {
    return extend(id, lease.toMillis());
  }
}
