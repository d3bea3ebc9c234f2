package io.holdfast.host.backup;

import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.tools.ExportLine.ObjectLine;
import io.holdfast.object.HostNotes;
import java.util.OptionalLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * Where the numbers of an imported host begin: above all that were given out after the export, also by hosts of
 * earlier imports. The export cannot know those, but no counter outruns the clock at which a journal's numbers begin.
 *
 * @param isFromClock false if the export is ahead of the clock. Then a second import of it has the same floor
 */
@ApiStatus.Internal
public record NumberFloor(long value, boolean isFromClock) {
  /** Three days of the clock, which may have been ahead on the old machine. */
  private static final long MARGIN = 1L << 40;

  /** @param exported the highest number that the exported journal had given out */
  static NumberFloor above(long exported, long wallMs) {
    long ofClock = MemoryJournal.firstNumber(wallMs) + MARGIN;
    return ofClock > exported ? new NumberFloor(ofClock, true) : new NumberFloor(exported + MARGIN, false);
  }

  /**
   * Where the fencing tokens of a log go on after a cut. A host raises them to its clock, which is enough unless an
   * import has put them ahead of that.
   *
   * @param seen the highest number in the readable entries
   */
  public static OptionalLong afterCut(long seen, long wallMs) {
    return seen < MemoryJournal.firstNumber(wallMs) ? OptionalLong.empty() : OptionalLong.of(above(seen, wallMs).value);
  }

  /** The number of the object's latest fact. Watchers count from it, and an actor's state adds the incarnation. */
  long factNumberOf(ObjectLine object) {
    boolean mustSetTtl = object.factNumber() == 0 && object.made().options().entries().containsKey(HostNotes.IDLE_TTL);
    return mustSetTtl ? 0 : Math.max(object.factNumber(), value - object.made().incarnation());
  }
}
