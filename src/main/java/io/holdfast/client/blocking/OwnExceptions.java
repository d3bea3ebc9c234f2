package io.holdfast.client.blocking;

import static io.holdfast.client.exceptions.ExceptionClasses.namesOf;

import io.holdfast.client.exceptions.ExceptionClasses;
import io.holdfast.client.exceptions.ExceptionCopy;
import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.util.ConcurrentModificationException;
import java.util.EmptyStackException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
  private static final int MOST = ExceptionClasses.MOST; // of the warnings
  private static final List<Class<?>> OF_JDK = List.of(ArithmeticException.class, ArrayIndexOutOfBoundsException.class,
      ClassCastException.class, ConcurrentModificationException.class, DateTimeException.class,
      EmptyStackException.class, IllegalArgumentException.class, IllegalStateException.class,
      IndexOutOfBoundsException.class, NoSuchElementException.class, NullPointerException.class,
      NumberFormatException.class, SecurityException.class, StringIndexOutOfBoundsException.class,
      UnsupportedOperationException.class);

  private final ExceptionClasses classes;
  private final NamedExceptions ofClient;
  private final boolean throwsAll;
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();

  /**
   * Without {@code throwsAll}, an undeclared exception stays a {@link Failed}, which programs catch. The name
   * of the class then also replaces a null message, because those programs may use a message unchecked.
   */
  OwnExceptions(Class<?> view, boolean throwsAll, NamedExceptions ofClient) {
    classes = new ExceptionClasses(view);
    this.ofClient = ofClient;
    this.throwsAll = throwsAll;
  }

  /** Returns an exception of the nearest possible class, caused by the failure; otherwise the failure itself. */
  Throwable of(Failed failure, Method method) {
    Throwable named = ofClient.of(failure, type -> RuntimeException.class.isAssignableFrom(type)
        || Stream.of(method.getExceptionTypes()).anyMatch(each -> each.isAssignableFrom(type)));
    return named != failure ? named : declared(failure, method);
  }

  /** As {@link #of}, for a result that comes later, and so can fail with any exception. */
  Throwable ofLater(Failed failure, Method method) {
    Throwable named = ofClient.of(failure, any -> true);
    return named != failure ? named : declared(failure, method);
  }

  private Throwable declared(Failed failure, Method method) {
    List<String> names = namesOf(failure);
    List<Class<?>> allowed = allowedBy(method, failure);
    String loss = null;
    for (String name : allowed.isEmpty() ? List.<String>of() : names) {
      Class<?> named = allowed.stream().filter(each -> each.getName().equals(name)).findFirst().orElse(null);
      Class<?> type = named != null ? named : classes.find(name);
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
          log.warn("A shared object has thrown {}, and the proxy throws Failed. To catch the class itself, name it "
              + "in objects.throwing, or get the proxy from blocking().remote", name);
        }
        return failure;
      } else if (isTrue(best) || constructed != null) {
        warn(failure, type, loss);
        return (isTrue(best) ? best : constructed).causedBy(failure);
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
        && method.getReturnType().isAssignableFrom(CompletableFuture.class) && method.getReturnType() != Object.class;
  }

  /** Programs catch {@link Failed} unless a constructor can make a class that the method allows. */
  private boolean staysFailed(Failed failure, List<Class<?>> allowed) {
    return !throwsAll && allowed.stream().filter(each -> namesOf(failure).contains(each.getName()))
        .allMatch(each -> ExceptionCopy.constructed(each, failure, false) == null);
  }

  /** Whether {@link #ofLater} may read a class file, which an event loop must not. */
  boolean mayLoadClass(Failed failure, Method method) {
    List<Class<?>> allowed = allowedBy(method, failure);
    return ofClient.mayLoadClass(failure) || !allowed.isEmpty() && !classes.hasSearched(failure.type())
        && allowed.stream().noneMatch(each -> each.getName().equals(failure.type()));
  }

  /** The classes that the proxy may throw, with their subclasses. A worker does not send the names of superclasses. */
  private List<Class<?>> allowedBy(Method method, Failed failure) {
    List<String> names = namesOf(failure);
    return Stream.of(Stream.of(method.getExceptionTypes()).filter(each -> throwsAll || !each.isInstance(failure)),
        OF_JDK.stream().filter(each -> names.contains(each.getName())),
        Stream.ofNullable(throwsAll ? RuntimeException.class : null)).<Class<?>>flatMap(each -> each).toList();
  }

  private static boolean isTrue(ExceptionCopy copy) {
    return copy != null && copy.missing().isEmpty();
  }

  private void warn(Failed failure, Class<?> thrown, String loss) {
    if (loss != null && ExceptionClasses.isName(failure.type()) && warnings.size() < MOST
        && warnings.add(failure.type())) {
      log.warn("A shared object has thrown {}, but {}. The proxy throws {} with what has arrived. A true copy needs "
          + "the class on both sides, a getter of its name for each field that callers read, at most "
          + "4 KB of plain data that no annotation masks, and a toString() that works without the other fields",
          failure.type(), loss, thrown.getName());
    }
  }
}
