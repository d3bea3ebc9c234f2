package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.value.Value;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** How the objects of one class are stored. */
sealed interface FieldLayout permits FieldLayout.Scalar, FieldLayout.Holding, FieldLayout.Items, FieldLayout.OfArray,
    FieldLayout.Given, FieldLayout.Refused, ObjectLayout {

  /** The name of the class in a state. */
  String name();

  /**
   * An immutable value without an identity.
   *
   * @param type the public class or interface that it is read as
   */
  record Scalar(Class<?> type, Function<Object, Value> write, Function<Value, Object> read) implements FieldLayout {
    @Override
    public String name() {
      return type.getName();
    }
  }

  /**
   * A JDK class with one part, such as an atomic or an unmodifiable view.
   *
   * @param partType gives the declared type of the part, from that of the holder
   * @param fill null if the part cannot be replaced
   * @param sharesPart whether the part is the holder's own object, and not a copy of its data
   */
  record Holding(String name, UnaryOperator<JavaType> partType, UnaryOperator<Object> part, UnaryOperator<Object> make,
      BiConsumer<Object, Object> fill, boolean sharesPart) implements FieldLayout {
  }

  /**
   * A collection or map of the JDK.
   *
   * @param rule gives what it has besides its items, such as a comparator; null for nothing
   * @param make makes an empty one with a rule
   * @param freeze null, or for an immutable class: makes the result of what {@code make} has made
   */
  record Items(String name, boolean isMap, UnaryOperator<Object> rule, UnaryOperator<Object> make,
      UnaryOperator<Object> freeze) implements FieldLayout {
    boolean hashesWhenFrozen() {
      return name.equals("Set.of") || name.equals("Map.of");
    }
  }

  record OfArray(Class<?> type) implements FieldLayout {
    @Override
    public String name() {
      return type.getName();
    }
  }

  /**
   * What only a factory or a constructor can make.
   *
   * @param isFunction false for one of the {@link Dependencies}
   */
  record Given(String name, boolean isFunction) implements FieldLayout {
  }

  record Refused(String name, String why) implements FieldLayout {
  }
}
