package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.Effects;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.state.StateCalls.Revert;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.StateNumbers;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ActorUndo.FieldUndo;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastTurn.PastReminder;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the facts for one turn of a revert. As for an edit, the class checks and converts the values, and none of its
 * operations runs. Unlike an edit, this also brings back an actor that was deleted.
 */
@ApiStatus.Internal
public final class ActorRevert {
  /** A class in Java converts entries on the event loop, so other calls get their turn after so many. */
  private static final int CONVERTED_AT_ONCE = 512;

  private final ActorSite home;
  private final Call call;
  private final ActorCode code;
  private final ActorUndo asked;
  private final Function<Map<String, KeyStatus>, Future<List<ActorFact>>> marks;
  private final long number;
  private final long sum;
  private final long position;
  private final Map<String, List<StoredEntry>> converted = new HashMap<>();

  /**
   * Takes a call of {@link StateCalls#REVERT} or {@link StateCalls#UNDO}.
   *
   * @param code null if no class is deployed
   * @param marks gives the facts for keys, on any thread
   */
  public ActorRevert(ActorSite home, Call call, ActorCode code, ObjectRuntime runtime,
      Function<Map<String, KeyStatus>, Future<List<ActorFact>>> marks) {
    this.home = home;
    this.call = call;
    this.code = code;
    this.marks = marks;
    asked = call.operation().equals(StateCalls.UNDO) ? StateCalls.argument(call, ActorUndo.class)
        : undoOf(StateCalls.argument(call, Revert.class));
    number = StateNumbers.number(runtime, home.data());
    sum = StateNumbers.sum(runtime, home.data());
    position = runtime.factNumber() == 0 ? 0 : sum;
  }

  /** Its deletion ends the reminders, too. */
  private ActorUndo undoOf(Revert revert) {
    boolean deletes = revert.state().isEmpty();
    return new ActorUndo(revert.number(), Optional.empty(), deletes, revert.state(), List.of(), revert.entries(),
        home.data().reminders().values().stream().filter(any -> deletes && home.data().state() != null)
            .map(each -> new ReminderChange(each.name(), Optional.of(each.toPast()), Optional.empty())).toList(),
        Map.of(), List.of());
  }

  /** Works out the edit, whose result is the new number of the state. Completes on any thread. */
  public Future<StateEdit> edit() {
    if (asked.keys().size() > ActorUndo.MOST_KEYS || asked.fields().size() > StateMending.MOST_CHANGES) {
      throw new TooLarge(refused("one turn takes at most " + ActorUndo.MOST_KEYS + " keys and "
          + StateMending.MOST_CHANGES + " fields; divide the revert"));
    } else if (asked.number() != number && (asked.fields().isEmpty() || !asked.entries().isEmpty())
        || asked.position().orElse(position) != position) {
      throw stale();
    }
    List<ActorFact> effects = effects();
    return data().compose(data -> (asked.keys().isEmpty() ? Future.succeededFuture(List.<ActorFact>of())
        : StateEdit.onLoop(home, marks.apply(asked.keys()))).map(keys -> {
          List<ActorFact> facts = Stream.of(data, effects, keys).flatMap(List::stream).toList();
          return new StateEdit(facts, Value.of(asked.deletes() ? 0 : data.isEmpty() ? number
              : sum + facts.size() + asked.outcomes().size())); // each fact and each message adds one to the sum
        }));
  }

  private StaleToken stale() {
    return new StaleToken(refused("it has changed since its state had the number " + asked.number()
        + "; look at its history, and decide anew"));
  }

  /** The facts for the deletion, the reminders and the outcomes. */
  private List<ActorFact> effects() {
    Effects effects = new Effects(home);
    Map<String, ReminderSet> present = home.data().reminders();
    if (asked.deletes() && home.data().state() != null) {
      effects.delete();
      present.forEach((name, staying) -> remind(effects, name, staying.toPast()));
    }
    for (ReminderChange change : asked.reminders()) {
      if (!change.before().map(PastReminder::atMs)
          .equals(Optional.ofNullable(present.get(change.name())).map(ReminderSet::atMs))) {
        throw stale();
      }
      change.after().ifPresentOrElse(wanted -> remind(effects, change.name(), wanted),
          () -> effects.cancelReminder(change.name()));
    }
    asked.outcomes().forEach(outcome -> effects.send(ownCall(outcome.op(), outcome.args()), true));
    if (!effects.hasRoomInOutbox(new ActorData.Load(home.data().outbox().size(), home.data().outboxBytes()), 1)) {
      throw new Unavailable(refused("its outbox is full; try again when 'holdfast failed' shows fewer messages"));
    }
    return effects.facts();
  }

  private void remind(Effects effects, String name, PastReminder wanted) {
    if (wanted.everyMs() == 0) {
      effects.remind(name, wanted.atMs(), 0, ownCall(wanted.op(), wanted.args()));
    } else {
      effects.remindEvery(name, wanted.atMs(), wanted.everyMs(), ownCall(wanted.op(), wanted.args()));
    }
  }

  /** The permission to revert must not reach the operations that the host gives every actor. */
  private ObjectCall ownCall(String operation, Value arguments) {
    if (operation.startsWith("$")
        || ObjectOperations.MODEL.find(operation) != null && !CommonNames.isShared(operation)) {
      throw new BadArguments(refused("'" + HoldfastException.shortened(operation) + "' is no operation of its class; "
          + "pass reminders and outcomes as actor_turns gave them"));
    }
    Arguments.of(arguments);
    return new ObjectCall(home.name(), operation, arguments);
  }

  /** The facts for the state and the entries. */
  private Future<List<ActorFact>> data() {
    if (asked.state().isEmpty() && asked.fields().isEmpty() && asked.entries().isEmpty()) {
      return Future.succeededFuture(List.of());
    } else if (asked.deletes()) {
      throw new BadArguments(refused("an actor without a state has no entries; give a 'state', or no 'entries'"));
    } else if (code == null) {
      throw new Unavailable(refused(home.classes().missing(ActorNames.type(home.name()))));
    }
    return (asked.state().isPresent() ? Future.succeededFuture(stateOf(asked.state().get())) : withFields()).compose(
        given -> convert(given).compose(state -> convertEntries(given, pages()).compose(all -> store(state))));
  }

  /** The class gets a state of its own version only after the repair, so that may be one that does not fit it. */
  private Future<StoredValues> withFields() {
    StoredValues present = new StoredValues(home.data().state(), home.data().sorted(), Map.of());
    if (present.state() == null) {
      throw stale();
    } else if (asked.fields().isEmpty()) {
      return Future.succeededFuture(present);
    }
    return (present.state().version() == asked.fields().get(0).version() ? Future.succeededFuture(present)
        : convert(present)).map(this::withFields);
  }

  private StoredValues withFields(StoredValues present) {
    long version = present.state().version();
    ClassSchema schema = home.actorClass().stateSchema().filter(running -> running.version() == version
        && asked.fields().stream().allMatch(each -> each.version() == version)).orElseThrow(() -> new BadArguments(
            refused("its class stores another version than the fields have; let the deployment or the rollback end, "
                + "and repeat the revert")));
    DictValue state = present.state().state();
    DictValue seen = ChosenField.completed(state, schema, home.knownSchemas());
    for (FieldUndo each : asked.fields()) {
      ChosenField field = new ChosenField(each.path(), schema, home.knownSchemas());
      if (asked.number() != number && !field.in(seen).equals(each.seen())) {
        throw stale();
      }
      state = field.with(state, each.wanted());
    }
    return new StoredValues(StateMending.requireStorable(home, new StateSet(version, state)),
        present.sorted().movedTo(present.state().state(), state), Map.of());
  }

  private String refused(String why) {
    return "'" + home.name() + "' was not changed: " + why;
  }

  private StoredValues stateOf(PastValue past) {
    List<List<Integer>> places = past.sorted().orElse(List.of(List.of(), List.of()));
    if (!(past.value() instanceof DictValue components)) {
      throw new BadArguments(refused("the value of a state is a dict of its components"));
    }
    StateSet state = StateMending.requireStorable(home, new StateSet(past.version(), components));
    try {
      return new StoredValues(state, new SortedParts(places.get(0), places.get(1)).movedTo(components, components),
          Map.of());
    } catch (RuntimeException misplaced) {
      throw new BadArguments(refused("'sorted' does not belong to this state; pass it as actor_history gave it"));
    }
  }

  private Deque<Map<String, List<StoredEntry>>> pages() {
    Deque<Map<String, List<StoredEntry>>> pages = new ArrayDeque<>();
    for (ChangedEntries some : asked.entries()) {
      if (converted.put(some.name(), new ArrayList<>()) != null) {
        throw new BadArguments(refused("'entries' has the name '" + HoldfastException.shortened(some.name())
            + "' twice; join the two"));
      }
      for (StoredEntry entry : some.put()) { // before it travels to a worker
        EntryBytes.key(entry.key());
        EntryBytes.storable(entry.version(), entry.value(), () -> "an entry of '" + home.name() + "'");
      }
      for (int from = 0; from < some.put().size(); from += CONVERTED_AT_ONCE) {
        pages.add(Map.of(some.name(), some.put().subList(from, Math.min(some.put().size(), from + CONVERTED_AT_ONCE))));
      }
    }
    return pages;
  }

  private Future<Void> convertEntries(StoredValues state, Deque<Map<String, List<StoredEntry>>> pages) {
    Map<String, List<StoredEntry>> page = pages.poll();
    if (page == null) {
      return Future.succeededFuture();
    }
    return Future.<Void>future(later -> home.run(later::complete))
        .compose(now -> convert(new StoredValues(state.state(), state.sorted(), page))).compose(values -> {
          String name = page.keySet().iterator().next();
          if (!values.entries().containsKey(name)) {
            throw new BadArguments(refused("its class does not declare the entries '"
                + HoldfastException.shortened(name) + "'; deploy a class that does"));
          }
          page.get(name).forEach(entry -> requireUpgraded(name, entry.version(), values.state().version()));
          converted.get(name).addAll(values.entries().get(name));
          return convertEntries(state, pages);
        });
  }

  /**
   * Refuses to give an entry a later version without the upgrade that its class once had. Call it after the conversion,
   * because a class in Java tells its entries only when it has an instance.
   */
  private void requireUpgraded(String name, long from, long to) {
    if (from < to && home.actorClass().schema().filter(running -> running.readsAsStored(name)).isPresent()
        && ClassSchema.anyUpgrades(home.knownSchemas(), name, from, to)) {
      throw new BadArguments(refused("one of the entries '" + name + "' has version " + from + ", and the class no "
          + "longer has their upgrade; deploy a class that has one, even if it only returns the value"));
    }
  }

  private Future<StoredValues> convert(StoredValues values) {
    return StateEdit.onLoop(home, code.convert(values, 0, call.deadlineMs())).recover(why -> Future.failedFuture(
        why instanceof Failed ? new BadArguments(refused("what it had does not fit its present class. "
            + why.getMessage().replace("the kept state", "a state"))) : why));
  }

  private Future<List<ActorFact>> store(StoredValues values) {
    List<ActorFact> facts = home.data().state() != null ? StateEdit.factsOfState(home, values)
        : new ArrayList<>(List.of(values.state().with(values.sorted())));
    EntryEffects entries = new EntryEffects(home, null, values.state().version(), false);
    for (ChangedEntries some : asked.entries()) {
      if (some.cleared()) {
        entries.clear(some.name());
      }
      some.removed().forEach(key -> entries.write(some.name(), key, null));
      converted.get(some.name()).forEach(entry -> entries.write(some.name(), entry.key(), entry.value()));
    }
    return StateEdit.onLoop(home, entries.settle()).map(settled -> {
      facts.addAll(entries.facts());
      return facts;
    });
  }
}
