package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Journal;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.Scratch;
import io.holdfast.model.Call;
import io.holdfast.model.call.Inspections;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.object.instance.StorageNeeds;
import io.holdfast.object.loop.CallbackOrder;
import io.holdfast.object.loop.ContextReplies;
import io.holdfast.object.loop.HandoffBatch;
import io.holdfast.object.loop.ObjectWorkers;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.object.loop.Time;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.object.monitor.ObjectsInUse;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.object.monitor.UnfitStates;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.overview.Loss;
import io.holdfast.system.HostPart;
import io.holdfast.value.DictValue;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.FastThreadLocal;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One shared object as a deployed verticle: an event-loop context of its own, and a consumer at
 * {@code holdfast.object.<name>} of its JVM that takes the JSON calls of {@link BusCall}.
 */
@ApiStatus.Internal
public final class ObjectVerticle implements HostPart, ObjectEnvironment, Clock, Call.Rescue {
  /** The address of the object of a name begins so. On other nodes their hosts route its messages. */
  public static final String ADDRESS_PREFIX = "holdfast.object.";
  /** The header of a published call that the host has run already. */
  public static final String ROUTED = "holdfast.routed";

  // A handler may call another object, whose answer calls another …: past this depth go through the event loop's queue.
  private static final int DEEPEST_INLINE = 32;
  /** One call of so many, a power of two, is timed: the clock costs as much as a small call's own work. */
  private static final int TIMED_OF = 16;
  private static final FastThreadLocal<int[]> INLINE_DEPTH = new FastThreadLocal<>() {
    @Override
    protected int[] initialValue() {
      return new int[1];
    }
  };

  private final ObjectRuntime runtime;
  private final ObjectServices shared;
  private final boolean lasts;
  private volatile Journal journal;
  private final ReplyContext replyContext = (ContextReplies) () -> this.context;
  private final CallMeter meter;
  private final Handler<Call> handler;
  private EventLoop place; // null when any will do, and the object ends when it is idle
  private final ObjectDeployment deployment; // null unless a user has deployed it as a verticle
  private final StandingInstance standing;
  private final CloseFuture resources; // what the object opened, such as a server
  private ContextInternal context;
  private volatile ContextInternal code; // for a user's class; the same, unless its deployment needs another
  private volatile MessageConsumer<JsonObject> consumer; // null until it begins
  private volatile List<QuotaAccount> accounts = List.of();
  private List<QuotaAccount> counted = accounts; // on the context only
  private volatile boolean hasBegun;
  private StallWatch<RunningCall> stalls; // on the context only
  private int turns; // on the context only
  private ObjectClient client; // guarded by this; null for nearly all objects
  private volatile Moved moved; // null unless it lives on at another node

  private record Moved(HoldfastException reason, Consumer<Call> onward) {
  }

  /**
   * What all objects of a host have in common.
   *
   * @param journal what keeps those that are to last; it also gives the tokens
   * @param forgetting what keeps the others
   * @param shortOfMemory see {@link ObjectEnvironment#shortOfMemory}
   * @param meters what is told of the calls on objects of a type
   * @param inUse knows the objects that are held or waited for
   * @param unfit knows the objects whose classes cannot take their states
   * @param drop takes an object out of its host, see {@link ObjectEnvironment#drop}
   * @param clients makes an object a client of others, see {@link ObjectEnvironment#client}
   * @param atAddress is shown each call that comes straight to an object's address, and so passes no router
   */
  public record ObjectServices(Journal journal, Journal forgetting, Time time, SessionLedger sessions,
      ObjectLimits limits, BooleanSupplier shortOfMemory, Function<ObjectType, CallMeter> meters, ObjectsInUse inUse,
      UnfitStates unfit, Function<ObjectVerticle, Future<Void>> drop,
      Function<ObjectVerticle, ? extends ObjectClient> clients, Consumer<Call> atAddress) {

    /** The same for the durable objects of one partition. */
    public ObjectServices with(Journal log, SessionLedger ledger, BooleanSupplier isShort) {
      return new ObjectServices(log, forgetting, time, ledger, limits, isShort, meters, inUse, unfit, drop, clients,
          atAddress);
    }

    /** For objects that are read from a journal, and never called. */
    public static ObjectServices ofNoHost(Optional<Scratch> scratch) {
      Journal nowhere = new MemoryJournal(() -> 0, scratch);
      return new ObjectServices(nowhere, nowhere, Time.MACHINE, SessionLedger.NONE, new ObjectLimits(), () -> false,
          type -> CallMeter.NONE, new ObjectsInUse(Time.MACHINE::nowMs), new UnfitStates(),
          object -> Future.failedFuture(new Unavailable("no host runs")), object -> null, call -> { });
    }
  }

  /** @param lasts whether the journal keeps it; else it ends with the process */
  public ObjectVerticle(String name, long incarnation, ObjectType type, DictValue options, SharedObject<?> object,
      boolean lasts, ObjectServices shared) {
    this.shared = shared;
    this.lasts = lasts;
    this.journal = lasts ? shared.journal().current() : shared.forgetting();
    this.meter = shared.meters().apply(type);
    this.runtime = new ObjectRuntime(name, incarnation, type, options, object, this);
    this.handler = this::turn;
    standing = object instanceof StandingInstance own ? own : null;
    deployment = object.deployment;
    resources = deployment == null ? new CloseFuture() : deployment.resources;
  }

  /**
   * Makes the object run on this event loop. Its maker then also decides when it ends: it is not dropped when idle.
   * To be called before it is deployed.
   */
  public ObjectVerticle on(EventLoop loop) {
    place = loop;
    return this;
  }

  /**
   * Lets the object begin, on a context of its own. The context of its deployment would be on any event loop, and each
   * change of loop takes as long as a call. Callable from any thread.
   */
  public Future<Void> begin(Vertx vertx) {
    ContextBuilder builder = ((VertxInternal) vertx).contextBuilder().withThreadingModel(ThreadingModel.EVENT_LOOP)
        .withCloseFuture(resources);
    if (runtime.isOfPlainClass()) {
      builder.withWorkerPool(CallbackOrder.startingAfterCaller(
          ObjectWorkers.of(vertx, ((VertxInternal) vertx).workerPool(), runtime::name)));
    }
    context = deployment != null ? deployment.turns : (place == null ? builder : builder.withEventLoop(place)).build();
    code = deployment != null && runtime.isOfPlainClass() ? deployment.methods : context;
    if (context.inThread()) {
      context.dispatch(there -> firstTurn());
      return Future.succeededFuture();
    }
    Promise<Void> begun = Promise.promise();
    context.runOnContext(there -> {
      firstTurn();
      begun.complete();
    });
    return begun.future();
  }

  private void firstTurn() {
    // Made here, because a consumer ends with the verticle on whose context it was made.
    consumer = vertx().eventBus().localConsumer(ADDRESS_PREFIX + runtime.name());
    runtime.begin();
    hasBegun = true;
    count();
  }

  /** From now on its items and bytes count for these quotas. Callable from any thread, also before it begins. */
  public synchronized void countFor(List<QuotaAccount> quotas) {
    if (!quotas.equals(accounts)) {
      accounts = quotas;
      if (hasBegun) {
        run(this::count);
      }
    }
  }

  private void count() {
    List<QuotaAccount> now = accounts;
    if (now != counted) {
      counted = now;
      runtime.countFor(now);
    }
  }

  @Override
  public Future<?> deploy(Context given) {
    return Future.succeededFuture();
  }

  /** Takes calls at its address from now on; its host knows it. */
  public void listen() {
    meter.objects(1);
    consumer.handler(message -> {
      if (message.isSend() || !message.headers().contains(ROUTED)) {
        BusCall.receive(message, message.body(), runtime.name(), nowMs(), call -> {
          shared.atAddress().accept(call);
          shared.sessions().admit(call, () -> dispatch(call));
        });
      }
    });
  }

  /**
   * Lets the object end by itself, that many milliseconds from now. Callable from any thread, after {@link #listen}.
   *
   * @return completes when that is kept
   */
  public Future<Void> expireAfter(long ttlMs) {
    return ask(() -> runtime.expireAfter(Expiry.checked(ttlMs, false)));
  }

  /**
   * Whether callers still meet the object: one whose time is over, though its timer is late, ends by being asked.
   * Callable from any thread.
   */
  public Future<Boolean> isThere() {
    return runtime.mayExpire() ? ask(runtime::isThere) : Future.succeededFuture(true);
  }

  /** Asks the object on its context. */
  private <T> Future<T> ask(Supplier<Future<T>> question) {
    Promise<T> answer = Promise.promise();
    run(() -> {
      try {
        question.get().onComplete(answer);
      } catch (RuntimeException | Error e) { // a user's class may not know its own state
        answer.fail(e);
      }
    });
    return answer.future();
  }

  /** Gives its address up, at once: its name may be used again before it is undeployed. */
  public void stopListening() {
    meter.objects(-1);
    consumer.unregister();
    if (deployment != null) { // the user's undeployment does not wait for that of this verticle
      deployment.close(() -> runOnWorker(() -> null));
    }
  }

  @Override
  public Future<?> undeploy(Context given) {
    return (consumer == null ? Future.succeededFuture() : consumer.unregister()).eventually(resources::close);
  }

  /** Runs the call on the object's context: at once when this is its event loop. Callable from any thread. */
  public void dispatch(Call call) {
    OperationContext.trace(code, call, runtime.type());
    if (!lasts && !(call instanceof InnerCall)) {
      call.rescuedBy(this);
    }
    if (!context.inThread()) {
      HandoffBatch.to(context.nettyEventLoop(), () -> context.emit(call, handler));
      return;
    }
    int[] depth = INLINE_DEPTH.get();
    if (depth[0] >= DEEPEST_INLINE) {
      context.runOnContext(later -> turn(call));
      return;
    }
    depth[0]++;
    try {
      context.emit(call, handler);
    } finally {
      depth[0]--;
    }
  }

  private void turn(Call call) {
    count(); // a call from this event loop overtakes the task that brings new quotas
    if (Inspections.include(call, runtime.type().model())) {
      runtime.call(call);
      return;
    }
    meter.called(call.operation());
    if ((++turns & TIMED_OF - 1) != 0) {
      runtime.call(call);
      return;
    }
    long began = System.nanoTime();
    runtime.call(call);
    meter.timed(call.operation(), System.nanoTime() - began);
  }

  /** Ends the object with the reason that its callers are told, and completes then. Callable from any thread. */
  public Future<Void> end(HoldfastException reason) {
    return ask(() -> {
      runtime.end(reason);
      return Future.succeededFuture();
    });
  }

  /** See {@link ObjectMove#weigh}. Callable from any thread. */
  public Future<Long> weigh() {
    return ask(() -> Future.succeededFuture(runtime.move().weigh()));
  }

  /** See {@link ObjectMove#freeze}. Callable from any thread, as are the next three. */
  public Future<Replica.Captured> freeze() {
    return ask(() -> runtime.move().freeze());
  }

  public void thaw() {
    run(() -> runtime.move().thaw());
  }

  /**
   * Ends the object, because another node has it now.
   *
   * @param onward gets the calls that have not run
   */
  public Future<Void> endMoved(Consumer<Call> onward) {
    moved = new Moved(new Unavailable("the call did not run: '" + runtime.name() + "' has moved to another node; "
        + "repeat the call"), onward);
    return end(moved.reason);
  }

  /** Takes in the contents of an object that it {@linkplain ObjectRuntime#mergesWith merges with}. */
  public Future<Void> absorb(ObjectVerticle younger) {
    return ask(() -> ObjectMove.inTurns(runtime.unionWith(younger.runtime), runtime));
  }

  /** A waiting call may have made facts, as at a barrier. It finds its place at the new node by its request id. */
  @Override
  public boolean takes(Call call, HoldfastException failure) {
    Moved away = moved;
    if (away == null || failure != away.reason) {
      return false;
    } else if (call.madeFacts() && !call.caller().repeatable()) {
      call.fail(new Unknown(call + " had begun when its object moved to another node; look at the object before you "
          + "call again"));
    } else {
      call.forgetFacts();
      away.onward.accept(call);
    }
    return true;
  }

  /** Ends the call that a plain object has run for a second or more, and gives its operation. On any thread. */
  public Future<Optional<String>> abort() {
    return ask(() -> Future.succeededFuture(runtime.abort()));
  }

  /** Somebody has ended the session of a client by hand: releases also what outlives it. Callable from any thread. */
  public void release(String client) {
    run(() -> runtime.release(client));
  }

  /** The names of the objects that its state refers to; none when it has ended. Callable from any thread. */
  public Future<Set<String>> references() {
    return ask(() -> runtime.ask(runtime::references));
  }

  /** The object as it is between two turns; fails when its state cannot be trusted. Callable from any thread. */
  public Future<Replica.Captured> capture() {
    return ask(() -> runtime.ask(runtime::capture));
  }

  /** Rewrites its scratch files without the data that it has removed. Callable from any thread. */
  public Future<Void> eraseRemoved() {
    return ask(() -> runtime.ask(runtime::eraseRemoved).compose(begun -> begun));
  }

  /** The number of its items, as people count them. Callable from any thread. */
  public Future<Long> size() {
    return ask(() -> Future.succeededFuture(runtime.size()));
  }

  /** About how many bytes of heap its items take, up to so many. Callable from any thread. */
  public Future<Long> heapBytes(long enough) {
    return ask(() -> Future.succeededFuture(runtime.heapBytes(enough)));
  }

  /**
   * Refuses calls that would make the object larger, whenever there is a reason. Callable from any thread.
   *
   * @param why gives the reason, or null for none; null to end this
   */
  public void refuseGrowth(Supplier<String> why) {
    runtime.refuseGrowth(why);
  }

  /** Counts as a call where idle objects are dropped. Callable from any thread. */
  public void touch() {
    run(runtime::touch);
  }

  /** An anonymous object stays while this session lives. Callable from any thread. */
  public void usedBy(String session) {
    run(() -> runtime.usedBy(session));
  }

  /** Ends the children that have not been called since that time. On any thread. */
  public void dropIdleChildren(long sinceMs) {
    if (runtime.isOfPlainClass()) {
      run(() -> runtime.dropIdleChildren(sinceMs));
    }
  }

  /** Drops the object when it has not been called since that time and nobody else says when it ends. On any thread. */
  public void dropIfIdle(long sinceMs) {
    if (place == null) {
      run(() -> runtime.dropIfIdle(sinceMs));
    }
  }

  /**
   * Ends the object after the calls that it has, and frees its name. On any thread.
   *
   * @param why as in "the object … was lost"
   */
  public void dropBecause(String why) {
    run(() -> runtime.dropBecause(why));
  }

  /** Whether a journal keeps it. Callable from any thread. */
  public boolean lasts() {
    return lasts;
  }

  /** The host owns the journal from which the object was restored, so the object writes to it from now on. */
  public void owned() {
    journal = shared.journal().current();
  }

  /** What it is; its fixed properties may be read on any thread. */
  public ObjectRuntime runtime() {
    return runtime;
  }

  /** Null unless it is a singleton or a durable object. */
  public StandingInstance standing() {
    return standing;
  }

  public Vertx vertx() {
    return context.owner();
  }

  // ---------------------------------------------------------------- ObjectEnvironment

  @Override
  public Clock clock() {
    return this;
  }

  @Override
  public Journal journal() {
    return journal;
  }

  @Override
  public Optional<Scratch> scratch() {
    return lasts ? shared.journal().scratch() : Optional.empty();
  }

  @Override
  public ReplyContext replyContext() {
    return replyContext;
  }

  @Override
  public SessionLedger sessions() {
    return shared.sessions();
  }

  @Override
  public ObjectLimits limits() {
    return shared.limits();
  }

  @Override
  public void run(Runnable task) {
    context.runOnContext(queued -> task.run());
  }

  @Override
  public void checkStorage(String typeOfActors) {
    StorageNeeds.of(vertx()).check(typeOfActors);
  }

  @Override
  public ContextInternal codeContext() {
    return code;
  }

  @Override
  public void runCodeOn(ContextInternal other) {
    code = other == null ? context : other;
  }

  @Override
  public <T> Future<T> runOnWorker(Callable<T> blocking) {
    return ObjectWorkers.run(code, blocking);
  }

  @Override
  public long newToken() {
    return shared.journal().newToken();
  }

  @Override
  public CallMeter meter() {
    return meter;
  }

  @Override
  public boolean shortOfMemory() {
    return shared.shortOfMemory().getAsBoolean();
  }

  @Override
  public void inUse(ObjectRuntime object, boolean now) {
    if (now) {
      shared.inUse().add(context.nettyEventLoop(), object);
    } else {
      shared.inUse().remove(context.nettyEventLoop(), object);
    }
  }

  @Override
  public StallWatch<RunningCall> methodWatch() {
    stalls = stalls != null ? stalls : shared.inUse().stallsOn(context, shared.time());
    return stalls;
  }

  @Override
  public void lost(Loss loss) {
    meter.lost(loss);
    shared.inUse().losses().add(nowMs(), loss);
  }

  @Override
  public void stateIsUnfit(String why) {
    shared.unfit().note(runtime.type().name(), runtime.name(), why);
  }

  @Override
  public synchronized ObjectClient client() {
    if (client == null) {
      client = shared.clients().apply(this);
    }
    return client;
  }

  @Override
  public AnswerStore answers() {
    return client().answers();
  }

  /** Runs the action when the object ends or leaves this host. */
  public void whenLeaving(Runnable action) {
    resources.add(left -> {
      action.run();
      left.succeed();
    });
  }

  @Override
  public Future<Void> drop() {
    return shared.drop().apply(this);
  }

  // ---------------------------------------------------------------- Clock

  @Override
  public long nowMs() {
    return shared.time().nowMs();
  }

  @Override
  public long wallMs() {
    return shared.time().wallMs();
  }

  @Override
  public Timer after(long delayMs, Runnable action) {
    long id = context.owner().setTimer(Math.max(1, delayMs), fired -> run(action));
    return () -> context.owner().cancelTimer(id);
  }
}
