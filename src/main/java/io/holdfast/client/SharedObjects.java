package io.holdfast.client;

import io.holdfast.client.blocking.BlockingViews;
import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.CallMemory;
import io.holdfast.client.call.CallRequest;
import io.holdfast.client.call.CallTerms;
import io.holdfast.client.call.CancelSignal;
import io.holdfast.client.call.HeldCalls;
import io.holdfast.client.call.HoldWatch;
import io.holdfast.client.call.PassedReferences;
import io.holdfast.client.call.Reference;
import io.holdfast.client.call.TakingCall;
import io.holdfast.client.call.Takings;
import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.client.future.CallFutures;
import io.holdfast.client.listener.ListenerFeeds;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Guard;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Origin;
import io.holdfast.model.SharedType;
import io.holdfast.model.TypeModel;
import io.holdfast.model.Wait;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.TraceContext;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.RemovedSettings;
import io.holdfast.system.StopSteps;
import io.holdfast.types.HoldOperations;
import io.holdfast.types.ProxiesWithOptions;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.TypeOptions;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.holdfast.wire.Replacements;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus;

/**
 * A client: it finds or makes shared objects and gives you typed proxies for them. Begin here.
 *
 * <pre>{@code
 * SharedObjects.connect(vertx).onSuccess(objects -> {
 *   SharedQueue<Job> jobs = objects.queue("jobs", Job.class);
 *   jobs.put(new Job(7), Wait.forever())
 *       .compose(done -> jobs.get(Wait.ofMillis(500)))
 *       .onSuccess(job -> …);
 * });
 * }</pre>
 *
 * <p>{@link #connect(Vertx)} uses the objects of this JVM or its cluster, {@link #connect(Vertx, String, String)} those
 * of another JVM. The methods {@code queue}, {@code dict}, {@code lock} and so on return a proxy at once; its first
 * calls wait until the object is found or made.
 *
 * <p><b>Names.</b> A proxy that was asked for by name means the name: when its object is gone, the next call makes it
 * again, or finds the next one. The log warns of that once, unless this client has asked for the end. A proxy for a
 * reference means one object; so does one that was {@link #pinned}.
 *
 * <p><b>Threads.</b> A client and its proxies may be used from any thread. A method called on a Vert.x context
 * completes its Future on that context. Called from another thread, it completes the Future on an event loop, which
 * must not block.
 *
 * <p><b>Order.</b> Calls made on one proxy from one thread reach the object in the order in which they were made.
 *
 * <p><b>Deadlines.</b> A call fails with {@code Timeout}, and has no effect, if it has not run within {@value
 * #DEFAULT_TIMEOUT_MS} ms. If it may wait, the time starts after its own wait; a call that waits for ever has no
 * deadline. {@link #within} sets another deadline, {@link #cancelledBy} cancels calls.
 *
 * <p><b>Errors.</b> A Future fails with a {@link HoldfastException}. {@code Unavailable} means that the call did not
 * run and may be tried again; {@code Unknown} means that it may have run. An object's own exception arrives as {@code
 * Failed}, unless you name it in {@link #throwing}.
 *
 * <p><b>Sessions.</b> A client is one session. {@link #close} releases all locks and permits that its proxies hold.
 * Each proxy is a holder of its own: two proxies of one lock exclude each other. Threads that share a proxy
 * are one holder: a reentrant lock lets all of them in.
 *
 * <p><b>Giving up.</b> To limit a {@code get} of a queue or an {@code acquire}, pass a {@code Wait}. The client also
 * withdraws such a call after a {@code timeout} of its own Future, but does not see the timeouts of Kotlin or RxJava:
 * the call then still takes its item or lock. For locks that belong to a thread, use {@link #blocking}.
 */
public final class SharedObjects implements ProxiesWithOptions {
  /** The default deadline of a call in milliseconds, counted from the end of its own wait. */
  public static final long DEFAULT_TIMEOUT_MS = 30_000;

  private static final TypeModel HOST_MODEL = TypeModel.of(HostOperations.class);

  private final Vertx vertx;
  private final CallPath path;
  private final CallMaker calls;
  private final AtomicLong holders;
  private final CallTerms terms; // of new proxies
  private final AtomicReference<BlockingViews> blocking = new AtomicReference<>();
  private final Map<List<?>, TypeModel> models = new ConcurrentHashMap<>();
  private final Caller unnamed; // the holder of calls without a proxy
  private final Reference hostReference = referenceTo(new RefValue("", "host", 0));
  private final HostOperations host;
  private final StateClient states;
  private final HostOperations finder; // its Futures need no context, whose thread may be waiting for them
  private final NameFinder names;
  private final ReceivedReferences received;
  private final ListenerFeeds listeners;
  private final HeldCalls heldByName = new HeldCalls();

  private SharedObjects(Vertx vertx, CallPath path, CallMaker calls, AtomicLong holders, CallTerms terms,
      SharedObjects withFutures) {
    this.vertx = vertx;
    this.path = path;
    this.calls = calls;
    this.holders = holders;
    this.terms = terms;
    listeners = withFutures == null ? new ListenerFeeds(calls) : withFutures.listeners;
    received = new ReceivedReferences(withFutures == null ? this : withFutures, withFutures != null, null);
    unnamed = new Caller(path.session(), "calls", Call.NOT_REPEATED, 0);
    host = (HostOperations) proxy(HOST_MODEL, hostReference);
    finder = ObjectProxy.behind(host).with(CallTerms.OFF_CONTEXT).newProxy();
    names = new NameFinder(finder::find);
    states = new StateClient(vertx, calls, host);
  }

  /**
   * Connects to the objects of this JVM or, when the Vert.x instance is clustered, of its cluster.
   *
   * <p>Uses the {@link Host} of the Vert.x instance. If there is none, and no cluster, this starts a private one, whose
   * objects only this JVM can use. To use the objects of another JVM without a cluster, call {@link #connect(Vertx,
   * String, String)}.
   *
   * <p>Beside voters on a clustered Vert.x, this node needs no host and no settings: it finds them on the event bus,
   * and connects to their leader. In a cluster without voters, it starts a host that owns no objects.
   *
   * <p>In a cluster, this node or another may start its host later. Calls wait for the first host, and their deadlines
   * begin when it has started. The log says so after three seconds.
   */
  public static Future<SharedObjects> connect(Vertx vertx) {
    return unlessRefused(() -> CallFutures.of(LocalPath.connect(vertx)).map(path -> over(vertx, path)));
  }

  /**
   * Connects to the host of another JVM.
   *
   * <pre>{@code
   * Path key = Path.of("data/authkey"); // 'holdfast serve' writes this file
   * SharedObjects.connect(vertx, "localhost:7870", key).onSuccess(objects -> …);
   * }</pre>
   *
   * <p>When the connection breaks, the client connects again and repeats what was unanswered; each call runs at most
   * once. A call fails with {@code Unknown} if it was sent and the connection stayed broken for 30 s. If this client
   * has acquired or leased something, that time is the lease of the session, 10 s.
   *
   * @param address {@code "host:port"} of the host's bridge; the port may be left out if it is 7870. Separate several
   *     hosts of a cluster by commas: when one is lost, the client goes on at the next
   * @param key the host's shared key
   * @return fails with {@code Unavailable} when no host answers there, and with {@code Denied} when the key is wrong
   */
  public static Future<SharedObjects> connect(Vertx vertx, String address, String key) {
    BridgeAddress parsed;
    try {
      parsed = BridgeAddress.of(address, key);
    } catch (IllegalArgumentException e) {
      return CallFutures.of(Future.failedFuture(new BadArguments(e.getMessage())));
    }
    return connect(vertx, parsed);
  }

  /**
   * Connects to the host of another JVM as {@link #connect(Vertx, String, String)} does.
   *
   * @param keyFile the file with the host's shared key: {@code holdfast serve} writes it to {@code data/authkey}
   */
  public static Future<SharedObjects> connect(Vertx vertx, String address, Path keyFile) {
    return CallFutures.of(OwnThreads.HOST.run(vertx, () -> BridgeAddress.of(address, keyFile)))
        .recover(e -> Future.failedFuture(new BadArguments(e.getMessage())))
        .compose(parsed -> connect(vertx, parsed));
  }

  /** Connects to the host of another JVM as {@link #connect(Vertx, String, String)} does, with TLS or as a user. */
  public static Future<SharedObjects> connect(Vertx vertx, BridgeAddress address) {
    return connect(vertx, address, Duration.ZERO);
  }

  /**
   * As {@link #connect(Vertx, BridgeAddress)}, but waits for a host that does not listen yet. A wrong key or a TLS
   * failure ends the wait.
   *
   * @param waitForHost how long to try the addresses again; an attempt that has begun may take longer
   */
  public static Future<SharedObjects> connect(Vertx vertx, BridgeAddress address, Duration waitForHost) {
    if (waitForHost.isNegative()) {
      return CallFutures.of(Future.failedFuture(new BadArguments("'waitForHost' is " + waitForHost
          + "; pass a positive time, or Duration.ZERO to try each address once")));
    }
    return unlessRefused(() -> CallFutures.map(BridgePath.connect(vertx, address, millis(waitForHost), false),
        path -> over(vertx, path)));
  }

  /**
   * As {@link #connect(Vertx, BridgeAddress)}, but the client runs on the event loop of the calling verticle. That
   * verticle's calls then never change the thread, also with TLS or a native transport. While it blocks its loop, the
   * client makes no call for any thread, and may lose its session.
   */
  public static Future<SharedObjects> connectOnThisLoop(Vertx vertx, BridgeAddress address) {
    return unlessRefused(() -> CallFutures.map(BridgePath.connect(vertx, address, 0, true), path -> over(vertx, path)));
  }

  private static Future<SharedObjects> unlessRefused(Supplier<Future<SharedObjects>> connect) {
    return RemovedSettings.refusalOfSwitches(System.getenv()).or(CallFutures::refusal)
        .map(refusal -> CallFutures.of(Future.<SharedObjects>failedFuture(new BadArguments(refusal))))
        .orElseGet(connect);
  }

  /** A client of a host that will start on this Vert.x instance. Its calls and their deadlines wait for that. */
  @ApiStatus.Internal
  public static SharedObjects beforeHost(Vertx vertx, Future<Host> serving) {
    return over(vertx, EarlyPath.to(serving));
  }

  /** A client on a connection that was opened with {@link BridgePath#connect}, or on any other path. */
  @ApiStatus.Internal
  public static SharedObjects over(Vertx vertx, CallPath path) {
    return new SharedObjects(vertx, path, new CallMaker(vertx, path), new AtomicLong(), CallTerms.NONE, null);
  }

  /**
   * Returns locks, queues and maps with the interfaces of {@code java.util.concurrent}, for threads that may block.
   * They use this client's session.
   */
  public BlockingViews blocking() {
    return blocking.updateAndGet(made -> made != null ? made : new BlockingViews(
        new BlockingClient(new SharedObjects(vertx, path, calls, holders, CallTerms.OFF_CONTEXT, this))));
  }

  // ---------------------------------------------------------------- proxies

  @Override
  public <T> T object(Class<T> declaration, String name, DictValue options, Type... valueTypes) {
    return create(declaration, Optional.of(given(name)), options, valueTypes);
  }

  /**
   * Returns proxies whose objects end when nobody has used them for this time, such as one for each visitor: {@code
   * objects.withIdleTtl(ttl).dict("cart-" + visitor)}. The next call makes the object again. An object that exists
   * keeps the time that it has.
   */
  public ProxiesWithOptions withIdleTtl(Duration ttl) {
    DictValue idle = DictValue.of("ttl_ms", millis(ttl), "ttl_idle", true);
    return new ProxiesWithOptions() {
      @Override
      public <T> T object(Class<T> declaration, String name, DictValue options, Type... valueTypes) {
        Map<Value, Value> all = new LinkedHashMap<>(options.entries());
        all.putAll(idle.entries());
        return SharedObjects.this.object(declaration, name, new DictValue(all), valueTypes);
      }
    };
  }

  /**
   * Makes a new object without a name. It lives in the memory of one host until it is dropped, or until nobody has
   * called it for the host's idle limit, one hour by default.
   */
  public <T> T anonymous(Class<T> declaration, DictValue options, Type... valueTypes) {
    return create(declaration, Optional.empty(), options, valueTypes);
  }

  private <T> T create(Class<T> declaration, Optional<String> name, DictValue options, Type... valueTypes) {
    SharedType declared = declaration.getAnnotation(SharedType.class);
    if (declared == null) {
      throw new IllegalArgumentException(declaration.getName()
          + " is not marked @SharedType, so no object can be made from it; to use an object that exists, call "
          + "existing()");
    }
    Supplier<Future<HostOperations.Created>> create = () -> finder.create(declared.value(), name, options);
    Supplier<Future<RefValue>> search = () -> create.get().map(SharedObjects::reference);
    boolean expires = Replacements.expiresWith(options);
    if (expires) {
      name.ifPresent(calls.replacements::expires); // for the other proxies of the name
    }
    return declaration.cast(proxy(model(declaration, valueTypes), name.isEmpty() ? Reference.toOneObject("", search)
        : Reference.byName(name.get(), expires ? search : new NameSearch(calls.replacements, create))));
  }

  /**
   * A typed proxy for an object that exists already. Use it for plain classes: {@code view} is an interface of your own
   * whose methods have the names of the operations and return Futures. A {@code void} method sends its call without
   * waiting, and logs a failure.
   *
   * <p>Calls fail with {@code NoSuchObject} as long as no object has that name.
   */
  public <T> T existing(Class<T> view, String name, Type... valueTypes) {
    return view.cast(proxy(model(view, valueTypes), named(name)));
  }

  /**
   * A typed proxy for the actor with this key. Its first call makes the actor.
   *
   * @param declaration the interface of the actor, which is marked {@link SharedType}
   * @param key any text; with the type it may have 255 characters
   * @throws BadArguments if the key is too long
   */
  public <T> T actor(Class<T> declaration, String key) {
    String name = ActorNames.of(declaration, key);
    return at(declaration, new RefValue(name, ActorNames.type(name), CallTarget.ANY));
  }

  private static String given(String name) {
    return Objects.requireNonNull(name, "'name' is null; for an object without a name, call anonymous()");
  }

  Reference named(String name) {
    given(name);
    return Reference.byName(name, new NameSearch(calls.replacements, () -> names.find(name)));
  }

  /** A typed proxy for the object that a reference means, and never for another one of the same name. */
  public <T> T at(Class<T> view, RefValue reference, Type... valueTypes) {
    return view.cast(proxy(model(view, valueTypes), referenceTo(reference)));
  }

  private static Reference referenceTo(RefValue object) {
    return Reference.toOneObject(object.name(), () -> Future.succeededFuture(object));
  }

  /**
   * Returns a proxy for the same holder that means the present object alone. When that object is gone, calls fail with
   * {@code ObjectGone}; those of other proxies that were asked for by name go on at the next object of the name.
   */
  public <T> T pinned(T proxy) {
    return ObjectProxy.behind(proxy).pinned().newProxy();
  }

  ReceivedReferences received() {
    return received;
  }

  TypeModel model(Class<?> view, Type... valueTypes) {
    return models.computeIfAbsent(List.of(view, List.of(valueTypes)),
        key -> TypeModel.ofProxy(view, received, valueTypes));
  }

  Object proxy(TypeModel model, Reference reference) {
    return handler(model, reference).newProxy();
  }

  ObjectProxy handler(TypeModel model, Reference reference) {
    Caller holder = new Caller(path.session(), "proxy-" + holders.incrementAndGet(), Call.NOT_REPEATED, 0);
    boolean canBeHeld = HoldOperations.class.isAssignableFrom(model.declaration());
    HoldWatch hold = canBeHeld ? new HoldWatch(calls.lostHolds) : null;
    return new ObjectProxy(calls, listeners, received, model, reference, holder, hold, terms);
  }

  static RefValue reference(HostOperations.Created created) {
    return new RefValue(created.name(), created.type(), created.incarnation());
  }

  /**
   * Returns a proxy for the same object and holder whose calls have another deadline, counted from when each is made. A
   * call that has not run by then fails with {@code Timeout} and has no effect.
   */
  public <T> T within(T proxy, Duration timeout) {
    ObjectProxy handler = ObjectProxy.behind(proxy);
    return handler.with(handler.terms().withTimeout(millis(timeout))).newProxy();
  }

  /**
   * Returns a proxy for the same actor, key or durable object whose call has an idempotency key. The object runs the
   * first call with this key. A repeat gets the first answer, also in another process or after a failover, for 24 hours
   * by default. Another operation or other arguments with the same key fail with {@code BadArguments}. A built-in
   * object takes a key only for a {@link #batch}.
   *
   * @param key 1 to 255 characters, such as the id of the event that causes the call
   * @throws BadArguments if the key is empty or too long
   */
  @SuppressWarnings("unchecked") // the new proxy implements the same interface
  public <T> T idempotent(T actor, String key) {
    ObjectProxy handler = ObjectProxy.behindAny(actor);
    ObjectProxy keyed = handler.with(handler.terms().withKey(new IdempotencyKey(key)));
    return ReferenceHandler.behind(actor) instanceof BlockingClient.Wrapper blocks
        ? (T) blocks.proxyWith(new BlockingClient.Operations(keyed)) : keyed.newProxy();
  }

  /**
   * Returns a proxy for the same object and holder whose waiting calls are cancelled when {@code signal} completes:
   * they fail with {@code Cancelled} and have no effect.
   */
  public <T> T cancelledBy(T proxy, Future<?> signal) {
    ObjectProxy handler = ObjectProxy.behind(proxy);
    return handler.with(handler.terms().withCancel(CancelSignal.of(signal))).newProxy();
  }

  /**
   * Returns a proxy for the same object and holder whose calls are fenced by a lock: once a later holder of the lock
   * has called the object in the same way, they fail with {@code StaleToken} and have no effect. The lock and the
   * object may live on different hosts.
   *
   * @param lock the name of the lock
   * @param token the token that acquiring the lock gave
   */
  public <T> T guarded(T proxy, String lock, long token) {
    return guarded(proxy, new Guard(lock, token), null);
  }

  private static <T> T guarded(T proxy, Guard guard, HoldWatch hold) {
    ObjectProxy handler = ObjectProxy.behind(proxy);
    return handler.with(handler.terms().withGuard(guard, hold)).newProxy();
  }

  /**
   * As {@link #guarded(Object, String, long)}, with the proxy that acquired the lock instead of its name. Calls also
   * fail with {@code NotOwner}, and are not sent, once this client knows that the lock was lost.
   *
   * @throws IllegalStateException if the lock has not been found yet, and so cannot have given the token
   */
  public <T> T guarded(T proxy, Object lock, long token) {
    ObjectProxy holder = ObjectProxy.behind(lock);
    Future<RefValue> found = holder.reference().found();
    if (!found.succeeded()) {
      throw new IllegalStateException("the lock has not been found yet; acquire it before you use its token");
    }
    return guarded(proxy, new Guard(found.result().name(), token), holder.hold());
  }

  /**
   * Runs up to 1,000 calls on one object as one: nothing else runs in between, and either all take effect or none.
   *
   * <pre>{@code
   * objects.batch(stock, calls -> {
   *   calls.set("apples", 3);
   *   calls.delete("pears");
   * });
   * }</pre>
   *
   * <p>The function gets a proxy that records calls instead of sending them. Their Futures complete with the batch,
   * each with its own result. Calls in a batch never wait. If one call fails, the batch and all Futures fail with its
   * error, and the object stays as it was. The key of an {@link #idempotent} proxy covers the whole batch.
   *
   * @return the results in the order of the calls
   */
  @SuppressWarnings("unchecked") // the recorder implements the interface of the proxy
  public <T> Future<List<Object>> batch(T proxy, Consumer<T> calls) {
    ObjectProxy handler = ObjectProxy.behindAny(proxy);
    RecordedCalls recorded = new RecordedCalls();
    Future<List<Object>> done;
    try {
      calls.accept((T) new CallRecorder(handler, recorded).newProxy());
      done = handler.batch(recorded);
    } catch (BadArguments refused) {
      done = Future.failedFuture(refused);
    }
    return CallFutures.handedOut(done, CallFutures.of(this.calls.exceptions.in(done).onFailure(recorded::fail)));
  }

  /**
   * Runs up to 1,000 calls on several objects as one: either all take effect or none, and nobody sees a part of it.
   *
   * <pre>{@code
   * objects.together(calls -> {
   *   calls.must(calls.of(alice).add(-5), ">=", 0); // if there is enough
   *   calls.of(bob).add(5);
   *   Future<Job> job = calls.of(jobs).get();
   *   calls.of(done).put(calls.result(job)); // moves an item
   * });
   * }</pre>
   *
   * <p>The rules are those of {@link #batch}. Built-in objects, keys of {@code perKey}, Java actors and durable
   * objects can take part. They must live on one host.
   *
   * @return the results in the order of the calls
   */
  public Future<List<Object>> together(Consumer<Together> calls) {
    return together(new Together(terms), calls);
  }

  /**
   * As {@link #together(Consumer)}, with one {@linkplain #idempotent idempotency key} for the whole batch. A repeat
   * with the same calls gets the first results. A batch that has failed leaves its key free.
   *
   * @throws BadArguments if the key is empty or too long
   */
  public Future<List<Object>> together(String key, Consumer<Together> calls) {
    return together(new Together(terms.withKey(new IdempotencyKey(key))), calls);
  }

  private Future<List<Object>> together(Together together, Consumer<Together> calls) {
    Future<List<Object>> done;
    try {
      calls.accept(together);
      together.requireUsed();
      RecordedCalls recorded = together.calls();
      done = together.send(this.calls, hostReference, unnamed).map(recorded::complete);
    } catch (BadArguments refused) {
      done = Future.failedFuture(refused);
    }
    return CallFutures.handedOut(done,
        CallFutures.of(this.calls.exceptions.in(done).onFailure(together.calls()::fail)));
  }

  /** The reference to the object behind a proxy. References can be stored in other objects. */
  public Future<RefValue> reference(Object proxy) {
    Promise<RefValue> promise = calls.promise();
    ObjectProxy.behindAny(proxy).reference().await(Reference.LAST, found -> found.onComplete(promise));
    return CallFutures.of(promise.future());
  }

  /**
   * Sets what runs when a listener that this client has passed misses events, or ends. The handler runs where the
   * listener does, in the order of its events. Without one, the client logs a warning.
   */
  public SharedObjects onListenerNotice(Handler<ListenerNotice> handler) {
    listeners.onNotice(handler);
    return this;
  }

  /**
   * Names exceptions that keep their class. When an object throws one of these or a subclass, the call fails with a
   * copy of it instead of {@code Failed}, which is then the cause. This applies to all later calls of this client:
   * through views, blocking proxies, actors, batches and pools. A blocking method must also declare a checked
   * exception.
   *
   * <pre>{@code
   * objects.throwing(NotFound.class, OutOfStock.class);
   * }</pre>
   *
   * <p>The copy has the message, and the fields that hold plain data. The log warns once if it lacks others.
   *
   * @param types are added to those that were named before
   * @return this client
   */
  @SafeVarargs
  public final SharedObjects throwing(Class<? extends Exception>... types) {
    for (Class<? extends Exception> type : types) {
      calls.exceptions.add(type);
    }
    return this;
  }

  NamedExceptions namedExceptions() {
    return calls.exceptions;
  }

  // ---------------------------------------------------------------- without a declaration

  /**
   * Calls an operation by name, with arguments by position, converted as {@link JavaValues#toValue} does. The call has
   * no deadline.
   */
  public Future<Value> call(String object, String operation, Object... arguments) {
    Value[] values = new Value[arguments.length];
    PassedReferences passed = new PassedReferences(null);
    for (int i = 0; i < values.length; i++) {
      try {
        Object argument = arguments[i];
        values[i] = passed.apply(() -> JavaValues.toValue(argument));
      } catch (IllegalArgumentException e) {
        return CallFutures.of(Future.failedFuture(new BadArguments(object + "." + operation + ": " + e.getMessage())));
      }
    }
    if (passed.isEmpty()) {
      return call(object, operation, Arguments.positional(values));
    }
    Future<Value> answer = CallFutures.map(send(CallTarget.of(object), operation, Arguments.positional(values), passed,
        Call.NO_DEADLINE, terms), Value.class::cast);
    return CallFutures.handedOut(answer, calls.exceptions.in(answer));
  }

  /** Calls an operation by name, with arguments by position or by name. The call has no deadline. */
  public Future<Value> call(String object, String operation, Arguments arguments) {
    return call(object, operation, arguments, Call.NO_DEADLINE);
  }

  /** Calls an operation by name. The call fails with {@code Timeout}, and has no effect, if it has not run in time. */
  public Future<Value> call(String object, String operation, Arguments arguments, Duration timeout) {
    return call(object, operation, arguments, Call.deadlineAfter(path.nowMs(), millis(timeout)));
  }

  /**
   * Calls an operation by name, with {@linkplain #idempotent an idempotency key}.
   *
   * @param timeout null for no deadline
   * @throws BadArguments if the key is empty or too long
   */
  public Future<Value> idempotentCall(String key, String actor, String operation, Arguments arguments,
      Duration timeout) {
    return call(CallTarget.of(actor), operation, arguments,
        timeout == null ? Call.NO_DEADLINE : Call.deadlineAfter(path.nowMs(), millis(timeout)),
        new IdempotencyKey(key));
  }

  @SuppressWarnings("unchecked") // a call without a converter gives a Value
  private Future<Value> call(String object, String operation, Arguments arguments, long deadline) {
    if (Takings.mayBeIn(operation) && calls.withdraws() && terms.onContext()) {
      Future<?> taken = new TakingCall(calls, null, () -> calls.takingsAt(object, operation), -1, null, unnamed, terms,
          (none, its) -> send(CallTarget.of(object), operation, arguments, null, deadline, its)).begin();
      return calls.exceptions.in((Future<Value>) taken);
    }
    Future<Value> whole = call(CallTarget.of(object), operation, arguments, deadline, null);
    return !PagedRead.mayReplace(operation) ? whole : CallFutures.of(whole.recover(failure ->
        failure instanceof TooLarge ? inPages(object, operation, deadline, failure) : Future.failedFuture(failure)));
  }

  private Future<Value> inPages(String object, String operation, long deadline, Throwable failure) {
    return host.find(object).compose(found -> new PagedRead(found.type(), operation,
        (asked, arguments) -> call(new CallTarget(object, found.incarnation()), asked, arguments, deadline, null))
        .after(failure), notFound -> Future.failedFuture(failure));
  }

  private Future<Value> call(CallTarget target, String operation, Arguments arguments, long deadline,
      IdempotencyKey key) {
    Future<Value> answer = CallFutures.map(
        send(target, operation, arguments, null, deadline, key == null ? terms : terms.withKey(key)),
        Value.class::cast);
    // The blocking views expect errors of Holdfast.
    return terms.onContext() ? CallFutures.handedOut(answer, calls.exceptions.in(answer)) : answer;
  }

  private Future<Object> send(CallTarget target, String operation, Arguments arguments, PassedReferences passed,
      long deadline, CallTerms its) {
    Promise<Object> answer = calls.promise(its);
    Origin origin = calls.origin(target.name(), operation, its, answer);
    Promise<Object> promise = CallMaker.promiseIn(origin, answer);
    TraceContext trace = calls.trace(null, operation, answer);
    CallMemory memory = calls.admit(target.name(), operation, arguments, promise);
    calls.inOrder(target.name(), heldByName, arguments, passed, deadline, promise, memory, complete -> calls.send(
        target, CallRequest.plain(operation, complete, false, unnamed, deadline, origin, trace, promise)
            .with(its, memory)));
    return answer.future();
  }

  /** The operations of the host itself: create, find and list objects, and read its status. */
  public HostOperations host() {
    return host;
  }

  /** Describes an object: its name, type, options, number of changes and waiting callers, and what its type adds. */
  public Future<DictValue> describe(String object) {
    return call(object, CommonNames.DESCRIPTION).map(DictValue.class::cast);
  }

  /**
   * Removes an object and frees its name. Calls that wait in it, and later calls through references and pinned proxies,
   * fail with {@code ObjectGone}.
   */
  public Future<Void> drop(String object) {
    return call(object, "drop", Arguments.none().forOverload(CommonNames.OF_HOST)).mapEmpty();
  }

  /**
   * Drops an object after a time, from 1 ms to ten years. Calling this again restarts the time. To set the time when
   * the object is made, use the option {@code ttl_ms}, which every type has.
   */
  public Future<Void> expireAfter(String object, Duration ttl) {
    return call(object, "expire_after", Arguments.positional(Value.of(millis(ttl))).forOverload(CommonNames.OF_HOST))
        .mapEmpty();
  }

  /** Removes the expiry of an object. Returns true if one was set. */
  public Future<Boolean> neverExpire(String object) {
    return call(object, "never_expire").map(Value::truth);
  }

  /**
   * Changes those options of an object that are set here, all or none: {@code objects.changeOptions("mails", new
   * LimiterOptions().setLimit(50))}. The object keeps what it has. Fails with {@code BadArguments} for an option that
   * cannot change.
   *
   * @return all its options
   */
  public Future<DictValue> changeOptions(String object, TypeOptions<?> options) {
    return changeOptions(object, options.toValue());
  }

  /** As {@link #changeOptions(String, TypeOptions)}, with options by their names on the wire. */
  public Future<DictValue> changeOptions(String object, DictValue options) {
    return call(object, "change_options", options).map(DictValue.class::cast);
  }

  // ---------------------------------------------------------------- functions of workers

  /** Runs the functions of the workers in the host's own pool, {@code workers}. */
  public FunctionPool pool() {
    return pool(SharedPool.WORKERS);
  }

  /** Runs the functions of the workers that have joined the pool with this name. */
  public FunctionPool pool(String name) {
    return FunctionPool.named(this, calls, name);
  }

  // ---------------------------------------------------------------- worker loops

  /**
   * Starts a consumer. It calls {@code work} for each job on the caller's context, extends the lease until the
   * Future completes, and acknowledges the job. A job that fails goes back with its error and a growing delay.
   */
  public <V> QueueConsumer consume(SharedQueue<V> queue, ConsumeOptions options,
      Function<LeasedJob<V>, Future<?>> work) {
    return new ConsumerLoop<>(this, vertx.getOrCreateContext(), queue, options, work).start();
  }

  /** As {@link #consume}, for work that blocks. Each job has a thread, which is interrupted if the job is lost. */
  public <V> QueueConsumer consumeBlocking(SharedQueue<V> queue, ConsumeOptions options,
      QueueConsumer.BlockingWork<V> work) {
    return consume(queue, options, ConsumerLoop.onThreads(work));
  }

  // ---------------------------------------------------------------- the states of actors

  /**
   * Reads the last committed state of an actor. It waits for no running operation.
   *
   * @param actor what {@link #actor} returns, or the name {@code TYPE/KEY}
   * @param type the record of the state; {@code Map} or {@code DictValue} take any
   */
  public <S> Future<ActorState<S>> state(Object actor, Class<S> type) {
    return states.read(actor, type);
  }

  /** Searches the states of all actors that have this interface. */
  public <S> ActorSearch<S> states(Class<?> declaration, Class<S> type) {
    return states.search(ActorNames.of(declaration, ""), declaration, type);
  }

  /** Searches the states of the actors whose names begin so: with {@code TYPE/}, and perhaps more. */
  public <S> ActorSearch<S> states(String prefix, Class<S> type) {
    return states.search(prefix, null, type);
  }

  /**
   * Reads the committed entries that an actor has under this name, page by page. It waits for no running operation.
   *
   * @param actor as for {@link #state}
   * @param keys {@code String}, {@code Long} or {@code Integer}; {@code Object} takes any
   * @param values their class; {@code Object} or {@code Value} take any
   */
  public <K, V> EntryStream<K, V> entries(Object actor, String name, Class<K> keys, Class<V> values) {
    return states.entries(actor, name, keys, values);
  }

  /**
   * Gives the state of an actor now, and after its changes, until the stream is closed. It always gives the latest
   * state, so it skips those that were replaced before it asked again. The parameters are those of {@link #state}.
   */
  public <S> StateStream<S> follow(Object actor, Class<S> type) {
    return states.follow(actor, type);
  }

  /**
   * Gives the answer of a reading operation now, and asks again after each change of the actor's state or entries,
   * until the stream is closed: {@code objects.follow(auction, Auction::highest)}. An answer that equals the last one
   * is skipped. An operation that is not marked {@code reads} is not called, and fails the stream with {@code
   * BadArguments}.
   *
   * @param actor what {@link #actor} returns
   * @param question calls an operation of the proxy that it is given, and returns its {@code Future}. It runs again
   *     and again, on the stream's context
   */
  public <T, R> AnswerStream<R> follow(T actor, Function<? super T, Future<R>> question) {
    return states.follow(actor, question);
  }

  /**
   * Completes with the first state that {@link #follow(Object, Class)} gives and for which the condition holds. So use
   * a condition that stays true. It waits for ever, unless the proxy was made by {@link #within} or {@link
   * #cancelledBy}.
   */
  public <S> Future<S> until(Object actor, Class<S> type, Predicate<? super S> condition) {
    return states.until(actor, type, condition);
  }

  /**
   * Completes with the first answer that {@link #follow(Object, Function)} gives and for which the condition holds:
   * {@code objects.until(auction, a -> a.bidOf("ann"), Bid::isDecided)}. Use a condition that stays true. It also gets
   * answers that are null. It waits for ever, unless the proxy was made by {@link #within} or {@link #cancelledBy}.
   */
  public <T, R> Future<R> until(T actor, Function<? super T, Future<R>> question, Predicate<? super R> condition) {
    return states.until(actor, question, condition);
  }

  /**
   * Reads the state of an actor, and stores what the function makes of it. Fails with {@code StaleToken} if the state
   * has changed meanwhile, with {@code BadArguments} if the result does not fit the actor's class, and with {@code
   * NoSuchObject} if there is no state. Mend a state of an earlier version, or one that does not fit its record, as a
   * {@code Map} or a {@code DictValue}.
   */
  public <S> Future<Void> mend(Object actor, Class<S> type, UnaryOperator<S> change) {
    return states.mend(actor, type, change);
  }

  // ---------------------------------------------------------------- watching

  /**
   * Watches the changes of the object that has this name. A change is reported once it is durable. If the client finds
   * another object of that name after an interruption, the watch goes on there: see {@link Watch#incarnation}.
   *
   * @param from the number of the first change to report; 0 starts with the present state, as a {@link WatchEvent.Gap}.
   *     To resume, pass {@link Watch#position}, and pass the reference rather than the name: the name may belong to a
   *     new object by now
   */
  public Watch watch(String name, long from) {
    return watch(named(name), from);
  }

  /** Watches the object behind a proxy, as {@link #watch(String, long)} does. */
  public Watch watch(Object proxy, long from) {
    return watch(ObjectProxy.behind(proxy).reference(), from);
  }

  /** Watches the object that a reference means, and no other, as {@link #watch(String, long)} does. */
  public Watch watch(RefValue object, long from) {
    return watch(referenceTo(object), from);
  }

  private Watch watch(Reference object, long from) {
    return Watch.open(calls, (ContextInternal) vertx.getOrCreateContext(), object, from, false);
  }

  /**
   * Closes the client and ends its session: releases everything that its proxies hold, cancels their waiting calls and
   * ends its watches. Later calls fail with {@code Unavailable}. The host and the Vert.x instance stay open.
   */
  public Future<Void> close() {
    Future<Void> unwatched = new StopSteps().runEach(List.copyOf(calls.watches), Watch::close)
        .run(states::close).done();
    listeners.close();
    return calls.close().compose(closed -> unwatched); // that future first, because it has the caller's context
  }

  /**
   * Opens another client of the same host, with a session of its own. Closing one does not close the other.
   *
   * @param leaseMs how long the host keeps that session while its connection is broken, in milliseconds; 0 ends it at
   *     once. A client in the host's own JVM has no connection
   */
  public Future<SharedObjects> openAnother(long leaseMs) {
    return CallFutures.map(path.openAnother(leaseMs), another -> over(vertx, another));
  }

  /** As {@link #openAnother(long)}. */
  public Future<SharedObjects> openAnother(Duration lease) {
    return openAnother(lease.toMillis());
  }

  /** Returns true if no call of this client can succeed any more, because it or its Vert.x instance was closed. */
  public boolean isClosed() {
    return calls.isClosed();
  }

  /** The id of this client's session. It changes when the session is lost and a new one begins. */
  public String session() {
    return path.session();
  }

  private static long millis(Duration timeout) {
    return timeout.compareTo(Duration.ofMillis(Long.MAX_VALUE)) >= 0 ? Long.MAX_VALUE : timeout.toMillis();
  }
}
