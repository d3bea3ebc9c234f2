package io.holdfast.model;

import io.holdfast.model.binding.Conversion;
import io.holdfast.model.marks.LeftOutIfUnfit;
import io.holdfast.model.marks.NullIfUnfit;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts a list of which some records do not fit the caller's class, so that they do not hide the others. */
final class UnfitRecords {
  private static final Logger log = LoggerFactory.getLogger(UnfitRecords.class);

  private UnfitRecords() {
  }

  /** Empty if the operation's result fails as a whole. See {@link NullIfUnfit} and {@link LeftOutIfUnfit}. */
  static Optional<List<?>> convert(Method operation, Conversion ofList, ListValue records) {
    NullIfUnfit nulls = operation.getAnnotation(NullIfUnfit.class);
    if (nulls != null) {
      return Optional.of(records.items().stream().map(record -> ifFits(ofList, record)
          .orElseGet(() -> one(ofList, without((DictValue) record, nulls.value())))).toList());
    }
    return operation.isAnnotationPresent(LeftOutIfUnfit.class) ? thoseThatFit(operation, ofList, records)
        : Optional.empty();
  }

  private static Optional<List<?>> thoseThatFit(Method operation, Conversion ofList, ListValue records) {
    List<Object> fitting = new ArrayList<>();
    List<Value> others = new ArrayList<>();
    records.items().forEach(record -> ifFits(ofList, record).ifPresentOrElse(fitting::add, () -> others.add(record)));
    if (fitting.isEmpty()) {
      return Optional.empty();
    } else if (!others.isEmpty()) {
      log.warn("{} left out {} items that do not fit the caller's class, the first with the id {}. They come back when "
          + "their leases end. Use a class that fits, or Value", operation.getName(), others.size(),
          ((DictValue) others.get(0)).get("id"));
    }
    return Optional.of(fitting);
  }

  private static Optional<Object> ifFits(Conversion ofList, Value record) {
    try {
      return Optional.of(one(ofList, record));
    } catch (RuntimeException | StackOverflowError unfit) { // a user's constructor may refuse it too
      return Optional.empty();
    }
  }

  private static Object one(Conversion ofList, Value record) {
    return ((List<?>) ofList.toJava(Value.list(record))).get(0);
  }

  private static DictValue without(DictValue record, String component) {
    Map<Value, Value> others = new LinkedHashMap<>(record.entries());
    others.remove(Value.of(component));
    return new DictValue(others);
  }
}
