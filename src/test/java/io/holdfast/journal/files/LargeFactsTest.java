package io.holdfast.journal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.value.Value;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A nearly full heap has room for only a few copies of a large value that is on its way to the disk, or back. */
class LargeFactsTest {
  private static final int SIZE = 2_000_000;

  sealed interface Fact permits Added {
  }

  record Added(Value item, long id) implements Fact {
  }

  private final FactCodec codec = new FactCodec(Fact.class);
  private final Added text = new Added(Value.of("x".repeat(SIZE)), 1);
  @TempDir
  private Path directory;

  private Scratch scratch() {
    return new ScratchDirectory(directory, 1, new DiskRoom(() -> Long.MAX_VALUE, () -> 0, 0), Runnable::run);
  }

  private static double copies(Callable<?> work) throws Exception {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    work.call(); // loads the classes
    long before = threads.getCurrentThreadAllocatedBytes();
    work.call();
    return (double) (threads.getCurrentThreadAllocatedBytes() - before) / SIZE;
  }

  @Test
  void aRecordOfTheJournalTakesTwoCopies() throws Exception {
    TurnRecord turn = new TurnRecord("large", 1, 1, List.of(text), codec, List.of(), List.of(), null);
    assertThat(copies(() -> RecordCodec.encode(turn))).isLessThan(2.5);
  }

  @Test
  void aSnapshotTakesNoCopyAndKeepsTheOrder() throws Exception {
    List<byte[]> facts = List.of(new byte[] {1}, codec.encode(text), codec.encode(text), new byte[] {2});
    Path file = directory.resolve("snapshot");
    assertThat(copies(() -> {
      try (SnapshotFile.Output out = new SnapshotFile.Output(file, 1, new LogHead(1, 1))) {
        for (byte[] fact : facts) {
          out.fact(fact);
        }
        out.finish();
      }
      return null;
    })).isLessThan(0.5);

    List<byte[]> read = new ArrayList<>();
    SnapshotFile.read(file, header -> { }, record -> read.addAll(((KeptFacts) record).facts()), bytes -> { });
    assertThat(read).map(Arrays::hashCode).isEqualTo(facts.stream().map(Arrays::hashCode).toList());
  }

  @Test
  void aSnapshotCopiesAnAnswerOnlyToEncodeIt() throws Exception {
    Kept object = new Kept(new Made("large", 1, "queue", Value.dict(Map.of())), 1,
        List.of(new Progress("ann", 0, null)), List.of(1L), List.of(new Answer("ann", 1, text.item(), null)));
    Path file = directory.resolve("snapshot");
    assertThat(copies(() -> {
      try (SnapshotFile.Output out = new SnapshotFile.Output(file, 1, new LogHead(1, 1))) {
        out.object(object);
        out.finish();
      }
      return null;
    })).isLessThan(2.5);

    List<Answer> read = new ArrayList<>();
    SnapshotFile.read(file, header -> { }, record -> read.addAll(((Kept) record).answers()), bytes -> { });
    assertThat(read).isEqualTo(object.answers());
  }

  @Test
  void writingAScratchFileTakesTwoCopies() throws Exception {
    Scratch scratch = scratch();
    assertThat(copies(() -> scratch.write(List.of(codec.encode(text))))).isLessThan(2.5);
  }

  @Test
  void readingItsBytesTakesOne() throws Exception {
    Scratch.FactFile file = scratch().write(List.of(codec.encode(text)));
    assertThat(copies(file::read)).isLessThan(1.5);
    assertThat(file.read()).map(codec::decode).containsExactly(text);
  }

  @Test
  void damageIsFoundInEveryBitAndAWrongLengthIsNotAllocated() throws IOException {
    Scratch.FactFile file = scratch().write(List.of(new byte[] {1, 2, 3}, new byte[0], new byte[5]));
    Path path = directory.resolve("facts-1");
    byte[] intact = Files.readAllBytes(path);
    for (int bit = 0; bit < Byte.SIZE * intact.length; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(path, damaged);
      assertThatThrownBy(file::read).isInstanceOf(IOException.class).hasMessageContaining("is damaged");
    }
  }
}
