package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.overview.Erasure;
import io.holdfast.overview.HostErasure;
import io.holdfast.types.SharedDict;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code holdfast erase} does when it may not, or cannot, erase. */
@Timeout(120)
@LongTest
class EraseCommandTest {
  @TempDir
  private Path directory;
  private final AtomicLong room = new AtomicLong(Long.MAX_VALUE);
  @Closing
  private AnasHost host;
  private DiskJournal journal;
  private SharedObjects objects;

  private Path journal() {
    return directory.resolve("journal");
  }

  private void start(String... operationsOfAna) throws Exception {
    journal = DiskJournal.open(new JournalOptions(journal()),
        new DiskJournal.Surroundings(System::currentTimeMillis, room::get, Runnable::run, progress -> { }));
    host = new AnasHost(directory, new HostOptions().setJournal(journal),
        new Permission(List.of(new NamePattern("")), List.of(), List.of(operationsOfAna)));
    objects = host.connect("shop");
  }

  private void storeAndDelete() {
    SharedDict<String, String> addresses = objects.dict("addresses", String.class, String.class);
    addresses.set("ann", "GONE-address").await();
    addresses.delete("ann").await();
  }

  static String said(int code, Ended ended) {
    assertThat(ended.code()).as("%s", ended).isEqualTo(code);
    return String.join("\n", ended.out()) + String.join("\n", ended.err());
  }

  @Test
  void aUserWhoMayOnlyReadAndBackUpIsDenied() throws Exception {
    start("reads", "backup");
    assertThat(said(1, host.runAsAna("erase"))).contains("Denied", "erase");
    assertThatThrownBy(() -> objects.host().eraseStatus("made up").await()).isInstanceOf(BadArguments.class);
  }

  @Test
  void aFullDiskIsNamedAndTheNextErasureSucceeds() throws Exception {
    start("erase");
    storeAndDelete();
    room.set(40 << 20);
    until("the host has seen its disk", () -> objects.counter("writes").add().map(false).otherwise(true).await());

    assertThat(said(1, host.runAsAna("erase"))).contains("failed: its disk is full", "repeat this command");

    room.set(Long.MAX_VALUE);
    until("the host has room", () -> objects.counter("writes").add().map(true).otherwise(false).await());
    assertThat(said(0, host.runAsAna("erase --json"))).contains("\"over\":true", "\"state\":\"erased\"");
    assertThat(MarkedData.findIn(journal())).isEmpty();
  }

  @Test
  void theLogThatWaitsForABackupIsErasedToo() throws Exception {
    start("erase");
    journal.retention().orElseThrow().keepFrom(0);
    storeAndDelete();

    said(0, host.run("erase"));

    assertThat(journal().resolve("retained")).exists();
    assertThat(MarkedData.findIn(journal())).isEmpty();
  }

  @Test
  void aLeftoverThatIsALinkIsNamedAndWhatItPointsToStays() throws Exception {
    start("erase");
    Path elsewhere = Files.writeString(Files.createDirectory(directory.resolve("elsewhere")).resolve("log"), "old");
    Files.createSymbolicLink(journal().resolve("recovered-1"), elsewhere.getParent());

    assertThat(said(1, host.run("erase"))).contains("recovered-1 is a link");
    assertThat(elsewhere).exists();
  }

  @Test
  void erasuresBeyondTheLimitFailAndTheOthersSucceed() throws Exception {
    start("erase");
    storeAndDelete();

    List<Erasure> begun = Future.all(IntStream.range(0, 40).mapToObj(i -> objects.host().erase()).toList()).await()
        .list();

    assertThat(begun).anyMatch(one -> one.hosts().get(0).detail().contains("4 other erasures are under way"));
    for (Erasure one : begun.stream().filter(each -> !each.over()).toList()) {
      until("its end", () -> objects.host().eraseStatus(one.id()).await().hosts().get(0).state()
          .equals(HostErasure.ERASED));
      assertThat(MarkedData.findIn(journal())).isEmpty();
    }
  }

  @Test
  void aHostInMemoryHasNothingToErase() throws Exception {
    host = new AnasHost(directory);
    assertThat(said(0, host.run("erase"))).contains(": erased");
  }
}
