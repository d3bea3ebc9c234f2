package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The host reads and mends a state with a call of the actor, which therefore finds its leader, goes on through a
 * failover and takes effect once as any other does. No class can have operations of these names.
 */
@ApiStatus.Internal
public final class StateCalls {
  /** Takes a {@link StateRead}. */
  public static final String READ = "$state";
  /** Takes a {@link StateMend}. */
  public static final String MEND = "$mend";
  /** Takes an {@link EntryMend}. */
  public static final String MEND_ENTRY = "$mend_entry";
  /** Takes a {@link Migrate}, and gives a {@code MigrationStep}. */
  public static final String MIGRATE = "$migrate";
  /** As {@link #MIGRATE}, but only tries it, and gives a {@code MigrationTrial}. Version 0 is the class's. */
  public static final String TRY_MIGRATION = "$try_migration";
  /** Takes a {@link Revert}, and gives the new number of the state. */
  public static final String REVERT = "$revert";
  /** The same with an {@code ActorUndo}. */
  public static final String UNDO = BatchRun.UNDO;
  /** Takes a {@link HoldCalls}. */
  public static final String HOLD = "$hold";
  /** Takes a {@link FreeKeys}, and gives {@code FreedKeys}. */
  public static final String FREE_KEYS = "$free_keys";
  /** Takes an {@link EntryRead}, and gives an {@link EntryPage}. */
  public static final String ENTRIES = "$entries";

  /**
   * Asks for entries whose keys are within all the bounds that are given.
   *
   * @param after the {@code next} of the page before, in either direction
   * @param ofOperation whether the actor's own operation reads. Its answer waits for all that is not durable anyway
   */
  public record EntryRead(String name, Optional<Value> from, Optional<Value> through, Optional<Value> before,
      Optional<String> prefix, Optional<Value> after, boolean reverse, int limit, boolean ofOperation) {
  }

  /** As the host's {@code actor_state}. */
  public record StateRead(Optional<Long> seen, long waitMs) {
  }

  /** As the host's {@code mend_state}. */
  public record StateMend(long number, List<Value> changes, Optional<DictValue> state, Optional<Long> version,
      boolean delete) {
  }

  /** As the host's {@code mend_entry}. */
  public record EntryMend(long number, String name, Value key, List<Value> changes, Optional<Value> value,
      Optional<Long> version, boolean delete) {
  }

  /** As the host's {@code migrate_actor}. */
  public record Migrate(long version, Optional<Value> after) {
  }

  /** As the host's {@code revert_actor}. */
  public record Revert(long number, Optional<PastValue> state, List<ChangedEntries> entries) {
  }

  /** As the host's {@code hold_actor}. */
  public record HoldCalls(long ms) {
  }

  /** As the host's {@code free_keys}. */
  public record FreeKeys(Optional<String> key, String user, boolean failed, Optional<String> error, boolean undone,
      boolean dryRun, String after) {
    public FreeKeys after(String place) {
      return new FreeKeys(key, user, failed, error, undone, dryRun, place);
    }

    public boolean chooses(KeyStatus status, String typeOfError) {
      return status == KeyStatus.UNDONE ? undone : status == KeyStatus.FAILED && failed
          && error.map(name -> ("." + typeOfError.replace('$', '.')).endsWith("." + name.replace('$', '.')))
              .orElse(true);
    }
  }

  private StateCalls() {
  }

  public static <T> T argument(Call call, Class<T> type) {
    if (call.arguments().size() == 1 && call.arguments().value(0) instanceof DictValue given) {
      try {
        return JavaValues.toJava(given, type);
      } catch (IllegalArgumentException unfit) {
        throw new BadArguments(call + " is malformed: " + unfit.getMessage());
      }
    }
    throw new BadArguments("only the host calls " + call + "; call its actor_state or mend_state");
  }
}
