package io.holdfast.wire;

import io.holdfast.error.HoldfastException;
import io.holdfast.system.Backoff;
import io.holdfast.system.LruMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;

/**
 * Counts the connections of an entrance, delays clients that show wrong keys, and limits what is logged about each
 * peer. Thread-safe.
 */
@ApiStatus.Internal
public final class ConnectionLimiter {
  private static final int MOST_PEERS = 10_000;
  private static final long LOG_WINDOW_MS = 60_000;
  private static final int LINES_PER_WINDOW = 5;
  private static final Backoff AFTER_WRONG_KEY = new Backoff(50, 5_000);
  private static final long FORGIVEN_AFTER_MS = 600_000;

  private final Logger log;
  private final String setting;
  private volatile int mostConnections;
  private final int mostStrangers;
  private final LongSupplier nowMs;
  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger strangers = new AtomicInteger();
  private final LongAdder received = new LongAdder();
  private final LongAdder sent = new LongAdder();
  private final LongAdder refused = new LongAdder();

  private final Map<String, Peer> peers = new LruMap<>(MOST_PEERS); // guarded by this

  private static final class Peer {
    private long windowBegan = Long.MIN_VALUE;
    private int lines;
    private int unlogged;
    private long wrongKeys;
    private long lastWrongKey;
  }

  /**
   * @param log where it writes what peers did
   * @param setting name of the setting for the number of connections, for error messages
   * @param mostConnections at one time
   * @param mostStrangers connections that are not authenticated yet, at one time
   * @param nowMs the clock that delays are on
   */
  public ConnectionLimiter(Logger log, String setting, int mostConnections, int mostStrangers, LongSupplier nowMs) {
    this.log = log;
    this.setting = setting;
    this.mostConnections = mostConnections;
    this.mostStrangers = mostStrangers;
    this.nowMs = nowMs;
  }

  /** Changes the limit. Connections above it stay. */
  public void setMostConnections(int most) {
    mostConnections = most;
  }

  /** Counts a new, unauthenticated connection. @return why it is refused, or null if it is accepted */
  public HoldfastException enter() {
    if (connections.incrementAndGet() > mostConnections) {
      connections.decrementAndGet();
      return new HoldfastException.TooLarge("this host has " + mostConnections
          + " connections, its limit; close some, or raise " + setting);
    }
    if (strangers.incrementAndGet() > mostStrangers) {
      strangers.decrementAndGet();
      connections.decrementAndGet();
      return new HoldfastException.TooLarge("this host has " + mostStrangers
          + " connections that are not authenticated yet, its limit; try again later");
    }
    return null;
  }

  public void authenticated() {
    strangers.decrementAndGet();
  }

  public void leave(boolean stranger) {
    connections.decrementAndGet();
    if (stranger) {
      strangers.decrementAndGet();
    }
  }

  public void received(int bytes) {
    received.add(bytes);
  }

  public void sent(int bytes) {
    sent.add(bytes);
  }

  /** Bytes received. */
  public long received() {
    return received.sum();
  }

  /** Bytes sent. */
  public long sent() {
    return sent.sum();
  }

  /** The number of refused frames. */
  public long refusals() {
    return refused.sum();
  }

  public int connections() {
    return connections.get();
  }

  /** Notes that a peer has shown a wrong key. @return how long to delay the answer, in ms */
  public synchronized long wrongKey(String peer) {
    Peer known = peers.computeIfAbsent(peer, unknown -> new Peer());
    long now = nowMs.getAsLong();
    if (now - known.lastWrongKey > FORGIVEN_AFTER_MS) {
      known.wrongKeys = 0;
    }
    known.lastWrongKey = now;
    return AFTER_WRONG_KEY.pauseMs(known.wrongKeys++);
  }

  /** Counts and logs a refused frame. */
  public void refused(String peer, String why) {
    refused.increment();
    log(peer, why);
  }

  /** Logs what a peer did, unless it has used up its lines for this minute. */
  public void log(String peer, String what) {
    int unlogged;
    synchronized (this) {
      Peer known = peers.computeIfAbsent(peer, unknown -> new Peer());
      long now = nowMs.getAsLong();
      if (known.windowBegan == Long.MIN_VALUE || now - known.windowBegan >= LOG_WINDOW_MS) {
        known.windowBegan = now;
        known.lines = 0;
      }
      if (known.lines >= LINES_PER_WINDOW) {
        known.unlogged++;
        return;
      }
      known.lines++;
      unlogged = known.unlogged;
      known.unlogged = 0;
    }
    String line = oneLine(what);
    if (unlogged == 0) {
      log.warn("{}: {}", peer, line);
    } else {
      log.warn("{}: {} ({} more refusals of this peer were not logged)", peer, line, unlogged);
    }
  }

  /** Clients choose text that is quoted here: it must not start a new line or reach a terminal as an escape. */
  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Cntrl}\u0080-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]", "?");
  }
}
