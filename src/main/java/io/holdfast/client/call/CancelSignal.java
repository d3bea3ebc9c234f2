package io.holdfast.client.call;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Cancels calls when the user's future completes. It listens to that future only once, however many calls are made,
 * because the future may live as long as the program. Thread-safe.
 */
@ApiStatus.Internal
public final class CancelSignal {
  private final Future<?> signal;
  private final Set<ClientCall> underWay = ConcurrentHashMap.newKeySet();
  private final Set<Consumer<HoldfastException>> streams = ConcurrentHashMap.newKeySet();

  private CancelSignal(Future<?> signal) {
    this.signal = signal;
  }

  public static CancelSignal of(Future<?> signal) {
    CancelSignal calls = new CancelSignal(signal);
    signal.onComplete(given -> {
      calls.underWay.forEach(ClientCall::cancel);
      calls.streams.forEach(CancelSignal::cancel);
    });
    return calls;
  }

  /** Must be called before the call is sent, because the answer may come at once. */
  void add(ClientCall call) {
    underWay.add(call);
    if (signal.isComplete()) { // the others may have been cancelled before this one was added
      call.cancel();
    }
  }

  void remove(ClientCall call) {
    underWay.remove(call);
  }

  /** Takes the function that fails a stream, so that the stream ends with the signal, whatever it waits for. */
  public void add(Consumer<HoldfastException> stream) {
    streams.add(stream);
    if (signal.isComplete()) {
      cancel(stream);
    }
  }

  public void remove(Consumer<HoldfastException> stream) {
    streams.remove(stream);
  }

  private static void cancel(Consumer<HoldfastException> stream) {
    stream.accept(new Cancelled("the signal of the actor's proxy has cancelled the read"));
  }

  boolean isGiven() {
    return signal.isComplete();
  }

  /** How many calls it would cancel. */
  public int size() {
    return underWay.size();
  }
}
