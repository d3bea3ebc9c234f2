package io.holdfast.python;

import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.Optional;

/** Calls the objects of the host, and the host itself, for Python clients. Thread-safe. */
record PythonCalls(Host host) {
  /** Calls an operation; the future completes on whatever thread the call ended at. */
  Future<Value> call(Caller caller, String object, String operation, Arguments arguments) {
    return send(new PythonCall(caller, object, operation, arguments));
  }

  /** Sends a call; the future completes on whatever thread it ended at. */
  Future<Value> send(PythonCall call) {
    host.router().call(call);
    return call.answer();
  }

  /** Makes an anonymous object, on that event loop. */
  Future<RefValue> createOn(EventLoop loop, String type, DictValue options) {
    return host.createOn(loop, type, options).map(PythonCalls::reference);
  }

  /** Whether this host can make objects of the type, other than actors. */
  boolean hasType(String type) {
    return host.types().stream().filter(model -> !host.actorTypes().contains(model))
        .anyMatch(model -> model.name().equals(type));
  }

  /** The object of that name, if it lives on this host. */
  Optional<RefValue> here(String name) {
    return host.here(name).map(PythonCalls::reference);
  }

  private static RefValue reference(HostOperations.Created object) {
    return new RefValue(object.name(), object.type(), object.incarnation());
  }

  /** Calls one of the host's own operations. */
  Future<Value> host(String operation, Value... arguments) {
    return call(Caller.anonymous(), "", operation, Arguments.positional(arguments));
  }
}
