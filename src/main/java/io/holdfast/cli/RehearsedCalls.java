package io.holdfast.cli;

import io.holdfast.client.SharedObjects;
import io.holdfast.connection.Connection;
import io.holdfast.connection.ConnectionOptions;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import io.vertx.core.net.HostAndPort;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The most common calls of programs, for the {@link Rehearsal}. Blocks its thread. */
final class RehearsedCalls {
  private static final int ROUNDS_FOR_EACH_OBJECT = 25;

  private final Vertx vertx = Vertx.vertx();
  private final String key;
  private final int rounds;

  RehearsedCalls(String key, int rounds) {
    this.key = key;
    this.rounds = rounds;
  }

  void overBridge(String address) {
    SharedObjects objects = SharedObjects.connect(vertx, address, key).await();
    SharedCounter counter = objects.counter("counter");
    SharedLock lock = objects.lock("lock");
    var dict = objects.dict("dict", String.class, Integer.class);
    var queue = objects.queue("queue", String.class);
    for (int i = 0; i < rounds; i++) {
      counter.add(1).await();
      dict.set("key", i).compose(set -> dict.get("key")).await();
      queue.put("job").compose(put -> queue.get()).await();
      lock.acquire().compose(held -> lock.release()).await();
    }
    objects.close().await();
  }

  /** As the proxies of {@code multiprocessing.managers} call. */
  void asPython(String address) {
    HostAndPort at = HostAndPort.parseAuthority(address, -1);
    for (int done = 0; done < rounds; done += ROUNDS_FOR_EACH_OBJECT) {
      Value list = create(at, "list");
      Value dict = create(at, "dict");
      Value queue = create(at, "Queue");
      Connection proxies = connect(at);
      ask(proxies, Value.none(), "accept_connection", Value.of("MainProcess"));
      for (int i = 0; i < ROUNDS_FOR_EACH_OBJECT; i++) {
        ask(proxies, list, "append", Value.list(Value.of(i)));
        ask(proxies, list, "__len__");
        ask(proxies, dict, "__setitem__", Value.of(i), Value.of("value"));
        ask(proxies, dict, "__getitem__", Value.of(i));
        ask(proxies, queue, "put", Value.of(i));
        ask(proxies, queue, "get");
      }
      proxies.close().await();
      List.of(list, dict, queue).forEach(object -> askServer(at, "decref", object));
    }
  }

  private Value create(HostAndPort at, String typeid) {
    Value object = ((TupleValue) askServer(at, "create", Value.of(typeid))).items().get(0);
    askServer(at, "incref", object);
    askServer(at, "decref", object);
    return object;
  }

  private Value askServer(HostAndPort at, String function, Value argument) {
    Connection once = connect(at);
    Value result = ask(once, Value.none(), function, argument);
    once.close().await();
    return result;
  }

  private Connection connect(HostAndPort at) {
    return Connection.connect(vertx, at.host(), at.port(), new ConnectionOptions(key.getBytes(StandardCharsets.UTF_8)))
        .await();
  }

  private static Value ask(Connection connection, Value object, String method, Value... arguments) {
    Value request = Value.tuple(object, Value.of(method), Value.tuple(arguments), DictValue.of());
    List<Value> reply = ((TupleValue) connection.send(request).compose(sent -> connection.receive()).await()).items();
    if (!reply.get(0).equals(Value.of("#RETURN"))) {
      throw new IllegalStateException("the rehearsal of " + method + " failed; please report this: " + reply);
    }
    return reply.get(1);
  }
}
