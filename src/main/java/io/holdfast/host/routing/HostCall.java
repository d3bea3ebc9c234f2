package io.holdfast.host.routing;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.session.Session;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call of one of the host's own operations: who asks, what they may do, and how to pass the call to another node.
 *
 * @param call null if the host itself asks
 * @param session null unless a user with a session asks
 * @param alone whether only this host is asked, as other nodes do it
 */
@ApiStatus.Internal
public record HostCall(Call call, Principal user, Session session, boolean alone, Directory directory) {
  /** The operation by which clients watch an object. It shows the states of actors, too. */
  public static final String WATCH = "facts";

  static HostCall trusted(Directory directory, boolean alone) {
    return new HostCall(null, Principal.TRUSTED, null, alone, directory);
  }

  HostCall of(Call other) {
    return new HostCall(other, user, session, alone, directory);
  }

  long deadlineMs() {
    return call == null ? Call.NO_DEADLINE : call.deadlineMs();
  }

  public boolean isTrusted() {
    return user == Principal.TRUSTED;
  }

  /** Throws {@code Denied} unless the user has the right. */
  public void require(Right right, String operation, String actor) {
    switch (right) {
      case NOTHING, OWN_CHECK -> { }
      case HOST, HOST_READS -> require("", "host", operation, right == Right.HOST_READS);
      case ACTOR -> require(actor, HostService.typeOfActor(actor), operation, false);
      case WATCH -> watched(actor);
      case EDIT -> {
        require(Right.ACTOR, operation, actor);
        watched(actor);
      }
      // No name has a star, so only a pattern for all actors of the type covers this one.
      case EDIT_TYPE -> require(Right.EDIT, operation, HostService.typeOfActor(actor) + "/*");
      default -> throw new IllegalStateException("nothing checks " + right);
    }
  }

  public void require(String object, String type, String operation, boolean reads) {
    if (!user.may(object, type, operation, reads)) {
      throw user.denied(object, operation);
    }
  }

  public String watched(String actor) {
    require(actor, HostService.typeOfActor(actor), WATCH, true);
    return actor;
  }

  /** Has the leader of the name's partition run this call, perhaps twice. */
  public <T> Future<T> passToOwner(String name) {
    return askOwner(name, call.operation(), arguments());
  }

  /** Has another node run this call, for itself alone. */
  <T> Future<T> passTo(String node) {
    return ask(node, call.operation(), arguments());
  }

  private Object[] arguments() {
    return HostService.MODEL.operation(call.operation()).bind(call.arguments());
  }

  /** Has the leader of the name's partition run an operation. It must be harmless to run it twice. */
  @SuppressWarnings("unchecked") // the model knows the result's type
  <T> Future<T> askOwner(String name, String operation, Object... arguments) {
    OperationModel model = HostService.MODEL.operation(operation);
    return alone ? Future.failedFuture(NodeLink.ELSEWHERE)
        : directory.askLeader(name, data(model, arguments)).map(result -> (T) model.resultObject(result));
  }

  private CallData data(OperationModel model, Object... arguments) {
    return new CallData(CallTarget.of(""), model.name(), model.arguments(arguments), Caller.anonymous(), deadlineMs(),
        null, null);
  }

  /** Has another node run an operation, for itself alone. */
  @SuppressWarnings("unchecked") // the model knows the result's type
  <T> Future<T> ask(String node, String operation, Object... arguments) {
    OperationModel model = HostService.MODEL.operation(operation);
    PromisedCall call = new PromisedCall(data(model, arguments));
    directory.forward(node, call);
    return call.answer().map(result -> (T) model.resultObject(result)).recover(e -> Future.failedFuture(
        model.reads() ? HoldfastException.ofCallNotMade(e) : e)); // it does not matter whether a read ran
  }
}
