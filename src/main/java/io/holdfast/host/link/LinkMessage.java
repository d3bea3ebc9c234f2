package io.holdfast.host.link;

import com.fasterxml.jackson.core.JsonParser;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Origin;
import io.holdfast.model.call.Author;
import io.holdfast.model.reference.PassedRights;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.BodyScanner;
import io.holdfast.wire.CallFields;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameJson;
import io.holdfast.wire.FrameOutput;
import io.holdfast.wire.Json;
import io.holdfast.wire.JsonScanner;
import io.holdfast.wire.WireError;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A message between two nodes, about one call. Its frame, the call and the error are written as on the bridge:
 *
 * <pre>
 * {"type": "call", "id": 7, "object": "jobs", "session": "…", "origin": [["bob", 1, 5]], "call": {"op": "put", …}}
 * {"type": "result", "id": 7, "result": null}
 * {"type": "err", "address": "7", …}
 * {"type": "cancel", "id": 7}
 * </pre>
 *
 * <p>The number is the one that the node which makes the call gave it. A call or a result with {@code "binary": true}
 * says that its sender reads the tails of frames.
 */
final class LinkMessage {
  static final String CALL = "call";
  /** A call with an idempotency key. */
  private static final String KEYED_CALL = "keyed_call";
  /** The answer that follows is that of an earlier call with the same idempotency key. */
  static final String REPLAY = "replay";
  static final String RESULT = "result";
  static final String ERR = "err";
  /** The object is not at this node; nothing ran. The message may name the node that has it. */
  static final String NOT_HERE = "not_here";
  /** The object has moved to another node, before the call ended. It may have run if the message says so. */
  static final String MOVED = "moved";
  static final String CANCEL = "cancel";
  /** Do you still know this call of mine? */
  static final String CHECK = "check";
  /** I know nothing of this call of yours. */
  static final String FORGOTTEN = "forgotten";
  /** I do not know messages of this type, so I have done nothing. */
  static final String UNKNOWN_TYPE = "unknown_type";
  static final String MALFORMED = "malformed";

  /** Their numbers are those of calls that the other node has made. */
  private static final Set<String> ANSWERS = Set.of(RESULT, ERR, NOT_HERE, MOVED, FORGOTTEN, UNKNOWN_TYPE);

  private static final byte[] TYPE = Json.ascii("{\"type\":");
  // The parts of the two usual frames, and room for most of them.
  private static final byte[] CALL_ID = Json.ascii("{\"type\":\"" + CALL + "\",\"id\":");
  private static final byte[] KEYED_CALL_ID = Json.ascii("{\"type\":\"" + KEYED_CALL + "\",\"id\":");
  private static final byte[] RESULT_ID = Json.ascii("{\"type\":\"" + RESULT + "\",\"id\":");
  private static final byte[] BINARY = Json.ascii(",\"binary\":true");
  private static final byte[] CALLER_BINARY = Json.ascii(",\"caller_binary\":true");
  private static final byte[] CONFIRMS = Json.ascii(",\"confirms\":true");
  private static final byte[] OBJECT_FIELD = Json.ascii(",\"object\":");
  private static final byte[] SESSION_FIELD = Json.ascii(",\"session\":");
  private static final byte[] CALL_FIELD = Json.ascii(",\"call\":");
  private static final byte[] RESULT_FIELD = Json.ascii(",\"result\":");
  private static final int CALL_BYTES = 392;
  private static final int RESULT_BYTES = 128;

  private final CallFields fields = new CallFields();
  private String object = "";
  String type = MALFORMED;
  long id;
  /** Of a call; null if it could not be read, and {@link #failure} says why. */
  CallData call;
  Value result;
  HoldfastException failure;
  /** Of {@link #NOT_HERE}: the node that has the object; null if the other side does not know. */
  String at;
  /** Of {@link #UNKNOWN_TYPE}: the type. */
  String unknown = "";
  /** Of {@link #MOVED}. */
  boolean mayHaveRun;
  /** Of a call: {@link Call#confirms}. Of a result: {@link Call#isToConfirm}. */
  boolean confirms;
  /** Whether the node that has sent it reads tails. */
  boolean isBinary;
  /** Of a call: {@link Call#isBinary}. */
  boolean isCallerBinary;
  /** Of a call: {@link Call#mayHaveCopies}. */
  boolean isCopy;
  /** Of a call: {@link Call#author}. */
  Author author;
  /** Of a call: {@link Call#rights}. */
  PassedRights rights = PassedRights.NONE;

  private LinkMessage() {
  }

  // ---------------------------------------------------------------- writing

  /** A message that has only a type. */
  static Buffer write(String type, long id) {
    return end(begin(type, id));
  }

  /**
   * @param nowMs the time on the clock of the call's deadline: clocks differ, so the message has the time left
   * @param isBinary whether the other node is known to read tails
   * @throws FrameOutput.FrameTooLong when it does not fit a frame
   * @throws MalformedValue when an argument is nested too deep
   */
  static Buffer call(long id, Call made, long nowMs, boolean isBinary) {
    FrameOutput out = new FrameOutput(Outbox.LONGEST_FRAME, CALL_BYTES);
    out.frame(isBinary, json -> call(json, id, made, nowMs));
    return out.take();
  }

  private static void call(FrameOutput out, long id, Call made, long nowMs) {
    CallData call = made.data();
    out.raw(call.idempotencyKey() == null ? CALL_ID : KEYED_CALL_ID).number(id).raw(BINARY);
    if (made.isBinary()) {
      out.raw(CALLER_BINARY);
    }
    confirms(out, made.confirms()).raw(OBJECT_FIELD).text(call.target().name());
    if (call.caller().session() != null) {
      out.raw(SESSION_FIELD).text(call.caller().session());
    }
    if (made.mayHaveCopies()) {
      field(out, "copy").value(Value.of(true));
    }
    if (call.origin() != null) {
      field(out, "origin").value(write(call.origin()));
    }
    Author author = call.target().name().isEmpty() ? null : made.author();
    if (author != null) {
      field(out, "by").raw('[').number(author.kind().ordinal()).raw(',').text(author.user()).raw(',')
          .text(author.name()).raw(']');
    }
    if (PassedRights.matterFor(call.arguments())) {
      field(out, "may").value(made.rights().toValue());
    }
    CallFields.write(out.raw(CALL_FIELD), call, nowMs, null);
    out.raw('}');
  }

  /** @param at the node that has the object; null if this one does not know */
  static Buffer notHere(long id, String at) {
    FrameOutput out = begin(NOT_HERE, id);
    return end(at == null ? out : field(out, "at").text(at));
  }

  static Buffer moved(long id, boolean mayHaveRun) {
    return end(field(begin(MOVED, id), "ran").value(Value.of(mayHaveRun)));
  }

  /** @param type of the message that this node does not know */
  static Buffer unknownType(long id, String type) {
    return end(field(begin(UNKNOWN_TYPE, id), "of").text(HoldfastException.shortened(type)));
  }

  static boolean isAnswer(String type) {
    return ANSWERS.contains(type);
  }

  /** Throws as {@link #call}. */
  static Buffer result(long id, Value result, boolean toConfirm, boolean isBinary) {
    FrameOutput out = new FrameOutput(Outbox.LONGEST_FRAME, RESULT_BYTES);
    out.frame(isBinary, json ->
        confirms(json.raw(RESULT_ID).number(id).raw(BINARY), toConfirm).raw(RESULT_FIELD).value(result).raw('}'));
    return out.take();
  }

  private static FrameOutput confirms(FrameOutput out, boolean isSo) {
    return isSo ? out.raw(CONFIRMS) : out;
  }

  /** Throws as {@link #call}. */
  static Buffer failure(long id, HoldfastException failure) {
    FrameOutput out = new FrameOutput(Outbox.LONGEST_FRAME);
    WireError.write(out, Long.toString(id), null, failure);
    return out.take();
  }

  private static FrameOutput begin(String type, long id) {
    return field(new FrameOutput(Outbox.LONGEST_FRAME).begin().raw(TYPE).text(type), "id").number(id);
  }

  private static FrameOutput field(FrameOutput out, String name) {
    return out.raw(',').text(name).raw(':');
  }

  private static Buffer end(FrameOutput out) {
    out.raw('}').end();
    return out.take();
  }

  /** The latest operation first. */
  private static Value write(Origin origin) {
    List<Value> operations = new ArrayList<>();
    for (Origin each = origin; each != null; each = each.before()) {
      operations.add(Value.list(Value.of(each.object()), Value.of(each.incarnation()), Value.of(each.number())));
    }
    return Value.list(operations);
  }

  // ---------------------------------------------------------------- reading

  /**
   * Reads the frames of an event-bus message.
   *
   * @throws BadLength when one has a length that is not allowed; those before it were read
   */
  static void readAll(Buffer frames, long nowMs, Consumer<LinkMessage> next) {
    new FrameDecoder(Outbox.LONGEST_FRAME, (bytes, offset, length) -> {
      LinkMessage message = new LinkMessage();
      message.read(bytes, offset, length, nowMs);
      next.accept(message);
      return true;
    }).feed(frames);
  }

  private void read(byte[] bytes, int offset, int length, long nowMs) {
    try {
      if (!scan(new JsonScanner(bytes, offset, length))) {
        FrameJson.read(bytes, offset, length, this::read);
      }
      if (type.equals(CALL)) {
        fields.arguments = ordered(fields.arguments);
        call = fields.call(object, nowMs);
      } else if (type.equals(ERR)) {
        failure = WireError.read((DictValue) ValueJson.fromBytes(bytes, offset, length));
      } else if (type.equals(MALFORMED)) {
        throw new MalformedValue("it has no type");
      }
    } catch (RuntimeException e) {
      failure = new BadArguments("the message cannot be read: " + e.getMessage());
      type = type.equals(CALL) ? CALL : MALFORMED; // a call can be answered
    }
  }

  /** Reads the two usual frames as they are written here. Leaves this message as it is if the frame is another. */
  private boolean scan(JsonScanner in) {
    boolean isCall = in.skip(CALL_ID);
    long number = isCall || in.skip(RESULT_ID) ? in.number() : JsonScanner.NONE;
    boolean readsTails = in.skip(BINARY);
    boolean callerReadsTails = in.skip(CALLER_BINARY);
    boolean toConfirm = in.skip(CONFIRMS);
    if (number == JsonScanner.NONE || !(isCall ? scanCall(in) : scanResult(in))) {
      return false;
    }
    type = isCall ? CALL : RESULT;
    id = number;
    confirms = toConfirm;
    isBinary = readsTails;
    isCallerBinary = callerReadsTails;
    return true;
  }

  private boolean scanCall(JsonScanner in) {
    String name = in.skip(OBJECT_FIELD) ? in.text() : null;
    boolean hasSession = in.skip(SESSION_FIELD);
    fields.session = hasSession ? in.text() : null;
    BodyScanner body = new BodyScanner(in, fields);
    if (name == null || hasSession && fields.session == null || !in.skip(CALL_FIELD) || !body.read()
        || body.textArguments() != null || !in.endsFrame()) {
      fields.clear();
      return false;
    }
    object = name;
    return true;
  }

  private boolean scanResult(JsonScanner in) {
    Value plain = in.skip(RESULT_FIELD) ? in.value() : null;
    result = plain != null && in.endsFrame() ? plain : null;
    return result != null;
  }

  private void read(JsonParser in) throws IOException {
    in.nextToken();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      switch (name) {
        case "type" -> type = in.getText().equals(KEYED_CALL) ? CALL : in.getText();
        case "id", "address" -> id = in.getValueAsLong();
        case "object" -> object = in.getText();
        case "at" -> at = in.getText();
        case "of" -> unknown = in.getText();
        case "confirms" -> confirms = in.getBooleanValue();
        case "binary" -> isBinary = in.getBooleanValue();
        case "caller_binary" -> isCallerBinary = in.getBooleanValue();
        case "copy" -> isCopy = in.getBooleanValue();
        case "ran" -> mayHaveRun = in.getBooleanValue();
        case "by" -> {
          author = new Author(Author.AuthorKind.of(in.nextIntValue(0)), Objects.requireNonNull(in.nextTextValue()),
              Objects.requireNonNull(in.nextTextValue()));
          in.nextToken();
        }
        case "may" -> rights = PassedRights.read(ValueJson.read(in));
        case "session" -> fields.session = in.getText();
        case "origin" -> fields.origin = origin((ListValue) ValueJson.read(in));
        case "call" -> {
          for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
            in.nextToken();
            fields.read(field, in);
          }
        }
        case "result" -> result = ValueJson.read(in);
        default -> in.skipChildren();
      }
    }
  }

  /** Gives values their positions back that {@link CallFields#write} had to write by name. */
  private static Arguments ordered(Arguments read) {
    if (read.positionalCount() == read.size()) {
      return read;
    }
    List<Value> values = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (int i = 0; i < read.size(); i++) {
      String name = read.name(i);
      if (name != null && name.matches("[0-9]{1,3}")) {
        values.addAll(Collections.nCopies(Math.max(0, Integer.parseInt(name) - values.size()), null)); // left out
      } else if (name != null) {
        names.add(name);
      }
      values.add(read.value(i));
    }
    return Arguments.mixed(names.toArray(new String[0]), values.toArray(new Value[0]));
  }

  private static Origin origin(ListValue latestFirst) {
    Origin origin = null;
    for (int i = latestFirst.items().size() - 1; i >= 0; i--) {
      List<Value> operation = ((ListValue) latestFirst.items().get(i)).items();
      origin = Origin.of(((StringValue) operation.get(0)).value(), ((IntValue) operation.get(1)).value(),
          ((IntValue) operation.get(2)).value(), origin);
    }
    return origin;
  }
}
