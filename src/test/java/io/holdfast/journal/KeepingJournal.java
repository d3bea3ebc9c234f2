package io.holdfast.journal;

import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.kit.FakeJournal;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps every record as the bytes that a disk would have, in entries of a few records, and gives them back through the
 * codecs. It keeps at once. A later host that starts with the same instance replays the records.
 */
public final class KeepingJournal extends FakeJournal {
  private static final int RECORDS_IN_AN_ENTRY = 3;

  private final List<byte[]> entries = new ArrayList<>();
  private RecordOutput filling;
  private int filled;
  private volatile Replica replica;

  @Override
  public synchronized Future<Void> append(JournalRecord record, ReplyContext context) {
    byte[] bytes = RecordCodec.encode(record);
    if (filling == null) {
      filling = Entry.begin(256, 1, new LogHead(1, 0));
    }
    Entry.record(filling, bytes);
    if (++filled == RECORDS_IN_AN_ENTRY) {
      close(filling);
    }
    return Future.succeededFuture();
  }

  private void close(RecordOutput entry) {
    entries.add(Entry.end(entry));
    filling = null;
    filled = 0;
  }

  /** Reads all that was kept so far. */
  public void read(Consumer<StoredRecord> records) {
    List<byte[]> all;
    synchronized (this) {
      if (filling != null) {
        close(filling);
      }
      all = List.copyOf(entries);
    }
    Entry.Joiner reader = new Entry.Joiner();
    all.forEach(entry -> reader.read(entry, records));
  }

  /** The state of the host that has it. */
  public Replica replica() {
    return replica;
  }

  /** What a snapshot would write of an object, byte by byte: its facts, its number, its sessions and their answers. */
  public static List<String> written(Replica.Captured object) {
    List<String> written = new ArrayList<>();
    written.add("number " + object.factNumber());
    List<String> answers = new ArrayList<>();
    object.answers().forEach(answer -> answers.add(answer.session() + " " + answer.callId() + " " + answer.result()
        + " " + answer.failure()));
    answers.stream().sorted().forEach(written::add);
    for (byte[] fact : object.encodeAll()) {
      written.add(new String(fact, java.nio.charset.StandardCharsets.UTF_8));
    }
    return written;
  }

  @Override
  public Future<Void> start(Replica host) {
    replica = host;
    read(host::replay);
    host.own();
    return Future.succeededFuture();
  }
}
