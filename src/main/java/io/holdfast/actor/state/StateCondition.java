package io.holdfast.actor.state;

import io.holdfast.actor.state.ComparedValue.Outcome;
import io.holdfast.actor.state.IndexRange.KeyBound;
import io.holdfast.actor.state.StatePath.StatePart;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Names;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Positions;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Compares a part of a state with a value, as the type that the class declares for it. If there is no class, or the
 * part is not what it declares, the stored part decides: a word such as {@code 12} is a number for one, and text for
 * another. Serves one page, on one thread.
 */
@ApiStatus.Internal
public final class StateCondition {
  public static final int MOST = 16;
  private static final int MOST_CHOICES = 1_000;
  private static final int LARGEST = 4_096;
  private static final int LARGEST_IN = 131_072;
  private static final List<String> OPERATORS = List.of("=", "==", "!=", "<", "<=", ">", ">=");
  private static final Pattern WRITTEN = Pattern.compile("([^=!<>]+)(==|!=|<=|>=|=|<|>)(.*)", Pattern.DOTALL);
  private static final String IN = "in";
  /** One value between the brackets of {@code status in [open, "paid"]}. */
  private static final Pattern CHOICE =
      Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"\\s*+|'[^']*+'\\s*+|[^\\s',\"\\[\\]{}][^,\"\\[\\]{}]*+");
  private static final Pattern WRITTEN_IN =
      Pattern.compile("([^=!<>]{1,1024}?)\\s(?i:in)\\s*+\\[\\s*+((?:(?:" + CHOICE + ")(?:,\\s*+|(?=])))*+)]\\s*+");
  /** Where a further condition or change may begin inside a value. */
  private static final Pattern FURTHER = Pattern.compile("[\\s,;&|]([\\p{L}_][\\p{L}\\d_]*+)[\\w.?]*+\\s*+(!=|[=<>])");
  private static final Pattern FURTHER_IN = Pattern.compile("(?i)\\s(and|or)\\s++\\S++\\s++in\\s*+\\[");
  /** Quotes, patterns and nulls of other languages. */
  private static final Pattern FOREIGN_SYNTAX =
      Pattern.compile("(?s)['‘“„].*['’”“]|%.+|.*\\p{L}%|\\*.*|.*\\*|None|NULL");
  private static final String ADVICE = ". If only some states have it, write ? behind its name";
  /** The operator of a {@link StateColumn}, which holds for every state. */
  private static final String ANY = "*";

  final StatePath path;
  final ClassView view;
  final boolean isAsStored; // it asks for what the class does not have, or says so
  List<StatePart> latest; // of a column
  final boolean mayBeUnknown;
  private final String operator;
  private final Type ofPart; // of an element, if the value is compared with each
  private final ComparedValue value;
  // For "in", an equality with each of its values. Most are looked up, so a state costs the same for any number.
  private final Map<Object, StateCondition> choicesByKey = new LinkedHashMap<>();
  private final List<StateCondition> otherChoices = new ArrayList<>();
  // What the states of this page have had.
  private boolean wasFound;
  private boolean beginningWasFound;
  private boolean wasCompared;
  private boolean misfitWasCompared; // a part that is not what the class declares
  private boolean wasEqual;
  private Value other; // could not be compared

  private StateCondition(Value where, String operator, Value given, boolean isWritten, ClassView view) {
    mayBeUnknown = where instanceof StringValue name && name.value().endsWith("?");
    path = !mayBeUnknown ? StatePath.of(where)
        : StatePath.of(Value.of(((StringValue) where).value().replaceFirst("\\?$", ""))).withoutFormerNames();
    this.operator = operator;
    this.view = view;
    Type declared = view.schema == null ? null : path.findIn(view.schema.state());
    isAsStored = mayBeUnknown || declared == null;
    Type whole = declared == null ? Type.ANYTHING : declared.core();
    Type element = StatePath.elementOf(whole);
    boolean isList = isWritten && ((StringValue) given).value().matches("(?s)(\\[|\\{\\s*\"\\$).*");
    value = new ComparedValue(given, isWritten, isList ? whole : element, path.toString(), isByOrder());
    if (Weight.of(value.value, LARGEST + 1) > LARGEST || !isFlat(value.value, StatePath.DEEPEST)) {
      throw tooLarge();
    }
    Type inner = itemOf(whole);
    ofPart = !value.isCollection() ? element
        : (inner instanceof Items || inner instanceof Positions)
            && value.misfit(whole) != null && value.misfit(inner) == null ? inner : whole;
  }

  private static Type itemOf(Type type) {
    return type instanceof Items items ? items.item().core() : null;
  }

  /**
   * @param where each as text, {@code total>=100}, or as a list of the path, the operator and the value
   * @throws HoldfastException if one is malformed, or beyond a limit
   */
  public static List<StateCondition> of(List<Value> where, ClassView view) {
    return of(where, List.of(view));
  }

  /** Each condition gets the first view that has its path and its constant, or else its path, or else the first. */
  static List<StateCondition> of(List<Value> where, List<ClassView> views) {
    if (where.size() > MOST) {
      throw new TooLarge("a search has at most " + MOST + " conditions, not " + where.size() + "; check the others "
          + "in your program");
    }
    return where.stream().map(given -> inBestOf(views, view -> of(given, view))).toList();
  }

  static StateColumn column(String path, List<ClassView> views) {
    return new StateColumn(inBestOf(views, view -> new StateCondition(Value.of(path), ANY, Value.none(), false, view)));
  }

  private static StateCondition inBestOf(List<ClassView> views, Function<ClassView, StateCondition> given) {
    StateCondition best = given.apply(views.get(0));
    for (int i = 1; i < views.size() && !best.mayBeUnknown && !best.fits(); i++) {
      if (best.isAsStored || views.get(i).version == best.view.version && best.ofPart instanceof Constants) {
        StateCondition next = given.apply(views.get(i));
        best = next.fits() && next.ofPart instanceof Constants || best.isAsStored && !next.isAsStored ? next : best;
      }
    }
    return best;
  }

  private boolean fits() {
    return !isAsStored && value.misfit(ofPart) == null && choices().allMatch(StateCondition::fits);
  }

  private static StateCondition of(Value given, ClassView view) {
    List<Value> parts = StatePath.items(given);
    if (Weight.of(given, LARGEST_IN + 1) > LARGEST_IN) {
      throw tooLarge();
    } else if (parts != null && parts.size() == 3 && parts.get(1).equals(Value.of(IN))
        && ValueParts.itemsOf(parts.get(2)) != null) {
      return among(parts.get(0), ValueParts.itemsOf(parts.get(2)), false, view);
    }
    String text = given instanceof StringValue typed ? typed.value() : "";
    Matcher written = WRITTEN.matcher(text);
    Matcher in = WRITTEN_IN.matcher(text);
    if (in.matches()) {
      return among(Value.of(in.group(1).strip()),
          CHOICE.matcher(in.group(2)).results().map(each -> Value.of(each.group().strip())).toList(), true, view);
    } else if (Weight.of(given, LARGEST + 1) > LARGEST) {
      throw tooLarge();
    } else if (parts != null && parts.size() == 3 && parts.get(1) instanceof StringValue operator
        && OPERATORS.contains(operator.value())) {
      return new StateCondition(parts.get(0), operator.value(), parts.get(2), false, view);
    } else if (!written.matches() || written.group(3).matches("(?s)[=<>].*")) {
      throw new BadArguments(HoldfastException.shortened(given.toString()) + " is not a condition; write a component, "
          + "one of = != < <= > >=, and a value, as in total>=100, or a list of values, as in status in [open, paid]");
    }
    return new StateCondition(Value.of(written.group(1).strip()), written.group(2), Value.of(written.group(3).strip()),
        true, view);
  }

  private static StateCondition among(Value where, Collection<Value> values, boolean isWritten, ClassView view) {
    if (values.size() > MOST_CHOICES) {
      throw new TooLarge("'in' takes at most " + MOST_CHOICES + " values, not " + values.size() + "; split the search");
    }
    StateCondition any = new StateCondition(where, IN, Value.none(), false, view);
    for (Value each : values) {
      StateCondition choice = new StateCondition(where, "=", each, isWritten, view);
      Object key = choice.value.onlyKey(choice.ofPart);
      if (key == null) {
        any.otherChoices.add(choice);
      } else {
        any.choicesByKey.put(key, choice);
      }
    }
    return any;
  }

  private Stream<StateCondition> choices() {
    return Stream.concat(choicesByKey.values().stream(), otherChoices.stream());
  }

  private static TooLarge tooLarge() {
    return new TooLarge("a condition has at most " + LARGEST + " bytes, and its value at most " + StatePath.DEEPEST
        + " levels; compare a smaller part of the state. All values after 'in' may have " + LARGEST_IN + " bytes");
  }

  private static boolean isFlat(Value value, int levels) {
    Collection<Value> parts = value instanceof DictValue dict
        ? Stream.concat(dict.entries().keySet().stream(), dict.entries().values().stream()).toList()
        : ValueParts.itemsOf(value);
    return parts == null || levels > 0 && parts.stream().allMatch(part -> isFlat(part, levels - 1));
  }

  /** Returns the name of a component that is followed by an operator inside this word, or null. */
  static String furtherIn(String word, Predicate<Value> isComponent) {
    return FURTHER.matcher(word).results().map(found -> found.group(1))
        .filter(name -> isComponent.test(Value.of(name)) || isComponent.test(Value.of(Names.snakeCase(name))))
        .findFirst().orElse(null);
  }

  /** Returns null unless an index of that class could have its path. */
  List<Field> columnIn(ClassSchema running) {
    return isAsStored ? null : view.columnIn(running, path);
  }

  /** Returns null unless an index of that class could serve it. */
  KeyBound boundIn(ClassSchema running) {
    List<Field> column = operator.equals("!=") || operator.equals(ANY) ? null : columnIn(running);
    if (column == null || isByOrder() && IndexSchema.isList(column)) { // each bound may hold for another element
      return null;
    }
    List<List<String>> keys = (operator.equals(IN) ? choices() : Stream.of(this))
        .map(each -> each.ofPart instanceof Type.Single type ? each.value.sortKeys(type) : List.<String>of()).toList();
    return keys.contains(List.of()) ? null
        : new KeyBound(column, isByOrder() ? operator : "=", keys.stream().flatMap(List::stream).distinct().toList());
  }

  /** What must stay the same from page to page. A bound may move, as in "due before now". */
  public String outline() {
    return path + operator + (operator.equals(IN) ? choices().map(StateCondition::outline).sorted().toList()
        : isByOrder() ? "" : ValueParts.text(value.value));
  }

  // ---------------------------------------------------------------- states

  /** The version in which it is written; 0 if it takes any state as it is stored. */
  long version() {
    return mayBeUnknown || isAsStored && view.schema != null || view.isOfPlainClass ? 0 : view.version;
  }

  boolean needsConversion(StateSet state) {
    return state.version() != view.version && version() != 0;
  }

  /** Returns what it would compare in this state. */
  List<Value> partsOf(Value state) {
    return storedParts((DictValue) state).stream().map(StatePart::value).toList();
  }

  private List<StatePart> storedParts(DictValue state) {
    return path.allIn(state, view.schema == null ? Type.ANYTHING : view.schema.state());
  }

  /** A part that a state lacks has its default, or is null. Throws as {@link ClassView#parts}. */
  public boolean holdsFor(StateSet stored) {
    StateSet state = view.plain(path, stored);
    return holdsFor(state, isAsStored ? storedParts(state.state()) : view.parts(path, state));
  }

  private boolean holdsFor(StateSet state, List<StatePart> parts) {
    boolean holds = operator.equals(ANY);
    latest = parts;
    for (StatePart part : parts) {
      wasFound |= part.value() != null;
      holds |= operator.equals(IN) ? hasChosenKey(part) : !operator.equals(ANY) && holdsFor(part);
    }
    for (StateCondition each : otherChoices) {
      holds |= each.holdsFor(state, parts);
    }
    beginningWasFound = beginningWasFound || wasFound || path.beginsIn(state.state());
    return holds;
  }

  /** It never stops at the first match, because {@link #requireSensible} asks which values were found. */
  private boolean hasChosenKey(StatePart part) {
    Type type = part.type().core();
    if (choicesByKey.isEmpty() || part.value() == null || part.value() == Value.none()) {
      return false;
    } else if (type instanceof Items && ValueParts.itemsOf(part.value()) != null) {
      return StatePath.elementsOf(part).stream().filter(this::hasChosenKey).count() > 0;
    }
    Object read = type == ofPart && !ValueParts.hasParts(part.value())
        && (type.kind() != ScalarKind.TEXT || part.value() instanceof StringValue)
        ? ((Type.Single) type).read(part.value()) : null;
    if (read == null) { // it is not what the class declares
      return choicesByKey.values().stream().filter(each -> each.holdsFor(part)).count() > 0;
    }
    wasCompared = true;
    StateCondition choice = choicesByKey.get(((Type.Single) type).key(read));
    return choice != null && choice.holdsFor(part);
  }

  private boolean holdsFor(StatePart stored) {
    StatePart part = value.value instanceof DictValue ? stored : stored.unwrapped();
    Type member = part.member();
    if (part.value() == null || part.value() == Value.none() || value.value == Value.none()) {
      return holds(new Outcome((part.value() == null ? Value.none() : part.value()) == value.value, null));
    } else if (ValueParts.itemsOf(part.value()) == null || member.isRecord() || member instanceof Mapping
        || value.isCollection() && (itemOf(member) != ofPart || ofPart == member || ofPart == Type.ANYTHING)) {
      // In a union, text may hold the numbers and times by which the other members are ordered.
      boolean isOwn = member instanceof Type.Single && !(member.kind() == ScalarKind.TEXT && isByOrder());
      return holds(compare(part.value(), isOwn ? member : part.type().core(), stored.type().core() instanceof Union));
    }
    boolean holds = false;
    for (StatePart element : StatePath.elementsOf(part)) {
      holds |= holdsFor(element);
    }
    return holds;
  }

  private boolean holds(Outcome outcome) {
    Integer order = outcome == null ? null : outcome.order();
    return switch (operator) {
      case "<" -> order != null && order < 0;
      case "<=" -> order != null && order <= 0;
      case ">" -> order != null && order > 0;
      case ">=" -> order != null && order >= 0;
      default -> operator.equals("!=") != (outcome != null && outcome.isEqual());
    };
  }

  /** Returns null if the two cannot be compared. */
  private Outcome compare(Value part, Type type, boolean isMember) {
    ScalarKind kind = type.kind();
    Outcome declared = value.asDeclared(part, type);
    Outcome outcome = part.equals(value.withQuotes) ? new Outcome(true, 0) : declared != null ? declared
        : isMember && kind != null && !isByOrder() ? new Outcome(false, null) // it means another member
        : value.asStored(part, kind == null);
    boolean isCompared = outcome != null && (outcome.order() != null || !isByOrder())
        && (outcome == declared || !value.isTextByMistake(part));
    misfitWasCompared |= isCompared && declared == null && outcome.order() != null
        && !(type instanceof Type.Single single && single.read(part) != null) && isByOrder();
    wasCompared |= isCompared;
    wasEqual |= outcome != null && outcome.isEqual();
    other = isCompared ? other : part;
    return outcome;
  }

  private boolean isByOrder() {
    return "<>".indexOf(operator.charAt(0)) >= 0;
  }

  /**
   * Refuses a condition that would find nothing or everything because of a slip, as far as the class and the states so
   * far tell.
   *
   * @param components of those states; empty if there were none
   */
  public void requireSensible(Set<Value> components) {
    if (!wasFound && !mayBeUnknown && view.schema != null) {
      path.requireIn(view.schema.state(), ADVICE);
    } else if (!beginningWasFound && !mayBeUnknown && !components.isEmpty()) {
      throw path.unknown(components, ADVICE);
    }
    choicesByKey.values().forEach(each -> each.wasCompared |= wasCompared);
    choices().forEach(each -> each.requireSensible(components));
    if (value.word != null && !wasEqual) {
      requireOneValue(components);
    }
    // States of an earlier version may have other types and constants.
    String misfit = mayBeUnknown || wasEqual || misfitWasCompared ? null : value.misfit(ofPart);
    if (misfit != null) {
      throw new BadArguments(misfit + ". To compare what is stored whatever its type, write ? behind the name");
    } else if (isByOrder() && value.value == Value.none()) {
      throw new BadArguments("null is neither less nor greater than anything; write " + path + "=null or " + path
          + "!=null");
    } else if (!wasCompared && other != null && (isByOrder() || !mayBeUnknown)) {
      throw new BadArguments("'" + path + "' has a value of the type " + other.typeName() + ", which cannot be "
          + "compared with " + value + (isByOrder() ? " by " + operator : "") + "; write a number as 12.5, a time as "
          + "2026-12-01T10:00Z, a duration as PT10M, and text in double quotes");
    }
  }

  /** Refuses a bound for what has no order. {@link #requireSensible} notices that only after it has met a state. */
  void requireOrder() {
    if (isByOrder() && !isAsStored && (ofPart.kind() == ScalarKind.FLAG || ValueParts.hasParts(value.value))) {
      throw new BadArguments("'" + path + "' cannot be compared with " + value + " by " + operator + "; use = or !=");
    }
  }

  private void requireOneValue(Set<Value> components) {
    String further = furtherIn(value.word, name -> components.contains(name)
        || view.schema != null && view.schema.state().fields().find(name) != null);
    if (further != null) {
      throw new BadArguments("the value " + value + " of '" + path + "' has a further condition on '" + further
          + "'. Give each condition by itself, as in --where A --where B. All must hold, so for an 'or' use 'in', or "
          + "search twice. If it is text, put it in double quotes");
    } else if (ofPart.kind() == ScalarKind.TEXT && FOREIGN_SYNTAX.matcher(value.word).matches()) {
      throw new BadArguments("'" + path + "' would be compared with exactly the text " + value + ". Text has double "
          + "quotes or none, null is in lower case, and there are no patterns. If you mean this text, put it in double "
          + "quotes");
    } else if (FURTHER_IN.matcher(value.word).find()) {
      throw new BadArguments("the value " + value + " of '" + path + "' seems to have a further condition. Give each "
          + "condition by itself, as in --where A --where B. If it is text, put it in double quotes");
    }
  }
}
