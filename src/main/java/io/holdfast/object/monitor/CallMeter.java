package io.holdfast.object.monitor;

import io.holdfast.error.ErrorCode;
import io.holdfast.overview.Loss;
import org.jetbrains.annotations.ApiStatus;

/** Receives the metrics of one object type. Called for every call: implementations must be thread-safe and fast. */
@ApiStatus.Internal
public interface CallMeter {
  /** Counts nothing. */
  CallMeter NONE = new CallMeter() { };

  /** A call has reached the object. */
  default void called(String operation) {
  }

  /** The duration of a sampled call: its turn, and handing over its answer. */
  default void timed(String operation, long nanos) {
  }

  /** A call was answered with a failure. */
  default void failed(String operation, ErrorCode code) {
  }

  /** The number of waiting calls changed by {@code more}, which may be negative. */
  default void parked(String operation, int more) {
  }

  /** An object has dropped something, or failed to do it. */
  default void lost(Loss loss) {
  }

  /** The number of objects changed by {@code more}, which may be negative. */
  default void objects(int more) {
  }
}
