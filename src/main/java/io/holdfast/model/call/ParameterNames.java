package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The names of the parameters of a call that waits, by which another version of the class matches its arguments. They
 * are stored as one more item of the list of arguments, so they stay with it through failures and retries. Users' code
 * and operators get the list without that item. A call in Python can have arguments both by position and by name.
 * It is then a dict, which has that list under the key {@code *args}.
 */
@ApiStatus.Internal
public final class ParameterNames {
  private static final Value KEY = Value.of("$parameters");
  private static final String POSITIONAL = "*args";

  private ParameterNames() {
  }

  /** Reads each argument by its parameter, which is null if none describes it. */
  public static Arguments readEach(Arguments given, Fields parameters, BiFunction<Value, Field, Value> reader) {
    int count = given.positionalCount();
    List<Field> own = parameters.positional();
    // If some are missing, the call fails, or a decorator adds them at any position.
    boolean areInPlace = count < given.size() || own.stream().skip(count).noneMatch(Field::isRequired);
    Value[] values = new Value[given.size()];
    Arrays.setAll(values, i -> reader.apply(given.value(i), i >= count ? parameters.findGiven(Value.of(given.name(i)))
        : areInPlace && i < own.size() ? own.get(i) : null));
    return Arguments.mixed(IntStream.range(count, given.size()).mapToObj(given::name).toArray(String[]::new), values);
  }

  /**
   * Returns the arguments as they are stored. All that come from users' code must pass here, or data could pose as
   * names.
   *
   * @param names one for each position, also for that of an outcome; empty if they are not known
   * @throws BadArguments if the last argument could be mistaken for names
   */
  public static Value attach(Value args, List<String> names) {
    List<Value> items = itemsOf(args);
    if (items != null && !names.isEmpty()) {
      List<Value> texts = new ArrayList<>(names.size());
      names.forEach(name -> texts.add(Value.of(name)));
      List<Value> all = new ArrayList<>(items.size() + 1);
      all.addAll(items);
      all.add(new DictValue(Map.of(KEY, new ListValue(texts))));
      return withItems(args, all);
    } else if (strip(args) != args) {
      throw new BadArguments("the last argument is a dict whose only key is " + KEY + ", which Holdfast reserves; "
          + "use another key, or give the argument by name");
    }
    return args;
  }

  /** The same for a call. */
  public static ObjectCall attach(ObjectCall call, List<String> names) {
    return new ObjectCall(call.object(), call.op(), attach(call.args(), names));
  }

  /** Returns one name for each of the other arguments by position, and for an outcome that follows them; or null. */
  public static List<Value> of(Arguments stored) {
    int inner = innerList(stored);
    if (inner >= 0) {
      return last(Arguments.of(stored.value(inner)));
    }
    List<Value> names = last(stored);
    return names != null && names.size() == stored.size() - 1 ? names : null;
  }

  /**
   * Finds the stored argument of a parameter that has had these names.
   *
   * @param position counts only if the call was stored without names; -1 for none
   */
  public static Optional<Value> find(Value args, List<Value> names, int position) {
    List<Value> items = Objects.requireNonNullElse(itemsOf(args), List.of());
    List<Value> stored = items.isEmpty() ? null : namesIn(items.get(items.size() - 1));
    for (Value name : names) {
      int index = stored == null ? position : stored.indexOf(name);
      if (args instanceof DictValue named && named.entries().containsKey(name)) {
        return Optional.of(named.entries().get(name));
      } else if (index >= 0 && index < items.size() - (stored == null ? 0 : 1)) {
        return Optional.of(items.get(index));
      }
    }
    return Optional.empty();
  }

  public static Arguments strip(Arguments stored) {
    int inner = innerList(stored);
    if (inner >= 0) {
      Map<String, Value> named = new LinkedHashMap<>();
      for (int i = 0; i < stored.size(); i++) {
        named.put(stored.name(i), i == inner ? strip(stored.value(i)) : stored.value(i));
      }
      return Arguments.named(named);
    } else if (last(stored) == null) {
      return stored;
    }
    Value[] values = new Value[stored.size() - 1];
    Arrays.setAll(values, stored::value);
    return Arguments.positional(values);
  }

  /** Returns the same object if it has no names. */
  public static Value strip(Value args) {
    List<Value> items = itemsOf(args);
    return items == null || items.isEmpty() || namesIn(items.get(items.size() - 1)) == null ? args
        : withItems(args, items.subList(0, items.size() - 1));
  }

  public static ObjectCall strip(ObjectCall call) {
    return new ObjectCall(call.object(), call.op(), strip(call.args()));
  }

  /** What the names add to the arguments as JSON. That does not count for the limit of a call. */
  public static int bytesIn(Value args) {
    return strip(args) == args ? 0 : 1 + ValueJson.toBytes(itemsOf(args).get(itemsOf(args).size() - 1)).length;
  }

  /** Returns the index of the argument that has those by position, or -1. */
  private static int innerList(Arguments stored) {
    for (int i = 0; stored.positionalCount() == 0 && i < stored.size(); i++) {
      if (POSITIONAL.equals(stored.name(i)) && stored.value(i) instanceof ListValue) {
        return i;
      }
    }
    return -1;
  }

  private static Value withItems(Value args, List<Value> items) {
    if (args instanceof DictValue named) {
      Map<Value, Value> all = new LinkedHashMap<>(named.entries());
      all.put(Value.of(POSITIONAL), Value.list(items));
      return new DictValue(all);
    }
    return Value.list(items);
  }

  private static List<Value> itemsOf(Value args) {
    if (args instanceof DictValue named) {
      return named.get(POSITIONAL) instanceof ListValue inner ? inner.items() : null;
    }
    return args instanceof ListValue list ? list.items() : args instanceof TupleValue tuple ? tuple.items() : null;
  }

  private static List<Value> last(Arguments stored) {
    int count = stored.size();
    return count == 0 || stored.positionalCount() < count ? null : namesIn(stored.value(count - 1));
  }

  private static List<Value> namesIn(Value item) {
    return item instanceof DictValue dict && dict.entries().size() == 1
        && dict.entries().get(KEY) instanceof ListValue names ? names.items() : null;
  }
}
