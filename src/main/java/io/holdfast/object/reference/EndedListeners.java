package io.holdfast.object.reference;

import io.holdfast.model.Arguments;
import io.holdfast.model.reference.ReferenceNames;
import io.vertx.core.Future;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives ended listeners to the methods of a {@link ListenerRemoval}. On the object's context, but for a sweep. */
final class EndedListeners {
  /** The sweep is a call, so that it has the turn and the thread of the methods, and its result is stored. */
  static final String OPERATION = ReferenceNames.SWEEP;
  private static final Logger log = LoggerFactory.getLogger(EndedListeners.class);
  /** To collect more listeners for one turn. */
  private static final long GATHER_MS = 50;
  private static final long RETRY_MS = 2_000;
  /** In one turn. A declared method may search a long list for each listener, and other calls wait meanwhile. */
  private static final int MOST_REMOVALS = 200;
  /** Without a declaration, a class may keep a few without harm, or remove them by itself. */
  private static final int WORTH_A_WARNING = 100;

  private final ReferenceOwner owner;
  private final Queue<RemoteListener> waiting = new ConcurrentLinkedQueue<>();
  private boolean isPlanned;
  private boolean isStopped;
  private volatile int remaining;

  EndedListeners(ReferenceOwner owner) {
    this.owner = owner;
  }

  void add(RemoteListener ended) {
    waiting.add(ended);
    plan(GATHER_MS);
  }

  private void plan(long pauseMs) {
    if (!isPlanned && !isStopped && !waiting.isEmpty()) {
      isPlanned = true;
      owner.host().clock().after(pauseMs, this::callSweep);
    }
  }

  /** Whether a sweep is due or under way. */
  boolean isPlanned() {
    return isPlanned;
  }

  private void callSweep() {
    if (isStopped) {
      return;
    }
    Future.succeededFuture().compose(now -> owner.services().call(owner.reference(), OPERATION, Arguments.none()))
        .onComplete(done -> owner.host().run(() -> {
          isPlanned = false;
          plan(done.failed() ? RETRY_MS : waiting.size() < MOST_REMOVALS ? GATHER_MS : 1);
        }));
  }

  /** In a turn. */
  void sweep(Object instance) {
    for (int i = 0; i < MOST_REMOVALS && !waiting.isEmpty(); i++) {
      RemoteListener listener = waiting.remove();
      listener.isForgotten = true;
      List<Object> holders = listener.takeHolders(instance);
      listener.proxies().forEach(proxy -> remove(proxy, holders, instance));
    }
  }

  /** A child without such a method may have given the listener to its parent. */
  private void remove(Object proxy, List<Object> holders, Object instance) {
    ListenerRemoval removal = owner.listenerRemoval();
    Set<Object> asked = Collections.newSetFromMap(new IdentityHashMap<>(2));
    for (Object holder : holders) {
      Object target = removal.methodsOf(holder, proxy).isEmpty() ? instance : holder;
      List<Method> methods = removal.methodsOf(target, proxy);
      if (methods.isEmpty()) {
        stays("its deployment names no method of " + holder.getClass().getName() + " that takes a "
            + proxy.getClass().getInterfaces()[0].getName() + "; name one with listenerRemoval()");
      } else if (asked.add(target)) {
        methods.forEach(method -> call(method, target, proxy));
      }
    }
  }

  private void call(Method method, Object target, Object proxy) {
    try {
      method.invoke(target, proxy);
    } catch (InvocationTargetException | IllegalAccessException e) {
      stays(method.getName() + " has thrown " + (e.getCause() == null ? e : e.getCause()).getClass().getName()
          + "; let it accept any listener, also one that the object does not have");
    }
  }

  private void stays(String why) {
    if (++remaining == (owner.listenerRemoval().isDeclared() ? 1 : WORTH_A_WARNING)) {
      log.warn("'{}' may keep a listener whose client has gone, because {}", owner.reference().name(), why);
    }
  }

  /** How many could not be given to a method, or have made it throw. */
  int remaining() {
    return remaining;
  }

  /** The instance that has them has ended. */
  void forget() {
    waiting.clear();
  }

  void stop() {
    isStopped = true;
  }
}
