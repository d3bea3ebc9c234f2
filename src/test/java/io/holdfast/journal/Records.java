package io.holdfast.journal;

import io.holdfast.error.HoldfastException;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;

/** Records for tests, of an object whose facts are texts. */
public final class Records {
  sealed interface Fact permits Said {
  }

  public record Said(String text) implements Fact {
  }

  public static final FactCodec CODEC = new FactCodec(Fact.class);

  private Records() {
  }

  public static Made made(String name, long incarnation) {
    return new Made(name, incarnation, "diary", DictValue.of("pages", 7));
  }

  /** A turn of one fact, by nobody. */
  public static TurnRecord said(String name, long incarnation, long number, String text) {
    return new TurnRecord(name, incarnation, number, List.of(new Said(text)), CODEC, List.of(), List.of(), null);
  }

  /** A turn of calls of two sessions, one of which failed. */
  public static TurnRecord answered(String name, long incarnation, long number) {
    return new TurnRecord(name, incarnation, number, List.of(new Said("a"), new Said("b")), CODEC,
        List.of(new Progress("s/1", 12, new long[] {3, 9}), new Progress("s/2", 1, null)),
        List.of(new Answer("s/1", 14, Value.of("done"), null),
            new Answer("s/2", 2, null, new HoldfastException.Failed("ValueError", "no", List.of(1, "x"), "at …")),
            new Answer("s/1", 15, null, new HoldfastException.Full("it is full"))), null);
  }

  public static Dropped dropped(String name, long incarnation) {
    return new Dropped(name, incarnation, new CallNumber("s/1", 99));
  }

  public static SessionOpened opened(String session) {
    return new SessionOpened(session, new byte[] {1, 2, 3}, 10_000, "ann");
  }

  public static SessionEnded ended(String session) {
    return new SessionEnded(session);
  }

  /** The texts of a turn that was read back. */
  public static List<String> texts(List<byte[]> facts) {
    return facts.stream().map(fact -> ((Said) CODEC.decode(fact)).text()).toList();
  }
}
