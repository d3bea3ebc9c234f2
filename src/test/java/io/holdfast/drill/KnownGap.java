package io.holdfast.drill;

import java.util.regex.Pattern;

/**
 * Failures that the manual admits. Each excuses one error of some kinds of calls, and only while an act has opened it
 * in the {@link Logbook}. Whoever closes a gap in the product deletes its constant.
 */
enum KnownGap {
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
