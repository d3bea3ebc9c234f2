package io.holdfast.model.binding;

import io.holdfast.system.LruMap;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The container whose values this thread converts. Once this process has read a part from it that the annotations would
 * lose, it writes such parts there again.
 *
 * @param container the name of an object, or the class that stands for the facts of a declared type; null inside an
 *     annotated record, which has chosen the form of its parts
 */
@ApiStatus.Internal
public record ContainerUse(Object container, boolean compares, boolean keepsAll) {
  private static final int MOST_CONTAINERS = 100_000;
  private static final ThreadLocal<ContainerUse> CURRENT = new ThreadLocal<>();
  /** A change follows its read closely, so the container that was used longest ago can be forgotten. */
  private static final Map<Object, Boolean> WITH_HIDDEN_PARTS =
      Collections.synchronizedMap(new LruMap<>(MOST_CONTAINERS));
  /** A batch has only one attempt, so it must expect a record in the form in which that was read. */
  private static final WeakIdentitySet READ_AS_PLAIN = new WeakIdentitySet();
  /** The same for the data objects that were read in the form that this process does not write. */
  private static final WeakIdentitySet READ_IN_OTHER_FORM = new WeakIdentitySet();

  public static <A, B> Function<A, B> converting(Object container, Function<A, B> conversion) {
    return from -> new ContainerUse(container, false, false).apply(() -> conversion.apply(from));
  }

  public <T> T apply(Supplier<T> conversion) {
    return ThreadScope.with(CURRENT, this, conversion);
  }

  private boolean keepsHidden() {
    return keepsAll || WITH_HIDDEN_PARTS.get(container) != null;
  }

  private <T> T insideRecord(Supplier<T> conversion) {
    return ThreadScope.with(CURRENT, new ContainerUse(null, compares, false), conversion);
  }

  // ---------------------------------------------------------------- for data objects

  public static void readInOtherForm(Object dataObject) {
    if (CURRENT.get() != null && !RecordForm.isTrial()) {
      READ_IN_OTHER_FORM.add(dataObject);
    }
  }

  /** Call it for each data object that is written. Once one has been stored again, it has the usual form. */
  public static boolean expectsOtherForm(Object dataObject) {
    ContainerUse use = CURRENT.get();
    if (use == null || RecordForm.isTrial()) {
      return false;
    } else if (!use.compares()) {
      READ_IN_OTHER_FORM.remove(dataObject);
    }
    return use.compares() && READ_IN_OTHER_FORM.contains(dataObject);
  }

  // ---------------------------------------------------------------- for the outermost annotated record of a value

  public static boolean isConverting() {
    ContainerUse use = CURRENT.get();
    return use != null && use.container() != null && RecordForm.current() == RecordForm.ANNOTATED;
  }

  public static boolean keepsHiddenParts() {
    return isConverting() && CURRENT.get().keepsHidden();
  }

  /** Notes that the container has a property which an annotation hides. */
  public static void foundHiddenPart() {
    WITH_HIDDEN_PARTS.put(CURRENT.get().container(), true);
  }

  public static Object read(Conversion type, Value stored, boolean mayBePlain) {
    ContainerUse use = CURRENT.get();
    return use.insideRecord(() -> {
      Object record = type.toJava(stored);
      if (record != null && (stored instanceof TupleValue || mayBePlain)) {
        Value annotated = RecordForm.ANNOTATED.attempt(() -> type.toValue(record));
        Value plain = stored.equals(annotated) ? null : RecordForm.PLAIN.attempt(() -> type.toValue(record));
        if (stored.equals(plain)) {
          READ_AS_PLAIN.add(record);
        }
        if (plain != null && !RecordForm.ANNOTATED.restores(type, annotated, plain)) {
          WITH_HIDDEN_PARTS.put(use.container(), true);
        }
      }
      return record;
    });
  }

  public static Value write(Conversion type, Object record) {
    ContainerUse use = CURRENT.get();
    return use.insideRecord(() -> {
      if (use.compares() && READ_AS_PLAIN.contains(record)) {
        return RecordForm.PLAIN.apply(() -> type.toValue(record));
      } else if (use.keepsHidden()) {
        Value plain = RecordForm.PLAIN.attempt(() -> type.toValue(record));
        if (!RecordForm.ANNOTATED.restores(type, RecordForm.ANNOTATED.attempt(() -> type.toValue(record)), plain)
            && RecordForm.ANNOTATED.restores(type, plain, plain)) {
          return plain;
        }
      }
      if (!use.compares()) {
        READ_AS_PLAIN.remove(record);
      }
      return type.toValue(record);
    });
  }
}
