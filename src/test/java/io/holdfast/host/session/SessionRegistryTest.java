package io.holdfast.host.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionRegistryTest {
  private final SessionRegistry kept = new SessionRegistry();

  private static SessionOpened session(String id) {
    return new SessionOpened(id, new byte[] {1}, 1_000, "");
  }

  private static Progress progress(String session, long floor, long... open) {
    return new Progress(session, floor, open.length == 0 ? null : open);
  }

  @Test
  void sessionsComeWithTheirCallsThatDroppedSomething() {
    SessionOpened a = session("a");
    SessionOpened b = session("b");
    kept.opened(b);
    kept.opened(a);
    kept.dropped(new CallNumber("b", 9), 0);
    kept.dropped(new CallNumber("b", 7), 0);
    kept.dropped(new CallNumber("without a lease", 3), 0);
    assertThat(kept.drops("b")).containsExactly(7L, 9L);
    assertThat(kept.drops("a")).isEmpty();
    assertThat(kept.records()).containsExactly(a, b, new KeptDrop(new CallNumber("b", 7)),
        new KeptDrop(new CallNumber("b", 9)));
  }

  @Test
  void anEndedSessionLeavesNothingButItsLastFloor() {
    kept.opened(session("a"));
    kept.dropped(new CallNumber("a", 9), 0);
    kept.progress(List.of(progress("a", 5)));
    kept.ended("a");
    assertThat(kept.all()).isEmpty();
    assertThat(kept.records()).isEmpty();
    assertThat(kept.known()).isEmpty();
    assertThat(kept.floor("a")).isEqualTo(5);
    kept.progress(List.of(progress("a", 6))); // an object that forgets the session
    assertThat(kept.known()).isEmpty();
  }

  @Test
  void theFloorIsTheLowestOpenCallAndNeverFalls() {
    kept.progress(List.of(progress("a", 8, 5, 7), progress("b", 3)));
    assertThat(kept.floor("a")).isEqualTo(5);
    kept.progress(List.of(progress("a", 4)));
    assertThat(kept.floor("a")).isEqualTo(5);
    kept.progress(List.of(progress("a", 9)));
    assertThat(kept.floor("a")).isEqualTo(9);
    assertThat(kept.floor("b")).isEqualTo(3);
  }

  @Test
  void sessionsWithoutARecordAreKnownByTheirCalls() {
    kept.opened(session("with a lease"));
    kept.progress(List.of(progress("with a lease", 2), progress("without", 3)));
    assertThat(kept.known()).containsExactly("without");
  }

  @Test
  void aCallThatDroppedAnObjectIsForgottenWhenItsSessionHasTheAnswer() {
    kept.dropped(new CallNumber("a", 3), 0);
    kept.dropped(new CallNumber("a", 5), 0);
    kept.dropped(new CallNumber("a", 9), 5);
    assertThat(kept.drops("a")).containsExactly(5L, 9L);
  }
}
