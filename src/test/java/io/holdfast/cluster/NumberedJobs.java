package io.holdfast.cluster;

import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Puts jobs of one size into a queue, one with each call, and checks that they come out whole and in order. */
public final class NumberedJobs {
  private static final int BYTES_IN_FLIGHT = 256_000;
  private static final long LONGEST_CALL_S = 180;

  private final String filling;
  private int put;
  private int taken;

  public NumberedJobs(int bytes) {
    filling = "x".repeat(bytes);
  }

  private String job(int number) {
    String digits = Integer.toString(number);
    return digits + filling.substring(digits.length());
  }

  public int waiting() {
    return put - taken;
  }

  public void put(SharedQueue<String> queue, int count) throws Exception {
    call(count, BYTES_IN_FLIGHT / filling.length(), i -> queue.put(job(put++)));
  }

  /** Never waits for a job: the queue must not say that it is empty. */
  public void take(SharedQueue<String> queue, int count) throws Exception {
    call(count, BYTES_IN_FLIGHT / filling.length(), i -> {
      int number = taken++;
      return queue.getNowait().map(found -> {
        if (!found.equals(job(number))) {
          throw new AssertionError("job " + number + " was next, not " + found.replace("x", ""));
        }
        return null;
      });
    });
  }

  /** Makes so many calls in order, from this thread. */
  public static void call(int count, int inFlight, IntFunction<Future<?>> call) throws Exception {
    Deque<CompletableFuture<?>> open = new ArrayDeque<>();
    for (int made = 0; made < count || !open.isEmpty();) {
      while (made < count && open.size() < inFlight) {
        open.add(call.apply(made++).toCompletionStage().toCompletableFuture());
      }
      open.remove().get(LONGEST_CALL_S, TimeUnit.SECONDS);
    }
  }
}
