package io.holdfast.journal.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LogLines;
import org.junit.jupiter.api.Test;

class DiskRoomTest {
  private static final long LATER = 1_000_000_000;

  private long left = 1_000;
  private long now;
  private final DiskRoom room = new DiskRoom(() -> left, () -> now, 100);

  @Test
  void whatMakesDataSmallerMayUseHalfOfTheReserveAndAcceptedCallsMore() {
    assertThat(room.forCalls()).isTrue();
    left = 99;
    room.look();
    assertThat(room.forCalls()).isFalse();
    assertThat(room.forLess()).isTrue();
    left = 49;
    room.look();
    assertThat(room.forLess()).isFalse();
    assertThat(room.forEntries()).isTrue();
    left = 24;
    room.look();
    assertThat(room.forEntries()).isFalse();
  }

  @Test
  void aRefusalTellsHowMuchIsFreeAndHowMuchIsNeeded() {
    DiskRoom large = new DiskRoom(() -> 12_900_000, () -> now, 64 << 20);
    assertThat(large.refusal(false)).contains("12.3 MiB free, 64.0 MiB needed").doesNotContain("Take items");
    assertThat(large.refusal(true)).contains("12.3 MiB free, 32.0 MiB needed").contains("Free some space");
    assertThat(new DiskRoom(() -> 40 << 20, () -> now, 64 << 20).refusal(false)).contains("Take items out");
  }

  @Test
  void refusingChangesAndAcceptingThemAgainAreOneLineEach() {
    LogLines lines = new LogLines(DiskRoom.class).withInfo();
    try (lines) {
      for (long free : new long[] {99, 40, 99, 3, 100, 500}) {
        left = free;
        room.look();
      }
    }
    assertThat(lines.messages()).satisfiesExactly(
        refuses -> assertThat(refuses).contains("refuses changes from now on").contains("free"),
        accepts -> assertThat(accepts).contains("accepts changes again"));
  }

  @Test
  void whatIsWrittenCountsUntilTheDiskIsAskedAgain() {
    room.taken(901);
    assertThat(room.forCalls()).isFalse();
    room.taken(80);
    assertThat(room.forEntries()).isFalse();
    room.look();
    assertThat(room.forCalls()).isTrue();
  }

  @Test
  void whatWasSeenAWhileAgoIsNotKnown() {
    assertThat(room.isKnown()).isTrue();
    now = LATER;
    assertThat(room.isKnown()).isFalse();
    room.look();
    assertThat(room.isKnown()).isTrue();
  }
}
