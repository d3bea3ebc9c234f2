package io.holdfast.model;

import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;

/**
 * Converts a whole state that may have annotated records. The annotations are followed only as far as they lose
 * nothing. One release has written all of a state, so any part that shows the form decides for the other parts.
 */
final class StateConversion implements Conversion {
  private final Conversion record;

  StateConversion(Conversion record) {
    this.record = record;
  }

  @Override
  public String expects() {
    return record.expects();
  }

  @Override
  public Value toValue(Object state) {
    RecordForm form = RecordForm.current();
    if (form == RecordForm.PLAIN || form == RecordForm.ANNOTATED_ONLY) {
      return record.toValue(state);
    }
    long before = AnnotatedRecord.usesByThread();
    Value plain = write(RecordForm.PLAIN, state);
    if (plain == null) {
      return record.toValue(state);
    } else if (AnnotatedRecord.usesByThread() == before) {
      return plain;
    }
    Value readable = null;
    for (RecordForm each : List.of(RecordForm.ANNOTATED, RecordForm.WITH_HIDDEN, RecordForm.PLAIN)) {
      Value value = each == RecordForm.PLAIN ? plain : write(each, state);
      if (value instanceof DictValue && form.restores(this, value, plain)) {
        return value;
      } else if (value instanceof DictValue && readable == null && form.attempt(() -> toJava(value)) != null) {
        readable = value;
      }
    }
    // Something is lost in every form, and StateModel reports it. The plain form loses least, unless it is misread.
    Value best = RecordForm.PLAIN.attempt(() -> record.toValue(record.toJava(plain)));
    return readable == null || !form.restores(this, readable, best) && form.restores(this, plain, best) ? plain
        : readable;
  }

  @Override
  public Object toJava(Value stored) {
    boolean prefersPlain = RecordForm.current() == RecordForm.PLAIN;
    RecordForm preferred = prefersPlain ? RecordForm.PLAIN : RecordForm.WITH_HIDDEN;
    RecordForm other = prefersPlain ? RecordForm.WITH_HIDDEN : RecordForm.PLAIN;
    long before = AnnotatedRecord.usesByThread();
    Object read = preferred.attempt(() -> record.toJava(stored));
    if (read != null && (AnnotatedRecord.usesByThread() == before || isWritten(read, stored, prefersPlain))) {
      return read;
    }
    Object alternative = other.attempt(() -> record.toJava(stored));
    if (alternative != null && !isWritten(alternative, stored, prefersPlain)
        && (isWritten(alternative, stored, !prefersPlain) || RecordForm.isSame(stored, write(other, alternative)))) {
      return alternative;
    }
    return read != null ? read : preferred.apply(() -> record.toJava(stored)); // throws the reason
  }

  private boolean isWritten(Object state, Value stored, boolean asPlain) {
    return RecordForm.isSame(stored, write(asPlain ? RecordForm.PLAIN : RecordForm.ANNOTATED, state));
  }

  private Value write(RecordForm form, Object state) {
    return form.attempt(() -> record.toValue(state));
  }
}
