package io.holdfast.model.call;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.value.Weight;
import org.jetbrains.annotations.ApiStatus;

/** Which results an actor can store for its continuation. The target asks, too, before it removes anything. */
@ApiStatus.Internal
public final class RequestResults {
  /** Ends the holder of a call whose result goes to a continuation. Only the holder goes with it to every host. */
  public static final String WANTED = " for a result";
  /** As JSON. With the other arguments of a continuation, it stays below the limit of a message. */
  private static final int MOST_BYTES = 1_000_000;

  private RequestResults() {
  }

  public static boolean isWanted(Call call) {
    return call.sender() instanceof Sender.Outbox && call.caller().holder().endsWith(WANTED);
  }

  /** The rest of a sentence about the result that says why it cannot be stored; null if it can. */
  public static String whyUnfit(Value result) {
    try { // nested as deep as in a fact, and in a task of a worker
      return Weight.of(result, 16L * MOST_BYTES) < 16L * MOST_BYTES && ValueJson.toBytes(
          Value.list(Value.list(Value.list(Value.list(Value.list(result)))))).length <= MOST_BYTES ? null
          : "has more than " + MOST_BYTES + " bytes, the limit for a continuation; keep large data elsewhere, and "
              + "return its key";
    } catch (RuntimeException e) {
      return "cannot be stored (" + e.getMessage() + "); return a simpler one";
    }
  }

  /** As {@link Call#refusalOf}. */
  public static HoldfastException refusalOf(Call call, Value result) {
    String why = isWanted(call) ? whyUnfit(result) : null;
    return why == null ? null : new HoldfastException.TooLarge(call + " had no effect: its result " + why);
  }
}
