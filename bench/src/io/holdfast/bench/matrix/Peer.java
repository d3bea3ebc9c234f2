package io.holdfast.bench.matrix;

import io.holdfast.bench.matrix.Subjects.Row;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/** Each feature written by hand in the smallest way, behind RMI, a consumer, a web handler and a socket. */
final class Peer extends VerticleBase implements PeerCalls {
  static final String NAME = "peer";
  static final String LOOPBACK = "127.0.0.1";
  static final RMIServerSocketFactory SOCKETS = port -> new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
  private static final int LOG_BYTES = 16 << 20;

  private final JsonObject ports;
  private final RandomAccessFile log;
  private final Map<String, Object> kept = new HashMap<>();
  private final Map<String, Object> entries = new HashMap<>();
  /** Apart from the entries, whose JSON RMI cannot send. */
  private final Map<String, Object> records = new HashMap<>();
  private final Map<String, Long> passed = new HashMap<>();
  private final Queue<Object> jobs = new ArrayDeque<>();
  private final Set<String> held = new HashSet<>();
  private final Map<String, Listener> listeners = new HashMap<>();
  private final Map<String, TreeMap<Long, Row>> index = new HashMap<>();
  private final Executor pool = Executors.newSingleThreadExecutor();

  Peer(JsonObject ports, String file, List<Row> rows) throws IOException {
    this.ports = ports;
    log = new RandomAccessFile(file, "rw");
    log.write(new byte[LOG_BYTES]); // as in Holdfast's log, a sync then need not store a new length
    log.getFD().sync();
    rows.forEach(row -> index.computeIfAbsent(row.customer(), _ -> new TreeMap<>()).put(row.placed(), row));
    LocateRegistry.createRegistry(ports.getInteger("rmi"), null, SOCKETS)
        .rebind(NAME, UnicastRemoteObject.exportObject(this, 0, null, SOCKETS));
  }

  @Override
  public synchronized Object call(String operation, String key, Object value) throws IOException {
    return switch (operation) {
      case "echo" -> value;
      case "keep" -> keep(key, value, List.of(key, value));
      case "pass" -> keep(key, value, List.of(key, value, passed.merge(key, 1L, Long::sum)));
      case "set" -> entries.put(key, value) == null;
      case "get" -> entries.get(key);
      case "map.put" -> records.put(key, value);
      case "map.get" -> records.get(key);
      case "put" -> jobs.add(value);
      case "take" -> jobs.remove();
      case "acquire" -> held.add(key);
      case "release" -> held.remove(key);
      case "listen" -> listeners.put(key, (Listener) value) == null;
      case "ring" -> {
        listeners.get(key).hear(value);
        yield true;
      }
      case "publish" -> vertx.eventBus().publish(key, value) != null;
      case "search" -> index.get(key).descendingMap().values().stream().limit((Integer) value).toList();
      case "apply" -> CompletableFuture.supplyAsync(() -> value, pool).join();
      default -> throw new IllegalArgumentException(operation);
    };
  }

  private Object keep(String key, Object value, List<Object> change) throws IOException {
    kept.put(key, value);
    if (log.getFilePointer() >= LOG_BYTES) {
      log.seek(0);
    }
    log.write(Json.encodeToBuffer(change).getBytes());
    log.getChannel().force(false);
    return value;
  }

  static JsonObject request(String operation, String key, Object value) {
    return JsonObject.of("op", operation, "key", key, "value", value);
  }

  private JsonObject answer(JsonObject request) {
    try {
      return JsonObject.of("result",
          Input.json(call(request.getString("op"), request.getString("key"), request.getValue("value"))));
    } catch (IOException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public Future<?> start() {
    vertx.eventBus().<JsonObject>consumer(NAME, message -> message.reply(answer(message.body())));
    Router router = Router.router(vertx);
    router.post("/call").handler(http -> http.request().body().map(body -> answer(body.toJsonObject()))
        .onComplete(http::json, http::fail));
    return Future.all(vertx.createHttpServer().requestHandler(router).listen(ports.getInteger("web"), LOOPBACK),
        vertx.createNetServer().connectHandler(this::serveLines).listen(ports.getInteger("lines"), LOOPBACK));
  }

  private synchronized void serveLines(NetSocket socket) {
    listeners.put("node", event -> socket.write(line(JsonObject.of("event", event))));
    AtomicReference<Buffer> begun = new AtomicReference<>(Buffer.buffer());
    socket.handler(bytes -> { // one request comes at a time, so nothing needs to search for its end
      begun.get().appendBuffer(bytes);
      if (bytes.getByte(bytes.length() - 1) == '\n') {
        socket.write(line(answer(begun.getAndSet(Buffer.buffer()).toJsonObject())));
      }
    });
  }

  private static Buffer line(JsonObject json) {
    return json.toBuffer().appendByte((byte) '\n');
  }
}
