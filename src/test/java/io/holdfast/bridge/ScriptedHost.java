package io.holdfast.bridge;

import io.holdfast.wire.AuthProof;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A host that says what a test tells it to. It does the handshake and answers pings by itself; the script gets every
 * other frame, and the connection that it came on.
 */
final class ScriptedHost {
  private static final byte[] CHALLENGE = new byte[AuthProof.CHALLENGE_BYTES];
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  /** What the host says on one connection. */
  record Connection(NetSocket socket) {
    void answer(JsonObject frame, JsonObject body) {
      say(new JsonObject().put("type", "message").put("address", frame.getString("replyAddress")).put("body", body));
    }

    void result(JsonObject frame, Object result) {
      answer(frame, new JsonObject().put("result", result));
    }

    /** A result that the client shall confirm. */
    void taken(JsonObject frame, Object result) {
      answer(frame, new JsonObject().put("result", result).put("confirm", true));
    }

    void refuse(JsonObject frame, int code, String name, String message) {
      say(new JsonObject().put("type", "err").put("address", frame.getString("replyAddress")).put("failureCode", code)
          .put("message", message).put("error", new JsonObject().put("code", name).put("message", message)));
    }

    void say(JsonObject frame) {
      Buffer json = frame.toBuffer();
      socket.write(Buffer.buffer().appendInt(json.length()).appendBuffer(json));
    }
  }

  private final JsonObject welcome;
  private final BiConsumer<JsonObject, Connection> script;
  private final NetServer server;
  private final Set<NetSocket> sockets = ConcurrentHashMap.newKeySet();
  private final List<JsonObject> heard = new CopyOnWriteArrayList<>();
  private volatile boolean refusing;
  private volatile Consumer<Connection> pinged = from -> from.say(new JsonObject().put("type", "pong"));

  /** @param welcome more of what the host says in the handshake */
  ScriptedHost(Vertx vertx, JsonObject welcome, BiConsumer<JsonObject, Connection> script) {
    this.welcome = welcome;
    this.script = script;
    server = vertx.createNetServer().connectHandler(this::connected);
  }

  Future<ScriptedHost> open() {
    return server.listen(0, "127.0.0.1").map(this);
  }

  int port() {
    return server.actualPort();
  }

  private void connected(NetSocket socket) {
    if (refusing) {
      socket.close();
      return;
    }
    sockets.add(socket);
    socket.closeHandler(gone -> sockets.remove(socket));
    Connection connection = new Connection(socket);
    RecordParser frames = RecordParser.newFixed(4);
    boolean[] isLength = {true};
    frames.handler(bytes -> {
      if (isLength[0]) {
        frames.fixedSizeMode(bytes.getInt(0));
      } else {
        frames.fixedSizeMode(4);
        frame(bytes.toJsonObject(), connection);
      }
      isLength[0] = !isLength[0];
    });
    socket.handler(frames);
  }

  private void frame(JsonObject frame, Connection connection) {
    JsonObject body = frame.getJsonObject("body");
    if (frame.getString("type").equals("ping")) {
      pinged.accept(connection);
    } else if (!frame.getString("address").equals("holdfast.auth") || body.getString("op").equals("advise")) {
      heard.add(frame);
      script.accept(frame, connection);
    } else if (body.getString("op").equals("hello")) {
      connection.answer(frame, new JsonObject().put("challenge", BASE64.encodeToString(CHALLENGE)).put("protocol", 1)
          .put("server", welcome.getString("server")));
    } else if (body.getString("op").equals("prove")) {
      heard.add(frame);
      connection.answer(frame, proof(frame)
          .put("session", "s").put("secret", BASE64.encodeToString(CHALLENGE)).put("lease", body.getLong("lease"))
          .put("resumed", body.getJsonObject("resume") != null).put("cluster", false).put("frame", 1 << 20)
          .put("calls", 4_096).put("spare_calls", 0).mergeIn(welcome));
    } else {
      heard.add(frame);
      script.accept(frame, connection);
      connection.answer(frame, new JsonObject());
      connection.socket().close();
    }
  }

  /** An answer to that frame which proves the key. */
  static JsonObject proof(JsonObject frame) {
    byte[] nonce = Base64.getDecoder().decode(frame.getJsonObject("body").getString("nonce"));
    return new JsonObject().put("proof", BASE64.encodeToString(AuthProof.server(RawClient.KEY, CHALLENGE, nonce)));
  }

  /** From now on, this answers pings. */
  void onPing(Consumer<Connection> answer) {
    pinged = answer;
  }

  /** The bodies that came for this operation, or to this address, in their order. */
  List<JsonObject> heard(String operationOrAddress) {
    return heard.stream().filter(frame -> operationOrAddress.equals(frame.getString("address"))
        || operationOrAddress.equals(frame.getJsonObject("body").getString("op")))
        .map(frame -> frame.getJsonObject("body")).toList();
  }

  /** Closes all connections, as a host that stops, and refuses new ones until {@link #accept}. */
  void leave() {
    refusing = true;
    sockets.forEach(NetSocket::close);
  }

  void accept() {
    refusing = false;
  }

  Future<Void> close() {
    return server.close();
  }

  /** What a host says of an object that it finds or makes. */
  static JsonObject made(JsonObject create, long incarnation) {
    JsonArray args = create.getJsonObject("body").getJsonArray("args");
    return new JsonObject().put("name", args.getString(1)).put("type", args.getString(0))
        .put("incarnation", incarnation).put("created", true);
  }
}
