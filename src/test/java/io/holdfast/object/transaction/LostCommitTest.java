package io.holdfast.object.transaction;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Await;
import io.holdfast.kit.Closing;
import io.holdfast.kit.FaultyJournal;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal refuses the record of a transaction at once, as that of a deposed leader does. */
class LostCommitTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  public static final class Payer {
    private final transient SharedObjects objects;
    private long cents;

    Payer(SharedObjects objects) {
      this.objects = objects;
    }

    public Future<?> pay() {
      cents--;
      return objects.call("payer/bob", "receive");
    }

    public void receive() {
      cents++;
    }
  }

  @Test
  void itsCallFailsOnceSoThatTheNextLeaderCanTakeItOver(@TempDir Path data) {
    JournalOptions options = new JournalOptions(data);
    FaultyJournal journal = new FaultyJournal(
        DiskJournal.open(options, DiskJournal.Surroundings.of(data, Runnable::run, _ -> { })));
    Host host = await(Host.start(vertx, new HostOptions().setJournal(journal)));
    SharedObjects objects = await(SharedObjects.connect(vertx));
    await(vertx.deployVerticle(SharedVerticle.perKey("payer", Payer.class, _ -> new Payer(objects))));
    await(objects.call("payer/ann", "pay"));

    journal.failWith(new IllegalStateException("another host is the leader now"));
    PromisedCall call = new PromisedCall(CallTarget.of("payer/ann"), "pay", Arguments.none(), Caller.anonymous());
    Promise<HoldfastException> rescued = Promise.promise();
    call.rescuedBy((_, failure) -> rescued.tryComplete(failure));
    host.router().call(call);

    assertThat(await(rescued.future())).isInstanceOf(Unknown.class);
    assertThat(Await.failureOf(objects.call("payer/ann", "receive"))).as("a later turn").isInstanceOf(Broken.class);
    assertThat(call.answer().cause()).as("a second failure, which the caller would get").isNull();
  }
}
