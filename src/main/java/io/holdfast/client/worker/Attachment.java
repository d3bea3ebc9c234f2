package io.holdfast.client.worker;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Wait;
import io.holdfast.system.Backoff;
import io.holdfast.system.RandomBytes;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.types.pool.TaskAnswer;
import io.holdfast.types.pool.WorkerTask;
import io.holdfast.types.pool.WorkerTask.CancelTask;
import io.holdfast.types.pool.WorkerTask.ForgetObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attaches one offer to a pool, takes its calls and hands in the answers. When the host has forgotten the
 * worker, it attaches again under a new id.
 *
 * <p>One request for calls waits in the host, as long as fewer than {@link Offer#most} calls run. Another one waits for
 * news, so that cancelled calls are heard of while all threads are busy. All fields are used on the desk alone.
 */
final class Attachment {
  private static final Logger log = LoggerFactory.getLogger(Attachment.class);
  private static final int ID_BYTES = 16;
  private static final Backoff BACKOFF = new Backoff(100, 5_000);

  private final SharedObjects client;
  private final String poolName;
  private final String name;
  private final Offer offer;
  private final ScheduledExecutorService desk;
  private final Promise<Void> finishing = Promise.promise();
  private final Promise<Void> finished = Promise.promise();

  private Stay stay; // null while it is not attached
  private int waiting; // requests that wait for calls
  private int running; // calls, until their answers were received
  private long pauses;

  /** The time from one attach to the next. @param idle the same pool, whose waiting calls end with {@link #finish} */
  private record Stay(String id, SharedPool<Value> pool, SharedPool<Value> idle) {
  }

  Attachment(SharedObjects client, String poolName, String name, Offer offer, ScheduledExecutorService desk) {
    this.client = client;
    this.poolName = poolName;
    this.name = name;
    this.offer = offer;
    this.desk = desk;
  }

  // ---------------------------------------------------------------- being attached

  Future<Void> attach() {
    Promise<Void> attached = Promise.promise();
    pool().compose(this::attach).onComplete(done -> desk.execute(() -> {
      if (done.succeeded()) {
        begin(done.result());
        attached.complete();
      } else {
        attached.fail(done.cause());
      }
    }));
    return attached.future();
  }

  /** Hosts that run in a program of their own have the pool 'workers' from the start. Others are made on use. */
  @SuppressWarnings("unchecked") // the proxy's values are Value, because no other class is given for them
  private Future<SharedPool<Value>> pool() {
    return client.host().find(poolName).recover(e -> e instanceof NoSuchObject
        ? client.host().create("pool", Optional.of(poolName), DictValue.of()) : Future.failedFuture(e))
        .map(pool -> client.at(SharedPool.class, new RefValue(pool.name(), pool.type(), pool.incarnation())));
  }

  private Future<Stay> attach(SharedPool<Value> pool) {
    byte[] secret = RandomBytes.of(ID_BYTES);
    Stay next = new Stay(HexFormat.of().formatHex(secret), pool, client.cancelledBy(pool, finishing.future()));
    return pool.attach(next.id, name, offer.functions(), offer.classes(), false).map(number -> next);
  }

  private void begin(Stay next) {
    stay = next;
    waiting = 0;
    pauses = 0;
    listen(next);
    take(next, List.of());
  }

  private void attachAgain() {
    if (isFinishing() || client.isClosed()) {
      end();
      return;
    }
    attach().onFailure(e -> {
      log.debug("{} could not attach again: {}", name, e.toString());
      later(this::attachAgain);
    });
  }

  private void later(Runnable task) {
    desk.schedule(task, BACKOFF.pauseMs(pauses++), TimeUnit.MILLISECONDS);
  }

  // ---------------------------------------------------------------- taking calls

  private void listen(Stay now) {
    now.idle.take(now.id, List.of(), 0, Wait.forever(), "").onComplete(news -> desk.execute(() -> {
      if (news.succeeded()) {
        news.result().forEach(offer::hear);
        listen(now);
      } else if (now == stay && !isFinishing()) {
        failed(now, news.cause(), () -> listen(now));
      }
    }));
  }

  /** Hands in answers and waits for the next call. */
  private void take(Stay now, List<TaskAnswer<Value>> done) {
    waiting++;
    now.idle.take(now.id, done, 1, Wait.forever(), "").onComplete(taken -> desk.execute(() -> {
      if (now == stay) {
        waiting--;
        taken(now, done, taken);
      }
    }));
  }

  private void taken(Stay now, List<TaskAnswer<Value>> done, AsyncResult<List<WorkerTask<Value>>> taken) {
    if (taken.succeeded()) {
      pauses = 0;
      running -= done.size();
      taken.result().forEach(task -> run(now, task));
      if (waiting == 0 && running < offer.most()) {
        next(now, List.of());
      }
    } else if (isFinishing()) {
      next(now, done);
    } else {
      failed(now, taken.cause(), () -> next(now, taken.cause() instanceof Unavailable
          || taken.cause() instanceof Unknown ? done : refused(done, taken.cause())));
    }
  }

  private void run(Stay now, WorkerTask<Value> task) {
    if (task instanceof ForgetObject || task instanceof CancelTask) {
      offer.hear(task);
      return;
    }
    running++;
    offer.run(task, answer -> desk.execute(() -> {
      if (now == stay) {
        next(now, List.of(answer));
      }
    }));
  }

  /** After a call: its answer, and the next one. */
  private void next(Stay now, List<TaskAnswer<Value>> done) {
    if (isFinishing()) {
      handIn(now, done);
    } else {
      take(now, done);
    }
  }

  /** The host cannot receive these answers; the callers are told why. */
  private static List<TaskAnswer<Value>> refused(List<TaskAnswer<Value>> done, Throwable why) {
    return done.stream().map(answer -> Answers.failed(answer.id(), new Failed("TypeError",
        "the call has run, but its result cannot be sent: " + why.getMessage()))).toList();
  }

  /** @param again what to do if the worker is still attached */
  private void failed(Stay now, Throwable why, Runnable again) {
    if (why instanceof ObjectGone) {
      log.info("{} is not attached any more and attaches again: {}", name, why.getMessage());
      stay = null;
      running = 0;
      offer.forgetAll();
      attachAgain();
    } else if (client.isClosed()) {
      end();
    } else {
      later(() -> {
        if (now == stay) {
          again.run();
        }
      });
    }
  }

  // ---------------------------------------------------------------- the end

  private boolean isFinishing() {
    return finishing.future().isComplete();
  }

  /** Takes no more calls. @return completes when the answers of those that run were received */
  Future<Void> finish() {
    desk.execute(() -> {
      finishing.tryComplete();
      if (stay == null) {
        end();
      } else {
        endIfDone();
      }
    });
    return finished.future();
  }

  private void handIn(Stay now, List<TaskAnswer<Value>> done) {
    if (done.isEmpty()) {
      endIfDone();
      return;
    }
    now.pool.take(now.id, done, 0, Wait.none(), "").onComplete(received -> desk.execute(() -> {
      if (received.failed() && !(received.cause() instanceof ObjectGone)) {
        log.debug("{} could not hand in its last answers: {}", name, received.cause().toString());
      }
      running -= done.size();
      endIfDone();
    }));
  }

  private void endIfDone() {
    if (running == 0 && waiting == 0) {
      end();
    }
  }

  private void end() {
    offer.forgetAll();
    finished.tryComplete();
  }
}
