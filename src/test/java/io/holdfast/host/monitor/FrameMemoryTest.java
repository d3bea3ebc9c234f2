package io.holdfast.host.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.monitor.FrameMemory.Claim;
import io.holdfast.kit.FakeClock;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A heap of 1,100 MB, of which 1,000 may be used. A frame takes four times its length. */
class FrameMemoryTest {
  private static final int MB = 1_000_000;

  private final FakeClock clock = new FakeClock();
  private final List<Promise<Void>> collections = new ArrayList<>();
  private final List<String> decided = new ArrayList<>();
  private long used = 100L * MB;
  private final HeapGuard heap = new HeapGuard(1_100L * MB, 100L * MB, () -> used, clock::nowMs, () -> {
    Promise<Void> done = Promise.promise();
    collections.add(done);
    return done.future();
  }, () -> 0, () -> { });
  private final FrameMemory memory = new FrameMemory(heap, clock);

  private Claim claim(int megabytes) {
    return memory.claim(megabytes * MB, () -> decided.add(megabytes + " MB"));
  }

  @Test
  void framesAreReadWhileThereIsRoomForThem() {
    assertThat(claim(10).isGranted()).isTrue();
    assertThat(claim(20).isGranted()).isTrue();
    assertThat(decided).as("told of what was known at once").isEmpty();
  }

  @Test
  void beyondAQuarterOfTheHeapFramesWaitForOthersInOrder() {
    Claim first = claim(50);
    Claim second = claim(50);
    Claim third = claim(1);
    assertThat(first.isGranted()).isTrue();
    assertThat(second.isWaiting()).isTrue();
    assertThat(third.isWaiting()).as("a later one does not overtake").isTrue();
    first.close();
    first.close();
    assertThat(second.isGranted()).isTrue();
    assertThat(third.isGranted()).isTrue();
    assertThat(decided).containsExactly("50 MB", "1 MB");
  }

  @Test
  void aFrameThatStoredObjectsLeaveNoRoomForIsRefusedAfterACollection() {
    used = 990L * MB;
    Claim claim = claim(10);
    assertThat(claim.isWaiting()).isTrue();
    collections.get(0).complete();
    assertThat(claim.refusal()).isInstanceOf(Unavailable.class).hasMessageContaining("memory is nearly full")
        .hasMessageContaining("-Xmx");
    assertThat(decided).containsExactly("10 MB");
    assertThat(claim(1).isGranted()).as("a smaller one has room").isTrue();
  }

  @Test
  void garbageCausesNoRefusal() {
    used = 990L * MB;
    Claim claim = claim(10);
    used = 300L * MB;
    collections.get(0).complete();
    assertThat(claim.isGranted()).isTrue();
  }

  @Test
  void aFrameThatCanNeverFitIsTooLarge() {
    Claim claim = claim(251);
    collections.get(0).complete();
    assertThat(claim.refusal()).isInstanceOf(TooLarge.class).hasMessageContaining("251000000 bytes")
        .hasMessageContaining("in parts");
  }

  @Test
  void aFrameThatArrivesSlowlyMakesWayForOthersAndOnlyForThem() {
    Claim slow = claim(60);
    clock.jump(60_000);
    assertThat(slow.expire()).as("nobody else wants the memory").isFalse();
    Claim other = claim(60);
    assertThat(other.isWaiting()).isTrue();
    assertThat(slow.expire()).isTrue();
    assertThat(slow.refusal()).isInstanceOf(Unavailable.class).hasMessageContaining("did not arrive within 5000 ms");
    assertThat(other.isGranted()).isTrue();
  }

  @Test
  void noFrameWaitsForEver() {
    claim(60);
    Claim waiting = claim(60);
    clock.jump(9_999);
    assertThat(waiting.expire()).isFalse();
    clock.jump(1);
    assertThat(waiting.expire()).isTrue();
    assertThat(waiting.refusal()).isInstanceOf(Unavailable.class).hasMessageContaining("try again later");
  }

  @Test
  void aCallThatWaitsInAnObjectKeepsNoFrameMemory() {
    Claim parked = claim(60);
    parked.closeSoon();
    Claim next = claim(60);
    assertThat(next.isWaiting()).isTrue();
    clock.pass(1_000, () -> { });
    assertThat(next.isGranted()).isTrue();
  }

  @Test
  void whatWasReadCanBeAnsweredWithLater() {
    claim(100);
    used = 899L * MB;
    assertThat(heap.isFull()).isFalse();
    used = 901L * MB;
    heap.isFull();
    collections.get(0).complete();
    assertThat(heap.isFull()).as("200 MB are kept free for an answer of 100 MB").isTrue();
  }
}
