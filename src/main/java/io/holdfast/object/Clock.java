package io.holdfast.object;

/** Milliseconds that never run backwards, and timers on the object's context. Tests pass in a clock of their own. */
public interface Clock {

  /** Milliseconds since an arbitrary moment. */
  long nowMs();

  /**
   * Milliseconds since 1970. People can set this clock, and each host has its own, so use it only for what they want
   * at a time of day.
   */
  default long wallMs() {
    return System.currentTimeMillis();
  }

  /** Runs the action once, that many milliseconds from now, on the object's context. */
  Timer after(long delayMs, Runnable action);

  /** A timer that has been set. */
  interface Timer {
    /** Stops the timer. Harmless if its action has already run. */
    void stop();
  }
}
