package io.holdfast.value;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * How an instance that only Python understands was pickled: a class or function of a module, the arguments of the call
 * that makes it, and the steps that fill it afterwards. Nothing is called here: for classes that are nothing but data,
 * these parts say everything.
 *
 * @param name {@code module.name} of what is called; of {@code builtins} the name alone
 * @param isNew whether it is made by {@code __new__} of that class, as all are whose class says nothing about pickling
 * @param arguments of the call
 * @param steps each a pair of a word and what it takes: {@code ("append", [item, …])}
 */
@ApiStatus.Internal
public record PythonInstance(String name, boolean isNew, List<Value> arguments, List<Value> steps) {
  private static final String PYTHON = "python";
  private static final Value CALL = new StringValue("call");
  private static final Value NEW = new StringValue("new");
  private static final Value GLOBAL = new StringValue("global");
  private static final String BUILD = "build";
  private static final int STEPS = 3;

  /** Null when the value is no such instance. */
  public static PythonInstance of(Value value) {
    if (value instanceof ForeignValue foreign && foreign.parts() instanceof StringValue) {
      return PythonLiteral.instance(foreign);
    }
    List<Value> parts = parts(value);
    if (parts == null || parts.size() < STEPS || !(parts.get(2) instanceof TupleValue arguments)
        || !CALL.equals(word(parts)) && !NEW.equals(word(parts))) {
      return null;
    }
    String name = global(parts.get(1));
    if (name == null) {
      return null;
    }
    List<Value> range = DillForm.range(name, arguments.items());
    return range != null ? new PythonInstance("range", false, range, List.of())
        : new PythonInstance(name, NEW.equals(word(parts)), arguments.items(), parts.subList(STEPS, parts.size()));
  }

  /** The name of a class or function, that of its module before it unless that is {@code builtins}; else null. */
  static String global(Value value) {
    List<Value> parts = parts(value);
    if (parts == null || parts.size() < STEPS) {
      return null;
    } else if (!GLOBAL.equals(word(parts))) {
      return CALL.equals(word(parts)) && parts.get(2) instanceof TupleValue arguments
          ? DillForm.global(global(parts.get(1)), arguments.items()) : null;
    }
    return parts.size() == STEPS && parts.get(1) instanceof StringValue module
        && parts.get(2) instanceof StringValue name
        ? module.value().equals("builtins") ? name.value() : module.value() + "." + name.value() : null;
  }

  /** The list of parts that a value of Python has; null when it has none, or an empty one. */
  static List<Value> parts(Value value) {
    return value instanceof ForeignValue foreign && foreign.language().equals(PYTHON)
        && foreign.parts() instanceof ListValue list && !list.items().isEmpty() ? list.items() : null;
  }

  /** What the parts begin with, a seal beside it or not. */
  static Value word(List<Value> parts) {
    return parts.get(0) instanceof TupleValue head && head.items().size() == 2
        && head.items().get(1) instanceof BytesValue ? head.items().get(0) : parts.get(0);
  }

  /** Whether that class or function makes it of so many arguments, and nothing fills it afterwards. */
  boolean is(String called, int least, int most) {
    return steps.isEmpty() && arguments.size() >= least && arguments.size() <= most && name.equals(called);
  }

  boolean hasStep(String word) {
    return steps.stream().anyMatch(step -> done(step, word) != null);
  }

  /** Whether nothing but a state is given to it afterwards. */
  boolean isOnlyBuilt() {
    return steps.stream().allMatch(step -> done(step, BUILD) != null);
  }

  /** The items that are appended to it, in order; null when a step is unknown. */
  List<Value> appended() {
    List<Value> items = new ArrayList<>();
    for (Value step : steps) {
      if (done(step, "append") instanceof ListValue done) {
        items.addAll(done.items());
      } else if (done(step, BUILD) == null) {
        return null;
      }
    }
    return items;
  }

  /** The entries that are put into it; null when a step is unknown. */
  Map<Value, Value> entries() {
    Map<Value, Value> entries = new LinkedHashMap<>();
    for (Value step : steps) {
      if (done(step, "set") instanceof ListValue done && done.items().size() % 2 == 0) {
        for (int i = 0; i < done.items().size(); i += 2) {
          entries.put(done.items().get(i), done.items().get(i + 1));
        }
      } else if (done(step, BUILD) == null) {
        return null;
      }
    }
    return entries;
  }

  /** What a step takes; null when it is another step. */
  private static Value done(Value step, String word) {
    return step instanceof TupleValue pair && pair.items().size() == 2
        && pair.items().get(0) instanceof StringValue text && text.value().equals(word) ? pair.items().get(1) : null;
  }

  /** The state that it is given, when that is the only step; else null. */
  public Value built() {
    return steps.size() == 1 ? done(steps.get(0), BUILD) : null;
  }

  /** The same, when the state is a dict of attributes; else null. */
  DictValue state() {
    return built() instanceof DictValue state ? state : null;
  }
}
