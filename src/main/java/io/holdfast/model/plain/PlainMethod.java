package io.holdfast.model.plain;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OnWorker;
import io.holdfast.model.Operation;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.invoke.MethodHandle;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A method of a plain class that can be called.
 *
 * @param overloads the parameter types by which callers name it: its own, and those of the methods that it overrides
 * @param isSaidToRead whether its deployment says that it changes nothing
 * @param takesReferences whether a parameter is a listener, or can hold a proxy
 * @param returnsReference whether its result is declared as a remote interface
 * @param isBehindProxy whether a framework has generated the class of its object
 * @param callersTypes null unless the type arguments of its class are unknown
 * @param isInternal whether only messages, reminders and continuations can call it
 */
@ApiStatus.Internal
public record PlainMethod(MethodForm form, MethodHandle handle, ResultShape shape, Set<String> overloads,
    BlockingCode blocking, boolean isInterruptible, boolean mayFillArray, boolean isSaidToRead,
    boolean takesReferences, boolean returnsReference, boolean isBehindProxy, CallersTypes callersTypes,
    boolean isInternal) {
  /** The result of a fluent method. The host replaces it with a reference to the object. */
  public static final RefValue ITSELF = new RefValue("$this", "", 0);

  /** Runs the method, and returns its result or a Future of it. Streams are read on the method's own thread. */
  public Object run(MethodHandle spread, Object target, Object[] arguments, String overload, ReferenceScope scope)
      throws Throwable {
    Value before = mayFillArray ? arraysIn(arguments) : null;
    Object result = (Object) spread.invokeExact(target, arguments);
    if (before != null && !before.equals(arraysIn(arguments))) {
      String why = form.name() + " has run, but it has filled an array, which is a copy of the caller's. The data is "
          + "in the arguments of this exception. Call a method that returns its data";
      throw new Failed("TypeError", why, List.of(why, arraysIn(arguments)), "");
    }
    int depth = shape.depth();
    if (shape.future() == null && (depth == 0 || !PendingResult.isOne(result, target))) {
      return unwrap(target, result, overload, scope);
    } else if (result == null) {
      return null;
    }
    Future<?> later = depth == 1 && result instanceof Future<?> future ? future
        : (Future<?>) PendingResult.started(result, target, shape, form.name(), itemWriter(scope), overload);
    // The host orders callbacks by the very Future that the method has returned, so most are passed on as they are.
    boolean isLazy = shape.hasLazy() || !(result instanceof Future || result instanceof CompletionStage);
    return !isLazy && shape.item() == null && !shape.takesProxy() ? later
        : later.map(awaited -> awaited instanceof Value ? awaited : unwrap(target, awaited, overload, scope));
  }

  /** Whether it changes nothing. */
  public boolean reads() {
    Operation declared = form.method().getAnnotation(Operation.class);
    return isSaidToRead || (declared != null ? declared.reads() : isKnownToRead());
  }

  /** Nobody can mark the JDK's methods, and the dashboard shows only what it knows to be a read. */
  public boolean isKnownToRead() {
    Class<?> owner = form.method().getDeclaringClass();
    return owner.getName().startsWith("java.util.")
        && (owner.getPackageName().endsWith(".atomic") ? form.name().matches("get|sum")
            : form.name().matches("size|to_array|entry_set"));
  }

  /** A guess, which may read the files of its class. */
  public boolean mayBlock() {
    return isInterruptible || blocking.blocks()
        || form.method().getDeclaringClass().isAnnotationPresent(OnWorker.class);
  }

  /** The JDK promises this for its queues and semaphores. Of any other method, nobody knows. */
  public boolean hasNoEffectIfInterrupted() {
    Class<?> owner = form.method().getDeclaringClass();
    return owner == Semaphore.class
        || BlockingQueue.class.isAssignableFrom(owner) && owner.getModule() == BlockingQueue.class.getModule();
  }

  /** Describes the field that makes the method keep its object's turn while it waits, because calls could race. */
  public Optional<String> fieldThatNeedsTurn(Object instance) {
    return blocking.isSaidToBeThreadSafe ? Optional.empty() : SafeFields.firstUnsafe(instance);
  }

  private static Value arraysIn(Object[] arguments) {
    return Value.list(Stream.of(arguments).filter(each -> each != null && each.getClass().isArray())
        .map(JavaValues::toValue).toList());
  }

  private Function<Object, Value> itemWriter(ReferenceScope scope) {
    return item -> scope.apply(() -> form.result().toValue(item));
  }

  private Object unwrap(Object target, Object result, String overload, ReferenceScope scope) {
    if (result != null && shape.item() != null) {
      return ResultShape.collect(form.name(), result, itemWriter(scope));
    } else if (result != target || isImmutable(target) || returnsReference && !shape.takesProxy()) {
      return result;
    }
    return Signatures.UNCHAINED.equals(overload) ? Value.none() : ITSELF;
  }

  /** Such an object returns itself only by chance, as the absolute value of a positive number does. */
  private static boolean isImmutable(Object target) {
    return target instanceof String || target instanceof BigInteger || target instanceof BigDecimal
        || target.getClass().getPackageName().equals("java.time");
  }
}
