package io.holdfast.model.binding.records;

import io.holdfast.model.PlainForm;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.Value;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Converts a record that is marked {@link PlainForm}, and all that it contains, in the plain form. */
@ApiStatus.Internal
public final class MarkedRecord implements Conversion {
  private final Conversion unmarked;

  private MarkedRecord(Conversion unmarked) {
    this.unmarked = unmarked;
  }

  /** @param conversion of the record or of a component; it is returned as it is unless the record has the mark */
  public static Conversion ifMarked(Class<?> record, Conversion conversion) {
    return isMarked(record) ? new MarkedRecord(conversion) : conversion;
  }

  static boolean isMarked(Class<?> record) {
    PlainForm mark = record.getAnnotation(PlainForm.class);
    return mark != null && mark.value();
  }

  private static <T> T inForm(Supplier<T> conversion) {
    return RecordForm.heedsMarks() ? RecordForm.PLAIN.apply(conversion) : conversion.get();
  }

  @Override
  public String expects() {
    return inForm(unmarked::expects);
  }

  @Override
  public Value toValue(Object object) {
    return inForm(() -> unmarked.toValue(object));
  }

  @Override
  public Value toValueAfter(Value earlier, Object object) {
    return inForm(() -> unmarked.toValueAfter(earlier, object));
  }

  @Override
  public Value toKey(Object object) {
    return inForm(() -> unmarked.toKey(object));
  }

  @Override
  public Object ofMissing() {
    return inForm(unmarked::ofMissing);
  }

  /** A state may be older than the mark. It then shows its form even by 31.0 in place of 31, as only Java wrote it. */
  @Override
  public Object toJava(Value value) {
    if (RecordForm.current() == RecordForm.WITH_HIDDEN && RecordForm.heedsMarks()) {
      Object read = readExactly(RecordForm.PLAIN, value);
      read = read != null ? read : RecordForm.ignoringMarks(() -> readExactly(RecordForm.WITH_HIDDEN, value));
      if (read != null) {
        return read;
      }
    }
    return inForm(() -> unmarked.toJava(value));
  }

  /** Returns null unless the form would write just this value. */
  private Object readExactly(RecordForm form, Value value) {
    return form.attempt(() -> {
      Object read = unmarked.toJava(value);
      return ValueParts.isSame(value, unmarked.toValue(read)) ? read : null;
    });
  }
}
