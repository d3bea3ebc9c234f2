package io.holdfast.value;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The JSON and the {@link Weight} of a state, or of an immutable record in it. Its {@link RecordEntries} keep them, so
 * a state is encoded once, and the next state only where it is new. The bytes are those of {@link ValueJson}.
 */
@ApiStatus.Internal
public final class StateJson {
  private static final int MOST_BRIEF_PARTS = 32;
  private static final int LONGEST_BRIEF_TEXT = 64;

  final byte[] bytes;
  final long weight;
  private final int depth; // with so many values around it, it is known to stay within the limit on nesting

  StateJson(DictValue dict, byte[] bytes, int depth) {
    this(bytes, Weight.of(dict, Long.MAX_VALUE), depth);
  }

  StateJson(byte[] bytes, long weight, int depth) {
    this.bytes = bytes;
    this.depth = depth;
    this.weight = weight;
  }

  StateJson withWeight(long other) {
    return new StateJson(bytes, other, depth);
  }

  /**
   * Whether the state is a record of a few whole numbers, flags, nulls and short texts. Such a state needs no JSON
   * before the journal writes it: it is within all limits, and {@link #isSurelySame} never misses its equal.
   */
  public static boolean isBrief(DictValue state) {
    return state.entries() instanceof RecordEntries entries && entries.size() <= MOST_BRIEF_PARTS
        && areBrief(entries.names) && areBrief(entries.parts);
  }

  private static boolean areBrief(Value[] parts) {
    for (Value part : parts) {
      if (!(part instanceof IntValue || part instanceof BoolValue || part == NoneValue.NONE
          || part instanceof StringValue text && text.value().length() <= LONGEST_BRIEF_TEXT)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the JSON of a state. Do not change the array.
   *
   * @param depth the number of values that will be around it
   * @param earlier a state that has not changed since it was encoded here, and may be the same; null for none
   * @throws MalformedValue as {@link ValueJson#toBytes}
   */
  public static byte[] encode(DictValue state, int depth, DictValue earlier) {
    StateJson before = earlier == null ? null : keptBy(earlier, depth);
    StateJson json = before != null && isSurelySame(state, earlier) ? before : new StateJson(state,
        JsonSplicer.encode(state, depth, before == null ? 0 : before.bytes.length), depth);
    if (state.entries() instanceof RecordEntries entries) {
      entries.encoded = json;
    }
    return json.bytes;
  }

  /** Returns the JSON of a dict with so many values around it, or null if it keeps none. Do not change the array. */
  public static byte[] kept(DictValue dict, int depth) {
    StateJson json = keptBy(dict, depth);
    return json == null ? null : json.bytes;
  }

  static StateJson keptBy(DictValue dict, int depth) {
    StateJson json = dict.entries() instanceof RecordEntries entries ? entries.encoded
        : dict.entries() instanceof EncodedEntries written ? written.encoded : null;
    return json != null && depth <= json.depth ? json : null;
  }

  /** Returns true only if the two have the same JSON. Unlike {@code equals}, it sees order, and tells 1 from 1.0. */
  public static boolean isSurelySame(Value one, Value other) {
    if (one == other) {
      return true;
    } else if (one.getClass() != other.getClass()) {
      return false;
    } else if (one instanceof DictValue dict) {
      Map<Value, Value> others = ((DictValue) other).entries();
      return dict.entries() instanceof RecordEntries own && others instanceof RecordEntries its
          ? areSurelySame(own.names, its.names) && areSurelySame(own.parts, its.parts)
          : areSurelySame(dict.entries(), others);
    } else if (one instanceof ListValue list) {
      return areSurelySame(list.items(), ((ListValue) other).items());
    } else if (one instanceof FloatValue number) {
      return Double.compare(number.value(), ((FloatValue) other).value()) == 0;
    }
    return (one instanceof StringValue || one instanceof IntValue) && one.equals(other);
  }

  private static boolean areSurelySame(Value[] one, Value[] other) {
    if (one.length != other.length) {
      return false;
    }
    for (int i = 0; i < one.length; i++) {
      if (!isSurelySame(one[i], other[i])) {
        return false;
      }
    }
    return true;
  }

  private static boolean areSurelySame(Map<Value, Value> one, Map<Value, Value> other) {
    if (one.size() != other.size()) {
      return false;
    }
    Iterator<Map.Entry<Value, Value>> others = other.entrySet().iterator();
    for (Map.Entry<Value, Value> entry : one.entrySet()) {
      Map.Entry<Value, Value> its = others.next();
      if (!isSurelySame(entry.getKey(), its.getKey()) || !isSurelySame(entry.getValue(), its.getValue())) {
        return false;
      }
    }
    return true;
  }

  private static boolean areSurelySame(List<Value> one, List<Value> other) {
    if (one.size() != other.size()) {
      return false;
    }
    Iterator<Value> others = other.iterator();
    for (Value item : one) {
      if (!isSurelySame(item, others.next())) {
        return false;
      }
    }
    return true;
  }
}
