package io.holdfast.object.paging;

import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.object.SharedObject;
import io.holdfast.value.Value;
import java.util.BitSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A {@link SharedObject} that keeps a part of its state in {@link FactPage}s. Each of its operations reads the pages
 * that it needs before it commits a fact: if one is on disk, the operation ends there, and runs again later.
 */
@ApiStatus.Internal
public interface PagedObject {
  /** Called once, before the first fact, if the object is durable and its host has a disk. */
  void pageWith(Pager pager);

  /**
   * Makes pages, and says which of them stay in the heap. Called after each turn, when no fact can be undone: be fast.
   * It may also read a page that waiting callers need.
   *
   * @return whether callers wait only because a page was not in the heap; no other turn runs before they are served
   */
  boolean arrangePages();

  /** A batch begins. Returns what restores all that the object remembers beside its facts, in case it runs again. */
  Runnable checkpoint();

  /** Takes a page of a checkpoint, in the place of its facts. @param index as given to {@link FactPage#onDisk} */
  void restorePage(FactPage page, Value index);

  /** Between turns: gives each page that has facts which will never be read again, and the positions of the others. */
  void pagesWithRemoved(BiConsumer<FactPage, BitSet> taker);

  /** As {@link SharedObject#snapshot}, but with {@link FactsOnDisk} in place of the pages that are not in the heap. */
  Stream<?> pagedSnapshot();
}
