package io.holdfast.journal.format;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/** What the head of each entry says of the whole log. Neither of the two ever becomes less. Thread-safe. */
@ApiStatus.Internal
public final class LogHead {
  private final AtomicInteger protocol;
  private final AtomicLong numbers;

  /**
   * @param protocol in which entries are written, see {@link Protocol}
   * @param numbers the highest incarnation or fencing token given out
   */
  public LogHead(int protocol, long numbers) {
    this.protocol = new AtomicInteger(protocol);
    this.numbers = new AtomicLong(numbers);
  }

  /** Goes on after what was read. */
  public void follow(int readProtocol, long readNumbers) {
    raise(readProtocol);
    numbers.accumulateAndGet(readNumbers, Math::max);
  }

  public int protocol() {
    return protocol.get();
  }

  /** @return whether it was lower */
  public boolean raise(int to) {
    return protocol.getAndAccumulate(to, Math::max) < to;
  }

  public long numbers() {
    return numbers.get();
  }

  public long newNumber() {
    return numbers.incrementAndGet();
  }
}
