package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast erase} on a single host. */
@LongTest
class EraseIT {
  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();

  private TestHost serve() throws Exception {
    Files.writeString(directory.resolve("settings.json"), MarkedData.SETTINGS);
    return ServedShop.host(directory, "--config", "settings.json", "--actors", PatientActor.class.getName()).asProcess()
        .start();
  }

  @Test
  void noFileHasRemovedTextAfterwardsAndAllElseIsWhole() throws Exception {
    Path data = directory.resolve("data");
    Path journal = data.resolve("journal");
    int calls;
    try (TestHost host = serve()) {
      SharedObjects client = host.connect(vertx);
      MarkedData marked = new MarkedData(client).store(List.of(data));
      succeeded(host.run("erase")); // nothing is removed yet
      until("a checkpoint", () -> MarkedData.findIn(data).contains("GONE-actor in journal/checkpoint/actors"));
      marked.remove();
      for (Path leftover : List.of(journal.resolve("recovered-1/log"), data.resolve("journal.divided/log"),
          new LogFiles(journal).directory().resolve("current/torn-log_inprogress_0-at-8"))) {
        Files.createDirectories(leftover.getParent());
        Files.writeString(leftover, "GONE-leftover");
      }
      assertThat(String.join("\n", MarkedData.findIn(data))).contains("snapshot.", "log_inprogress", "checkpoint/heap",
          "checkpoint/facts", "scratch/facts", "scratch/actors", "GONE-reply", "GONE-answer", "GONE-taken");

      Ended erased = host.run("erase");

      assertThat(String.join("\n", succeeded(erased).out())).contains(": erased", "recovered-1", "journal.divided",
          "torn-log");
      assertThat(MarkedData.findIn(data)).isEmpty();
      MarkedData.assertTheRestIsWhole(client);
      until("the next checkpoint", () -> Files.exists(journal.resolve("checkpoint")));
      calls = callUntilAmidAnErasure(client, journal);
      assertThat(String.join("\n", host.kill())).contains("called erase").doesNotContain("WARN", "ERROR");
    }
    try (TestHost host = serve()) {
      SharedObjects client = host.connect(vertx);
      MarkedData.assertTheRestIsWhole(client);
      for (int i = 0; i < calls; i++) {
        assertThat(client.actor(Patient.class, "meanwhile " + i).read().await()).isEqualTo("new[key new=value new]");
      }
      assertThat(MarkedData.findIn(data)).isEmpty();
    }
  }

  /** Returns the number of calls. A rewrite has three files: the old one, the new one, and the flushes in between. */
  private static int callUntilAmidAnErasure(SharedObjects client, Path journal) {
    String id = client.host().erase().await().id();
    int calls = 0;
    do {
      client.actor(Patient.class, "meanwhile " + calls++).write("new").await();
    } while (journal.resolve("scratch").toFile().list((parent, name) -> name.startsWith("actors")).length < 3
        && !client.host().eraseStatus(id).await().over());
    return calls;
  }
}
