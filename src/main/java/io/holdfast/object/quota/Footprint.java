package io.holdfast.object.quota;

import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.object.Clock;
import io.holdfast.object.LiveObject;
import io.holdfast.object.Turn;
import io.holdfast.object.instance.DescribedInstance;
import io.holdfast.value.Weight;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The items and bytes that one object counts for its quotas. Only objects with a quota have one.
 *
 * <p>Its bytes are the weight of its snapshot, so no type has to count them. Between two measurements each fact counts
 * as growth. The object is measured again when that has added an eighth, which keeps the amortised cost of a fact
 * constant, and by a timer, which notices what was removed.
 */
@ApiStatus.Internal
public final class Footprint {
  private static final int SLACK = 8;
  private static final long LIGHTEST_ITEM = 8;
  /** Values that share their parts can weigh more than any heap holds. */
  private static final long HEAVIEST_FACT = 1L << 30;
  private static final long SOONEST_MS = 100;
  /** So the timer takes at most 2 % of the event loop. */
  private static final int PAUSE_PER_WORK = 50;

  private final LiveObject live;
  private final Turn turn;
  private final List<QuotaAccount> accounts;
  private long items;
  private long bytes;
  private long measured;
  private long pauseMs;
  private Clock.Timer timer; // null while none runs

  public Footprint(LiveObject live, Turn turn, List<QuotaAccount> accounts) {
    this.live = live;
    this.turn = turn;
    this.accounts = accounts;
    measure();
  }

  /** Why the object may not grow; null if it may. */
  public String refusal() {
    for (QuotaAccount account : accounts) {
      String refusal = account.refusalOfGrowth();
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  /** A turn with these facts is over. */
  public void changed(List<Object> facts) {
    long weight = 0;
    for (Object fact : facts) {
      weight += weigh(fact);
    }
    long now = live.itemCount();
    boolean leaps = now - items > 1 + weight / LIGHTEST_ITEM || now == 0 && items > 0; // as by *= and clear
    // A short edit may change the size of a state by any amount.
    if (leaps || live.object instanceof DescribedInstance || bytes + weight - measured > measured / SLACK) {
      measure();
      return;
    }
    book(now, bytes + weight);
    if (timer == null) {
      timer = live.host.clock().after(pauseMs, () -> turn.next(() -> {
        timer = null;
        if (live.footprint == this) {
          measure();
        }
      }));
    }
  }

  private long weigh(Object fact) {
    return fact instanceof FactsOnDisk stored ? stored.weight() : live.type.facts().weigh(fact, HEAVIEST_FACT);
  }

  private void measure() {
    long beganMs = live.host.clock().nowMs();
    measured = live.snapshot().mapToLong(this::weigh).sum()
        + Weight.of(live.options.atCreation.entries().values(), HEAVIEST_FACT);
    pauseMs = Math.max(SOONEST_MS, PAUSE_PER_WORK * (live.host.clock().nowMs() - beganMs));
    book(live.itemCount(), measured);
  }

  private void book(long itemsNow, long bytesNow) {
    for (QuotaAccount account : accounts) {
      account.add(itemsNow - items, bytesNow - bytes);
    }
    items = itemsNow;
    bytes = bytesNow;
  }

  /** The object counts for these quotas no longer. */
  public void end() {
    book(0, 0);
    if (timer != null) {
      timer.stop();
    }
  }
}
