package io.holdfast.cli.terminal;

import io.holdfast.journal.ReplayProgress;
import io.holdfast.server.settings.Terminal;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/** Prints the progress of a long read every second, after the first two seconds. */
@ApiStatus.Internal
public final class ReadingProgress implements LongConsumer {
  private static final long TELL_AFTER_MS = 2_000;
  private static final long TELL_EVERY_MS = 1_000;

  private final Terminal terminal;
  private final long total;
  private final LongSupplier clockMs;
  private final long beganMs;
  private long read;
  private long nextMs;

  /** @param total the number of bytes to read */
  public ReadingProgress(Terminal terminal, long total, LongSupplier clockMs) {
    this.terminal = terminal;
    this.total = total;
    this.clockMs = clockMs;
    beganMs = clockMs.getAsLong();
    nextMs = beganMs + TELL_AFTER_MS;
  }

  @Override
  public void accept(long bytes) {
    read += bytes;
    long now = clockMs.getAsLong();
    if (now >= nextMs) {
      nextMs = now + TELL_EVERY_MS;
      terminal.say("read " + (read >> 20) + " of " + (total >> 20) + " MB"
          + Terminal.timeLeft(ReplayProgress.secondsLeft(read, total, now - beganMs)));
    }
  }
}
