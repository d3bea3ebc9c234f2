package io.holdfast.model.binding;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.TypeModel;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts the calls of one container, such as a dict, that may hold annotated records in two {@link RecordForm}s. The
 * host compares values without knowing their classes, so the client looks for both forms. Thread-safe.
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
        : expecting(operation, objects, expected(() -> conversion(operation, at).toValue(objects[at])), false);
  }

  private Arguments expecting(OperationModel operation, Object[] objects, Value expected, boolean keepsAll) {
    int at = comparedParameter(operation);
    return new ContainerUse(container, false, keepsAll).apply(() -> Arguments.positional(IntStream
        .range(0, objects.length).mapToObj(i -> i == at ? expected
            : conversion(operation, i).toValue(objects[i])).toList()));
  }

  /**
   * Makes a call. If it compares a record and may have missed its other form, a second call looks for that.
   *
   * @param first what {@link #arguments} returned
   * @param send makes one call, and converts its result
   */
  public Future<Object> call(OperationModel operation, Object[] objects, Arguments first,
      Function<Arguments, Future<Object>> send) {
    Arguments second = this == NONE ? null : inOtherForm(operation, objects, first);
    if (second == null) {
      return send.apply(first);
    }
    Future<Object> answer = send.apply(first);
    return switch (operation.name()) { // the two reads leave at once, so that no later call comes between them
      case "count" -> {
        Future<Object> other = send.apply(second);
        yield answer.compose(some -> other.map(more -> (Integer) some + (Integer) more));
      }
      case "index" -> {
        Future<Object> other = send.apply(second);
        yield answer.compose(one -> other.<Object>map(two -> Math.min((Integer) one, (Integer) two))
            .recover(why -> isMissing(why) ? answer : other), why -> isMissing(why) ? other : answer);
      }
      default -> answer.compose(found -> Boolean.FALSE.equals(found) ? send.apply(second) : answer,
          why -> isMissing(why) ? send.apply(second) : answer);
    };
  }

  private static boolean isMissing(Throwable failure) {
    return failure instanceof Failed failed && failed.type().equals("ValueError");
  }

  /** Returns null unless another value is read as the same record. */
  private Arguments inOtherForm(OperationModel operation, Object[] objects, Arguments first) {
    int at = comparedParameter(operation);
    if (at < 0) {
      return null;
    }
    Conversion conversion = conversion(operation, at);
    Value plain = RecordForm.PLAIN.attempt(() -> conversion.toValue(objects[at]));
    Value annotated = RecordForm.ANNOTATED.attempt(() -> conversion.toValue(objects[at]));
    Value other = first.value(at).equals(plain) ? annotated : plain;
    RecordForm form = RecordForm.current();
    return first.value(at).equals(other) || !form.restores(conversion, other, plain) ? null
        : expecting(operation, objects, other, !form.restores(conversion, annotated, plain));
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
