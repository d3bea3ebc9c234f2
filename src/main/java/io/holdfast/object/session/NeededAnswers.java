package io.holdfast.object.session;

import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.model.call.Sender;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps stored answers out of files and idle actors when nobody can ask for them again. An answer may have data that
 * its call has removed, and neither an idle actor nor the object of a follower hears that the caller has received it.
 */
@ApiStatus.Internal
public final class NeededAnswers {
  private NeededAnswers() {
  }

  /** @param isNeedless as {@link SessionLedger#isNeedless} */
  public static Captured of(Captured object, Predicate<Answer> isNeedless) {
    if (object.answers().isEmpty()) {
      return object;
    }
    List<Answer> needed = new ArrayList<>();
    Map<String, Long> floors = new HashMap<>(2);
    for (Answer answer : object.answers()) {
      if (!isNeedless.test(answer)) {
        needed.add(answer);
      } else if (Sender.of(answer.session()) instanceof Sender.Client) {
        // Not for a message: an earlier one may still come, and the ledger refuses a late copy.
        floors.merge(answer.session(), answer.callId() + 1, Math::max);
      }
    }
    if (needed.size() == object.answers().size()) {
      return object;
    }
    // A late copy of such a call must be refused. But a replay would forget a needed answer below the floor.
    needed.forEach(answer -> floors.computeIfPresent(answer.session(),
        (session, floor) -> Math.min(floor, answer.callId())));
    Progress[] sessions = object.sessions().toArray(Progress[]::new);
    for (int i = 0; i < sessions.length; i++) {
      sessions[i] = raised(sessions[i], floors.getOrDefault(sessions[i].session(), 0L));
    }
    return new Captured(object.made(), object.factNumber(), List.of(sessions), object.latest(), needed,
        object.facts(), object.codec());
  }

  private static Progress raised(Progress progress, long floor) {
    long[] open = progress.open() == null ? null
        : LongStream.of(progress.open()).filter(call -> call >= floor).toArray();
    return new Progress(progress.session(), Math.max(progress.floor(), floor),
        open == null || open.length == 0 ? null : open);
  }
}
