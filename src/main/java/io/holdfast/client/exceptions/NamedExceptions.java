package io.holdfast.client.exceptions;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exceptions that a program has named to its client. An answer can name any class of the caller, but that is
 * initialized only if it extends a named one, and only the constructors of named classes run. Thread-safe.
 */
@ApiStatus.Internal
public final class NamedExceptions {
  private static final Logger LOG = LoggerFactory.getLogger(NamedExceptions.class);

  private final Vertx vertx;
  private final Map<Class<?>, ExceptionClasses> named = new ConcurrentHashMap<>();
  private final Set<List<String>> loaded = ConcurrentHashMap.newKeySet(); // hierarchies that need no class file
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  public NamedExceptions(Vertx vertx) {
    this.vertx = vertx;
  }

  public void add(Class<? extends Exception> type) {
    if (HoldfastException.class.isAssignableFrom(type)) {
      throw new IllegalArgumentException(type.getName() + " is an error of Holdfast, which always keeps its class; "
          + "name only the exceptions that your objects throw");
    }
    named.computeIfAbsent(type, ExceptionClasses::new);
    loaded.clear();
  }

  /** Names a class of the JDK, whose subclasses this loader has. */
  public void add(Class<? extends Exception> type, ClassLoader loader) {
    named.put(type, new ExceptionClasses(loader));
    loaded.clear();
  }

  public boolean isEmpty() {
    return named.isEmpty();
  }

  /** The same answer, which fails with the object's own exception if that is named. */
  public <T> Future<T> in(Future<T> answer) {
    return named.isEmpty() ? answer : answer.recover(failure -> !(failure instanceof Failed failed)
        ? Future.failedFuture(failure) : !mayLoadClass(failed) ? Future.failedFuture(of(failed, any -> true))
        : OwnThreads.HOST.run(vertx, () -> of(failed, any -> true)).otherwise(failed).compose(Future::failedFuture));
  }

  /** Whether {@link #of} may read a class file, which an event loop must not. */
  public boolean mayLoadClass(Failed failure) {
    return mayBeNamed(failure) && !loaded.contains(ExceptionClasses.namesOf(failure));
  }

  /** A worker does not send the names of superclasses, nor does an answer that is repeated from the journal. */
  private boolean mayBeNamed(Failed failure) {
    return named.keySet().stream().map(Class::getName).anyMatch(name -> failure.superclasses().isEmpty()
        || name.equals(failure.type()) || failure.superclasses().contains(name));
  }

  /**
   * Returns an exception of the nearest named class or subclass, caused by the failure; otherwise the failure itself.
   *
   * @param canBeThrown whether the calling method can throw this class
   */
  public Throwable of(Failed failure, Predicate<Class<?>> canBeThrown) {
    if (!mayBeNamed(failure)) {
      return failure;
    }
    List<String> names = ExceptionClasses.namesOf(failure);
    try {
      return nearest(failure, names, canBeThrown);
    } finally {
      if (loaded.size() < ExceptionClasses.MOST) {
        loaded.add(names);
      }
    }
  }

  private Throwable nearest(Failed failure, List<String> names, Predicate<Class<?>> canBeThrown) {
    for (String name : names) {
      Class<?> type = find(name);
      if (type == null || type.isInstance(failure) || looksCancelled(type)) {
        continue;
      } else if (!canBeThrown.test(type)) {
        warn(name, "a blocking method cannot throw it, and throws Failed. Declare it on that method");
        return failure;
      }
      ExceptionCopy copy = copy(type, failure);
      if (copy == null) {
        warn(name, "no copy of it works without the fields that are not sent, so callers get a superclass or Failed. "
            + "Let its getMessage() and toString() use only public fields and getters with plain data");
        continue;
      } else if (!copy.missing().isEmpty()) {
        warn(name, "its copy lacks " + String.join(", ", copy.missing()) + ". Only public fields and those with a "
            + "getter of their name are sent, with up to 4 KB of plain data; mark others transient");
      }
      return copy.causedBy(failure);
    }
    return failure;
  }

  private Class<?> find(String name) {
    for (Map.Entry<Class<?>, ExceptionClasses> each : named.entrySet()) {
      Class<?> type = each.getKey().getName().equals(name) ? each.getKey() : each.getValue().find(name);
      if (type != null && each.getKey().isAssignableFrom(type) && !HoldfastException.class.isAssignableFrom(type)) {
        return type;
      }
    }
    return null;
  }

  /** A CompletableFuture that fails with one counts as cancelled, although the call has run. */
  private boolean looksCancelled(Class<?> type) {
    return CancellationException.class.isAssignableFrom(type)
        && named.keySet().stream().noneMatch(CancellationException.class::isAssignableFrom);
  }

  /** The most complete copy that can be logged; null if there is none. */
  private ExceptionCopy copy(Class<?> type, Failed failure) {
    ExceptionCopy withStatus = ExceptionCopy.loggable(SpringStatus.copy(type, failure));
    if (withStatus != null) {
      return withStatus;
    }
    ExceptionCopy constructed = named.containsKey(type) ? ExceptionCopy.constructed(type, failure, true) : null;
    if (constructed != null && constructed.missing().isEmpty()) {
      return constructed;
    }
    ExceptionCopy allocated = ExceptionCopy.allocated(type, failure, true);
    return allocated == null || constructed != null && constructed.missing().size() <= allocated.missing().size()
        ? constructed : allocated;
  }

  private void warn(String type, String problem) {
    if (warned.size() < ExceptionClasses.MOST && warned.add(type)) {
      LOG.warn("A shared object has thrown {}, but {}", type, problem);
    }
  }
}
