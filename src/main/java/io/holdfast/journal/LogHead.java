package io.holdfast.journal;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What the head of each entry says of the whole log. Neither of the two ever becomes less. Thread-safe. */
final class LogHead {
  private final AtomicInteger protocol;
  private final AtomicLong numbers;

  /**
   * @param protocol in which entries are written, see {@link Protocol}
   * @param numbers the highest incarnation or fencing token given out
   */
  LogHead(int protocol, long numbers) {
    this.protocol = new AtomicInteger(protocol);
    this.numbers = new AtomicLong(numbers);
  }

  /** Goes on after what was read. */
  void follow(EntryReplay replayed) {
    raise(replayed.protocol());
    numbers.accumulateAndGet(replayed.numbers(), Math::max);
  }

  int protocol() {
    return protocol.get();
  }

  /** @return whether it was lower */
  boolean raise(int to) {
    return protocol.getAndAccumulate(to, Math::max) < to;
  }

  long numbers() {
    return numbers.get();
  }

  long newNumber() {
    return numbers.incrementAndGet();
  }
}
