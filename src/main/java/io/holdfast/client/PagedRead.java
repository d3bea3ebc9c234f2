package io.holdfast.client;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Arguments;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Reads a container that does not fit a frame: docs/bridge-protocol.md, "Large containers". */
final class PagedRead {
  private static final String OPERATION = "range_before";
  private static final int LONGEST_PAGE = 10_000;
  /** The operations that return all of a container, and the types that have them. */
  private static final Map<String, Set<String>> TYPES = Map.of("copy", Set.of("dict", "list", "set"),
      "reversed", Set.of("dict", "list"), "keys", Set.of("dict"), "values", Set.of("dict"), "items", Set.of("dict"),
      "members", Set.of("set"), "tolist", Set.of("array"));

  private final String type;
  private final String operation;
  private final boolean keysOnly;
  private final BiFunction<String, Arguments, Future<?>> ask;
  private final Deque<List<Value>> pages = new ArrayDeque<>();
  private final Promise<Void> done = Promise.promise();

  /** @param ask calls an operation, always at the same incarnation */
  PagedRead(String type, String operation, BiFunction<String, Arguments, Future<?>> ask) {
    this.type = type;
    this.operation = operation;
    this.ask = ask;
    keysOnly = type.equals("dict") && (operation.equals("keys") || operation.equals("reversed"));
  }

  /** Whether pages can replace an operation of this name, in some type. */
  static boolean mayReplace(String operation) {
    return TYPES.containsKey(operation);
  }

  /** The result of the operation, which has failed as one call. That failure stands if pages cannot help. */
  Future<Value> after(Throwable failure) {
    if (!(failure instanceof TooLarge) || !TYPES.get(operation).contains(type)) {
      return Future.failedFuture(failure);
    }
    if (!type.equals("list") && !type.equals("array")) {
      return readAll();
    }
    return changes().compose(before -> readAll().compose(all -> changes().map(after -> {
      if (!after.equals(before)) { // items may have moved from one page to another
        throw new Failed("RuntimeError", "the " + type + " changed while it was read in pages; read it again, or let "
            + "its readers and writers hold a lock");
      }
      return all;
    })));
  }

  private Future<Value> changes() {
    return ask.apply("describe", Arguments.none()).map(described -> ((DictValue) described).get("facts"));
  }

  private Future<Value> readAll() {
    read(Value.none(), LONGEST_PAGE);
    return done.future().map(all -> whole());
  }

  private void read(Value offset, int most) {
    ask.apply(OPERATION, keysOnly ? Arguments.positional(offset, Value.of(most), Value.of(true))
        : Arguments.positional(offset, Value.of(most))).map(answer -> {
          pages.addFirst(((ListValue) part(answer, 1)).items());
          return (IntValue) part(answer, 0);
        }).onComplete(start -> {
          if (start.cause() instanceof TooLarge && most > 1) {
            read(offset, Math.max(1, most / 4));
          } else if (start.failed()) {
            done.fail(start.cause());
          } else if (start.result().value() > 0) {
            read(start.result(), Math.min(LONGEST_PAGE, most + most / 8 + 1));
          } else {
            done.complete();
          }
        });
  }

  private static Value part(Object tuple, int index) {
    return ((TupleValue) tuple).items().get(index);
  }

  private Value whole() {
    List<Value> all = new ArrayList<>();
    pages.forEach(all::addAll);
    if (type.equals("set") && operation.equals("copy")) {
      return new SetValue(new LinkedHashSet<>(all), false);
    } else if (type.equals("set") || keysOnly) {
      all = new ArrayList<>(new LinkedHashSet<>(all));
    } else if (type.equals("dict")) {
      Map<Value, Value> entries = new LinkedHashMap<>();
      all.forEach(entry -> entries.putIfAbsent(part(entry, 0), operation.equals("items") ? entry : part(entry, 1)));
      return operation.equals("copy") ? new DictValue(entries) : new ListValue(List.copyOf(entries.values()));
    }
    if (operation.equals("reversed")) {
      Collections.reverse(all);
    }
    return new ListValue(all);
  }
}
