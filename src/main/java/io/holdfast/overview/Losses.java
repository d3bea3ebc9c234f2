package io.holdfast.overview;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the objects of one host have dropped or failed to do in the last day, also those that have ended since. Its
 * memory and its lines in the log are bounded, whatever the objects do. Thread-safe.
 */
@ApiStatus.Internal
public final class Losses {
  static final int MOST_KEPT = 200;
  static final long KEPT_MS = 24 * 3_600_000L;
  /** In this time the log gets one line for each thing that an object loses, and {@link #MOST_LINES} in all. */
  static final long LOG_EVERY_MS = 60_000;
  static final int MOST_LINES = 20;
  static final int LONGEST_CAUSE = 400;
  private static final Logger log = LoggerFactory.getLogger(Losses.class);

  private record Subject(String object, String type, Loss.Outcome outcome, String what) {
  }

  private static final class Tally {
    private long count;
    private long atMs;
    private String latest;
    private long logged; // the count in the last line
    private long loggedMs;
  }

  private final Map<Subject, Tally> tallies = new LinkedHashMap<>(16, 0.75f, true); // the latest last
  private int lines; // since linesSinceMs
  private long linesSinceMs;

  /** Adds to what is known. @param loss its count is that of the new ones */
  public void add(long nowMs, Loss loss) {
    add(nowMs, loss, false);
  }

  /** As {@link #add}, for a loss that the log has already. */
  public void addLogged(long nowMs, Loss loss) {
    add(nowMs, loss, true);
  }

  /** It was not lost after all. */
  public synchronized void remove(String object, String what) {
    tallies.keySet().removeIf(subject -> subject.object.equals(object) && subject.what.equals(what));
  }

  private synchronized void add(long nowMs, Loss loss, boolean isLogged) {
    Subject subject = new Subject(loss.object(), loss.type(), loss.outcome(), loss.what());
    Tally tally = tallies.computeIfAbsent(subject, first -> new Tally());
    tally.count += loss.count();
    tally.logged += isLogged ? loss.count() : 0;
    tally.atMs = nowMs;
    tally.latest = loss.latest().length() <= LONGEST_CAUSE ? loss.latest()
        : loss.latest().substring(0, LONGEST_CAUSE) + "…";
    logIfDue(nowMs, subject, tally);
    if (tallies.size() > MOST_KEPT) {
      tallies.remove(tallies.keySet().iterator().next());
    }
  }

  /** Logs what had to wait for its line. Call it now and then. */
  public synchronized void logOverdue(long nowMs) {
    tallies.forEach((subject, tally) -> logIfDue(nowMs, subject, tally));
  }

  private void logIfDue(long nowMs, Subject subject, Tally tally) {
    if (tally.logged == tally.count || tally.logged > 0 && nowMs - tally.loggedMs < LOG_EVERY_MS) {
      return;
    }
    if (lines == 0 || nowMs - linesSinceMs >= LOG_EVERY_MS) {
      lines = 0;
      linesSinceMs = nowMs;
    }
    if (lines < MOST_LINES) {
      lines++;
      tally.logged = tally.count;
      tally.loggedMs = nowMs;
      log.warn("{} '{}': {}", subject.type(), subject.object(), shown(nowMs, subject, tally).text());
    }
  }

  /** The latest first. */
  public synchronized List<Loss> lately(long nowMs) {
    tallies.values().removeIf(tally -> nowMs - tally.atMs > KEPT_MS);
    List<Loss> all = new ArrayList<>();
    tallies.forEach((subject, tally) -> all.add(shown(nowMs, subject, tally)));
    Collections.reverse(all);
    return all;
  }

  /** A cause may quote users, whose text must not begin a line of the log or steer a terminal. */
  private static Loss shown(long nowMs, Subject subject, Tally tally) {
    return new Loss(subject.object(), subject.type(), subject.outcome(), subject.what(), tally.count,
        Math.max(0, nowMs - tally.atMs), tally.latest.replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]", " "));
  }
}
