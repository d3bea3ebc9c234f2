package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.state.StateCalls.Revert;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the facts for one {@link StateCalls#REVERT}, in a turn of the actor: it gets a whole state, and some of its
 * entries are put or removed. As for an edit, the class checks and converts the values, and none of its operations
 * runs. Unlike an edit, this also brings back an actor that was deleted.
 */
@ApiStatus.Internal
public final class ActorRevert {
  /** A class in Java converts entries on the event loop, so other calls get their turn after so many. */
  private static final int CONVERTED_AT_ONCE = 512;

  private final ActorSite home;
  private final Call call;
  private final ActorCode code;
  private final Revert asked;
  private final Map<String, List<StoredEntry>> converted = new HashMap<>();

  private ActorRevert(ActorSite home, Call call, ActorCode code) {
    this.home = home;
    this.call = call;
    this.code = code;
    asked = StateCalls.argument(call, Revert.class);
  }

  /**
   * Works out the edit that the call asks for. Completes on any thread.
   *
   * @param code null if no class is deployed
   * @param number of the present state
   * @param sum see {@code StateNumbers.sum}; each fact of the edit adds one to it
   */
  public static Future<StateEdit> of(Call call, ActorSite home, ActorCode code, long number, long sum) {
    return Future.succeededFuture().compose(now -> new ActorRevert(home, call, code).facts(number))
        .map(facts -> new StateEdit(facts, Value.of(facts.isEmpty() ? number
            : facts.get(0) instanceof Deleted ? 0 : sum + facts.size())));
  }

  private Future<List<ActorFact>> facts(long number) {
    if (asked.number() != number) {
      throw new StaleToken(refused("it has changed since its state had the number " + asked.number()
          + "; look at its history, and decide anew"));
    } else if (asked.state().isEmpty()) {
      if (!asked.entries().isEmpty()) {
        throw new BadArguments(refused("an actor without a state has no entries; give a 'state', or no 'entries'"));
      }
      return Future.succeededFuture(home.data().state() == null ? List.of() : List.of(new Deleted()));
    } else if (code == null) {
      throw new Unavailable(refused(home.classes().missing(ActorNames.type(home.name()))));
    }
    StoredValues given = stateOf(asked.state().get());
    return convert(given).compose(state -> convertEntries(given, pages()).compose(all -> store(state)));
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
          converted.get(name).addAll(values.entries().get(name));
          return convertEntries(state, pages);
        });
  }

  private Future<StoredValues> convert(StoredValues values) {
    return StateEdit.onLoop(home, code.convert(values, 0, call.deadlineMs())).recover(why -> Future.failedFuture(
        why instanceof Failed ? new BadArguments(refused("what it had does not fit its present class. "
            + why.getMessage().replace("the kept state", "a state"))) : why));
  }

  private Future<List<ActorFact>> store(StoredValues values) {
    List<ActorFact> facts = home.data().state() != null ? StateEdit.factsOfState(home, values)
        : new ArrayList<>(List.of(values.state().with(values.sorted(), home.journal().protocol())));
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
