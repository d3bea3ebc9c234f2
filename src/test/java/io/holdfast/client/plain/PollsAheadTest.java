package io.holdfast.client.plain;

import static io.holdfast.client.ListenerNotice.Kind.ENDED;
import static io.holdfast.client.ListenerNotice.Kind.MISSED;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.plain.ListenersTest.Feed;
import io.holdfast.client.plain.ListenersTest.News;
import io.holdfast.model.reference.ReferenceNames;
import io.vertx.core.Promise;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The polls of a client whose listener is busy with its first event. */
class PollsAheadTest extends WithHost {
  private Promise<Void> handled;
  private Heard heard;
  private String name;
  private CuttingProxy network;
  private SharedObjects client;
  private Feed feed;

  @BeforeEach
  void beginFirstEvent() {
    name = share(new News());
    network = await(new CuttingProxy(vertx(), port).open());
    client = connect(network.port());
    feed = client.existing(Feed.class, name);
    heard = new Heard().withNoticesOf(client);
    handled = Promise.promise();
    await(feed.addSlow(text -> {
      heard.add(text.strip());
      return handled.future();
    }));
    publish("first");
    heard.expect("first");
  }

  @AfterEach
  void closeClient() {
    await(client.close().eventually(network::close));
  }

  /** Returns when a waiting poll has its answer. */
  private void publish(String text) {
    await(feed.publish(text));
    await(feed.count());
  }

  private void finishFirstEvent() {
    heard.add("finished");
    handled.complete();
    heard.expect("finished");
  }

  @Test
  void theNextEventsAreFetchedAndWaitForTheirTurn() {
    publish("second");
    await(client.drop(name));
    finishFirstEvent();
    heard.expect("second", ENDED);
  }

  @Test
  void allFurtherEventsWaitAtTheObject() {
    publish("second");
    for (int i = 0; i < 17; i++) {
      await(feed.flood(1, 1 << 20));
    }
    finishFirstEvent();
    heard.expect("second", MISSED, "0");
  }

  /** Only the next poll confirms an event, so the host still has it if that poll never arrives. */
  @Test
  void anEventComesOnceThoughTheRequestThatConfirmsItIsLost() {
    publish("second");
    network.loseRequest(ReferenceNames.EVENTS);
    finishFirstEvent();
    until("the next poll is lost", network::hasLostRequest);
    await(objects.existing(Feed.class, name).publish("third"));
    heard.expect("second", "third");
  }

  @Test
  void noFurtherPollLeavesWhileNothingHappens() {
    network.loseRequest(ReferenceNames.EVENTS);
    finishFirstEvent();
    for (int i = 0; i < 20; i++) {
      await(feed.count());
    }
    assertThat(network.hasLostRequest()).isFalse();
  }
}
