package io.holdfast.value;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The entries of a state that was written straight to JSON. The journal copies the bytes, so they are parsed only if
 * somebody looks at the state. Thread-safe.
 */
@ApiStatus.Internal
public final class EncodedEntries extends AbstractMap<Value, Value> {
  final StateJson encoded;

  private volatile Map<Value, Value> parsed; // null until it is needed

  private EncodedEntries(StateJson encoded) {
    this.encoded = encoded;
  }

  /**
   * Returns the dict with this JSON, which must follow {@link ValueJson}. Do not change the array afterwards.
   *
   * @param depth with so many values around it, it is known to stay within the limit on nesting
   */
  public static DictValue dict(byte[] json, int depth) {
    return new DictValue(new EncodedEntries(new StateJson(json, json.length, depth)));
  }

  /** The same dict with the {@link Weight} that it has once it is parsed, instead of the length of its JSON. */
  public static DictValue withParsedWeight(DictValue dict) {
    return !(dict.entries() instanceof EncodedEntries own) ? dict
        : new DictValue(new EncodedEntries(own.encoded.withWeight(Weight.ofJson(own.encoded.bytes))));
  }

  private Map<Value, Value> parsed() {
    if (parsed == null) {
      parsed = ((DictValue) ValueJson.fromBytes(encoded.bytes)).entries();
    }
    return parsed;
  }

  @Override
  public Value get(Object key) {
    return parsed().get(key);
  }

  @Override
  public Set<Entry<Value, Value>> entrySet() {
    return parsed().entrySet();
  }
}
