package io.holdfast.client;

import io.holdfast.host.HostOperations.Created;
import io.holdfast.value.RefValue;
import io.holdfast.wire.Replacements;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** Finds or creates the object of a proxy's name, and reports when it is another than the last time. Thread-safe. */
final class NameSearch implements Supplier<Future<RefValue>> {
  private final Replacements replacements;
  private final Supplier<Future<Created>> ask;

  // guarded by this
  private RefValue last;
  private long foundAt;

  NameSearch(Replacements replacements, Supplier<Future<Created>> ask) {
    this.replacements = replacements;
    this.ask = ask;
  }

  @Override
  public Future<RefValue> get() {
    long askedAt = replacements.now();
    return ask.get().map(answer -> found(answer, askedAt));
  }

  private synchronized RefValue found(Created answer, long askedAt) {
    RefValue next = SharedObjects.reference(answer);
    if (last == null || last.incarnation() != next.incarnation()) {
      if (last != null) {
        replacements.replaced(next, foundAt, answer.created());
      }
      last = next;
      foundAt = askedAt;
    }
    return next;
  }
}
