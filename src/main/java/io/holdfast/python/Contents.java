package io.holdfast.python;

import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.pickle.MalformedPickle;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.Pickled;
import io.holdfast.pickle.Seal;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.Hashing;
import io.holdfast.value.Iteration;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads what an object holds, for operations that take a proxy of it as an argument: {@code d.update(other)} with the
 * proxy of another dict.
 */
final class Contents {
  /** The operation that gives what an object holds, by type. */
  private static final Map<String, String> OPERATIONS = Map.of("list", "copy", "dict", "copy", "set", "copy", "array",
      "tolist");

  private final PythonCalls objects;
  private final ObjectTable table;

  private final ConnectionProxies proxies;
  private final Seal seal;

  Contents(PythonCalls objects, ObjectTable table, Typeids typeids, Seal seal) {
    this.objects = objects;
    this.table = table;
    this.seal = seal;
    proxies = new ConnectionProxies(typeids, Value.none()); // of no connection: they spell proxies as they came
  }

  /**
   * A list, tuple or dict as a value of parts, when it is one that was kept whole for the sake of what one of them
   * holds: a list of trees whose nodes know their parents. Anything else is given back.
   */
  Value opened(Value argument) {
    Pickled whole = Pickled.reopened(argument, proxies, PickleLimits.DEFAULT, seal);
    if (whole == null) {
      return argument;
    } else if (whole.items() != null) {
      List<Value> items = whole.items().stream().map(Pickled::value).toList();
      return ((ForeignValue) argument).type().equals("tuple") ? new TupleValue(items) : new ListValue(items);
    } else if (whole.keysAndValues() == null) {
      return argument;
    }
    Map<Value, Value> entries = new LinkedHashMap<>();
    List<Pickled> parts = whole.keysAndValues();
    for (int i = 0; i < parts.size(); i += 2) {
      entries.put(Hashing.requireHashable(parts.get(i).value()), parts.get(i + 1).value());
    }
    return new DictValue(entries);
  }

  /** The value of a pickle that came as bytes. @throws MalformedPickle when it is none, or exceeds a limit */
  Value read(byte[] pickle) {
    return Pickled.read(pickle, 0, pickle.length, proxies, PickleLimits.DEFAULT, seal).value();
  }

  /** The items of the argument, as a value that an operation can iterate. @param most of them */
  Future<Value> iterable(Value argument, Supplier<Caller> caller, int most) {
    return read(argument, caller, given -> Iteration.items(given, most));
  }

  /** The entries of the argument: a dict, or pairs. @param most of them */
  Future<Value> mapping(Value argument, Supplier<Caller> caller, int most) {
    return read(argument, caller, given -> Iteration.entries(given, most));
  }

  /** The items of an argument that an operation only reads; a set and a dict stay what they are. */
  Future<Value> read(Value argument, Supplier<Caller> caller) {
    return read(argument, caller, given -> Iteration.items(given, Iteration.LONGEST_READ));
  }

  /** The class of the object's proxies. */
  String proxyName(RefValue proxied) {
    Referent referent = table.find(proxied.name());
    return referent == null ? Adapter.AUTO_PROXY : referent.proxyName();
  }

  private Future<Value> read(Value argument, Supplier<Caller> caller, UnaryOperator<Value> opening) {
    RefValue proxied = PythonParts.proxied(argument);
    if (proxied == null) {
      return Future.succeededFuture(opening.apply(opened(argument)));
    }
    String operation = OPERATIONS.get(proxied.type());
    if (operation == null) {
      return Future.failedFuture(Raised.typeError("'" + proxyName(proxied) + "' object is not iterable"));
    }
    return objects.call(caller.get(), proxied.name(), operation, Arguments.none());
  }
}
