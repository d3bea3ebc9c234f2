package io.holdfast.host.network;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.cluster.NodeTraits;
import io.holdfast.host.link.ContextClock;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport.Refused;
import io.holdfast.host.network.BusConnection.BusFrame;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host and a guest on one event bus and one thread. The tests give the ticks. */
class BusLinksTest {
  private static final int MOST_BYTES = 1_000;

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final Scheduler loop = new ContextClock(((VertxInternal) vertx).createEventLoopContext());
  private final List<Runnable> tickers = new CopyOnWriteArrayList<>();
  private final AtomicInteger underWay = new AtomicInteger();
  private volatile Predicate<String> loses = address -> false;
  private End host;
  private End guest;

  private final class End implements Links.LinkEvents, Scheduler {
    final List<String> received = new CopyOnWriteArrayList<>();
    final List<Throwable> ends = new CopyOnWriteArrayList<>();
    final BusLinks links;
    final String other;

    End(String node, String other, Predicate<String> admits) {
      this.other = other;
      links = new BusLinks(vertx, this, this, new Greeting(node, node, node, "", "", "", new NodeTraits(Map.of())),
          admits, MOST_BYTES, this);
      await(ask(links::listen));
    }

    Future<Void> send(String text) {
      return await(ask(() -> Future.succeededFuture(links.send(links.to(other), Buffer.buffer(text)))));
    }

    @Override
    public void begun(Link link) {
      // the tests ask for the link
    }

    @Override
    public void ended(String node, Throwable why) {
      ends.add(why);
    }

    @Override
    public void received(String node, Buffer message) {
      received.add(message.toString());
    }

    @Override
    public Timer every(long pauseMs, Runnable task) {
      tickers.add(task);
      return () -> tickers.remove(task);
    }

    @Override
    public Timer after(long delayMs, Runnable action) {
      return loop.after(delayMs, action);
    }

    @Override
    public long nowMs() {
      return loop.nowMs();
    }

    @Override
    public void run(Runnable task) {
      loop.run(task);
    }

    @Override
    public boolean isCurrent() {
      return loop.isCurrent();
    }
  }

  @BeforeEach
  void link() {
    vertx.eventBus().addOutboundInterceptor(delivery -> {
      underWay.incrementAndGet();
      if (!loses.test(delivery.message().address())) {
        delivery.next();
      }
    });
    host = new End("host", "guest", node -> !node.equals("voter"));
    guest = new End("guest", "host", null);
    loop.run(() -> guest.links.seek(true));
    tick(1);
    assertThat(host.links.nodes()).containsExactly("guest");
  }

  /** After each tick, waits until no message causes another. */
  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      loop.run(() -> tickers.forEach(Runnable::run));
      do {
        await(loop.ask(Future::succeededFuture));
        await(loop.ask(Future::succeededFuture));
      } while (underWay.getAndSet(0) > 0);
    }
  }

  /** A lost frame may also be the last one, a greeting, a heartbeat or a reset. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 7, 11})
  void messagesArriveOnceAndInOrderWhicheverFramesAreLost(int everyNth) {
    AtomicInteger frames = new AtomicInteger();
    loses = address -> frames.incrementAndGet() % everyNth == 0 && frames.get() <= 4 * everyNth;
    List<String> texts = IntStream.range(0, 30).mapToObj(String::valueOf).toList();
    for (String text : texts) {
      host.send(text);
      guest.send(text);
    }
    tick(Link.TICKS_TO_END - 1);

    assertThat(host.received).isEqualTo(texts);
    assertThat(guest.received).isEqualTo(texts);
    assertThat(host.ends).isEmpty();
    assertThat(guest.ends).isEmpty();
  }

  @Test
  void whatWaitsForANodeThatTakesNothingIsLimitedInBothDirections() {
    loses = address -> true;
    for (End end : List.of(host, guest)) {
      end.send("x".repeat(MOST_BYTES + 1));
      assertThat(end.send("more").cause()).hasMessageContaining("has not taken");
    }
    loses = address -> false;
    tick(3);

    assertThat(List.of(host, guest)).allMatch(end -> end.received.size() == 1)
        .allMatch(end -> end.send("more").succeeded());
  }

  @Test
  void aSilentNodeIsGivenUpAndFoundAgain() {
    loses = address -> true;
    tick(Link.TICKS_TO_END + 1);
    assertThat(List.of(host, guest)).allSatisfy(end -> assertThat(end.ends).singleElement().asString()
        .contains("silent"));

    loses = address -> false;
    tick(4);
    guest.send("back");
    until("the message", () -> host.received.equals(List.of("back")));
  }

  @Test
  void aNodeThatStopsSaysSo() {
    await(loop.ask(guest.links::close));

    until("the end", () -> !host.ends.isEmpty());
    assertThat(host.ends).singleElement().isInstanceOf(Refused.class);
    assertThat(host.links.hasMet("guest")).isTrue();
  }

  @Test
  void malformedMessagesAndTheIdOfAVoterGetNoLink() {
    End impostor = new End("voter", "host", null);
    loop.run(() -> impostor.links.seek(true));
    List.of("", "x".repeat(1_000), 7).forEach(knock -> vertx.eventBus().publish(BusLinks.HOSTS, knock));
    for (String to : List.of("host", "guest")) {
      List.of(Buffer.buffer("short"), Buffer.buffer(new byte[LinkSocket.LONGEST_BYTES + 1]),
          new BusFrame(0, 1, 0, 0, Buffer.buffer("no greeting")).write()).forEach(frame -> vertx.eventBus()
          .send(BusLinks.NODE_PREFIX + to, frame, new DeliveryOptions().addHeader("from", "stranger")));
    }
    tick(2);

    assertThat(host.links.nodes()).containsExactly("guest");
    assertThat(guest.links.nodes()).containsExactly("host");
  }

  @Test
  void aHostIgnoresGuestsBeyondItsLimit() {
    try (LogLines log = new LogLines(BusLinks.class).quiet()) {
      IntStream.range(0, BusLinks.MOST_NODES).forEach(node -> vertx.eventBus().publish(BusLinks.HOSTS, "n" + node));
      until("the warning", () -> log.messages().toString().contains("the limit"));
    }
    guest.send("still");
    until("the message", () -> host.received.equals(List.of("still")));
  }
}
