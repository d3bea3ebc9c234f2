package io.holdfast.model.binding;

import io.holdfast.schema.ValueParts;
import io.holdfast.value.Value;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * How records with Jackson's annotations are written, and how a value that fits several forms is read. The form applies
 * to a thread, because Jackson passes no argument on to nested conversions.
 */
@ApiStatus.Internal
public enum RecordForm {
  /** All components in snake case, as a record without annotations has them. Version 0.3 stored every record so. */
  PLAIN,
  /** As the annotations say. Where they cannot be followed, the record is plain. */
  ANNOTATED,
  /** As the annotations say. Where they cannot be followed, the record is refused. */
  ANNOTATED_ONLY,
  /** Only for states: as the annotations say, with the hidden components. A record that still loses data is plain. */
  WITH_HIDDEN,
  /** Only to find a stored value: annotated, with a data object's getters, and what a property hides in its bean. */
  OF_0_7;

  private static final ThreadLocal<RecordForm> CURRENT = new ThreadLocal<>();
  private static final ThreadLocal<Boolean> HEEDS_MARKS = ThreadLocal.withInitial(() -> true);

  /** Whether a data object has only the entries of its getters in this form. */
  public boolean hasOnlyGetters() {
    return this == PLAIN || this == OF_0_7;
  }

  /** Whether a bean has the properties that the property around it hides. */
  public boolean hasHiddenProperties() {
    return this == PLAIN || this == OF_0_7;
  }

  /** Each value that a container may have stored for one object, with null for a form that fails. */
  public static Stream<Value> inStoredForms(Supplier<Value> conversion) {
    return Stream.concat(Stream.of(ANNOTATED, PLAIN, OF_0_7).map(form -> form.attempt(conversion)),
        Stream.of(conversion).map(beforeMark -> ignoringMarks(() -> ANNOTATED.attempt(beforeMark))));
  }

  /** Runs a conversion as if no record were marked {@code @PlainForm}. */
  public static <T> T ignoringMarks(Supplier<T> conversion) {
    return ThreadScope.with(HEEDS_MARKS, false, conversion);
  }

  public static boolean heedsMarks() {
    return HEEDS_MARKS.get();
  }

  /** Returns true if this thread converts an object only to see what it looks like in some form. */
  public static boolean isTrial() {
    return CURRENT.get() != null && CURRENT.get() != ANNOTATED_ONLY;
  }

  public static RecordForm current() {
    RecordForm form = CURRENT.get();
    return form == null ? ANNOTATED : form;
  }

  /** Runs a conversion that refuses a record whose annotations cannot be followed. */
  public static <T> T checked(Supplier<T> conversion) {
    return ANNOTATED_ONLY.apply(conversion);
  }

  /** Runs a conversion in this form. */
  public <T> T apply(Supplier<T> conversion) {
    return ThreadScope.with(CURRENT, this, conversion);
  }

  /** The same, but returns null if the conversion fails. A user's serializer may throw anything at another form. */
  public <T> T attempt(Supplier<T> conversion) {
    try {
      return apply(conversion);
    } catch (RuntimeException | StackOverflowError otherForm) { // a hidden component may contain itself
      return null;
    }
  }

  /** Returns true if reading the value in this form gives an object that has this plain form. */
  public boolean restores(Conversion conversion, Value value, Value plain) {
    return value != null && ValueParts.isSame(plain, attempt(() -> {
      Object copy = conversion.toJava(value);
      return PLAIN.apply(() -> conversion.toValue(copy));
    }));
  }
}
