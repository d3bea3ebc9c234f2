package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.KeepingJournal;
import io.holdfast.journal.Replica;
import io.holdfast.kit.Closing;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A snapshot that is being made when the host stops. */
class SnapshotAtStopTest {

  @Closing
  private final Vertx vertx = Vertx.vertx();

  @Test
  void objectsThatEndWithTheirHostAreNotTakenForDroppedOnes() throws Exception {
    KeepingJournal journal = new KeepingJournal();
    Host host = await(Host.start(vertx, new HostOptions().setJournal(journal)
        .addType(ObjectType.ofPlainClass("tally", KeptPlainClassTest.Employee.class, Set.of()))));
    await(host.create("tally", "a", DictValue.of()));
    await(host.create("tally", "b", DictValue.of()));
    Replica.Capture whole = journal.replica().capture();
    assertThat(await(whole.next()).map(object -> object.made().object())).contains("a");
    assertThat(await(whole.next()).map(object -> object.made().object())).contains("b");
    assertThat(await(whole.next())).isEqualTo(Optional.empty());
    Replica.Capture early = journal.replica().capture();
    await(early.next());
    await(host.stop());
    assertThat(failureOf(early.next())).isInstanceOf(Unavailable.class);
    assertThat(failureOf(journal.replica().capture().next())).isInstanceOf(Unavailable.class);
  }
}
