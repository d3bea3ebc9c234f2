package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesMixed;
import io.holdfast.actor.store.ActorFact.FailureEnded;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.ReminderEnded;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.SortedStateSet;
import io.holdfast.actor.store.ActorFact.StateNumbered;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.overview.ActorPart;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What the facts of one actor add up to: its state, reminders, outbox, failed messages and counts of entries. */
@ApiStatus.Internal
public final class ActorData {
  /** The time of a reminder that is not there. */
  public static final long NEVER = Long.MAX_VALUE;
  /** {@code values()} makes a copy each time. */
  static final ActorPart[] PARTS = ActorPart.values();
  private static final long HEAVIEST_FACT = 1L << 30;
  /** Values take between one and six times their weight of the heap. */
  private static final int HEAP_PER_BYTE = 3;
  private static final int HEAP_PER_MESSAGE = 400;

  private StateSet state; // null if none is stored
  private SortedStateSet sorted; // the same state; null unless something is sorted in it
  private StateNumbered numbered; // null unless that fact has followed the state
  private final Map<String, ReminderSet> reminders = new TreeMap<>();
  private final Map<Long, MessageSent> outbox = new LinkedHashMap<>();
  private final Map<Long, MessageFailed> failed = new TreeMap<>();
  private volatile Map<String, EntriesCounted> entries = Map.of(); // replaced, never changed: other threads read it
  private Set<String> mixedEntries = Set.of(); // their names
  private final ActorTraces traces = new ActorTraces();
  private final Outcomes outcomes = new Outcomes(failed::containsKey);
  private final KeptAnswers answers = new KeptAnswers();
  private long stateBytes;
  private long entryBytes;
  private long entriesVersion; // as in the summary, but without the mixed ones
  private long reminderBytes;
  private long outboxBytes;
  private long failedBytes;
  private long stubBytes; // the part of these two that is not in the heap
  private Map<String, Load> byTarget; // null unless the outbox has been full since it was last empty

  /** So many messages. */
  public record Load(long count, long bytes) {
    public static final Load NONE = new Load(0, 0);

    public Load minus(Load other) {
      return new Load(count - other.count, bytes - other.bytes);
    }

    public Load plus(Load other) {
      return new Load(count + other.count, bytes + other.bytes);
    }
  }

  /**
   * What the host needs to know of an actor that is not loaded.
   *
   * @param bytes about how large it is, without its kept answers; 0 if it does not exist for its users
   * @param version of its state; 0 if it has none
   * @param reminderMs when its next reminder comes
   * @param earliestMs the latest {@link ReminderSet#earliestMs}
   * @param failed how many failed messages it keeps
   * @param entriesVersion of all its entries; 0 if it has none, and {@link #MIXED} if they may differ
   * @param waiting how many messages are in its outbox
   * @param answerBytes of its {@link KeptAnswers}
   * @param expiryMs when the next of those end
   */
  public record Summary(long bytes, long version, long reminderMs, long earliestMs, long failed, long entriesVersion,
      long waiting, long answerBytes, long expiryMs) {
    public static final long MIXED = -1;
    public static final Summary NOTHING = new Summary(0, 0, NEVER, Long.MIN_VALUE, 0, 0, 0);

    /** Of an actor that keeps no answers. */
    public Summary(long bytes, long version, long reminderMs, long earliestMs, long failed, long entriesVersion,
        long waiting) {
      this(bytes, version, reminderMs, earliestMs, failed, entriesVersion, waiting, 0, NEVER);
    }

    /** What it counts for in quotas; 0 if the host can forget it. */
    public long allBytes() {
      return bytes + answerBytes;
    }

    /** Whether it has nothing but kept answers. The host stores such an actor, but does not list or count it. */
    public boolean isHidden() {
      return bytes == 0 && answerBytes > 0;
    }

    public boolean hasMessages() {
      return failed > 0 || waiting > 0;
    }

    /** When a reminder is due: at once if its time comes from a clock that was ahead. */
    public long remindsMs(long wallMs) {
      return wallMs < earliestMs ? 0 : reminderMs;
    }

    /** When the host has to load it, for a reminder or because answers expire. */
    public long dueMs(long wallMs) {
      return Math.min(remindsMs(wallMs), expiryMs);
    }
  }

  /** About how many bytes the fact takes; 0 for null. */
  public static long weigh(ActorFact fact) {
    return fact == null ? 0 : MessageBodies.isStub(fact) ? MessageBodies.weightOf(fact)
        : FactObject.STORED.facts().weigh(fact, HEAVIEST_FACT);
  }

  private static long weighIfStub(ActorFact fact) {
    return MessageBodies.isStub(fact) ? weigh(fact) : 0;
  }

  public void apply(ActorFact fact) {
    traces.apply(fact);
    outcomes.apply(fact);
    answers.apply(fact);
    stubBytes += weighIfStub(fact);
    if (fact instanceof StateSet set) {
      state = set;
      sorted = null;
      numbered = null;
      stateBytes = weigh(set);
    } else if (fact instanceof StateNumbered held) {
      numbered = held;
    } else if (fact instanceof SortedStateSet set) {
      apply(set.forWatchers());
      sorted = set;
    } else if (fact instanceof EntriesMixed versions) {
      setMixed(versions.name(), versions.mixed() && entries.containsKey(versions.name()));
    } else if (fact instanceof EntriesCounted counted) {
      if (hasMixedEntries(counted.name()) && entries.get(counted.name()).space() != counted.space()) {
        setMixed(counted.name(), false);
      }
      setEntries(entriesWith(counted));
      numbered = null;
    } else if (fact instanceof MessageSent sent) {
      outbox.put(sent.number(), sent);
      outboxBytes += weigh(sent);
      countAtTarget(sent, 1);
    } else if (fact instanceof MessageDelivered delivered) {
      MessageSent gone = outbox.remove(delivered.number());
      outboxBytes = outbox.isEmpty() ? 0 : outboxBytes - weigh(gone);
      stubBytes -= weighIfStub(gone);
      countAtTarget(gone, -1);
    } else if (fact instanceof ReminderSet set) {
      reminderBytes += weigh(set) - weigh(reminders.put(set.name(), set));
    } else if (fact instanceof ReminderEnded ended) {
      reminderBytes -= weigh(reminders.remove(ended.name()));
    } else if (fact instanceof MessageFailed failure) {
      failedBytes += weigh(failure) - weigh(failed.put(failure.number(), failure));
    } else if (fact instanceof FailureEnded ended) {
      stubBytes -= weighIfStub(failed.get(ended.number()));
      failedBytes -= weigh(failed.remove(ended.number()));
    } else if (fact instanceof Deleted) {
      Stream.of(PARTS).forEach(part -> deletionOf(part).run());
    }
  }

  private Map<String, EntriesCounted> entriesWith(EntriesCounted counted) {
    if (counted.size() > 0 && entries.size() == (entries.containsKey(counted.name()) ? 1 : 0)) {
      return Collections.singletonMap(counted.name(), counted);
    }
    Map<String, EntriesCounted> next = new TreeMap<>(entries);
    next.compute(counted.name(), (name, before) -> counted.size() == 0 ? null : counted);
    return next;
  }

  private Runnable deletionOf(ActorPart part) {
    return switch (part) {
      case STATE -> () -> {
        state = null;
        sorted = null;
        numbered = null;
        stateBytes = 0;
      };
      case ENTRIES -> () -> {
        setEntries(Map.of()); // EntryFacts has freed their values
        mixedEntries = Set.of();
      };
      case REMINDERS -> () -> {
        reminders.clear();
        reminderBytes = 0;
        traces.endReminders();
      };
      case MESSAGES, TASKS, FAILED_MESSAGES -> () -> outcomes.drop(part);
      case ANSWERS -> () -> { }; // or a late repeat would bring the actor back
    };
  }

  /** Puts a stub in the place of its whole fact. */
  void replaceWith(ActorFact stub) {
    stubBytes += weigh(stub);
    if (stub instanceof MessageSent sent) {
      outbox.put(sent.number(), sent);
    } else if (stub instanceof MessageFailed failure) {
      failed.put(failure.number(), failure);
    }
  }

  /** Returns true if some of its waiting or failed messages have to be read with {@link MessageBodies#read}. */
  public boolean hasStubs() {
    return stubBytes > 0;
  }

  /** Estimates the heap that this takes. */
  public long heapBytes() {
    return HEAP_PER_BYTE * (stateBytes + reminderBytes + outboxBytes() + failedBytes() + traces.bytes() - stubBytes)
        + (long) HEAP_PER_MESSAGE * (outbox.size() + failed.size());
  }

  private void countAtTarget(MessageSent message, int sign) {
    if (outbox.isEmpty()) {
      byTarget = null;
    } else if (byTarget != null && message != null) {
      byTarget.merge(message.call().object(), new Load(sign, sign * weigh(message)),
          (before, more) -> before.count + more.count == 0 ? null : before.plus(more));
    }
  }

  public Stream<ActorFact> snapshot() {
    List<ActorFact> facts = new ArrayList<>();
    for (ActorPart part : PARTS) {
      Collection<? extends ActorFact> own = factsOf(part);
      if (!own.isEmpty()) {
        facts.addAll(own);
      }
      if (part == ActorPart.ENTRIES && numbered != null) {
        facts.add(numbered); // behind all that ends it
      }
    }
    traces.addTo(facts);
    outcomes.addTo(facts);
    return facts.stream();
  }

  /** What a snapshot has of a part, except the traces and outcomes, which must follow all that they refer to. */
  Collection<? extends ActorFact> factsOf(ActorPart part) {
    return switch (part) {
      case STATE -> state == null ? List.of() : List.of(sorted != null ? sorted : state);
      case ENTRIES -> mixedEntries.isEmpty() ? entries.values() : Stream.<ActorFact>concat(entries.values().stream(),
          mixedEntries.stream().map(name -> new EntriesMixed(name, true))).toList();
      case REMINDERS -> reminders.isEmpty() ? List.of() : reminders.values();
      case MESSAGES -> outbox.values();
      case TASKS -> List.of(); // they are in the outbox, in one order with the messages
      case FAILED_MESSAGES -> failed.isEmpty() ? List.of() : failed.values();
      case ANSWERS -> answers.generations();
    };
  }

  /** While any part has such bytes, the actor is listed, and an erasure leaves its name and its answers. */
  private long visibleBytes(ActorPart part) {
    return switch (part) {
      case STATE -> stateBytes;
      case ENTRIES -> entryBytes();
      case REMINDERS -> reminderBytes;
      case MESSAGES -> outboxBytes();
      case TASKS -> 0; // the outbox counts them
      case FAILED_MESSAGES -> failedBytes();
      case ANSWERS -> 0;
    };
  }

  /** @param otherBytes of the facts that every object can have */
  Summary summary(long otherBytes) {
    long reminderMs = NEVER;
    long earliestMs = Long.MIN_VALUE;
    if (!reminders.isEmpty()) {
      for (ReminderSet reminder : reminders.values()) {
        reminderMs = Math.min(reminderMs, reminder.atMs());
        earliestMs = Math.max(earliestMs, reminder.earliestMs());
      }
    }
    long bytes = traces.bytes();
    for (ActorPart part : PARTS) {
      bytes += visibleBytes(part);
    }
    return new Summary(bytes + otherBytes, state == null ? 0 : state.version(), reminderMs, earliestMs, failed.size(),
        mixedEntries.isEmpty() ? entriesVersion : Summary.MIXED, outbox.size(), answers.bytes(), answers.expiryMs());
  }

  /** @param runs whether an attempt of a task is running */
  public void describe(long wallMs, Predicate<MessageSent> runs, BiConsumer<String, Value> details) {
    Map<Value, Value> times = new LinkedHashMap<>();
    reminders.forEach((name, reminder) -> times.put(Value.of(name), Value.of(reminder.atMs())));
    details.accept("state_version", state == null ? Value.none() : Value.of(state.version()));
    details.accept("reminders", new DictValue(times));
    details.accept("outbox", Value.of(outbox.size()));
    if (!entries.isEmpty()) {
      details.accept("entries", JavaValues.toValue(StateNumbers.sizes(entries.values())));
    }
    if (!failed.isEmpty()) {
      details.accept("failed", Value.of(failed.size()));
    }
    outcomes.describe(this, wallMs, runs, details);
  }

  /** Null if none is stored. */
  public StateSet state() {
    return state;
  }

  StateNumbered numbered() {
    return numbered;
  }

  public SortedParts sorted() {
    return sorted == null ? SortedParts.NONE : new SortedParts(sorted.natural(), sorted.compared());
  }

  public ActorTraces traces() {
    return traces;
  }

  public long stateBytes() {
    return stateBytes;
  }

  /** By name. An actor that has entries has a state, too. */
  public Map<String, EntriesCounted> entries() {
    return entries;
  }

  /** Whether the entries of this name may have several versions. */
  public boolean hasMixedEntries(String name) {
    return mixedEntries.contains(name);
  }

  private void setMixed(String name, boolean mixed) {
    mixedEntries = new TreeSet<>(mixedEntries);
    if (mixed) {
      mixedEntries.add(name);
    } else {
      mixedEntries.remove(name);
    }
  }

  private void setEntries(Map<String, EntriesCounted> now) {
    long bytes = 0;
    long version = 0;
    for (EntriesCounted counted : now.values()) {
      bytes += counted.bytes();
      version = version == 0 || version == counted.version() ? counted.version() : Summary.MIXED;
    }
    entryBytes = bytes;
    entriesVersion = version;
    entries = now;
  }

  public long entryBytes() {
    return entryBytes;
  }

  public long reminderBytes() {
    return reminderBytes;
  }

  /** By name. Not to be changed. */
  public Map<String, ReminderSet> reminders() {
    return reminders;
  }

  /** The messages that are not delivered, the earliest first. Some may be stubs. Not to be changed. */
  public Collection<MessageSent> outbox() {
    return outbox.values();
  }

  /** The outbox by target. Not to be changed. */
  public Map<String, Load> outboxByTarget() {
    if (byTarget == null) {
      byTarget = new HashMap<>();
      outbox.values().forEach(message -> countAtTarget(message, 1));
    }
    return byTarget;
  }

  public long outboxBytes() {
    return outboxBytes + outcomes.outboxBytes();
  }

  /** The message of the outbox with this number; null if it has none. */
  public MessageSent message(long number) {
    return outbox.get(number);
  }

  public KeptAnswers answers() {
    return answers;
  }

  public Outcomes outcomes() {
    return outcomes;
  }

  /** By number. Some may be stubs. Not to be changed. */
  public Collection<MessageFailed> failed() {
    return failed.values();
  }

  /** Returns null if no failed message has this number. */
  public MessageFailed failure(long number) {
    return failed.get(number);
  }

  public long failedBytes() {
    return failedBytes + outcomes.failedBytes();
  }
}
