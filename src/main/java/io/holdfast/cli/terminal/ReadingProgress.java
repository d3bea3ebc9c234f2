package io.holdfast.cli.terminal;

import io.holdfast.archive.ArchiveObserver;
import io.holdfast.journal.ReplayProgress;
import io.holdfast.server.settings.Terminal;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Shows the progress of a long read every second, after the first two seconds: on a terminal as a bar, which it takes
 * away in the end, and elsewhere as lines.
 */
@ApiStatus.Internal
public final class ReadingProgress implements ArchiveObserver.Progress {
  private static final long TELL_AFTER_MS = 2_000;
  private static final long TELL_EVERY_MS = 1_000;
  private static final int BAR = 28;
  private static final int MEGABYTE = 1 << 20;
  private static final LongSupplier CLOCK_MS = () -> System.nanoTime() / 1_000_000;

  private final Terminal terminal;
  private final String verb;
  private final long total;
  private final int unit;
  private final String units;
  private final LongSupplier clockMs;
  private final long beganMs;
  private long read;
  private long nextMs;
  private boolean isDrawn;

  /** @param total the number of bytes to read */
  public ReadingProgress(Terminal terminal, long total, LongSupplier clockMs) {
    this(terminal, "read", total, MEGABYTE, "MB", clockMs);
  }

  /** @param verb what has been done with the bytes, such as "copied" */
  public ReadingProgress(Terminal terminal, String verb, long total) {
    this(terminal, verb, total, MEGABYTE, "MB", CLOCK_MS);
  }

  private ReadingProgress(Terminal terminal, String verb, long total, int unit, String units, LongSupplier clockMs) {
    this.terminal = terminal;
    this.verb = verb;
    this.total = total;
    this.unit = unit;
    this.units = units;
    this.clockMs = clockMs;
    beganMs = clockMs.getAsLong();
    nextMs = beganMs + TELL_AFTER_MS;
  }

  /** Counts things, and not bytes. */
  public static ReadingProgress ofThings(Terminal terminal, String verb, long total, String things) {
    return new ReadingProgress(terminal, verb, total, 1, things, CLOCK_MS);
  }

  /** A bar that is filled by this share. */
  public static String bar(long done, long total) {
    int filled = (int) Math.min(BAR, BAR * done / Math.max(1, total));
    return "[" + "#".repeat(filled) + "-".repeat(BAR - filled) + "]  ";
  }

  @Override
  public void accept(long more) {
    read += more;
    long now = clockMs.getAsLong();
    if (terminal.interactive() && read >= total) {
      close();
    } else if (now >= nextMs) {
      nextMs = now + TELL_EVERY_MS;
      String line = verb + " " + read / unit + " of " + total / unit + " " + units
          + Terminal.timeLeft(ReplayProgress.secondsLeft(read, total, now - beganMs));
      if (terminal.interactive()) {
        draw(bar(read, total) + line);
      } else {
        terminal.say(line);
      }
    }
  }

  /** Leaves the cursor at the start of the line, so that a message overwrites the bar and does not continue it. */
  private void draw(String line) {
    terminal.err().print(line + "\u001b[K\r");
    terminal.err().flush();
    isDrawn = !line.isEmpty();
  }

  @Override
  public void close() {
    if (isDrawn) {
      draw("");
    }
  }
}
