package io.holdfast.host.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.model.call.Sender;
import io.holdfast.object.session.NeededAnswers;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A watermark that lists waiting messages neither refuses those, nor admits a delivered message again. */
class WaitingMessagesTest {
  private static final String OUTBOX = new Sender.OtherOutbox(1).session();

  private final SessionRegistry registry = new SessionRegistry();

  @Test
  void aSnapshotKnowsWhatAnyErasureHasFoundDelivered() {
    registry.advance(new SessionFloor(OUTBOX, 8, List.of(2L, 4L, 7L)));
    registry.advance(new SessionFloor(OUTBOX, 6, List.of(1L, 2L, 3L)));

    SessionRegistry restored = new SessionRegistry();
    registry.recordsOfPartition().forEach(record -> restored.advance((SessionFloor) record));

    assertThat(LongStream.range(0, 9).filter(number -> !restored.hasAnswer(OUTBOX, number)))
        .containsExactly(2L, 7L, 8L);
  }

  @Test
  void aTargetThatForgetsAnAnswerStillTakesAnEarlierMessage() {
    registry.advance(new SessionFloor(OUTBOX, 8, List.of(2L)));
    Captured target = new Captured(StoredActor.made("porter/1", 1), 0, List.of(new Progress(OUTBOX, 2, null)),
        List.of(5L), List.of(new Answer(OUTBOX, 5, Value.of("secret"), null)), new Object[0], null);

    Captured stored = NeededAnswers.of(target, registry::isNeedless);

    assertThat(stored.answers()).isEmpty();
    assertThat(stored.sessions()).isEqualTo(target.sessions());
  }
}
