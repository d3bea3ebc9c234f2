package io.holdfast.bench.nodes;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.util.List;

/** What a program without Holdfast would use: a consumer on the event bus, and {@code SharedData}. */
final class WithVertx implements Sharing {
  private static final String ADDRESS = "scores.add";

  private final Vertx vertx;
  private AsyncMap<String, String> dict;
  private Counter counter;
  private List<String> locks;

  WithVertx(Vertx vertx) {
    this.vertx = vertx;
  }

  @Override
  public Future<?> offer() {
    Scores scores = new Scores();
    return vertx.deployVerticle(context -> vertx.eventBus().<JsonObject>consumer(ADDRESS, message ->
        message.reply(scores.add(message.body().getString("player"), message.body().getLong("points")))).completion());
  }

  @Override
  public Future<?> connect(List<String> keys) {
    locks = keys;
    return Future.all(vertx.sharedData().<String, String>getAsyncMap("dict").map(found -> dict = found),
        vertx.sharedData().getCounter(keys.get(0)).map(found -> counter = found));
  }

  @Override
  public Future<Long> score(String player, long points) {
    return vertx.eventBus().<Long>request(ADDRESS, JsonObject.of("player", player, "points", points))
        .map(Message::body);
  }

  @Override
  public Future<Void> set(String key, String value) {
    return dict.put(key, value);
  }

  @Override
  public Future<String> get(String key) {
    return dict.get(key);
  }

  @Override
  public Future<Long> increment() {
    return counter.incrementAndGet();
  }

  @Override
  public Future<Void> lockAndUnlock(int caller) {
    return vertx.sharedData().withLock(locks.get(caller), Future::succeededFuture);
  }
}
