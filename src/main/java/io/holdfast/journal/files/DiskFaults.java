package io.holdfast.journal.files;

import io.holdfast.journal.DiskHealth;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers which files of one journal are damaged and which repairs have failed, and says what to do. Thread-safe. */
@ApiStatus.Internal
public final class DiskFaults {
  private static final Logger log = LoggerFactory.getLogger(DiskFaults.class);
  /** Most repairs are over before anybody looks, but the disk may be failing. */
  private static final long SHOWN_AFTER_REPAIR_NS = TimeUnit.MINUTES.toNanos(10);

  private final LongSupplier nanos;
  private final AtomicBoolean wantsCheck = new AtomicBoolean();
  private final Map<Path, String> ofScratch = new LinkedHashMap<>(); // this and the rest: guarded by this
  private List<String> ofJournal = List.of();
  private long found;
  private String latest; // null until damage is found
  private long repairedNs;
  private int failedSnapshots;
  private String whyNoSnapshot;
  private boolean lacksRoom;
  private String whyNoRebuild; // null unless an attempt has left a scratch file damaged

  public DiskFaults(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Asks for a check of the snapshot and the log, and for the repairs that are needed. */
  public void checkSoon() {
    wantsCheck.set(true);
  }

  /** Returns whether somebody has asked for a check since the last call. */
  public boolean takeCheck() {
    return wantsCheck.getAndSet(false);
  }

  // ---------------------------------------------------------------- the snapshot and the log

  /** Notes the result of a check: a description of each damaged file. */
  public void journalChecked(List<String> damage) {
    boolean wasDamaged;
    synchronized (this) {
      wasDamaged = !ofJournal.isEmpty();
      found += Math.max(0, damage.size() - ofJournal.size());
      ofJournal = List.copyOf(damage);
      latest = damage.isEmpty() ? latest : damage.get(0);
      repairedNs = wasDamaged ? nanos.getAsLong() : repairedNs;
    }
    if (!wasDamaged && !damage.isEmpty()) {
      log.error("the journal is damaged: {}. The host replaces the file with a new snapshot; keep it running until "
          + "it has done so, and check its disk", damage.get(0));
    } else if (wasDamaged && damage.isEmpty()) {
      log.info("the journal is intact again");
    }
  }

  /** A small file was damaged, and the host has written it again from memory. */
  public synchronized void rewritten(Path file) {
    found++;
    latest = file.toString();
    repairedNs = nanos.getAsLong();
    log.warn("{} was damaged or changed, and the host has written it again; check its disk", file);
  }

  /** Describes a damaged snapshot or segment; empty if none is known. */
  public synchronized Optional<String> journalDamage() {
    return ofJournal.stream().findFirst();
  }

  public synchronized void snapshotWritten() {
    failedSnapshots = 0;
  }

  public synchronized void snapshotFailed(Throwable why, boolean forLackOfRoom) {
    failedSnapshots++;
    whyNoSnapshot = describe(why);
    lacksRoom = forLackOfRoom;
  }

  /** Whether a snapshot would repair something. After a lack of room, the watch of the free space tries again. */
  public synchronized boolean needsSnapshot() {
    return !ofJournal.isEmpty() || failedSnapshots > 0 && !lacksRoom;
  }

  // ---------------------------------------------------------------- scratch files

  /** Returns false if the loss was known. */
  synchronized boolean scratchLost(Path file, IOException why) {
    boolean isNews = ofScratch.putIfAbsent(file, file + ": " + describe(why)) == null;
    if (isNews) {
      found++;
      latest = ofScratch.get(file);
      checkSoon();
    }
    return isNews;
  }

  synchronized void forgetLoss(Path file) {
    if (ofScratch.remove(file) != null) {
      repairedNs = nanos.getAsLong();
      whyNoRebuild = null;
    }
  }

  public synchronized boolean hasLoss() {
    return !ofScratch.isEmpty();
  }

  /** All scratch files are made anew. Returns whether one was lost. */
  public synchronized boolean takeLoss() {
    List<Path> lost = List.copyOf(ofScratch.keySet());
    lost.forEach(this::forgetLoss);
    return !lost.isEmpty();
  }

  /** Says why the scratch files that are still lost were not rebuilt, and what to do. */
  public synchronized void notRebuilt(String why) {
    whyNoRebuild = hasLoss() ? why : null;
  }

  // ---------------------------------------------------------------- for operators

  /** The message of a file system's exception is often only a path. */
  private static String describe(Throwable why) {
    return why instanceof FileSystemException || why.getMessage() == null ? why.toString() : why.getMessage();
  }

  public synchronized DiskHealth health() {
    List<String> problems = new ArrayList<>();
    journalDamage().ifPresent(damage -> problems.add("The journal is damaged (" + damage + "). "
        + (hasLoss() && failedSnapshots > 0 ? "It cannot be replaced, because a scratch file is damaged, too. Keep the "
        + "host running, and follow 'Damaged files' in docs/durability.md."
        : "The host replaces the file with a new snapshot. Keep it running until then, and check that its disk works "
        + "and has room.")));
    ofScratch.values().stream().findFirst().ifPresent(damage -> problems.add("A scratch file is damaged (" + damage
        + "), and calls that need it fail." + (!ofJournal.isEmpty() ? "" : whyNoRebuild == null
        ? " The host rebuilds it from the journal."
        : " The journal has its data, but the file was not rebuilt: " + whyNoRebuild + ".")));
    if (problems.isEmpty() && latest != null && nanos.getAsLong() - repairedNs < SHOWN_AFTER_REPAIR_NS) {
      problems.add("A damaged file was replaced (" + latest + "). No data is lost; check the disk.");
    }
    if (failedSnapshots > 0) {
      problems.add((failedSnapshots == 1 ? "The latest snapshot has" : "The latest " + failedSnapshots
          + " snapshots have") + " failed (" + whyNoSnapshot + "), so the log keeps growing. "
          + (lacksRoom ? "Free space" : "Remove that cause") + "; the host tries again by itself.");
    }
    return new DiskHealth(problems, ofJournal.size() + ofScratch.size(), found, failedSnapshots);
  }
}
