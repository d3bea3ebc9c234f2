package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A value of any of several types. It has the only rule by which a value belongs to one of them. */
@ApiStatus.Internal
public final class Union implements Type {
  // How far a value is from a type. A scalar that needs a conversion has 1 to 4.
  private static final int NAMED = -1;
  private static final int UNKNOWN_FIELD = 10;
  private static final int UNFIT_PART = 10_000;
  private static final int IMPOSSIBLE = Integer.MAX_VALUE;
  /** How deep a choice looks into a value. Without a limit, nested unions would take exponential time. */
  private static final int LEVELS = 2;

  private final List<Type> members;
  private final boolean isUnchecked;
  private volatile Type core; // this and the next are null until somebody asks
  private volatile List<Type> choices;

  Union(List<Type> members, boolean isUnchecked) {
    this.members = members;
    this.isUnchecked = isUnchecked;
  }

  public List<Type> members() {
    return members;
  }

  /** Whether Jackson decides the form. Then a value that fits no member is right, too. */
  public boolean isUnchecked() {
    return isUnchecked;
  }

  @Override
  public Type core() {
    if (core == null) {
      List<Type> all = new ArrayList<>(List.of(this));
      Set<Type> seen = new HashSet<>();
      for (int i = 0; i < all.size(); i++) {
        if (all.get(i) instanceof Named named && seen.add(named)) {
          all.add(named.target);
        } else if (all.get(i) instanceof Union union) {
          all.addAll(union.members);
        }
      }
      List<Type> flat = all.stream().filter(each -> !(each instanceof Named || each instanceof Union || each == NULL))
          .distinct().toList();
      core = flat.size() == 1 ? flat.get(0) : flat.equals(members) ? this
          : new Union(flat, all.stream().anyMatch(each -> each instanceof Union union && union.isUnchecked));
    }
    return core;
  }

  /** The union as documents name it. In a call, Python leaves out the wrapper of a scalar that every client knows. */
  public Type shown() {
    List<Type> all = Stream.concat(members.stream(), members.stream().filter(Fields.class::isInstance)
        .map(each -> each.fields().wrapped()).filter(Scalar.class::isInstance)).distinct().toList();
    return all.contains(ANYTHING) ? ANYTHING : all.size() == 1 ? all.get(0) : new Union(all, false);
  }

  /** The alternatives, and the types that callers may send without their wrappers. */
  public List<Type> choices() {
    if (choices == null) {
      choices = Stream.concat(alternatives().stream(), alternatives().stream().map(each -> each.fields().wrapped())
          .filter(Objects::nonNull).flatMap(each -> each.alternatives().stream())
          .filter(each -> each instanceof Single || each instanceof Fields)).distinct().toList();
    }
    return choices;
  }

  /** Returns the wrapper in which Python stores this choice, or null. */
  public Fields wrapperOf(Type choice) {
    return members.stream().map(Type::fields)
        .filter(each -> each.wrapped() != null && each.wrapped().alternatives().contains(choice)).findFirst()
        .orElse(null);
  }

  /** If all members have their tag under this name, returns those tags as an enum. Else null. */
  public Constants tags(Value name) {
    Map<String, Value> tags = new LinkedHashMap<>();
    for (Type member : members) {
      if (member.fields().tag() == null || !member.fields().tag().name().equals(name)) {
        return null;
      }
      tags.put(ValueParts.text(member.fields().tagValue()), member.fields().tagValue());
    }
    return tags.isEmpty() ? null : new Constants(tags, List.copyOf(tags.values()), Map.of());
  }

  /**
   * Returns the member that the value names by its tag or its class, or else the one that it fits best. Of scalars
   * that fit equally well, that is the first. Otherwise a tie gives the union of the candidates, which is empty if the
   * value can be of no member.
   */
  Type choose(Value value) {
    List<Type> best = new ArrayList<>(1);
    int least = IMPOSSIBLE - 1;
    for (Type choice : choices()) {
      int distance = isUnchecked && choice == ANYTHING ? UNFIT_PART - 1 : distance(value, choice, LEVELS);
      if (distance == NAMED) {
        return choice;
      } else if (distance < least) {
        best.clear();
        least = distance;
      }
      if (distance == least) {
        best.add(choice);
      }
    }
    return best.size() == 1 || !best.isEmpty() && !best.get(0).hasParts() ? best.get(0) : new Union(best, false);
  }

  /** False only if, near its top, the value lacks a required field or has a part of another type. */
  public static boolean mayHold(Type type, Value value) {
    return ofPart(value, type, 2 * LEVELS + 1) < UNFIT_PART;
  }

  private static int distance(Value given, Type type, int levels) {
    if (type == ANYTHING) {
      return ValueParts.hasParts(given) ? UNKNOWN_FIELD - 1 : 1;
    }
    Value value = Pickles.dataOf(given, type);
    if (type instanceof Fields fields) {
      return ofRecord(given, value, fields, levels);
    } else if (type instanceof Constants constants) {
      return constants.has(value) ? 0 : constants.hasOrHad(value) ? 1 : constants.read(value) != null ? 4 : IMPOSSIBLE;
    } else if (type instanceof Scalar scalar) {
      return ofScalar(given instanceof ForeignValue && ScalarKind.typeOf(given) != ANYTHING ? given : value, scalar);
    }
    Collection<Value> parts = !(type instanceof Mapping map) ? ValueParts.itemsOf(value)
        : value instanceof DictValue dict ? dict.entries().values() : map.holds(value) ? List.of() : null;
    if (parts == null || type instanceof Positions tuple && tuple.items().size() != parts.size()) {
      return IMPOSSIBLE;
    }
    int worst = 0;
    int index = 0;
    for (Value part : levels == 0 ? List.<Value>of() : parts) {
      worst = Math.max(worst, ofPart(part, type.part(Value.of(index++)), levels));
    }
    return worst;
  }

  private static int ofPart(Value part, Type declared, int levels) {
    return levels == 0 || part == Value.none() || declared.core() == ANYTHING ? 0
        : (declared.core() instanceof Union union ? union.choices() : declared.alternatives()).stream()
            .mapToInt(each -> Math.max(0, distance(part, each, levels - 1))).reduce(UNFIT_PART, Math::min);
  }

  private static int ofRecord(Value given, Value data, Fields fields, int levels) {
    if (fields.tag() != null) {
      return ((Constants) fields.tag().type()).hasOrHad(fields.tagIn(data)) ? NAMED : IMPOSSIBLE;
    }
    if (!(data instanceof DictValue record)) {
      return IMPOSSIBLE;
    } else if (given instanceof ForeignValue && given.typeName().equals(fields.owner().name())) {
      return NAMED;
    }
    int worst = 0;
    for (Field field : fields.all()) {
      Value part = field.in(record);
      if (part != null && field.type() instanceof Constants literal && literal.values().size() == 1
          && distance(part, literal, 0) == IMPOSSIBLE) {
        return IMPOSSIBLE;
      }
      worst = Math.max(worst, part != null ? ofPart(part, field.type(), levels)
          : field.mustBeGiven() && !field.isHidden() ? UNFIT_PART : 0);
    }
    // The further attributes of an instance may be those of a subclass, so they speak for no other member.
    return given instanceof ForeignValue ? worst < UNFIT_PART ? 0 : IMPOSSIBLE : worst + UNKNOWN_FIELD * (int) record
        .entries().keySet().stream().filter(name -> fields.findEver(name) == null && !fields.computes(name))
        .limit(UNFIT_PART).count();
  }

  private static int ofScalar(Value value, Scalar scalar) {
    Object read = scalar.read(value);
    boolean isWhole = value instanceof IntValue || value instanceof BigIntValue;
    if (read == null) {
      return scalar.kind() == ScalarKind.BYTES && value instanceof StringValue ? 3 : IMPOSSIBLE; // perhaps base64
    }
    return switch (scalar.kind()) {
      case TEXT, BYTES -> 0;
      case FLAG -> value instanceof BoolValue ? 0 : 4;
      case WHOLE -> isWhole ? 0 : ((Number) read).doubleValue() % 1 == 0 ? 4 : IMPOSSIBLE;
      case REAL -> value instanceof FloatValue ? 0 : isWhole ? 1 : 3;
      case MOMENT, ZONED, LOCAL -> read instanceof LocalDate ? 3 : 2;
      case DATE -> read instanceof LocalDate ? 2 : IMPOSSIBLE;
      case TIME -> value instanceof StringValue text && !text.value().contains(":") ? 4 : 2;
      default -> 2;
    };
  }
}
