package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.TurnRecord;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Keeps every turn as a disk would: what is read back has been through the type's codec. */
public final class RecordingJournal extends FakeJournal {
  private final FactCodec codec;
  private final List<TurnRecord> turns = new ArrayList<>();
  private final List<Object> facts = new ArrayList<>();
  private final boolean getsAll; // not of a pool, which passes its calls on

  RecordingJournal(FactCodec codec, boolean getsAll) {
    this.getsAll = getsAll;
    this.codec = codec;
  }

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    if (!(record instanceof TurnRecord turn)) {
      return Future.succeededFuture(); // its end
    }
    assertThat(turn.facts().size() + turn.answers().size() + turn.sessions().size()).as("what a turn is kept for")
        .isPositive();
    assertThat(turn.firstNumber()).as("the number of a turn's first fact")
        .isBetween(facts.size() + 1L, getsAll ? facts.size() + 1L : Long.MAX_VALUE);
    turns.add(turn);
    turn.facts().forEach(fact -> facts.add(codec.decode(codec.encode(fact))));
    return Future.succeededFuture();
  }

  @Override
  public long newNumber() {
    throw new IllegalStateException("the kit gives the numbers");
  }

  @Override
  public Future<Void> start(Replica replica) {
    throw new IllegalStateException("the kit brings its object back itself");
  }

  public List<TurnRecord> turns() {
    return turns;
  }

  /** Every fact kept so far, encoded and decoded. */
  public List<Object> facts() {
    return facts;
  }
}
