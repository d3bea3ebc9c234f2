package io.holdfast.client;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.binding.StoredRecords;
import io.holdfast.types.LockOperations;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Supplier;

/** The handler of a typed proxy. Each is a lock holder of its own. */
final class ObjectProxy implements InvocationHandler, StoredRecords.OfProxy {
  private final CallMaker calls;
  private final TypeModel model;
  private final Reference reference;
  private final Caller holder;
  private final HoldWatch hold;
  private final CallTerms terms;
  private final StoredRecords stored;

  /**
   * @param holder whom locks belong to: a caller without a number
   * @param hold what that holder has; null for objects that nobody holds
   */
  ObjectProxy(CallMaker calls, TypeModel model, Reference reference, Caller holder, HoldWatch hold,
      CallTerms terms) {
    this.calls = calls;
    this.model = model;
    this.reference = reference;
    this.holder = holder;
    this.hold = hold;
    this.terms = terms;
    stored = StoredRecords.of(model, reference.name());
  }

  static ObjectProxy behind(Object proxy) {
    if (Proxy.isProxyClass(proxy.getClass()) && Proxy.getInvocationHandler(proxy) instanceof ObjectProxy handler) {
      return handler;
    }
    throw new IllegalArgumentException("this is not a proxy of a shared object but a " + proxy.getClass().getName()
        + "; pass what objects.queue(…) and the like return");
  }

  Object newProxy() {
    Class<?> type = model.declaration();
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  ObjectProxy with(CallTerms other) {
    return new ObjectProxy(calls, model, reference, holder, hold, other);
  }

  ObjectProxy pinned() {
    return new ObjectProxy(calls, model, reference.pinned(), holder, hold, terms);
  }

  /** Sends the recorded calls as one, with the proxy's holder, deadline and guard. */
  Future<List<Object>> batch(RecordedCalls batch) {
    Arguments recorded = Arguments.positional(batch.close());
    Supplier<Future<List<Object>>> call = () -> calls.call(reference, model.name(), "batch", recorded, holder, terms,
        Wait.none(), false, batch::convert).map(batch::complete);
    return hold == null ? call.get() : hold.call(call);
  }

  LostHolds lostHolds() {
    return calls.lostHolds();
  }

  TypeModel model() {
    return model;
  }

  StoredRecords storedRecords() {
    return stored;
  }

  @Override
  public String containerName() {
    return reference.name();
  }

  Reference reference() {
    return reference;
  }

  CallTerms terms() {
    return terms;
  }

  /** Null for objects that nobody holds. */
  HoldWatch hold() {
    return hold;
  }

  /**
   * Runs for each method that is called on the proxy: an operation becomes a call, and a default method, which leaves
   * out arguments, calls its operation.
   */
  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    OperationModel operation = model.operation(method);
    if (operation != null) {
      Future<?> answer = call(operation, arguments);
      return operation.isFluent() ? CallFutures.map(answer, result -> orProxy(result, proxy)) : CallFutures.of(answer);
    }
    if (method.isDefault()) {
      if (method.getDeclaringClass() == LockOperations.class && method.getName().equals("waitFor")
          && arguments[0] instanceof Supplier<?> predicate && hold != null && calls.withdraws()) {
        // Its chain begins with the predicate's Future, which has to notice a timeout.
        arguments[0] = (Supplier<?>) () -> hold.predicate(() -> (Future<?>) predicate.get());
      }
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    return switch (method.getName()) {
      case "equals" -> proxy == arguments[0];
      case "hashCode" -> System.identityHashCode(proxy);
      default -> model.name() + " " + (reference.found().succeeded()
          ? "'" + reference.found().result().name() + "'" : "(being found)");
    };
  }

  /** A fluent method answers with a reference to its object, for which the caller expects its proxy. */
  Object orProxy(Object result, Object proxy) {
    if (result instanceof RefValue other && !other.name().equals(reference.name())) {
      throw new Failed("TypeError", "the call has run, but it has returned another shared object; declare the result "
          + "as RefValue, and pass it to at()", List.of(other), "");
    }
    return result instanceof RefValue ? proxy : result;
  }

  private Future<Object> inPages(OperationModel operation, Throwable failure) {
    if (!(failure instanceof TooLarge)) {
      return Future.failedFuture(failure);
    }
    Reference one = reference.pinned();
    return new PagedRead(model.name(), operation.name(), page -> calls.call(one, model.name(), PagedRead.OPERATION,
        page, holder, terms, Wait.none(), false, null)).after(failure)
        .map(stored.converting(operation.resultReader()));
  }

  Future<?> call(OperationModel operation, Object[] arguments) {
    Arguments values;
    int wait = operation.waitParameter();
    if (wait >= 0 && arguments[wait] == null) {
      return Future.failedFuture(new BadArguments(model.name() + "." + operation.name() + ": '"
          + operation.parameters().get(wait).name() + "' is null; to wait for ever, pass Wait.forever()"));
    }
    try {
      values = stored.arguments(operation, arguments);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage()));
    }
    Takings takings = takingsOf(operation);
    if (takings != Takings.NOTHING && calls.canBeGivenUp(operation, arguments, terms)) {
      Supplier<Future<Takings>> lookUp = () -> reference.found().map(found -> Takings.of(found, operation));
      TakingCall.Attempts attempts = (given, itsTerms) ->
          send(operation, given, given == arguments ? values : stored.arguments(operation, given), itsTerms);
      return new TakingCall(calls, takings, lookUp, wait, arguments, holder, terms,
          takings == Takings.SIGNAL ? new ConditionWait(calls, this, holder, attempts) : attempts).begin();
    }
    return stored.call(operation, arguments, values, sent -> send(operation, arguments, sent, terms));
  }

  /** Null if that depends on the object, which has not been found yet. */
  private Takings takingsOf(OperationModel operation) {
    Takings declared = Takings.of(operation);
    RefValue found = declared == null ? reference.found().result() : null;
    return found == null ? declared : Takings.of(found, operation);
  }

  private Future<Object> send(OperationModel operation, Object[] arguments, Arguments values, CallTerms itsTerms) {
    int wait = operation.waitParameter();
    boolean releases = hold != null && operation.name().startsWith("release");
    Supplier<Future<Object>> call = () -> CallFutures.map(calls.call(reference, model.name(), operation.name(), values,
        holder, itsTerms, wait < 0 ? Wait.none() : (Wait) arguments[wait], releases,
        operation.answersWithData() ? stored.converting(operation.converter()) : null),
        stored.converting(operation.resultReader()));
    if (hold == null) {
      return arguments == null && PagedRead.mayReplace(operation.name())
          ? call.get().recover(failure -> inPages(operation, failure)) : call.get();
    }
    return switch (operation.name()) {
      case "lost" -> hold.lost((Long) arguments[0], call, calls.promise());
      case "token" -> hold.token(call);
      case "acquire", "lease" -> hold.acquire(call);
      case "release" -> hold.release(call);
      default -> hold.call(call);
    };
  }
}
