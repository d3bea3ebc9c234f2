package io.holdfast.object.paging;

import org.jetbrains.annotations.ApiStatus;

/** One fact of an object's snapshot, which a {@link FactSpill} may move to disk. The fact never changes. */
@ApiStatus.Internal
public abstract class SpillableFact {
  volatile Object fact; // null while only the file has it
  SpillFile file; // null until it is written
  int position; // in the file
  boolean mayLeave; // it was added to the spill, and not removed

  protected SpillableFact(Object fact) {
    this.fact = fact;
  }

  /** Whether {@link FactSpill#read} would not have to wait. */
  public final boolean isInHeap() {
    return fact != null;
  }

  /** About the heap that this fact takes. */
  protected abstract long heapBytes(Object ownFact);

  /** Whether it counts for {@link FactSpill#itemsOnDisk}. */
  protected abstract boolean isItem();
}
