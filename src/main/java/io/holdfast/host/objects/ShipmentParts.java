package io.holdfast.host.objects;

import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Frozen objects as the records of a snapshot, cut into parts for messages. Only one part is in the heap at a time, at
 * either end. Not thread-safe.
 */
final class ShipmentParts {
  /** In a small heap, G1 takes arrays of 512 KiB for huge, and starts a collection for each. */
  private static final int PART_BYTES = 1 << 17;
  private static final int RECORD_BYTES = 1 << 16;

  /** @param isCut whether the last record continues in the next part */
  record ShipmentPart(List<byte[]> records, boolean isCut) {
  }

  private final Iterator<Captured> objects;
  private Captured object; // null between two
  private int nextFact;
  private byte[] record = {};
  private int sent; // bytes of the record

  ShipmentParts(List<Captured> objects) {
    this.objects = objects.iterator();
  }

  boolean hasNext() {
    return sent < record.length || object != null || objects.hasNext();
  }

  /** @param refused the objects whose facts the receiver no longer needs */
  ShipmentPart next(Set<String> refused) throws IOException {
    List<byte[]> records = new ArrayList<>();
    for (int room = PART_BYTES; room > 0 && hasNext();) {
      if (sent == record.length) {
        record = nextRecord(refused);
        sent = 0;
      }
      int length = Math.min(room, record.length - sent);
      records.add(length == record.length ? record : Arrays.copyOfRange(record, sent, sent + length));
      sent += length;
      room -= length;
    }
    return new ShipmentPart(records, sent < record.length);
  }

  private byte[] nextRecord(Set<String> refused) throws IOException {
    byte[] next;
    if (object == null) {
      object = objects.next();
      nextFact = 0;
      next = RecordCodec.encode(new Kept(object.made(), object.factNumber(), object.sessions(), object.latest(),
          object.answers()));
    } else {
      List<byte[]> facts = new ArrayList<>();
      for (long bytes = 0; bytes < RECORD_BYTES && nextFact < object.facts().length; nextFact++) {
        for (byte[] fact : object.encode(object.facts()[nextFact])) {
          facts.add(fact);
          bytes += fact.length;
        }
      }
      next = RecordCodec.encode(new KeptFacts(object.made().incarnation(), facts));
    }
    if (nextFact == object.facts().length || refused.contains(object.made().object())) {
      object = null;
    }
    return next;
  }

  /** Puts the records together again. */
  static final class PartReader {
    private ByteArrayOutputStream cut; // null unless a record has begun in an earlier part

    void read(ShipmentPart part, Consumer<StoredRecord> taker) {
      for (int i = 0; i < part.records.size(); i++) {
        byte[] bytes = part.records.get(i);
        boolean continues = part.isCut && i == part.records.size() - 1;
        if (cut != null || continues) {
          cut = cut == null ? new ByteArrayOutputStream() : cut;
          cut.writeBytes(bytes);
          if (continues) {
            return;
          }
          bytes = cut.toByteArray();
          cut = null;
        }
        taker.accept(RecordCodec.decode(bytes, 0, bytes.length));
      }
    }
  }
}
