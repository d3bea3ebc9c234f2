package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.NumberedJobs;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.Directories;
import io.holdfast.kit.Filler;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.SmallDisk;
import io.holdfast.server.settings.Endpoint;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.types.SharedDict;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A served host and its disk: full, read-only, in use, damaged. */
@ReleaseTest
@Tag("lane:tools") @Tag("journal")
class DiskIT {
  private static final String KEY = "abracadabra";
  private static final String CHUNK = "x".repeat(200_000);
  /** The host keeps half of them free. */
  private static final int MEGABYTES = 128;
  /** Two minutes: after a snapshot that found no room, the host rests ten times as long as that took. */
  private static final int TRIES = 1_200;

  @TempDir
  Path directory;

  @Closing
  private final Vertx vertx = Vertx.vertx();

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(3, TimeUnit.MINUTES);
  }

  private CommandRun serve(Path data, String... more) throws Exception {
    Path config = directory.resolve("settings.json");
    Files.writeString(config, "{\"journal\": {\"snapshotBytes\": 1000000000}}");
    String[] options = {"serve", "--config", config.toString(), "--bridge", "127.0.0.1:0", "--data", data.toString()};
    String[] all = java.util.Arrays.copyOf(options, options.length + more.length);
    System.arraycopy(more, 0, all, options.length, more.length);
    return CommandRun.fork(directory, Map.of("HOLDFAST_AUTHKEY", KEY), all);
  }

  private SharedDict<String, String> connect(CommandRun host) throws Exception {
    return connect(host.awaitBridge());
  }

  @SuppressWarnings("unchecked") // what an object holds is named after it
  private SharedDict<String, String> connect(String address) throws Exception {
    Endpoint at = Endpoint.connecting(address, "test");
    SharedObjects objects = SharedObjects.over(vertx, await(BridgePath.connect(vertx,
        BridgeAddress.of(at.host(), at.port(), KEY.getBytes(java.nio.charset.StandardCharsets.UTF_8)))));
    return objects.object(SharedDict.class, "d", DictValue.of(), String.class, String.class);
  }

  @Test
  void onAFullDiskWritesAreRefusedReadsGoOnAndWithRoomSoDoWrites() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), MEGABYTES)) {
      Path ballast = disk.path().resolve("ballast");
      Files.write(ballast, new byte[12_000_000]);
      int kept = 0;
      try (CommandRun host = serve(disk.path().resolve("data"))) {
        SharedDict<String, String> dict = connect(host);
        Throwable refused = null;
        while (refused == null) {
          try {
            await(dict.put("key-" + kept, CHUNK, Optional.empty()));
            kept++;
          } catch (ExecutionException e) {
            refused = e.getCause();
          }
          assertThat(kept).as("writes on a disk of %d MB", MEGABYTES).isLessThan(400);
        }
        assertThat(refused).isInstanceOf(Unavailable.class).hasMessageContaining("disk").hasMessageContaining(
            "free some space");
        assertThat(await(dict.get("key-0"))).isEqualTo(CHUNK);
        Files.delete(ballast);
        await(putOnceThereIsRoom(dict, "key-" + kept, TRIES));
        kept++;
        assertThat(await(dict.get("key-" + (kept - 1)))).isEqualTo(CHUNK);
      } // killed
      try (CommandRun host = serve(disk.path().resolve("data"))) {
        SharedDict<String, String> dict = connect(host);
        for (int i = 0; i < kept; i++) {
          assertThat(await(dict.get("key-" + i))).as("key-%d", i).isEqualTo(CHUNK);
        }
      }
    }
  }

  @Test
  void aLongQueueThatFillsTheDiskRefusesPutsAndLosesNothing() throws Exception {
    NumberedJobs jobs = new NumberedJobs(CHUNK.length());
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 2 * MEGABYTES + 32)) {
      Path ballast = Files.write(disk.path().resolve("ballast"), new byte[100 << 20]);
      Path data = disk.path().resolve("data");
      try (CommandRun host = serve(data)) {
        SharedQueue<String> queue = await(SharedObjects.connect(vertx, host.awaitBridge(), KEY))
            .queue("jobs", String.class);
        assertThat(catchThrowable(() -> jobs.put(queue, 1_000))).cause().isInstanceOf(Unavailable.class)
            .hasMessageContaining("disk").hasMessageContaining("full");
        assertThat(data.resolve("journal/scratch")).isNotEmptyDirectory();
        host.kill().ended();
      }
      try (CommandRun host = serve(data)) {
        SharedQueue<String> queue = await(SharedObjects.connect(vertx, host.awaitBridge(), KEY))
            .queue("jobs", String.class);
        jobs.take(queue, 50);
        Files.delete(ballast);
        jobs.take(queue, jobs.waiting() - 1); // the last was refused
        assertThat(await(queue.size())).isZero();
      }
    }
  }

  private int fill(SharedDict<String, String> dict) throws Exception {
    for (int kept = 0; kept < 400; kept++) {
      try {
        await(dict.put("key-" + kept, CHUNK, Optional.empty()));
      } catch (ExecutionException e) {
        assertThat(e.getCause()).isInstanceOf(Unavailable.class).hasMessageContaining("MiB free, ");
        return kept;
      }
    }
    throw new AssertionError("the disk never became full");
  }

  @Test
  void onAFullDiskDataCanBeRemovedAndThenThereIsRoomAgain() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), MEGABYTES)) {
      Path data = disk.path().resolve("data");
      try (CommandRun host = serve(data)) {
        SharedDict<String, String> dict = connect(host);
        fill(dict);
        assertThat(await(dict.pop("key-1"))).isEqualTo(CHUNK);
        await(dict.clear());
        await(putOnceThereIsRoom(dict, "key-0", TRIES));
        fill(dict);
        host.terminate();
        host.ended();
      }
      try (CommandRun host = serve(data, "--fresh", "d")) {
        SharedDict<String, String> dict = connect(host);
        await(putOnceThereIsRoom(dict, "key-0", TRIES));
        assertThat(await(dict.length())).isEqualTo(1);
      }
    }
  }

  @Test
  void withoutAByteOfFreeSpaceNewClientsCanReadAndMakeBackups() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), MEGABYTES);
        CommandRun host = serve(disk.path().resolve("data"))) {
      String address = host.awaitBridge();
      await(connect(address).put("key", "value", Optional.empty()));
      Filler.fill(disk.path());
      SharedDict<String, String> dict = connect(address);
      Throwable refused = null;
      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      // The host looks at the disk several times a second, and may have looked while it was being filled.
      while ((refused == null || !refused.getMessage().contains(" 0.0 MiB free")) && System.nanoTime() < end) {
        refused = await(dict.put("key", "value", Optional.empty()).<Throwable>mapEmpty()
            .otherwise(failure -> failure));
      }
      assertThat(refused).isInstanceOf(Unavailable.class).hasMessageContaining("0.0 MiB free");
      SharedDict<String, String> later = connect(address);
      assertThat(await(later.get("key"))).isEqualTo("value");
      CommandRun.Ended exported = CommandRun.run(directory, Map.of("HOLDFAST_AUTHKEY", KEY), "journal", "export",
          "--at", address, "backup");
      assertThat(exported.code()).as("%s", exported).isZero();
      assertThat(directory.resolve("backup")).content().contains("\"key\"", "\"value\"");
    }
  }

  /** The host looks for room several times a second. */
  private Future<?> putOnceThereIsRoom(SharedDict<String, String> dict, String key, int tries) {
    return dict.put(key, CHUNK, Optional.empty()).<Object>mapEmpty().recover(refused -> {
      if (refused instanceof Unavailable && tries > 0) {
        return vertx.timer(100, TimeUnit.MILLISECONDS)
            .compose(later -> putOnceThereIsRoom(dict, key, tries - 1).mapEmpty());
      }
      return Future.failedFuture(refused);
    });
  }

  @Test
  void aDirectoryThatCannotBeWrittenIsRefusedInOneLine() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), MEGABYTES)) {
      Path data = disk.path().resolve("data");
      try (CommandRun host = serve(data)) {
        host.awaitBridge();
        host.terminate();
        assertThat(host.ended().code()).isZero();
      }
      disk.makeReadOnly();
      CommandRun.Ended ended = serve(data).ended();
      assertThat(ended.code()).as(ended.toString()).isEqualTo(2);
      assertThat(ended.onlyError()).contains("journal").contains("Read-only").contains("on a writable disk");
    }
  }

  @Test
  void aStartOnAFullDiskCanBeRepeatedWhenThereIsRoom() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), MEGABYTES)) {
      String[] serve = {"serve", "--bridge", "127.0.0.1:0", "--data", "disk/data", "--declare", "jobs=queue"};
      Path ballast = disk.path().resolve("ballast");
      for (int free : new int[] {0, 4096, 1 << 20}) { // for nothing, for the key, and for all but a new object
        Files.deleteIfExists(ballast);
        Files.write(ballast, new byte[(int) disk.path().toFile().getUsableSpace() - free]);
        CommandRun.Ended ended = CommandRun.fork(directory, Map.of(), serve).ended();
        assertThat(ended.code()).as("%s", ended).isEqualTo(ExitCode.FAILED);
        assertThat(ended.err()).last().asString().containsAnyOf("No space", "is full");
      }
      Files.delete(ballast);
      try (CommandRun host = CommandRun.fork(directory, Map.of(), serve)) {
        assertThat(host.awaitBridge()).isNotNull();
      }
    }
  }

  @Test
  void aSecondHostOnOneDirectoryIsToldWhoHasIt() throws Exception {
    Path data = directory.resolve("data");
    try (CommandRun host = serve(data)) {
      host.awaitBridge();
      CommandRun.Ended second = serve(data).ended();
      assertThat(second.code()).isEqualTo(ExitCode.FAILED);
      assertThat(second.onlyError()).contains("in use by process").contains("another data directory");
    }
  }

  @Test
  void aFlippedBitStopsTheStartAndIsNamed() throws Exception {
    Path data = directory.resolve("data");
    try (CommandRun host = serve(data)) {
      SharedDict<String, String> dict = connect(host);
      for (int i = 0; i < 20; i++) {
        await(dict.put("key-" + i, "value", Optional.empty()));
      }
      host.terminate();
      host.ended();
    }
    Path log = Directories.walk(data).filter(file -> file.getFileName().toString().startsWith("log_"))
        .max(java.util.Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
    byte[] bytes = Files.readAllBytes(log);
    bytes[600] ^= 1;
    Files.write(log, bytes);
    CommandRun.Ended ended = serve(data).ended();
    assertThat(ended.code()).as(ended.toString()).isEqualTo(ExitCode.FAILED);
    assertThat(ended.onlyError()).contains(log.getFileName().toString()).contains("byte")
        .contains("holdfast journal check").contains("holdfast journal recover");
    assertThat(Files.readAllBytes(log)).isEqualTo(bytes);
  }
}
