package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code holdfast journal} with a data directory that has several partitions. */
@ReleaseTest
@Tag("lane:tools") @Tag("journal")
class PartitionedJournalTest {
  private static final int COUNT = 4;
  private static final PartitionLayout LAYOUT = new PartitionLayout(1, "n", COUNT, 3, 50,
      Map.of("cart", true, "early", false, "late", false), Set.of(), List.of(), List.of());
  /**
   * Two carts have a message each in their outboxes, which the counter {a}hits has taken. Of a third message, only the
   * answer is left. The session has confirmed its call 5 when it called another counter.
   */
  static final String EXPORT = """
      {"holdfast":"export","version":1,"node":"n","numbers":50,"sessions":true}
      {"session":"n/1","secret":"AQI=","lease_ms":1000,"user":""}
      {"drop":"n/1","call":11}
      {"object":"cart/{a}near","incarnation":1,"type":"$actor","options":{},"fact_number":1}
      {"fact":["message_sent",{"number":21,"call":{"object":"{a}hits","op":"add","args":[1]},"to_actor":false}]}
      {"object":"cart/{b}far","incarnation":2,"type":"$actor","options":{},"fact_number":2}
      {"fact":["message_sent",{"number":22,"call":{"object":"{a}hits","op":"add","args":[10]},"to_actor":false}]}
      {"fact":["message_sent",{"number":23,"call":{"object":"{a}hits","op":"add","args":[100]},"to_actor":false}]}
      {"object":"early/1","incarnation":3,"type":"counter","options":{},"fact_number":0}
      {"fact":["became",{"value":0}]}
      {"object":"early/2","incarnation":4,"type":"$actor","options":{},"fact_number":0}
      {"object":"late/1","incarnation":5,"type":"$actor","options":{},"fact_number":0}
      {"object":"late/2","incarnation":6,"type":"counter","options":{},"fact_number":0}
      {"fact":["became",{"value":0}]}
      {"object":"{a}hits","incarnation":7,"type":"counter","options":{},"fact_number":5}
      {"progress":"n/1","floor":1,"open":[],"latest":10}
      {"answer":"n/1","call":5,"result":0}
      {"answer":"n/1","call":10,"result":0}
      {"answer":"$actors","call":20,"sender":"cart/{a}near","result":0}
      {"answer":"$actors","call":21,"sender":"cart/{a}near","result":1}
      {"answer":"$actors","call":22,"sender":"cart/{b}far","result":11}
      {"fact":["became",{"value":11}]}
      {"object":"{b}other","incarnation":8,"type":"counter","options":{},"fact_number":0}
      {"progress":"n/1","floor":9,"open":[],"latest":9}
      {"fact":["became",{"value":0}]}
      {"end":true,"objects":8,"facts":7,"sessions":1,"answers":5,"drops":1}
      """;

  @TempDir
  Path directory;

  private Ended journal(String input, String... arguments) throws Exception {
    return CommandRun.run(directory, Map.of(), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
        Stream.concat(Stream.of("journal"), Stream.of(arguments)).toArray(String[]::new));
  }

  private Ended done(String... arguments) throws Exception {
    return succeeded(journal(EXPORT, arguments));
  }

  private String refused(String... arguments) throws Exception {
    Ended ended = journal(EXPORT, arguments);
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    return ended.onlyError();
  }

  private Path files(int partition) {
    return PartitionFiles.of(directory.resolve("data/journal"), partition);
  }

  private JsonObject stored(String object) throws Exception {
    return new JsonObject(done("inspect", "--object", object, "--json").out().get(0));
  }

  @Test
  void anImportDividesTheObjectsAndAnExportJoinsThem() throws Exception {
    assertThat(done("import", "--partitions", "" + COUNT, "--keep-numbers", "-").err()).hasSize(3)
        .anyMatch(line -> line.contains("type early stay in partition 0"))
        .anyMatch(line -> line.contains("type late stay in partition 0"));
    assertThat(directory.resolve("data").toFile().list()).containsExactly("journal");
    int far = LAYOUT.partitionOf("cart/{b}far");
    assertThat(far).isNotEqualTo(LAYOUT.partitionOf("{a}hits"));
    for (String name : List.of("cart/{a}near", "cart/{b}far", "early/2", "late/1", "{a}hits", "{b}other")) {
      assertThat(stored(name).getInteger("partition")).as(name).isEqualTo(LAYOUT.partitionOf(name));
    }
    assertThat(stored("{a}hits").getJsonArray("answers").encode()).contains("{\"session\":\"$actors\",\"call\":21,",
        "{\"session\":\"$actors/" + far + "\",\"call\":22,");
    assertThat(done("inspect", "--limit", "1").out()).singleElement().asString()
        .contains("partition 0, ", "\"count\":4", "\"cart\":true", "\"late\":false");
    assertThat(done("inspect", "--limit", "100").out()).filteredOn(line -> line.contains("kept_drop")).hasSize(COUNT);

    done("export", "joined.jsonl");
    List<String> joined = Files.readAllLines(directory.resolve("joined.jsonl"));
    assertThat(joined).filteredOn(line -> !line.startsWith("{\"type\"")).containsExactlyElementsOf(EXPORT
        .replace("\"floor\":1,", "\"floor\":9,").replace("\"answers\":5", "\"answers\":3").lines()
        .filter(line -> !line.contains("\"call\":5,") && !line.contains("\"call\":20,")).toList());
    for (String count : List.of("1", "3")) {
      done("import", "--data", count, "--partitions", count, "--keep-numbers", "joined.jsonl");
      assertThat(done("export", "--data", count, "-").out()).isEqualTo(joined);
    }
    assertThat(done("export", "--without", "cart/{b}far", "--without-sessions", "-").out())
        .filteredOn(line -> line.startsWith("{\"answer\"")).singleElement().asString().contains("\"call\":21,");
    assertThat(directory.toFile().list()).containsOnly("data", "1", "3", "joined.jsonl");
  }

  @Test
  void theToolsCoverEachPartitionOrAskForOne() throws Exception {
    done("import", "--partitions", "" + COUNT, "-");
    assertThat(done("check").err()).hasSize(2).anyMatch(line -> line.contains("the partitions 0, 1, 2, 3"))
        .anyMatch(line -> line.contains("8 objects, 7 facts, 0 sessions"));
    assertThat(done("inspect", "--json").out()).extracting(line -> new JsonObject(line).getInteger("partition"))
        .containsExactly(0, 1, 2, 3);
    assertThat(done("inspect", "--partition", "2").out().get(0)).contains(files(2).toString());
    assertThat(refused("inspect", "--partition", "4")).contains("has only the partitions 0, 1, 2, 3");
    assertThat(refused("inspect", "--from", "0")).contains("choose one with --partition");
    assertThat(refused("recover", "--to", "0")).contains("choose one with --partition");

    LogFiles damaged = new LogFiles(files(2));
    long last = LogFiles.at(damaged.snapshot()).getIndex();
    Files.writeString(damaged.segments().get(0).path().resolveSibling("log_7-9"), "no segment");
    Ended checked = journal("", "check");
    assertThat(checked.code()).isEqualTo(1);
    assertThat(checked.out()).isNotEmpty().allMatch(line -> line.contains("recover --partition 2 --to"));
    assertThat(done("recover", "--partition", "2", "--to", "" + last).err())
        .anyMatch(line -> line.contains("delete " + files(2)));
    done("check");
    done("export", "-");

    LogFiles.deleteAll(files(1));
    Files.delete(files(3).resolve("journal.json"));
    assertThat(journal("", "check").out()).singleElement().asString().startsWith("partition 3: ");
    assertThat(refused("export", "part.jsonl")).contains("it lacks 1, 3", "--at HOST:PORT");
    LogFiles.deleteAll(files(0).resolve("raft"));
    assertThat(refused("export", "part.jsonl")).contains("it lacks 0, 1");
    assertThat(directory.toFile().list()).containsOnly("data");
  }

  @Test
  void aRefusedImportLeavesNoPartition() throws Exception {
    assertThat(refused("import", "--partitions", "0", "-")).contains("use 1 to 128");
    assertThat(refused("import", "--partitions", "129", "-")).contains("use 1 to 128");
    Map<String, String> errors = Map.of(EXPORT.replace("\"objects\":8", "\"objects\":9"), "lines are missing",
        EXPORT.replace("\"call\":10,", "\"call\":10,\"sender\":\"cart/1\","), "has a 'sender'",
        EXPORT.substring(0, EXPORT.indexOf("{\"end\"")), "incomplete");
    for (Map.Entry<String, String> error : errors.entrySet()) {
      assertThat(journal(error.getKey(), "import", "--partitions", "2", "-").onlyError()).contains(error.getValue());
      assertThat(directory.resolve("data")).isEmptyDirectory();
    }
  }
}
