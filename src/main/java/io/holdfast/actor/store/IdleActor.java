package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.PlainJson;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.value.Value;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jetbrains.annotations.ApiStatus;

/** An actor as an {@link ActorFile} has it. A change of these bytes needs a new {@code CheckpointIndex.FORMAT}. */
@ApiStatus.Internal
public record IdleActor(Captured state, Summary summary) {
  public static final int SUMMARY_BYTES = 9 * Long.BYTES;
  /** About what the heap needs for an idle actor, and for each of its sessions, answers and facts. */
  private static final int AROUND_ACTOR = 450;
  private static final int AROUND_PART = 64;
  /**
   * More facts are compressed. Those of a full outbox are nearly alike and take megabytes, and MVStore needs several
   * times the size of a value to write it.
   */
  private static final int MOST_PLAIN_FACTS = 256;

  /**
   * What can be known of an actor without decoding all of it.
   *
   * @param facts decodes them, for an actor with an outbox
   */
  record Head(String name, Summary summary, Supplier<Captured> facts) {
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
    return result == null ? 0 : PlainJson.toBytes(result).length;
  }

  /** Is equal for two versions of one actor if nothing has changed in between. */
  public byte[] fingerprint() {
    // Each change of the facts raises their number.
    return new IdleActor(new Captured(state.made(), state.factNumber(), state.sessions(), state.latest(),
        state.answers(), new Object[0], null), summary).encode();
  }

  public byte[] encode() {
    byte[] kept = RecordCodec.encode(new Kept(state.made(), state.factNumber(), state.sessions(), state.latest(),
        state.answers()));
    int length = SUMMARY_BYTES + Long.BYTES + 2 * Integer.BYTES + kept.length;
    Object[] parts = state.facts().length > MOST_PLAIN_FACTS ? new Object[] {deflate(state.facts())} : state.facts();
    for (Object fact : parts) {
      length += Integer.BYTES + ((byte[]) fact).length;
    }
    ByteBuffer out = putSummary(ByteBuffer.allocate(length), summary).putInt(kept.length).put(kept)
        .putLong(state.factNumber()).putInt(state.facts().length);
    for (Object fact : parts) {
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

  public static ByteBuffer putSummary(ByteBuffer out, Summary summary) {
    return out.putLong(summary.bytes()).putLong(summary.version()).putLong(summary.reminderMs())
        .putLong(summary.earliestMs()).putLong(summary.failed()).putLong(summary.entriesVersion())
        .putLong(summary.waiting()).putLong(summary.answerBytes()).putLong(summary.expiryMs());
  }

  public static Summary summary(ByteBuffer in) {
    return new Summary(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(),
        in.getLong(), in.getLong(), in.getLong());
  }

  static Head decodeHead(byte[] bytes, long incarnation) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    String name = RecordCodec.objectOfKept(bytes, SUMMARY_BYTES + Integer.BYTES);
    return new Head(name, summary(in), () -> decodeFacts(bytes, name, incarnation));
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
    if (facts.length > MOST_PLAIN_FACTS) {
      inflate(next(in), facts);
    } else {
      Arrays.setAll(facts, place -> next(in));
    }
    return facts;
  }

  private static byte[] deflate(Object[] facts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Deflater fast = new Deflater(Deflater.BEST_SPEED);
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes, fast)))) {
      for (Object fact : facts) {
        out.writeInt(((byte[]) fact).length);
        out.write((byte[]) fact);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      fast.end();
    }
    return bytes.toByteArray();
  }

  private static void inflate(byte[] bytes, Object[] facts) {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes))))) {
      for (int i = 0; i < facts.length; i++) {
        facts[i] = in.readNBytes(in.readInt());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] next(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }
}
