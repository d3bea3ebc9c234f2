package io.holdfast.contract;

import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an argument or a result is on the wire: as text for people, and as JSON for those who generate clients. */
sealed interface Kind {
  /** As {@code docs/operations.md} writes it. */
  String text();

  /** An argument or an entry of this kind. The page's notation says what is left out. */
  default String textOf(String name) {
    String text = name.endsWith("?") && this instanceof OrNull optional ? optional.kind().text() : text();
    return text.equals("value") || text.equals(name) || text.equals("integer") && name.matches(".*_ms\\??") ? name
        : name + ": " + text;
  }

  /** As {@code clients/types.json} has it: text, or an object with one entry. */
  Object json();

  /** The dicts that {@link #text} refers to by name. */
  default Stream<Entries> dicts() {
    return Stream.empty();
  }

  /** One that has a name: {@code integer}. */
  record Named(String name) implements Kind {
    @Override
    public String text() {
      return name;
    }

    @Override
    public Object json() {
      return name;
    }
  }

  /** Any value, which users of a typed client can declare: the {@code V} of a {@code SharedQueue<V>}. */
  record Variable(String name) implements Kind {
    @Override
    public String text() {
      return "value";
    }

    @Override
    public Object json() {
      return JsonObject.of("variable", name);
    }
  }

  /** A list whose items are all of one kind. */
  record ListOf(Kind item) implements Kind {
    @Override
    public String text() {
      return item.text().equals("value") ? "list" : "list[" + item.text() + "]";
    }

    @Override
    public Object json() {
      return JsonObject.of("list_of", item.json());
    }

    @Override
    public Stream<Entries> dicts() {
      return item.dicts();
    }
  }

  /** One that may also be null. */
  record OrNull(Kind kind) implements Kind {
    @Override
    public String text() {
      return kind.text().equals("value") ? "value" : kind.text() + "|null";
    }

    @Override
    public Object json() {
      return JsonObject.of("or_null", kind.json());
    }

    @Override
    public Stream<Entries> dicts() {
      return kind.dicts();
    }
  }

  /** One of these texts. */
  record OneText(List<String> texts) implements Kind {
    @Override
    public String text() {
      return texts.stream().map(text -> "\"" + text + "\"").collect(Collectors.joining("|"));
    }

    @Override
    public Object json() {
      return JsonObject.of("one_of", new JsonArray(texts));
    }
  }

  /** A dict with these entries. */
  record Entries(String name, Map<String, Kind> entries) implements Kind {
    @Override
    public String text() {
      return name;
    }

    String definition() {
      return entries.entrySet().stream().map(entry -> entry.getValue().textOf(entry.getKey()))
          .collect(Collectors.joining(", ", "{", "}"));
    }

    @Override
    public Object json() {
      JsonObject kinds = new JsonObject();
      entries.forEach((name, kind) -> kinds.put(name, kind.json()));
      return JsonObject.of("dict_with", kinds);
    }

    @Override
    public Stream<Entries> dicts() {
      return Stream.of(this);
    }
  }

  /** One of several dicts. The entry {@code type} of each is a text that no other has. */
  record AnyOf(List<Kind> kinds) implements Kind {
    @Override
    public String text() {
      return kinds.stream().map(Kind::text).collect(Collectors.joining("|"));
    }

    @Override
    public Object json() {
      return JsonObject.of("any_of", new JsonArray(kinds.stream().map(Kind::json).toList()));
    }

    @Override
    public Stream<Entries> dicts() {
      return kinds.stream().flatMap(Kind::dicts);
    }
  }

  /** The kind of the values that this Java type stands for in a declaration. */
  static Kind of(Type type) {
    if (type instanceof TypeVariable<?> variable) {
      return new Variable(variable.getName());
    }
    if (type instanceof WildcardType wildcard) {
      return of(wildcard.getUpperBounds()[0]);
    }
    if (type instanceof ParameterizedType generic) {
      Class<?> raw = (Class<?>) generic.getRawType();
      Kind first = of(generic.getActualTypeArguments()[0]);
      return raw == List.class ? first.equals(new Named("value")) ? new Named("list") : new ListOf(first)
          : raw == Optional.class ? new OrNull(first)
          : raw == Map.class ? new Named("dict")
          : raw == Iterable.class ? new Named("iterable") : of(raw);
    }
    return of((Class<?>) type);
  }

  /** The kind of an operation's result. */
  static Kind ofResult(OperationModel operation) {
    return of(((ParameterizedType) operation.method().getGenericReturnType()).getActualTypeArguments()[0]);
  }

  private static Kind of(Class<?> type) {
    if (type.isRecord() && !Value.class.isAssignableFrom(type) && type != Wait.class) {
      return entries(type, new LinkedHashMap<>());
    }
    if (type.isSealed() && !Value.class.isAssignableFrom(type)) {
      return new AnyOf(Arrays.stream(type.getPermittedSubclasses()).map(each -> entries(each, new LinkedHashMap<>(
          Map.of("type", new OneText(List.of(Names.snakeCase(each.getSimpleName()))))))).toList());
    }
    if (type.isEnum()) {
      return new OneText(Arrays.stream(type.getEnumConstants())
          .map(each -> each.toString().toLowerCase(Locale.ROOT)).toList());
    }
    if (Value.class.isAssignableFrom(type)) {
      return new Named(type == Value.class ? "value"
          : type.getSimpleName().replace("Value", "").toLowerCase(Locale.ROOT));
    }
    return new Named(switch (type.getSimpleName()) {
      case "long", "Long", "int", "Integer", "BigInteger" -> "integer";
      case "boolean", "Boolean" -> "bool";
      case "double", "Double" -> "float";
      case "String" -> "text";
      case "byte[]" -> "bytes";
      case "Void" -> "null";
      case "Wait" -> "wait";
      case "Object" -> "value";
      default -> throw new AssertionError("say here how " + type + " is written in the value form");
    });
  }

  private static Kind entries(Class<?> record, Map<String, Kind> entries) {
    for (RecordComponent component : record.getRecordComponents()) {
      String mayBeMissing = component.isAnnotationPresent(AbsentIfEmpty.class) ? "?" : "";
      entries.put(Names.snakeCase(component.getName()) + mayBeMissing, of(component.getGenericType()));
    }
    Class<?> outer = record.getEnclosingClass();
    String prefix = outer != null && outer.isRecord() ? outer.getSimpleName() + "." : "";
    return new Entries(prefix + record.getSimpleName(), entries);
  }
}
