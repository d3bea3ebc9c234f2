package io.holdfast.actor.preflight;

import io.holdfast.actor.preflight.Trial.Objection;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.Repr;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The verdict on one stored value. It is small, however large the value is.
 *
 * @param place {@code state}, {@code entry}, or the kind of a call
 * @param name of the entries; otherwise empty
 * @param where names the value for people
 * @param from the version of the value; 0 for a call
 * @param to the version of the class; 0 if that has declined the value
 */
@ApiStatus.Internal
public record Review(String place, String name, String where, long from, long to, List<Objection> objections,
    List<Observed> changes, Optional<Caution> caution) {
  /** The type of the error of a conversion whose downgrade does not undo its upgrade. */
  public static final String DRIFTS = "DriftingConversion";
  private static final int LONGEST_VALUE = 40;

  /**
   * What happens to one field.
   *
   * @param backTo the version of the downgrade that does it; 0 if reading does it
   * @param severity {@code NOTE} if it is only shown
   * @param example the values one after the other, short and escaped
   * @param resetAfter it counts as reset if so many different values all become the same one; 0 for never
   */
  public record Observed(String field, Effect effect, long backTo, Severity severity, List<String> example,
      int resetAfter) {
  }

  /** A finding of {@link Severity#CAUTION}. The name is that of the entries, the operation or the task. */
  public record Caution(String name, long version, String reason) {
  }

  public Review(String place, String name, String where, long from, long to, List<Objection> objections,
      List<Observed> changes) {
    this(place, name, where, from, to, objections, changes, Optional.empty());
  }

  static String shown(Value value) {
    return Repr.of(value, LONGEST_VALUE);
  }

  /** Throws {@code Failed} if a rollback would corrupt the value. */
  public void requireSteady() {
    for (Observed each : changes) {
      if (each.effect == Effect.DRIFTS) {
        throw new Failed(DRIFTS, where + ": " + each.effect.complaint(each.field, true));
      }
    }
  }
}
