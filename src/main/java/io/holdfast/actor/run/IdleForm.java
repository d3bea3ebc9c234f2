package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Progress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The summary of an actor, and its packed facts while it is not loaded. Only the actor's loop writes, and any thread
 * may read.
 *
 * <p>As objects, these would be replaced by each call, and live until the next: long enough for the garbage collector
 * to copy them into the old generation, which it must then mark and compact again and again. So a small actor is
 * {@linkplain #compact compacted} into one array, which it overwrites each time.
 */
final class IdleForm {
  /** Larger facts are not worth a copy for each reader, and a loaded actor keeps its array. */
  static final int MOST_BYTES = 1_024;
  /** For numbers that gain digits. */
  private static final int SPARE_BYTES = 16;
  private static final String[] NO_SESSIONS = {};

  private volatile Summary summary; // null if the array has it
  private Captured packed; // null if the array has it, or if there is none
  private boolean isCompact;
  private byte[] array;
  private String[] sessions = NO_SESSIONS; // the array has their numbers

  IdleForm(Summary summary) {
    this.summary = summary;
  }

  Summary summary() {
    Summary known = summary;
    return known != null ? known : readSummary();
  }

  private synchronized Summary readSummary() {
    return summary != null ? summary : IdleActor.summary(ByteBuffer.wrap(array));
  }

  void setSummary(Summary now) {
    summary = now;
  }

  /** Whether it has packed facts, which a broken actor lacks. */
  synchronized boolean hasFacts() {
    return isCompact || packed != null && packed.facts() != null;
  }

  /** Returns null if there is none. */
  synchronized Captured packed(String name, long incarnation) {
    if (!isCompact) {
      return packed;
    }
    ByteBuffer in = ByteBuffer.wrap(array).position(IdleActor.SUMMARY_BYTES);
    Progress[] progress = new Progress[sessions.length];
    Long[] latest = new Long[sessions.length];
    for (int i = 0; i < sessions.length; i++) {
      progress[i] = new Progress(sessions[i], in.getLong(), null);
      latest[i] = in.getLong();
    }
    Object[] facts = new Object[in.getChar()];
    for (int i = 0; i < facts.length; i++) {
      byte[] fact = new byte[in.getChar()];
      in.get(fact);
      facts[i] = fact;
    }
    return new Captured(StoredActor.made(name, incarnation), in.getLong(), List.of(progress), List.of(latest),
        List.of(), facts, null);
  }

  /** Takes null if there is none. */
  synchronized void setPacked(Captured now) {
    summary = summary();
    packed = now;
    isCompact = false;
  }

  /** Moves everything into the array, if it fits. Readers notice no difference. */
  synchronized void compact() {
    if (packed == null || packed.facts() == null || hasOpenCalls()) {
      return;
    }
    long length = IdleActor.SUMMARY_BYTES + 2L * Long.BYTES * packed.sessions().size() + Character.BYTES + Long.BYTES;
    for (Object fact : packed.facts()) {
      length += Character.BYTES + ((byte[]) fact).length;
    }
    if (length > MOST_BYTES) {
      array = null;
      return;
    }
    if (array == null || array.length < length || array.length > 2 * length) {
      array = new byte[(int) length + SPARE_BYTES];
    }
    write(IdleActor.putSummary(ByteBuffer.wrap(array), summary));
    packed = null;
    summary = null;
    isCompact = true;
  }

  private boolean hasOpenCalls() {
    for (int i = 0; i < packed.sessions().size(); i++) {
      if (packed.sessions().get(i).open() != null) {
        return true;
      }
    }
    return !packed.answers().isEmpty();
  }

  private void write(ByteBuffer out) {
    if (sessions.length != packed.sessions().size()) {
      sessions = new String[packed.sessions().size()];
    }
    for (int i = 0; i < sessions.length; i++) {
      Progress progress = packed.sessions().get(i);
      if (!progress.session().equals(sessions[i])) { // even a store of the same reference costs the collector
        sessions[i] = progress.session();
      }
      out.putLong(progress.floor()).putLong(packed.latest().get(i));
    }
    out.putChar((char) packed.facts().length);
    for (Object fact : packed.facts()) {
      out.putChar((char) ((byte[]) fact).length).put((byte[]) fact);
    }
    out.putLong(packed.factNumber());
  }
}
