package io.holdfast.object.instance;

import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.Verbatim;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.DescribedInstance.StateEdited;
import io.holdfast.object.instance.DescribedInstance.StateFact;
import io.holdfast.value.EncodedEntries;
import io.holdfast.value.StateJson;
import org.jetbrains.annotations.ApiStatus;

/**
 * The state of a plain object as its facts give it. This needs no class, and parses nothing.
 *
 * <p>An edit needs the same bytes on every host. Earlier versions and imports write a state anew, so two copies of a
 * journal may spell it differently. An object therefore edits only a state that it has itself written since it began to
 * serve, in a log that only hosts with {@link Verbatim} facts can read.
 */
@ApiStatus.Internal
public final class KeptState {
  private long version;
  private StateBecame whole; // null before the first fact, and after an edit that was replayed
  private StateChunks chunks; // null unless the latest fact was an edit
  private boolean isBase;

  /** @throws IllegalStateException if the fact is an edit of another state */
  public void apply(StateFact fact) {
    if (fact instanceof StateEdited edit) {
      StateChunks.require(chunks != null || whole != null && jsonOf(whole) != null);
      chunks = new StateChunks(chunks != null ? chunks : new StateChunks(jsonOf(whole)), edit);
      whole = null;
    } else {
      whole = (StateBecame) fact;
      version = whole.version();
      chunks = null;
    }
    isBase = false;
  }

  /** Null before the first fact. */
  public StateBecame whole() {
    return whole != null || chunks == null ? whole
        : new StateBecame(version, EncodedEntries.dict(chunks.toBytes(), FactCodec.COMPONENT_DEPTH));
  }

  /** Returns null if the next state has to be written whole, or is better written so. */
  StateEdited editTo(StateBecame next) {
    byte[] before = isBase && next.version() == version ? jsonOf(whole) : null;
    byte[] after = jsonOf(next);
    return before == null || after == null || before.length < Verbatim.LEAST_BYTES ? null
        : StateDiff.between(before, after);
  }

  /** The object itself has made the latest fact, which gives this state. */
  void wasWritten(StateBecame state, boolean mayBeEdited) {
    whole = state;
    isBase = mayBeEdited;
  }

  /** The bytes that the journal has of it. Null for a state that is too short to keep them. */
  private static byte[] jsonOf(StateBecame fact) {
    return StateJson.kept(fact.state(), FactCodec.COMPONENT_DEPTH);
  }
}
