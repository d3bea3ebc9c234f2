package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOptions;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code top} and {@code stats} say about actors. */
@Timeout(60)
class ActorViewsTest {
  @TempDir
  private Path directory;
  private AnasHost host;
  private SharedObjects objects;
  private String deployment;

  @BeforeEach
  void start() throws Exception {
    host = new AnasHost(directory, new HostOptions().setStuck(new Thresholds(1_000, 2_500)));
    deployment = await(host.vertx().deployVerticle(Actors.of(CartActor.class, StockActor.class)));
    objects = host.connect("shop");
  }

  @AfterEach
  void stop() {
    host.close();
  }

  private List<String> topWith(String text) throws Exception {
    List<String> shown;
    do {
      shown = host.run("top", "--once").out();
    } while (!String.join("\n", shown).contains(text));
    return shown;
  }

  private void makeStock(int count) {
    await(Future.all(IntStream.range(0, count).mapToObj(key -> objects.actor(Stock.class, "" + key).reserve("", 1))
        .toList()));
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }

  @Test
  void topHasOneRowForEachType() throws Exception {
    makeStock(500);
    List<String> shown = topWith("ACTOR TYPE");
    assertThat(shown).hasSize(7).contains("Nothing is stuck.");
    assertThat(shown.get(4)).isEqualTo("ACTOR TYPE  ACTORS  LOADED  ON DISK  WAITING  LONGEST WAIT  FAILED");
    assertThat(shown.get(5)).matches("stock +500 +\\d+ +0 +0 +- +0");
    assertThat(shown.get(6)).matches("cart +0 +0 +0 +0 +- +0");
  }

  @Test
  void topSaysOnceWhyAMessageWaits() throws Exception {
    await(objects.host().create("queue", Optional.of("audit"), DictValue.of("maxsize", 1)));
    await(objects.actor(Cart.class, "42").tell("audit", "put", Value.of(1), 3));
    List<String> shown = topWith("ACTORS WAIT");
    assertThat(shown).filteredOn(line -> line.contains("cart/42")).singleElement().asString()
        .matches("ACTORS WAIT for \\d+ s: A message of 'cart/42' waits for audit.put.*");
    assertThat(shown).anyMatch(line -> line.matches("cart +1 +[01] +0 +[23] +\\d+ s +0"));
  }

  @Test
  void topShowsAFailureAsPlainText() throws Exception {
    await(objects.actor(Cart.class, "42").tell("no\u202ewhere", "put", Value.of(1), 1));
    List<String> shown = topWith("ACTORS FAILED");
    assertThat(shown.get(2)).matches("ACTORS FAILED \\d+ s ago: .*'cart/42' has called no\\?where.put, which failed.*");
    assertThat(shown).anyMatch(line -> line.matches("cart +[01] +[01] +0 +[01] +(-|\\d+ s) +1"));
    assertThat(String.join("", shown)).doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
  }

  @Test
  void topDoesNotTakeAMissingClassForAHostThatRefusesWrites() throws Exception {
    makeStock(2);
    await(host.vertx().undeploy(deployment));
    assertThat(topWith("stock").get(2)).startsWith("NO CLASS: The 2 actors of the type stock are unavailable");
  }

  @Test
  void statsCountsActorsByType() throws Exception {
    makeStock(3);
    assertThat(host.run("stats").out().get(0)).endsWith("objects stock 3");
  }
}
