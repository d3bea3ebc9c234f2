package io.holdfast.schema;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Decides what a check does when it finds something that is usually a mistake, but that a correct program of a released
 * version may do. A strict class is refused, and any other gets a warning. Thread-safe.
 */
@ApiStatus.Internal
public final class Strictness {
  /** For checks that are as old as the feature that they check, so that no released program can fail them. */
  public static final Strictness ALWAYS = new Strictness(Object.class, true, new Warnings());
  /** By name, because this package must not depend on that of actors. */
  private static final String MARK = "io.holdfast.actor.Strict";
  private static final ClassValue<Strictness> OF_CLASS = new ClassValue<>() {
    @Override
    protected Strictness computeValue(Class<?> type) {
      return of(type, type, new Warnings());
    }
  };

  private final Class<?> type;
  private final boolean isStrict;
  private final Warnings warnings;

  private Strictness(Class<?> type, boolean isStrict, Warnings warnings) {
    this.type = type;
    this.isStrict = isStrict;
    this.warnings = warnings;
  }

  /** Returns that of a plain class or an interface, whose warnings go only to the log. */
  public static Strictness of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  /** Returns that of the class in which this record is declared. */
  public static Strictness around(Class<?> record) {
    return of(Objects.requireNonNullElse(record.getDeclaringClass(), record));
  }

  /** Returns that of a class which implements this declaration. The mark may be on either. */
  public static Strictness of(Class<?> type, Class<?> declaration, Warnings warnings) {
    return new Strictness(type, Stream.of(type, declaration).flatMap(each -> Arrays.stream(each.getAnnotations()))
        .anyMatch(mark -> mark.annotationType().getName().equals(MARK)), warnings);
  }

  public boolean isStrict() {
    return isStrict;
  }

  /**
   * Throws the refusal if the class is strict, and warns otherwise.
   *
   * @param risk as for {@link #warn}
   */
  public void refuseOrWarn(String risk, Supplier<? extends RuntimeException> refusal) {
    if (isStrict) {
      throw refusal.get();
    }
    warn(risk);
  }

  /**
   * Warns, whether or not the class is strict.
   *
   * @param risk says what may be lost and how to avoid that, without a final full stop
   */
  public void warn(String risk) {
    warnings.add(risk + (isStrict ? "." : ". Mark " + type.getName() + " @Strict to refuse calls that lose data."));
  }

  /** Warns of something that a strict class accepts, too. */
  public void advise(String sentence) {
    warnings.advise(sentence);
  }
}
