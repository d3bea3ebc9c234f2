package io.holdfast.journal.format;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/** What the head of each entry says of the whole log. Neither of the two ever becomes less. Thread-safe. */
@ApiStatus.Internal
public final class LogHead {
  private record Share(int partition, int count) {
  }

  private final AtomicInteger protocol;
  private final AtomicLong numbers;
  private volatile Share share; // null unless the cluster has partitions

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
    Share own = share;
    return own == null ? numbers.incrementAndGet()
        : numbers.updateAndGet(last -> last + 1 + Math.floorMod(own.partition - last - 1, own.count));
  }

  public void skipNumbers(long upTo) {
    if (numbers.get() < upTo) {
      numbers.accumulateAndGet(upTo, Math::max);
    }
  }

  /** From now on it gives only numbers that no other partition gives, so that an export can join their logs. */
  public void divide(int partition, PartitionLayout layout) {
    share = new Share(partition, layout.count());
    follow(Protocol.OWN.least(), layout.firstNumber());
  }
}
