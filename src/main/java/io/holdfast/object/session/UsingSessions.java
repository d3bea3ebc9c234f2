package io.holdfast.object.session;

import io.holdfast.model.call.Sender;
import java.util.HashSet;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The sessions that have a reference to an object without a name. It is not idle while one of them lives, because that
 * program may call it at any time. Not thread-safe.
 */
@ApiStatus.Internal
public final class UsingSessions {
  private static final int FEW = 16;

  private String latest; // most objects have only one
  private Set<String> others = Set.of();
  private int pruneAt = FEW;

  /** Notes a session. Null, and the outboxes of actors, have no end, so they do not count. */
  public void add(String session, SessionLedger ledger) {
    if (session == null || session.equals(latest) || !(Sender.of(session) instanceof Sender.Client)) {
      return;
    } else if (latest != null) {
      others = others.isEmpty() ? new HashSet<>(2) : others;
      others.add(latest);
    }
    latest = session;
    if (others.size() >= pruneAt) {
      others.removeIf(ledger::isOver);
      pruneAt = FEW + 2 * others.size();
    }
  }

  public boolean anyLives(SessionLedger ledger) {
    return latest != null && !ledger.isOver(latest) || others.stream().anyMatch(each -> !ledger.isOver(each));
  }
}
