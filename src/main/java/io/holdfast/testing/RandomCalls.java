package io.holdfast.testing;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws calls of a class. The arguments have few values, so that a call often meets what an earlier one has left. */
final class RandomCalls {
  private static final int VALUES = 8;
  private static final int DEEPEST = 4;
  /** A record may refuse most of its random components. */
  private static final int ATTEMPTS = 50;
  private static final List<String> CURRENCIES = List.of("EUR", "USD", "JPY", "CHF", "GBP", "SEK", "INR", "BRL");
  private static final Map<Class<?>, IntFunction<Object>> SCALARS = Map.ofEntries(
      Map.entry(Boolean.class, n -> n % 2 == 0),
      Map.entry(Character.class, n -> (char) ('a' + n)),
      Map.entry(Double.class, n -> n * 1.5),
      Map.entry(Float.class, n -> n * 1.5),
      Map.entry(BigDecimal.class, n -> BigDecimal.valueOf(n * 125L, 2)),
      Map.entry(byte[].class, n -> new byte[] {(byte) n}),
      Map.entry(Duration.class, Duration::ofHours),
      Map.entry(Instant.class, n -> Instant.EPOCH.plus(Duration.ofDays(n * 5_000L))),
      Map.entry(LocalDate.class, n -> LocalDate.EPOCH.plusDays(n * 5_000L)),
      Map.entry(LocalDateTime.class, n -> LocalDate.EPOCH.plusDays(n * 5_000L).atTime(n, 0)),
      Map.entry(UUID.class, n -> new UUID(0, n)),
      Map.entry(Currency.class, n -> Currency.getInstance(CURRENCIES.get(n))));

  private final Random random;
  private final List<String> texts;

  RandomCalls(long seed) {
    this(new Random(seed), IntStream.range(0, VALUES).mapToObj(n -> "k" + n).toList());
  }

  RandomCalls(Random random, List<String> texts) {
    this.random = random;
    this.texts = texts;
  }

  /** @param methods empty for all that can be called */
  List<ScriptedCall> of(TypeModel model, List<String> methods, int count) {
    List<List<OperationModel>> choices = new ArrayList<>();
    for (String name : !methods.isEmpty() ? methods : model.operations().stream().map(OperationModel::name)
        .filter(each -> !each.equals("close")).sorted().toList()) {
      OperationModel named = model.operation(Names.snakeCase(name));
      List<OperationModel> callable = (named.overloads().isEmpty() ? List.of(named) : named.overloads()).stream()
          .filter(each -> draw(model, each).isPresent()).toList();
      if (!callable.isEmpty()) {
        choices.add(callable);
      } else if (!methods.isEmpty()) {
        throw new IllegalArgumentException("the kit cannot make arguments for " + name + "; give them to call()");
      }
    }
    if (choices.isEmpty()) {
      throw new IllegalArgumentException("the kit cannot make arguments for any method; give them to call()");
    }
    return Stream.generate(() -> draw(model, any(any(choices)))).flatMap(Optional::stream).limit(count).toList();
  }

  <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** The arguments may fit another overload better, and then call that, as they would on a host. */
  private Optional<ScriptedCall> draw(TypeModel model, OperationModel operation) {
    for (int i = 0; i < ATTEMPTS; i++) {
      List<Value> values = operation.parameters().stream().map(each -> value(operation.resolve(each.type()), 0))
          .toList();
      if (values.stream().allMatch(Objects::nonNull)) {
        ScriptedCall call = new ScriptedCall(nameOf(operation),
            values.stream().map(ValueJson::toText).toList(), null, null);
        if (model.operation(call.operation()).accepts(call.arguments())) {
          return Optional.of(call);
        }
      }
    }
    return Optional.empty();
  }

  /** Its Java name, unless an annotation has renamed it. */
  private static String nameOf(OperationModel operation) {
    String inJava = operation.method().getName();
    return Names.snakeCase(inJava).equals(operation.name()) ? inJava : operation.name();
  }

  /** Returns null for a type that it cannot make. */
  private Value value(JavaType type, int depth) {
    Class<?> raw = MethodType.methodType(type.getRawClass()).wrap().returnType();
    if (depth > DEEPEST) {
      return Value.none();
    } else if (SCALARS.containsKey(raw)) {
      return JavaValues.toValue(SCALARS.get(raw).apply(random.nextInt(VALUES)));
    } else if (Number.class.isAssignableFrom(raw)) {
      return Value.of(random.nextInt(VALUES));
    } else if (raw.isAssignableFrom(String.class)) {
      return Value.of(any(texts));
    } else if (raw.isEnum() && raw.getEnumConstants().length > 0) {
      return JavaValues.toValue(any(List.of(raw.getEnumConstants())));
    } else if (raw == Optional.class) {
      return random.nextBoolean() ? Value.none() : value(type.containedTypeOrUnknown(0), depth + 1);
    } else if (type.isMapLikeType()) {
      Value key = value(type.getKeyType(), depth + 1);
      Value item = value(type.getContentType(), depth + 1);
      return key == null || item == null || key instanceof DictValue ? null : new DictValue(Map.of(key, item));
    } else if (type.isContainerType()) {
      List<Value> items = IntStream.rangeClosed(0, random.nextInt(3))
          .mapToObj(i -> value(type.getContentType(), depth + 1)).toList();
      return items.contains(null) ? null : Value.list(items);
    }
    return raw.isRecord() ? components(type, depth) : null;
  }

  private Value components(JavaType record, int depth) {
    Map<Value, Value> parts = new LinkedHashMap<>();
    for (RecordComponent each : record.getRawClass().getRecordComponents()) {
      parts.put(Value.of(Names.snakeCase(each.getName())),
          value(TypeFactory.defaultInstance().resolveMemberType(each.getGenericType(), record.getBindings()),
              depth + 1));
    }
    return parts.containsValue(null) ? null : new DictValue(parts);
  }
}
