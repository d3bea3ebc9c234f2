package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.session.Session;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The answers of one connection that contain something that was removed from an object, until the client confirms them.
 * The objects learn it a moment later, so that a client that takes one item after the other costs them nothing: its
 * next call confirms the answer before. On the event loop of the connection only.
 */
final class UnreadAnswers {
  /** A client repeats those that were on their way when its connection broke. Each costs all its objects a look. */
  static final int MOST_REPEATED = 100_000;
  /** Stands for the objects of an answer that an earlier connection has sent. No object has this name. */
  private static final String ANY = "";

  private final BridgeConnection connection;
  private final Host host;
  private final Session session;
  private final Caller caller;
  private final TreeMap<Long, List<String>> unread = new TreeMap<>(); // the objects of each call
  private final TreeMap<Long, List<String>> received = new TreeMap<>(); // what the objects have not been told
  private long floor;
  private int repeated;

  /** @param caller in whose name the objects are told */
  UnreadAnswers(BridgeConnection connection, Host host, Session session, Caller caller) {
    this.connection = connection;
    this.host = host;
    this.session = session;
    this.caller = caller;
  }

  void sent(BridgeCall call) {
    unread.put(call.caller().callId(), BatchRun.objectsOf(call));
  }

  void received(long call) {
    List<String> objects = unread.remove(call);
    if (objects != null) {
      tellSoon(call, objects);
    } else if (call >= floor) { // else a later call has confirmed it
      if (repeated == MOST_REPEATED) {
        throw new TooLarge("this connection has confirmed " + MOST_REPEATED + " answers that it did not get, the "
            + "limit; confirm the others with the floor of a call");
      }
      repeated++;
      tellSoon(call, List.of(ANY));
    }
  }

  private void tellSoon(long call, List<String> objects) {
    received.computeIfAbsent(call, first -> new ArrayList<>(1)).addAll(objects);
  }

  /** The client has all answers below this number, and says so to the objects itself. */
  void confirmedBelow(long number) {
    floor = Math.max(floor, number);
    if (!unread.isEmpty()) {
      unread.headMap(floor).clear();
    }
    if (!received.isEmpty()) {
      received.headMap(floor).clear();
    }
  }

  /** The client cannot use the answer of a batch: each object takes back what the batch removed from it. */
  void putBack(BridgeCall request) {
    List<Future<Boolean>> objects = new ArrayList<>();
    if (request.arguments().size() == 1 && request.arguments().value(0) instanceof IntValue batch) {
      for (String object : unread.getOrDefault(batch.value(), List.of(ANY))) {
        objects.add(settle(object, request.operation(), List.of(batch)));
      }
    }
    Future.join(objects).onSuccess(all -> request.succeed(Value.of(objects.stream().anyMatch(Future::result))))
        .onFailure(e -> request.fail((HoldfastException) e));
  }

  private Future<Boolean> settle(String object, String operation, List<Value> calls) {
    if (object.equals(ANY)) {
      return host.sessions().settle(session, operation, calls);
    }
    PromisedCall call = new PromisedCall(CallTarget.of(object), operation, Arguments.positional(calls), caller);
    host.router().call(call);
    return call.answer().map(Value::truth);
  }

  /** Tells the objects what the client has received. */
  void tell() {
    if (received.isEmpty()) {
      return;
    }
    Map<String, List<Value>> byObject = new HashMap<>();
    received.forEach((call, objects) -> objects.forEach(object ->
        byObject.computeIfAbsent(object, first -> new ArrayList<>()).add(Value.of(call))));
    received.clear();
    byObject.forEach((object, calls) -> settle(object, ObjectRuntime.RECEIVED, calls).onFailure(lost -> {
      if (lost instanceof Unavailable || lost instanceof Unknown) { // another host begins to own the object
        connection.run(() -> calls.forEach(call -> tellSoon(((IntValue) call).value(), List.of(object))));
      }
    }));
  }
}
