package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host without a successor lets the running call of a key finish, with a real client and real threads. */
class KeysAtStopTest {
  @TempDir
  Path data;
  @Closing
  KeptHost kept;
  private final CountDownLatch firstHalf = new CountDownLatch(1);

  public interface PurseView {
    int add(int amount);
  }

  public static class Purse {
    private final transient SharedObjects objects;
    private final transient CountDownLatch stopHasBegun;
    private final transient CountDownLatch firstHalf;
    private int balance;

    Purse(SharedObjects objects, CountDownLatch firstHalf, CountDownLatch stopHasBegun) {
      this.firstHalf = firstHalf;
      this.objects = objects;
      this.stopHasBegun = stopHasBegun;
    }

    public int pay(String payee) throws InterruptedException {
      PurseView other = objects.blocking().existing(PurseView.class, payee);
      other.add(1);
      firstHalf.countDown();
      stopHasBegun.await();
      other.add(1);
      return add(-2);
    }

    public int add(int amount) {
      return balance += amount;
    }
  }

  private SharedObjects start(CountDownLatch stopHasBegun) {
    kept = KeptHost.start(data);
    Vertx vertx = kept.host().vertx();
    SharedObjects objects = await(SharedObjects.connect(vertx));
    await(vertx.deployVerticle(SharedVerticle.perKey("purse", Purse.class,
        key -> new Purse(objects, firstHalf, stopHasBegun)).without("objects", "firstHalf", "stopHasBegun"),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    return objects;
  }

  @Test
  void aTransferIsWholeAfterTheRestart() {
    CountDownLatch stopHasBegun = new CountDownLatch(1);
    Future<Value> paid = start(stopHasBegun).call("purse/ann", "pay", "purse/bob");
    until("the first half", () -> firstHalf.getCount() == 0);

    Future<Void> stopped = kept.host().stop();
    stopHasBegun.countDown();

    assertThat(await(paid)).isEqualTo(Value.of(-2));
    await(stopped);
    kept.close();
    start(stopHasBegun);
    assertThat(kept.call("purse/ann", "add", 0)).isEqualTo(Value.of(-2));
    assertThat(kept.call("purse/bob", "add", 0)).isEqualTo(Value.of(2));
  }
}
