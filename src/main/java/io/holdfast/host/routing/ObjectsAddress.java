package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOperations;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.BusCall;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * The host's addresses on the event bus, for verticles of the cluster that send plain messages instead of using a
 * client.
 *
 * <ul>
 * <li>{@code holdfast.object.NAME}: a call of that object wherever it lives, for messages that are sent on this node.
 * <li>{@value #OBJECTS}: with the header {@code object: NAME} a call of that object wherever it lives, without the
 * header a call of the host itself ({@link HostOperations}); the body is the JSON of {@link BusCall}.
 * <li>{@value #SESSIONS}: {@code {"op": "open", "lease": ms}} answers {@code {"session", "secret", "lease",
 * "address"}}; the session ends when its lease runs out, so send {@code {"op": "renew", "session", "secret"}} to that
 * address more often than that, and {@code {"op": "close", …}} in the end.
 * </ul>
 *
 * <p>On a node that runs Holdfast, as a host or as a client, such a message is routed directly and fails promptly if
 * the object's host dies. On any other node of the cluster the event bus gives the message to any host. If that host
 * dies first, the message is lost and the sender is not told: set a send timeout there, and repeat what timed out. With
 * {@code session} and {@code call} a repeated call runs at most once.
 */
@ApiStatus.Internal
public final class ObjectsAddress {
  public static final String OBJECTS = "holdfast.objects";
  /** Nothing is sent here. A node without a host sees by this address that there is a cluster without a log. */
  public static final String WITHOUT_LOG = "holdfast.callers.without-log";
  static final String SESSIONS = "holdfast.sessions";
  private static final long DEFAULT_LEASE_MS = 10_000;

  private final Vertx vertx;
  private final LocalMessages messages;
  private final Connections sessions;
  private final BusDeparture departure;
  private final String ownSessions;
  private final boolean ownsObjects;
  private final Handler<DeliveryContext<Object>> shortcut = this::takeHere;
  private final List<MessageConsumer<?>> consumers = new CopyOnWriteArrayList<>();
  // Sessions of this address have no connection: each renewal attaches and detaches, which restarts the lease.
  private final Session.Attachment renewal = new Session.Attachment() {
    @Override
    public Future<Void> displaced() {
      return Future.succeededFuture();
    }

    @Override
    public boolean isConnection() {
      return false;
    }
  };

  public ObjectsAddress(Vertx vertx, Router router, Connections sessions, Scheduler clock, String nodeId,
      boolean ownsObjects, Predicate<String> listensHere) {
    this.vertx = vertx;
    messages = new LocalMessages(clock::nowMs, listensHere, router::call);
    this.sessions = sessions;
    departure = new BusDeparture(vertx, clock);
    this.ownSessions = SESSIONS + "." + nodeId;
    this.ownsObjects = ownsObjects;
  }

  public Future<Void> open() {
    vertx.eventBus().addOutboundInterceptor(shortcut);
    listen(ownSessions, this::receiveSession);
    return ownsObjects ? openToOtherNodes() : registered();
  }

  /** Takes the messages of nodes without Holdfast, as each host that owns objects does. */
  public Future<Void> openToOtherNodes() {
    listen(OBJECTS, messages::receiveCall);
    listen(SESSIONS, this::receiveSession);
    return registered();
  }

  /** See {@link #WITHOUT_LOG}. */
  public Future<Void> showWithoutLog() {
    listen(WITHOUT_LOG, (message, body) -> { });
    return registered();
  }

  private Future<Void> registered() {
    return Future.join(consumers.stream().map(MessageConsumer::completion).toList()).mapEmpty();
  }

  private void listen(String address, BiConsumer<Message<?>, Object> receiver) {
    consumers.add(vertx.eventBus().consumer(address, message -> {
      departure.heard();
      receiver.accept(message, message.body());
    }));
  }

  /** Has other nodes send to other hosts. Completes when the messages that were on their way here have arrived. */
  public Future<Void> drain() {
    return departure.leave(consumers.stream().filter(MessageConsumer::isRegistered).map(MessageConsumer::address)
        .toList());
  }

  public Future<Void> close() {
    vertx.eventBus().removeOutboundInterceptor(shortcut);
    return Future.join(consumers.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  /** Messages sent here stay here. */
  private void takeHere(DeliveryContext<Object> delivery) {
    if (delivery.message().address().equals(SESSIONS)) {
      receiveSession(delivery.message(), delivery.body());
      LocalMessages.taken(delivery);
    } else {
      messages.take(delivery);
    }
  }

  private void receiveSession(Message<?> message, Object sent) {
    try {
      if (!(sent instanceof JsonObject body)) {
        throw new BadArguments("send a JSON object {\"op\": \"open\", \"lease\": ms}");
      }
      session(body).onSuccess(message::reply)
          .onFailure(e -> BusCall.refuse(message, Call.errorOf(e)));
    } catch (HoldfastException e) {
      BusCall.refuse(message, e);
    } catch (ClassCastException | IllegalArgumentException e) {
      BusCall.refuse(message, new BadArguments("the message at " + SESSIONS + " is malformed: " + e.getMessage()));
    }
  }

  private Future<JsonObject> session(JsonObject body) {
    String operation = String.valueOf(body.getString("op"));
    Long lease = body.getLong("lease");
    switch (operation) {
      case "open":
        Session opened = sessions.open(lease == null ? DEFAULT_LEASE_MS : lease, "", ClientInfo.NONE,
            Caller.DECLARED_ONLY, renewal);
        sessions.detach(opened, renewal);
        return opened.kept().map(kept -> new JsonObject().put("session", opened.id()).put("lease", opened.leaseMs())
            .put("secret", Base64.getEncoder().encodeToString(opened.secret())).put("address", ownSessions));
      case "renew":
        return sessions.resume(body.getString("session"), secret(body), renewal).map(session -> {
          sessions.detach(session, renewal);
          return new JsonObject();
        });
      case "close":
        return sessions.resume(body.getString("session"), secret(body), renewal).compose(sessions::end)
            .map(new JsonObject());
      default:
        throw new BadArguments("the operations at " + SESSIONS + " are open, renew and close, not '"
            + HoldfastException.shortened(operation) + "'");
    }
  }

  private static byte[] secret(JsonObject body) {
    if (body.getString("session") == null || body.getString("secret") == null) {
      throw new BadArguments("'session' and 'secret' are missing; send those that 'open' returned");
    }
    return Base64.getDecoder().decode(body.getString("secret"));
  }
}
