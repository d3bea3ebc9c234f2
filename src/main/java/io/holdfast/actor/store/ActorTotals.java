package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.quota.QuotaAccount;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the actors of one copy of a partition add up to, by type and by quota. A follower keeps it, too, so that it
 * need not read the actors on disk when it begins to lead. Thread-safe.
 */
@ApiStatus.Internal
public final class ActorTotals {
  /** What these actors have of one quota. Its account has that only while they run. */
  public static final class Share {
    public final QuotaAccount account;
    public final Predicate<String> covers;
    private int objects; // this and the rest: guarded by this
    private long bytes;
    private boolean isBooked;

    private Share(QuotaAccount account, Predicate<String> covers) {
      this.account = account;
      this.covers = covers;
    }

    public synchronized void add(String name, Summary before, Summary now) {
      if (covers.test(name)) {
        add(more(before, now), now.allBytes() - before.allBytes());
      }
    }

    synchronized void add(int moreObjects, long moreBytes) {
      objects += moreObjects;
      bytes += moreBytes;
      if (isBooked) {
        account.addObjects(moreObjects);
        account.add(0, moreBytes);
      }
    }

    private synchronized void book(boolean booked) {
      if (booked != isBooked) {
        isBooked = booked;
        account.addObjects(booked ? objects : -objects);
        account.add(0, booked ? bytes : -bytes);
      }
    }
  }

  public final Map<String, ActorCounts> byType = new ConcurrentHashMap<>();
  private final AtomicInteger size = new AtomicInteger();
  private volatile List<Share> shares = List.of(); // written under the lock
  private boolean areBooked; // guarded by this

  public ActorCounts of(String name) {
    return byType.computeIfAbsent(ActorNames.type(name), ActorCounts::new);
  }

  /** How many have a state, a reminder or a message. */
  public int size() {
    return size.get();
  }

  /** Another list whenever the quotas are others. */
  public List<Share> shares() {
    return shares;
  }

  private static int more(Summary before, Summary now) {
    return Long.signum(now.bytes()) - Long.signum(before.bytes());
  }

  /** An actor has changed. @param in the {@link #shares} that have counted it so far */
  public void add(String name, ActorCounts type, List<Share> in, Summary before, Summary now) {
    for (Share share : in) {
      share.add(name, before, now);
    }
    if (more(before, now) != 0) {
      type.actors.addAndGet(more(before, now));
      size.addAndGet(more(before, now));
    }
    if (now.isHidden() != before.isHidden()) {
      type.hidden.addAndGet(now.isHidden() ? 1 : -1);
    }
    if (now.failed() != before.failed()) {
      type.keeps(now.failed() - before.failed());
    }
    type.versions.add(name, before, now);
  }

  public void add(String name, Summary before, Summary now) {
    add(name, of(name), shares, before, now);
  }

  /** Counts actors that the file of a checkpoint has, but not for their quotas. */
  void addOnDisk(FileTotals.Cohort cohort, FileTotals.CohortSum sum) {
    ActorCounts type = byType.computeIfAbsent(cohort.type(), ActorCounts::new);
    if (cohort.isListed()) {
      type.actors.addAndGet(sum.actors());
      size.addAndGet(Math.toIntExact(sum.actors()));
    } else if (cohort.isHidden()) {
      type.hidden.addAndGet(sum.actors());
    }
    (cohort.isHidden() ? type.hiddenOnDisk : type.onDisk).addAndGet(sum.actors());
    type.keeps(sum.failed());
    type.versions.add(cohort, sum);
  }

  /** @return the shares of the quotas that are new. They have counted nothing yet */
  public synchronized List<Share> adopt(Map<QuotaAccount, Predicate<String>> quotas) {
    List<Share> before = shares;
    List<Share> all = quotas.entrySet().stream().map(quota -> before.stream()
        .filter(share -> share.account == quota.getKey()).findAny()
        .orElseGet(() -> new Share(quota.getKey(), quota.getValue()))).toList();
    if (!all.equals(before)) {
      all.forEach(share -> share.book(areBooked));
      shares = all;
    }
    return all.stream().filter(share -> !before.contains(share)).toList();
  }

  /** Puts the actors into the accounts of their quotas, or takes them out. */
  public synchronized void book(boolean booked) {
    areBooked = booked;
    shares.forEach(share -> share.book(booked));
  }
}
