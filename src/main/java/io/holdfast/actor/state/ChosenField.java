package io.holdfast.actor.state;

import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** A field that a revert has chosen, in states of the running class's version. For one thread. */
@ApiStatus.Internal
public final class ChosenField {
  private final StatePath path;
  private final ClassSchema running;
  private final Supplier<List<Type>> versions;

  /** @param known the schemas that the type has had */
  public ChosenField(String path, ClassSchema running, List<ClassSchema> known) {
    this.path = StatePath.of(Value.of(path));
    this.running = running;
    versions = ReadPolicy.among(known, ClassSchema::state);
  }

  /** Returns the state with the running class's names and defaults. */
  public static DictValue completed(DictValue state, ClassSchema running, List<ClassSchema> known) {
    return (DictValue) new ReadPolicy(ReadFor.SEARCH, ReadPolicy.among(known, ClassSchema::state))
        .read(state, running.state());
  }

  /** Throws {@code BadArguments} if the class has no such field. */
  public void require(String advice) {
    path.requireIn(running.state(), advice);
  }

  public boolean mayExist() {
    return path.findIn(running.state()) != null;
  }

  /** Returns its value in a {@link #completed} state, or nothing. */
  public List<Value> in(DictValue state) {
    return Stream.ofNullable(path.throughWrappers(state, running.state()).in(state, running.state()).value()).toList();
  }

  /** Returns the state with that value, or without the field. Throws {@code BadArguments} if it lacks the place. */
  public DictValue with(DictValue state, List<Value> value) {
    Type type = running.state();
    DictValue ready = in(state).isEmpty() ? path.prepared(state, type, versions) : state;
    return value.isEmpty() && in(ready).isEmpty() ? state
        : path.throughWrappers(ready, type).with(ready, value.isEmpty() ? null : value.get(0), type);
  }
}
