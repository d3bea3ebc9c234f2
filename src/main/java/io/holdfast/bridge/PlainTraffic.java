package io.holdfast.bridge;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.value.IntValue;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The plain event-bus traffic of one client. Its frames are those of the stock Vert.x bridge. On the event loop of its
 * connection only.
 */
final class PlainTraffic {
  private static final int LONGEST_ADDRESS = 1_000;
  private static final long LONGEST_TIMEOUT_MS = 3_600_000;

  private final BridgeConnection connection;
  private final BridgeOptions options;
  private final Principal principal;
  private final ContextInternal context;
  private final EventBus bus;
  private final Map<String, MessageConsumer<?>> registered = new HashMap<>();
  private final Map<String, Message<?>> asked = new HashMap<>(); // unanswered by the client; by reply address
  private int requests; // of the client, unanswered

  PlainTraffic(BridgeConnection connection, BridgeOptions options, Principal principal) {
    this.connection = connection;
    this.options = options;
    this.principal = principal;
    context = connection.loop().context();
    Vertx vertx = context.owner(); // VertxInternal.eventBus has another signature in Vert.x 5.0
    bus = vertx.eventBus();
  }

  boolean mayRead() {
    return requests < options.callsInFlight;
  }

  // ---------------------------------------------------------------- from the client

  /** Why the user may not send this frame; null if permitted. */
  Denied refusal(InboundFrame frame) {
    return switch (frame.type) {
      case SEND, PUBLISH -> asked.containsKey(frame.address) || principal.maySendTo(frame.address) ? null
          : principal.deniedAddress("send to", frame.address);
      case REGISTER -> principal.mayRegisterAt(frame.address) ? null
          : principal.deniedAddress("register at", frame.address);
      default -> null;
    };
  }

  void handle(InboundFrame frame) {
    requireLength("address", frame.address);
    if (frame.replyAddress != null) {
      requireLength("replyAddress", frame.replyAddress);
    }
    ContextInternal before = context.beginDispatch(); // so that answers and messages arrive on this event loop
    try {
      switch (frame.type) {
        case SEND -> send(frame);
        case PUBLISH -> {
          requirePermitted(options.permittedInbound, "send to", frame.address);
          bus.publish(frame.address, body(frame), delivery(frame));
        }
        case REGISTER -> register(frame.address);
        default -> unregister(frame.address);
      }
    } finally {
      context.endDispatch(before);
    }
  }

  private static void requireLength(String field, String text) {
    if (text.isEmpty() || text.length() > LONGEST_ADDRESS) {
      throw new BadArguments("\"" + field + "\" must have 1 to " + LONGEST_ADDRESS + " characters, not "
          + text.length());
    }
  }

  private static void requirePermitted(List<Pattern> permitted, String action, String address) {
    if (permitted.stream().noneMatch(pattern -> pattern.matcher(address).matches())) {
      throw new Denied("the host's settings do not permit clients to " + action + " '"
          + HoldfastException.shortened(address) + "'");
    }
  }

  private void send(InboundFrame frame) {
    String address = frame.address;
    String replyAddress = frame.replyAddress;
    Message<?> question = asked.get(address);
    if (question == null) {
      requirePermitted(options.permittedInbound, "send to", address);
      if (frame.failureCode != null) {
        throw new Denied("'" + HoldfastException.shortened(address) + "' does not wait for an answer of this client");
      }
    }
    Object body = body(frame);
    DeliveryOptions delivery = delivery(frame);
    asked.remove(address);
    if (replyAddress != null) {
      requests++;
      Future<Message<Object>> answer = question == null ? bus.request(address, body, delivery)
          : question.replyAndRequest(body, delivery);
      answer.onComplete(done -> answered(address, replyAddress, done));
    } else if (question == null) {
      bus.send(address, body, delivery);
    } else if (frame.failureCode == null) {
      question.reply(body, delivery);
    } else {
      question.fail(frame.failureCode, frame.failureMessage);
    }
  }

  private static Object body(InboundFrame frame) {
    Object body;
    try {
      body = new JsonObject(Buffer.buffer(frame.toBytes())).getValue("body");
    } catch (DecodeException e) {
      throw new BadArguments("the body cannot be read: " + e.getMessage().lines().findFirst().orElse(""));
    }
    if (body instanceof BigInteger) {
      throw new BadArguments("a body that is an integer may have at most 64 bits");
    }
    return body;
  }

  private static DeliveryOptions delivery(InboundFrame frame) {
    DeliveryOptions delivery = new DeliveryOptions();
    frame.headers.forEach((name, value) -> {
      switch (name) {
        case "timeout" -> delivery.setSendTimeout(timeout(value));
        case "localOnly" -> delivery.setLocalOnly(Boolean.parseBoolean(value.toString()));
        case "codecName" -> throw new BadArguments("the header 'codecName' is not allowed: bodies are always JSON");
        default -> delivery.addHeader(name, value.toString());
      }
    });
    return delivery;
  }

  private static long timeout(Object value) {
    long timeout = -1;
    if (value instanceof IntValue number) {
      timeout = number.value();
    } else if (value instanceof String text && text.matches("[0-9]{1,9}")) {
      timeout = Long.parseLong(text);
    }
    if (timeout < 1 || timeout > LONGEST_TIMEOUT_MS) {
      throw new BadArguments("the header 'timeout' must be 1 to " + LONGEST_TIMEOUT_MS + " ms");
    }
    return timeout;
  }

  private void register(String address) {
    requirePermitted(options.permittedOutbound, "register at", address);
    if (registered.containsKey(address)) {
      return; // a second consumer would deliver everything twice
    }
    if (registered.size() >= options.registrations) {
      throw new TooLarge("this connection is registered at " + registered.size() + " addresses, its limit; "
          + "unregister some first");
    }
    registered.put(address, bus.consumer(address, message -> relay(message, address, message.isSend())));
  }

  private void unregister(String address) {
    MessageConsumer<?> consumer = registered.remove(address);
    if (consumer == null) {
      throw new NoSuchObject("this connection is not registered at '" + HoldfastException.shortened(address) + "'");
    }
    consumer.unregister();
  }

  // ---------------------------------------------------------------- to the client

  private void answered(String address, String replyAddress, AsyncResult<Message<Object>> answer) {
    requests--;
    if (answer.succeeded()) {
      relay(answer.result(), replyAddress, true);
      return;
    }
    ReplyException failure = (ReplyException) answer.cause();
    connection.relay(new JsonObject().put("type", "err").put("address", replyAddress).put("sourceAddress", address)
        .put("failureCode", failure.failureCode()).put("failureType", failure.failureType().name())
        .put("message", failure.getMessage()));
  }

  private void relay(Message<?> message, String address, boolean send) {
    JsonObject headers = new JsonObject();
    message.headers().forEach(header -> headers.put(header.getKey(), header.getValue()));
    JsonObject frame = new JsonObject().put("type", "message").put("address", address).put("headers", headers)
        .put("send", send);
    if (message.body() != null) {
      frame.put("body", message.body());
    }
    if (message.replyAddress() != null) {
      frame.put("replyAddress", message.replyAddress());
      asked.put(message.replyAddress(), message);
    }
    if (asked.size() > options.unanswered) {
      connection.endBecauseOf(new TooLarge("this client has not answered " + options.unanswered
          + " requests from the event bus, its limit"));
    } else {
      connection.relay(frame);
    }
  }

  void close() {
    registered.values().forEach(MessageConsumer::unregister);
  }
}
