package io.holdfast.host.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.HeapTooSmall;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.util.Collections;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The JVM has cleared its soft references during a replay, which may or may not mean that the heap is too small. */
class ReplayHeapTest {
  private final ReplayHeap heap = new ReplayHeap(() -> 0);
  private final Promise<Void> starting = Promise.promise();
  private final Future<Void> start = heap.watch(starting.future());

  private void replayMuch() {
    int mib = (int) (Runtime.getRuntime().maxMemory() >> 20);
    heap.replay(new KeptFacts(1, Collections.nCopies(mib, new byte[100_000])), record -> { });
  }

  @BeforeEach
  void exhaust() throws ReflectiveOperationException {
    replayMuch();
    Field soft = ReplayHeap.class.getDeclaredField("untilExhausted");
    soft.setAccessible(true);
    ((Reference<?>) soft.get(heap)).clear();
  }

  @Test
  void aStartThatFailsThenIsToldToUseALargerHeap() {
    starting.fail("the journal is closed");
    assertThat(start.cause()).isInstanceOf(HeapTooSmall.class);
  }

  @Test
  void oneThatFailsAfterMoreRecordsKeepsItsCause() {
    replayMuch();
    starting.fail("the port is taken");
    assertThat(start.cause()).hasMessage("the port is taken");
  }

  @Test
  void oneThatDoesNotFailEndsWhenALogIsClosed() {
    replayMuch();
    assertThat(start.isComplete()).isFalse();
    heap.logClosed();
    assertThat(start.cause()).isInstanceOf(HeapTooSmall.class);
  }
}
