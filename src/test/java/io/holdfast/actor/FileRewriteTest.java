package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.cli.MarkedData;
import io.holdfast.cli.PatientActor;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.kit.Directories;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls continue while an erasure rewrites the file of actors. Each call here has to read and write that file. */
class FileRewriteTest {
  private static final int PATIENTS = 20;

  @TempDir
  private Path directory;
  private final SlowDisk disk = new SlowDisk();
  private final List<StoredRecord> log = new ArrayList<>();
  private final Life life = new Life(log, new AtomicLong());
  private final Map<Integer, String> expected = new HashMap<>();
  private final Random random = Seeds.random(7);

  private interface Step {
    void run() throws IOException;
  }

  @BeforeEach
  void storeAndDelete() throws IOException {
    ActorClasses classes = new ActorClasses();
    classes.add(this, Actors.of(PatientActor.class).read(), List.of());
    life.loop.run(() -> life.table = new ActorTable(life.host, classes, List.of(life.loop),
        new ReplayedActors(disk.in(directory))));
    call("deleted", "write", "GONE-deleted");
    call("changed", "write", "GONE-changed");
    changeSome();
    assertThat(MarkedData.findIn(directory)).hasSize(2);
    call("deleted", "leave");
    call("changed", "write", "moved");
    replaceLogWithSnapshot();
  }

  private void replaceLogWithSnapshot() throws IOException {
    done(life.table.unloadAll());
    log.clear();
    Replica.Capture capture = life.table.capture();
    for (Optional<Replica.Captured> next = done(capture.next()); next.isPresent(); next = done(capture.next())) {
      Replica.Captured one = next.get();
      log.add(new StoredRecord.Kept(one.made(), one.factNumber(), one.sessions(), one.latest(), one.answers()));
      one.encodeTo(fact -> log.add(new StoredRecord.KeptFacts(one.made().incarnation(), List.of(fact))));
    }
  }

  @AfterEach
  void end() {
    done(life.table.close(new Unavailable("the test is over")));
  }

  private <T> T done(Future<T> future) {
    while (!life.unkept.isEmpty() || !disk.isIdle()) {
      life.keep(Integer.MAX_VALUE);
      disk.finish();
    }
    assertThat(future.succeeded()).as("%s", future).isTrue();
    return future.result();
  }

  private Value call(Object key, String operation, Object... arguments) {
    String actor = "patient/" + key;
    PromisedCall call = new PromisedCall(CallTarget.of(actor), operation,
        Arguments.of(ObjectCall.of(actor, operation, arguments).args()), Caller.anonymous());
    life.table.call(call);
    return done(call.answer());
  }

  private void changeSome() {
    for (int i = 0; i < PATIENTS; i++) {
      int key = random.nextInt(PATIENTS);
      if (random.nextInt(3) == 0) {
        expected.remove(key);
        call(key, "leave");
      } else {
        expected.put(key, "text " + random.nextInt());
        call(key, "write", expected.get(key));
      }
    }
    assertAllAreWhole();
  }

  private void assertAllAreWhole() {
    done(life.table.unloadAll());
    for (int key = 0; key < PATIENTS; key++) {
      String text = expected.get(key);
      assertThat(call(key, "read"))
          .isEqualTo(Value.of(text == null ? "[]" : text + "[key " + text + "=value " + text + "]"));
    }
  }

  /** Holds the rewrite twice: for changes that its replay sees, and for a step that it does not see. */
  private void rewriteAround(Step step) {
    life.table.rewriteFiles(replay -> {
      onAnotherThread(this::changeSome);
      log.forEach(replay);
      onAnotherThread(step);
    });
  }

  private static void onAnotherThread(Step step) {
    FutureTask<Void> task = new FutureTask<>(() -> {
      step.run();
      return null;
    });
    new Thread(task).start();
    assertThat(task).succeedsWithin(30, TimeUnit.SECONDS);
  }

  @Test
  void theNewFileHasAllThatWasWrittenMeanwhileAndNothingThatWasRemoved() throws IOException {
    rewriteAround(this::changeSome);

    assertAllAreWhole();
    int entries = life.table.file.read(open -> open.entries.size());
    assertThat(entries).isEqualTo(expected.size() + 1);
    assertThat(MarkedData.findIn(directory)).isEmpty();
    assertThat(Directories.list(directory)).hasSize(1);
  }

  @Test
  void aFullDiskEndsTheRewriteAndLosesNothing() throws IOException {
    assertFailsWithoutHarm("the disk is full", () -> {
      changeSome();
      disk.isFull = true;
    });
  }

  @Test
  void aFlippedBitAmongTheRecordedChangesDoesNotReachTheNewFile() throws IOException {
    assertFailsWithoutHarm("is damaged", () -> {
      Path recorded = directory.resolve("actors-1");
      byte[] bytes = Files.readAllBytes(recorded);
      bytes[bytes.length / 2] ^= 1;
      Files.write(recorded, bytes);
    });
  }

  private void assertFailsWithoutHarm(String reason, Step fault) throws IOException {
    assertThatThrownBy(() -> rewriteAround(fault)).hasMessageContaining(reason);
    disk.isFull = false;

    assertAllAreWhole();
    assertThat(Directories.list(directory)).hasSize(1);
    theNewFileHasAllThatWasWrittenMeanwhileAndNothingThatWasRemoved();
  }
}
