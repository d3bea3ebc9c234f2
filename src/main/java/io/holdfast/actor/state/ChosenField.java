package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.fields.PlainFields;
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

  /** Returns the state with the running class's names and defaults. A plain class's fields stay as they are. */
  public static DictValue completed(DictValue state, ClassSchema running, List<ClassSchema> known) {
    return running.isOfFields() ? state
        : (DictValue) new ReadPolicy(ReadFor.SEARCH, ReadPolicy.among(known, ClassSchema::state))
            .read(state, running.state());
  }

  /** Throws {@code BadArguments} if the class has no such field. */
  public void require(String advice) {
    path.requireIn(running.state(), advice);
    if (running.isOfFields() && path.toString().contains(".")) { // it may lead through a reference or a wrapper
      throw new BadArguments("'" + path + "' is a part of a field, and a key's fields go back only as a whole; name "
          + "the field that it is in");
    }
  }

  /** Whether one of these values of the field shares an object, whose number has a meaning only in its own state. */
  public boolean isShared(List<Value> one, List<Value> other) {
    return running.isOfFields() && Stream.concat(one.stream(), other.stream()).anyMatch(PlainFields::hasReferences);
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
    if (running.isOfFields()) {
      require("");
      if (isShared(in(state), value)) {
        throw new BadArguments("'" + path + "' shares an object with another field; revert the whole key");
      }
    }
    DictValue ready = in(state).isEmpty() && !running.isOfFields() ? path.prepared(state, type, versions) : state;
    return value.isEmpty() && in(ready).isEmpty() ? state
        : path.throughWrappers(ready, type).with(ready, value.isEmpty() ? null : value.get(0), type);
  }
}
