package io.holdfast.client;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.LongSupplier;

/**
 * The path of a client that has connected before its cluster has a host. It becomes the real path when there is one.
 * Its clock stands still until then, so that calls behave as if they had been made at that moment.
 */
final class EarlyPath implements CallPath {
  /** Stands for the first session until that is open. */
  private static final String FIRST_SESSION = "not-open-yet";

  private final Promise<CallPath> real;
  private final Future<OpenPath> open;

  private record OpenPath(CallPath path, String firstSession, long sinceMs) {
  }

  /** @param real this fails it if the client is closed first */
  EarlyPath(Promise<CallPath> real) {
    this.real = real;
    open = real.future().map(path -> new OpenPath(path, path.session(), path.nowMs()));
  }

  /** For a host that starts in this JVM. */
  static EarlyPath to(Future<Host> serving) {
    Promise<CallPath> real = Promise.promise();
    serving.map(host -> real.future().isComplete() ? null : new LocalPath(host))
        .onComplete(real::tryComplete, real::tryFail);
    return new EarlyPath(real);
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
  public boolean needsOutlet() {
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
  public void onGoodbye(LongSupplier floor) {
    open.onSuccess(now -> now.path.onGoodbye(floor));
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
    real.tryFail(new Unavailable("this client was closed before its cluster had a host; connect another"));
    return open.compose(now -> now.path.close(), never -> Future.succeededFuture());
  }
}
