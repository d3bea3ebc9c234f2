package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorCode;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.StoredValues;
import io.holdfast.actor.state.StateCalls.EntryMend;
import io.holdfast.actor.state.StateCalls.StateMend;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.fields.NamedClasses;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.forms.Decoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.ExactJson;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the facts for one {@link StateCalls#MEND} or {@link StateCalls#MEND_ENTRY}, in a turn of the actor. The class
 * gets only the edited value, so a stored one that does not fit it can be repaired.
 */
@ApiStatus.Internal
public final class StateMending {
  public static final int MOST_CHANGES = 100;
  /** Among the changes, it says that the given state is only what a reader of another version has seen. */
  private static final Value AS_SEEN = DictValue.of("as_seen", true);

  private final ActorSite home;
  private final Call call;
  private final ActorData data;
  private final ActorCode code; // null if no class is deployed
  private final long number; // of the present state
  private final ClassSchema schema; // null unless a class describes its states
  private final Decoder input;
  private final Map<StatePath, Value> added = new LinkedHashMap<>(); // which the class may ignore

  StateMending(ActorSite home, Call call, ActorCode code, long number) {
    this.code = code;
    this.number = number;
    this.home = home;
    this.call = call;
    data = home.data();
    schema = home.actorClass() == null ? null : home.actorClass().stateSchema().orElse(null);
    input = Decoder.ofPerson(new ExactJson(), schema);
  }

  /** Gives no facts if the actor stays as it is. Completes on any thread. */
  Future<List<ActorFact>> facts() {
    return call.operation().equals(StateCalls.MEND) ? ofState(StateCalls.argument(call, StateMend.class))
        : ofEntry(StateCalls.argument(call, EntryMend.class));
  }

  /** Stored fields name their classes, and nothing that comes from the network may be loaded by name. */
  private void requireNoNewClass(Value mended) {
    if (schema == null || schema.isOfFields()) {
      if (!NamedClasses.in(data.state().state()).containsAll(NamedClasses.in(mended))) {
        throw new BadArguments("an edit cannot add a Java class to a state, because the host would run its code. "
            + "Name only classes that the state has, or make the change with a method of the object");
      }
    }
  }

  private Future<List<ActorFact>> ofState(StateMend asked) {
    if (asked.delete() == (asked.state().isPresent() || !asked.changes().isEmpty() || asked.version().isPresent())) {
      throw new BadArguments("to mend a state, give 'changes' or a whole 'state'; to delete it, give only 'delete'");
    }
    requireCurrent(asked.number(), asked.changes());
    if (asked.delete()) {
      return Future.succeededFuture(List.of(new Deleted()));
    }
    if (asked.state().isPresent() && asked.version().isPresent() && asked.changes().contains(AS_SEEN)) {
      return asSeen(new StateSet(asked.version().get(), asked.state().get()),
          asked.changes().stream().filter(each -> !each.equals(AS_SEEN)).toList());
    }
    if (schema != null && schema.isOfFields()) { // the class would keep a misspelled field, and reset the right one
      asked.state().stream().flatMap(whole -> whole.entries().keySet().stream())
          .filter(name -> !data.state().state().entries().containsKey(name) && !ValueParts.text(name).startsWith("@")
              && schema.state().fields().get(name) == null).findFirst().ifPresent(unknown -> {
                throw StatePath.of(Value.list(unknown)).unknown(schema.state().fields().names(), "");
              });
    }
    long version = versionOf("state", data.state().version(), asked.version(), asked.state().isPresent());
    StateSet mended = requireStorable(home, new StateSet(version, edited(asked.state().orElse(data.state().state()),
        asked.changes(), version, ClassSchema::state)));
    requireNoNewClass(mended.state());
    SortedParts sorted = data.sorted().movedTo(data.state().state(), mended.state());
    return checked("state", mended.state(), state -> new StoredValues(new StateSet(version, (DictValue) state), sorted,
        Map.of()), values -> values.state().state())
        .map(values -> StateEdit.factsOfState(home, values));
  }

  private Future<List<ActorFact>> asSeen(StateSet seen, List<Value> changes) {
    if (schema == null && !seen.state().equals(data.state().state())) {
      throw new Unavailable(refused(home, home.classes().missing(ActorNames.type(home.name()))));
    }
    StateSet edited = new StateSet(seen.version(), edited(seen.state(), changes, seen.version(), ClassSchema::state));
    requireNoNewClass(Value.list(seen.state(), edited.state()));
    added.clear();
    // Without a downgrade, the reader has seen the stored state, which the upgrade may not take.
    boolean isAsStored = seen.state().equals(data.state().state())
        && seen.state().entries().keySet().containsAll(edited.state().entries().keySet());
    return edited.equals(seen) ? Future.succeededFuture(List.of()) : converted(seen).compose(before ->
        converted(edited).compose(after -> converted(seen).compose(again -> converted(data.state()).map(stored -> {
          if (before.equals(after)) {
            throw new BadArguments(refused(home, "its upgrade would ignore the edit; mend it in version "
                + stored.version()));
          }
          Value merged = EditMerge.of(stored.state(), before.state(), again.state(), after.state());
          return new StateMend(number, List.of(), Optional.of((DictValue) merged), Optional.of(stored.version()),
              false);
        }))), why -> isAsStored && why instanceof BadArguments
            ? Future.succeededFuture(new StateMend(number, changes, Optional.empty(), Optional.empty(), false))
            : Future.failedFuture(why)).compose(this::ofState);
  }

  private Future<StateSet> converted(StateSet state) {
    return checked("state", new StoredValues(requireStorable(home, state), SortedParts.NONE, Map.of()))
        .map(StoredValues::state);
  }

  private Future<List<ActorFact>> ofEntry(EntryMend asked) {
    if (asked.delete() == (asked.value().isPresent() || !asked.changes().isEmpty() || asked.version().isPresent())) {
      throw new BadArguments("to edit an entry, give 'changes' or a whole 'value'; to remove it, give only 'delete'");
    }
    requireCurrent(asked.number(), asked.changes());
    EntriesCounted counted = data.entries().get(asked.name());
    if (counted == null) {
      throw noSuchEntry(asked);
    }
    byte[] key = EntryPages.key(asked.key(), home.name(), counted, false);
    return StateEdit.onLoop(home, home.entries().find(new Space(home.incarnation(), counted.space()), List.of(key),
        (same, stored) -> stored)).compose(found -> {
          if (found.get(0) == null) {
            throw noSuchEntry(asked);
          } else if (asked.delete()) {
            return withEntry(List.of(), asked.name(), new StoredEntry(EntryBytes.keyOf(key), counted.version(), null));
          }
          StoredEntry mended = edited(EntryBytes.shown(Map.entry(key, found.get(0))), asked);
          Function<StoredValues, StoredEntry> its = all -> all.entries().getOrDefault(asked.name(), List.of(mended))
              .get(0);
          return checked("entry", mended.value(), value -> new StoredValues(data.state(), data.sorted(),
              Map.of(asked.name(), List.of(new StoredEntry(mended.key(), mended.version(), value)))),
              its.andThen(StoredEntry::value)).compose(values -> withEntry(
                  values.state().version() == data.state().version() ? List.of() : StateEdit.factsOfState(home, values),
                  asked.name(), its.apply(values)));
        });
  }

  private NoSuchObject noSuchEntry(EntryMend asked) {
    return new NoSuchObject("'" + home.name() + "' has no entry " + HoldfastException.shortened(asked.key().toString())
        + " in '" + HoldfastException.shortened(asked.name()) + "'; check the name and the key");
  }

  /** Adds the facts that store the entry, or that remove it if its value is null. */
  private Future<List<ActorFact>> withEntry(List<ActorFact> ofState, String name, StoredEntry entry) {
    EntryEffects entries = new EntryEffects(home, null, entry.version(), false);
    entries.write(name, entry.key(), entry.value());
    return StateEdit.onLoop(home, entries.settle())
        .map(settled -> Stream.concat(ofState.stream(), entries.facts().stream()).toList());
  }

  /** Has the class convert a mended value. Refuses an added component that makes no difference to it. */
  private Future<StoredValues> checked(String what, Value mended, Function<Value, StoredValues> whole,
      Function<StoredValues, Value> part) {
    Future<StoredValues> result = checked(what, whole.apply(mended));
    for (StatePath path : added.keySet()) {
      result = result.compose(values -> path.in((DictValue) mended) == null
          || part.apply(values) instanceof DictValue now && added.get(path).equals(path.in(now))
          ? Future.succeededFuture(values)
          : checked(what, whole.apply(path.with((DictValue) mended, null, Type.ANYTHING))).transform(without ->
              without.failed() || !part.apply(without.result()).equals(part.apply(values))
              ? Future.succeededFuture(values) : Future.failedFuture(ignored(what, path))));
    }
    return result;
  }

  private BadArguments ignored(String what, StatePath path) {
    return new BadArguments(refused(home, "its class would ignore '" + path + "'; " + (schema.isOfFields()
        ? "set the whole field that it is in, or use the path that 'holdfast state' shows"
        : "check the name. If the " + what + " has an earlier version than its class, edit it in its stored form, or "
            + "first run 'holdfast migrate " + home.actorClass().name() + "/'")));
  }

  private Future<StoredValues> checked(String what, StoredValues mended) {
    return schema == null ? Future.succeededFuture(mended)
        : StateEdit.onLoop(home, code.convert(mended, 0, call.deadlineMs())).recover(why -> Future.failedFuture(
            why instanceof Failed ? input.explained(new BadArguments(refused(home, "the mended " + what + " does not "
                + "fit its class. " + why.getMessage().replace("the kept state", "a state")))) : why));
  }

  private void requireCurrent(long seen, List<Value> changes) {
    if (changes.size() > MOST_CHANGES) {
      throw new TooLarge("one call makes at most " + MOST_CHANGES + " changes, not " + changes.size()
          + "; give the whole value");
    } else if (data.state() == null) {
      throw new NoSuchObject("'" + home.name() + "' has no state, and mending makes none; check the key, or call an "
          + "operation of the actor");
    } else if (seen != number) {
      throw new StaleToken(refused(home, "its state has changed since it had the number " + seen
          + "; read it again, and decide anew"));
    }
  }

  private static String refused(ActorSite home, String why) {
    return "'" + home.name() + "' was not changed: " + why;
  }

  private long versionOf(String what, long stored, Optional<Long> given, boolean isReplaced) {
    if (isReplaced && given.isEmpty() && schema != null && schema.version() != stored) {
      throw new BadArguments(refused(home, "its " + what + " has version " + stored + ", and its class version "
          + schema.version() + "; say which version the new " + what + " has, or change single components"));
    }
    return given.orElse(stored);
  }

  private StoredEntry edited(StoredEntry stored, EntryMend asked) {
    long version = versionOf("entry", stored.version(), asked.version(), asked.value().isPresent());
    Value value = asked.value().orElse(stored.value());
    if (version < 1) {
      throw new BadArguments(refused(home, "an entry has a version of 1 or more"));
    } else if (value instanceof DictValue record) {
      value = edited(record, asked.changes(), version, each -> each.entries().get(asked.name()));
    } else if (!asked.changes().isEmpty()) {
      throw new BadArguments(refused(home, "the entry has no components; replace its whole value"));
    }
    EntryBytes.storable(version, value, () -> "the mended entry"); // before it travels to a worker
    return new StoredEntry(stored.key(), version, value);
  }

  /** Applies the changes to a value that has this version, and this place in a schema. */
  private DictValue edited(DictValue before, List<Value> changes, long version, Function<ClassSchema, Type> place) {
    Type described = schema != null && schema.version() == version ? place.apply(schema) : null;
    boolean isDescribed = described != null;
    Type components = isDescribed ? described : Type.ANYTHING;
    DictValue state = before;
    for (Value change : changes) {
      String written = change instanceof StringValue text && text.value().contains("=") ? text.value() : null;
      List<Value> parts = written == null ? StatePath.items(change)
          : List.of(Value.of(written.substring(0, written.indexOf('=')).strip()));
      if (parts == null || parts.isEmpty() || parts.size() > 2) {
        throw new BadArguments(HoldfastException.shortened(change.toString()) + " is not a change; write a component, "
            + "= and a value, as in status=CANCELLED");
      }
      StatePath path = StatePath.of(parts.get(0)).throughWrappers(state, components);
      Value value = parts.size() == 2 ? parts.get(1) : written == null ? null
          : typed(written.substring(written.indexOf('=') + 1).strip(), path, state,
              isDescribed ? described : remembered(version, place));
      if (value != null && path.in(state, components).value() == null) {
        path.requireIn(components, "");
        if (isDescribed) { // it may be stored under a former name
          state = path.prepared(state, described, ReadPolicy.among(home.knownSchemas(), place));
        }
        // In stored fields, the path may end at a reference or a wrapper, which has no place for the value.
        if (isDescribed ? path.isUndeclaredIn(state, described) || schema.isOfFields()
            : schema != null && version < schema.version()) {
          added.put(path, value);
        }
      }
      state = path.with(state, value, components);
    }
    return state;
  }

  /** What the latest class of this earlier version has said about the place; null if none is known. */
  private Type remembered(long version, Function<ClassSchema, Type> place) {
    return schema == null ? null : home.knownSchemas().stream().filter(each -> each.version() == version)
        .reduce((earlier, later) -> later).map(place).orElse(null);
  }

  /** Reads the word of a change. If no class describes the state, text stays text. */
  private Value typed(String word, StatePath path, DictValue state, Type described) {
    StatePath.StatePart part = path.in(state, described == null ? Type.ANYTHING : described);
    String further = described == null || Decoder.isJson(word, Type.ANYTHING) ? null
        : StateCondition.furtherIn(word, name -> described.fields().find(name) != null);
    if (further != null) {
      throw new BadArguments(refused(home, "the value of '" + path + "' has a further change of '" + further + "'. "
          + "Give each change by itself, as in --set A --set B. If it is text, put it in double quotes"));
    }
    boolean staysText = (described == null || path.findIn(described) == null) && part.value() instanceof StringValue
        && !Decoder.isJson(word, Type.ANYTHING);
    return input.word(word, staysText ? ScalarKind.typeOf(part.value()) : part.type(), part.value(),
        path.toString(), input::untyped);
  }

  public static StateSet requireStorable(ActorSite home, StateSet state) {
    if (state.version() < 1 || !state.state().entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
      throw new BadArguments(refused(home, "a state has a version of 1 or more, and names as keys"));
    }
    int bytes;
    try { // nested as deep as in the task of a worker
      bytes = ValueJson.toBytes(Value.list(Value.list(Value.list(state.state())))).length;
    } catch (MalformedValue e) {
      throw new BadArguments(refused(home, "the state would be " + e.getMessage()));
    }
    if (bytes > StateModel.MOST_BYTES + "[[[]]]".length()) {
      throw new TooLarge(refused(home, "the state would have " + bytes + " bytes as JSON, and the limit is "
          + StateModel.MOST_BYTES));
    }
    return state;
  }
}
