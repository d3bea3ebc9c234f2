package io.holdfast.object.quota;

import io.holdfast.overview.QuotaUse;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/** What the objects of one quota have together, and may have. Thread-safe. */
@ApiStatus.Internal
public final class QuotaAccount {
  private final String quota;
  private final Balance objects = new Balance("objects");
  private final Balance items = new Balance("items");
  private final Balance bytes = new Balance("bytes");

  /** What some objects have together. */
  public record Used(long objects, long items, long bytes) {
    public static final Used NOTHING = new Used(0, 0, 0);

    public Used plus(Used other) {
      return new Used(objects + other.objects, items + other.items, bytes + other.bytes);
    }
  }

  private final class Balance {
    private final String unit;
    private final AtomicLong used = new AtomicLong();
    private volatile long elsewhere; // at the other hosts of a cluster with partitions
    private volatile long limit = Long.MAX_VALUE;

    Balance(String unit) {
      this.unit = unit;
    }

    String refusal() {
      long now = used.get() + elsewhere;
      return now < limit ? null : "the quota of " + quota + " is used up, with " + now + " of " + limit + " " + unit
          + "; remove some, or raise it in the setting quotas";
    }

    QuotaUse.Amount amount() {
      return new QuotaUse.Amount(used.get() + elsewhere, Optional.of(limit).filter(most -> most < Long.MAX_VALUE));
    }
  }

  /** @param quota whose it is, for people */
  public QuotaAccount(String quota) {
    this.quota = quota;
  }

  /** Quotas of the same name cover the same objects. */
  public String name() {
    return quota;
  }

  /** Sets the limits; {@link Long#MAX_VALUE} for none. */
  public void limit(long mostObjects, long mostItems, long mostBytes) {
    objects.limit = mostObjects;
    items.limit = mostItems;
    bytes.limit = mostBytes;
  }

  public void addObjects(int more) {
    objects.used.addAndGet(more);
  }

  public void add(long moreItems, long moreBytes) {
    items.used.addAndGet(moreItems);
    bytes.used.addAndGet(moreBytes);
  }

  /** What the objects of this host have. */
  public Used usedHere() {
    return new Used(objects.used.get(), items.used.get(), bytes.used.get());
  }

  /** Sets what the objects of other hosts have. It counts as well. */
  public void usedElsewhere(Used used) {
    objects.elsewhere = used.objects;
    items.elsewhere = used.items;
    bytes.elsewhere = used.bytes;
  }

  /** Why there can be no other object; null if there can. Its options may bring data. */
  public String refusalOfObject() {
    String refusal = objects.refusal();
    return refusal == null ? bytes.refusal() : refusal;
  }

  /** Why no object may grow; null if they may. */
  public String refusalOfGrowth() {
    String refusal = items.refusal();
    return refusal == null ? bytes.refusal() : refusal;
  }

  public QuotaUse use() {
    return new QuotaUse(quota, objects.amount(), items.amount(), bytes.amount());
  }
}
