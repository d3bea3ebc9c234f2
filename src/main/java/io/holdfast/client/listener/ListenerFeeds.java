package io.holdfast.client.listener;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.client.ListenerNotice;
import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.PassedReferences.Passing;
import io.holdfast.client.call.WarningLimit;
import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.vertx.core.Handler;
import io.vertx.core.internal.ContextInternal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of one client, by the objects that have them. Its monitor guards all of them. */
@ApiStatus.Internal
public final class ListenerFeeds {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.client.ListenerFeeds");

  final CallMaker calls;
  private final Map<String, ListenerFeed> byObject = new HashMap<>();
  private final WarningLimit warnings = new WarningLimit(10); // a restart can end thousands of used-up listeners
  private long lastId;
  private volatile boolean isClosed;
  private volatile Handler<ListenerNotice> handler;

  public ListenerFeeds(CallMaker calls) {
    this.calls = calls;
  }

  /**
   * Registers a listener that is about to be passed to this object or child.
   *
   * @param context on which it runs; null for a thread that may block
   */
  public Passing pass(String object, Object listener, JavaType type, ContextInternal context,
      ReferenceScope scope) {
    ListenerType events = ListenerType.of(type);
    LocalListener.requireOnlyEvents(listener, type.getRawClass(), events);
    ListenerFeed feed;
    Passing passing;
    boolean isNew;
    synchronized (this) {
      String root = ReferenceNames.rootOf(object);
      isNew = !byObject.containsKey(root);
      feed = byObject.computeIfAbsent(root, first -> new ListenerFeed(this, root));
      passing = feed.pass(new LocalListener.Key(listener, type.getRawClass()), context,
          key -> new LocalListener(key, ++lastId, events, scope));
    }
    if (isNew) {
      feed.poll();
    }
    return passing;
  }

  synchronized void remove(String object) {
    byObject.remove(object);
  }

  public void onNotice(Handler<ListenerNotice> next) {
    handler = next;
  }

  void tell(ListenerNotice notice) {
    Handler<ListenerNotice> own = handler;
    if (calls.isVertxClosing()) {
      return;
    } else if (own == null) {
      if (warnings.admits(List.of(notice.object(), notice.kind()), calls.nowMs())) {
        log.warn((notice.kind() == ListenerNotice.Kind.ENDED
            ? "a listener of '{}' has ended: {}. To react to this, call objects.onListenerNotice()"
            : "a listener of '{}' may have missed events: {}. To read the object's state again then, call "
                + "objects.onListenerNotice()") + ". Similar warnings are left out for a minute", notice.object(),
            notice.reason());
      }
      return;
    }
    try {
      own.handle(notice);
    } catch (Exception | Error e) { // Future.await throws checked exceptions, too
      log.error("the handler of onListenerNotice has failed", e);
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  public void close() {
    isClosed = true;
  }
}
