package io.holdfast.client.blocking;

import io.holdfast.client.BlockingClient;
import io.holdfast.client.future.CallFutures;
import io.holdfast.client.future.ViewStage;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.plain.BlockingCode;
import io.holdfast.model.plain.LazyAnswer;
import io.holdfast.model.plain.LazyResult;
import io.holdfast.model.reference.RmiErrors;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Implements an interface of a plain class by calling its shared object, and waiting for the answer.
 *
 * @param isRemote whether its methods throw the {@code RemoteException} that they declare
 */
record InterfaceView(TypeModel model, String name, BlockingClient.Operations operations, boolean isRemote,
    OwnExceptions exceptions) implements BlockingClient.Wrapper {
  /** These only read a collection, but take a function or an array of the caller. So they run on a copy. */
  private static final Set<String> ON_COPY = Set.of("forEach", "spliterator", "toArray", "listIterator");

  @Override
  public Object proxyWith(BlockingClient.Operations other) {
    return new InterfaceView(model, name, other, isRemote, exceptions).proxyOf(model.declaration());
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getDeclaringClass() == Object.class) {
      return switch (method.getName()) {
        case "equals" -> proxy == arguments[0] || operations.meansSameAs(arguments[0]);
        case "hashCode" -> operations.hashOfName();
        default -> model.name() + " '" + name + "'";
      };
    }
    boolean isOfJdk = method.getDeclaringClass().getName().startsWith("java.");
    if (isOfJdk && proxy instanceof Iterable<?> items && ON_COPY.contains(method.getName())) {
      return onCopy(items, method, arguments);
    }
    OperationModel operation = model.operation(method);
    if (operation != null) {
      Object result = call(proxy, operation, arguments);
      return isOfJdk && result != proxy ? readOnly(result, method.getReturnType()) : result;
    } else if (isOfJdk && method.isDefault() && method.getName().equals("forEach") || method.isBridge()) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    } else if (method.getDeclaringClass() == ConcurrentMap.class && method.isDefault()) {
      return CompareAndSetLoop.run(this, proxy, method, arguments);
    }
    throw new NoSuchOperation(model.name() + "." + model.methods().explain(Names.snakeCase(method.getName())));
  }

  private Object call(Object proxy, OperationModel operation, Object[] arguments) throws Throwable {
    Method method = operation.method();
    if (method.getReturnType() == Future.class || method.getReturnType() == CompletionStage.class
        || method.getReturnType() == CompletableFuture.class) {
      Future<?> answer = operations.call(proxy, operation, arguments, null);
      CompletableFuture<?> stage = stageOf(answer, method);
      return method.getReturnType() == Future.class ? CallFutures.handedOut(answer, onCallersContext(stage)) : stage;
    } else if (LazyResult.of(method.getReturnType()) != null && !method.getReturnType().isInstance(proxy)
        && !operation.wantsCopy()) {
      return LazyAnswer.of(method.getReturnType())
          .calling(() -> onCallersContext(stageOf(operations.call(proxy, operation, arguments, null), method)));
    }
    Answer.requireBlockingThread();
    Answer<?> answer = BlockingCode.isInterruptible(method) ? interruptibly(proxy, operation, arguments)
        : Answer.to(() -> operations.call(proxy, operation, arguments, null));
    try {
      return answer.result();
    } catch (Failed failed) {
      throw exceptions.of(failed, method);
    } catch (HoldfastException failure) {
      throw isRemote ? RmiErrors.of(failure, method) : failure;
    }
  }

  private CompletableFuture<?> stageOf(Future<?> answer, Method method) {
    ViewStage<Object> stage = new ViewStage<>(answer);
    answer.onComplete(result -> stage.settle(result, null), failure -> {
      if (failure instanceof Failed failed) {
        Executor thread = exceptions.mayLoadClass(failed, method) ? OwnThreads.HOST.executor() : Runnable::run;
        CompletableFuture.supplyAsync(() -> exceptions.ofLater(failed, method), thread)
            .exceptionally(noCopy -> failed).thenAccept(thrown -> stage.settle(null, thrown));
      } else {
        stage.settle(null, failure);
      }
    });
    return stage;
  }

  private static Future<?> onCallersContext(CompletionStage<?> stage) {
    Context caller = Vertx.currentContext();
    return caller == null ? Future.fromCompletionStage(stage) : Future.fromCompletionStage(stage, caller);
  }

  /** An interrupt ends the method's wait. If the method returns anyway, its result counts, so no item is lost. */
  private Answer<?> interruptibly(Object proxy, OperationModel operation, Object[] arguments)
      throws InterruptedException {
    Answer.requireUninterrupted();
    Promise<Void> cancel = Promise.promise();
    Answer<?> answer = new Answer<>(operations.call(proxy, operation, arguments, cancel.future()));
    try {
      answer.arrivesAfter(Wait.forever());
    } catch (InterruptedException interrupt) {
      cancel.complete();
      Throwable failure = answer.failure();
      if (failure instanceof Cancelled
          || failure instanceof Failed failed && failed.type().equals(InterruptedException.class.getName())) {
        throw interrupt;
      }
      Thread.currentThread().interrupt();
    }
    return answer;
  }

  private static Object onCopy(Iterable<?> items, Method method, Object[] arguments) throws Throwable {
    List<Object> copy = new ArrayList<>();
    items.iterator().forEachRemaining(copy::add);
    try {
      return List.class.getMethod(method.getName(), method.getParameterTypes())
          .invoke(Collections.unmodifiableList(copy), arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** The JDK's {@code keySet} and {@code subList} promise views. A change of a copy must fail, and not vanish. */
  private static Object readOnly(Object result, Class<?> declared) {
    Object view = result instanceof NavigableMap<?, ?> map ? Collections.unmodifiableNavigableMap(map)
        : result instanceof NavigableSet<?> set ? Collections.unmodifiableNavigableSet(set)
        : result instanceof Set<?> set ? Collections.unmodifiableSet(withFixedEntries(set))
        : result instanceof List<?> list ? Collections.unmodifiableList(list) : result;
    return declared != Object.class && declared.isInstance(view) ? view : result;
  }

  private static Set<Object> withFixedEntries(Set<?> members) {
    return members.stream()
        .map(each -> each instanceof Map.Entry<?, ?> entry ? new AbstractMap.SimpleImmutableEntry<>(entry) : each)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
