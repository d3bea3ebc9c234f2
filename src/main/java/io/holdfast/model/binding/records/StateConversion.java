package io.holdfast.model.binding.records;

import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.beans.HiddenProperties;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts a whole state that may have annotated records. The annotations are followed only as far as they lose
 * nothing.
 */
@ApiStatus.Internal
public final class StateConversion implements Conversion {
  private final Conversion record;

  public StateConversion(Conversion record) {
    this.record = HiddenProperties.storing(record);
  }

  @Override
  public String expects() {
    return record.expects();
  }

  @Override
  public Value toValue(Object state) {
    return toValueAfter(null, state);
  }

  @Override
  public Value toValueAfter(Value earlier, Object state) {
    RecordForm form = RecordForm.current();
    if (form == RecordForm.PLAIN || form == RecordForm.ANNOTATED_ONLY) {
      return record.toValueAfter(earlier, state);
    }
    long before = AnnotatedRecord.usesByThread();
    Value annotated = RecordForm.ANNOTATED.attempt(() -> record.toValueAfter(earlier, state));
    if (annotated != null && AnnotatedRecord.usesByThread() == before) {
      return annotated;
    }
    // This converts no hidden component that the constructor provides. Its getters may have effects, as a pool's do.
    CopyCheck check = compareWithCopy(state, annotated);
    if (check != null && check.provesAllData()) {
      return annotated;
    }
    Value best = inBestForm(state, annotated);
    if (check != null && best != annotated) {
      AnnotatedRecord.warn("The state " + state.getClass().getName() + " is stored with a part that its annotations "
          + "leave out, and readers of the state see that part. If it must not be stored, keep it outside the state.");
    }
    return best;
  }

  /** Returns the first form that loses least. {@link StateModel} reports what it still loses. */
  private Value inBestForm(Object state, Value annotated) {
    Value plain = write(RecordForm.PLAIN, state);
    List<Value> forms = Stream.of(annotated, write(RecordForm.WITH_HIDDEN, state), plain)
        .filter(DictValue.class::isInstance).toList();
    return firstThatRestores(forms, plain)
        .or(() -> firstThatRestores(forms, plain == null ? null
            : RecordForm.PLAIN.attempt(() -> record.toValue(record.toJava(plain)))))
        .or(() -> forms.stream().reduce((best, next) -> losesLess(state, next, best) ? next : best))
        .orElseGet(() -> record.toValue(state)); // throws the reason
  }

  private Optional<Value> firstThatRestores(List<Value> forms, Value plain) {
    return forms.stream().filter(value -> plain != null && RecordForm.current().restores(this, value, plain))
        .findFirst();
  }

  /** A form must not save one part at the cost of another, such as a number that a converter would misread. */
  private boolean losesLess(Object state, Value one, Value other) {
    CopyCheck ofOne = compareWithCopy(state, one);
    CopyCheck ofOther = compareWithCopy(state, other);
    return ofOne != null && (ofOther == null
        || ofOne.losses().size() < ofOther.losses().size() && ofOther.losses().containsAll(ofOne.losses()));
  }

  /** Returns null if the value cannot be read as a state. */
  private CopyCheck compareWithCopy(Object state, Value value) {
    Object copy = value instanceof DictValue ? RecordForm.current().attempt(() -> toJava(value)) : null;
    return copy == null ? null : CopyCheck.between(state, copy);
  }

  @Override
  public Object toJava(Value stored) {
    boolean prefersPlain = RecordForm.current() == RecordForm.PLAIN;
    RecordForm preferred = prefersPlain ? RecordForm.PLAIN : RecordForm.WITH_HIDDEN;
    RecordForm other = prefersPlain ? RecordForm.WITH_HIDDEN : RecordForm.PLAIN;
    long before = AnnotatedRecord.usesByThread();
    Object read = preferred.attempt(() -> record.toJava(stored));
    if (read != null && (AnnotatedRecord.usesByThread() == before
        || (prefersPlain ? isWritten(read, stored, true) : !hasOtherKindOfNumber(read, stored)))) {
      return read;
    }
    Object alternative = other.attempt(() -> record.toJava(stored));
    if (alternative != null && !isWritten(alternative, stored, prefersPlain)
        && (isWritten(alternative, stored, !prefersPlain) || ValueParts.isSame(stored, write(other, alternative)))) {
      return alternative;
    }
    return read != null ? read : preferred.apply(() -> record.toJava(stored)); // throws the reason
  }

  /**
   * Returns true if 1 is stored where a converter writes 1.0, or the reverse. The plain form of one record proves
   * nothing about the others, because any release writes that form until the record gets annotations.
   */
  private boolean hasOtherKindOfNumber(Object state, Value stored) {
    Value written = write(RecordForm.ANNOTATED, state);
    return stored.equals(written) && !ValueParts.isSame(stored, written);
  }

  private boolean isWritten(Object state, Value stored, boolean asPlain) {
    return ValueParts.isSame(stored, write(asPlain ? RecordForm.PLAIN : RecordForm.ANNOTATED, state));
  }

  private Value write(RecordForm form, Object state) {
    return form.attempt(() -> record.toValue(state));
  }
}
