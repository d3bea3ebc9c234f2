package io.holdfast.journal;

import io.holdfast.journal.format.JournalRecord;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/** A journal that stores nothing. Every record completes at once, and nothing survives the process. */
public final class MemoryJournal implements Journal {
  private final AtomicLong numbers;
  private final AtomicLong tokens = new AtomicLong();
  private final LongSupplier wallClock;
  private final Optional<Scratch> scratch;

  public MemoryJournal() {
    this(System::currentTimeMillis);
  }

  /** @param wallClock milliseconds since 1970 */
  public MemoryJournal(LongSupplier wallClock) {
    this(wallClock, Optional.empty());
  }

  /** For a tool that restores the objects of another journal. */
  @ApiStatus.Internal
  public MemoryJournal(LongSupplier wallClock, Optional<Scratch> scratch) {
    this.wallClock = wallClock;
    this.scratch = scratch;
    numbers = new AtomicLong(firstNumber(wallClock.getAsLong()));
  }

  /**
   * The first number is the time of the start in milliseconds, times 4096. So the numbers increase from run to run
   * unless the clock is set back or a run averages more than 4096 a millisecond. They stay below 2^53 until 2093.
   */
  @ApiStatus.Internal
  public static long firstNumber(long wallClockMs) {
    return Math.max(0, wallClockMs - 1_700_000_000_000L) << 12;
  }

  @ApiStatus.Internal
  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    return Future.succeededFuture();
  }

  @Override
  public long newNumber() {
    return numbers.incrementAndGet();
  }

  /**
   * Tokens keep up with the clock, because a lock may be lost and re-created on another host while the objects that it
   * guards remember its tokens. Incarnations do not, or two hosts would issue the same ones in the same millisecond.
   */
  @ApiStatus.Internal
  @Override
  public long newToken() {
    long least = Math.max(newNumber(), firstNumber(wallClock.getAsLong()));
    return tokens.accumulateAndGet(least, (latest, bound) -> Math.max(latest + 1, bound));
  }

  @ApiStatus.Internal
  @Override
  public void raiseTokensAbove(long token) {
    tokens.accumulateAndGet(token, Math::max);
  }

  @Override
  public boolean durable() {
    return false;
  }

  @ApiStatus.Internal
  @Override
  public Optional<Scratch> scratch() {
    return scratch;
  }

  @ApiStatus.Internal
  @Override
  public Future<Void> start(Replica replica) {
    replica.own();
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
