package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.journal.MemoryJournal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link HostOptions#setData}. */
class HostDataTest {
  @TempDir
  Path directory;

  /** Counts once in a host that ends then. */
  private long visit() {
    Vertx vertx = Vertx.vertx();
    try {
      return await(Host.start(vertx, new HostOptions().setData(directory)).compose(host -> SharedObjects.connect(vertx))
          .compose(objects -> objects.counter("visits").add(1)), "a visit");
    } finally {
      await(vertx.close(), "the end");
    }
  }

  @Test
  void namedObjectsAreThereAfterARestart() {
    assertThat(visit()).isEqualTo(1);
    assertThat(visit()).isEqualTo(2);
    assertThat(directory.resolve("journal")).as("where 'holdfast serve' has it").isNotEmptyDirectory();
  }

  @Test
  void theLastOfDataAndJournalCounts() {
    MemoryJournal journal = new MemoryJournal();
    assertThat(new HostOptions().setData(directory).setJournal(journal).getData()).isNull();
    assertThat(new HostOptions().setJournal(journal).setData(directory).getJournal()).isNotSameAs(journal);
    assertThat(new HostOptions(new HostOptions().setData(directory)).getData()).isEqualTo(directory);
  }

  @Test
  void aDirectoryThatIsInUseFailsTheStart() {
    Vertx vertx = Vertx.vertx();
    Vertx second = Vertx.vertx();
    await(Host.start(vertx, new HostOptions().setData(directory)), "a host");
    assertThat(await(Host.start(second, new HostOptions().setData(directory)).map("")
        .otherwise(Throwable::getMessage), "a refusal")).contains("in use");
    await(Future.join(vertx.close(), second.close()), "the end of both");
  }
}
