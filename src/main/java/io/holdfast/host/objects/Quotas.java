package io.holdfast.host.objects;

import io.holdfast.host.Quota;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.quota.QuotaAccount.Used;
import io.holdfast.overview.QuotaUse;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** The quotas of a host, and which objects count for them. Thread-safe. */
@ApiStatus.Internal
public final class Quotas {
  private Map<Quota, QuotaAccount> accounts = Map.of(); // this and the rest: guarded by this
  private final Set<Integer> led = new TreeSet<>(); // the partitions whose objects count here
  private final Map<String, Report> reports = new HashMap<>(); // of other nodes

  /**
   * What the objects of a host use.
   *
   * @param partitions those whose durable objects are among them
   * @param used by the name of the quota
   */
  record Report(List<Integer> partitions, Map<String, Used> used) {
  }

  /** Replaces the quotas. One that stays keeps its account, so it is never unguarded for a moment. */
  void set(List<Quota> quotas, Collection<LocalObject> objects) {
    synchronized (this) {
      Map<String, QuotaAccount> before = new HashMap<>();
      accounts.forEach((quota, account) -> before.put(quota.toString(), account));
      accounts = new LinkedHashMap<>();
      for (Quota quota : quotas) {
        accounts.put(quota, before.computeIfAbsent(quota.toString(), QuotaAccount::new));
      }
      accounts.forEach(Quota::limit);
      if (accounts.isEmpty()) { // nobody asks for new ones
        reports.clear();
      }
      addUp();
    }
    objects.forEach(this::recount);
  }

  private List<QuotaAccount> of(LocalObject object) {
    return of(object.name, object.creator);
  }

  /** @param creator null if no user has created the object */
  synchronized List<QuotaAccount> of(String name, String creator) {
    return accounts.isEmpty() ? List.of() : accounts.entrySet().stream()
        .filter(each -> each.getKey().covers(name, creator)).map(Map.Entry::getValue).toList();
  }

  /** The accounts, and which names each covers among objects that no user has created. */
  public synchronized Map<QuotaAccount, Predicate<String>> byName() {
    Map<QuotaAccount, Predicate<String>> all = new LinkedHashMap<>();
    accounts.forEach((quota, account) -> all.put(account, name -> quota.covers(name, null)));
    return all;
  }

  /** Counts a new object, if there is room for it. @return why there is none; else null */
  synchronized String admit(LocalObject object) {
    List<QuotaAccount> own = of(object);
    for (QuotaAccount account : own) {
      String refusal = account.refusalOfObject();
      if (refusal != null) {
        return refusal;
      }
    }
    move(object, own);
    return null;
  }

  /** Counts an object that the journal has brought back, also beyond a limit. */
  synchronized void restore(LocalObject object) {
    move(object, of(object));
  }

  private synchronized void recount(LocalObject object) {
    if (object.accounts != null) {
      move(object, of(object));
      charge(object);
    }
  }

  /** Has the object count its items and bytes. */
  synchronized void charge(LocalObject object) {
    if (object.verticle != null && object.accounts != null) {
      object.verticle.countFor(object.accounts);
    }
  }

  synchronized void release(LocalObject object) {
    move(object, List.of());
    object.accounts = null;
  }

  private static void move(LocalObject object, List<QuotaAccount> to) {
    if (object.accounts != null) {
      object.accounts.forEach(account -> account.addObjects(-1));
    }
    to.forEach(account -> account.addObjects(1));
    object.accounts = to;
  }

  synchronized List<QuotaUse> use() {
    return accounts.values().stream().map(QuotaAccount::use).toList();
  }

  // ---------------------------------------------------------------- a cluster with partitions

  synchronized boolean isEmpty() {
    return accounts.isEmpty();
  }

  /** To be called before the objects of the partition are counted here. */
  synchronized void lead(int partition) {
    led.add(partition);
    if (dropReportsOf(List.of(partition))) {
      addUp();
    }
  }

  /** To be called when they no longer are. */
  synchronized void follow(int partition) {
    led.remove(partition);
  }

  synchronized Report report() {
    Map<String, Used> used = new LinkedHashMap<>();
    accounts.forEach((quota, account) -> used.put(quota.toString(), account.usedHere()));
    used.values().removeIf(Used.NOTHING::equals);
    return new Report(List.copyOf(led), used);
  }

  /**
   * While the lead of a partition moves, two hosts report its objects. Counting them twice would refuse calls that fit,
   * so the earlier report does not count at all until its host sends the next.
   */
  synchronized void heard(String node, Report report) {
    reports.remove(node);
    if (Collections.disjoint(led, report.partitions)) {
      dropReportsOf(report.partitions);
      reports.put(node, report);
    }
    addUp();
  }

  private boolean dropReportsOf(List<Integer> partitions) {
    return reports.values().removeIf(report -> !Collections.disjoint(report.partitions, partitions));
  }

  synchronized void forgetAllBut(List<String> nodes) {
    if (reports.keySet().retainAll(Set.copyOf(nodes))) {
      addUp();
    }
  }

  private void addUp() {
    accounts.forEach((quota, account) -> {
      String name = quota.toString();
      account.usedElsewhere(reports.values().stream().map(report -> report.used.getOrDefault(name, Used.NOTHING))
          .reduce(Used.NOTHING, Used::plus));
    });
  }
}
