package io.holdfast.bench.matrix;

import io.holdfast.actor.Actors;
import io.holdfast.bench.matrix.Subjects.Box;
import io.holdfast.bench.matrix.Subjects.BoxView;
import io.holdfast.bench.matrix.Subjects.Order;
import io.holdfast.bench.matrix.Subjects.Row;
import io.holdfast.bench.payments.Basket;
import io.holdfast.bench.payments.BasketActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.holdfast.host.SharedVerticle;
import io.holdfast.server.HostVerticle;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The application of matrix.py: a host and the {@link Peer}. It also drives the interfaces that need the host's JVM.
 * The arguments are the file of the inputs, the ports, and the config of the host.
 */
public final class MatrixHost {
  static final String POOL = "threads";

  private MatrixHost() {
  }

  public static void main(String[] arguments) throws Exception {
    Driver.exitOnFailure();
    System.setProperty("java.rmi.server.hostname", Peer.LOOPBACK);
    Map<String, Input> inputs = Input.read(arguments[0]);
    List<Row> rows = inputs.get("large").pages().stream().flatMap(List::stream).toList();
    Vertx vertx = Vertx.vertx();
    vertx.deployVerticle(Actors.of(Subjects.ShelfActor.class, BasketActor.class)).await();
    vertx.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[2]))).await();
    SharedObjects objects = SharedObjects.connect(vertx).await();
    share(vertx, objects, inputs);
    Future.all(rows.stream().map(row -> objects.actor(Basket.class, row.customer() + "-" + row.placed())
        .place(row.customer(), row.placed(), row.cents(), row.note())).toList()).await();
    vertx.deployVerticle(new Peer(new JsonObject(arguments[1]), arguments[0] + ".log", rows)).await();

    // On one of the host's loops, the caller would share a thread with some objects by chance, and save them a wake-up.
    Context loop = ((VertxInternal) vertx).contextBuilder()
        .withEventLoop(((ContextInternal) Vertx.vertx().getOrCreateContext()).nettyEventLoop()).build();
    Map<String, Driver.Cells> interfaces = Map.of("futures", new FutureCells(objects, loop),
        "bus", JsonCells.ofBus(loop));
    System.out.println("READY {}");
    Driver.serve(inputs, interfaces, () -> books(objects));
  }

  private static void share(Vertx vertx, SharedObjects objects, Map<String, Input> inputs) {
    Function<String, BoxView> boxes = key -> objects.actor(BoxView.class, key);
    vertx.deployVerticle(SharedVerticle.perKey("box", Box.class, _ -> new Box(boxes))).await();
    for (Input input : inputs.values()) {
      vertx.deployVerticle(SharedVerticle.ofPlain("plain-" + input.kind(), new Subjects.Echo())).await();
      vertx.deployVerticle(SharedVerticle.durable("durable-" + input.kind(), Box.class, () -> new Box(boxes))).await();
      for (String name : input.locks()) {
        createInMemory(objects, "lock", name);
        createInMemory(objects, "rlock", "r" + name); // the type behind a blocking Lock
      }
    }
    for (String client : List.of("futures", "blocking", "stdlib", "python", "asyncio", "node")) {
      vertx.deployVerticle(SharedVerticle.ofPlain("bell-" + client, new Subjects.Bell())).await();
    }
    createInMemory(objects, "dict", "stock");
    createInMemory(objects, "queue", "jobs");
    createInMemory(objects, "topic", "news");
    Workers workers = Workers.attach(objects, POOL, 1);
    workers.offer("text", (String text) -> text).await();
    workers.offer("order", (Order order) -> order).await();
  }

  private static void createInMemory(SharedObjects objects, String type, String name) {
    objects.host().create(type, Optional.of(name), DictValue.of("durability", "memory")).await();
  }

  /** How many steps of each feature the objects have counted, and the items that are left in the queue. */
  private static JsonObject books(SharedObjects objects) {
    long passed = sum(objects, "box/", "passed");
    return JsonObject.of("durable", number(objects, "durable-text", "kept") + number(objects, "durable-order", "kept"),
        "key", sum(objects, "box/", "kept") - passed, "transaction", passed, "actor", sum(objects, "shelf/", "kept"),
        "left", number(objects, "jobs", "size"));
  }

  private static long number(SharedObjects objects, String object, String operation) {
    return ((IntValue) objects.call(object, operation).await()).value();
  }

  private static long sum(SharedObjects objects, String prefix, String field) {
    return objects.states(prefix, Map.class).totals(field).await().sum(field).longValueExact();
  }
}
