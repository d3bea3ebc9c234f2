package io.holdfast.types.state;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.value.ListValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Limits the values of one answer, by number and so that they fit a frame. The first value always fits, so a caller
 * that repeats the call gets everything in the end.
 */
@ApiStatus.Internal
public final class Bulk {
  /** The most values that one call takes or returns. */
  public static final int MOST = 10_000;

  /** An answer ends when its values weigh this much: JSON can make six bytes of one character, a frame is 16 MiB. */
  public static final long HEAVIEST = 2 << 20;

  /**
   * What an answer may weigh that is made of less: a call of a few bytes that repeats costs its caller nothing and the
   * host the memory, until the answer is written and maybe found too long. Refused before it is made.
   */
  private static final long HEAVIEST_MADE = 16 << 20;

  private final int most;
  private int admitted;
  private long weight;

  /** @throws BadArguments when {@code most} is not 1 to {@link #MOST} */
  public Bulk(int most) {
    this.most = requireMost(most);
  }

  /** @throws BadArguments when it is not 1 to {@link #MOST} */
  public static int requireMost(int most) {
    if (most < 1 || most > MOST) {
      throw new BadArguments("'most' is 1 to " + MOST + ", not " + most);
    }
    return most;
  }

  /** @throws TooLarge when a call brings more than {@link #MOST} */
  public static void requireAtMost(Collection<?> given, String what) {
    if (given.size() > MOST) {
      throw new TooLarge("at most " + MOST + " " + what + " at once, not " + given.size() + "; send them in parts");
    }
  }

  /**
   * Whether so many times the items are no more than an answer may be made of.
   *
   * @throws TooLarge when they are more
   */
  public static void requireMakeable(Collection<Value> items, long times) {
    if (times > 1 && Weight.of(items, HEAVIEST_MADE) > HEAVIEST_MADE / times) {
      throw new TooLarge("repeat returns at most " + (HEAVIEST_MADE >> 20) + " MiB of items, with 8 bytes for each and "
          + "what it holds; use repeat_in_place for more, or repeat the items at the caller");
    }
  }

  /**
   * The answer of {@code range_before}.
   *
   * @param backFrom the item at an offset and all before it, backwards
   */
  public static TupleValue before(Optional<Integer> offset, int most, int size, IntFunction<Stream<Value>> backFrom) {
    Bulk room = new Bulk(most);
    int end = Math.min(offset.orElse(size), size);
    if (end < 0) {
      throw new BadArguments("'offset' is 0 or more, not " + end);
    }
    List<Value> page = new ArrayList<>();
    if (end > 0) {
      backFrom.apply(end - 1).takeWhile(room::admits).forEachOrdered(page::add);
    }
    Collections.reverse(page);
    return Value.tuple(Value.of(end - page.size()), new ListValue(page));
  }

  /** Returns true, and counts the value, if it fits. */
  public boolean admits(Value value) {
    return admits(value, List.of());
  }

  /** As above, for a value that comes with texts. */
  public boolean admits(Value value, List<Optional<String>> texts) {
    if (admitted == most) {
      return false;
    }
    long heavier = weight + Weight.of(List.of(value), HEAVIEST);
    for (Optional<String> text : texts) {
      heavier += text.map(String::length).orElse(0);
    }
    if (admitted > 0 && heavier > HEAVIEST) {
      return false;
    }
    weight = heavier;
    admitted++;
    return true;
  }
}
