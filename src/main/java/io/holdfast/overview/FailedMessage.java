package io.holdfast.overview;

import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.value.UnsetNotes;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * A message or a reminder of an actor that has failed, or that waits.
 *
 * @param actor the name of the actor that has sent or set it
 * @param id tells it from the others of that actor
 * @param waits true if the host still tries it; false if it is kept until somebody retries or discards it
 * @param reminder its name; empty for a message
 * @param agoMs since it failed last, or how long it has waited
 * @param times how often it has failed for good: more than once only for a reminder that repeats
 * @param error why it has failed or waits; empty if it waits for an answer, or behind another message
 * @param stack where the code has thrown the error; empty if that is not known
 */
public record FailedMessage(String actor, String id, boolean waits, Optional<String> reminder, ObjectCall call,
    long agoMs, long times, String error, String stack) {
  private static final int LONGEST_NUMBER = 19;

  /** Shows the arguments as their sender gave them. */
  public FailedMessage {
    call = call == null ? null
        : new ObjectCall(call.object(), call.op(), UnsetNotes.hidden(ParameterNames.strip(call).args(), false));
  }

  /** Where it stands in a listing: by actor, then by number. */
  @ApiStatus.Internal
  public String position() {
    return position(actor, id);
  }

  /** The same without making the entry. An id that begins with a digit is a number. */
  @ApiStatus.Internal
  public static String position(String actor, String id) {
    boolean isNumber = !id.isEmpty() && Character.isDigit(id.charAt(0));
    return actor + '\0' + "0".repeat(isNumber ? LONGEST_NUMBER - id.length() : 0) + id;
  }
}
