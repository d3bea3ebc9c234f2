package io.holdfast.actor.run;

import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.outbox.Pending;
import io.holdfast.actor.run.ReminderCall.Retry;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.MessageBodies;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ObjectCall;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an operator does with the actors of one table: lists, retries and discards their failed and waiting messages,
 * and aborts operations. Callable from any thread; the futures complete on any.
 */
@ApiStatus.Internal
public record ActorRepair(ActorTable table) {
  /** Before its name, in the id of a reminder that waits. */
  private static final String REMINDER = "reminder:";
  /** Loaded for one page. */
  private static final int MOST_ACTORS = 100;
  /** Of the messages that are read for one page, or for one turn of a retry. */
  private static final int MOST_BYTES = 4 << 20;

  /** Of one actor: what has an id, or all. */
  private record Chosen(List<MessageFailed> failed, List<Pending> messages, List<Retry> reminders) {
    /** @param waiting whether an empty id also means what waits */
    static Chosen of(LoadedActor actor, String id, boolean waiting) {
      ActorData data = actor.data();
      Predicate<Object> hasId = own -> id.equals(own.toString());
      Predicate<Object> waits = id.isEmpty() ? own -> waiting : hasId;
      return new Chosen(data.failed().stream().filter(one -> id.isEmpty() || hasId.test(one.number())).toList(),
          actor.outboxes().waiting(actor.cell.sender(), data.outbox()).stream()
              .filter(message -> waits.test(message.number)).toList(),
          actor.cell.retries.values().stream().filter(retry -> waits.test(REMINDER + retry.due().name())
              && retry.due().equals(data.reminders().get(retry.due().name()))).toList());
    }

    /** The reminders begin anew, if they are still there. */
    void endPauses(ActorCell cell) {
      Map<String, Retry> others = new HashMap<>(cell.retries);
      others.values().removeAll(reminders);
      cell.shard.retry(cell, others);
      cell.shard.planReminder(cell);
    }

    int size() {
      return failed.size() + messages.size() + reminders.size();
    }
  }

  // ---------------------------------------------------------------- listing

  /** @param after the {@link FailedMessage#position} behind which the page begins */
  public Future<MessagePage> list(String prefix, String after, int limit) {
    String actor = after.indexOf('\0') < 0 ? after : after.substring(0, after.indexOf('\0'));
    String from = actor.compareTo(prefix) > 0 ? actor : prefix;
    return candidates(prefix, from).compose(names -> page(names, after, limit));
  }

  /** Returns the first names of actors that may have something to list: one more than a page has, if there are. */
  private Future<TreeSet<String>> candidates(String prefix, String from) {
    TreeSet<String> names = new TreeSet<>();
    Consumer<String> note = name -> {
      if (name.startsWith(prefix) && name.compareTo(from) >= 0 && names.add(name) && names.size() > MOST_ACTORS + 1) {
        names.pollLast();
      }
    };
    table.retrying.tailSet(from).stream().limit(MOST_ACTORS + 1).forEach(note);
    table.outboxes.sendersThatWait(note);
    Set<String> deferring = table.outboxes.typesWithBacklog();
    Predicate<ActorCell> mayHaveSome = cell -> cell.summary().failed() > 0
        || cell.summary().waiting() > 0 && deferring.contains(cell.counts.type);
    StreamSupport.stream(table.cellsFrom(from, true).spliterator(), false) // first: one that leaves is on disk before
        .takeWhile(cell -> cell.name.startsWith(prefix)).filter(mayHaveSome).limit(MOST_ACTORS + 1)
        .forEach(cell -> note.accept(cell.name));
    return !table.file.isUsed() ? Future.succeededFuture(names) : table.file.soon(() -> {
      table.file.senders(from, MOST_ACTORS + 1,
          name -> Optional.ofNullable(table.cell(name)).map(mayHaveSome::test).orElse(true)).forEach(note);
      return names;
    }).recover(this::unreadable);
  }

  private <T> Future<T> unreadable(Throwable why) {
    table.requireOpen();
    return Future.failedFuture(table.unreadable(why));
  }

  private <F extends ActorFact> Future<List<F>> whole(LoadedActor actor, List<F> facts) {
    return MessageBodies.read(actor.entries(), actor.incarnation(), facts).recover(this::unreadable);
  }

  private Future<MessagePage> page(TreeSet<String> names, String after, int limit) {
    Listing page = new Listing();
    Future<Void> collected = Future.succeededFuture();
    for (String name : names.stream().limit(MOST_ACTORS).toList()) { // one beyond the limit shows that more follow
      collected = collected.compose(earlier -> page.shown.size() > limit || page.end != null ? Future.succeededFuture()
          : table.withActor(name, null, loaded -> {
            Future<Void> durable = loaded.runtime.lastKept();
            return collect(loaded, after, limit + 1L - page.shown.size(), page).compose(read -> durable);
          }));
    }
    Optional<String> end = names.size() > MOST_ACTORS ? Optional.of(names.last() + '\0') : Optional.empty();
    return collected.map(all ->
        MessagePage.merge(List.of(new MessagePage(page.shown, Optional.ofNullable(page.end).or(() -> end))), limit));
  }

  /** A page while it is collected. */
  private static final class Listing {
    private final List<FailedMessage> shown = new ArrayList<>(); // not sorted
    private long bytes;
    private String end; // the position at which it has become too large; null if it has not
  }

  /** Adds at least the first {@code most} behind that position, unless the page ends before. */
  private Future<?> collect(LoadedActor actor, String after, long most, Listing page) {
    Chosen all = Chosen.of(actor, "", true);
    ActorData data = actor.data();
    long wallMs = actor.clock().wallMs();
    Predicate<Object> isBehind = id -> FailedMessage.position(actor.name(), id.toString()).compareTo(after) > 0;
    Map<Long, ActorFact> facts = new TreeMap<>();
    Map<Long, Function<ObjectCall, FailedMessage>> waiting = new HashMap<>();
    all.failed.stream().filter(one -> isBehind.test(one.number())).limit(most)
        .forEach(one -> facts.put(one.number(), one));
    all.messages.stream().filter(one -> isBehind.test(one.number) && data.message(one.number) != null).limit(most)
        .forEach(one -> {
          AttemptFailed latest = data.outcomes().failureOf(one.number);
          facts.put(one.number, data.message(one.number));
          waiting.put(one.number, call -> table.outboxes.shown(one, call, latest));
        });
    List<ActorFact> wanted = new ArrayList<>();
    facts.forEach((number, fact) -> {
      if (page.end == null) {
        wanted.add(fact);
        page.bytes += ActorData.weigh(fact);
        page.end = page.bytes > MOST_BYTES ? FailedMessage.position(actor.name(), number.toString()) : null;
      }
    });
    List<FailedMessage> shown = page.shown;
    all.reminders.stream().sorted(Comparator.comparing(retry -> retry.due().name()))
        .filter(retry -> isBehind.test(REMINDER + retry.due().name())).limit(most).forEach(retry -> {
          Refusal why = Refusal.of(actor.name(), retry.due(), retry.error());
          shown.add(new FailedMessage(actor.name(), REMINDER + retry.due().name(), true, why.reminder(), why.call(),
              Math.max(0, wallMs - retry.due().atMs()), 0, why.error(), why.stack()));
        });
    return whole(actor, wanted).map(read -> shown.addAll(read.stream().map(fact -> fact instanceof MessageSent sent
        ? waiting.get(sent.number()).apply(sent.call()) : shown(actor.name(), (MessageFailed) fact, wallMs)).toList()));
  }

  private static FailedMessage shown(String actor, MessageFailed one, long wallMs) {
    return new FailedMessage(actor, Long.toString(one.number()), false, one.reminder(), one.call(),
        Math.max(0, wallMs - one.atMs()), one.times(), one.error(), one.stack());
  }

  // ---------------------------------------------------------------- mending

  /** A failed reminder comes back as a message to its actor. @param id empty for all @return how many */
  public Future<Integer> retry(String name, String id) {
    Deque<MessageFailed> later = new ArrayDeque<>();
    return table.withActor(name, 0, actor -> inTurn(actor, () -> {
      Chosen chosen = Chosen.of(actor, id, true);
      if (chosen.failed.stream().anyMatch(MessageBodies::isStub)) {
        later.addAll(chosen.failed);
      } else {
        new Settlement(actor, null, null).retry(chosen.failed);
      }
      new Settlement(actor, null, null).endPauses(chosen.messages);
      table.outboxes.retry(chosen.messages);
      chosen.endPauses(actor.cell);
      return chosen.size() - later.size();
    })).compose(count -> retryFromDisk(name, later, count));
  }

  /** Reads and sends a part of these in each turn, in their order. Adds their number to the count. */
  private Future<Integer> retryFromDisk(String name, Deque<MessageFailed> rest, int count) {
    List<MessageFailed> part = new ArrayList<>();
    for (long bytes = 0; bytes < MOST_BYTES && !rest.isEmpty(); part.add(rest.remove())) {
      bytes += ActorData.weigh(rest.element());
    }
    return part.isEmpty() ? Future.succeededFuture(count)
        : table.withActor(name, List.<MessageFailed>of(), actor -> whole(actor, part))
            .compose(read -> table.withActor(name, 0, actor -> inTurn(actor, () -> {
              List<MessageFailed> kept =
                  read.stream().filter(one -> actor.data().failure(one.number()) != null).toList();
              new Settlement(actor, null, null).retry(kept);
              return kept.size();
            }))).compose(more -> retryFromDisk(name, rest, count + more));
  }

  /** @param id empty for all that have failed, and with {@code waiting} also all that wait @return how many */
  public Future<Integer> discard(String name, String id, boolean waiting) {
    return table.withActor(name, List.<Pending>of(), actor ->
        table.outboxes.withdraw(() -> Chosen.of(actor, id, waiting).messages)).compose(stopped ->
        table.withActor(name, 0, actor -> inTurn(actor, () -> {
          Chosen chosen = Chosen.of(actor, id, waiting);
          List<MessageSent> messages = stopped.stream().map(message -> actor.data().message(message.number))
              .filter(Objects::nonNull).toList();
          new Settlement(actor, null, null)
              .discard(chosen.failed, messages, chosen.reminders.stream().map(Retry::due).toList());
          chosen.endPauses(actor.cell);
          return chosen.failed.size() + messages.size() + chosen.reminders.size();
        })).andThen(done -> table.outboxes.endWithdrawal(stopped, done.succeeded())));
  }

  /** @param change throws only before it has committed anything */
  private Future<Integer> inTurn(LoadedActor actor, Supplier<Integer> change) {
    RunningOperation running = actor.object().awaited();
    if (running != null && running.ageMs() >= StallWatch.NOTABLE_MS) {
      throw new Unavailable("'" + actor.name() + "' runs " + running.label() + ", and changes nothing else meanwhile; "
          + "try again later, or end that with 'holdfast abort'");
    }
    Promise<Integer> count = Promise.promise();
    return actor.runtime.inKeptTurn(() -> {
      try {
        String refusal = table.journal.refusal(true);
        if (refusal != null) {
          throw new Unavailable("'" + actor.name() + "' was not changed: " + refusal);
        }
        count.complete(change.get());
      } catch (HoldfastException refused) {
        count.fail(refused);
      }
    }).compose(kept -> count.future().isComplete() ? count.future() : Future.failedFuture(actor.runtime.whyEnded()));
  }

  /**
   * Spares an operation that has just begun: the one that was meant has finished then, or this call is a repeat.
   *
   * @return the operation; empty if none has run for a second
   */
  public Future<Optional<String>> abort(String name) {
    RunningOperation blocked = table.blocked(name);
    if (blocked != null) {
      return Future.succeededFuture(blocked.abortBlocked() ? Optional.of(blocked.call.operation()) : Optional.empty());
    }
    return table.withActor(name, Optional.empty(), actor -> {
      RunningOperation running = actor.object().awaited();
      boolean hasEnded = running != null && running.ageMs() >= StallWatch.NOTABLE_MS && running.abort();
      return Future.succeededFuture(hasEnded ? Optional.of(running.call.operation()) : Optional.empty());
    });
  }
}
