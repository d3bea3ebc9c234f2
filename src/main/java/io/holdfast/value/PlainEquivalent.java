package io.holdfast.value;

import java.util.List;
import java.util.Set;

/**
 * The value of the model that a value of Python's also is: an {@code np.int64} is an int, and an instance of a
 * program's own subclass of {@code str} is a text. They are equal, hash and are ordered alike, and each can be used in
 * the place of the other.
 *
 * <p>An instance of a subclass is pickled as its class and the value that it derives from, {@code C('a')}. Members of
 * enumerations are pickled so whether they derive from one or not: of those only the standard library's are known.
 */
final class PlainEquivalent {
  private static final Set<String> INT_ENUMS = Set.of("http.HTTPStatus", "signal.Signals", "signal.Handlers",
      "signal.Sigmasks", "socket.AddressFamily", "socket.SocketKind", "socket.MsgFlag", "socket.AddressInfo",
      "re.RegexFlag", "ssl.VerifyMode", "ssl.VerifyFlags", "ssl.Options", "ssl.TLSVersion", "uuid.SafeUUID");
  private static final Set<String> WRAPPERS = Set.of("collections.UserDict", "collections.UserList",
      "collections.UserString");
  private static final Set<String> SEQUENCES = Set.of("time.struct_time", "os.stat_result");

  private PlainEquivalent() {
  }

  /** Null when there is none. */
  static Value of(ForeignValue foreign) {
    PythonInstance instance = PythonInstance.of(foreign);
    if (instance == null) {
      return null;
    } else if (WRAPPERS.contains(instance.name())) {
      return instance.state() == null ? null : instance.state().get("data");
    } else if (instance.isNew()) {
      return ofSubclass(instance);
    }
    List<Value> arguments = instance.arguments();
    if (arguments.size() == 1) {
      return arguments.get(0) instanceof IntValue && instance.steps().isEmpty() && INT_ENUMS.contains(instance.name())
          ? arguments.get(0) : null;
    } else if (SEQUENCES.contains(instance.name())) {
      return arguments.size() == 2 && arguments.get(0) instanceof TupleValue ? arguments.get(0) : null;
    }
    Value scalar = NumpyArray.scalar(instance);
    return scalar instanceof DateTimeValue ? null : scalar != null ? scalar : PandasData.timestamp(instance);
  }

  /** A class that derives from list or dict gets its content afterwards, any other as an argument. */
  private static Value ofSubclass(PythonInstance instance) {
    List<Value> arguments = instance.arguments();
    if (arguments.isEmpty()) {
      return instance.hasStep("append") ? new ListValue(instance.appended())
          : instance.hasStep("set") ? new DictValue(instance.entries()) : null;
    } else if (!instance.isOnlyBuilt()) {
      return null;
    }
    Value only = arguments.size() == 1 ? arguments.get(0) : null;
    return only instanceof StringValue || only instanceof BytesValue || only instanceof TupleValue
        || only instanceof FloatValue || only instanceof IntValue || only instanceof BigIntValue ? only
        : new TupleValue(arguments); // a named tuple
  }
}
