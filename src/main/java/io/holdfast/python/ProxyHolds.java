package io.holdfast.python;

import io.holdfast.host.session.Session;
import io.holdfast.model.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps a declared lock held when its proxy is deleted, as in {@code m.door().acquire()}. Python then closes the
 * connection, whose session holds the lock. But it first gives up its reference, which a killed process does not.
 * So that session stays, and any client may release what it holds, as in CPython. Thread-safe.
 */
final class ProxyHolds {
  /** Killed clients never delete their proxies, so the oldest are forgotten. Those count as alive. */
  private static final int MOST_PROXIES = 100_000;

  private final Map<String, References> proxies = new LinkedHashMap<>(); // by numbered ident
  private final Map<String, Set<Holder>> holders = new HashMap<>(); // by the name of the lock
  private final Consumer<Session> ending;

  private static final class References {
    private int count = 1;
  }

  ProxyHolds(Consumer<Session> ending) {
    this.ending = ending;
  }

  /** Returns the same ident. */
  synchronized String created(String ident) {
    proxies.put(ident, new References());
    if (proxies.size() > MOST_PROXIES) {
      proxies.remove(proxies.keySet().iterator().next());
    }
    return ident;
  }

  synchronized void refer(String ident, int change) {
    References known = proxies.get(ident);
    if (known != null && (known.count += change) == 0) {
      proxies.remove(ident);
    }
  }

  /** What the session of one connection holds. */
  final class Holder {
    final Supplier<Caller> callers;
    private final Session session;
    private final Map<String, Long> permits = new HashMap<>(2);
    private final Set<References> acquirers = new HashSet<>(2); // that may be alive; null stands for unknown ones
    private boolean isClosed;

    Holder(Session session, Supplier<Caller> callers) {
      this.session = session;
      this.callers = callers;
    }

    /** @param isExclusive then an operator has taken it away from whoever is still noted as its holder */
    void acquired(String lock, String ident, boolean isExclusive) {
      List<Holder> former;
      synchronized (ProxyHolds.this) {
        former = !isExclusive ? List.of()
            : holders.getOrDefault(lock, Set.of()).stream().filter(other -> other != this && other.hasNoProxy())
                .toList();
        if (!isClosed) {
          acquirers.removeIf(each -> each != null && each.count == 0);
          acquirers.add(proxies.get(ident));
          permits.merge(lock, 1L, Long::sum);
          holders.computeIfAbsent(lock, none -> new LinkedHashSet<>()).add(this);
        }
      }
      former.forEach(other -> other.forget(lock));
    }

    private boolean hasNoProxy() {
      return acquirers.stream().allMatch(each -> each != null && each.count == 0);
    }

    /** In whose session this connection releases: its own, unless only a holder without a proxy has the lock. */
    Holder releaserOf(String lock, long count) {
      synchronized (ProxyHolds.this) {
        return permits.containsKey(lock) ? this : holders.getOrDefault(lock, Set.of()).stream()
            .filter(other -> other.hasNoProxy() && other.permits.get(lock) >= count).findFirst().orElse(this);
      }
    }

    void released(String lock, long count) {
      synchronized (ProxyHolds.this) {
        if (!permits.containsKey(lock) || permits.merge(lock, -count, Long::sum) > 0) {
          return;
        }
        permits.remove(lock);
        holders.computeIfPresent(lock, (name, all) -> all.remove(this) && all.isEmpty() ? null : all);
        if (!permits.isEmpty()) {
          return;
        }
        acquirers.clear();
        if (!isClosed) {
          return;
        }
      }
      ending.accept(session);
    }

    /** Its connection has closed. Returns the locks for which the session stays; if there is none, it ends. */
    List<String> close(boolean mayStay) {
      List<String> locks;
      boolean stays;
      synchronized (ProxyHolds.this) {
        isClosed = true;
        locks = new ArrayList<>(permits.keySet());
        stays = mayStay && hasNoProxy();
      }
      if (locks.isEmpty()) {
        ending.accept(session);
      } else if (!stays) {
        locks.forEach(this::forget);
      }
      return stays ? locks : List.of();
    }

    void forget(String lock) {
      released(lock, Long.MAX_VALUE);
    }
  }
}
