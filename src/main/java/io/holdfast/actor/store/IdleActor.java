package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** An actor as an {@link ActorFile} has it. No other process reads these bytes, so their form may change freely. */
@ApiStatus.Internal
public record IdleActor(Captured state, Summary summary) {
  /** About what the heap needs for an idle actor, and for each of its sessions, answers and facts. */
  private static final int AROUND_ACTOR = 450;
  private static final int AROUND_PART = 64;
  private static final int SUMMARY_BYTES = 6 * Long.BYTES;

  /**
   * What a start has to know of an actor that stays on disk.
   *
   * @param facts decodes them, for an actor with an outbox
   */
  record Head(String name, long incarnation, long factNumber, Summary summary, Supplier<Captured> facts) {
  }

  public String name() {
    return state.made().object();
  }

  public long incarnation() {
    return state.made().incarnation();
  }

  /** About how much heap a packed actor takes. */
  public static long weigh(Captured state) {
    long bytes = AROUND_ACTOR + state.made().object().length() + 2L * AROUND_PART * state.sessions().size();
    for (Answer answer : state.answers()) {
      bytes += AROUND_PART + weigh(answer.result());
    }
    for (Object fact : state.facts()) {
      bytes += AROUND_PART + ((byte[]) fact).length;
    }
    return bytes;
  }

  private static long weigh(Value result) {
    return result == null ? 0 : ValueJson.toBytes(result).length;
  }

  public byte[] encode() {
    byte[] kept = RecordCodec.encode(new Kept(state.made(), state.factNumber(), state.sessions(), state.latest(),
        state.answers()));
    int length = SUMMARY_BYTES + Long.BYTES + 2 * Integer.BYTES + kept.length;
    for (Object fact : state.facts()) {
      length += Integer.BYTES + ((byte[]) fact).length;
    }
    ByteBuffer out = ByteBuffer.allocate(length).putLong(summary.bytes()).putLong(summary.version())
        .putLong(summary.reminderMs()).putLong(summary.earliestMs()).putLong(summary.failed())
        .putLong(summary.entriesVersion()).putLong(summary.waiting()).putInt(kept.length).put(kept)
        .putLong(state.factNumber()).putInt(state.facts().length);
    for (Object fact : state.facts()) {
      out.putInt(((byte[]) fact).length).put((byte[]) fact);
    }
    return out.array();
  }

  static IdleActor decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    Summary summary = summary(in);
    byte[] record = next(in);
    Kept kept = (Kept) RecordCodec.decode(record, 0, record.length);
    return new IdleActor(new Captured(StoredActor.made(kept.object(), kept.incarnation()), in.getLong(),
        List.copyOf(kept.sessions()), List.copyOf(kept.latest()), List.copyOf(kept.answers()), facts(in), null),
        summary);
  }

  static Summary summary(ByteBuffer in) {
    return new Summary(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  static Head decodeHead(byte[] bytes, long incarnation) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    String name = RecordCodec.objectOfKept(bytes, SUMMARY_BYTES + Integer.BYTES);
    return new Head(name, incarnation, in.getLong(SUMMARY_BYTES + Integer.BYTES + in.getInt(SUMMARY_BYTES)),
        summary(in), () -> decodeFacts(bytes, name, incarnation));
  }

  /** Without its sessions and answers, which take longer to decode than a small state. */
  static Captured decodeFacts(byte[] bytes, String name, long incarnation) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    in.position(SUMMARY_BYTES + Integer.BYTES + in.getInt(SUMMARY_BYTES));
    return new Captured(StoredActor.made(name, incarnation), in.getLong(), List.of(), List.of(), List.of(), facts(in),
        null);
  }

  private static Object[] facts(ByteBuffer in) {
    Object[] facts = new Object[in.getInt()];
    Arrays.setAll(facts, place -> next(in));
    return facts;
  }

  private static byte[] next(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }
}
