package io.holdfast.object.instance;

import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator of a plain object that blocks its event loop, or seems to. It never moves the object. */
@ApiStatus.Internal
public final class LoopBlocking {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.host.SharedVerticle");
  private static final String ADVICE = "deploy it with new DeploymentOptions().setThreadingModel("
      + "ThreadingModel.WORKER), or with VIRTUAL_THREAD. Without a SharedVerticle, mark its class @OnWorker";
  /** What a call may take. The rest adds up, and quicker calls pay it off, so a rare pause of the JVM is forgiven. */
  private static final long FREE_MS = 1;
  private static final long MOST_EXCESS_MS = 500;
  /** The first calls load classes, so they may have more. */
  private static final int FIRST_CALLS = 2;
  private static final long MOST_EXCESS_AT_FIRST_MS = 2_000;
  private static final long SHOWN_MS = 300_000;

  private static final class MethodTime {
    private long excessMs;
    private long slowCalls;
    private boolean isLogged;
  }

  private final Map<String, MethodTime> slow = new HashMap<>(0);
  private final Supplier<String> name;
  private String method; // null until one was found to block
  private long tookMs;
  private long firstMs;
  private long latestMs;

  LoopBlocking(Supplier<String> name) {
    this.name = name;
  }

  public static void warnOfSuspicion(String object, Class<?> type) {
    log.warn("the methods of '{}' run on an event loop, but {} seems to block. If it does, {}", object, type.getName(),
        ADVICE);
  }

  static String text(String method, String evidence) {
    return "Its class blocks an event loop in " + method + ": " + evidence + ". Other objects wait meanwhile, so "
        + ADVICE + ".";
  }

  /** A call has just had the event loop for so long. */
  void measure(String operation, long ms, long nowMs) {
    MethodTime time = ms > FREE_MS ? slow.computeIfAbsent(operation, first -> new MethodTime()) : slow.get(operation);
    if (time == null) {
      return;
    }
    time.excessMs = Math.min(Math.max(0, time.excessMs + ms - FREE_MS), MOST_EXCESS_AT_FIRST_MS);
    time.slowCalls = time.excessMs == 0 ? 0 : time.slowCalls + (ms > FREE_MS ? 1 : 0);
    if (ms > FREE_MS && time.excessMs >= (time.slowCalls > FIRST_CALLS ? MOST_EXCESS_MS : MOST_EXCESS_AT_FIRST_MS)) {
      firstMs = isRecent(nowMs) ? firstMs : nowMs - ms;
      latestMs = nowMs;
      method = operation;
      tookMs = ms;
      if (!time.isLogged) {
        time.isLogged = true;
        log.warn("'{}': {}", name.get(), latest());
      }
    }
  }

  private String latest() {
    return text(method, "its latest slow call took " + tookMs + " ms");
  }

  boolean hasFound() {
    return method != null;
  }

  boolean isRecent(long nowMs) {
    return hasFound() && nowMs - latestMs < SHOWN_MS;
  }

  Optional<Stuck> finding(String object, long nowMs) {
    return !isRecent(nowMs) ? Optional.empty()
        : Optional.of(Finding.BLOCKS_LOOP.with(List.of(object), List.of(), latest(), nowMs - firstMs, 0));
  }
}
