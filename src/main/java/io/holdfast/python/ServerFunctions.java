package io.holdfast.python;

import io.holdfast.value.PythonInstance;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.List;

/**
 * The functions of the server itself. Each call has a connection of its own.
 *
 * @param loop the event loop of the connections; objects that they create run on it
 */
record ServerFunctions(PythonSetup setup, EventLoop loop) {
  /** A failure reaches the client as a RemoteError. */
  Future<Reply> run(Request request) {
    List<Value> arguments = request.arguments();
    ObjectTable table = setup.table();
    switch (request.method()) {
      case "dummy":
        return Future.succeededFuture(Reply.NONE);
      case "create":
        return create(request);
      case "incref":
        return setup.find(text(arguments, 0)).map(referent -> {
          table.increase(referent);
          setup.holds().refer(text(arguments, 0), 1);
          return Reply.NONE;
        });
      case "decref":
        return setup.find(text(arguments, 0)).map(referent -> {
          table.decrease(referent);
          setup.holds().refer(text(arguments, 0), -1);
          return Reply.NONE;
        });
      case "get_methods":
        return setup.find(identOfToken(arguments)).map(referent ->
            Reply.of(Reply.names(referent.adapter().exposed())));
      case "number_of_objects":
        return Invocation.reply(Value.of(table.counted()));
      case "debug_info":
        return table.debugInfo().map(Reply::of);
      case "shutdown":
        throw Raised.builtin("PermissionError", "a client cannot shut down this host; send SIGTERM to its process");
      default:
        throw Raised.builtin("AssertionError", Value.of(request.method()) + " unrecognized");
    }
  }

  private Future<Reply> create(Request request) {
    String typeid = text(request.arguments(), 0);
    return setup.typeids().create(setup, loop, typeid, request.arguments().subList(1, request.arguments().size()),
        request.named()).map(referent -> Reply.of(Value.tuple(Value.of(LockAdapters.isShared(referent)
            ? setup.holds().created(setup.table().numbered(referent)) : referent.ident()),
            Reply.names(referent.adapter().exposed()))));
  }

  private static String text(List<Value> arguments, int index) {
    if (arguments.size() > index && arguments.get(index) instanceof StringValue text) {
      return text.value();
    }
    throw Raised.typeError("argument " + (index + 1) + " must be a str");
  }

  /** {@code Token(typeid, address, ident)}, as the value that an instance of Python's class is. */
  private static String identOfToken(List<Value> arguments) {
    PythonInstance token = arguments.size() == 1 ? PythonInstance.of(arguments.get(0)) : null;
    if (token != null && token.built() instanceof TupleValue state && state.items().size() == 3
        && state.items().get(2) instanceof StringValue ident) {
      return ident.value();
    }
    throw Raised.typeError("get_methods() takes a Token");
  }
}
