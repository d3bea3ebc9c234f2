package io.holdfast.python;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Names;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a typeid stands for, as the host declares it. There are three forms:
 *
 * <ul>
 * <li>{@code jobs}: one object, the same for every caller.
 * <li>{@code get_queue({0})}: one object for each argument, called {@code get_queue/ARGUMENT}. Parameters can have
 *     names, {@code get_cell({row},{column})}, or be fixed, {@code get('state')}. Of several declarations the first
 *     that fits a call serves it.
 * <li>{@code AioQueue()}: a new object for each call. Arguments go to the type, as they do to the typeids of a
 *     {@code SyncManager}.
 * </ul>
 *
 * <p>Objects are made when they are first asked for. If the type is one of actors, the arguments are the key:
 * {@code get_cart({0})} of the type {@code cart} gives the actor {@code cart/ARGUMENT}.
 *
 * @param typeid the name that clients register
 * @param fresh whether each call gets a new object
 * @param parameters what the typeid takes; empty for one object, and for a new one each time
 * @param type of the objects
 * @param options they are made with
 */
public record Template(String typeid, boolean fresh, List<Parameter> parameters, String type, DictValue options) {
  /**
   * A parameter.
   *
   * @param name for keyword arguments, or its number from 0; null when it has a constant
   * @param constant the only argument that fits; null when every text and whole number does
   */
  public record Parameter(String name, String constant) {
    private boolean hasKeyword() {
      return name != null && !Character.isDigit(name.charAt(0));
    }

    @Override
    public String toString() {
      return constant != null ? "'" + constant + "'" : "{" + name + "}";
    }
  }

  private static final String IDENTIFIER = "[\\p{L}_][\\p{L}\\p{M}\\p{N}_]{0,99}";
  private static final Pattern FORM = Pattern.compile("(" + IDENTIFIER + ")\\((.*)\\)");
  private static final Pattern PARAMETER = Pattern.compile(
      "\\s*(?:'([^']{1,100})'|\"([^\"]{1,100})\"|\\{(" + IDENTIFIER + "|[0-9])\\})\\s*(?:,(?!\\s*$)|$)");

  /** Whether the text has parentheses; without them it is the name of one object. */
  public static boolean isTemplate(String text) {
    return text.indexOf('(') >= 0;
  }

  /** @throws BadArguments when the text is neither a name nor {@code typeid(…)} */
  public static Template parse(String text, String type, DictValue options) {
    if (!isTemplate(text)) {
      return new Template(Names.requireValid(text), false, List.of(), type, options);
    }
    Matcher form = FORM.matcher(text);
    List<Parameter> parameters = form.matches() ? parameters(form.group(2)) : null;
    if (parameters == null) {
      throw new BadArguments("use get_queue() for a new object on each call, or get_queue({0}), "
          + "get_cell({row},{column}) or get('state') for one object per argument");
    }
    return new Template(form.group(1), parameters.isEmpty(), parameters, type, options);
  }

  /** Null when they are not written as parameters are. */
  private static List<Parameter> parameters(String text) {
    List<Parameter> parameters = new ArrayList<>();
    Matcher next = PARAMETER.matcher(text);
    int end = 0;
    while (end < text.length() && next.find(end) && next.start() == end) {
      String name = next.group(3);
      if (name != null && Character.isDigit(name.charAt(0)) && !name.equals(String.valueOf(parameters.size()))) {
        return null;
      }
      parameters.add(new Parameter(name, next.group(1) != null ? next.group(1) : next.group(2)));
      end = next.end();
    }
    return end == text.length() || text.isBlank() ? List.copyOf(parameters) : null;
  }

  /** As it was declared, without the type. */
  String form() {
    return typeid + (parameters.isEmpty() && !fresh ? ""
        : parameters.stream().map(Parameter::toString).collect(Collectors.joining(",", "(", ")")));
  }

  /**
   * The arguments in the order of the parameters; null when they do not fit. A parameter that has only a number takes a
   * keyword argument of any name, if no other is left: the order of two keywords says nothing.
   */
  List<Value> fit(List<Value> positional, Map<String, Value> named) {
    if (positional.size() + named.size() != parameters.size()) {
      return null;
    }
    List<Value> arguments = new ArrayList<>(positional);
    Map<String, Value> left = new HashMap<>(named);
    int open = -1;
    for (int i = positional.size(); i < parameters.size(); i++) {
      Value argument = left.remove(parameters.get(i).name());
      if (argument == null) {
        if (open >= 0 || parameters.get(i).hasKeyword()) {
          return null;
        }
        open = i;
      }
      arguments.add(argument);
    }
    if (open >= 0) {
      arguments.set(open, left.values().iterator().next());
    }
    for (int i = 0; i < arguments.size(); i++) {
      String constant = parameters.get(i).constant();
      if (constant != null && !constant.equals(text(arguments.get(i)))) {
        return null;
      }
    }
    return arguments;
  }

  /** Null unless it is text or a whole number. */
  static String text(Value argument) {
    Value plain = ForeignValue.plain(argument);
    return plain instanceof StringValue string ? string.value()
        : plain instanceof IntValue number ? number.toString() : null;
  }

  /**
   * The name of the object that the arguments select.
   *
   * @param several whether the typeid is declared with several parameters anywhere: a slash, or an argument without
   *     characters, could then select the object of other arguments
   */
  String objectName(List<Value> arguments, boolean several) {
    return Names.requireValid(typeid + path(arguments, several));
  }

  /** As {@link #objectName}, of an actor. There is at least one argument. */
  String actorName(List<Value> arguments, boolean several) {
    return ActorNames.of(type, path(arguments, several).substring(1));
  }

  /** The arguments, each behind a slash. */
  private String path(List<Value> arguments, boolean several) {
    StringBuilder name = new StringBuilder();
    for (Value argument : arguments) {
      String text = text(argument);
      if (text == null) {
        throw Raised.typeError(typeid + "() selects an object by text or whole numbers, not by " + argument.typeName());
      } else if (several && (text.isEmpty() || text.indexOf('/') >= 0)) {
        throw Raised.valueError(typeid + "() has several parameters, so no argument may be empty or contain '/'");
      }
      name.append('/').append(text);
    }
    return name.toString();
  }
}
