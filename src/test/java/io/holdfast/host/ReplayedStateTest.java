package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.objects.ReplayedState;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.Removed;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayedStateTest {
  @Test
  void ofTheAnswersOfEndedSessionsAReplayKeepsOnlyThoseThatMayGoBack(@TempDir Path disk) throws IOException {
    ReplayedState state = ReplayedState.withoutHost(BuiltInTypes.all(), ScratchDirectory.temporary(disk));
    state.replay(new Made("jobs", 1, "queue", state.types().find("queue").completeOptions(DictValue.of())));
    for (String session : List.of("alive", "ended", "unconfirmed", "confirmed late")) {
      List<Progress> progress = List.of(new Progress(session, 0, null));
      state.replay(new Turn(1, 1, List.of(), progress, List.of(new Answer(session, 1, Value.of("x".repeat(1_000)),
          null, session.contains("confirmed") ? new Removed(0, 0, List.of()) : null)), null));
      if (!session.equals("alive")) {
        state.replay(new SessionEnded(session));
      }
      if (session.equals("confirmed late")) {
        state.replay(new Turn(1, 1, List.of(), progress, List.of(Answer.received(session, 1)), null));
      }
    }

    List<Answer> kept = new ArrayList<>();
    state.give(name -> true, object -> kept.addAll(object.answers()));
    assertThat(kept).extracting(Answer::session).containsExactlyInAnyOrder("alive", "unconfirmed");
  }
}
