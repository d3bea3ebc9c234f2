package io.holdfast.model.binding.records;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.ContainerUse;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.checks.Rings;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts the calls of one container, such as a dict, whose values may be in several {@link RecordForm}s. The host
 * compares values without knowing their classes, so the client looks for each form. Thread-safe.
 */
@ApiStatus.Internal
public final class StoredRecords {
  /** For objects without annotated records. It converts as the operation itself does. */
  public static final StoredRecords NONE = new StoredRecords(null);
  /** The handler of a proxy that knows its container. */
  public interface OfProxy {
    String containerName();
  }

  private final Object container;

  private StoredRecords(Object container) {
    this.container = container;
  }

  /** Returns {@link #NONE} unless the type is a built-in container of annotated records. */
  public static StoredRecords of(TypeModel type, String name) {
    return type.storesAnnotatedRecords() ? new StoredRecords(name) : NONE;
  }

  /** Returns the conversion as one of values that come from this container, or go there. */
  public <A, B> Function<A, B> converting(Function<A, B> conversion) {
    return this == NONE ? conversion : ContainerUse.converting(container, conversion);
  }

  /** Converts a value that the host compares with a stored one. */
  public Value expected(Supplier<Value> conversion) {
    return this == NONE ? conversion.get() : new ContainerUse(container, true, false).apply(conversion);
  }

  /** As {@link OperationModel#arguments(Object[])}. */
  public Arguments arguments(OperationModel operation, Object[] objects) {
    if (this == NONE) {
      return operation.arguments(objects);
    }
    int at = comparedParameter(operation);
    return at < 0 ? new ContainerUse(container, false, false).apply(() -> operation.arguments(objects))
        : expecting(operation, objects, expected(() -> Rings.toValue(conversion(operation, at), objects[at])), false);
  }

  private Arguments expecting(OperationModel operation, Object[] objects, Value expected, boolean keepsAll) {
    int at = comparedParameter(operation);
    return new ContainerUse(container, false, keepsAll).apply(() -> Arguments.positional(IntStream
        .range(0, objects.length).mapToObj(i -> i == at ? expected
            : Rings.toValue(conversion(operation, i), objects[i])).toList()));
  }

  /**
   * Makes a call. If it compares a value and may have missed another form of it, a further call looks for that.
   *
   * @param first what {@link #arguments} returned
   * @param send makes one call, and converts its result
   */
  public Future<Object> call(OperationModel operation, Object[] objects, Arguments first,
      Function<Arguments, Future<Object>> send) {
    if (this == NONE) {
      return send.apply(first);
    }
    List<Arguments> others = inOtherForms(operation, objects, first);
    Future<Object> answer = send.apply(first);
    for (Arguments other : others) {
      answer = either(operation, answer, () -> send.apply(other));
    }
    return answer;
  }

  private static Future<Object> either(OperationModel operation, Future<Object> answer, Supplier<Future<Object>> next) {
    return switch (operation.name()) { // the reads leave at once, so that no later call comes between them
      case "count" -> {
        Future<Object> other = next.get();
        yield answer.compose(some -> other.map(more -> (Integer) some + (Integer) more));
      }
      case "index" -> {
        Future<Object> other = next.get();
        yield answer.compose(one -> other.<Object>map(two -> Math.min((Integer) one, (Integer) two))
            .recover(why -> isMissing(why) ? answer : other), why -> isMissing(why) ? other : answer);
      }
      default -> answer.compose(found -> Boolean.FALSE.equals(found) ? next.get() : answer,
          why -> isMissing(why) ? next.get() : answer);
    };
  }

  private static boolean isMissing(Throwable failure) {
    return failure instanceof Failed failed && failed.type().equals("ValueError");
  }

  /** The arguments with each other value that is read as the same object. */
  private List<Arguments> inOtherForms(OperationModel operation, Object[] objects, Arguments first) {
    int at = comparedParameter(operation);
    if (at < 0) {
      return List.of();
    }
    Conversion conversion = conversion(operation, at);
    Supplier<Value> expected = () -> conversion.toValue(objects[at]);
    Value plain = RecordForm.PLAIN.attempt(expected);
    RecordForm form = RecordForm.current();
    List<Value> others = RecordForm.inStoredForms(expected).distinct()
        .filter(other -> !first.value(at).equals(other) && form.restores(conversion, other, plain)).toList();
    boolean keepsAll = !others.isEmpty() && !form.restores(conversion, RecordForm.ANNOTATED.attempt(expected), plain);
    return others.stream().map(other -> expecting(operation, objects, other, keepsAll)).toList();
  }

  /** Returns true if a release would have stored the object as this value. */
  public static boolean isFormOf(Value stored, Supplier<Value> conversion) {
    return RecordForm.inStoredForms(conversion).anyMatch(stored::equals);
  }

  /** Keys and the members of sets are tuples, which have only one form. */
  private static int comparedParameter(OperationModel operation) {
    String name = switch (operation.name()) {
      case "compare_and_set", "remove_if" -> "expected";
      case "contains", "count", "index", "remove" -> "item";
      default -> null;
    };
    return name == null ? -1 : operation.parameters().stream().map(ParameterModel::name).toList().indexOf(name);
  }

  private static Conversion conversion(OperationModel operation, int parameter) {
    return operation.parameters().get(parameter).conversion();
  }
}
