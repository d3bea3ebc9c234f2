package io.holdfast.actor.preflight;

import io.holdfast.model.call.ActorNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** The code that is about to be deployed, in either language. It reads values, and runs no operation. Methods block. */
@ApiStatus.Internal
public interface NewCode extends AutoCloseable {

  /**
   * A class of actors or keys, or a Java interface of tasks.
   *
   * @param schema empty if the class is too large to have one
   * @param textKeys by the names of its entries, whether their keys are text
   */
  record Declared(String name, boolean isJava, boolean hasActors, long version, Optional<Value> schema,
      Map<String, Boolean> textKeys, boolean sendsChanges) {

    /** Whether it is a plain class. Its schema then has only its methods, and each key declares its own entries. */
    boolean hasKeys() {
      return schema.orElse(null) instanceof DictValue document && document.get("x-fields") != null;
    }
  }

  /**
   * A stored value to read.
   *
   * @param reader {@code state}, {@code entry}, {@code operation}, {@code task}, or {@code message} to a key
   * @param name of the entries, the operation or the task
   * @param names of the parameters, if the arguments were stored with them
   * @param slot the position or name of an argument that is not known yet
   * @param actor the name of the actor that has stored it
   */
  record Sample(String type, String reader, String name, long version, Value value, Optional<List<String>> names,
      Optional<Value> slot, String actor) {

    /** Of a state or an entry. */
    Sample(String actor, String reader, String name, long version, Value value) {
      this(ActorNames.type(actor), reader, name, version, value, Optional.empty(), Optional.empty(), actor);
    }
  }

  List<Declared> declared();

  /** Gives the readers of this type the schemas that a host would give them. */
  void remember(String type, List<Value> schemas);

  /** Gives it the handles that the instances of some keys have got, by their names. It forgets the earlier ones. */
  default void useHandles(Map<String, Object> handles) {
  }

  /** As in {@link Declared}, for the entries of this actor or key. */
  default Map<String, Boolean> textKeys(Declared type, String actor) {
    return type.textKeys();
  }

  /** Returns the trial of each sample, in their order. */
  List<Trial> read(List<Sample> samples);

  @Override
  default void close() {
  }
}
