package io.holdfast.client.bridge;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the program has received, as far as the host may not know. The host keeps what a call took out of an object
 * until it is told; when the session ends first, it puts that back.
 *
 * <p>A result is given to the program when its receipt is on its way. Receipts that a broken connection may have lost
 * are sent again on the next. Used on the context of the path only.
 */
@ApiStatus.Internal
public final class Receipts {
  private record Receipt(long callId, long sentMs) {
  }

  private final ArrayDeque<Receipt> unproved = new ArrayDeque<>();
  private List<Runnable> unsent = new ArrayList<>();

  /** @param give gives the result to the program */
  public void add(long callId, long nowMs, Runnable give) {
    unproved.add(new Receipt(callId, nowMs));
    unsent.add(give);
  }

  /** Everything that was written is on its way, or will be sent again. */
  public void sent() {
    if (!unsent.isEmpty()) {
      List<Runnable> now = unsent;
      unsent = new ArrayList<>();
      now.forEach(Runnable::run);
    }
  }

  /** The host has heard what was sent before that time. */
  public void proved(long sentMs) {
    while (!unproved.isEmpty() && unproved.peek().sentMs < sentMs) {
      unproved.poll();
    }
  }

  public void repeat(LongConsumer send) {
    unproved.forEach(receipt -> send.accept(receipt.callId));
  }

  /** The session has ended. */
  public void forget() {
    unproved.clear();
  }
}
