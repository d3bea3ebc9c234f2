package io.holdfast.python;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.NotOwner;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.value.Iteration;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * One method call of a Python client, while its {@link Adapter} serves it. The adapter reads the arguments here, and
 * calls operations of the object; each is a {@link PythonCall}.
 */
final class Invocation {
  private final PythonSetup setup;
  private final Referent referent;
  private final ProxyHolds.Holder holder;
  private final Supplier<Caller> caller;
  private final String ident; // of the proxy
  private final List<Value> positional;
  private final Map<String, Value> named;
  private Value[] bound;
  private volatile List<PythonCall> latest = List.of();
  private volatile boolean cancelled;

  Invocation(PythonSetup setup, Referent referent, ProxyHolds.Holder holder, Request request) {
    this.setup = setup;
    this.referent = referent;
    this.holder = holder;
    caller = holder.callers;
    ident = request.ident();
    positional = request.arguments();
    named = request.named();
  }

  /** @throws Raised a TypeError when the arguments do not fit */
  void bind(Signature signature) {
    bound = signature.bind(positional, named);
  }

  /** What is called. */
  Referent referent() {
    return referent;
  }

  PythonSetup setup() {
    return setup;
  }

  /** The argument of that number; null when it was left out and has no default. */
  Value argument(int index) {
    return bound[index];
  }

  Value[] arguments() {
    return bound;
  }

  List<Value> positional() {
    return positional;
  }

  Map<String, Value> named() {
    return named;
  }

  /** The arguments as they came. */
  Arguments given() {
    if (named.isEmpty()) {
      return Arguments.positional(positional);
    }
    List<Value> values = new ArrayList<>(positional);
    values.addAll(named.values());
    return Arguments.mixed(named.keySet().toArray(new String[0]), values.toArray(new Value[0]));
  }

  /** Calls an operation of the object. */
  Future<Value> operation(String operation, Value... arguments) {
    return operation(operation, Arguments.positional(arguments));
  }

  Future<Value> operation(String operation, Arguments arguments) {
    return operation(caller.get(), operation, arguments);
  }

  /** Acquires a lock or one permit. */
  Future<Value> acquire(Value... arguments) {
    return operation("acquire", arguments).map(granted -> {
      if (granted.truth() && LockAdapters.isShared(referent)) {
        holder.acquired(referent.object().name(), ident, LockAdapters.isExclusive(referent));
      }
      return granted;
    });
  }

  /** @param permits none for a lock */
  Future<Reply> release(Value... permits) {
    if (!LockAdapters.isShared(referent)) {
      return replyNone("release", permits);
    }
    String lock = referent.object().name();
    long count = permits.length > 0 && permits[0] instanceof IntValue number ? number.value() : 1;
    ProxyHolds.Holder releaser = holder.releaserOf(lock, count);
    return operation(releaser.callers.get(), "release", Arguments.positional(permits)).andThen(done -> {
      if (done.succeeded()) {
        releaser.released(lock, count);
      } else if (done.cause() instanceof NotOwner && count == 1) { // an operator has taken the lock away
        releaser.forget(lock);
      }
    }).map(Reply.NONE);
  }

  private Future<Value> operation(Caller who, String operation, Arguments arguments) {
    PythonCall call = new PythonCall(who, referent.object().name(), operation, arguments);
    latest = List.of(call); // first: who cancels looks for it after having set the flag
    return send(call);
  }

  /** Calls an operation several times without waiting in between. Completes when all calls have ended. */
  Future<List<Value>> sideBySide(String operation, List<Arguments> ofEach) {
    List<PythonCall> calls = ofEach.stream()
        .map(arguments -> new PythonCall(caller.get(), referent.object().name(), operation, arguments)).toList();
    latest = calls;
    return Future.join(calls.stream().map(this::send).toList()).map(all -> all.list());
  }

  private Future<Value> send(PythonCall call) {
    return cancelled ? Future.failedFuture(new Cancelled(call + " was cancelled before it ran"))
        : setup.objects().send(call);
  }

  /** Ends what waits, and calls no operation any more. Callable from any thread. */
  void cancel() {
    cancelled = true;
    latest.forEach(PythonCall::abandon);
  }

  /** Calls an operation of the object and answers with its result. */
  Future<Reply> reply(String operation, Value... arguments) {
    return operation(operation, arguments).map(Reply::of);
  }

  /** Calls an operation whose result is nobody's concern. */
  Future<Reply> replyNone(String operation, Value... arguments) {
    return operation(operation, arguments).map(Reply.NONE);
  }

  static Future<Reply> reply(Value value) {
    return Future.succeededFuture(Reply.of(value));
  }

  /** The class of an argument, as Python's errors spell it. */
  String typeName(int index) {
    RefValue proxied = PythonParts.proxied(bound[index]);
    return proxied == null ? bound[index].typeName() : setup.contents().proxyName(proxied);
  }

  /** Of an argument that may be a proxy: the value that an operation takes in its place, to hold its items. */
  Future<Value> iterable(int index) {
    return setup.contents().iterable(bound[index], caller, Iteration.LONGEST_KEPT);
  }

  /** Likewise, of a mapping or pairs. */
  Future<Value> mapping(int index) {
    return setup.contents().mapping(bound[index], caller, Iteration.LONGEST_KEPT);
  }

  /** The same of items that an operation only reads, or answers with. */
  Future<Value> read(int index) {
    return setup.contents().read(bound[index], caller);
  }

  /** The text of an operation, with proxies in it shown as Python shows them. */
  Future<Reply> text(String operation) {
    return operation(operation).map(text -> Reply.of(Value.of(PythonText.withProxies(
        ((StringValue) text).value(), setup.table()))));
  }
}
