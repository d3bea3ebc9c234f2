package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The fields that a class declares its conversions to leave alone, so that its indexes serve several versions.
 *
 * <p>A search never converts the states that an index skips, so it could not notice a false claim. Therefore each
 * conversion enforces it, and nobody ever sees a value that contradicts an index. Python's {@code unchanged.py} has the
 * same rule. Immutable.
 */
@ApiStatus.Internal
public final class UnchangedPaths {
  static final UnchangedPaths NONE = new UnchangedPaths(List.of());
  private static final int MOST = 32;
  private static final String ADVICE = "keep its value, or remove it from ";

  private final List<IndexSchema> fields; // an index of one path for each, whose keys decide what a change is

  private UnchangedPaths(List<IndexSchema> fields) {
    this.fields = fields;
  }

  /** Throws an {@link IllegalArgumentException} that says what is wrong with the declaration. */
  static UnchangedPaths of(ClassSchema schema) {
    Value declared = Objects.requireNonNullElse(schema.toValue().get("unchanged_fields"), DictValue.of());
    if (!(declared instanceof DictValue all) || all.entries().size() > MOST || !all.entries().values().stream()
        .allMatch(each -> each instanceof IntValue since && since.value() >= 1 && since.value() <= schema.version())) {
      throw new IllegalArgumentException("a class has at most " + MOST + " unchanged fields, each since a version "
          + "from 1 to its own; correct them");
    }
    try {
      return new UnchangedPaths(all.entries().entrySet().stream().map(each -> new IndexSchema(schema,
          List.of(ValueParts.text(each.getKey())), column -> ((IntValue) each.getValue()).value())).toList());
    } catch (IllegalArgumentException unfit) {
      throw new IllegalArgumentException("an unchanged field must be fit for an index, but " + unfit.getMessage(),
          unfit);
    }
  }

  /** The earliest version in which the field means what it means now; above all versions if it is not declared. */
  long since(List<Field> column) {
    return fields.stream().filter(each -> each.columns().contains(column)).mapToLong(IndexSchema::since).max()
        .orElse(Long.MAX_VALUE);
  }

  /** The paths that keep an index from serving that version. */
  public Stream<String> missingFor(IndexSchema index, long version) {
    return IntStream.range(0, index.paths().size()).filter(i -> since(index.columns().get(i)) > version)
        .mapToObj(index.paths()::get);
  }

  /** Whether an earlier version has this field of the class with the same values, order and default. */
  public boolean isSame(List<Field> column, long version, List<Field> earlier) {
    return since(column) <= version && IndexSchema.areAlike(column, earlier);
  }

  /**
   * Whether a conversion has failed because of a false claim. A worker reports only the text of an error, so the
   * bridge protocol prescribes these words.
   */
  public static boolean isBroken(String error) {
    return error.contains(ADVICE);
  }

  /** Throws an {@link IllegalStateException} if the conversion of a state has changed one of the fields. */
  public void requireKept(long from, DictValue before, long to, Supplier<Value> converted) {
    if (from == to || fields.isEmpty()) {
      return;
    }
    DictValue after = (DictValue) converted.get();
    for (IndexSchema field : fields) {
      if (field.since() <= Math.min(from, to) && !field.isKept(from, before, after)) {
        throw new IllegalStateException("the conversion from version " + from + " to " + to + " changes '"
            + field.paths().get(0) + "'; " + ADVICE + "@UnchangedFields");
      }
    }
  }
}
