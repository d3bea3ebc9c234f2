package io.holdfast.host.routing;

import io.holdfast.model.Call;
import io.holdfast.object.BusCall;
import io.holdfast.object.ObjectVerticle;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * Takes the calls that this node sends on the event bus. Holdfast knows the way, and hears when a host dies; the event
 * bus does not. No address of an object is registered in the cluster: there may be millions, and an actor has one
 * before it exists.
 *
 * @param listensHere whether an object has a consumer at its own address
 */
@ApiStatus.Internal
public record LocalMessages(LongSupplier nowMs, Predicate<String> listensHere, Consumer<Call> next) {
  private static final String OBJECT_HEADER = "object";

  /** As an outbound interceptor. It also takes a published call, which would else run once for each host, or never. */
  public void take(DeliveryContext<Object> delivery) {
    Message<Object> message = delivery.message();
    String name = message.address().startsWith(ObjectVerticle.ADDRESS_PREFIX)
        ? message.address().substring(ObjectVerticle.ADDRESS_PREFIX.length()) : "";
    if (message.address().equals(ObjectsAddress.OBJECTS)) {
      receiveCall(message, delivery.body()); // not message.body(): it has none before it is sent
    } else if (name.isEmpty() || listensHere.test(name)) {
      delivery.next();
      return;
    } else {
      BusCall.receiveAtItsAddress(message, delivery.body(), name, nowMs.getAsLong(), next);
    }
    taken(delivery);
    if (!delivery.send() && !name.isEmpty()) {
      message.headers().set(ObjectVerticle.ROUTED, "true");
      delivery.next(); // other consumers may listen there
    }
  }

  static void taken(DeliveryContext<Object> delivery) {
    if (delivery.message().replyAddress() == null) {
      WriteFuture.complete(delivery);
    }
  }

  /** A message to {@value ObjectsAddress#OBJECTS}. */
  void receiveCall(Message<?> message, Object sent) {
    String object = message.headers().get(OBJECT_HEADER);
    BusCall.receive(message, sent, object == null ? "" : object, nowMs.getAsLong(), next);
  }
}
