package io.holdfast.api;

import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.Scalar.Tagged;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.schema.Type.Named;
import io.holdfast.schema.Type.Positions;
import io.holdfast.schema.Union;
import io.holdfast.value.BoolValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spells types in TypeScript, as {@code clients/node/lib/values.js} encodes and decodes their values.
 *
 * @param names gives the name of a named type in this view
 * @param imports gets the names of the client's types that were used
 */
record NodeTypes(View view, Function<Named, String> names, Set<String> imports) {
  private static final long MOST_SAFE = (1L << 53) - 1;

  /** One type has up to three forms: Node may pass more than it gets, and Python stores others than it returns. */
  enum View { RESULT, INPUT, STORED }

  String of(Type type) {
    return members(type).distinct().collect(Collectors.joining(" | "));
  }

  /** The members of a record, each as {@code name: type}. */
  List<String> properties(Fields fields) {
    return Stream.concat(fields.all().stream().map(each -> property(each, fields)),
        fields.owner().keepsUnknown() ? Stream.of("[other: string]: unknown") : Stream.empty()).toList();
  }

  private String property(Field field, Fields of) {
    boolean mayBeUnset = view == View.STORED && of.owner().inModel() && field.absent() == Value.none();
    boolean isOptional = view == View.INPUT ? !field.mustBeGiven()
        : field.mayBeOmitted() || field.isHidden() || mayBeUnset;
    return TypeScriptText.property(field.name().value()) + (isOptional ? "?: " : ": ") + of(field.type());
  }

  private Stream<String> members(Type declared) {
    Type type = declared instanceof Union union ? union.shown() : declared;
    if (type instanceof Named named) {
      return Stream.of(names.apply(named));
    } else if (type instanceof Union union) {
      return union.members().stream().flatMap(this::members);
    } else if (type instanceof Scalar scalar) {
      return scalar(scalar);
    } else if (type instanceof Constants constants) {
      return constants.values().stream().map(this::constant);
    } else if (type instanceof Items items) {
      return items(items);
    } else if (type instanceof Positions tuple) {
      return Stream.of(readonly() + tuple.items().stream().map(this::of).collect(Collectors.joining(", ", "[", "]")));
    } else if (type instanceof Mapping map) {
      return mapping(map);
    } else if (type instanceof Fields fields) {
      List<String> properties = properties(fields);
      return Stream.of(properties.isEmpty() ? "Record<string, never>" : "{ " + String.join("; ", properties) + " }");
    }
    return Stream.of(type == Type.NULL ? "null" : anything());
  }

  private String anything() {
    return view == View.INPUT ? "unknown" : "any";
  }

  private String readonly() {
    return view == View.INPUT ? "readonly " : "";
  }

  private String imported(String name) {
    imports.add(name);
    return name;
  }

  private Stream<String> scalar(Scalar scalar) {
    return switch (scalar.kind()) {
      case FLAG -> Stream.of("boolean");
      case REAL -> Stream.of("number");
      case WHOLE -> Stream.of(scalar.format().equals("int32") ? "number" : imported("Integer"));
      case BYTES -> Stream.of(view == View.INPUT ? "Uint8Array" : "Buffer");
      case MOMENT, LOCAL -> spelled(scalar, false);
      default -> spelled(scalar, true);
    };
  }

  /** A type that is text in some places, and a {@code Literal} or a {@code Date} in others. */
  private Stream<String> spelled(Scalar scalar, boolean isLiteral) {
    if (!isTagged(scalar)) {
      return Stream.of(scalar.isCounted() ? imported("Integer") : "string");
    }
    String tagged = isLiteral ? imported("Literal") : "Date";
    return view != View.INPUT ? Stream.of(tagged) : scalar.kind() == ScalarKind.DECIMAL
        ? Stream.of("string", "number", tagged) : Stream.of("string", tagged);
  }

  private String constant(Value value) {
    if (value instanceof StringValue text) {
      return TypeScriptText.literal(text.value());
    } else if (value instanceof BoolValue flag) {
      return Boolean.toString(flag.value());
    } else if (value instanceof IntValue number && number.value() >= -MOST_SAFE && number.value() <= MOST_SAFE) {
      return Long.toString(number.value());
    }
    return value == Value.none() ? "null" : value instanceof FloatValue ? "number" : anything();
  }

  /** Members that have parts come as tuples, or in a list if they have no such form. */
  private Stream<String> items(Items items) {
    List<String> item = members(items.item()).distinct().toList();
    String any = String.join(" | ", item);
    String array = readonly() + (item.size() > 1 || any.startsWith("readonly ") ? "(" + any + ")" : any) + "[]";
    if (!items.isSet()) {
      return Stream.of(array);
    }
    boolean areTuples = items.item().alternatives().stream().allMatch(Positions.class::isInstance);
    boolean mayBeList = items.item().hasParts() && !areTuples;
    String set = "Set<" + (mayBeList || areTuples && view == View.INPUT ? imported("Tuple") : any) + ">";
    return view == View.INPUT ? Stream.of(array, "Readonly" + set) : mayBeList ? Stream.of(array, set) : Stream.of(set);
  }

  /** A map arrives as a plain object if all its keys are text, and so does an empty one. */
  private Stream<String> mapping(Mapping map) {
    String values = of(map.values());
    String object = "{ " + readonly() + "[key: string]: " + values + " }";
    List<Type> keys = map.shownKeys().alternatives();
    if (keys.stream().allMatch(each -> each instanceof Constants constants && constants.areText())) {
      return Stream.of("{ " + readonly() + "[key in " + of(map.shownKeys()) + "]?: " + values + " }");
    }
    long texts = keys.stream().filter(this::takesText).count();
    if (texts == keys.size() && !keys.contains(Type.ANYTHING)) {
      return Stream.of(object);
    }
    String asMap = (view == View.INPUT ? "ReadonlyMap<" : "Map<")
        + (map.shownKeys().hasParts() ? imported("Tuple") : of(map.shownKeys())) + ", " + values + ">";
    String asObject = texts > 0 ? object : "Record<string, undefined>";
    return !map.takesPairs() ? Stream.of(asMap, asObject) : Stream.of(asMap, asObject,
        of(new Items(new Positions(List.of(map.shownKeys(), map.values()), "", List.of()), false, false, "")));
  }

  private boolean takesText(Type key) {
    if (key instanceof Scalar scalar) {
      return scalar.kind().isText() && scalar.kind() != ScalarKind.BYTES
          && (view == View.INPUT || !isTagged(scalar) && !scalar.isCounted());
    }
    return key == Type.ANYTHING || key instanceof Constants constants && constants.areText();
  }

  private boolean isTagged(Scalar scalar) {
    return scalar.tagged() == Tagged.ALWAYS || scalar.tagged() == Tagged.IN_CALLS && view != View.STORED;
  }
}
