package io.holdfast.bridge;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.model.Call;
import io.holdfast.object.loop.HandoffBatch;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The unanswered calls of one connection, and the answers that wait until its client has taken others. They wait as
 * values, which are in memory anyway, not as bytes. On the connection's event loop only.
 */
final class OpenCalls {
  /** The expected size of an answer is owedBytes divided by LARGE_ANSWERS at first, and by SMALL_ANSWERS at least. */
  private static final int SMALL_ANSWERS = 128;
  private static final int LARGE_ANSWERS = 8;

  private final BridgeConnection connection;
  private final BridgeSetup setup;
  private final BridgeOptions options;
  private final ConnectionOutput out;
  private final CallChain calls = new CallChain();
  private final ArrayDeque<BridgeCall> heldAnswers = new ArrayDeque<>(0);
  private int burst; // calls under way on other loops that may all be answered at any moment
  private boolean burstWaits;
  private long expectedAnswer; // bytes; as large as the largest of late
  private boolean awaitsMemory; // for an answer that is held
  private boolean stopping;

  OpenCalls(BridgeConnection connection, BridgeSetup setup, ConnectionOutput out) {
    this.connection = connection;
    this.setup = setup;
    this.out = out;
    options = setup.options();
    expectedAnswer = options.owedBytes / LARGE_ANSWERS; // nothing is known of this client yet
  }

  /** Whether there is room for another call. */
  boolean mayRead() {
    return calls.size() - options.spareCalls() < options.callsInFlight && out.owed() <= options.owedBytes
        && heldAnswers.isEmpty() && !burstWaits;
  }

  /** Sends the call to its object. */
  void start(BridgeCall call, Principal principal) {
    calls.add(call);
    burst++;
    setup.host().router().call(call, principal);
    if (calls.contains(call) && out.owed() + burst * expectedAnswer > options.owedBytes) {
      awaitBurst();
    }
  }

  /**
   * Stops reading, because the answers of calls on other event loops may exceed owedBytes if they are as large as the
   * last ones. Reading continues when every loop has done the work it has now. Calls that are unanswered then wait for
   * something else, and must not hold up the rest.
   */
  private void awaitBurst() {
    burstWaits = true;
    HandoffBatch.handOver();
    AtomicInteger busy = new AtomicInteger(setup.loops().size());
    setup.loops().forEach(each -> each.execute(() -> {
      if (busy.decrementAndGet() == 0) {
        connection.run(() -> {
          burst = 0;
          burstWaits = false;
          connection.readOn();
        });
      }
    }));
  }

  /** The call is answered. */
  void remove(BridgeCall call) {
    calls.remove(call);
    if (burst > 0) {
      burst--;
    }
  }

  /** Sends the answer, or keeps it until the client has taken others. */
  void answer(BridgeCall call) {
    if (heldAnswers.isEmpty() && mayAnswer(call)) {
      send(call);
    } else {
      heldAnswers.add(call);
    }
  }

  /** Sends the answers that there is room for now. */
  void goOn() {
    while (!heldAnswers.isEmpty() && mayAnswer(heldAnswers.peek())) {
      send(heldAnswers.poll());
    }
  }

  private boolean mayAnswer(BridgeCall call) {
    if (!setup.owed().isFull()) {
      return out.owed() <= options.owedBytes;
    }
    if (out.owed() <= FrameMemory.SMALL && OwedMemory.isSmall(call.result(), call.failure())) {
      return true;
    }
    if (!awaitsMemory) {
      awaitsMemory = true;
      setup.owed().await(() -> connection.run(() -> {
        awaitsMemory = false;
        connection.goOn();
      }));
    }
    return false;
  }

  private void send(BridgeCall call) {
    HoldfastException failure = call.failure();
    if (failure != null) {
      if (stopping && failure instanceof Cancelled) {
        failure = new Unavailable("this host is stopping; the call had no effect");
      }
      out.err(call.replyAddress(), call.address(), failure);
      return;
    }
    int size = out.result(call);
    if (call.isToConfirm()) {
      connection.toConfirm(call);
    }
    expectedAnswer = Math.max(size, Math.max(expectedAnswer / 2, options.owedBytes / SMALL_ANSWERS));
  }

  /** Whether every call is answered. */
  boolean isEmpty() {
    return calls.isEmpty();
  }

  /** Whether every call is answered, but for those that go on. */
  boolean areOver() {
    return calls.stream().allMatch(this::goesOn);
  }

  /** Whether the client repeats the call when this host has stopped: at another one, or here after the next start. */
  boolean goesOn(Call call) {
    return stopping && call.caller().repeatable() && setup.host().isSurvived();
  }

  /** Whether an answer waits for the client to take others. */
  boolean holdsAnswers() {
    return !heldAnswers.isEmpty();
  }

  /** Cancels the oldest call that matches. @return whether there is one */
  boolean cancel(Predicate<BridgeCall> wanted) {
    Optional<BridgeCall> found = calls.stream().filter(wanted).findFirst();
    found.ifPresent(Call::cancel);
    return found.isPresent();
  }

  /** The host is stopping: what waits fails, unless it goes on. */
  void stop() {
    stopping = true;
    calls.stream().filter(call -> !goesOn(call)).toList().forEach(Call::cancel); // which may answer them at once
  }

  /** Cancels the calls that cannot be repeated: nobody will read their answers, so an item taken now would be lost. */
  void close() {
    heldAnswers.clear();
    calls.stream().filter(call -> !call.caller().repeatable()).toList().forEach(Call::cancel);
  }
}
