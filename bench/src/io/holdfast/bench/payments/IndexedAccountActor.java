package io.holdfast.bench.payments;

import io.holdfast.actor.Index;

/** Every payment moves the account in both indexes, which is the most that two indexes can cost. */
@Index("spent")
@Index({"lines", "spent"})
public class IndexedAccountActor extends AccountActor {
}
