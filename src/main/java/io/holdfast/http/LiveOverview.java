package io.holdfast.http;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends the overview to all open pages once a second, as server-sent events. It is worked out once for all of them, and
 * not at all while nobody looks. Thread-safe.
 */
final class LiveOverview {
  private static final long EVERY_MS = 1_000;
  private static final String OPERATION = "overview";

  private final Host host;
  private final HttpOptions options;
  private final Calls calls;
  private final Context context;
  private final Set<Viewer> viewers = ConcurrentHashMap.newKeySet();
  private volatile long timer; // set on the context only, as is the next; 0 while nobody looks
  private boolean asking;

  private record Viewer(EventStream stream, SignedIn who, long untilMs) {
  }

  LiveOverview(Host host, HttpOptions options, Calls calls) {
    this.host = host;
    this.options = options;
    this.calls = calls;
    context = host.vertx().getOrCreateContext();
  }

  /**
   * Begins a stream. Its first event is the answer to a call of the user, so that permissions apply. It ends when the
   * user loses the permission, and otherwise after some minutes; the browser then begins another.
   */
  void open(RoutingContext request) {
    if (viewers.size() >= options.viewers) {
      throw new Unavailable("this host shows the overview to " + options.viewers + " pages, its limit; close one, or "
          + "try again later");
    }
    Viewer viewer = new Viewer(new EventStream(request.request()), request.get(HttpEntrance.SIGNED_IN),
        host.clock().nowMs() + options.viewMs);
    viewers.add(viewer);
    calls.call(request, "", OPERATION, Arguments.none()).answer().onComplete(first -> {
      if (first.failed() && !(first.cause() instanceof Unavailable)) {
        viewers.remove(viewer);
        HttpAnswers.error(request, (HoldfastException) first.cause());
        return;
      } else if (viewer.stream().isOver()) {
        viewers.remove(viewer);
        return;
      }
      request.response().closeHandler(gone -> viewers.remove(viewer));
      viewer.stream().write(event(first));
      context.runOnContext(here -> begin());
    });
  }

  /** Whether the overview is worked out every second. */
  boolean isWorking() {
    return timer != 0;
  }

  private void begin() {
    if (timer == 0) {
      timer = host.vertx().setPeriodic(EVERY_MS, tick -> next());
    }
  }

  private void next() {
    long now = host.clock().nowMs();
    for (Viewer each : List.copyOf(viewers)) {
      if (each.who().isOver() || now >= each.untilMs()
          || !each.who().who().may("", SignIns.HOST.name(), OPERATION, true)) {
        end(each);
      }
    }
    if (viewers.isEmpty()) {
      host.vertx().cancelTimer(timer);
      timer = 0;
    } else if (!asking) {
      asking = true;
      HttpCall call = new HttpCall(new CallData(CallTarget.of(""), OPERATION, Arguments.none(), Caller.anonymous(),
          now + options.longestCallMs, null, null), context, Integer.MAX_VALUE);
      host.router().call(call);
      call.answer().onComplete(overview -> {
        asking = false;
        Buffer event = event(overview);
        viewers.forEach(viewer -> viewer.stream().offer(event)); // a page may miss events: each says everything
      });
    }
  }

  private static Buffer event(AsyncResult<Value> overview) {
    return overview.succeeded() ? EventStream.event("message", overview.result())
        : EventStream.event("problem",
            DictValue.of("error", HttpAnswers.details((HoldfastException) overview.cause())));
  }

  private void end(Viewer viewer) {
    viewers.remove(viewer);
    viewer.stream().end();
  }

  /** Ends all streams. */
  void close() {
    List.copyOf(viewers).forEach(this::end);
  }
}
