package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.value.Value;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the facts of one actor add up to, in one flat map. It shares no code with {@link ActorData}, so that it can
 * judge that class. An actor's log and its snapshot must give the same parts.
 */
public final class FactSheet {
  /** When a generation of answers ends. */
  private record Expiry(long atMs) {
  }

  public final String actor;
  /** By kind and name, as in {@code reminder bill}. */
  public final SortedMap<String, Object> parts = new TreeMap<>();
  public long factNumber;

  public FactSheet(String actor) {
    this.actor = actor;
  }

  static FactSheet of(Captured captured) {
    FactSheet sheet = new FactSheet(captured.made().object());
    captured.encodeAll().forEach(fact -> sheet.apply(FactObject.STORED.facts().decode(fact)));
    sheet.factNumber = captured.factNumber();
    return sheet;
  }

  public void apply(Object fact) {
    factNumber++;
    if (fact instanceof ActorFact.Deleted) {
      Stream.of("state", "count", "mixed", "entry", "reminder").forEach(this::removeAll);
      parts.replaceAll((name, part) -> part instanceof ActorFact.OutcomeExpected outcome ? outcome.drop() : part);
    } else if (fact instanceof ActorFact own && StateSet.in(own) != null) {
      parts.put("state", StateSet.in(own));
    } else {
      applyToCalls(fact);
      applyToEntries(fact);
      applyToAnswers(fact);
    }
  }

  private void applyToCalls(Object fact) {
    if (fact instanceof ActorFact.ReminderSet set) {
      parts.put("reminder " + set.name(), set);
    } else if (fact instanceof ActorFact.ReminderEnded ended) {
      parts.remove("reminder " + ended.name());
    } else if (fact instanceof ActorFact.MessageSent sent) {
      parts.put("message " + sent.number(), sent);
    } else if (fact instanceof ActorFact.OutcomeExpected outcome) {
      parts.put("outcome " + outcome.number(), outcome);
    } else if (fact instanceof ActorFact.AttemptFailed attempt) {
      parts.put("attempt " + attempt.number(), attempt);
    } else if (fact instanceof ActorFact.MessageFailed failure) {
      parts.put("failure " + failure.number(), failure);
    } else if (fact instanceof ActorFact.MessageDelivered ended) {
      Stream.of("message ", "outcome ", "attempt ").forEach(kind -> parts.remove(kind + ended.number()));
    } else if (fact instanceof ActorFact.FailureEnded ended) {
      Stream.of("failure ", "outcome ").forEach(kind -> parts.remove(kind + ended.number()));
    }
  }

  private void applyToEntries(Object fact) {
    if (fact instanceof ActorFact.EntriesCounted now) {
      if (parts.get("count " + now.name()) instanceof ActorFact.EntriesCounted old && old.space() != now.space()) {
        removeAll("entry " + old.space() + " ");
        parts.remove("mixed " + now.name());
      }
      parts.compute("count " + now.name(), (name, old) -> now.size() > 0 ? now : null);
    } else if (fact instanceof ActorFact.EntriesMixed now) {
      parts.compute("mixed " + now.name(), (name, old) -> now.mixed() ? now : null);
    } else if (fact instanceof ActorFact.EntriesWritten written) {
      String kind = "entry " + written.space() + " ";
      written.removed().forEach(key -> parts.remove(kind + key));
      written.put().forEach(entry -> parts.put(kind + entry.get(0), List.of(written.version(), entry.get(1))));
    }
  }

  private void applyToAnswers(Object fact) {
    if (fact instanceof ActorFact.AnswerKept kept) {
      putAnswer(kept.generation(), List.of(Value.of(kept.id()), Value.of(kept.untilMs()), kept.answer()));
      parts.merge("expiry " + kept.generation(), new Expiry(kept.untilMs()),
          (old, now) -> ((Expiry) old).atMs > kept.untilMs() ? old : now);
    } else if (fact instanceof ActorFact.AnswersStored stored) {
      stored.answers().forEach(answer -> putAnswer(stored.generation(), answer));
    } else if (fact instanceof ActorFact.AnswersCounted counted && counted.bytes() > 0) {
      parts.put("expiry " + counted.generation(), new Expiry(counted.lastMs()));
    } else if (fact instanceof ActorFact.AnswersCounted ended) {
      parts.remove("expiry " + ended.generation());
      removeAll("answer " + ended.generation() + " ");
    }
  }

  private void putAnswer(long generation, List<Value> answer) {
    parts.put("answer " + generation + " " + answer.get(0), answer);
  }

  private void removeAll(String kind) {
    parts.keySet().removeIf(name -> name.startsWith(kind));
  }

  public <T> Stream<T> all(Class<T> kind) {
    return parts.values().stream().filter(kind::isInstance).map(kind::cast);
  }

  public Stream<ActorFact.MessageSent> messagesWithoutTasks() {
    return all(ActorFact.MessageSent.class).filter(sent ->
        !(parts.get("outcome " + sent.number()) instanceof ActorFact.OutcomeExpected its && its.task().isPresent()));
  }

  /** Returns null if the actor has no state. */
  public StateSet state() {
    return (StateSet) parts.get("state");
  }

  /** Returns true if the actor has more than kept answers. */
  boolean isListed() {
    return all(ActorFact.class).findAny().isPresent();
  }

  /** When the next reminder is due, or the next answers expire. */
  public long dueMs() {
    return Stream.concat(all(ActorFact.ReminderSet.class).map(ActorFact.ReminderSet::atMs),
        all(Expiry.class).map(Expiry::atMs)).reduce(ActorData.NEVER, Math::min);
  }

  /** As {@link #dueMs}, but a task is due after its pause, and any other message at once. */
  public long nextWorkMs() {
    return all(ActorFact.MessageSent.class).map(sent -> (ActorFact.AttemptFailed) parts.get("attempt " + sent.number()))
        .map(failed -> failed == null ? 0 : failed.atMs() + failed.pauseMs()).reduce(dueMs(), Math::min);
  }
}
