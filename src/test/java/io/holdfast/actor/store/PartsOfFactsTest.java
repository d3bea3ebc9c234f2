package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ActorPart;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each fact belongs to an {@link ActorPart}, so that what acts on a whole actor has decided about it. */
class PartsOfFactsTest {
  private static final ActorFact SENT = new ActorFact.MessageSent(1, ObjectCall.of("a/1", "op"), true);
  private static final ActorFact DELIVERED = new ActorFact.MessageDelivered(1, Optional.empty());

  /** The last fact ends all that the others have stored. */
  private static List<ActorFact> lifeOf(ActorPart part) {
    return switch (part) {
      case STATE -> List.of(new ActorFact.StateSet(1, DictValue.of()),
          new ActorFact.SortedStateSet(1, DictValue.of(), List.of(0), List.of()), new ActorFact.StateNumbered(7),
          new ActorFact.Deleted());
      case ENTRIES -> List.of(new ActorFact.EntriesCounted("e", 1, true, 1, 1, 9),
          new ActorFact.EntriesWritten(1, 1, List.of(), List.of()), new ActorFact.EntriesMixed("e", true),
          new ActorFact.EntriesCounted("e", 0, true, 1, 0, 0));
      case REMINDERS -> List.of(new ActorFact.ReminderSet("r", 1, 0, "op", Value.list()),
          new ActorFact.Traced("reminder:r", "", ""), new ActorFact.ReminderEnded("r"));
      case MESSAGES -> List.of(SENT, new ActorFact.Traced("1", "", ""), expected(null), DELIVERED);
      case TASKS -> List.of(SENT, expected(TaskTerms.DEFAULT), new ActorFact.AttemptFailed(1, 1, 1, 1, ""), DELIVERED);
      case FAILED_MESSAGES -> List.of(
          new ActorFact.MessageFailed(1, "a/1", "op", Value.list(), true, Optional.empty(), 1, 1, "", ""),
          expected(null), new ActorFact.FailureEnded(1));
      case ANSWERS -> List.of(new ActorFact.AnswerKept(1, "id", 9, Value.list()),
          new ActorFact.AnswersStored(1, List.of()), new ActorFact.AnswersCounted(1, 9, 9, 0));
    };
  }

  private static ActorFact expected(TaskTerms task) {
    return new ActorFact.OutcomeExpected(1, Optional.empty(), Optional.empty(), Optional.ofNullable(task), "", false,
        Optional.empty());
  }

  @Test
  void eachFactBelongsToAPart() {
    assertThat(Stream.of(ActorPart.values()).flatMap(part -> lifeOf(part).stream()).<Class<?>>map(Object::getClass))
        .as("the facts in lifeOf").contains(ActorFact.class.getPermittedSubclasses());
  }

  @ParameterizedTest
  @EnumSource
  void itsFactsChangeOnlyThatPartSurviveASnapshotAndEndWithIt(ActorPart part) {
    List<ActorFact> life = lifeOf(part);
    ActorData data = new ActorData();
    for (ActorFact fact : life.subList(0, life.size() - 1)) {
      data.apply(fact);
      assertThat(Stream.of(ActorPart.values()).filter(each -> !data.factsOf(each).isEmpty())).as("after %s", fact)
          .containsExactly(part == ActorPart.TASKS ? ActorPart.MESSAGES : part);
      ActorData restored = new ActorData();
      data.snapshot().forEach(restored::apply);
      assertThat(restored.summary(0)).isEqualTo(data.summary(0));
      assertThat(restored.numbered()).isEqualTo(data.numbered());
      assertThat(restored.summary(0).allBytes()).isPositive();
    }
    data.apply(life.get(life.size() - 1));
    assertThat(data.snapshot()).isEmpty();
    assertThat(data.summary(0)).isEqualTo(ActorData.Summary.NOTHING);
  }
}
