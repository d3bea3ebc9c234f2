package io.holdfast.types.collection;

import io.holdfast.model.Default;
import io.holdfast.types.SharedValue;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.Repr;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class ValueObject extends BuiltInObject<ValueObject.ValueFact> implements SharedValue<Value> {
  /** What {@link #repr} shows of it. */
  private static final int LONGEST_TYPECODE = 1_000;
  sealed interface ValueFact permits Became {
  }

  record Became(Value value) implements ValueFact {
  }

  private final Value typecode;
  private Value value;

  ValueObject(@Default("\"i\"") Value typecode, @Default("0") Value value) {
    this.typecode = typecode;
    this.value = value;
  }

  @Override
  public Future<Value> get() {
    return Future.succeededFuture(value);
  }

  @Override
  public Future<Void> set(Value newValue) {
    commit(new Became(admitted(newValue)));
    return DONE;
  }

  @Override
  public Future<Value> getAndSet(Value newValue) {
    Value before = value;
    commit(new Became(admitted(newValue)));
    return Future.succeededFuture(before);
  }

  @Override
  public Future<Boolean> compareAndSet(Value expected, Value newValue) {
    boolean same = value.equals(expected);
    if (same) {
      commit(new Became(admitted(newValue)));
    }
    return Future.succeededFuture(same);
  }

  @Override
  public Future<Value> add(Value amount) {
    Value sum = Arithmetic.sum(value, amount);
    commit(new Became(admitted(sum)));
    return Future.succeededFuture(sum);
  }

  @Override
  public Future<Value> typecode() {
    return Future.succeededFuture(typecode);
  }

  @Override
  public Future<String> repr() {
    String start = "Value(" + Repr.of(typecode, LONGEST_TYPECODE) + ", ";
    return Future.succeededFuture(start + Repr.of(value, Repr.MAX_LENGTH - start.length() - 1) + ')');
  }

  @Override
  protected void change(ValueFact fact) {
    Value before = value;
    undos.add(() -> value = before);
    value = ((Became) fact).value();
  }

  @Override
  protected Stream<ValueFact> snapshot() {
    return Stream.of(new Became(value));
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("typecode", typecode);
  }
}
