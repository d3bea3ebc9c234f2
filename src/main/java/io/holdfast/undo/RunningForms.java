package io.holdfast.undo;

import io.holdfast.actor.state.ChosenField;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives past states in the form of the class that runs now, so that a field has one name and one unit throughout a
 * history. Blocks.
 */
final class RunningForms {
  private static final int AT_ONCE = 256;

  /** The chosen fields, by their paths. */
  final Map<String, ChosenField> fields = new LinkedHashMap<>();

  private final HostOperations host;
  private final HostRetries retries;
  private final Map<String, List<ClassSchema>> schemas = new HashMap<>(); // by type; the running one is the last
  private final Map<StoredState, Value> converted = new HashMap<>(); // of one page; None if the class cannot

  /** @param isExact false if the class could not convert it, so it is as it was stored */
  record RunningForm(DictValue state, boolean isExact) {
  }

  RunningForms(HostOperations host, HostRetries retries, RevertChoice choice) {
    this.host = host;
    this.retries = retries;
    List<String> types = choice.actors().stream().map(ActorNames::type).distinct().toList();
    for (String part : choice.only().stream().filter(each -> !each.startsWith(RevertChoice.REMINDER)).toList()) {
      ClassSchema running = running(types.get(0));
      if (types.size() > 1) {
        throw new BadArguments("fields and entries belong to one type of actors; revert one type at a time");
      } else if (running == null) {
        throw new Unavailable("no class of " + types.get(0) + " has a schema at this host; check the name, and "
            + "deploy the class");
      }
      ChosenField field = new ChosenField(part, running, schemas.get(types.get(0)));
      if (!running.entries().containsKey(part)) {
        field.require(". --only also takes reminder:NAME" + (running.entries().isEmpty() ? ""
            : ", and the entries " + String.join(", ", running.entries().keySet())));
      }
      if (field.mayExist()) {
        fields.put(part, field);
      }
    }
  }

  /** Null if no class is known. */
  ClassSchema running(String type) {
    List<ClassSchema> all = schemas.computeIfAbsent(type, first -> {
      ActorSchemas said = retries.read(() -> host.actorSchemas(type)).await();
      List<ClassSchema> known = Stream.concat(said.remembered().stream(), said.running().stream())
          .map(ClassSchema::parse).toList();
      return known.isEmpty() || !known.getLast().isOfFields() ? known : known.getLast().stored().stream().toList();
    });
    return all.isEmpty() ? null : all.getLast();
  }

  /** Has the states of a page converted in a few calls. */
  void prepare(List<PastTurn> page) {
    converted.clear();
    if (!fields.isEmpty()) {
      convert(page.stream().map(PastTurn::change).flatMap(change -> Stream.of(change.before(), change.after())
          .flatMap(Optional::stream).map(state -> stored(change.actor(), state))));
    }
  }

  private static StoredState stored(String actor, PastValue state) {
    return new StoredState(actor, "", 0, state.version(), Optional.of((DictValue) state.value()), Optional.empty(),
        Optional.empty());
  }

  private void convert(Stream<StoredState> states) {
    List<StoredState> all = states.filter(each -> each.version() < running(ActorNames.type(each.actor())).version()
        && !converted.containsKey(each)).distinct().toList();
    for (int from = 0; from < all.size(); from += AT_ONCE) {
      List<StoredState> some = all.subList(from, Math.min(all.size(), from + AT_ONCE));
      long version = running(ActorNames.type(some.get(0).actor())).version();
      Iterator<Value> values = retries.read(() -> host.convertStates(some, version)).await().iterator();
      some.forEach(each -> converted.put(each, values.next()));
    }
  }

  RunningForm of(String actor, PastValue past) {
    String type = ActorNames.type(actor);
    ClassSchema running = running(type);
    if (running == null) {
      return new RunningForm((DictValue) past.value(), false);
    }
    convert(Stream.of(stored(actor, past)));
    Value own = past.version() == running.version() ? past.value() : converted.get(stored(actor, past));
    return new RunningForm(ChosenField.completed((DictValue) (own instanceof DictValue ? own : past.value()), running,
        schemas.get(type)), own instanceof DictValue);
  }
}
