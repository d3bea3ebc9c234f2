package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.ReminderEnded;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Arguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one operation of an actor wants to change and send. None of it is a fact before the operation has succeeded, so
 * there is nothing to undo when it fails. In a transaction, it begins as a copy of what the earlier calls want.
 */
@ApiStatus.Internal
public final class Effects {
  public static final int MOST_MESSAGES = 10_000;
  public static final int MOST_OUTBOX_BYTES = 16 << 20;
  public static final String OUTBOX_LIMIT = MOST_MESSAGES + " messages or " + MOST_OUTBOX_BYTES + " bytes";
  public static final int MOST_REMINDERS = 1_000;
  private static final int MOST_REMINDER_BYTES = 16 << 20;
  /** Of a message or a reminder, as JSON. */
  public static final int MOST_CALL_BYTES = 1 << 20;
  /** Of an item for {@code ChangesTo}: the largest state, the names, and the most changes of entries. */
  public static final int MOST_CHANGE_BYTES =
      StateModel.MOST_BYTES + EntryEffects.MOST_BYTES + 64 * EntryEffects.MOST_CHANGES;
  /** A call of less {@link Weight} is not too large or too deep, and has no number with too many digits. */
  private static final int SURELY_STORABLE = 512;
  private static final int LONGEST_NAME = 200;
  private static final long SHORTEST_PERIOD_MS = 100;
  /** The year 2286. A later time is a mistake, such as one in microseconds. */
  private static final long LATEST_MS = 9_999_999_999_999L;

  private final ActorSite home;
  private final ActorData data;
  private final boolean continuesDraft;
  private StateSet found; // as the operation has found the state; null for none, and after a deletion
  private SortedParts sortedFound;
  private StateSet toStore; // null if the state needs no fact
  private SortedParts sortedToStore;
  private boolean isDeleted; // what is stored
  private boolean deletesNow; // this operation has asked for that
  private boolean isTouched; // by this operation
  private EntryEffects earlierEntries; // null unless an earlier call could use some
  private Outgoing reserved; // null unless the host will add a message
  private EntryEffects entries; // null unless the operation may use some
  private List<ActorFact> ofEntries; // null until they are needed
  private final List<Outgoing> messages = new ArrayList<>(0);
  // Most operations need neither of these maps, so the first entry makes them.
  private Map<String, Boolean> endedTasks = Collections.emptyMap(); // by name; false if only replaced
  private Map<String, ReminderSet> reminders = Collections.emptyMap(); // null for one that ends

  public Effects(ActorSite home) {
    this.home = home;
    data = home.data();
    Effects earlier = home.draft();
    continuesDraft = earlier != null;
    found = home.state();
    sortedFound = earlier == null ? data.sorted() : earlier.toStore != null ? earlier.sortedToStore
        : earlier.sortedFound;
    if (earlier != null) {
      toStore = earlier.toStore;
      sortedToStore = earlier.sortedToStore;
      isDeleted = earlier.isDeleted;
      earlierEntries = earlier.entries != null ? earlier.entries : earlier.earlierEntries;
      earlier.messages.forEach(message -> messages.add(message.copy()));
      endedTasks = new LinkedHashMap<>(earlier.endedTasks);
      reminders = new LinkedHashMap<>(earlier.reminders);
    }
  }

  /** The state that the operation begins with; null for none. */
  public StateSet state() {
    return found;
  }

  public SortedParts sorted() {
    return sortedFound;
  }

  StateSet stateAfter() {
    return toStore != null ? toStore : found;
  }

  /** Whether this operation has made any of these {@link #facts}. */
  public boolean changes(List<ActorFact> facts) {
    return continuesDraft ? isTouched || entries != null && entries.isTouched() : !facts.isEmpty();
  }

  // ---------------------------------------------------------------- what the actor does

  public void store(StateSet state, SortedParts sorted) {
    toStore = state;
    sortedToStore = sorted;
    isTouched = true;
  }

  /** Call this before anything else is done. */
  public void mayUse(EntryEffects own) {
    entries = own;
    own.continueFrom(earlierEntries, isDeleted);
  }

  /** Null unless it {@link #mayUse} some. */
  public EntryEffects entries() {
    return entries;
  }

  /** The operation has this result. Completes with it, on any thread, when the {@link #facts} can be made. */
  public <T> Future<T> settle(T result) {
    Future<T> settled = entries == null ? Future.succeededFuture(result) : entries.settle().map(result);
    // The messages of a large outbox must not come faster than the disk takes them. If it fails, no actor may grow.
    return !data.hasStubs() ? settled : settled.compose(known -> home.entries().room().otherwiseEmpty().map(result));
  }

  public void delete() {
    isDeleted = true;
    deletesNow = true;
    isTouched = true;
    found = null;
    toStore = null;
    earlierEntries = null;
    reminders = Collections.emptyMap();
    messages.forEach(Outgoing::drop);
    if (entries != null) {
      entries.delete();
    }
  }

  /** @return what makes a request of it */
  public Outgoing send(ObjectCall call, boolean toActor) {
    if (call.object().isEmpty() || call.op().equals("drop") || call.op().startsWith("$")) {
      throw new BadArguments("an actor cannot send '" + HoldfastException.shortened(call.op()) + "' to '"
          + HoldfastException.shortened(call.object()) + "', because no object could remember that it has come; "
          + "send calls of objects, other than drop");
    }
    if (!toActor) { // else the name was made from a type and a key
      String type = ActorNames.type(call.object());
      ActorNames.requireCallable(call.object(), type != null && home.classes().model(type) != null);
    }
    return add(call, toActor);
  }

  private Outgoing add(ObjectCall call, boolean toActor) {
    Arguments.of(call.args());
    Outgoing outgoing = new Outgoing(message(call, toActor, MOST_CALL_BYTES));
    messages.add(outgoing);
    isTouched = true;
    return outgoing;
  }

  /** @param call its object is the name of the task's code */
  public Outgoing task(ObjectCall call, TaskTerms terms) {
    return add(call, false).terms(terms);
  }

  /** The task takes the place of an earlier one with this name, unless the actor was deleted in between. */
  public void name(Outgoing task, String name) {
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new BadArguments("the name of a task has 1 to " + LONGEST_NAME + " characters, not " + name.length());
    }
    task.name("");
    endTask(name, false);
    task.name(name);
  }

  public void cancelTask(String name) {
    if (!name.isEmpty()) {
      endTask(name, true);
    }
  }

  private void endTask(String name, boolean isCancelled) {
    if (endedTasks.containsKey(name)) { // each that has a name was noted there
      messages.removeIf(outgoing -> outgoing.name().equals(name));
    }
    endedTasks = endedTasks.isEmpty() ? new LinkedHashMap<>() : endedTasks;
    isTouched = true;
    endedTasks.merge(name, isCancelled, Boolean::logicalOr);
  }

  /** Without its number. @throws HoldfastException if the journal could not write it */
  public static MessageSent message(ObjectCall call, boolean toActor, int mostBytes) {
    return storable(new MessageSent(0, call, toActor), call, mostBytes);
  }

  /** After {@link #facts}: counts a message that the host will add to them. @param change null for none */
  public void reserveFor(ObjectCall change) {
    try {
      if (change != null) {
        reserved = new Outgoing(message(change, false, MOST_CHANGE_BYTES));
      }
    } catch (TooLarge e) {
      throw new TooLarge("the changes of this operation do not fit into one item for '" + change.object() + "', so it "
          + "had no effect; change fewer entries at once");
    }
  }

  public void remindEvery(String name, long atMs, long everyMs, ObjectCall call) {
    if (everyMs < SHORTEST_PERIOD_MS) {
      throw new BadArguments("the period of a reminder is " + SHORTEST_PERIOD_MS + " ms or more, not " + everyMs);
    }
    remind(name, atMs, everyMs, call);
  }

  public void remind(String name, long atMs, long everyMs, ObjectCall call) {
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new BadArguments("the name of a reminder has 1 to " + LONGEST_NAME + " characters, not "
          + name.length());
    } else if (atMs > LATEST_MS) {
      throw new BadArguments("the reminder '" + name + "' would come after the year 2286; check the unit of its time");
    }
    setReminder(name, storable(new ReminderSet(name, Math.max(0, atMs), everyMs, call.op(), call.args()), call,
        MOST_CALL_BYTES));
  }

  private void setReminder(String name, ReminderSet next) {
    reminders = reminders.isEmpty() ? new LinkedHashMap<>(4) : reminders;
    reminders.put(name, next);
    isTouched = true;
  }

  /** Null if there is none. */
  public ReminderSet reminder(String name) {
    return reminders.containsKey(name) ? reminders.get(name) : stored(name);
  }

  private ReminderSet stored(String name) {
    return isDeleted ? null : data.reminders().get(name);
  }

  public void cancelReminder(String name) {
    setReminder(name, null);
  }

  /** The reminder has come. The operation that it calls may set it anew. */
  public void came(ReminderSet due, long nowMs) {
    setReminder(due.name(), next(due, nowMs));
  }

  /** The reminder after it has come; null if it comes once. */
  public static ReminderSet next(ReminderSet due, long nowMs) {
    long everyMs = due.everyMs();
    long lateMs = nowMs < due.earliestMs() ? nowMs - due.atMs() : Math.max(0, nowMs - due.atMs());
    return everyMs == 0 ? null : new ReminderSet(due.name(),
        due.atMs() + (Math.floorDiv(lateMs, everyMs) + 1) * everyMs, everyMs, due.op(), due.args());
  }

  /** What the journal cannot write would break the actor, so it is tried here. */
  private static <F extends ActorFact> F storable(F fact, ObjectCall call, int mostBytes) {
    if (call.object().length() + call.op().length() + Weight.of(call.args(), SURELY_STORABLE) < SURELY_STORABLE) {
      return fact;
    }
    long bytes = ActorData.weigh(fact);
    try {
      bytes = bytes > MOST_OUTBOX_BYTES ? bytes : FactObject.STORED.facts().encode(fact).length;
    } catch (RuntimeException e) {
      throw new BadArguments("the arguments for " + call.object() + "." + call.op() + " cannot be kept: "
          + e.getMessage());
    }
    if (bytes > mostBytes && bytes - ParameterNames.bytesIn(call.args()) > mostBytes) {
      throw new TooLarge("the call of " + call.object() + "." + call.op() + " has " + bytes + " bytes, and the limit "
          + "for a message or a reminder is " + MOST_CALL_BYTES + "; keep large data in a dict, and pass its key");
    }
    return fact;
  }

  // ---------------------------------------------------------------- what becomes of it

  public boolean deletes() {
    return deletesNow;
  }

  public boolean hasNoState() {
    return found == null;
  }

  /** The state says for the entries, too, that the actor exists, and which class is too old for it. */
  public boolean needsStateForEntries() {
    EntryEffects latest = entries != null ? entries : earlierEntries;
    ofEntries = ofEntries != null ? ofEntries : latest == null ? List.of() : latest.facts();
    return !ofEntries.isEmpty() && (hasNoState() || found.version() != latest.version());
  }

  /** The messages among them have no numbers yet. Throws if there would be too many reminders or entries. */
  public List<ActorFact> facts() {
    boolean needsState = needsStateForEntries();
    List<ActorFact> facts = new ArrayList<>(1 + ofEntries.size() + messages.size() + reminders.size());
    if (isDeleted && (data.state() != null || !data.reminders().isEmpty() || data.outcomes().areAwaited())) {
      facts.add(new Deleted());
    }
    if (needsState && toStore == null) {
      throw new BadArguments("changed entries need a stored state of the same version; correct the worker");
    } else if (toStore != null) {
      facts.add(toStore.with(sortedToStore));
    }
    ofEntries.forEach(facts::add);
    int count = isDeleted ? 0 : data.reminders().size();
    long bytes = isDeleted ? 0 : data.reminderBytes();
    for (Map.Entry<String, ReminderSet> changed : reminders.entrySet()) {
      ReminderSet earlier = stored(changed.getKey());
      bytes += ActorData.weigh(changed.getValue()) - ActorData.weigh(earlier);
      if (changed.getValue() != null) {
        facts.add(changed.getValue());
        count += earlier == null ? 1 : 0;
      } else if (earlier != null) {
        facts.add(new ReminderEnded(changed.getKey()));
        count--;
      }
    }
    if (count > MOST_REMINDERS || bytes > MOST_REMINDER_BYTES) {
      throw new TooLarge("an actor has at most " + MOST_REMINDERS + " reminders of " + MOST_REMINDER_BYTES + " bytes "
          + "together, not " + count + " of " + bytes + "; cancel some, or keep the times in the state and set one "
          + "reminder for the earliest");
    }
    for (Map.Entry<String, Boolean> ended : endedTasks.entrySet()) {
      boolean isCancelled = ended.getValue();
      for (OutcomeExpected stored : data.outcomes().named(ended.getKey())) {
        if (isCancelled || !stored.dropped()) { // a task that has not ended; else its outcome, or its failure
          facts.add(stored.task().isPresent() && data.message(stored.number()) != null
              ? new MessageDelivered(stored.number(), Optional.of("its actor has cancelled it")) : stored.cancel());
        }
      }
    }
    for (Outgoing outgoing : messages) {
      outgoing.addTo(facts);
    }
    return facts;
  }

  /**
   * @param others the messages that they would join
   * @param times how many outboxes it may fill
   * @throws TooLarge if an empty outbox would have no room for the messages
   */
  public boolean hasRoomInOutbox(ActorData.Load others, int times) {
    long bytes = reserved == null ? 0 : reserved.bytes();
    int count = messages.size() + (reserved == null ? 0 : 1);
    for (Outgoing message : messages) {
      bytes += message.bytes();
    }
    if (count > MOST_MESSAGES || bytes > MOST_OUTBOX_BYTES) {
      throw new TooLarge("an operation of '" + home.name() + "' has sent " + count + " messages of " + bytes
          + " bytes, and its outbox takes " + OUTBOX_LIMIT + "; send the rest in a later operation");
    }
    return count == 0 || others.count() + count <= times * MOST_MESSAGES
        && others.bytes() + bytes <= (long) times * MOST_OUTBOX_BYTES;
  }

  /** What has failed is always kept, so the limit applies to what could fail next. */
  public void requireRoomForFailures() {
    if ((data.failed().size() >= MOST_MESSAGES || data.failedBytes() >= MOST_OUTBOX_BYTES) && (!messages.isEmpty()
        || reserved != null
        || reminders.values().stream().anyMatch(set -> set != null && !data.reminders().containsKey(set.name())))) {
      throw new TooLarge("'" + home.name() + "' keeps " + data.failed().size() + " failed messages. From "
          + OUTBOX_LIMIT + " on, it cannot send or add a reminder, so the call had no effect; retry or discard them "
          + "with 'holdfast failed'");
    }
  }

  /** Whether these facts make the actor larger. */
  public boolean grows(List<ActorFact> facts) {
    long more = isDeleted ? -data.stateBytes() - data.entryBytes() - data.reminderBytes() : 0;
    for (ActorFact fact : facts) {
      if (StateSet.in(fact) != null) {
        more += ActorData.weigh(StateSet.in(fact)) - (isDeleted ? 0 : data.stateBytes());
      } else if (fact instanceof EntriesCounted counted) {
        EntriesCounted earlier = isDeleted ? null : data.entries().get(counted.name());
        more += counted.bytes() - (earlier == null ? 0 : earlier.bytes());
      } else if (fact instanceof ReminderSet set) {
        more += ActorData.weigh(fact) - ActorData.weigh(stored(set.name()));
      } else if (fact instanceof ReminderEnded ended) {
        more -= ActorData.weigh(stored(ended.name()));
      } else if (fact instanceof MessageDelivered ended) {
        more -= ActorData.weigh(data.message(ended.number()));
      } else if (!(fact instanceof EntriesWritten || fact instanceof ActorFact.AnswersStored
          || fact instanceof OutcomeExpected its && its.dropped())) {
        more += ActorData.weigh(fact);
      }
    }
    return more > 0;
  }
}
