package io.holdfast.contract;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.eventbus.bridge.tcp.impl.protocol.FrameHelper;
import io.vertx.ext.eventbus.bridge.tcp.impl.protocol.FrameParser;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Requests to the event bus from outside, through Vert.x's own TCP bridge. */
final class VertxBridgeConnection implements BusPath.Bus {
  private final NetSocket socket;
  private final AtomicLong requests = new AtomicLong();
  private final Map<String, Promise<JsonObject>> unanswered = new ConcurrentHashMap<>();

  VertxBridgeConnection(NetSocket socket) {
    this.socket = socket;
    socket.handler(new FrameParser(frame -> receive(frame.result())));
  }

  @Override
  public Future<JsonObject> request(String address, JsonObject body) {
    String replyAddress = Long.toString(requests.incrementAndGet());
    Promise<JsonObject> reply = Promise.promise();
    unanswered.put(replyAddress, reply);
    FrameHelper.sendFrame("send", address, replyAddress, new JsonObject().put("timeout", BusPath.LONGEST_MS), null,
        body, socket);
    return reply.future();
  }

  private void receive(JsonObject frame) {
    if (!frame.containsKey("address")) { // the bridge does not say which request it has refused
      unanswered.values().forEach(reply -> reply.tryFail(frame.encode()));
    } else if (frame.getString("type").equals("err")) {
      unanswered.remove(frame.getString("address")).tryFail(new ReplyException(
          ReplyFailure.valueOf(frame.getString("failureType")), frame.getInteger("failureCode"),
          frame.getString("message")));
    } else {
      unanswered.remove(frame.getString("address")).tryComplete(frame.getJsonObject("body"));
    }
  }
}
