package io.holdfast.journal.write;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether the disk has room. If less than the reserve is left, new calls that write are refused, except those
 * that only make data smaller: they and the snapshot that then shortens the log may use half of the reserve. Writes
 * that were already accepted may use another quarter, so an accepted call is never stuck on a full disk.
 *
 * <p>The free space is measured several times a second, on a thread that may wait for the disk. Between the
 * measurements, this class subtracts what is written. Thread-safe.
 */
@ApiStatus.Internal
public final class DiskRoom {
  private static final Logger log = LoggerFactory.getLogger(DiskRoom.class);
  /** Measuring costs a system call, but it must happen regularly, because other programs write to the disk, too. */
  private static final long LOOK_EVERY_NS = 20_000_000;

  private final LongSupplier bytes;
  private final LongSupplier nanos;
  private final long reserveBytes;
  private final AtomicLong left = new AtomicLong();
  private final AtomicBoolean refusing = new AtomicBoolean(); // as the log says
  private volatile long lookedNs;

  /**
   * Measures once.
   *
   * @param bytes the free space of the disk, in bytes; may wait for the disk
   * @param nanos a clock that never goes back
   */
  public DiskRoom(LongSupplier bytes, LongSupplier nanos, long reserveBytes) {
    this.bytes = bytes;
    this.nanos = nanos;
    this.reserveBytes = reserveBytes;
    look();
  }

  /** Whether the last measurement is recent enough to write. */
  boolean isKnown() {
    return nanos.getAsLong() - lookedNs < LOOK_EVERY_NS;
  }

  /** Measures the free space. May wait for the disk. */
  public void look() {
    long now = nanos.getAsLong();
    left.set(bytes.getAsLong());
    lookedNs = now;
    boolean full = !forCalls();
    if (refusing.compareAndSet(!full, full)) {
      if (full) {
        log.warn("this host refuses changes from now on: {}", refusal(false));
      } else {
        log.info("this host accepts changes again: the disk of the journal has {} free", megabytes(left.get()));
      }
    }
  }

  /** Subtracts bytes that are about to be written. */
  public void taken(long count) {
    left.addAndGet(-count);
  }

  /** The free space of the disk, in bytes. */
  public long bytes() {
    return left.get();
  }

  /** Whether new calls that write may be accepted. */
  public boolean forCalls() {
    return left.get() >= reserveBytes;
  }

  /** Whether calls that only make data smaller may be accepted, and whether a snapshot may be written. */
  public boolean forLess() {
    return left.get() >= reserveBytes / 2;
  }

  /** Whether accepted calls may be written. */
  boolean forEntries() {
    return left.get() >= reserveBytes / 4;
  }

  /** Why calls must be refused. @param less whether they only make data smaller */
  String refusal(boolean less) {
    return "the disk of the journal is full: " + megabytes(left.get()) + " free, " + megabytes(reserveBytes
        / (less ? 2 : 1)) + " needed. " + (less || !forLess() ? "Free some space"
        : "Take items out, or free some space") + ", and the host accepts changes again";
  }

  /** How much must be free to write a snapshot of this size. */
  public long neededFor(long snapshotBytes) {
    return snapshotBytes + reserveBytes / 2;
  }

  /** In the unit of the limits, and of {@code df -h}. Rounds down, or too little room could look like enough. */
  public static String megabytes(long bytes) {
    return String.format(Locale.ROOT, "%.1f MiB", Math.floor(Math.max(0, bytes) * 10.0 / (1 << 20)) / 10);
  }
}
