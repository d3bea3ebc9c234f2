package io.holdfast.types;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * Attributes by name, as Python's {@code SyncManager.Namespace}. A name is any text of up to 1000 characters; none has
 * a special meaning, not even {@code __class__}. Errors are those of CPython 3.13: {@code Failed} with the type {@code
 * AttributeError} or {@code TypeError}. At most 100,000 attributes; more fail with {@code TooLarge}.
 */
@SharedType(value = "namespace", python = "Namespace", doc = "Attributes by name, as Python's SyncManager.Namespace. "
    + "At most 100,000 attributes; more fail with TooLarge.")
public interface SharedNamespace {

  @Operation(value = "Returns the value of the attribute. Fails with AttributeError if there is no such attribute.",
      reads = true, python = "__getattribute__")
  Future<Value> get(Value name);

  @Operation(value = "Sets the attribute.", python = "__setattr__", grows = true)
  Future<Void> set(Value name, Value value);

  @Operation(value = "Removes the attribute. Fails with AttributeError if there is no such attribute.",
      python = "__delattr__", shrinks = true)
  Future<Void> delete(Value name);

  @Operation(value = "Returns true if there is such an attribute.", reads = true)
  Future<Boolean> contains(Value name);

  @Operation(value = "Sets several attributes, all of them or none, as Python's Namespace(**names) does. Fails with "
      + "TypeError if a name is not text.", grows = true)
  Future<Void> setMany(Map<Value, Value> attributes);

  @Operation(value = "Returns the value of the attribute. If there is no such attribute, sets it to the default first.",
      grows = true)
  Future<Value> setdefault(Value name, @Default("null") Value defaultValue);

  @Operation(value = "Sets the attribute if its value equals the expected one. Returns true if it did.", grows = true)
  Future<Boolean> compareAndSet(Value name, Value expected, Value value);

  @Operation(value = "Adds to the value of the attribute, or to the initial value if there is no such attribute. "
      + "Returns the sum. Fails with TypeError if the value is not a number.", grows = true)
  Future<Value> increment(Value name, @Default("1") Value by, @Default("0") Value initial);

  @Operation(value = "Returns the names of the attributes, oldest first.", reads = true)
  Future<List<String>> names();

  @Operation(value = "Returns all attributes as a dict.", reads = true)
  Future<Map<String, Value>> items();

  @Operation(value = "Returns the namespace as Python writes it: sorted by name, without names that begin with an "
      + "underscore, cut after 1,048,576 characters.", reads = true, python = {"__repr__", "__str__"})
  Future<String> repr();

  default Future<Value> get(String name) {
    return get(Value.of(name));
  }

  default Future<Void> set(String name, Value value) {
    return set(Value.of(name), value);
  }

  default Future<Void> delete(String name) {
    return delete(Value.of(name));
  }

  default Future<Boolean> contains(String name) {
    return contains(Value.of(name));
  }

  default Future<Value> increment(String name, long by) {
    return increment(Value.of(name), Value.of(by), Value.of(0));
  }
}
