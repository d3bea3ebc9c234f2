package io.holdfast.python;

import io.holdfast.types.SharedEvent;
import io.holdfast.value.NoneValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/**
 * Locks, conditions, semaphores, events and barriers. As in CPython, those made with a built-in typeid have no owner:
 * the host does not release them when a client dies.
 */
final class LockAdapters {
  private static final String ACQUIRER = "AcquirerProxy";
  private static final Set<String> LOCKS = Set.of("lock", "rlock", "condition");
  private static final Set<String> SEMAPHORES = Set.of("semaphore", "bounded_semaphore");
  private static final int CONDITION_NAME = 26;

  private LockAdapters() {
  }

  /** Whether it is a lock or a semaphore with a name, whose holder is a connection. */
  static boolean isShared(Referent referent) {
    return !referent.isCounted()
        && (LOCKS.contains(referent.object().type()) || SEMAPHORES.contains(referent.object().type()));
  }

  static boolean isExclusive(Referent referent) {
    return LOCKS.contains(referent.object().type());
  }

  static Adapter lock() {
    return Adapter.of("Lock", ACQUIRER)
        .made("lock(*others)", LockAdapters::makeLock)
        .method("lock.acquire(blocking=True, timeout=-1)", LockAdapters::acquire)
        .method("lock.release()", Invocation::release)
        .hidden("lock.locked()", call -> call.reply("locked"))
        .opaque("_thread.lock").build();
  }

  private static Future<Referent> makeLock(Creation creation) {
    if (creation.arguments().length > 0) {
      throw Raised.typeError("lock expected 0 arguments, got " + creation.arguments().length);
    }
    return creation.make("lock", "owned", false);
  }

  static Adapter rlock() {
    return Adapter.of("RLock", ACQUIRER)
        .made("RLock()", creation -> creation.make("rlock", "owned", false))
        .method("RLock.acquire(blocking=True, timeout=-1)", LockAdapters::acquire)
        .method("RLock.release()", Invocation::release)
        .hidden("RLock.locked()", call -> call.reply("locked"))
        .opaque("_thread.RLock").build();
  }

  private static Future<Reply> acquire(Invocation call) {
    return call.acquire(Timeouts.ofLock(call.argument(0), call.argument(1))).map(Reply::of);
  }

  // ---------------------------------------------------------------- conditions

  static Adapter condition() {
    return Adapter.of("Condition", "ConditionProxy")
        .made("Condition.__init__(lock=None)", LockAdapters::makeCondition)
        .method("RLock.acquire(blocking=True, timeout=-1)", LockAdapters::acquire)
        .method("RLock.release()", Invocation::release)
        .method("Condition.wait(timeout=None)", call ->
            call.reply("await", Timeouts.ofWait(call.argument(0), Timeouts.COMPARED), conditionOf(call)))
        .method("Condition.notify(n=1)", call -> call.replyNone("signal", call.argument(0), conditionOf(call)))
        .method("Condition.notify_all()", call -> call.replyNone("signal_all", conditionOf(call)))
        .hidden("RLock.locked()", call -> call.reply("locked"))
        .opaque("threading.Condition").build();
  }

  /** {@code Condition(lock)} is a condition of that existing lock, with a generated name. */
  private static Future<Referent> makeCondition(Creation creation) {
    Value lock = creation.argument(0);
    if (lock == NoneValue.NONE) {
      return creation.make("condition", "owned", false);
    }
    RefValue proxied = PythonParts.proxied(lock);
    Referent referent = proxied == null ? null : creation.setup().typeids().ofReference(proxied);
    if (referent == null || referent.object() == null || !LOCKS.contains(referent.object().type())) {
      throw Raised.typeError("Condition() takes a Lock or RLock proxy of this host, not " + lock.typeName());
    }
    String name = creation.setup().table().newIdent();
    return Future.succeededFuture(creation.own(referent.object(), name.substring(name.length() - CONDITION_NAME),
        List.of(referent.ident())));
  }

  private static Value conditionOf(Invocation call) {
    return Value.of(call.referent().own() instanceof String name ? name : "");
  }

  // ---------------------------------------------------------------- semaphores

  static Adapter semaphore(String typeid, String type) {
    return Adapter.of(typeid, ACQUIRER)
        .made("Semaphore.__init__(value=1)", creation ->
            creation.make(type, "value", creation.argument(0), "owned", false))
        .method("Semaphore.acquire(blocking=True, timeout=None)", call ->
            Timeouts.ofSemaphore(call.argument(0), call.argument(1),
                wait -> call.acquire(Value.of(1), wait)).map(Reply::of))
        .method("Semaphore.release(n=1)", call -> call.release(call.argument(0)))
        .hidden("Semaphore.locked()", call ->
            call.operation("available").map(available -> Reply.of(Value.of(!available.truth()))))
        .opaque("threading." + typeid).build();
  }

  // ---------------------------------------------------------------- events and barriers

  static Adapter event() {
    return Adapter.of(SharedEvent.class, "EventProxy")
        .made("Event.__init__()", creation -> creation.make("event"))
        .functions("Event", "is_set", "set", "clear")
        .method("Event.wait(timeout=None)", LockAdapters::waitForEvent)
        .hidden("Event.isSet()", call -> call.reply("is_set"))
        .opaque("threading.Event").build();
  }

  /** If the event is set, the timeout is not even checked. */
  private static Future<Reply> waitForEvent(Invocation call) {
    return call.operation("is_set").compose(set -> set.truth() ? Future.succeededFuture(set)
        : Timeouts.waiting(call.argument(0), Timeouts.COMPARED, wait -> call.operation("await", wait))).map(Reply::of);
  }

  static Adapter barrier() {
    return Adapter.of("Barrier", "BarrierProxy")
        .made("Barrier.__init__(parties, action=None, timeout=None)", LockAdapters::makeBarrier)
        .method("Barrier.__getattribute__(name, /)", LockAdapters::barrierAttribute)
        .method("Barrier.wait(timeout=None)", call ->
            call.reply("await", Timeouts.ofWait(call.argument(0), Timeouts.ADDED)))
        .method("Barrier.abort()", call -> call.replyNone("abort"))
        .method("Barrier.reset()", call -> call.replyNone("reset"))
        .opaque("threading.Barrier").build();
  }

  private static Future<Referent> makeBarrier(Creation creation) {
    if (creation.argument(1) != NoneValue.NONE) {
      throw new NeedsWorkers("a Barrier with an action", "leave the action out and let the party for which wait() "
          + "returns 0 run it");
    }
    return creation.make("barrier", "parties", creation.argument(0), "timeout_ms",
        Timeouts.ofWait(creation.argument(2), Timeouts.ADDED));
  }

  private static Future<Reply> barrierAttribute(Invocation call) {
    String name = call.argument(0) instanceof StringValue text ? text.value() : "";
    return switch (name) {
      case "parties", "n_waiting", "broken" -> call.reply(name);
      default -> throw Raised.builtin("AttributeError", "'Barrier' object has no attribute '" + name + "'");
    };
  }
}
