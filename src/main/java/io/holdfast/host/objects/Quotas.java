package io.holdfast.host.objects;

import io.holdfast.host.Quota;
import io.holdfast.object.QuotaAccount;
import io.holdfast.overview.QuotaUse;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The quotas of a host, and which objects count for them. Thread-safe. */
final class Quotas {
  private Map<Quota, QuotaAccount> accounts = Map.of(); // guarded by this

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
}
