package io.holdfast.journal.format;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.Removed;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.KeptUntil;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.model.call.Author;
import io.holdfast.value.ListValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts records to bytes and back. The form is described in docs/journal-format.md: a byte for the kind, then the
 * components. Every later version must be able to read what this one has written.
 */
@ApiStatus.Internal
public final class RecordCodec {
  static final int MADE = 1;
  static final int TURN = 2;
  static final int DROPPED = 3;
  static final int SESSION_OPENED = 4;
  static final int SESSION_ENDED = 5;
  static final int BATCH = 6;
  static final int SESSION_FLOOR = 7;
  static final int LAYOUT = 8;
  static final int SCHEMAS = 9;
  static final int PAUSES = 10;
  static final int KEPT = 16;
  static final int KEPT_FACTS = 17;
  static final int KEPT_DROP = 18;
  static final int KEPT_UNTIL = 19;

  // the kinds of answers
  private static final int RESULT = 0;
  private static final int FAILURE = 1;
  private static final int REMOVED = 2;
  private static final int RECEIVED = 3;

  private RecordCodec() {
  }

  // ---------------------------------------------------------------- writing

  public static byte[] encode(JournalRecord record) {
    if (record instanceof TurnRecord turn) {
      return encode(turn);
    } else if (record instanceof Made made) {
      return encode(made);
    } else if (record instanceof BatchRecord batch) {
      return encode(batch);
    }
    RecordOutput out = RecordOutput.borrow();
    if (record instanceof Dropped dropped) {
      out.octet(DROPPED).number(dropped.incarnation()).text(dropped.object());
      out.octet(dropped.caller() == null ? 0 : 1);
      if (dropped.caller() != null) {
        caller(out, dropped.caller());
      }
      stamp(out, dropped.stamp());
    } else if (record instanceof SessionOpened opened) {
      out.octet(SESSION_OPENED).text(opened.session()).bytes(opened.secret()).number(opened.leaseMs())
          .text(opened.user());
    } else if (record instanceof SessionEnded ended) {
      out.octet(SESSION_ENDED).text(ended.session());
    } else if (record instanceof SessionFloor floor) {
      out.octet(SESSION_FLOOR).text(floor.session()).number(floor.floor());
      if (!floor.open().isEmpty()) {
        out.number(floor.open().size());
        floor.open().forEach(out::number);
      }
    } else if (record instanceof PartitionLayout layout) {
      out.octet(LAYOUT).value(layout.toValue());
    } else if (record instanceof TypeSchemas type) {
      out.octet(SCHEMAS).text(type.name()).number(type.revision()).number(type.schemas().size());
      type.schemas().forEach(out::value);
      out.number(type.storedVersion());
      if (!type.downgraders().isEmpty()) {
        out.number(type.downgraders().size());
        type.downgraders().forEach(out::number);
      }
    } else if (record instanceof Pauses pauses) {
      out.octet(PAUSES).number(pauses.revision()).number(pauses.names().size());
      pauses.names().forEach(each -> out.text(each.name()).number(each.wallMs()));
    }
    return out.giveBack();
  }

  /** Writes a record again that was read. */
  public static byte[] encodeStored(StoredRecord record) {
    return record instanceof KeptDrop drop ? encode(drop)
        : record instanceof KeptUntil end ? RecordOutput.borrow().octet(KEPT_UNTIL).number(end.timeMs()).giveBack()
        : record instanceof Kept kept ? encode(kept)
        : record instanceof KeptFacts more ? encode(more)
        : record instanceof Turn turn ? encode(turn) : encode((JournalRecord) record);
  }

  private static byte[] encode(BatchRecord batch) {
    RecordOutput out = new RecordOutput(128).octet(BATCH).number(batch.turns().size()); // its turns borrow the buffer
    batch.turns().forEach(turn -> out.bytes(encode(turn)));
    return out.toBytes();
  }

  private static byte[] encode(Turn turn) {
    RecordOutput out = turn(turn.incarnation(), turn.firstNumber(), turn.sessions(), turn.answers(),
        turn.facts().size());
    turn.facts().forEach(out::bytes);
    return stamp(out, turn.stamp()).giveBack();
  }

  /** A stamp comes last, and is left out if it is null. */
  private static RecordOutput stamp(RecordOutput out, TurnStamp stamp) {
    return stamp == null ? out : out.number(stamp.timeMs()).text(stamp.operation())
        .number(stamp.author().kind().ordinal()).text(stamp.author().user()).text(stamp.author().name());
  }

  private static RecordOutput turn(long incarnation, long firstNumber, List<Progress> sessions, List<Answer> answers,
      int facts) {
    RecordOutput out = RecordOutput.borrow().octet(TURN).number(incarnation).number(firstNumber);
    progress(out, sessions);
    answers(out, sessions, answers);
    return out.number(facts);
  }

  private static byte[] encode(Made made) {
    RecordOutput out = RecordOutput.borrow().octet(MADE);
    made(out, made);
    return out.giveBack();
  }

  private static void made(RecordOutput out, Made made) {
    out.number(made.incarnation()).text(made.object()).text(made.type()).value(made.options());
  }

  private static byte[] encode(TurnRecord turn) {
    RecordOutput out = turn(turn.incarnation(), turn.firstNumber(), turn.sessions(), turn.answers(),
        turn.facts().size());
    for (Object fact : turn.facts()) {
      out.fact(turn.codec(), fact);
    }
    return stamp(out, turn.stamp()).giveBack();
  }

  public static byte[] encode(Kept kept) {
    RecordOutput out = RecordOutput.borrow().octet(KEPT);
    made(out, kept.made());
    out.number(kept.factNumber());
    progress(out, kept.sessions());
    kept.latest().forEach(out::number);
    answers(out, kept.sessions(), kept.answers());
    return out.giveBack();
  }

  public static byte[] encode(KeptFacts more) {
    RecordOutput out = beforeFacts(RecordOutput.borrow(), more);
    more.facts().forEach(out::bytes);
    return out.giveBack();
  }

  /** Writes the beginning of the record. Its facts follow, each after its length. */
  static RecordOutput beforeFacts(RecordOutput out, KeptFacts more) {
    return out.octet(KEPT_FACTS).number(more.incarnation()).number(more.facts().size());
  }

  static byte[] encode(KeptDrop drop) {
    RecordOutput out = RecordOutput.borrow().octet(KEPT_DROP);
    caller(out, drop.caller());
    return out.giveBack();
  }

  private static void caller(RecordOutput out, CallNumber caller) {
    out.text(caller.session()).number(caller.callId());
  }

  private static void progress(RecordOutput out, List<Progress> sessions) {
    out.number(sessions.size());
    for (Progress one : sessions) {
      out.text(one.session()).number(one.floor()).number(one.open() == null ? 0 : one.open().length);
      if (one.open() != null) {
        long before = 0;
        for (long number : one.open()) {
          out.number(number - before);
          before = number;
        }
      }
    }
  }

  private static void answers(RecordOutput out, List<Progress> sessions, List<Answer> answers) {
    out.number(answers.size());
    for (Answer answer : answers) {
      out.number(place(sessions, answer.session())).number(answer.callId());
      if (answer.isReceived()) {
        out.octet(RECEIVED);
      } else if (answer.failure() != null) {
        failure(out, answer.failure());
      } else if (answer.removed() == null) {
        out.octet(RESULT).value(answer.result());
      } else {
        Removed removed = answer.removed();
        out.octet(REMOVED).value(answer.result()).number(removed.from()).number(removed.count())
            .number(removed.facts().size());
        removed.facts().forEach(out::bytes);
      }
    }
  }

  private static int place(List<Progress> sessions, String session) {
    for (int place = 0; place < sessions.size(); place++) {
      if (sessions.get(place).session().equals(session)) {
        return place;
      }
    }
    throw new IllegalArgumentException("a call of the session " + session + " is answered that is not listed");
  }

  private static void failure(RecordOutput out, HoldfastException failure) {
    out.octet(FAILURE).number(failure.code().number()).text(failure.getMessage() == null ? "" : failure.getMessage());
    if (failure instanceof Failed failed) {
      out.text(failed.type()).value(ErrorConversion.argumentsOf(failed)).text(failed.remoteStack());
    }
  }

  // ---------------------------------------------------------------- reading

  /**
   * Reads what one record says. The turns of a batch come one by one, after all were read.
   *
   * @throws MalformedRecord if this version does not know the record
   */
  public static void decode(byte[] bytes, int from, int end, Consumer<StoredRecord> records) {
    RecordInput in = new RecordInput(bytes, from, end);
    if (in.octet() != BATCH) {
      records.accept(decode(bytes, from, end));
      return;
    }
    List<StoredRecord> turns = facts(in).stream().map(turn -> decode(turn, 0, turn.length)).toList();
    if (in.hasMore()) {
      throw new MalformedRecord("a record of kind " + BATCH + " has extra bytes at its end");
    }
    turns.forEach(records);
  }

  /** @throws MalformedRecord if this version does not know the record, or if it is a batch */
  public static StoredRecord decode(byte[] bytes, int from, int end) {
    RecordInput in = new RecordInput(bytes, from, end);
    int kind = in.octet();
    StoredRecord record = switch (kind) {
      case MADE -> made(in);
      case TURN -> turn(in);
      case DROPPED -> dropped(in);
      case SESSION_OPENED -> new SessionOpened(in.text(), in.bytes(), in.number(), in.text());
      case SESSION_ENDED -> new SessionEnded(in.text());
      case SESSION_FLOOR -> new SessionFloor(in.text(), in.number(),
          Stream.generate(in::number).limit(in.hasMore() ? in.count() : 0).toList());
      case LAYOUT -> PartitionLayout.of(in.dict());
      case SCHEMAS -> new TypeSchemas(in.text(), in.number(), Stream.generate(in::value).limit(in.count()).toList(),
          in.number(), Stream.generate(in::number).limit(in.hasMore() ? in.count() : 0).toList());
      case PAUSES -> new Pauses(in.number(),
          Stream.generate(() -> new Pauses.PausedName(in.text(), in.number())).limit(in.count()).toList());
      case KEPT -> kept(in);
      case KEPT_FACTS -> new KeptFacts(in.number(), facts(in));
      case KEPT_DROP -> new KeptDrop(new CallNumber(in.text(), in.number()));
      case KEPT_UNTIL -> new KeptUntil(in.number());
      default -> throw new MalformedRecord("unknown record kind " + kind + "; a later version wrote it");
    };
    if (in.hasMore()) {
      throw new MalformedRecord("a record of kind " + kind + " has extra bytes at its end");
    }
    return record;
  }

  /** The name in an encoded {@link Kept} that begins there, without the time that the rest would take. */
  public static String objectOfKept(byte[] bytes, int from) {
    RecordInput in = new RecordInput(bytes, from + 1, bytes.length);
    in.number();
    return in.text();
  }

  /** Moves to where the stamp of a turn would begin, from behind its incarnation. Decodes only errors. */
  static void skipToStamp(RecordInput in) {
    in.number();
    for (int sessions = in.count(); sessions > 0; sessions--) {
      in.skip(in.count());
      in.number();
      for (int open = in.count(); open > 0; open--) {
        in.number();
      }
    }
    for (int answers = in.count(); answers > 0; answers--) {
      in.number();
      in.number();
      int kind = in.octet();
      if (kind == FAILURE) {
        failure(in);
      } else if (kind != RECEIVED) {
        in.skip(in.count());
      }
      if (kind == REMOVED) {
        in.number();
        in.number();
        skipFacts(in);
      }
    }
    skipFacts(in);
  }

  private static void skipFacts(RecordInput in) {
    for (int facts = in.count(); facts > 0; facts--) {
      in.skip(in.count());
    }
  }

  private static Made made(RecordInput in) {
    long incarnation = in.number();
    return new Made(in.text(), incarnation, in.text(), in.dict());
  }

  private static Dropped dropped(RecordInput in) {
    long incarnation = in.number();
    return new Dropped(in.text(), incarnation, in.octet() == 0 ? null : new CallNumber(in.text(), in.number()),
        stamp(in));
  }

  private static TurnStamp stamp(RecordInput in) {
    return !in.hasMore() ? null
        : new TurnStamp(in.number(), in.text(), new Author(Author.AuthorKind.of(in.number()), in.text(), in.text()));
  }

  private static Turn turn(RecordInput in) {
    long incarnation = in.number();
    long firstNumber = in.number();
    List<Progress> sessions = progress(in);
    List<Answer> answers = answers(in, sessions);
    return new Turn(incarnation, firstNumber, facts(in), sessions, answers, stamp(in));
  }

  private static Kept kept(RecordInput in) {
    Made made = made(in);
    long factNumber = in.number();
    List<Progress> sessions = progress(in);
    List<Long> latest = new ArrayList<>(sessions.size());
    for (int i = 0; i < sessions.size(); i++) {
      latest.add(in.number());
    }
    return new Kept(made, factNumber, sessions, latest, answers(in, sessions));
  }

  static List<byte[]> facts(RecordInput in) {
    int count = in.count();
    List<byte[]> facts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      facts.add(in.bytes());
    }
    return facts;
  }

  private static List<Progress> progress(RecordInput in) {
    int count = in.count();
    List<Progress> sessions = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      String session = in.text();
      long floor = in.number();
      long[] open = new long[in.count()];
      long before = 0;
      for (int j = 0; j < open.length; j++) {
        before += in.number();
        open[j] = before;
      }
      sessions.add(new Progress(session, floor, open.length == 0 ? null : open));
    }
    return sessions;
  }

  private static List<Answer> answers(RecordInput in, List<Progress> sessions) {
    int count = in.count();
    List<Answer> answers = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long place = in.number();
      if (place < 0 || place >= sessions.size()) {
        throw new MalformedRecord("an answer refers to session " + place + ", but only " + sessions.size() + " are "
            + "listed");
      }
      String session = sessions.get((int) place).session();
      long callId = in.number();
      int kind = in.octet();
      answers.add(switch (kind) {
        case RESULT -> new Answer(session, callId, in.value(), null);
        case FAILURE -> new Answer(session, callId, null, failure(in));
        case REMOVED -> new Answer(session, callId, in.value(), null,
            new Removed((int) in.number(), (int) in.number(), facts(in)));
        case RECEIVED -> Answer.received(session, callId);
        default -> throw new MalformedRecord("unknown kind of answer " + kind + "; a later version wrote it");
      });
    }
    return answers;
  }

  private static HoldfastException failure(RecordInput in) {
    ErrorCode code = ErrorCode.ofNumber((int) in.number());
    String message = in.text();
    if (code != ErrorCode.FAILED) {
      return HoldfastException.of(code, message);
    }
    String type = in.text();
    if (in.value() instanceof ListValue arguments) {
      return new Failed(type, message, arguments.items(), in.text());
    }
    throw new MalformedRecord("the arguments of a failure must be a list");
  }
}
