package io.holdfast.object.reference;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives ended listeners to the methods of a {@link ListenerRemoval}. Runs in a turn. */
final class DeclaredSweep {
  private static final Logger log = LoggerFactory.getLogger(DeclaredSweep.class);

  private final ReferenceOwner owner;
  private volatile int remaining;

  DeclaredSweep(ReferenceOwner owner) {
    this.owner = owner;
  }

  void remove(RemoteListener listener, Object instance) {
    List<Object> holders = listener.takeHolders(instance);
    listener.proxies().forEach(proxy -> remove(proxy, holders, instance));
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
    if (remaining++ == 0) {
      log.warn("'{}' may keep a listener whose client has gone, because {}", owner.reference().name(), why);
    }
  }

  /** How many could not be given to a method, or have made it throw. */
  int remaining() {
    return remaining;
  }
}
