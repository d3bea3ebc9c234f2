package io.holdfast.client;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.CallTerms;
import io.holdfast.client.call.HoldWatch;
import io.holdfast.client.call.LostHolds;
import io.holdfast.client.call.PassedReferences;
import io.holdfast.client.call.Reentry;
import io.holdfast.client.call.Reference;
import io.holdfast.client.call.TakingCall;
import io.holdfast.client.call.Takings;
import io.holdfast.client.future.CallFutures;
import io.holdfast.client.listener.ListenerFeeds;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.HostOperations;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.plain.ResultShape;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.types.LockOperations;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handler of a typed proxy. Each is a lock holder of its own. */
final class ObjectProxy implements ReferenceHandler, StoredRecords.OfProxy {
  private static final Logger log = LoggerFactory.getLogger(ObjectProxy.class);

  private final CallMaker calls;
  private final ListenerFeeds listeners;
  private final ReceivedReferences received;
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
  ObjectProxy(CallMaker calls, ListenerFeeds listeners, ReceivedReferences received, TypeModel model,
      Reference reference, Caller holder, HoldWatch hold, CallTerms terms) {
    this.received = received;
    this.calls = calls;
    this.listeners = listeners;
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

  /** As {@link #behind}, but also for a blocking proxy of a plain class. */
  static ObjectProxy behindAny(Object proxy) {
    return ReferenceHandler.behind(proxy) instanceof BlockingClient.Wrapper blocks ? blocks.operations().handler()
        : behind(proxy);
  }

  @SuppressWarnings("unchecked") // the caller knows the interface, from the model or from another proxy
  <T> T newProxy() {
    return (T) proxyOf(model.declaration());
  }

  ObjectProxy with(CallTerms other) {
    return new ObjectProxy(calls, listeners, received, model, reference, holder, hold, other);
  }

  ObjectProxy pinned() {
    return new ObjectProxy(calls, listeners, received, model, reference.pinned(), holder, hold, terms);
  }

  /** Sends the recorded calls as one, with the proxy's holder, deadline, guard and idempotency key. */
  Future<List<Object>> batch(RecordedCalls batch) {
    Arguments recorded = Arguments.positional(batch.close());
    Supplier<Future<List<Object>>> call = () -> calls.call(reference, model.name(), "batch", recorded, batch.passed,
        holder, terms, Wait.none(), false, batch::convert).map(batch::complete);
    if (hold == null) {
      return call.get();
    }
    hold.reentry.forget();
    return hold.call(call);
  }

  LostHolds lostHolds() {
    return calls.lostHolds;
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
      Future<?> answer = call(proxy, operation, arguments);
      if (method.getReturnType() == void.class) {
        answer.onFailure(failure -> log.warn("{}.{} has failed, and nobody waits for its answer: {}", model.name(),
            operation.name(), failure.toString()));
        return null;
      }
      Future<?> given = operation.isFluent() ? CallFutures.map(answer, result -> orProxy(result, proxy, operation))
          : CallFutures.of(answer);
      return withNamedExceptions(given);
    }
    if (method.isDefault()) {
      if (method.getDeclaringClass() == LockOperations.class && method.getName().equals("waitFor")
          && arguments[0] instanceof Supplier<?> predicate && hold != null && calls.withdraws()) {
        // Its chain begins with the predicate's Future, which has to notice a timeout.
        arguments[0] = (Supplier<?>) () -> hold.predicate(() -> (Future<?>) predicate.get());
      }
      if (DictWatch.isListen(method)) {
        return DictWatch.begin(calls, this, arguments[0]);
      }
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    return switch (method.getName()) {
      case "equals" -> proxy == arguments[0] || meansSameAs(arguments[0]);
      case "hashCode" -> isValue() ? hashOfName() : System.identityHashCode(proxy);
      default -> model.name() + " " + (reference.found().succeeded()
          ? "'" + reference.found().result().name() + "'" : "(being found)");
    };
  }

  /** Built-in types run no code of the user, and the client's own code expects their failures as they are. */
  <T> Future<T> withNamedExceptions(Future<T> answer) {
    return calls.exceptions.isEmpty() || TypeModel.isBuiltIn(model.declaration())
        || model.declaration() == HostOperations.class ? answer : calls.exceptions.in(answer);
  }

  // ---------------------------------------------------------------- as a reference

  /** Whether it equals other proxies of its object. One that can hold a lock is a holder of its own. */
  private boolean isValue() {
    return hold == null && (!TypeModel.isBuiltIn(model.declaration()) || reference.receivedAs() != null);
  }

  boolean meansSameAs(Object proxy) {
    ReferenceHandler handler = ReferenceHandler.behind(proxy);
    if (!((handler instanceof BlockingClient.Wrapper its ? its.operations().handler() : handler)
        instanceof ObjectProxy other) || !isValue() || !other.isValue()
        || !Objects.equals(terms.key(), other.terms.key())) {
      return false;
    }
    RefValue mine = reference.found().result();
    RefValue theirs = other.reference.found().result();
    if (mine != null && theirs != null && mine.incarnation() != CallTarget.ANY
        && Reference.target(mine).equals(Reference.target(theirs))) {
      return true;
    }
    return (meansName() || other.meansName()) && reference.name().equals(other.reference.name())
        && calls.namespace().equals(other.calls.namespace());
  }

  private boolean meansName() {
    return reference.isByName() || reference.found().succeeded()
        && reference.found().result().incarnation() == CallTarget.ANY;
  }

  /** The proxy that makes an anonymous object learns its name only later. */
  int hashOfName() {
    return Objects.hashCode(terms.key())
        + (Names.isAnonymous(reference.name()) && ReferenceNames.childIn(reference.name()) == null ? 0
            : reference.name().hashCode());
  }

  @Override
  public RefValue knownReference() {
    RefValue found = reference.found().result();
    if (found == null && reference.name().isEmpty()) {
      throw new IllegalArgumentException("this anonymous object has not been made yet; await objects.reference(proxy) "
          + "before you pass it on");
    }
    return found != null && !reference.isByName() ? found
        : new RefValue(reference.name(), found == null ? model.name() : found.type(), CallTarget.ANY);
  }

  @Override
  public Future<RefValue> presentReference() {
    return reference.present();
  }

  @Override
  public JavaType storedType() {
    Class<?> type = model.declaration();
    if (!calls.isLocal() || reference.receivedAs() != null) {
      return calls.isLocal() ? reference.receivedAs() : null;
    }
    return terms == CallTerms.NONE && isValue() && !reference.name().isEmpty() && RemoteTypes.isRemote(type)
        && type.getTypeParameters().length == 0 ? TypeFactory.defaultInstance().constructType(type) : null;
  }

  // ---------------------------------------------------------------- calls

  /** A method that returns the proxy's own interface answers with a reference, to its object or to another. */
  Object orProxy(Object result, Object proxy, OperationModel operation) {
    if (result instanceof RefValue other && !other.name().equals(reference.name())) {
      return received.resolve(other, ResultShape.of(model.declaration(),
          operation.resolve(operation.method().getGenericReturnType())).awaited());
    }
    return result instanceof RefValue ? proxy : result;
  }

  private Future<Object> inPages(OperationModel operation, Throwable failure) {
    if (!(failure instanceof TooLarge)) {
      return Future.failedFuture(failure);
    }
    Reference one = reference.pinned();
    return new PagedRead(model.name(), operation.name(), (asked, arguments) -> calls.call(one, model.name(), asked,
        arguments, holder, terms, Wait.none(), false, null)).after(failure)
        .map(stored.converting(operation.resultReader()));
  }

  /** A blocking caller's listener may block, too, so it never runs on an event loop. */
  private PassedReferences.Passing pass(Object proxy, Object listener, JavaType type) {
    ContextInternal context = calls.callersContext();
    return listeners.pass(reference.name(), listener, type, context == null
        || context.isEventLoopContext() && !context.inThread() ? null : context.unwrap(), received.forEventsOf(proxy));
  }

  Future<?> call(Object proxy, OperationModel operation, Object[] arguments) {
    return hold != null && Reentry.appliesTo(model.name())
        ? hold.reentry.call(reference.name(), operation.name(), () -> make(proxy, operation, arguments))
        : make(proxy, operation, arguments);
  }

  private Future<?> make(Object proxy, OperationModel operation, Object[] arguments) {
    Arguments values;
    int wait = operation.waitParameter();
    if (wait >= 0 && arguments[wait] == null) {
      return Future.failedFuture(new BadArguments(model.name() + "." + operation.name() + ": '"
          + operation.parameters().get(wait).name() + "' is null; to wait for ever, pass Wait.forever()"));
    }
    PassedReferences passed = !PassedReferences.mayBeIn(arguments) ? null
        : new PassedReferences((listener, type) -> pass(proxy, listener, type));
    try {
      values = passed == null ? stored.arguments(operation, arguments)
          : passed.apply(() -> stored.arguments(operation, arguments));
    } catch (IllegalArgumentException e) {
      if (passed != null) {
        passed.settle();
      }
      return Future.failedFuture(new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage()));
    }
    Takings takings = takingsOf(operation);
    if (takings != Takings.NOTHING && calls.canBeGivenUp(operation, arguments, terms)) {
      Supplier<Future<Takings>> lookUp = () -> reference.found().map(found -> Takings.of(found, operation));
      TakingCall.Attempts attempts = (given, itsTerms) ->
          send(operation, given, given == arguments ? values : stored.arguments(operation, given), passed, itsTerms);
      return new TakingCall(calls, takings, lookUp, wait, arguments, holder, terms,
          takings == Takings.SIGNAL ? new ConditionWait(calls, this, holder, attempts) : attempts).begin();
    }
    Future<?> answer =
        stored.call(operation, arguments, values, sent -> send(operation, arguments, sent, passed, terms));
    // A try-with-resources ends only the caller's use of an object that does not share its close().
    return proxy instanceof AutoCloseable && PlainClass.isClose(operation.method())
        ? answer.recover(why -> why instanceof NoSuchOperation ? Future.succeededFuture() : Future.failedFuture(why))
        : answer;
  }

  /** Null if that depends on the object, which has not been found yet. */
  private Takings takingsOf(OperationModel operation) {
    Takings declared = Takings.of(operation);
    RefValue found = declared == null ? reference.found().result() : null;
    return found == null ? declared : Takings.of(found, operation);
  }

  private Future<Object> send(OperationModel operation, Object[] arguments, Arguments values, PassedReferences passed,
      CallTerms itsTerms) {
    int wait = operation.waitParameter();
    boolean releases = hold != null && operation.name().startsWith("release");
    Supplier<Future<Object>> call = () -> CallFutures.map(calls.call(reference, model.name(), operation.name(), values,
        passed, holder, itsTerms, wait < 0 ? Wait.none() : (Wait) arguments[wait], releases,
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
