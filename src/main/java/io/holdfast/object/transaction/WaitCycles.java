package io.holdfast.object.transaction;

import io.holdfast.object.Participant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds a deadlock when its last wait begins. Each transaction waits for at most one object, and each object has one
 * holder, so a deadlock is a chain that returns to its start. The chain is read without a lock. A transaction notes its
 * wait before it looks, so of two that close a cycle together, at least one sees it.
 */
final class WaitCycles {
  /** A batch cannot overtake the earlier calls of its session, so the loser may get ahead of it again and again. */
  private static final int MOST_WINS = 8;

  private WaitCycles() {
  }

  /** Takes back the youngest transaction of the cycle. It runs again with its age, so it wins in the end. */
  static void resolve(Transaction waiting) {
    Transaction next = holderFor(waiting);
    if (next == null || next.awaited == null) {
      return;
    }
    List<Transaction> chain = new ArrayList<>(List.of(waiting));
    while (next != null && !chain.contains(next)) {
      chain.add(next);
      next = holderFor(next);
    }
    if (next == waiting && chain.size() > 1) {
      Transaction loser = chain.stream().filter(each -> each.wins >= MOST_WINS && BatchRun.isOne(each.call)).findFirst()
          .orElseGet(() -> chain.stream().max(Comparator.comparingLong(Transaction::age)).orElseThrow());
      chain.forEach(each -> each.wins++);
      loser.takeBack(null);
    }
  }

  private static Transaction holderFor(Transaction waiting) {
    Participant awaited = waiting.awaited;
    return awaited == null ? null : awaited.holder();
  }
}
