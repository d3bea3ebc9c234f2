package io.holdfast.actor.run;

import io.holdfast.actor.code.Refusal;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.Continuation;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.MessageBodies;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.StoredCall;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * One page of the calls that the actors of one table have stored for some types. Any actor may have sent such a call,
 * so it goes through all names in their order. It loads no actor, and keeps nothing between pages.
 */
@ApiStatus.Internal
public final class StoredCallSearch {
  /** A page ends after so many actors, whether or not they have calls. */
  private static final int MOST_ACTORS = 2_048;
  /** A page ends with the call that makes it so heavy. */
  private static final long HEAVIEST = 1 << 20;
  private static final long MOST_READ_BYTES = 8 << 20;
  private static final String REMINDER = "reminder:";

  /** @param after the {@link FailedMessage#position} behind which the page begins */
  public record CallQuery(Set<String> types, String after, int limit) {
  }

  /** A message, a failed message or a reminder. Its {@code expected} is null unless it has that fact. */
  private record Candidate(String actor, long incarnation, String id, ActorFact fact, OutcomeExpected expected) {
    String position() {
      return FailedMessage.position(actor, id);
    }
  }

  private final ActorTable table;
  private final CallQuery query;
  private final String firstActor;
  private final NavigableMap<String, Candidate> earliest = new TreeMap<>(); // guarded by this; one beyond the limit
  private final Map<String, Captured> packed = new ConcurrentHashMap<>();
  private final Set<String> inHeap = new HashSet<>();
  private String end; // the position at which the actors of this page end; null if no others follow

  private StoredCallSearch(ActorTable table, CallQuery query) {
    this.table = table;
    this.query = query;
    firstActor = query.after.split("\0", 2)[0];
  }

  /** Completes on any thread. The {@code next} of the page is a position. */
  public static Future<StoredCallPage> page(ActorTable table, CallQuery query) {
    return StateScan.guarded(table, () -> new StoredCallSearch(table, query).run());
  }

  private Future<StoredCallPage> run() {
    List<Made> actors = new ArrayList<>();
    return table.from(firstActor, true, MOST_ACTORS).compose(names -> {
      for (int i = 0; i < MOST_ACTORS && names.hasNext(); i++) {
        Optional.ofNullable(names.next().getValue()).ifPresent(actors::add);
      }
      end = names.hasNext() ? FailedMessage.position(names.next().getKey(), "") : null;
      return lookInHeap(actors);
    }).compose(looked -> StateScan.offLoop(table, () -> {
      readPacked(actors);
      StoredCallPage page = shown();
      return table.confirmRead().map(page);
    }));
  }

  /** The heap comes first, because an actor leaves it only when the file has it. */
  private Future<?> lookInHeap(List<Made> actors) {
    Map<ActorShard, List<ActorCell>> byShard = new LinkedHashMap<>();
    actors.stream().map(actor -> table.cell(actor.object())).filter(Objects::nonNull).forEach(cell -> {
      inHeap.add(cell.name);
      byShard.computeIfAbsent(cell.shard, shard -> new ArrayList<>()).add(cell);
    });
    return Future.all(byShard.entrySet().stream().map(cells -> ActorTable.on(cells.getKey(), () -> {
      table.requireOpen();
      List<Future<?>> durable = new ArrayList<>();
      for (ActorCell cell : cells.getValue()) {
        if (cell.loaded != null) {
          collect(cell.name, cell.incarnation, cell.loaded.data());
          durable.add(cell.loaded.runtime.lastKept());
        } else if (cell.idle() != null && !cell.isRemoved) {
          packed.put(cell.name, cell.idle());
        }
      }
      return Future.all(durable);
    }).compose(durable -> durable)).toList());
  }

  /** Blocks. */
  private void readPacked(List<Made> actors) {
    long bytes = 0;
    for (Made actor : actors) {
      String name = actor.object();
      if (bytes > MOST_READ_BYTES || isFullBefore(name)) {
        end = FailedMessage.position(name, "");
        return;
      }
      Captured state = inHeap.contains(name) ? packed.get(name) : table.file.facts(name, actor.incarnation());
      if (state != null && state.facts() != null) { // a broken actor has none, and makes no call
        bytes += IdleActor.weigh(state);
        collect(name, state.made().incarnation(), StoredActor.withoutState(state));
      }
    }
  }

  private void collect(String actor, long incarnation, ActorData data) {
    if (isFullBefore(actor)) {
      return;
    }
    BiFunction<Long, ActorFact, Candidate> numbered = (number, fact) ->
        new Candidate(actor, incarnation, number.toString(), fact, data.outcomes().of(number));
    for (ActorPart part : ActorPart.values()) {
      Runnable search = switch (part) {
        case STATE, ENTRIES -> () -> { }; // a preflight reads them in pages of their own
        case REMINDERS -> () -> take(data.reminders().values(),
            set -> new Candidate(actor, incarnation, REMINDER + set.name(), set, null));
        case MESSAGES -> () -> take(data.outbox(), sent -> numbered.apply(sent.number(), sent));
        case TASKS -> () -> { }; // the outbox has them
        case FAILED_MESSAGES -> () -> take(data.failed(), failed -> numbered.apply(failed.number(), failed));
        case ANSWERS -> () -> { }; // a repeat runs no code of the class
      };
      search.run();
    }
  }

  /** @param facts in the order of their positions */
  private <F> void take(Collection<F> facts, Function<F, Candidate> asCandidate) {
    if (facts.isEmpty()) {
      return;
    }
    List<F> all = new ArrayList<>(facts);
    int low = 0; // a binary search, because each page of a long outbox begins here, on the event loop
    for (int high = all.size(); low < high;) {
      int middle = (low + high) >>> 1;
      if (asCandidate.apply(all.get(middle)).position().compareTo(query.after) > 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    all.subList(low, Math.min(all.size(), low + query.limit + 1)).forEach(fact -> keep(asCandidate.apply(fact)));
  }

  private synchronized void keep(Candidate candidate) {
    earliest.put(candidate.position(), candidate);
    if (earliest.size() > query.limit + 1) {
      earliest.pollLastEntry();
    }
  }

  private synchronized boolean isFullBefore(String actor) {
    return earliest.size() > query.limit && earliest.lastKey().compareTo(actor) < 0;
  }

  private synchronized StoredCallPage shown() {
    List<StoredCall> calls = new ArrayList<>();
    long weight = 0;
    int count = 0;
    for (Candidate candidate : (end == null ? earliest : earliest.headMap(end)).values()) {
      for (StoredCall call : wantedOf(candidate)) {
        calls.add(call);
        weight += Weight.of(call.call().args(), HEAVIEST);
      }
      if (++count == query.limit || weight >= HEAVIEST) {
        return new StoredCallPage(calls, Optional.of(candidate.position()));
      }
    }
    return new StoredCallPage(calls, Optional.ofNullable(end));
  }

  private List<StoredCall> wantedOf(Candidate one) {
    ActorFact whole = MessageBodies.readNow(table.file.entries(), one.incarnation, one.fact);
    if (whole == null) {
      return List.of();
    }
    ObjectCall call = whole instanceof ReminderSet set ? new ObjectCall(one.actor, set.op(), set.args())
        : whole instanceof MessageFailed failed ? failed.call() : ((MessageSent) whole).call();
    OutcomeExpected expected = one.expected;
    boolean isOwn = query.types.contains(ActorNames.type(one.actor));
    boolean isTask = expected != null && expected.task().isPresent();
    boolean isOutcome = expected != null && expected.isOutcome();
    boolean isDropped = expected != null && expected.dropped();
    boolean isReminder = one.fact instanceof ReminderSet
        || one.fact instanceof MessageFailed failed && failed.reminder().isPresent();
    boolean isRead = query.types.contains(StoredCall.readerOf(call.object()));
    List<StoredCall> calls = new ArrayList<>();
    if (isTask ? isOwn || isRead
        : isRead && call.object().contains("/") && !call.op().equals(Refusal.NOTICE) && !(isOutcome && isDropped)) {
      calls.add(shown(one, isTask ? "task" : isOutcome ? "outcome" : isReminder ? "reminder" : "message", call,
          Value.none(), null));
    }
    if (isOwn && expected != null && !isDropped) {
      BiConsumer<Continuation, ObjectCall> add = (next, source) ->
          calls.add(shown(one, "continuation", next.call(one.actor, Value.none()), next.slot(), source));
      expected.then().ifPresent(next -> add.accept(next, new ObjectCall(call.object(), call.op(), Value.none())));
      expected.orElse().ifPresent(next -> add.accept(next, null));
    }
    return calls;
  }

  private static StoredCall shown(Candidate one, String kind, ObjectCall call, Value slot, ObjectCall source) {
    return new StoredCall(one.actor, one.id, kind, one.fact instanceof MessageFailed,
        ParameterNames.strip(call), Optional.ofNullable(ParameterNames.of(Arguments.of(call.args())))
            .map(names -> names.stream().map(name -> JavaValues.toJava(name, String.class)).toList()),
        Optional.of(slot).filter(at -> at != Value.none()), Optional.ofNullable(source));
  }
}
