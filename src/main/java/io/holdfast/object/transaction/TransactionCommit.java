package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The end of a transaction that takes effect. Each changed object turns its drafts into facts, on its own context. The
 * root comes last, and gives all facts to the journal as one record. Then the objects are free, before that record is
 * durable: their later records follow it in the log, and their answers wait for it.
 */
final class TransactionCommit {
  private final Transaction transaction;
  private final Member root;
  private final List<Member> others;
  private final Value result;
  private final HoldfastException failure;
  private final Promise<Void> kept = Promise.promise();
  private final AtomicInteger unready = new AtomicInteger(1);
  private volatile HoldfastException lost; // why an object could not commit; null if all have

  /** @param failure the answer of a call that keeps its changes when it fails; else null */
  TransactionCommit(Transaction transaction, List<Member> members, Value result, HoldfastException failure) {
    this.transaction = transaction;
    this.result = result;
    this.failure = failure;
    root = members.getFirst();
    others = members.subList(1, members.size());
  }

  /** Completes when the states in which the transaction has found these objects are durable. */
  static Future<?> seenBy(List<Member> members) {
    List<Future<Void>> open = members.stream().map(member -> member.seen).filter(seen -> !seen.succeeded()).toList();
    return open.isEmpty() ? Future.succeededFuture() : Future.all(open);
  }

  void run() {
    for (Member member : others) {
      if (member.mayWrite) {
        unready.incrementAndGet();
        member.object.resume(() -> {
          HoldfastException ended = member.object.commit(member, kept.future());
          lost = ended != null ? ended : lost;
          oneIsReady();
        });
      }
    }
    oneIsReady();
  }

  private void oneIsReady() {
    if (unready.decrementAndGet() == 0) {
      root.object.resume(this::append);
    }
  }

  private void append() {
    List<TurnRecord> records = new ArrayList<>(1 + others.size());
    boolean hasRemoved = false;
    for (Member member : others) {
      hasRemoved |= member.hasRemoved;
      if (member.record != null) {
        records.add(member.record);
      }
    }
    HoldfastException ended = lost != null ? lost : root.object.commit(root, kept.future());
    if (ended != null) {
      abandon(ended);
      return;
    }
    root.object.answer(root, result, failure, records, hasRemoved, () -> seenBy(others)).onComplete(kept);
    others.forEach(member -> member.object.resume(() -> member.object.leaveCommitted(member)));
    root.object.leaveCommitted(root);
  }

  /** An object has ended in between, as all do with their leader's term. Those that have facts cannot go back. */
  private void abandon(HoldfastException why) {
    Unavailable unkept = new Unavailable(transaction.call + " had no effect, because one of its objects ended during "
        + "the commit: " + why.getMessage());
    kept.fail(unkept);
    others.forEach(member -> member.object.resume(() -> member.object.leaveAbandoned(member, unkept)));
    root.object.leaveAbandoned(root, unkept);
  }
}
