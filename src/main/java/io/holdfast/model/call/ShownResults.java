package io.holdfast.model.call;

import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.schema.Type;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus;

/**
 * Results in two forms. Only a worker can run the serializers of its classes, so it adds what the declared type
 * shows of an instance. For a call over HTTP the instance stays, because Python may repeat the call with its key.
 */
@ApiStatus.Internal
public final class ShownResults {
  /** The holder of a call that wants both forms. Only the holder goes with a call to every host. */
  private static final String WANTED = "over HTTP";
  private static final Value MARK = Value.of("holdfast.shown");

  private ShownResults() {
  }

  /** Returns the same caller, for a call that wants both forms. */
  public static Caller wantedBy(Caller caller) {
    return new Caller(caller.session(), WANTED, caller.callId(), caller.floor());
  }

  public static boolean areWanted(Call call) {
    return WANTED.equals(call.caller().holder());
  }

  /** Whether this call of a client gets one form, with only what its type declares. */
  public static boolean areNarrowed(Call call) {
    return !areWanted(call) && Caller.seesOnlyDeclared(call.caller().session());
  }

  /** Returns what the type shows. The whole form is preferred if it hides nothing: its caller can send that back. */
  public static Value narrowed(Value result, Type declared, Encoder.Undeclared undeclared) {
    Value whole = whole(result);
    Value shown = Encoder.tagged(whole, declared, undeclared);
    return shown == whole || whole == result ? shown : Encoder.tagged(shown(result), declared, undeclared);
  }

  /** Returns the form for HTTP, or the result itself if it has one form. */
  public static Value shown(Value result) {
    return form(result, 1);
  }

  /** Returns the form for all other callers, or the result itself if it has one form. */
  public static Value whole(Value result) {
    return form(result, 2);
  }

  /** Returns the forms that this call wants, each as the function gives it. */
  public static Value forCall(Call call, Value result, UnaryOperator<Value> read) {
    return areWanted(call) && whole(result) != result
        ? Value.tuple(MARK, read.apply(shown(result)), read.apply(whole(result))) : read.apply(whole(result));
  }

  private static Value form(Value result, int position) {
    return result instanceof TupleValue both && both.items().size() == 3 && MARK.equals(both.items().get(0))
        ? both.items().get(position) : result;
  }
}
