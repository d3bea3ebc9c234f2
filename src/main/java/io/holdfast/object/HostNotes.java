package io.holdfast.object;

import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.object.instance.StandIn;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** What the host notes among the options of an object, so that the journal keeps it. Types and clients see none. */
@ApiStatus.Internal
public final class HostNotes {
  /** The user who has created the object. */
  public static final StringValue CREATOR = new StringValue("$creator");
  /** Of a {@link StandIn}: where its object lives. */
  public static final StringValue PLACE = new StringValue("$place");
  /**
   * The object ends when it has been idle for so many milliseconds. Its first turn makes a fact of this. As a note it
   * is in the record of the creation, so no crash can leave the object without an end.
   */
  public static final StringValue IDLE_TTL = new StringValue("$idle_ttl_ms");
  /** The object is a singleton or a durable object. */
  static final StringValue STANDING = new StringValue("$standing");
  public static final DictValue OF_STANDING = new DictValue(Map.of(STANDING, Value.of(true)));

  private HostNotes() {
  }

  /** The options with this note. @param value null for no note */
  public static DictValue with(DictValue options, StringValue note, Value value) {
    if (value == null) {
      return options;
    }
    Map<Value, Value> all = new LinkedHashMap<>(options.entries());
    all.put(note, value);
    return new DictValue(all);
  }

  /** Null if no user has created the object that has these options. */
  public static String creator(DictValue options) {
    return options.entries().get(CREATOR) instanceof StringValue user ? user.value() : null;
  }

  /** Whether the object stands for one in a worker. Then its type is none of the host, and it has no facts. */
  public static boolean isStandIn(Made object) {
    return object.options().entries().containsKey(PLACE);
  }

  public static boolean isStanding(Made object) {
    return object.options().entries().containsKey(STANDING);
  }

  static DictValue without(DictValue options) {
    Map<Value, Value> own = new LinkedHashMap<>(options.entries());
    own.remove(CREATOR);
    own.remove(PLACE);
    own.remove(STANDING);
    own.remove(IDLE_TTL);
    return new DictValue(own);
  }
}
