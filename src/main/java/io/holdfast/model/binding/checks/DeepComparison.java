package io.holdfast.model.binding.checks;

import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Walks through an object and its copy side by side: it pairs the items of collections, and ends at cycles. A subclass
 * knows what the other objects consist of, and what a difference means.
 */
@ApiStatus.Internal
public abstract class DeepComparison {
  private final DeepComparison outer; // null unless this is a trial, whose findings may be dropped
  private Map<Object, Object> compared; // null until it is needed

  protected DeepComparison(DeepComparison outer) {
    this.outer = outer;
  }

  /** Returns true the first time that these two meet. When a cycle closes, they are being compared already. */
  protected final boolean isNew(Object was, Object is) {
    for (DeepComparison each = this; each != null; each = each.outer) {
      if (each.copyOf(was) == is) {
        return false;
      }
    }
    compared = compared == null ? new IdentityHashMap<>() : compared;
    compared.put(was, is);
    return true;
  }

  /** What the object was last compared with; null for nothing. */
  protected final Object copyOf(Object was) {
    return compared == null ? null : compared.get(was);
  }

  /** Takes over the pairs that a trial has found to be the same. */
  protected final void accept(DeepComparison trial) {
    if (trial.compared != null) {
      trial.compared.forEach(this::isNew);
    }
  }

  /** Pairs the items by their places. Returns false if their numbers differ, or as soon as a pair is rejected. */
  protected static boolean pairInOrder(Collection<?> was, Collection<?> is, BiPredicate<Object, Object> pair) {
    if (was.size() != is.size()) {
      return false;
    }
    Iterator<?> others = is.iterator();
    for (Object item : was) {
      if (!pair.test(item, others.next())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Gives each item a partner of its own. A copy mostly has them in the same order.
   *
   * @param is as many as {@code was}
   * @param hint equal for two items that are probably partners, which spares trying all others
   * @param pair says whether the two are partners
   * @return the place of the first item without a partner, or -1
   */
  protected static int pairInAnyOrder(Object[] was, Object[] is, Function<Object, Object> hint,
      BiPredicate<Object, Object> pair) {
    boolean[] isTaken = new boolean[is.length];
    Map<Object, Integer> places = new HashMap<>();
    int firstFree = 0;
    for (int i = 0; i < was.length; i++) {
      int place = firstFree;
      if (!pair.test(was[i], is[place])) {
        if (places.isEmpty()) {
          for (int each = firstFree; each < is.length; each++) {
            places.put(hint.apply(is[each]), each);
          }
        }
        place = places.getOrDefault(hint.apply(was[i]), firstFree);
        if (place == firstFree || isTaken[place] || !pair.test(was[i], is[place])) {
          place = firstFree + 1;
          while (place < is.length && (isTaken[place] || !pair.test(was[i], is[place]))) {
            place++;
          }
        }
      }
      if (place == is.length) {
        return i;
      }
      isTaken[place] = true;
      while (firstFree < is.length && isTaken[firstFree]) {
        firstFree++;
      }
    }
    return -1;
  }
}
