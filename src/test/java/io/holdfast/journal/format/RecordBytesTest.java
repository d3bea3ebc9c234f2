package io.holdfast.journal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Empty;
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
import io.holdfast.model.call.Author;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Records are written, byte for byte, as docs/journal-format.md shows them. */
class RecordBytesTest {
  /** Facts of a type that is in no host. */
  sealed interface Fact {
    record Grown(long by) implements Fact {
    }
  }

  private static void written(byte[] bytes, String hex) throws Exception {
    assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(hex.replace(" ", ""));
    assertThat(Files.readString(Path.of("docs/journal-format.md"))).as("the page").contains(hex);
    RecordCodec.decode(bytes, 0, bytes.length, record -> { });
  }

  @Test
  void everyKindIsAsThePageHasIt() throws Exception {
    Made made = new Made("jobs", 300, "queue", DictValue.of("maxsize", 0));
    List<Progress> sessions = List.of(new Progress("n/1", 5, new long[] {2, 4}));
    List<Answer> answers = List.of(new Answer("n/1", 5, Value.of(true), null),
        new Answer("n/1", 6, null, new Empty("none")),
        new Answer("n/1", 7, null, new Failed("E", "no", List.of(Value.of(1)), "s")));
    written(RecordCodec.encode(made), "01 ac02 046a6f6273 057175657565 0d7b226d617873697a65223a307d");
    written(RecordCodec.encode(new TurnRecord("jobs", 300, 9, List.of(new Fact.Grown(1)), new FactCodec(Fact.class),
        List.of(), List.of(), null)), "02 ac02 09 00 00 01 125b2267726f776e222c7b226279223a317d5d");
    written(RecordCodec.encode(new TurnRecord("jobs", 300, 9, List.of(new Fact.Grown(1)), new FactCodec(Fact.class),
        sessions, answers, null)), "02 ac02 09 01 036e2f31 05 02 02 02 03 00 05 00 0474727565 00 06 01 06 046e6f6e65"
        + " 00 07 01 12 026e6f 0145 035b315d 0173 01 125b2267726f776e222c7b226279223a317d5d");
    List<Answer> removed = List.of(new Answer("n/1", 5, Value.of(true), null, new Removed(0, 1, List.of())),
        Answer.received("n/1", 4));
    written(RecordCodec.encode(new TurnRecord("jobs", 300, 9, List.of(new Fact.Grown(1)), new FactCodec(Fact.class),
        sessions, removed, null)), "02 ac02 09 01 036e2f31 05 02 02 02 02 00 05 02 0474727565 00 01 00 00 04 03"
        + " 01 125b2267726f776e222c7b226279223a317d5d");
    written(RecordCodec.encode(new Dropped("jobs", 300, null)), "03 ac02 046a6f6273 00");
    written(RecordCodec.encode(new Dropped("jobs", 300, new CallNumber("n/1", 8))),
        "03 ac02 046a6f6273 01 036e2f31 08");
    written(RecordCodec.encode(new SessionOpened("n/1", new byte[] {1, 2}, 10_000, "ana")),
        "04 036e2f31 020102 904e 03616e61");
    written(RecordCodec.encode(new SessionEnded("n/1")), "05 036e2f31");
    written(RecordCodec.encode(new BatchRecord(List.of(new TurnRecord("jobs", 300, 9, List.of(new Fact.Grown(1)),
        new FactCodec(Fact.class), List.of(), List.of(), null)))),
        "06 01 1a 02 ac02 09 00 00 01 125b2267726f776e222c7b226279223a317d5d");
    written(RecordCodec.encode(new TypeSchemas("cart", 3, List.of(DictValue.of("version", 2)), 1)),
        "09 0463617274 03 01 0d7b2276657273696f6e223a327d 01");
    written(RecordCodec.encode(new TypeSchemas("cart", 4, List.of(), 1, List.of(300L))),
        "09 0463617274 04 00 01 01 ac02");
    written(RecordCodec.encode(Pauses.NONE.with("all", true, 300)), "0a ac02 01 03616c6c ac02");
    written(RecordCodec.encode(new SessionFloor("n/1", 5)), "07 036e2f31 05");
    written(RecordCodec.encode(new SessionFloor("n/1", 5, List.of(1L, 3L))), "07 036e2f31 05 02 01 03");
    written(RecordCodec.encode(new Kept(made, 9, sessions, List.of(7L), List.of())),
        "10 ac02 046a6f6273 057175657565 0d7b226d617873697a65223a307d 09 01 036e2f31 05 02 02 02 07 00");
    written(RecordCodec.encode(new KeptFacts(300, List.of("[\"cleared\",{}]".getBytes(StandardCharsets.UTF_8)))),
        "11 ac02 01 0e5b22636c6561726564222c7b7d5d");
    written(RecordCodec.encode(new KeptDrop(new CallNumber("n/1", 8))), "12 036e2f31 08");
  }

  @Test
  void stampsAreAsThePageHasThemAndComeBack() throws Exception {
    TurnStamp stamp = new TurnStamp(1_800_000_000_000L, "add", new Author(Author.AuthorKind.CLIENT, "ana", "web"));
    byte[] turn = RecordCodec.encode(new TurnRecord("jobs", 300, 9, List.of(new Fact.Grown(1)),
        new FactCodec(Fact.class), List.of(), List.of(), stamp));
    written(turn,
        "02 ac02 09 00 00 01 125b2267726f776e222c7b226279223a317d5d 80a0f1c2b134 03616464 01 03616e61 03776562");
    StoredRecord.Turn read = (StoredRecord.Turn) RecordCodec.decode(turn, 0, turn.length);
    assertThat(read.stamp()).isEqualTo(stamp);
    assertThat(RecordCodec.encodeStored(read)).isEqualTo(turn);
    byte[] drop = RecordCodec.encode(new Dropped("jobs", 300, null, stamp));
    written(drop, "03 ac02 046a6f6273 00 80a0f1c2b134 03616464 01 03616e61 03776562");
    assertThat(RecordCodec.decode(drop, 0, drop.length)).isEqualTo(new Dropped("jobs", 300, null, stamp));
    written(RecordCodec.encodeStored(new StoredRecord.KeptUntil(stamp.timeMs())), "13 80a0f1c2b134");
  }

  @Test
  void aLayoutIsAsThePageHasIt() throws Exception {
    PartitionLayout layout = new PartitionLayout(2, "c", 2, 3, 300, Map.of("cart", true), Set.of("eu"),
        List.of(List.of("a"), List.of("b")), List.of("z"));
    String json = "{\"version\":2,\"cluster\":\"c\",\"count\":2,\"copies\":3,\"first_number\":300,"
        + "\"actor_types\":{\"cart\":true},\"kept_tags\":{\"$set\":[\"eu\"]},"
        + "\"founders\":[[\"a\"],[\"b\"]],\"retired\":[\"z\"]}";
    byte[] bytes = RecordCodec.encode(layout);
    assertThat(new String(bytes, 3, bytes.length - 3, StandardCharsets.UTF_8)).isEqualTo(json);
    assertThat(HexFormat.of().formatHex(bytes, 0, 3)).isEqualTo("08a401");
    assertThat(Files.readString(Path.of("docs/journal-format.md"))).contains("08 a401 " + json);
    List<StoredRecord> read = new ArrayList<>();
    RecordCodec.decode(bytes, 0, bytes.length, read::add);
    assertThat(read).containsExactly(layout);
  }

  @Test
  void anEntryIsAsThePageHasIt() throws Exception {
    RecordOutput entry = Entry.begin(10, 3, new LogHead(2, 300));
    Entry.record(entry, RecordCodec.encode(new SessionEnded("n/1")));
    byte[] bytes = Entry.end(entry);
    String hex = "02 03 ac02 0505036e2f31 " + HexFormat.of().formatHex(bytes, bytes.length - 4, bytes.length);
    assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(hex.replace(" ", ""));
    assertThat(Files.readString(Path.of("docs/journal-format.md"))).contains(hex);
  }

  @Test
  void aLongRecordIsReadFromItsPartsAndWhatHasNoFirstPartIsRefused() {
    byte[] record = RecordCodec.encode(new SessionEnded("x".repeat(100)));
    List<byte[]> entries = new ArrayList<>();
    for (byte[] part : Entry.parts(record, 40)) {
      RecordOutput entry = Entry.begin(10, 1, new LogHead(1, 1));
      Entry.record(entry, part);
      entries.add(Entry.end(entry));
    }
    List<StoredRecord> read = new ArrayList<>();
    Entry.Joiner reader = new Entry.Joiner();
    entries.forEach(entry -> reader.read(entry, read::add));
    assertThat(read).containsExactly(new SessionEnded("x".repeat(100)));
    assertThat(entries).extracting(entry -> entry[4] & 0xFF).containsExactly(253, 254, 255);
    assertThatThrownBy(() -> new Entry.Joiner().read(entries.get(1), read::add)).isInstanceOf(MalformedRecord.class);
    for (byte[] entry : entries) {
      for (int at = 0; at < entry.length; at++) {
        byte[] flipped = entry.clone();
        flipped[at] ^= 1;
        assertThatThrownBy(() -> Entry.header(flipped)).isInstanceOf(MalformedRecord.class);
      }
    }
  }
}
