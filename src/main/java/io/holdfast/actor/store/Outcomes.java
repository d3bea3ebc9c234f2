package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.FailureEnded;
import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.overview.ActorPart;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** What makes messages of one actor requests and tasks. These are facts of their own, beside those of the messages. */
@ApiStatus.Internal
public final class Outcomes {
  private static final int MOST_DESCRIBED = 100;

  private final Map<Long, OutcomeExpected> expected = new TreeMap<>();
  private final Map<String, Set<Long>> named = new TreeMap<>();
  private final Map<Long, AttemptFailed> failures = new TreeMap<>();
  private final LongPredicate hasFailed;
  private long bytes;
  private long failedBytes; // the part of these that belongs to failed messages

  /** @param hasFailed whether the actor keeps the message with that number as failed, before the fact in question */
  Outcomes(LongPredicate hasFailed) {
    this.hasFailed = hasFailed;
  }

  /** Takes every fact of the actor. */
  void apply(ActorFact fact) {
    if (fact instanceof OutcomeExpected one) {
      forget(expected.put(one.number(), one));
      count(one, 1);
      if (!one.name().isEmpty()) {
        named.computeIfAbsent(one.name(), first -> new TreeSet<>()).add(one.number());
      }
    } else if (fact instanceof AttemptFailed failure) {
      bytes += ActorData.weigh(failure) - ActorData.weigh(failures.put(failure.number(), failure));
    } else if (!expected.isEmpty() && fact instanceof MessageDelivered delivered) {
      forget(expected.remove(delivered.number()));
      bytes -= ActorData.weigh(failures.remove(delivered.number()));
    } else if (fact instanceof FailureEnded ended) {
      forget(expected.remove(ended.number()));
    }
  }

  /** No continuation of this part will run. */
  void drop(ActorPart part) {
    expected.values().stream().filter(one -> partOf(one) == part).toList().forEach(one -> apply(one.drop()));
  }

  private ActorPart partOf(OutcomeExpected one) {
    return hasFailed.test(one.number()) ? ActorPart.FAILED_MESSAGES
        : one.task().isPresent() ? ActorPart.TASKS : ActorPart.MESSAGES;
  }

  private void forget(OutcomeExpected gone) {
    if (gone != null) {
      count(gone, -1);
      named.computeIfPresent(gone.name(), (name, all) -> all.remove(gone.number()) && all.isEmpty() ? null : all);
    }
  }

  private void count(OutcomeExpected one, int sign) {
    long more = sign * ActorData.weigh(one);
    bytes += more;
    failedBytes += hasFailed.test(one.number()) ? more : 0;
  }

  /** Null for a plain message. */
  public OutcomeExpected of(long number) {
    return expected.isEmpty() ? null : expected.get(number);
  }

  /** All but the latest are from before a deletion. */
  public List<OutcomeExpected> named(String name) {
    return named.getOrDefault(name, Set.of()).stream().map(expected::get).toList();
  }

  /** The latest of a task; null if none has failed. */
  public AttemptFailed failureOf(long number) {
    return failures.get(number);
  }

  /** Adds the earliest requests and tasks of the outbox, if it has any. */
  void describe(ActorData data, long wallMs, Predicate<MessageSent> runs, BiConsumer<String, Value> details) {
    List<Value> requests = new ArrayList<>();
    List<Value> tasks = new ArrayList<>();
    expected.values().stream().filter(one -> !one.isOutcome() && data.message(one.number()) != null)
        .limit(MOST_DESCRIBED).forEach(one -> {
          MessageSent message = data.message(one.number());
          String call = message.call().object() + "." + message.call().op();
          AttemptFailed latest = failures.get(one.number());
          if (one.task().isEmpty()) {
            requests.add(DictValue.of("id", Long.toString(one.number()), "call", call));
          } else {
            tasks.add(DictValue.of("id", Long.toString(one.number()), "call", call, "name", one.name(),
                "running", runs.test(message), "failed_attempts", latest == null ? 0 : latest.failures(),
                "attempts", one.task().get().attempts(), "next_in_ms", latest == null ? 0 : latest.leftMs(wallMs),
                "error", latest == null ? "" : latest.error()));
          }
        });
    if (!requests.isEmpty()) {
      details.accept("requests", Value.list(requests));
    }
    if (!tasks.isEmpty()) {
      details.accept("tasks", Value.list(tasks));
    }
  }

  /** Whether a continuation may yet run. */
  public boolean areAwaited() {
    return expected.values().stream().anyMatch(one -> !one.dropped());
  }

  void addTo(List<ActorFact> snapshot) {
    expected.forEach((number, one) -> snapshot.add(one));
    failures.forEach((number, one) -> snapshot.add(one));
  }

  long failedBytes() {
    return failedBytes;
  }

  public long outboxBytes() {
    return bytes - failedBytes;
  }
}
