package io.holdfast.drill;

import java.util.regex.Pattern;

/**
 * Failures that the manual admits. Each excuses one error of some kinds of calls, and only while an act has opened it
 * in the {@link Logbook}. Whoever closes a gap in the product deletes its constant.
 */
enum KnownGap {
  /** A search fails while some states have an earlier version than their class. */
  SEARCH_NEEDS_UPGRADE("search (events|wallets): .*the search cannot tell what .*Run 'holdfast migrate.*"),
  /** A caller of version 1 cannot read a state of version 2, although the class has a downgrade. */
  READ_NEEDS_DOWNGRADE("read (event|wallet): .*the state of '.*', of version 2, is no .*"),
  /** The calls that a frozen worker has taken wait for it, although another worker is healthy. */
  WORKER_KEEPS_CALLS("call in a frozen worker: .*");

  private final Pattern failure;

  KnownGap(String failure) {
    this.failure = Pattern.compile(failure);
  }

  boolean explains(String kindAndError) {
    return failure.matcher(kindAndError).matches();
  }
}
