package io.holdfast.client;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.ClientHost;
import io.holdfast.host.Host;
import io.holdfast.host.VertxHost;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;

/**
 * The path of a client that has connected before its cluster has a host. It becomes a {@link LocalPath} when one has
 * started. Its clock stands still until then, so that calls behave as if they had been made at that moment.
 */
final class EarlyPath implements CallPath {
  /** Stands for the first session until that is open. */
  private static final String FIRST_SESSION = "not-open-yet";

  private final Promise<Host> host = Promise.promise();
  private final Future<OpenPath> open = host.future().map(LocalPath::new)
      .map(path -> new OpenPath(path, path.session(), path.nowMs()));

  private record OpenPath(LocalPath path, String firstSession, long sinceMs) {
  }

  EarlyPath(Future<Host> serving) {
    serving.onComplete(host::tryComplete, host::tryFail);
  }

  /** Completes when the cluster serves, or is found to have no host, because the caller may be about to start one. */
  static Future<CallPath> connect(Vertx vertx) {
    ClientHost awaited = VertxHost.of(vertx).await();
    ContextInternal caller = ContextInternal.current();
    Promise<CallPath> connected = caller != null && caller.owner() == vertx ? caller.promise() : Promise.promise();
    awaited.searched().<CallPath>compose(over -> awaited.serving().isComplete() ? awaited.serving().map(LocalPath::new)
        : Future.succeededFuture(new EarlyPath(awaited.serving()))).onComplete(connected);
    return connected.future();
  }

  @Override
  public Future<?> opened() {
    return open;
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public String session() {
    return open.succeeded() ? open.result().path.session() : FIRST_SESSION;
  }

  @Override
  public long nowMs() {
    return open.succeeded() ? open.result().path.nowMs() - open.result().sinceMs : 0;
  }

  @Override
  public long deadlineToSend(long deadlineMs) {
    return deadlineMs == Call.NO_DEADLINE || !open.succeeded() ? deadlineMs
        : Call.deadlineAfter(open.result().sinceMs, deadlineMs);
  }

  @Override
  public boolean isClosed() {
    return open.succeeded() ? open.result().path.isClosed() : open.failed();
  }

  @Override
  public boolean mayHaveEnded(String id) {
    OpenPath now = open.result();
    return now != null && now.path.mayHaveEnded(id.equals(FIRST_SESSION) ? now.firstSession : id);
  }

  @Override
  public long confirmedUntilMs() {
    OpenPath now = open.result();
    long untilMs = now == null ? Long.MAX_VALUE : now.path.confirmedUntilMs();
    return untilMs == Long.MAX_VALUE ? untilMs : untilMs - now.sinceMs;
  }

  @Override
  public void giveUp(String id) {
    open.onSuccess(now -> now.path.giveUp(id.equals(FIRST_SESSION) ? now.firstSession : id));
  }

  @Override
  public void onDoubt(Runnable handler) {
    open.onSuccess(now -> now.path.onDoubt(handler));
  }

  @Override
  public void call(Call call) {
    open.onComplete(now -> now.path.call(call.caller().session().equals(FIRST_SESSION) ? inSession(call) : call),
        never -> call.fail(HoldfastException.ofCallNotMade(never)));
  }

  /** Only a call without a number, such as that of a watch, is made before the session is open. */
  private Call inSession(Call early) {
    PromisedCall call = PromisedCall.inPlaceOf(early,
        early.data().withCaller(new Caller(session(), early.caller().holder(), Call.NOT_REPEATED, 0)));
    call.answer().onComplete(early::succeed, failure -> early.fail(Call.errorOf(failure)));
    return call;
  }

  @Override
  public Future<CallPath> openAnother(long leaseMs) {
    return open.compose(now -> now.path.openAnother(leaseMs));
  }

  @Override
  public Future<Void> close() {
    host.tryFail(new Unavailable("this client was closed before its cluster had a host; connect another"));
    return open.compose(now -> now.path.close(), never -> Future.succeededFuture());
  }
}
