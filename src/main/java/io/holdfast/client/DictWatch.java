package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.types.DictChange;
import io.holdfast.types.DictListening;
import io.holdfast.types.SharedDict;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link SharedDict#listen}: a {@link Watch} by key, whose keys and values get the classes of a proxy. */
final class DictWatch implements DictListening {
  private static final Logger log = LoggerFactory.getLogger(DictWatch.class);

  private final ObjectProxy dict;
  private final Handler<DictChange<?, ?>> listener;
  private final ContextInternal context;
  private final Watch watch;
  private final Promise<DictListening> begun;
  private final Promise<Void> ended;

  private DictWatch(CallMaker calls, ObjectProxy dict, Handler<DictChange<?, ?>> listener) {
    this.dict = dict;
    this.listener = Objects.requireNonNull(listener, "listen needs a listener, such as change -> …");
    context = calls.streamContext();
    begun = context.promise();
    ended = context.promise();
    watch = Watch.open(calls, context, dict.reference(), 0, true);
  }

  static boolean isListen(Method method) {
    return method.getDeclaringClass() == SharedDict.class && method.getName().equals("listen");
  }

  @SuppressWarnings("unchecked") // the proxy's model has the listener's classes
  static Future<DictListening> begin(CallMaker calls, ObjectProxy dict, Object listener) {
    DictWatch made = new DictWatch(calls, dict, (Handler<DictChange<?, ?>>) listener);
    made.watch.exceptionHandler(made::fail).endHandler(end -> made.end()).handler(made::tell);
    Closeable atUndeployment = closed -> made.close().onComplete(closed);
    made.context.closeFuture().add(atUndeployment);
    made.begun.future().compose(DictListening::ended)
        .onComplete(over -> made.context.closeFuture().remove(atUndeployment));
    return made.begun.future();
  }

  @Override
  public Future<Void> close() {
    return watch.close();
  }

  @Override
  public Future<Void> ended() {
    return ended.future();
  }

  private void tell(WatchEvent event) {
    if (event instanceof WatchEvent.Changed changed) {
      try {
        tellEach(changed);
      } catch (Failed unfit) {
        fail(unfit);
        watch.close();
      }
    } else if (!begun.tryComplete(this)) { // every watch begins with a gap
      context.dispatch(new DictChange<>(DictChange.Kind.GAP, null, null), listener);
    }
  }

  private void tellEach(WatchEvent.Changed changed) {
    DictChange.Kind kind = DictChange.Kind.valueOf(changed.fact().toUpperCase(Locale.ROOT));
    List<Value> keys = ((ListValue) changed.parts().get("keys")).items();
    List<Value> values = ((ListValue) changed.parts().get("values")).items();
    for (int i = 0; i < keys.size() && !ended.future().isComplete(); i++) {
      Object value = values.isEmpty() ? null : asResultOf("get_item", values.get(i));
      List<?> key = (List<?>) asResultOf("keys", Value.list(keys.get(i)));
      context.dispatch(new DictChange<>(kind, key.get(0), value), listener);
    }
  }

  private Object asResultOf(String operation, Value item) {
    try {
      return dict.storedRecords().converting(dict.model().operation(operation).converter()).apply(item);
    } catch (IllegalArgumentException e) {
      throw new Failed("TypeError", "a change does not fit the proxy's classes: " + e.getMessage()
          + ". Listen with a class that fits, or with Value", List.of(item), "");
    }
  }

  private void fail(Throwable why) {
    if (!begun.tryFail(why)) {
      log.warn("a listener of the dict '{}' has ended: {}", dict.containerName(), why.getMessage());
      ended.tryFail(why);
    }
  }

  private void end() {
    begun.tryFail(new Unavailable("listen did not begin, because this client was closed"));
    ended.tryComplete();
  }
}
