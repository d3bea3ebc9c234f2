package io.holdfast.host.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapGuardTest {
  private long used;
  private long now;
  private long ownCollections;
  private final List<Promise<Void>> collections = new ArrayList<>();
  private final HeapGuard guard = new HeapGuard(110, 10, () -> used, () -> now, () -> {
    Promise<Void> done = Promise.promise();
    collections.add(done);
    return done.future();
  }, () -> ownCollections, () -> { });

  @Test
  void garbageThatTheJvmCollectsByItselfCausesNoCollection() {
    for (; ownCollections < 5; ownCollections++) {
      for (used = 50; used <= 100; used++) {
        assertThat(guard.isFull()).isFalse();
        assertThat(guard.isTight()).isFalse();
      }
    }
    assertThat(collections).isEmpty();
  }

  @Test
  void itIsTightBeforeItIsFullWhenCollectionsDoNotHelp() {
    used = 93;
    guard.isFull();
    ownCollections++;
    guard.isFull();
    assertThat(guard.isTight()).as("it may be garbage").isFalse();
    collections.get(0).complete();
    assertThat(guard.isTight()).isTrue();
    ownCollections++;
    assertThat(guard.isFull()).isFalse();
    guard.checkAgain();
    assertThat(collections).hasSize(1);
    now += 500;
    guard.checkAgain();
    used = 60;
    collections.get(1).complete();
    used = 93;
    assertThat(guard.isTight()).isFalse();
  }

  @Test
  void itIsFullAboveTheLimitWhenACollectionHasNotHelped() {
    used = 100;
    assertThat(guard.isFull()).isFalse();
    used = 101;
    assertThat(guard.isFull()).as("it may be garbage").isFalse();
    assertThat(guard.isFull()).isFalse();
    collections.get(0).complete();
    assertThat(guard.isFull()).isTrue();
    used = 99;
    assertThat(guard.isFull()).isFalse();
  }

  @Test
  void itIsFullAtTheBrimWhileACollectionRuns() {
    used = 106;
    assertThat(guard.isFull()).isTrue();
    assertThat(collections).hasSize(1);
    used = 105;
    assertThat(guard.isFull()).isFalse();
  }

  @Test
  void garbageAtTheBrimIsCollectedOnceBeforeAnythingIsRefused() {
    HeapGuard slow = new HeapGuard(110, 10, () -> used, () -> now, () -> Promise.promise().future(), () -> 0,
        () -> used = 60);
    used = 106;
    assertThat(slow.isFull()).isFalse();
    used = 106;
    assertThat(slow.isFull()).isTrue();
  }

  @Test
  void garbageIsCollectedAsOftenAsThatHelps() {
    for (int i = 0; i < 3; i++) {
      used = 103;
      assertThat(guard.isFull()).isFalse();
      assertThat(collections).hasSize(i + 1);
      used = 60;
      collections.get(i).complete();
      assertThat(guard.isFull()).isFalse();
    }
  }

  @Test
  void aCollectionThatDoesNotHelpIsAskedForOnceInAWhile() {
    used = 101;
    guard.isFull();
    collections.get(0).complete();
    for (now = 0; now < 499; now++) {
      assertThat(guard.isFull()).isTrue();
    }
    assertThat(collections).hasSize(1);
    now = 500;
    guard.isFull();
    assertThat(collections).hasSize(2);
  }

  @Test
  void ofACollectionThatHelpedLittleTheNextIsNotAskedForAtOnce() {
    used = 101;
    guard.isFull();
    used = 96;
    collections.get(0).complete();
    assertThat(guard.isFull()).isFalse();
    used = 101;
    assertThat(guard.isFull()).isTrue();
    assertThat(collections).hasSize(1);
  }

  @Test
  void whenNoneCanBeAskedForItIsFull() {
    HeapGuard broken = new HeapGuard(110, 10, () -> used, () -> now, () -> {
      throw new OutOfMemoryError("in a test");
    }, () -> ownCollections, () -> { });
    used = 101;
    assertThat(broken.isFull()).isTrue();
    assertThat(broken.isFull()).isTrue();
    used = 100;
    assertThat(broken.isFull()).isFalse();
  }

  @Test
  void aCollectionThatFailsIsOver() {
    used = 101;
    guard.isFull();
    collections.get(0).fail("the event loops have ended");
    assertThat(guard.isFull()).isTrue();
  }
}
