package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.host.routing.Acts;
import io.holdfast.model.Call;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ShownResults;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what a client that reads states or entries sees of their {@link UnsetNotes}.
 *
 * <p>A Python client of version 0.5 knows an unset field only by its absence, and fills in the default. So it gets no
 * unset field that has the default of its class. If the default has changed, the stored value matters more.
 */
record NotesForClients(Call call, ActorClasses classes) {

  Value shown(String operation, Value result) {
    if (!ReadService.READS.contains(operation) && !operation.equals("read_as") || call.readsNotes()) {
      return result;
    }
    Value hidden = UnsetNotes.hidden(result, ShownResults.areWanted(call));
    return hidden == result || !call.fillsInUnset() ? hidden : UnsetNotes.hidden(switch (operation) {
      case "actor_state" -> state(result);
      case "actor_states" -> withPart(result, "states", all -> mapped(all, (at, each) -> state(each)));
      case "actor_entries" -> withPart(result, "entries", all -> mapped(all, (at, each) -> entry(each)));
      default -> result;
    }, false);
  }

  private Value state(Value item) {
    return item(item, "state", ValueParts.text(((DictValue) item).get("actor")), ClassSchema::state);
  }

  private Value entry(Value item) {
    return item(item, "value", Acts.text(call, 0, "actor"),
        schema -> schema.entries().get(Acts.text(call, 1, "name")));
  }

  private Value item(Value item, String part, String actor, Function<ClassSchema, Type> place) {
    String type = ActorNames.type(actor);
    return Stream.concat(classes.schemas().of(type).stream(), classes.runningSchema(type).stream())
        .filter(each -> Value.of(each.version()).equals(((DictValue) item).get("version")))
        .reduce((earlier, later) -> later).map(place)
        .map(declared -> withPart(item, part, value -> withoutDefaults(value, declared))).orElse(item);
  }

  private static Value withoutDefaults(Value value, Type declared) {
    Type type = declared == null || declared.isLeaf() ? null : declared.memberOf(UnsetNotes.hidden(value, true));
    if (type == null) {
      return value;
    }
    Value shown = mapped(value, (key, part) -> withoutDefaults(part, type.part(key)));
    if (!(shown instanceof DictValue record)) {
      return shown;
    }
    Map<Value, Value> kept = new LinkedHashMap<>(record.entries());
    for (Value name : UnsetNotes.unsetIn(record)) {
      Field field = type.fields().get(name);
      Value stored = ((DictValue) value).entries().get(name);
      if (field != null && stored != null && UnsetNotes.hidden(stored, true).equals(field.absent())) {
        kept.remove(name);
      }
    }
    DictValue sparse = new DictValue(kept); // which must still be the same member of a union
    return type.equals(declared.memberOf(UnsetNotes.hidden(sparse, false))) ? sparse : record;
  }

  private static Value withPart(Value record, String name, Function<Value, Value> change) {
    return mapped(record, (key, part) -> key.equals(Value.of(name)) ? change.apply(part) : part);
  }

  /** The function gets each part with its key or position. */
  private static Value mapped(Value value, BiFunction<Value, Value, Value> change) {
    if (value instanceof DictValue dict) {
      Map<Value, Value> parts = new LinkedHashMap<>(dict.entries());
      parts.replaceAll(change);
      return new DictValue(parts);
    } else if (value instanceof ListValue || value instanceof TupleValue) {
      List<Value> items = List.copyOf(ValueParts.itemsOf(value));
      List<Value> parts = IntStream.range(0, items.size()).mapToObj(i -> change.apply(Value.of(i), items.get(i)))
          .toList();
      return value instanceof ListValue ? new ListValue(parts) : new TupleValue(parts);
    }
    return value;
  }
}
