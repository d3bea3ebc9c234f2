package io.holdfast.client;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.vertx.core.Future;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/** Carries the calls of a client to the objects: within this JVM and its cluster, or through a bridge. Thread-safe. */
@ApiStatus.Internal
public interface CallPath {

  /** The id of the session that calls are made in. */
  String session();

  /**
   * Whether this path repeats calls whose answers were lost. Only then are calls numbered: hosts keep the answer of a
   * numbered call until the client acknowledges it.
   */
  default boolean repeats() {
    return true;
  }

  /** Whether the path was closed, so that every later call fails. */
  default boolean isClosed() {
    return false;
  }

  /** The time in milliseconds, on the clock that the deadlines of calls use. */
  long nowMs();

  /** Converts a deadline on the clock of {@link #nowMs} to the one for a call that is sent now. */
  default long deadlineToSend(long deadlineMs) {
    return deadlineMs;
  }

  /** Whether the calls go to the host of this JVM, or to the cluster of its Vert.x. */
  default boolean isLocal() {
    return false;
  }

  /** Whether the client has to hold back the calls that are too many or too early, because this path does not. */
  default boolean needsOutlet() {
    return false;
  }

  /** Equal for two paths to the same addresses. */
  default Object hosts() {
    return this;
  }

  /** Completes when the path has its first session, or will never have one. Numbered calls must wait for that. */
  default Future<?> opened() {
    return Future.succeededFuture();
  }

  /** Sends the call, whose caller must have this session. The answer may come on any thread. Never throws. */
  void call(Call call);

  /**
   * Whether that session has ended, or may have ended because the host has been silent for too long: what it held may
   * belong to others.
   */
  default boolean mayHaveEnded(String session) {
    return false;
  }

  /**
   * Until when the cluster surely keeps the present session, even if the host is cut off from it. The session may well
   * outlive that time, so only a holder that has asked to hear of its loss makes the path {@link #giveUp}.
   */
  default long confirmedUntilMs() {
    return Long.MAX_VALUE;
  }

  /** Ends that session for good, and continues in another. A holder that is told of a loss releases nothing. */
  default void giveUp(String session) {
  }

  /**
   * Sets what to run when {@link #mayHaveEnded} becomes true, before calls are told, and when {@link
   * #confirmedUntilMs} needs another look. It must not block.
   */
  default void onDoubt(Runnable handler) {
  }

  /**
   * Sets what knows below which number the program has the answers of all its calls. The path says it with its goodbye:
   * what other answers contain goes back to its place.
   */
  default void onGoodbye(LongSupplier floor) {
  }

  /**
   * Opens another session at the same host.
   *
   * @param leaseMs how long it lives on when its connection breaks; without a connection it has no meaning
   */
  default Future<CallPath> openAnother(long leaseMs) {
    return Future.failedFuture(new Unavailable("this client cannot open another session; connect another client"));
  }

  /** Ends the session: the host releases everything it holds and cancels its waiting calls. */
  Future<Void> close();
}
