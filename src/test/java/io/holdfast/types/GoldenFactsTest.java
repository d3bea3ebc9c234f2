package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.model.ObjectCall;
import io.holdfast.object.ObjectType;
import io.holdfast.object.SharedObject;
import io.holdfast.object.instance.DescribedInstance.StateBecame;
import io.holdfast.object.instance.DescribedInstance.StateEdited;
import io.holdfast.object.instance.KeptState;
import io.holdfast.types.SharedSchedule.Missed;
import io.holdfast.types.collection.DictObject;
import io.holdfast.types.coordination.LimiterObject;
import io.holdfast.types.queue.JoinableQueueObject;
import io.holdfast.types.queue.QueueFact;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.types.schedule.ScheduleFact;
import io.holdfast.types.schedule.ScheduleObject;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.EncodedEntries;
import io.holdfast.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Facts that came after the journal of {@code GoldenJournalTest} are read as they were written, for ever. {@code
 * HOLDFAST_UPDATE=true} writes the file anew, which breaks the promise for lines that were there.
 */
class GoldenFactsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/facts.txt");

  private static Map<Class<? extends SharedObject<?>>, List<Object>> facts() {
    ObjectCall call = ObjectCall.of("jobs", "put", "report");
    Map<Class<? extends SharedObject<?>>, List<Object>> facts = new LinkedHashMap<>();
    facts.put(LimiterObject.class, List.of(new LimiterObject.Taken(1, 2), new LimiterObject.Returned(1)));
    facts.put(DictObject.class, List.of(new CommonFact.Dated(1), new CommonFact.DatedKey("ttl", Value.of("a"), 2),
        new CommonFact.ExpiryDated(1_000, true, 3)));
    facts.put(QueueObject.class, List.of(new QueueFact.Named(7, "invoice-7", 1_000), new QueueFact.KeyFreed("a"),
        new QueueFact.KeyKept("a", 1_000), new QueueFact.NamedDead(1, "a", 0)));
    QueueFact.DeadJob dead = new QueueFact.DeadJob(1, 7, Optional.of("g"), Optional.of("boom"));
    facts.put(JoinableQueueObject.class, List.of(new QueueFact.Paused(true), new QueueFact.Untried(3),
        new QueueFact.Erred(7, "boom"), new QueueFact.Grouped(7, "g"), new QueueFact.Follows(8, "a", 0),
        new QueueFact.Blocked(8, Value.of("x"), 0), new QueueFact.Cancelled(7), new QueueFact.Replaced(7, Value.of(1)),
        new QueueFact.Hurried(7), new QueueFact.Revived(1), new QueueFact.SetAside(7), dead,
        new QueueFact.JobPutBack(new QueueFact.Held(7, Value.of(1), 0), Optional.of(new QueueFact.Named(7, "a", 0)),
            Optional.of("g"), Optional.empty()),
        new QueueFact.DeadJobPutBack(new QueueFact.Buried(1, Value.of(1), 2, DeadLetter.Reason.RELEASED),
            Optional.of(new QueueFact.NamedDead(1, "a", 0)), dead)));
    facts.put(ScheduleObject.class, List.of(
        new ScheduleFact.Planned("nightly", call, Optional.empty(), Optional.of("0 2 * * *"), Optional.of("UTC"),
            Missed.SKIP, 1_800_000_000_000L),
        new ScheduleFact.Planned("tick", call, Optional.of(500L), Optional.empty(), Optional.empty(), Missed.ALL, 1),
        new ScheduleFact.Removed("tick"), new ScheduleFact.Began("nightly", 1, 2), new ScheduleFact.Skipped("tick", 3),
        new ScheduleFact.Ended(1, Optional.empty()), new ScheduleFact.Ended(2, Optional.of("Denied: no")),
        new ScheduleFact.Connected("session"), new ScheduleFact.Counted(9),
        new ScheduleFact.Progress("nightly", 2, 1, 1, 1, Optional.empty()),
        new ScheduleFact.Running(1, "nightly", call), new ScheduleFact.Terms("one", 120_000, Optional.of(5L)),
        new ScheduleFact.Paused("one"), new ScheduleFact.Resumed("one"), new ScheduleFact.BothDays("one")));
    return facts;
  }

  @Test
  void factsAreWrittenAndReadAsEver() throws IOException {
    List<String> lines = new ArrayList<>();
    facts().forEach((type, facts) -> {
      FactCodec codec = ObjectType.of(type).facts();
      for (Object fact : facts) {
        lines.add(new String(codec.encode(fact), StandardCharsets.UTF_8));
        assertThat(codec.decode(codec.encode(fact))).isEqualTo(fact);
      }
    });
    FactCodec standing = ObjectType.ofStanding("any").facts();
    KeptState state = new KeptState();
    state.apply(new StateBecame(0, EncodedEntries.dict("{\"a\":1,\"b\":2}".getBytes(StandardCharsets.UTF_8), 2)));
    byte[] edit = standing.encode(new StateEdited(List.of(0L, 0L, 5L, 2L, 6L, 7L),
        new BytesValue(new byte[] {'4', '2'}), 3_858_159_210L));
    state.apply((StateEdited) standing.decode(edit));
    assertThat(state.whole().state()).isEqualTo(DictValue.of("a", 42, "b", 2));
    lines.add(new String(edit, StandardCharsets.UTF_8));
    if ("true".equals(System.getenv("HOLDFAST_UPDATE"))) {
      Files.write(GOLDEN, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(GOLDEN));
  }
}
