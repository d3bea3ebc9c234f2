package io.holdfast.wire;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.value.Weight;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * An error as a frame: the fields that every client of the event-bus bridge knows, then {@code error} with all details.
 *
 * <pre>
 * {"type": "err", "address": the replyAddress, "sourceAddress": where the call went, "failureCode": 6,
 *  "failureType": "RECIPIENT_FAILURE", "message": "Empty: nothing to take",
 *  "error": {"code": "Empty", "type": "Empty", "message": "nothing to take", "arguments": [], "stack": ""}}
 * </pre>
 *
 * An exception of a worker's code may also have {@code instance}, itself. An exception of Java code may have {@code
 * superclasses}, their names. Any other error may have {@code about}, {@code late}, {@code expired} and {@code behind}.
 */
@ApiStatus.Internal
public final class WireError {
  private static final byte[] ERR = Json.ascii("{\"type\":\"err\"");
  private static final byte[] ADDRESS = Json.ascii(",\"address\":");
  private static final byte[] SOURCE = Json.ascii(",\"sourceAddress\":");
  private static final byte[] CODE = Json.ascii(",\"failureCode\":");
  private static final byte[] MESSAGE = Json.ascii(",\"failureType\":\"RECIPIENT_FAILURE\",\"message\":");
  private static final byte[] ERROR = Json.ascii(",\"error\":{\"code\":");
  private static final byte[] TYPE = Json.ascii(",\"type\":");
  private static final byte[] OWN_MESSAGE = Json.ascii(",\"message\":");
  private static final byte[] ARGUMENTS = Json.ascii(",\"arguments\":");
  private static final byte[] STACK = Json.ascii(",\"stack\":");
  private static final byte[] INSTANCE = Json.ascii(",\"instance\":");
  private static final byte[] ATTRIBUTES = Json.ascii(",\"attributes\":");
  private static final byte[] SUPERCLASSES = Json.ascii(",\"superclasses\":");
  private static final byte[] ABOUT = Json.ascii(",\"about\":");
  private static final byte[] LATE = Json.ascii(",\"late\":true");
  private static final byte[] EXPIRED = Json.ascii(",\"expired\":true");
  private static final byte[] BEHIND = Json.ascii(",\"behind\":");
  private static final byte[] END = Json.ascii("}}");

  private static final long HEAVIEST_INSTANCE = 1 << 20;

  private WireError() {
  }

  /**
   * Writes one {@code err} frame.
   *
   * @param address the replyAddress of the frame that failed; null if it had none
   * @param source the address it was sent to; null if unknown
   */
  public static void write(FrameOutput out, String address, String source, HoldfastException failure) {
    out.begin().raw(ERR);
    if (address != null) {
      out.raw(ADDRESS).text(address);
    }
    if (source != null) {
      out.raw(SOURCE).text(source);
    }
    out.raw(CODE).number(failure.code().number()).raw(MESSAGE).text(failure.toString());
    out.raw(ERROR).text(failure.code().label());
    String message = failure.getMessage() == null ? "" : failure.getMessage();
    if (failure instanceof Failed failed) {
      out.raw(TYPE).text(failed.type()).raw(OWN_MESSAGE).text(message);
      out.raw(ARGUMENTS).value(ErrorConversion.argumentsOf(failed)).raw(STACK).text(failed.remoteStack());
      if (failed.instance() instanceof Value instance && canTravel(instance)) {
        out.raw(INSTANCE).value(instance);
      }
      if (failed.attributes() instanceof Value attributes && canTravel(attributes)) {
        out.raw(ATTRIBUTES).value(attributes);
      }
      if (!failed.superclasses().isEmpty()) {
        out.raw(SUPERCLASSES).value(ErrorConversion.superclassesOf(failed));
      }
    } else {
      out.raw(TYPE).text(failure.code().label()).raw(OWN_MESSAGE).text(message);
      out.raw(ARGUMENTS).value(Value.list()).raw(STACK).text("");
      if (failure.about() != null) {
        out.raw(ABOUT).text(failure.about());
      }
      if (failure.late()) {
        out.raw(LATE);
      }
      if (failure.expired()) {
        out.raw(EXPIRED);
      }
      if (!failure.behind().isEmpty()) {
        out.raw(BEHIND).value(Value.list(failure.behind().stream().map(Value::of).toList()));
      }
    }
    out.raw(END).end();
  }

  /** An error has to arrive, so it goes without its instance rather than not at all. */
  private static boolean canTravel(Value instance) {
    try {
      return Weight.of(instance, HEAVIEST_INSTANCE) < HEAVIEST_INSTANCE && ValueJson.toBytes(instance) != null;
    } catch (MalformedValue e) {
      return false;
    }
  }

  /**
   * Reads the error from an {@code err} frame. If a server sends no {@code error}, the other fields are used.
   *
   * @param frame the whole frame
   */
  public static HoldfastException read(DictValue frame) {
    ErrorCode code = frame.get("failureCode") instanceof IntValue number
        ? ErrorCode.ofNumber((int) Math.max(-1, Math.min(number.value(), Integer.MAX_VALUE))) : ErrorCode.UNKNOWN;
    if (!(frame.get("error") instanceof DictValue error)) {
      return HoldfastException.of(code, text(frame, "message"));
    }
    if (code == ErrorCode.FAILED) {
      List<Value> arguments = error.get("arguments") instanceof ListValue list ? list.items() : List.of();
      return new Failed(text(error, "type"), text(error, "message"), arguments, text(error, "stack"),
          error.get("instance"), ErrorConversion.namesIn(error.get("superclasses")), error.get("attributes"));
    }
    HoldfastException read = HoldfastException.of(code, text(error, "message"));
    HoldfastException.about(error.get("about") instanceof StringValue name ? name.value() : null,
        Value.of(true).equals(error.get("late")), read);
    HoldfastException.expired(Value.of(true).equals(error.get("expired")), read);
    return HoldfastException.behind(ErrorConversion.namesIn(error.get("behind")), read);
  }

  private static String text(DictValue dict, String key) {
    return dict.get(key) instanceof StringValue text ? text.value() : "";
  }
}
