package io.holdfast.overview;

import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.Overview.Stuck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one host remembers of the last 15 minutes: samples of the objects that were used most, and what happened. Its
 * memory is bounded, whatever the host does. Thread-safe.
 */
@ApiStatus.Internal
public final class History {
  /** The time between samples. */
  public static final long SAMPLE_EVERY_MS = 10_000;

  private static final int MOST_OBJECTS = 200;
  private static final int MOST_SAMPLES = 90;
  private static final int MOST_EVENTS = 50;
  private static final long KEPT_MS = SAMPLE_EVERY_MS * MOST_SAMPLES;
  private static final long RATE_OVER_MS = 60_000;
  /** The same hold seems to begin at slightly different times, because looks take time. */
  private static final long SAME_HOLD_MS = 1_000;

  /** Times are on the host's clock. */
  private record Happened(long atMs, String text) {
  }

  private record Depth(long atMs, long items, long in, long out) {
  }

  /** One object. */
  private static final class Track {
    private final Deque<long[]> holds = new ArrayDeque<>(); // when each began, and when it was last seen
    private final Deque<Depth> depths = new ArrayDeque<>();
    private long usedMs;

    void sample(long nowMs, InUse object) {
      usedMs = nowMs;
      if (object.use().orElse(null) instanceof Use.Queue queue) {
        depths.add(new Depth(nowMs, queue.items(), queue.in(), queue.out()));
      } else if (!object.who().holders().isEmpty()) {
        long beganMs = nowMs - object.who().holders().get(0).heldMs();
        if (holds.isEmpty() || Math.abs(holds.getLast()[0] - beganMs) > SAME_HOLD_MS) {
          holds.add(new long[] {beganMs, nowMs});
        }
        holds.getLast()[1] = nowMs;
      }
    }

    void forget(long beforeMs) {
      while (!holds.isEmpty() && holds.getFirst()[1] < beforeMs) {
        holds.removeFirst();
      }
      while (!depths.isEmpty() && depths.getFirst().atMs() < beforeMs) {
        depths.removeFirst();
      }
    }

    Trace trace(long nowMs, InUse object) {
      long beganMs = object.who().holders().isEmpty() ? Long.MIN_VALUE / 2
          : nowMs - object.who().holders().get(0).heldMs();
      List<List<Long>> past = holds.stream().filter(hold -> Math.abs(hold[0] - beganMs) > SAME_HOLD_MS)
          .map(hold -> List.of(nowMs - hold[0], nowMs - hold[1])).toList();
      Depth last = depths.peekLast();
      Depth first = depths.stream().filter(depth -> nowMs - depth.atMs() <= RATE_OVER_MS + SAMPLE_EVERY_MS / 2)
          .findFirst().orElse(last);
      double minutes = last == null ? 0 : (last.atMs() - first.atMs()) / 60_000.0;
      return new Trace(past, depths.stream().map(Depth::items).toList(), minutes == 0 ? 0
          : (last.in() - first.in()) / minutes, minutes == 0 ? 0 : (last.out() - first.out()) / minutes);
    }
  }

  private final Map<String, Track> tracks = new HashMap<>();
  private final Deque<Happened> events = new ArrayDeque<>(); // the latest first
  private Map<String, Stuck> stuck = Map.of();

  /** Notes something for people to read. */
  public synchronized void happened(long nowMs, String text) {
    events.addFirst(new Happened(nowMs, text));
    if (events.size() > MOST_EVENTS) {
      events.removeLast();
    }
  }

  /** What happened, the latest first. */
  public synchronized List<Event> lately(long nowMs) {
    events.removeIf(event -> nowMs - event.atMs() > KEPT_MS);
    return events.stream().map(event -> new Event(nowMs - event.atMs(), event.text())).toList();
  }

  /**
   * Notes how things are. Call it every {@link #SAMPLE_EVERY_MS}.
   *
   * @param stuckNow what is stuck on this host
   */
  public synchronized void sample(long nowMs, List<InUse> objects, List<Stuck> stuckNow) {
    compare(nowMs, stuckNow);
    Iterator<Track> all = tracks.values().iterator();
    while (all.hasNext()) {
      Track track = all.next();
      track.forget(nowMs - KEPT_MS);
      if (track.holds.isEmpty() && track.depths.isEmpty()) {
        all.remove();
      }
    }
    List<InUse> mostUsed = objects.stream().sorted(InUse.MOST_TELLING)
        .limit(MOST_OBJECTS).toList();
    mostUsed.forEach(object -> tracks.computeIfAbsent(object.name(), first -> new Track()).sample(nowMs, object));
    if (tracks.size() > MOST_OBJECTS) {
      List<Map.Entry<String, Track>> oldestFirst = new ArrayList<>(tracks.entrySet());
      oldestFirst.sort(Comparator.comparingLong(entry -> entry.getValue().usedMs));
      oldestFirst.subList(0, tracks.size() - MOST_OBJECTS).forEach(entry -> tracks.remove(entry.getKey()));
    }
  }

  private void compare(long nowMs, List<Stuck> stuckNow) {
    Map<String, Stuck> now = new HashMap<>();
    stuckNow.forEach(one -> now.put(one.reason() + " " + (isOfNode(one) ? news(one) : one.objects()), one));
    now.forEach((what, one) -> {
      if (!stuck.containsKey(what)) {
        happened(nowMs, news(one));
      }
    });
    stuck.forEach((what, one) -> {
      if (!now.containsKey(what) && one.reason() != Overview.Reason.DEAD_LETTERS) { // they only grow old
        happened(nowMs, endOf(one));
      }
    });
    stuck = now;
  }

  private static boolean isOfNode(Stuck one) {
    return Finding.of(one) == Finding.NODE_LEFT;
  }

  /** The rest of a lost node's finding is long, and only its leader knows all of it. */
  private static String news(Stuck one) {
    return isOfNode(one) ? one.text().substring(0, one.text().indexOf(". ") + 1) : one.sentence();
  }

  private static String endOf(Stuck over) {
    if (over.objects().isEmpty()) {
      return over.reason() == Overview.Reason.NO_TAKER ? "The messages and reminders of actors are no longer stuck"
          : "The host no longer refuses calls";
    }
    return String.join(", ", over.objects().stream().map(InUse::label).toList())
        + (over.objects().size() > 1 ? " are" : " is") + " no longer stuck";
  }

  /** The object with what is remembered of it. */
  public synchronized InUse withTrace(long nowMs, InUse object) {
    Track track = tracks.get(object.name());
    return track == null ? object : new InUse(object.name(), object.type(), object.who(), object.use(),
        object.stillMs(), track.trace(nowMs, object));
  }
}
