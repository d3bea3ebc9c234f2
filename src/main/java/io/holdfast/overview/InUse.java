package io.holdfast.overview;

import java.util.Comparator;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object that somebody holds or waits for, or that has something to take.
 *
 * @param use empty for most types
 * @param stillMs how long it has made no progress, as far as that was noticed; 0 if its type does not tell
 */
@ApiStatus.Internal
public record InUse(String name, String type, Who who, Optional<Use> use, long stillMs, Trace trace) {
  /** Objects with waiting callers come first, then full queues and long holds. */
  static final Comparator<InUse> MOST_TELLING = Comparator.comparingLong(InUse::weight).reversed();
  private static final int SHOWN_OF_RANDOM = 8;

  private long weight() {
    long held = who.holders().isEmpty() ? 0 : who.holders().get(0).heldMs() / 1000;
    long items = use.orElse(null) instanceof Use.Queue queue
        ? queue.items() + queue.nearLimit().orElse(0L) : 0;
    return Math.min(Integer.MAX_VALUE, held + items) + ((long) who.waits() << Integer.SIZE);
  }

  /** The name for a sentence. That of an anonymous object is cut: it has the id of its host and a long random part. */
  public static String label(String name) {
    int random = name.startsWith("~") ? name.indexOf('.') + 1 : 0;
    return random == 0 ? name : "~" + name.substring(random, Math.min(name.length(), random + SHOWN_OF_RANDOM));
  }
}
