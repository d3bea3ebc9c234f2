package io.holdfast.actor.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.StoredActor;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.value.Value;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IdleFormTest {
  private final Random random = new Random(1);

  @Test
  void readersGetWhatWasStoredAndKeepItWhenTheArrayIsOverwritten() {
    IdleForm form = new IdleForm(Summary.NOTHING);
    Map<byte[], IdleActor> reads = new IdentityHashMap<>();
    int compacted = 0;
    for (int round = 0; round < 1_000; round++) {
      IdleActor actor = new IdleActor(packed(), IdleActor.summary(ByteBuffer.wrap(bytes(IdleActor.SUMMARY_BYTES))));
      form.setSummary(actor.summary());
      form.setPacked(actor.state());
      form.compact();
      reads.put(actor.encode(), new IdleActor(form.packed("a/b", 7), form.summary()));
      compacted += form.packed("a/b", 7) == actor.state() ? 0 : 1;
      form.setPacked(null);
      form.compact();
      assertNull(form.packed("a/b", 7));
      assertEquals(actor.summary(), form.summary());
    }
    reads.forEach((stored, read) -> assertArrayEquals(stored, read.encode()));
    assertTrue(compacted > 200 && compacted < 900, compacted + " were compacted");
  }

  private Captured packed() {
    List<Progress> sessions = random.ints(random.nextInt(4), 0, 5).distinct().mapToObj(id ->
        new Progress("s" + id, 2 + random.nextInt(1_000), random.nextInt(10) == 0 ? new long[] {1} : null)).toList();
    List<Answer> answers = sessions.stream().filter(any -> random.nextInt(10) == 0)
        .map(progress -> new Answer(progress.session(), progress.floor(), Value.of(1), null)).toList();
    return new Captured(StoredActor.made("a/b", 7), random.nextInt(1_000), sessions,
        random.longs(sessions.size(), 0, 2_000).boxed().toList(), answers,
        random.ints(random.nextInt(5), 1, IdleForm.MOST_BYTES / 2).mapToObj(this::bytes).toArray(), null);
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
