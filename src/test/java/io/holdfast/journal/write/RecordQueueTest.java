package io.holdfast.journal.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** What waits for the disk is answered whatever goes wrong. */
class RecordQueueTest {
  private final List<RecordQueue.Batch> submitted = new ArrayList<>();
  private Error failing; // what submitting throws; null for nothing

  private final Deque<Runnable> patient = new ArrayDeque<>();
  private long now;
  private long left = Long.MAX_VALUE;
  private final DiskRoom room = new DiskRoom(() -> left, () -> now, 100);
  private final RecordQueue log = new RecordQueue(patient::add, Runnable::run, batch -> {
    submitted.add(batch);
    if (failing != null) {
      throw failing;
    }
  }, room, 1, new LogHead(1, 7), 1_000);

  private Future<Void> append(ReplyContext context) {
    return log.append(new byte[] {1, 2, 3}, context);
  }

  private Future<Void> append() {
    return append(Runnable::run);
  }

  @Test
  void whatCannotBeSubmittedIsUnknownAndNothingWaitsForEver() {
    failing = new InternalError("in a test");
    Future<Void> at = append();
    Future<Void> after = append();
    assertThat(at.cause()).isInstanceOf(Unknown.class).hasMessageContaining("-Xmx");
    assertThat(after.cause()).isInstanceOf(Unavailable.class);
    assertThat(log.isOpen()).isFalse();
  }

  @Test
  void whatComesWhileAnEntryIsWrittenMakesTheNext() {
    assertThat(log.isWriting()).isFalse();
    List<Future<Void>> all = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      all.add(append());
    }
    assertThat(submitted).hasSize(1);
    assertThat(log.isWriting()).isTrue();
    submitted.get(0).kept();
    assertThat(submitted).extracting(RecordQueue.Batch::records).containsExactly(1, 9);
    assertThat(all).extracting(Future::succeeded).startsWith(true, false);
    submitted.get(1).kept();
    assertThat(all).allMatch(Future::succeeded);
    assertThat(log.isWriting()).isFalse();
  }

  @Test
  void whenNobodyLookedForRoomOfLateTheDiskIsAskedFirstByWhoMayWaitForIt() {
    append();
    submitted.get(0).kept();
    now += 1_000_000_000;
    left = 10;
    Future<Void> full = append();
    assertThat(submitted).hasSize(1);
    patient.remove().run();
    assertThat(submitted).as("there is no room").hasSize(1);
    assertThat(log.refusal(false)).contains("Free some space");
    left = 1_000;
    room.look();
    log.goOn();
    assertThat(submitted).hasSize(2);
    submitted.get(1).kept();
    assertThat(full.succeeded()).isTrue();
    assertThat(patient).isEmpty();
  }

  private void setRoom(long bytes) {
    left = bytes;
    room.look();
  }

  @Test
  void readsOvertakeWhatFindsNoRoom() {
    setRoom(10);
    Future<Void> change = append();
    Future<Void> read = log.confirm();
    assertThat(submitted).extracting(RecordQueue.Batch::records).containsExactly(1);
    submitted.get(0).kept();
    assertThat(read.succeeded()).isTrue();
    assertThat(change.isComplete()).isFalse();
    setRoom(1_000);
    log.goOn();
    submitted.get(1).kept();
    assertThat(change.succeeded()).isTrue();
  }

  @Test
  void aBarrierWaitsForWhatFindsRoomAndForNothingElse() {
    Future<Void> fits = append();
    Future<Void> change = append();
    Future<Void> barrier = log.barrier();
    setRoom(10);
    assertThat(barrier.isComplete()).isFalse();
    submitted.get(0).kept();
    assertThat(List.of(fits, barrier, log.barrier())).allMatch(Future::succeeded);
    assertThat(submitted).as("a barrier takes no room").hasSize(1);
    assertThat(change.isComplete()).isFalse();
    setRoom(1_000);
    log.goOn();
    submitted.get(1).kept();
    assertThat(change.succeeded()).isTrue();
  }

  @Test
  void aFullEntryFitsIntoTheSmallestRegionOfG1WithItsHeaders() {
    log.append(new byte[3 * Entry.MOST_BYTES], Runnable::run);
    for (int i = 0; i < 3_000; i++) {
      log.append(new byte[1_000], Runnable::run);
    }
    for (int i = 0; i < submitted.size(); i++) {
      assertThat(submitted.get(i).entry().length).isLessThan((1 << 20) - 1_000);
      submitted.get(i).kept();
    }
    assertThat(submitted).hasSizeGreaterThan(5);
  }

  @Test
  void nothingComesBetweenThePartsOfARecord() {
    Future<Void> large = log.append(new byte[Entry.MOST_BYTES + 1], Runnable::run);
    setRoom(10);
    Future<Void> read = log.confirm();
    submitted.get(0).kept();
    assertThat(submitted).as("there is no room for the other part").hasSize(1);
    setRoom(1L << 30);
    log.goOn();
    submitted.get(1).kept();
    assertThat(large.succeeded()).isTrue();
    assertThat(read.succeeded()).isTrue();
  }

  @Test
  void anAnswerThatCannotBeGivenKeepsNobodyElseFromTheirs() {
    Future<Void> gone = append(answer -> {
      throw new RejectedExecutionException("its event loop has ended");
    });
    append();
    Future<Void> third = append();
    Future<Void> fourth = append(Runnable::run);
    submitted.get(0).kept();
    submitted.get(1).kept();
    assertThat(gone.isComplete()).isFalse();
    assertThat(third.succeeded()).isTrue();
    assertThat(fourth.succeeded()).isTrue();
  }
}
