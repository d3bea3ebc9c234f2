package io.holdfast.model.binding;

import io.holdfast.schema.ValueParts;
import io.holdfast.value.Value;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * How records with Jackson's annotations are written, and how a value that fits several forms is read. The form applies
 * to a thread, because Jackson passes no argument on to nested conversions.
 */
@ApiStatus.Internal
public enum RecordForm {
  /** All components in snake case, as version 0.3 wrote them. */
  PLAIN,
  /** As the annotations say. Where they cannot be followed, the record is plain. */
  ANNOTATED,
  /** As the annotations say. Where they cannot be followed, the record is refused, as in version 0.4. */
  ANNOTATED_ONLY,
  /** Only for states: as the annotations say, with the hidden components. A record that still loses data is plain. */
  WITH_HIDDEN,
  /** Only to find a stored value: annotated, with a data object's getters, and what a property hides in its bean. */
  OF_0_7,
  /** Only to find a stored value: annotated, with the JSON of a data object, whatever the setting says. */
  OF_0_8;

  private static final String SETTING = System.getProperty("holdfast.valueForms",
      System.getenv().getOrDefault("HOLDFAST_VALUE_FORMS", ""));
  private static final String RESULTS_OF_0_5 = "0.5-results";
  private static final String BEANS_OF_0_7 = "0.7-beans";
  private static final String FORMS = Stream.of(SETTING.split(",", -1))
      .filter(each -> !each.equals(RESULTS_OF_0_5) && !each.equals(BEANS_OF_0_7)).collect(Collectors.joining(","));
  private static final boolean PREFERS_GETTERS = List.of(SETTING.split(",")).contains(BEANS_OF_0_7);
  private static final ThreadLocal<RecordForm> CURRENT = new ThreadLocal<>();

  /**
   * Returns the form that the setting of this process selects.
   *
   * @throws IllegalArgumentException if the setting is invalid
   */
  public static RecordForm configured() {
    return parse(FORMS);
  }

  public static RecordForm parse(String setting) {
    return switch (setting) {
      case "0.3", "0.3-exact" -> PLAIN;
      case "0.4", "0.4-exact", "" -> ANNOTATED;
      default -> throw new IllegalArgumentException("HOLDFAST_VALUE_FORMS, or the system property holdfast.valueForms, "
          + "is '" + setting + "'; set it to 0.3 or 0.4, with or without -exact, to " + RESULTS_OF_0_5 + ", to "
          + BEANS_OF_0_7 + ", or to several of these with commas; or remove it");
    };
  }

  /**
   * Whether a missing collection is null, a search takes no defaults, and the shell converts no argument, as before
   * version 0.5. That needs a suffix, because programs of 0.5 have set 0.3 or 0.4 without getting any of this.
   */
  public static boolean isExact() {
    return FORMS.endsWith("-exact");
  }

  /**
   * Whether results over HTTP keep the fields that their types do not declare, as before version 0.6. No other value
   * implies that, because programs of 0.6 have set those, and rely on such fields being hidden.
   */
  public static boolean showsUndeclared() {
    return List.of(SETTING.split(",")).contains(RESULTS_OF_0_5);
  }

  /** Whether a data object or a publisher with getters is an ordinary bean, as before version 0.8. */
  public static boolean prefersGetters() {
    return PREFERS_GETTERS;
  }

  /** Whether a data object has only the entries of its getters in this form. */
  public boolean hasOnlyGetters() {
    return this == PLAIN || this == OF_0_7 || PREFERS_GETTERS && this != OF_0_8;
  }

  /** Whether a bean has the properties that the property around it hides. */
  public boolean hasHiddenProperties() {
    return this == PLAIN || this == OF_0_7;
  }

  /** The forms in which a release may have stored a value in a container. */
  public static List<RecordForm> ofContainers() {
    return PREFERS_GETTERS ? List.of(ANNOTATED, PLAIN, OF_0_7, OF_0_8) : List.of(ANNOTATED, PLAIN, OF_0_7);
  }

  /** Returns true if this thread converts an object only to see what it looks like in some form. */
  public static boolean isTrial() {
    return CURRENT.get() != null && CURRENT.get() != ANNOTATED_ONLY;
  }

  public static boolean isSetExplicitly() {
    return !FORMS.isEmpty();
  }

  public static RecordForm current() {
    RecordForm form = CURRENT.get();
    return form == null ? configured() : form;
  }

  /** Runs a conversion that refuses a record whose annotations cannot be followed. */
  public static <T> T checked(Supplier<T> conversion) {
    return current() != PLAIN ? ANNOTATED_ONLY.apply(conversion) : conversion.get();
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
