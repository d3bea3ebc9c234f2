package io.holdfast.journal.format;

import io.holdfast.model.RecordShape;
import io.holdfast.model.StateModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.EncodedEntries;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.JsonScanner;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes the facts of one type as bytes and reads them again. The form is {@code ["added", {"item": …}]}: the name of
 * the fact, then its components in snake case. Facts are the records that the type's sealed {@code Fact} interface
 * permits, and {@link CommonFact}s, whose names begin with {@code $}: {@code ["$token_seen", {…}]}.
 */
@ApiStatus.Internal
public final class FactCodec {
  /** The key in a schema for the state of a plain class. No fact can have this name. */
  public static final String STATE = "@state";
  /** The key for the {@link Protocol} that a fact needs. No component can have this name. */
  public static final String SINCE = "@since";
  /** The key for the version of that state. */
  public static final String STATE_VERSION = "@version";

  private static final String COMMON_PREFIX = "$";
  private static final Map<Class<?>, RecordShape> COMMON = commonShapes();
  /** The nesting depth of a component: it is in a dict, which is in the list of the fact. */
  public static final int COMPONENT_DEPTH = 2;

  private static final byte[] END = ValueJson.toBytes(Value.list(Value.of(COMMON_PREFIX
      + COMMON.get(CommonFact.Expired.class).name()), COMMON.get(CommonFact.Expired.class)
      .toValue(new CommonFact.Expired())));

  /** How a component gets into the JSON. Most need no value to be made of them. */
  private enum ComponentWay {
    AS_LONG, AS_IT_IS, AS_VALUE;

    static ComponentWay of(RecordComponent component) {
      return component.getType() == long.class ? AS_LONG
          : PlainJson.takes(component.getGenericType()) ? AS_IT_IS : AS_VALUE;
    }
  }

  /**
   * @param protocol the earliest in which the fact can be written
   * @param heads the bytes before each component, and after the last one
   */
  private record Named(StringValue name, RecordShape shape, int protocol, byte[][] heads, ComponentWay[] ways) {
    static Named of(String name, Class<?> fact, RecordShape shape) {
      List<String> components = shape.names();
      byte[][] heads = new byte[components.size() + 1][];
      String before = "[\"" + name + "\",{";
      for (int i = 0; i < components.size(); i++) {
        heads[i] = (before + key(components.get(i)) + ":").getBytes(StandardCharsets.UTF_8);
        before = ",";
      }
      heads[components.size()] = (components.isEmpty() ? before + "}]" : "}]").getBytes(StandardCharsets.UTF_8);
      SinceProtocol since = fact.getAnnotation(SinceProtocol.class);
      return new Named(new StringValue(name), shape, since == null ? 0 : since.value(), heads,
          Arrays.stream(fact.getRecordComponents()).map(ComponentWay::of).toArray(ComponentWay[]::new));
    }

    /** Keys that begin with $ are escaped, as in {@link ValueJson}. */
    private static String key(String component) {
      String dict = new String(ValueJson.toBytes(new DictValue(Map.of(new StringValue(component), Value.none()))),
          StandardCharsets.UTF_8);
      return dict.substring("{".length(), dict.length() - ":null}".length());
    }
  }

  private final Map<Class<?>, Named> byClass = new LinkedHashMap<>();
  private final Map<String, RecordShape> byName = new LinkedHashMap<>();
  private final Named[] all;
  private Named verbatim; // null unless the last component of a fact is
  private int protocol; // the latest that one of the facts needs
  private final StateModel state; // null unless this is a plain class with a state form

  /** @param factInterface a sealed interface that permits only records */
  public FactCodec(Class<?> factInterface) {
    this(factInterface, null);
  }

  /** Creates the codec of a plain class whose facts contain this state; null for none. */
  public FactCodec(Class<?> factInterface, StateModel state) {
    this.state = state;
    if (!factInterface.isSealed()) {
      throw new IllegalArgumentException(factInterface.getName() + " is not sealed; declare the facts of a type as a "
          + "sealed interface of records");
    }
    for (Class<?> fact : factInterface.getPermittedSubclasses()) {
      RecordShape shape = new RecordShape(fact);
      if (shape.name().startsWith(COMMON_PREFIX)) {
        throw new IllegalArgumentException(fact.getName() + " begins with " + COMMON_PREFIX
            + ", which is reserved for facts that every object has; choose another name");
      }
      put(fact, shape.name(), shape);
    }
    COMMON.forEach((fact, shape) -> put(fact, COMMON_PREFIX + shape.name(), shape));
    all = byClass.values().stream().filter(named -> byName.get(named.name.value()) == named.shape)
        .toArray(Named[]::new);
  }

  private static Map<Class<?>, RecordShape> commonShapes() {
    Map<Class<?>, RecordShape> shapes = new LinkedHashMap<>();
    for (Class<?> fact : CommonFact.class.getPermittedSubclasses()) {
      shapes.put(fact, new RecordShape(fact));
    }
    return shapes;
  }

  private void put(Class<?> fact, String name, RecordShape shape) {
    Named named = Named.of(name, fact, shape);
    protocol = Math.max(protocol, named.protocol);
    if (Arrays.stream(fact.getRecordComponents()).anyMatch(each -> each.isAnnotationPresent(Verbatim.class))) {
      verbatim = named;
    }
    byClass.put(fact, named);
    byName.put(name, shape);
  }

  /** The names of the facts, each with the form of its components. */
  public Map<String, Map<String, String>> schema() {
    Map<String, Map<String, String>> schema = new LinkedHashMap<>();
    byClass.values().forEach(named -> {
      Map<String, String> components = new LinkedHashMap<>(named.shape.components());
      if (named.protocol > 0) {
        components.put(SINCE, Integer.toString(named.protocol));
      }
      schema.put(named.name.value(), components);
    });
    if (state != null) {
      Map<String, String> components = new LinkedHashMap<>();
      components.put(STATE_VERSION, Long.toString(state.version()));
      components.putAll(state.components());
      schema.put(STATE, components);
    }
    return schema;
  }

  /**
   * The schema without the components that a later protocol has added. A host that goes back to its earlier version
   * would refuse to start if it found them in the journal's directory.
   */
  public Map<String, Map<String, String>> recordedSchema() {
    Map<String, Map<String, String>> schema = schema();
    byClass.forEach((fact, named) -> {
      RecordComponent[] components = fact.getRecordComponents();
      for (int i = 0; i < components.length; i++) {
        if (components[i].isAnnotationPresent(SinceProtocol.class)) {
          schema.get(named.name.value()).remove(named.shape.names().get(i));
        }
      }
    });
    return schema;
  }

  /** The state that the facts of a plain class contain; null for other types. */
  public StateModel state() {
    return state;
  }

  /** Whether all hosts that read this protocol can read the fact. Cheap. */
  public boolean isReadable(Object fact, int protocol) {
    return this.protocol <= protocol || named(fact).protocol <= protocol;
  }

  /** A fact as values: its name, and its components by their names. */
  public record FactValue(StringValue name, DictValue parts) {
  }

  public FactValue toValue(Object fact) {
    Named named = named(fact);
    return new FactValue(named.name(), (DictValue) named.shape().toValue(fact));
  }

  /** Estimates how many bytes the components take when written. Stops counting soon after {@code enough}. */
  public long weigh(Object fact, long enough) {
    return named(fact).shape().weigh(fact, enough);
  }

  private Named named(Object fact) {
    Named named = byClass.get(fact.getClass());
    if (named == null) {
      throw new IllegalArgumentException(fact.getClass().getName() + " is not one of the facts " + byName.keySet());
    }
    return named;
  }

  public byte[] encode(Object fact) {
    RecordOutput out = RecordOutput.borrow();
    if (writePlain(out, fact)) {
      return out.giveBack();
    }
    out.discard();
    return ValueJson.toBytes(form(fact));
  }

  /**
   * Writes the same bytes as {@link #form}, but without building a dict first.
   *
   * @return false if a component is not {@link PlainJson}; then discard what was written
   */
  boolean writePlain(RecordOutput out, Object fact) {
    Named named = named(fact);
    int components = named.heads.length - 1;
    for (int i = 0; i < components; i++) {
      out.raw(named.heads[i]);
      boolean isPlain = switch (named.ways[i]) {
        case AS_LONG -> PlainJson.number(out, named.shape.longPart(fact, i));
        case AS_IT_IS -> PlainJson.write(out, named.shape.part(fact, i), COMPONENT_DEPTH);
        case AS_VALUE -> PlainJson.write(out, named.shape.value(fact, i), COMPONENT_DEPTH);
      };
      if (!isPlain) {
        return false;
      }
    }
    out.raw(named.heads[components]);
    return true;
  }

  /** The list that {@link #encode} writes: the fact's name and its components. */
  Value form(Object fact) {
    FactValue value = toValue(fact);
    return new ListValue(List.of(value.name(), value.parts()));
  }

  /** Whether this is the last fact of an object, of whatever type. */
  public static boolean isEnd(byte[] fact) {
    return Arrays.equals(fact, END);
  }

  /** @throws MalformedValue if the bytes are not a fact of this type */
  public Object decode(byte[] bytes) {
    JsonScanner in = new JsonScanner(bytes, 0, bytes.length);
    Object plain = bytes.length > PlainJson.LONGEST_SCANNED ? readVerbatim(in) : readPlain(in);
    return plain != null ? plain : parse(bytes);
  }

  /** Returns null unless {@link #writePlain} could have written the bytes. */
  private Object readPlain(JsonScanner in) {
    for (Named named : all) {
      if (in.skip(named.heads[0])) {
        Value[] parts = new Value[named.heads.length - 1];
        for (int i = 0; i < parts.length; i++) {
          parts[i] = in.value(PlainJson.MOST_DEPTH - COMPONENT_DEPTH);
          if (parts[i] == null || !in.skip(named.heads[i + 1])) {
            return null;
          }
        }
        return in.isAtEnd() ? named.shape.ofComponents(parts) : null;
      }
    }
    return null;
  }

  /** Returns null unless the bytes are a fact with a {@link Verbatim} component, as this class writes it. */
  private Object readVerbatim(JsonScanner in) {
    if (verbatim == null || !in.skip(verbatim.heads[0])) {
      return null;
    }
    Value[] parts = new Value[verbatim.heads.length - 1];
    for (int i = 0; i < parts.length - 1; i++) {
      parts[i] = in.value(PlainJson.MOST_DEPTH - COMPONENT_DEPTH);
      if (parts[i] == null || !in.skip(verbatim.heads[i + 1])) {
        return null;
      }
    }
    byte[] json = in.restBefore(verbatim.heads[parts.length]);
    try {
      if (json == null || !(ValueJson.fromBytes(json) instanceof DictValue)) {
        return null;
      }
    } catch (MalformedValue perhapsMoreComponents) {
      return null;
    }
    parts[parts.length - 1] = EncodedEntries.dict(json, COMPONENT_DEPTH);
    return verbatim.shape.ofComponents(parts);
  }

  private Object parse(byte[] bytes) {
    if (ValueJson.fromBytes(bytes) instanceof ListValue list && list.items().size() == 2
        && list.items().get(0) instanceof StringValue name && list.items().get(1) instanceof DictValue parts) {
      RecordShape shape = byName.get(name.value());
      if (shape == null) {
        throw new MalformedValue("there is no fact '" + name.value() + "'; the type has " + byName.keySet());
      }
      return shape.toJava(parts);
    }
    throw new MalformedValue("a fact must be a list of its name and its parts");
  }
}
