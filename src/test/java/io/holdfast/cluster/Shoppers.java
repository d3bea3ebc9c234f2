package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.Await;
import io.holdfast.kit.Seeds;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Customers of the shop in {@code examples/java-actors}. Each puts a few articles into a cart of its own. Some pay, and
 * the others walk away. In the end, each acknowledged article is in a paid cart or in one that was abandoned.
 */
final class Shoppers {
  static final List<String> ARTICLES = List.of("tea", "rice", "salt");
  private static final int AT_ONCE = 8;
  private static final long PAUSE_MS = 25; // hosts that start need the processors

  @SharedType("cart")
  interface Cart {
    Future<Integer> add(String sku, int count);

    Future<Map<String, Integer>> items();

    Future<Void> pay();
  }

  @SharedType("stock")
  interface Stock {
    Future<Void> reserve(int count);

    Future<Long> reserved();
  }

  record Abandoned(String cart, Map<String, Integer> items) {
  }

  private final Vertx vertx;
  private final SharedObjects objects;
  private final long pauseMs;
  private final AtomicInteger customers = new AtomicInteger();
  private final AtomicInteger calls = new AtomicInteger();
  private final Map<String, Integer> added = new ConcurrentHashMap<>(); // by "cart article"
  private final Map<String, Integer> doubtful = new ConcurrentHashMap<>(); // the same of calls that said Unknown
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final List<String> errors = new CopyOnWriteArrayList<>(); // also those that a fault may cause
  private final List<Future<Void>> ended = new ArrayList<>();
  private volatile boolean stopped;

  Shoppers(Vertx vertx, SharedObjects objects) {
    this(vertx, objects, PAUSE_MS);
  }

  /** @param pauseMs between two customers at each of the tills */
  Shoppers(Vertx vertx, SharedObjects objects, long pauseMs) {
    this.pauseMs = pauseMs;
    this.vertx = vertx;
    this.objects = objects;
    for (int seed = 0; seed < AT_ONCE; seed++) {
      Random random = Seeds.random(seed);
      ended.add(Future.future(end -> shop(random, end)));
    }
  }

  private void shop(Random random, Promise<Void> end) {
    if (stopped) {
      end.complete();
      return;
    }
    String key = "" + customers.getAndIncrement();
    Cart cart = objects.actor(Cart.class, key);
    List<Future<?>> answers = new ArrayList<>();
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      String article = ARTICLES.get(random.nextInt(ARTICLES.size()));
      int count = 1 + random.nextInt(5);
      answers.add(cart.add(article, count).andThen(done -> note(key + " " + article, count, done.cause())));
    }
    boolean pays = random.nextBoolean();
    Future.join(answers).transform(all -> pays ? cart.pay() : Future.succeededFuture())
        .onComplete(done -> vertx.setTimer(pauseMs, later -> shop(random, end)));
  }

  private void note(String entry, int count, Throwable failure) {
    if (failure == null) {
      added.merge(entry, count, Integer::sum);
      calls.incrementAndGet();
      return;
    }
    errors.add(failure.toString());
    if (failure instanceof Unknown) {
      doubtful.merge(entry, count, Integer::sum);
    } else if (!(failure instanceof Unavailable || failure instanceof HoldfastException.Timeout)) {
      failures.add(failure.toString());
    }
  }

  /** The calls that have failed or may not have run. */
  List<String> errors() {
    return List.copyOf(errors);
  }

  /** Waits until so many more articles were added. */
  void awaitCalls(int more) throws InterruptedException {
    int enough = calls.get() + more;
    until(more + " more calls", () -> Future.succeededFuture(calls.get() >= enough));
  }

  /** Asks again and again until the answer is true, also while no host answers. */
  void until(String what, Supplier<Future<Boolean>> isSo) throws InterruptedException {
    Promise<Void> so = Promise.promise();
    ask(isSo, so);
    try {
      await(so.future(), what);
    } finally {
      so.tryComplete();
    }
  }

  private void ask(Supplier<Future<Boolean>> isSo, Promise<Void> so) {
    isSo.get().otherwise(false).onSuccess(is -> {
      if (is) {
        so.tryComplete();
      } else if (!so.future().isComplete()) {
        vertx.setTimer(100, later -> ask(isSo, so));
      }
    });
  }

  private <T> List<T> ofAllCarts(Function<String, Future<T>> question) throws InterruptedException {
    List<T> answers = new ArrayList<>();
    for (int from = 0; from < customers.get(); from += 500) {
      answers.addAll(await(Future.all(IntStream.range(from, Math.min(from + 500, customers.get()))
          .mapToObj(key -> question.apply("" + key)).toList()), "the answers of the carts").list());
    }
    return answers;
  }

  /** Ends the shopping, waits for all reminders and messages, and compares the books. */
  void audit() throws InterruptedException {
    stopped = true;
    await(Future.all(ended), "the last customers");
    Await.until("no reminders or messages are left", Duration.ofMinutes(2),
        () -> ofAllCarts(key -> objects.describe("cart/" + key)).stream().allMatch(cart ->
            cart.get("reminders").equals(DictValue.of()) && cart.get("outbox").equals(Value.of(0))));

    Map<String, Integer> found = new HashMap<>();
    Map<String, Long> inCarts = new HashMap<>();
    List<Map<String, Integer>> carts = ofAllCarts(key -> objects.actor(Cart.class, key).items());
    for (int key = 0; key < carts.size(); key++) {
      for (Map.Entry<String, Integer> item : carts.get(key).entrySet()) {
        found.put(key + " " + item.getKey(), item.getValue());
        inCarts.merge(item.getKey(), (long) item.getValue(), Long::sum);
      }
    }
    for (String article : ARTICLES) {
      assertThat(await(objects.actor(Stock.class, article).reserved(), "the stock")).as("reserved %s", article)
          .isEqualTo(inCarts.get(article));
    }

    SharedQueue<Abandoned> queue = objects.queue("abandoned", Abandoned.class);
    List<Abandoned> abandoned = new ArrayList<>();
    while (await(queue.size(), "the abandoned carts") > 0) {
      abandoned.addAll(await(queue.getMany(500, Wait.none()), "the abandoned carts"));
    }
    assertThat(abandoned).isNotEmpty().as("a cart that is abandoned twice is empty the second time")
        .noneMatch(cart -> cart.items().isEmpty());
    abandoned.forEach(cart -> cart.items().forEach((article, count) ->
        found.merge(cart.cart() + " " + article, count, Integer::sum)));
    assertThat(Stream.concat(found.keySet().stream(), added.keySet().stream()).distinct().filter(entry -> {
      int more = found.getOrDefault(entry, 0) - added.getOrDefault(entry, 0);
      return more < 0 || more > doubtful.getOrDefault(entry, 0);
    })).as("articles that were lost or doubled").isEmpty();
    assertThat(failures).isEmpty();
    System.out.printf("%d calls of %d carts, of which %d were abandoned; %d doubtful%n", calls.get(), carts.size(),
        abandoned.size(), doubtful.size());
  }
}
