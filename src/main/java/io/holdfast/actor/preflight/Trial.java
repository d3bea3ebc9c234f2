package io.holdfast.actor.preflight;

import io.holdfast.error.HoldfastException;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a class makes of one stored value. Nothing is stored. Python's {@code trials.py} gives the same form.
 *
 * @param version of the class
 * @param read the value as the class would store it; empty for a call, and if the class declines the value
 * @param upgraded whether an upgrade has run
 * @param probes what the upgrade returns if it is told the version before the value's, and then the class's own. Empty
 *     if the value has version 1, or the upgrade refuses one of these versions
 * @param back empty if there is no downgrade to try
 */
@ApiStatus.Internal
public record Trial(List<Objection> objections, long version, Optional<Value> read, boolean upgraded,
    List<Value> probes, Optional<RoundTrips> back) {

  /** Why a value does not simply fit. */
  public record Objection(Severity severity, String reason) {

    public static Objection toFailure(Throwable why) {
      return new Objection(Severity.STUCK, why instanceof HoldfastException || why instanceof IllegalArgumentException
          || why instanceof IllegalStateException ? String.valueOf(why.getMessage()) : why.toString());
    }

    /** To entries that the class does not declare. That is meant if they have an earlier version. */
    public static Objection toUndeclared(String name, boolean isMeant) {
      return new Objection(isMeant ? Severity.NOTE : Severity.STUCK, "the class does not declare the entries '" + name
          + "'" + (isMeant ? "" : "; declare them, or raise its version to do without them"));
    }

    /** A key cannot do without its entries. */
    public static Objection toUndeclaredByKey(String name) {
      return new Objection(Severity.STUCK, "the class does not declare the entries '" + name + "'; declare them under "
          + "that name with Self.entries");
    }
  }

  /**
   * The trial of the downgrade to this version.
   *
   * @param stored what the downgrade has returned
   * @param values the upgrade of that. If it differs from the original, the other two arguments of {@link Drift#in}
   *     follow
   * @param failure what a conversion has thrown; then there are no values
   */
  public record RoundTrips(long version, Optional<Value> stored, List<Value> values, Optional<String> failure) {
  }

  /** Of a value that was not converted. */
  public static Trial of(List<Objection> objections) {
    return new Trial(objections, 0, Optional.empty(), false, List.of(), Optional.empty());
  }
}
