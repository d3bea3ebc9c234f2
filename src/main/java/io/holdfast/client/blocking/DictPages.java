package io.holdfast.client.blocking;

import io.holdfast.types.SharedDict;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * The entries of a dict, as tuples of key and value. An entry that stays the whole time comes exactly once.
 *
 * <p>It reads the last page first. Entries move only towards the front, so none escapes, and those that come twice are
 * left out. Reading forwards needs a key to go on from, which others may remove, or add again at the end.
 */
final class DictPages implements Iterator<TupleValue> {
  private static final int PAGE = 1_000;

  private final SharedDict<Value, Value> dict;
  private final Set<Value> seen = new HashSet<>();
  private Iterator<TupleValue> page = Collections.emptyIterator();
  private int unread; // all entries that have not come are before this offset
  private int step = PAGE;

  DictPages(SharedDict<Value, Value> dict) {
    this.dict = dict;
    unread = Answer.of(dict::length);
  }

  @Override
  public boolean hasNext() {
    while (!page.hasNext() && unread > 0) {
      read(Math.min(step, unread));
    }
    return page.hasNext();
  }

  private void read(int count) {
    List<TupleValue> entries = Answer.of(() -> dict.range(unread - count, count));
    if (entries.size() == count) {
      page = entries.stream().filter(entry -> seen.add(entry.items().get(0))).toList().iterator();
      unread -= count;
      step = Math.min(PAGE, count + count / 8 + 1);
    } else if (entries.isEmpty()) {
      unread = Math.min(unread - count, Answer.of(dict::length));
    } else { // the entries are large, or the dict has shrunk
      step = entries.size();
    }
  }

  @Override
  public TupleValue next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the map has no more entries");
    }
    return page.next();
  }
}
