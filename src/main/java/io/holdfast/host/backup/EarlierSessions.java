package io.holdfast.host.backup;

import io.holdfast.host.objects.Extension;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.model.call.Sender;
import io.holdfast.types.BuiltInTypes;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Ends the sessions of a journal that goes back to an earlier time. Their clients have gone on since then, so they
 * and the journal disagree about what each session holds.
 *
 * <p>An object that calls others goes back together with its session, and needs that session to repeat its calls
 * safely. Only the object's facts say which session it has, and its class may be unknown here. So a session that such
 * facts name gets a new secret instead: objects resume without a secret, and a client's session ends with its lease.
 */
@ApiStatus.Internal
public final class EarlierSessions {
  private static final int SECRET_BYTES = 32;
  private static final Pattern QUOTE = Pattern.compile("\"");

  private final Set<String> typesWithoutSession = new HashSet<>();
  private final Set<Long> callingObjects = new HashSet<>(); // by incarnation
  private final Map<String, SessionOpened> resumable = new TreeMap<>();
  private final Set<String> withoutLease = new TreeSet<>();
  private final Set<String> namedByObjects = new HashSet<>();
  private final Random random;

  /** @param random makes the new secrets */
  public EarlierSessions(Random random) {
    this.random = random;
    BuiltInTypes.all().forEach(type -> typesWithoutSession.add(type.name()));
    typesWithoutSession.add(Extension.STORED_TYPE);
    typesWithoutSession.remove("schedule");
  }

  /** Takes the records of the journal, in the order of a replay. */
  public void read(StoredRecord record) {
    if (record instanceof SessionOpened opened) {
      resumable.put(opened.session(), opened);
    } else if (record instanceof SessionEnded ended) {
      resumable.remove(ended.session());
      withoutLease.remove(ended.session());
    } else if (record instanceof Made made && !typesWithoutSession.contains(made.type())) {
      callingObjects.add(made.incarnation());
    } else if (record instanceof Kept kept) {
      read(kept.made());
      kept.sessions().stream().map(JournalRecord.Progress::session)
          .filter(id -> Sender.of(id) instanceof Sender.Client && !resumable.containsKey(id))
          .forEach(withoutLease::add);
    } else if (record instanceof KeptFacts more) {
      more.facts().forEach(fact -> readFact(more.incarnation(), fact));
    } else if (record instanceof Turn turn) {
      turn.facts().forEach(fact -> readFact(turn.incarnation(), fact));
    }
  }

  /** A fact is JSON, and no character of an id is escaped there. */
  void readFact(long incarnation, byte[] fact) {
    if (callingObjects.contains(incarnation)) {
      QUOTE.splitAsStream(new String(fact, StandardCharsets.UTF_8)).filter(resumable::containsKey)
          .forEach(namedByObjects::add);
    }
  }

  /** Returns the records to add after all that were read. No client can resume a session after them. */
  public List<StoredRecord> endings() {
    return Stream.concat(withoutLease.stream().map(SessionEnded::new), resumable.values().stream().map(this::ending))
        .toList();
  }

  private StoredRecord ending(SessionOpened session) {
    if (!namedByObjects.contains(session.session())) {
      return new SessionEnded(session.session());
    }
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return new SessionOpened(session.session(), secret, session.leaseMs(), session.user());
  }
}
