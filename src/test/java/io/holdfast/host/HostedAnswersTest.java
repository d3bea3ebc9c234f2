package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Auction;
import io.holdfast.actor.Auction.Bid;
import io.holdfast.actor.CountingAuction;
import io.holdfast.client.AnswerStream;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** The Java client follows the answers of reading operations. */
@LongTest
class HostedAnswersTest {
  @Closing
  private static KeptHost kept;
  private static SharedObjects objects;
  private static String deployment;

  private final List<Long> shown = new CopyOnWriteArrayList<>();
  private final AtomicInteger asked = new AtomicInteger();
  private String key;
  private Auction auction;

  /** The marks of a client whose interface is out of date. */
  @SharedType("auction")
  public interface Mistaken {
    @Operation(reads = true)
    Future<Void> bid(String bidder, long amount);

    Future<Long> highest();
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    kept = KeptHost.start(directory);
    deploy();
    objects = await(SharedObjects.connect(kept.host().vertx()));
  }

  private static void deploy() {
    deployment = await(kept.host().vertx().deployVerticle(Actors.of(Auction.AuctionActor.class)));
  }

  @BeforeEach
  void name(TestInfo test) {
    key = test.getDisplayName();
    auction = objects.actor(Auction.class, key);
  }

  private Future<Long> counted(Auction asking) {
    return asking.highest().andThen(answered -> asked.incrementAndGet());
  }

  private void show(Long amount) {
    shown.add(amount);
  }

  @Test
  void theExampleOfTheGuideSeesEntriesFromBeforeTheActorExistsUntilItIsDeleted() {
    Future<Bid> accepted = objects.until(auction, a -> a.bidOf("ann"), bid -> bid != null && bid.accepted());
    AnswerStream<Long> prices = objects.follow(auction, Auction::highest).handler(price -> show(price));
    until("the first answer", () -> shown.equals(List.of(0L)));
    await(auction.bid("ann", 5));
    until("the bid", () -> shown.equals(List.of(0L, 5L)));
    assertThat(accepted.isComplete()).isFalse();
    await(auction.accept("ann"));
    assertThat(await(accepted)).isEqualTo(new Bid(5, true));
    await(auction.close());
    until("the deletion", () -> shown.equals(List.of(0L, 5L, 0L)));
    prices.close();
    Bid none = await(objects.until(auction, a -> a.bidOf("ann"), Objects::isNull));
    assertThat(none).isNull();
  }

  @Test
  void anEqualAnswerIsSkipped() {
    await(auction.bid("ann", 5));
    AnswerStream<Long> prices = objects.follow(auction, this::counted).handler(this::show);
    until("the first question", () -> asked.get() == 1);
    await(auction.bid("bo", 3));
    until("the second question", () -> asked.get() == 2);
    await(auction.bid("bo", 7));
    until("the higher bid", () -> shown.contains(7L));
    prices.close();
    assertThat(shown).containsExactly(5L, 7L);
  }

  @Test
  void changesDuringAQuestionAreNotMissedAndCauseOneFurtherQuestion() {
    await(auction.bid("ann", 1));
    Promise<Void> slow = Promise.promise();
    Future<Long> last = objects.until(auction, a -> counted(a).compose(slow.future()::map), price -> price == 20);
    until("the first question", () -> asked.get() == 1);
    await(Future.all(IntStream.rangeClosed(2, 20).mapToObj(amount -> auction.bid("ann", amount)).toList()));
    slow.complete();
    await(last);
    assertThat(asked).hasValue(2);
  }

  /** The number of the state is 0 before and after. */
  @Test
  void anActorThatExistsOnlyDuringAQuestionLeavesNoStaleAnswer() {
    long begin = System.nanoTime();
    await(objects.until(auction, a -> asked.get() > 0 ? a.highest() : Future.all(a.highest(), auction.bid("ann", 5))
        .compose(made -> counted(a)).compose(price -> auction.close().map(price)), price -> price == 0));
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void theMarksOfTheClassAtTheHostDecideBeforeAnythingRuns() {
    Mistaken mistaken = objects.actor(Mistaken.class, key);
    assertThatThrownBy(() -> await(objects.until(mistaken, a -> a.bid("ann", 5), any -> true)))
        .isInstanceOf(BadArguments.class).hasMessageContaining("auction.bid is not marked");
    long price = await(objects.until(mistaken, Mistaken::highest, any -> true));
    assertThat(price).isZero();
    assertThatThrownBy(() -> await(objects.until(auction, a -> auction.highest(), any -> true)))
        .isInstanceOf(BadArguments.class).hasMessageContaining("the proxy that it is given");
  }

  @Test
  void aDeploymentThatMakesTheOperationWriteEndsTheWaitBeforeItRuns() {
    await(auction.bid("ann", 5));
    Future<Long> price = objects.until(auction, this::counted, any -> false);
    until("the first question", () -> asked.get() == 1);
    await(kept.host().vertx().undeploy(deployment));
    String next = await(kept.host().vertx().deployVerticle(Actors.of(CountingAuction.CountingAuctionActor.class)));
    try {
      await(objects.actor(CountingAuction.class, key).close());
      until("the next question", () -> price.isComplete() || CountingAuction.CALLS.get() > 0);
      assertThat(CountingAuction.CALLS).hasValue(0);
      assertThat(price.cause()).isInstanceOf(BadArguments.class).hasMessageContaining("auction.highest is not marked");
    } finally {
      await(kept.host().vertx().undeploy(next));
      deploy();
    }
  }

  @Test
  void anOperationThatThrowsEndsTheWait() {
    assertThatThrownBy(() -> await(objects.until(auction, a -> a.bidOf(""), any -> true)))
        .isInstanceOf(Failed.class).hasMessageContaining("nobody");
  }

  @Test
  void itWaitsWhileTheClassIsAway() {
    await(auction.bid("ann", 5));
    await(kept.host().vertx().undeploy(deployment));
    Future<Long> price;
    try {
      price = objects.until(auction, this::counted, any -> true);
      until("a question that fails", () -> asked.get() > 0);
      assertThatThrownBy(() -> await(objects.until(objects.within(auction, Duration.ofMillis(200)), Auction::highest,
          any -> true))).isInstanceOf(Timeout.class).hasMessageContaining("no such answer");
    } finally {
      deploy();
    }
    assertThat(await(price)).isEqualTo(5);
  }

  @Test
  void aSignalOrTheEndOfTheClientEndsItAlsoDuringAQuestion() {
    Promise<Void> signal = Promise.promise();
    SharedObjects other = await(SharedObjects.connect(kept.host().vertx()));
    Future<Long> never = Promise.<Long>promise().future();
    Future<Long> cancelled = objects.until(objects.cancelledBy(auction, signal.future()),
        a -> counted(a).compose(price -> never), any -> true);
    Future<Long> closed = other.until(other.actor(Auction.class, key), a -> counted(a).compose(price -> never),
        any -> true);
    until("both questions", () -> asked.get() == 2);
    signal.complete();
    assertThatThrownBy(() -> await(cancelled)).isInstanceOf(Cancelled.class);
    await(other.close());
    assertThatThrownBy(() -> await(closed)).isInstanceOf(Cancelled.class);
  }
}
