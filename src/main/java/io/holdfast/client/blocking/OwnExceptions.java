package io.holdfast.client.blocking;

import io.holdfast.client.EarlierRules;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.reference.RemoteTypes;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.util.ConcurrentModificationException;
import java.util.EmptyStackException;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the exception that a local call would have thrown, for the proxies of one interface. An answer can name a
 * class of the caller, but that is initialized only if the method may throw it, and its constructors never run.
 * Thread-safe.
 */
final class OwnExceptions {
  private static final Logger log = LoggerFactory.getLogger(OwnExceptions.class);
  /** Of the names that are looked up, and of the warnings. A class loader remembers every name that it is asked for. */
  private static final int MOST = 1_000;
  private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}\\p{Nd}_$.]{1,500}");
  private static final List<Class<?>> OF_JDK = List.of(ArithmeticException.class, ArrayIndexOutOfBoundsException.class,
      ClassCastException.class, ConcurrentModificationException.class, DateTimeException.class,
      EmptyStackException.class, IllegalArgumentException.class, IllegalStateException.class,
      IndexOutOfBoundsException.class, NoSuchElementException.class, NullPointerException.class,
      NumberFormatException.class, SecurityException.class, StringIndexOutOfBoundsException.class,
      UnsupportedOperationException.class);

  private final ClassLoader loader;
  private final boolean throwsAll;
  private final Map<String, Optional<Class<?>>> found = new ConcurrentHashMap<>();
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();

  /**
   * Without {@code throwsAll}, an undeclared exception stays a {@link Failed}, which released programs catch. The name
   * of the class then also replaces a null message, because those programs may use a message unchecked.
   */
  OwnExceptions(Class<?> view, boolean throwsAll) {
    loader = RemoteTypes.isOfJdk(view) ? Thread.currentThread().getContextClassLoader() : view.getClassLoader();
    this.throwsAll = throwsAll;
  }

  /** Returns an exception of the nearest possible class, caused by the failure; otherwise the failure itself. */
  Throwable of(Failed failure, Method method) {
    List<String> names = namesOf(failure);
    List<Class<?>> allowed = allowedBy(method, failure);
    String loss = null;
    for (String name : allowed.isEmpty() ? List.<String>of() : names) {
      Class<?> named = allowed.stream().filter(each -> each.getName().equals(name)).findFirst().orElse(null);
      Class<?> type = named != null ? named : find(name);
      if (type == null) {
        loss = loss == null ? "this program lacks its class" : loss;
        continue;
      } else if (type.isInstance(failure) || HoldfastException.class.isAssignableFrom(type)
          || allowed.stream().noneMatch(each -> each.isAssignableFrom(type))
          || looksCancelled(type, allowed, method)) {
        continue;
      }
      ExceptionCopy constructed = named == null ? null : ExceptionCopy.constructed(type, failure, throwsAll);
      ExceptionCopy best = isTrue(constructed) ? constructed : ExceptionCopy.allocated(type, failure, throwsAll);
      if (loss == null && !isTrue(best)) {
        loss = "a copy lacks " + (best == null ? "its fields" : String.join(", ", best.missing()));
      }
      if (isTrue(best) && constructed == null && staysFailed(failure, allowed)) {
        if (warnings.size() < MOST && warnings.add(failure.type())) {
          log.warn("A shared object has thrown {}, and the proxy throws Failed. To catch the class itself, get the "
              + "proxy from blocking().remote, or declare that class and give it a constructor for a message", name);
        }
        return failure;
      } else if (isTrue(best) || constructed != null) {
        warn(failure, type, loss);
        return warnUnlessLoggable((isTrue(best) ? best : constructed).causedBy(failure));
      }
    }
    if (allowed.stream().anyMatch(each -> names.contains(each.getName()))) {
      warn(failure, Failed.class, loss);
    }
    return failure;
  }

  /** A future that fails with one counts as cancelled. A blocking caller can tell, since it has cancelled nothing. */
  private boolean looksCancelled(Class<?> type, List<Class<?>> allowed, Method method) {
    return !throwsAll && CancellationException.class.isAssignableFrom(type)
        && allowed.stream().noneMatch(CancellationException.class::isAssignableFrom)
        && (method.getReturnType().isAssignableFrom(CompletableFuture.class) && method.getReturnType() != Object.class
            || EarlierRules.throwsSuperclasses());
  }

  /** Released programs catch {@link Failed} unless a constructor can make a class that the method allows. */
  private boolean staysFailed(Failed failure, List<Class<?>> allowed) {
    return !throwsAll && allowed.stream().filter(each -> namesOf(failure).contains(each.getName()))
        .allMatch(each -> ExceptionCopy.constructed(each, failure, false) == null);
  }

  /** Whether {@link #of} may read a class file, which an event loop must not. */
  boolean mayLoadClass(Failed failure, Method method) {
    List<Class<?>> allowed = allowedBy(method, failure);
    return !allowed.isEmpty() && !found.containsKey(failure.type())
        && allowed.stream().noneMatch(each -> each.getName().equals(failure.type()));
  }

  private static List<String> namesOf(Failed failure) {
    return Stream.concat(Stream.of(failure.type()), failure.superclasses().stream()).toList();
  }

  /** The classes that the proxy may throw, with their subclasses. A worker does not send the names of superclasses. */
  private List<Class<?>> allowedBy(Method method, Failed failure) {
    List<String> names = namesOf(failure);
    return Stream.of(Stream.of(method.getExceptionTypes()).filter(each -> throwsAll || !each.isInstance(failure)),
        OF_JDK.stream().filter(each -> names.contains(each.getName())),
        Stream.ofNullable(throwsAll ? RuntimeException.class : null)).<Class<?>>flatMap(each -> each).toList();
  }

  /** Null if the caller has no such class. */
  private Class<?> find(String name) {
    if (!found.containsKey(name) && found.size() < MOST && CLASS_NAME.matcher(name).matches()) {
      try {
        found.put(name, Optional.of(Class.forName(name, false, loader)));
      } catch (ClassNotFoundException | LinkageError absent) {
        found.put(name, Optional.empty());
      }
    }
    return found.getOrDefault(name, Optional.empty()).orElse(null);
  }

  private static boolean isTrue(ExceptionCopy copy) {
    return copy != null && copy.missing().isEmpty();
  }

  /** Released programs catch its class, so it is thrown all the same. */
  private Throwable warnUnlessLoggable(Throwable copy) {
    String type = copy.getClass().getName();
    if (!ExceptionCopy.canBeLogged(copy) && warnings.size() < MOST && warnings.add(type)) {
      log.warn("A shared object has thrown {}, and logging its copy fails, because a transient field is null there. "
          + "Let its toString() accept that, or set HOLDFAST_PROXIES=0.7 to get the superclass instead", type);
    }
    return copy;
  }

  private void warn(Failed failure, Class<?> thrown, String loss) {
    if (loss != null && CLASS_NAME.matcher(failure.type()).matches() && warnings.size() < MOST
        && warnings.add(failure.type())) {
      log.warn("A shared object has thrown {}, but {}. The proxy throws {} with what has arrived. A true copy needs "
          + "the class on both sides, a host of version 0.8 or later, fields that are transient or hold at most "
          + "4 KB of plain data that no annotation masks, and a toString() that works without the transient ones",
          failure.type(), loss, thrown.getName());
    }
  }
}
