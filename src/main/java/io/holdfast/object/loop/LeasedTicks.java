package io.holdfast.object.loop;

import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs the ticks of an instance's timers in their order, each when the host knows that it still leads. After a pause,
 * all missed ticks are due before the host hears of its successor. Used on the instance's event loop only.
 */
final class LeasedTicks implements Executor {
  private final EventLoop loop;
  private final Supplier<Future<Void>> lease;
  private Future<Void> earlier = Future.succeededFuture();

  /** @param lease fails if the host has been replaced. The instance then ends, so no further tick runs */
  LeasedTicks(EventLoop loop, Supplier<Future<Void>> lease) {
    this.loop = loop;
    this.lease = lease;
  }

  @Override
  public void execute(Runnable tick) {
    Future<Void> leads = lease.get();
    if (earlier.succeeded() && leads.succeeded()) {
      tick.run();
      return;
    }
    Promise<Void> ran = Promise.promise();
    earlier.onSuccess(inTurn -> leads.onSuccess(confirmed -> loop.execute(() -> {
      tick.run();
      ran.complete();
    })));
    earlier = ran.future();
  }
}
