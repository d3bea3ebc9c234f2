package io.holdfast.actor.state;

import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Schema;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.Ordering;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Compares a part of a state with a value. The stored part decides how: a word such as {@code 12} or {@code 2026-12-01}
 * is a number or a time for one, and text for another. So a search needs no class. Serves one page, on one thread.
 */
@ApiStatus.Internal
public final class StateCondition {
  public static final int MOST = 16;
  private static final int LARGEST = 4_096;
  private static final int MOST_NAMED = 50;
  private static final List<String> OPERATORS = List.of("=", "==", "!=", "<", "<=", ">", ">=");
  private static final Pattern WRITTEN = Pattern.compile("([^=!<>]+)(==|!=|<=|>=|=|<|>)(.*)", Pattern.DOTALL);
  private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z0-9_]*");
  private static final String ADVICE = ". If only some states have it, write ? behind its name";

  private final StatePath path;
  private final boolean mayBeUnknown;
  private final String operator;
  private final ClassView view;
  private final Schema ofPart;
  private final boolean isAsStored; // it asks for what the class does not have, or says so
  private final Value value;
  private final boolean isWord; // it has no quotes, so it may also mean what it spells
  // What the value can be compared with; each may be null.
  private final Value text;
  private final Value lowerCase;
  private final BigDecimal number;
  private final Instant time;
  private final Duration duration;
  // What the states of this page have had.
  private boolean wasFound;
  private boolean beginningWasFound;
  private boolean wasCompared;
  private boolean wasEqual;
  private Value other; // could not be compared

  private StateCondition(Value where, String operator, Value given, boolean isWritten, ClassView view) {
    mayBeUnknown = where instanceof StringValue name && name.value().endsWith("?");
    path = StatePath.of(mayBeUnknown ? Value.of(((StringValue) where).value().replaceFirst("\\?$", "")) : where);
    this.operator = operator;
    this.view = view;
    String word = isWritten ? ((StringValue) given).value() : null;
    Value exact = !isWritten ? given : word.equals("null") ? Value.none() : StateWords.json(word);
    Schema declared = view.schema == null ? null : path.findIn(view.schema.state());
    ofPart = declared == null ? Schema.ANY : declared;
    isAsStored = mayBeUnknown || declared == null;
    Value constant = (exact == null ? given : exact) instanceof StringValue name
        ? StateWords.constant(name.value(), ofPart) : null;
    value = constant != null ? constant : exact != null ? exact : given;
    if (Weight.of(value, LARGEST + 1) > LARGEST || !isFlat(value, StatePath.DEEPEST)) {
      throw tooLarge();
    }
    isWord = constant == null && exact == null;
    Object plain = plain(value);
    String spelled = plain instanceof String own ? own : "";
    OffsetDateTime spelledTime = StateWords.time(spelled);
    text = plain instanceof String ? Value.of(spelled) : null;
    // Java stores the constants of enums in lower case, and without a schema nobody knows which texts are such.
    lowerCase = isWord && ofPart.type().isEmpty() && ofPart.constants().isEmpty() && CONSTANT.matcher(spelled).matches()
        ? Value.of(spelled.toLowerCase(Locale.ROOT)) : null;
    number = plain instanceof BigDecimal own ? own : StateWords.number(spelled);
    time = plain instanceof Instant own ? own : spelledTime == null ? null : spelledTime.toInstant();
    duration = plain instanceof Duration own ? own : StateWords.duration(spelled);
  }

  /**
   * @param where each as text, {@code total>=100}, or as a list of the path, the operator and the value
   * @throws HoldfastException if one is malformed, or beyond a limit
   */
  public static List<StateCondition> of(List<Value> where, ClassView view) {
    if (where.size() > MOST) {
      throw new TooLarge("a search has at most " + MOST + " conditions, not " + where.size() + "; check the others "
          + "in your program");
    }
    return where.stream().map(given -> of(given, view)).toList();
  }

  private static StateCondition of(Value given, ClassView view) {
    List<Value> parts = StatePath.items(given);
    if (Weight.of(given, LARGEST + 1) > LARGEST) {
      throw tooLarge();
    } else if (parts != null && parts.size() == 3 && parts.get(1) instanceof StringValue operator
        && OPERATORS.contains(operator.value())) {
      return new StateCondition(parts.get(0), operator.value(), parts.get(2), false, view);
    }
    Matcher written = WRITTEN.matcher(given instanceof StringValue text ? text.value() : "");
    if (!written.matches() || written.group(3).matches("(?s)[=<>].*")) {
      throw new BadArguments(HoldfastException.shortened(given.toString()) + " is not a condition; write a component, "
          + "one of = != < <= > >=, and a value, as in total>=100");
    }
    return new StateCondition(Value.of(written.group(1).strip()), written.group(2), Value.of(written.group(3).strip()),
        true, view);
  }

  private static TooLarge tooLarge() {
    return new TooLarge("a condition has at most " + LARGEST + " bytes, and its value at most " + StatePath.DEEPEST
        + " levels; compare a smaller part of the state");
  }

  private static boolean isFlat(Value value, int levels) {
    Collection<Value> parts = value instanceof DictValue dict
        ? Stream.concat(dict.entries().keySet().stream(), dict.entries().values().stream()).toList()
        : value instanceof SetValue set ? set.members() : StatePath.items(value);
    return parts == null || levels > 0 && parts.stream().allMatch(part -> isFlat(part, levels - 1));
  }

  /** A BigDecimal, an Instant, a Duration or a String for what has an order; else anything. */
  private static Object plain(Value value) {
    Object object = value instanceof DictValue || value instanceof SetValue || StatePath.items(value) != null ? null
        : JavaValues.toJava(value);
    if (object instanceof Long whole) {
      return BigDecimal.valueOf(whole);
    } else if (object instanceof BigInteger whole) {
      return new BigDecimal(whole);
    } else if (object instanceof Double real && Double.isFinite(real)) {
      return BigDecimal.valueOf(real); // as it is written: 0.1, not the binary fraction next to it
    } else if (object instanceof OffsetDateTime aware) {
      return aware.toInstant();
    } else if (object instanceof LocalDateTime naive) {
      return naive.toInstant(ZoneOffset.UTC);
    } else if (object instanceof LocalDate date) {
      return date.atStartOfDay().toInstant(ZoneOffset.UTC);
    }
    return object instanceof UUID || object instanceof LocalTime ? object.toString() : object;
  }

  // ---------------------------------------------------------------- states

  /** A part that a state lacks has its default, or is null. Throws as {@link ClassView#part}. */
  public boolean holdsFor(StateSet state) {
    Value found = isAsStored ? path.in(state.state()) : view.part(path, ofPart, state);
    wasFound |= found != null;
    beginningWasFound = beginningWasFound || found != null || path.beginsIn(state.state());
    Value part = found == null ? Value.none() : found;
    Integer order = order(part);
    wasCompared = wasCompared || order != null && !isTextByMistake(part) || order == null && isOfKindOf(part);
    wasEqual |= order != null && order == 0;
    other = wasCompared || part == Value.none() ? other : part;
    return switch (operator) {
      case "<" -> order != null && order < 0;
      case "<=" -> order != null && order <= 0;
      case ">" -> order != null && order > 0;
      case ">=" -> order != null && order >= 0;
      default -> operator.equals("!=") != (order != null ? order == 0 : isEqual(part));
    };
  }

  /** A number or a time that Python has stored as text, and a word that is neither. */
  private boolean isTextByMistake(Value part) {
    return isWord && isByOrder() && number == null && time == null && part instanceof StringValue stored
        && (StateWords.number(stored.value()) != null || StateWords.time(stored.value()) != null);
  }

  /** Whether it could equal a part with which it has no order. */
  private boolean isOfKindOf(Value part) {
    Object stored = isByOrder() ? null : plain(part);
    if (duration != null && stored instanceof BigDecimal) { // Python stores microseconds, and others what they like
      return false;
    }
    return !isByOrder() && part != Value.none() && (!isWord || text == null || !(stored instanceof BigDecimal
        || stored instanceof Instant || stored instanceof Duration || stored instanceof Boolean && !isFlag()));
  }

  private boolean isFlag() {
    return value.equals(Value.of("true")) || value.equals(Value.of("false"));
  }

  private boolean isByOrder() {
    return "<>".indexOf(operator.charAt(0)) >= 0;
  }

  /** Null if the two have no order. */
  private Integer order(Value part) {
    if (part instanceof StringValue stored) {
      return orderOfText(stored);
    } else if (part instanceof FloatValue real && Double.isInfinite(real.value()) && number != null) {
      return real.value() > 0 ? 1 : -1;
    } else if (part instanceof FloatValue real && number != null && ofPart.format().equals("float")
        && real.value() == number.floatValue()) { // 0.1f is stored as 0.10000000149011612
      return 0;
    }
    Object stored = plain(part);
    if (stored instanceof BigDecimal own && number != null) {
      return own.compareTo(number);
    } else if (stored instanceof Instant own && time != null) {
      return own.compareTo(time);
    } else if (stored instanceof Duration own && duration != null) {
      return own.compareTo(duration);
    }
    return stored instanceof String own && text != null ? Ordering.NATURAL.compare(Value.of(own), text) : null;
  }

  /** Python stores decimals and times as text. */
  private Integer orderOfText(StringValue stored) {
    BigDecimal storedNumber = number != null && (isWord || text == null) ? StateWords.number(stored.value()) : null;
    OffsetDateTime storedTime = time == null ? null : StateWords.time(stored.value());
    if (storedNumber != null) {
      return storedNumber.compareTo(number);
    } else if (storedTime != null) {
      return storedTime.toInstant().compareTo(time);
    } else if (text == null) {
      return null;
    }
    return stored.equals(lowerCase) ? 0 : Ordering.NATURAL.compare(stored, text);
  }

  private boolean isEqual(Value part) {
    return isWord && part instanceof BoolValue flag ? value.equals(Value.of(String.valueOf(flag.value())))
        : part.equals(value);
  }

  /**
   * Refuses a condition that would find nothing because of a slip, as far as the class and the states so far tell.
   *
   * @param components of those states; empty if there were none
   */
  public void requireSensible(Set<Value> components) {
    if (!wasFound && !mayBeUnknown && view.schema != null) {
      path.requireIn(view.schema.state(), ADVICE);
    } else if (!beginningWasFound && !mayBeUnknown && !components.isEmpty()) {
      throw path.unknown(components, ADVICE);
    }
    Set<String> constants = mayBeUnknown || !isWord || text == null ? Set.of() : ofPart.constants().keySet();
    if (!constants.isEmpty() && !wasEqual) { // states of an earlier version may have others
      throw new BadArguments("'" + path + "' is an enum that has no " + HoldfastException.shortened(value.toString())
          + "; it has " + constants.stream().limit(MOST_NAMED).map(name -> Value.of(name).toString())
              .collect(Collectors.joining(", ")) + ADVICE);
    } else if (!wasCompared && other != null && (isByOrder() || !mayBeUnknown)) {
      throw new BadArguments("'" + path + "' has a value of the type " + other.typeName() + ", which cannot be "
          + "compared with " + HoldfastException.shortened(value.toString()) + "; write a number as 12.5, a time as "
          + "2026-12-01T10:00Z, a duration as PT10M, and text in double quotes");
    }
  }
}
