package io.holdfast.value;

import java.util.List;
import java.util.Objects;

/**
 * A value that only one language understands, kept as parts and given back unchanged: never executed, never loaded as a
 * class. Two are equal when their parts are. One whose parts say that it is a number, a text, bytes, a tuple, a list or
 * a dict in Python is also equal to such a value.
 */
public final class ForeignValue implements Value {
  private final String language;
  private final String type;
  private final Value parts;
  // Each is this value itself when there is none, and null until somebody asks; two threads may find the same twice.
  private Object number;
  private Value plain;

  /**
   * A value of that language.
   *
   * @param language who understands it: {@code python}, {@code java} …
   * @param type that language's name of the kind, for example {@code decimal.Decimal}
   * @param parts what it is made of
   */
  public ForeignValue(String language, String type, Value parts) {
    this.language = Objects.requireNonNull(language, "language");
    this.type = Objects.requireNonNull(type, "type");
    this.parts = Objects.requireNonNull(parts, "parts");
  }

  /** Who understands it. */
  public String language() {
    return language;
  }

  /** That language's name of the kind. */
  public String type() {
    return type;
  }

  /** What it is made of. */
  public Value parts() {
    return parts;
  }

  /** The value of another kind that it is in Python, too; null when there is none. */
  Value plain() {
    Value found = plain;
    if (found == null) {
      found = language.equals(PythonData.PYTHON) ? PlainEquivalent.of(this) : null;
      plain = found == null ? this : found;
    }
    return found == this ? null : found;
  }

  /**
   * The value of the model that any of its operations can use in the place of this one: the int of an {@code np.int64},
   * the text of an instance of a subclass of {@code str}; the value itself when there is no other.
   */
  public static Value plain(Value value) {
    Value plain = value instanceof ForeignValue foreign ? foreign.plain() : null;
    return plain == null ? value : plain;
  }

  /** The number that it is; null when it is none. */
  PythonNumber number() {
    Object found = number;
    if (found == null) {
      found = PythonNumber.of(this);
      number = found == null ? this : found;
    }
    return found instanceof PythonNumber known ? known : null;
  }

  @Override
  public String typeName() {
    return language.equals(PythonData.PYTHON) ? PythonData.className(this) : type;
  }

  @Override
  public boolean truth() {
    return PythonData.truth(this);
  }

  @Override
  public boolean equals(Object other) {
    return other == this || other instanceof Value value && PythonData.areEqual(this, value);
  }

  /**
   * Whether language, type and parts are the same. Seals are not compared: they say who made the value, not what it is.
   */
  boolean hasPartsOf(ForeignValue other) {
    if (!language.equals(other.language) || !type.equals(other.type)) {
      return false;
    }
    List<Value> items = PythonInstance.parts(this);
    List<Value> others = items == null ? null : PythonInstance.parts(other);
    return others == null ? parts.equals(other.parts)
        : PythonInstance.word(items).equals(PythonInstance.word(others)) && rest(items).equals(rest(others));
  }

  private static List<Value> rest(List<Value> items) {
    return items.subList(1, items.size());
  }

  @Override
  public int hashCode() {
    return PythonData.hash(this);
  }

  int hashOfParts() {
    List<Value> items = PythonInstance.parts(this);
    return Hashing.hash((long) Hashing.hash(type) << 32
        ^ (items == null ? parts.hashCode() : PythonInstance.word(items).hashCode() + Hashing.hash(rest(items))));
  }

  @Override
  public String toString() {
    return Repr.of(this);
  }
}
