package io.holdfast.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Guard;
import io.holdfast.model.Origin;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.TraceContext;
import io.holdfast.model.plain.TypeArguments;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The JSON body of a call: on the bridge, on the event bus and between nodes.
 *
 * <pre>{"op": "put", "args": {"item": 1, "wait": 0}, "timeout": 5000,
 *  "session": "…", "holder": "…", "call": 7, "floor": 5, "open": [3], "incarnation": 3,
 *  "guard": {"lock": "…", "token": 9}, "traceparent": "…", "tracestate": "…", "idempotency_key": "…",
 *  "overload": "int,Object", "type_arguments": "…", "baggage": "…"}</pre>
 *
 * <p>Only {@code op} is required; null means left out, and unknown fields are ignored. {@code args} is an object by
 * name or an array by position; {@code timeout} is in milliseconds. To add a field, add it to {@link #SETTERS} and to
 * {@link #write}.
 *
 * <p>One instance can read many calls, one after another. Its fields are public for the bridge, which fills in those of
 * simple calls without a JSON parser. Not thread-safe.
 */
@ApiStatus.Internal
public final class CallFields {
  private static final long LONGEST_TIMEOUT_MS = 1L << 40;
  private static final String[] NO_NAMES = {};

  private static final Map<String, BiConsumer<CallFields, Value>> SETTERS = Map.ofEntries(
      Map.entry("op", (call, value) -> call.operation = text("op", value)),
      Map.entry("args", (call, value) -> call.arguments = arguments(value)),
      Map.entry("overload", (call, value) -> call.overload = text("overload", value)),
      Map.entry(TypeArguments.FIELD, (call, value) -> call.typeArguments = text(TypeArguments.FIELD, value)),
      Map.entry("call", (call, value) -> call.callId = count("call", value, Call.NOT_REPEATED)),
      Map.entry("floor", (call, value) -> call.floor = count("floor", value, 0)),
      Map.entry("open", (call, value) -> call.open = open(value)),
      Map.entry("incarnation", (call, value) -> call.incarnation = count("incarnation", value, CallTarget.ANY)),
      Map.entry("timeout", (call, value) -> call.timeoutMs = count("timeout", value, Call.NO_DEADLINE)),
      Map.entry("holder", (call, value) -> call.holder = value == NoneValue.NONE ? "" : text("holder", value)),
      Map.entry("session", (call, value) -> call.session = text("session", value)),
      Map.entry("guard", (call, value) -> call.guard = guard(value)),
      Map.entry(IdempotencyKey.FIELD, (call, value) -> call.idempotencyKey = idempotencyKey(value)),
      Map.entry(TraceContext.PARENT, (call, value) -> call.traceParent = header(value)),
      Map.entry(TraceContext.STATE, (call, value) -> call.traceState = header(value)),
      Map.entry(TraceContext.BAGGAGE, (call, value) -> call.baggage = header(value)));

  private static final byte[] OPERATION = Json.ascii("{\"op\":");
  private static final byte[] ARGUMENTS = Json.ascii(",\"args\":");
  private static final byte[] OVERLOAD = Json.ascii(",\"overload\":");
  private static final byte[] TYPE_ARGUMENTS = Json.ascii(",\"" + TypeArguments.FIELD + "\":");
  private static final byte[] CALL = Json.ascii(",\"call\":");
  private static final byte[] FLOOR = Json.ascii(",\"floor\":");
  private static final byte[] OPEN = Json.ascii(",\"open\":");
  private static final byte[] HOLDER = Json.ascii(",\"holder\":");
  private static final byte[] TIMEOUT = Json.ascii(",\"timeout\":");
  private static final byte[] INCARNATION = Json.ascii(",\"incarnation\":");
  private static final byte[] GUARD = Json.ascii(",\"guard\":{\"lock\":");
  private static final byte[] TOKEN = Json.ascii(",\"token\":");

  /** Null when the body does not name one. */
  public String operation;
  public Arguments arguments;
  /** Null when the body does not name one. */
  public String overload;
  /** Null when there are none. */
  public String typeArguments;
  public long callId;
  public long floor;
  /** Null when there are none. */
  public long[] open;
  public long incarnation;
  /** {@link Call#NO_DEADLINE} when there is none. */
  public long timeoutMs;
  public String holder;
  /** Null when there is none. */
  public String session;
  /** Null when there is none. */
  public Guard guard;
  /** Null when there is none. It is no field of the body: clients do not send it. */
  public Origin origin;
  /** Null when there is none. */
  public String traceParent;
  /** Null when there is none. */
  public String traceState;
  /** Null when there is none. */
  public String baggage;
  /** Null when there is none. */
  public IdempotencyKey idempotencyKey;

  public CallFields() {
    clear();
  }

  /** Sets every field to what it is when it is left out. */
  public void clear() {
    operation = null;
    arguments = Arguments.none();
    overload = null;
    typeArguments = null;
    callId = Call.NOT_REPEATED;
    floor = 0;
    open = null;
    incarnation = CallTarget.ANY;
    timeoutMs = Call.NO_DEADLINE;
    holder = "";
    session = null;
    guard = null;
    origin = null;
    traceParent = null;
    traceState = null;
    baggage = null;
    idempotencyKey = null;
  }

  /** As below, with the caller that the body names. */
  public CallData call(String object, long nowMs) {
    return call(object, session == null ? Caller.anonymous() : new Caller(session, holder, callId, floor, open), nowMs);
  }

  /**
   * The call that was read.
   *
   * @param object the name of its object; empty for the host
   * @param nowMs the time on the clock of this host
   * @throws BadArguments when it names no operation
   */
  public CallData call(String object, Caller caller, long nowMs) {
    if (operation == null) {
      throw new BadArguments("a call needs \"op\", the name of the operation");
    }
    long deadlineMs = timeoutMs == Call.NO_DEADLINE ? Call.NO_DEADLINE
        : nowMs + Math.min(timeoutMs, LONGEST_TIMEOUT_MS);
    Arguments given = arguments.forOverload(overload).withTypeArguments(
        typeArguments == null || typeArguments.length() > TypeArguments.LONGEST ? null : typeArguments);
    return new CallData(new CallTarget(object, incarnation), operation, given, caller,
        deadlineMs, guard, origin, TraceContext.of(traceParent, traceState, baggage), idempotencyKey);
  }

  // ---------------------------------------------------------------- reading

  /**
   * Reads the field of this name, whose value the parser stands on.
   *
   * @throws BadArguments when it has another type than it should
   * @throws io.holdfast.value.MalformedValue when it is no value
   */
  public void read(String name, JsonParser in) throws IOException {
    if (name.equals("args") && in.currentToken() == JsonToken.START_ARRAY) {
      arguments = positional(in);
    } else if (name.equals("args") && in.currentToken() == JsonToken.START_OBJECT) {
      arguments = named(in);
    } else if (SETTERS.containsKey(name)) {
      SETTERS.get(name).accept(this, ValueJson.readArgument(in));
    } else {
      in.skipChildren();
    }
  }

  private static Arguments positional(JsonParser in) throws IOException {
    List<Value> values = new ArrayList<>(4);
    while (in.nextToken() != JsonToken.END_ARRAY) {
      values.add(ValueJson.readArgument(in));
    }
    return Arguments.positional(values);
  }

  private static Arguments named(JsonParser in) throws IOException {
    List<String> names = new ArrayList<>(4);
    List<Value> values = new ArrayList<>(4);
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      names.add(name);
      values.add(ValueJson.readArgument(in));
    }
    return names.isEmpty() ? Arguments.none()
        : Arguments.mixed(names.toArray(NO_NAMES), values.toArray(new Value[0]));
  }

  private static Arguments arguments(Value value) {
    if (value instanceof DictValue named) {
      return Arguments.named(named);
    } else if (value instanceof ListValue positional) {
      return Arguments.positional(positional.items());
    } else if (value == NoneValue.NONE) {
      return Arguments.none();
    }
    throw new BadArguments("\"args\" must be an object or an array, not " + value.typeName());
  }

  private static String text(String name, Value value) {
    if (value instanceof StringValue text) {
      return text.value();
    } else if (value == NoneValue.NONE) {
      return null;
    }
    throw new BadArguments("\"" + name + "\" must be text");
  }

  private static String header(Value value) {
    return value instanceof StringValue text ? text.value() : null;
  }

  private static long count(String name, Value value, long absent) {
    if (value == NoneValue.NONE) {
      return absent;
    }
    long number = integer(name, value);
    if (number < 0) {
      throw new BadArguments("\"" + name + "\" must be an integer of at least 0, not " + number);
    }
    return number;
  }

  private static long integer(String name, Value value) {
    if (value instanceof IntValue number) {
      return number.value();
    }
    throw new BadArguments("\"" + name + "\" must be an integer of at most 64 bits");
  }

  private static long[] open(Value value) {
    if (value == NoneValue.NONE) {
      return null;
    }
    if (!(value instanceof ListValue numbers)) {
      throw new BadArguments("\"open\" must be an array of call numbers");
    }
    if (numbers.items().size() > Caller.MOST_OPEN) {
      throw Caller.tooManyOpen();
    }
    return numbers.items().isEmpty() ? null
        : numbers.items().stream().mapToLong(number -> integer("open", number)).toArray();
  }

  private static Guard guard(Value value) {
    if (value == NoneValue.NONE) {
      return null;
    }
    if (!(value instanceof DictValue guard)) {
      throw new BadArguments("\"guard\" must be an object {\"lock\": …, \"token\": …}");
    }
    Value lock = guard.get("lock");
    Value token = guard.get("token");
    return new Guard(lock == null ? null : text("lock", lock), token == null ? 0 : integer("token", token));
  }

  private static IdempotencyKey idempotencyKey(Value value) {
    return value == NoneValue.NONE ? null : new IdempotencyKey(text(IdempotencyKey.FIELD, value));
  }

  // ---------------------------------------------------------------- writing

  /**
   * Writes the body of a call in the session of its connection.
   *
   * @param nowMs the time on the clock of the call's deadline
   * @param session null if the receiver knows it otherwise
   * @throws FrameOutput.FrameTooLong when it does not fit a frame
   * @throws io.holdfast.value.MalformedValue when an argument is nested too deep; the frame is removed then
   */
  public static void write(FrameOutput out, CallData call, long nowMs, String session) {
    out.raw(OPERATION).text(call.operation());
    if (session != null) {
      out.raw(',').text("session").raw(':').text(session);
    }
    write(out, call.arguments());
    if (call.arguments().overload() != null) {
      out.raw(OVERLOAD).text(call.arguments().overload());
    }
    if (call.arguments().typeArguments() != null) {
      out.raw(TYPE_ARGUMENTS).text(call.arguments().typeArguments());
    }
    Caller caller = call.caller();
    if (caller.callId() != Call.NOT_REPEATED) {
      out.raw(CALL).number(caller.callId()).raw(FLOOR).number(caller.floor());
      write(out, caller.open());
    }
    if (!caller.holder().isEmpty()) {
      out.raw(HOLDER).text(caller.holder());
    }
    if (call.deadlineMs() != Call.NO_DEADLINE) {
      out.raw(TIMEOUT).number(Math.max(0, call.deadlineMs() - nowMs));
    }
    if (call.target().incarnation() != CallTarget.ANY) {
      out.raw(INCARNATION).number(call.target().incarnation());
    }
    if (call.trace() != null) {
      call.trace().headers().forEach((name, header) -> out.raw(',').text(name).raw(':').text(header));
    }
    if (call.idempotencyKey() != null) {
      out.raw(',').text(IdempotencyKey.FIELD).raw(':').text(call.idempotencyKey().text());
    }
    if (call.guard() != null) {
      out.raw(GUARD).text(call.guard().lock()).raw(TOKEN).number(call.guard().token()).raw('}');
    }
    out.raw('}');
  }

  private static void write(FrameOutput out, long[] open) {
    if (open == null) {
      return;
    }
    out.raw(OPEN);
    for (int i = 0; i < open.length; i++) {
      out.raw(i == 0 ? '[' : ',').number(open[i]);
    }
    out.raw(']');
  }

  /** If only some have positions, or one is left out between others, positions are names: only nodes read these. */
  private static void write(FrameOutput out, Arguments arguments) {
    int size = arguments.size();
    while (size > 0 && arguments.value(size - 1) == null) { // left out
      size--;
    }
    if (size == 0) {
      return;
    }
    boolean byPosition = true;
    for (int i = 0; i < size; i++) {
      byPosition &= arguments.name(i) == null && arguments.value(i) != null;
    }
    out.raw(ARGUMENTS);
    char separator = byPosition ? '[' : '{';
    for (int i = 0; i < size; i++) {
      if (arguments.value(i) != null) {
        out.raw(separator);
        if (!byPosition) {
          out.text(arguments.name(i) == null ? Integer.toString(i) : arguments.name(i)).raw(':');
        }
        out.value(arguments.value(i));
        separator = ',';
      }
    }
    out.raw(byPosition ? ']' : '}');
  }
}
