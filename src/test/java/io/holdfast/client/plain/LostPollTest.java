package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;

import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.plain.ListenersTest.Feed;
import io.holdfast.client.plain.ListenersTest.News;
import io.holdfast.model.reference.ReferenceNames;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

/** Only the next poll confirms an event, so the host still has it if that poll never arrives. */
class LostPollTest extends WithHost {
  @Test
  void anEventComesOnceThoughTheRequestThatConfirmsItIsLost() {
    String name = share(new News());
    Feed direct = objects.existing(Feed.class, name);
    CuttingProxy network = await(new CuttingProxy(vertx(), port).open());
    SharedObjects client = connect(network.port());
    Heard heard = new Heard().withNoticesOf(client);
    Promise<Void> handled = Promise.promise();
    await(client.existing(Feed.class, name).addSlow(text -> {
      heard.add(text);
      return handled.future();
    }));
    await(direct.publish("first"));
    heard.expect("first");

    network.loseRequest(ReferenceNames.EVENTS);
    handled.complete();
    until("the next poll is lost", network::hasLostRequest);
    await(direct.publish("second"));
    heard.expect("second");
    await(client.close().eventually(network::close));
  }
}
