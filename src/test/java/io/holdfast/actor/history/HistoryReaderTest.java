package io.holdfast.actor.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Passbook;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.FactObject;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.BatchRecord;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.KeptUntil;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.kit.Portable;
import io.holdfast.model.Wait;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Author;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ChangeTransaction;
import io.holdfast.overview.HistoryGap;
import io.holdfast.overview.HistoryPage;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredState;
import io.holdfast.overview.TurnPage;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pages of history, from the log of a real host and from logs that are written by hand. */
@Timeout(120)
class HistoryReaderTest {
  private static final HistoryLimits LARGE = new HistoryLimits(1 << 20, 1 << 20, 1_000, HistoryLimits.TEMPORARY);
  private static final HistoryLimits TINY = new HistoryLimits(1_500, 8_000, 78, HistoryLimits.TEMPORARY);

  /** An actor as a model has it. */
  private record Held(Value state, Map<Value, Value> lines, long number) {
  }

  private static List<HistoryPage> pages(PastEntries log, String actors, boolean reverse, int limit,
      HistoryLimits limits) throws IOException {
    List<HistoryPage> pages = new ArrayList<>();
    OpenHistories open = new OpenHistories();
    for (Optional<String> after = Optional.of(""); after.isPresent(); after = pages.get(pages.size() - 1).next()) {
      open = pages.size() % 59 == 4 ? new OpenHistories() : open; // as after a failover
      pages.add(open.page(0, reader -> log.read(0, 0, reader),
          new HistoryQuery(List.of(actors), 0, after.get(), limit, reverse, true), false, Long.MAX_VALUE, limits)
          .toChanges());
    }
    return pages;
  }

  /** Each change with the parts that continue it, the oldest first. */
  private static List<List<ActorChange>> changes(List<HistoryPage> pages, boolean reverse) {
    List<List<ActorChange>> all = new ArrayList<>();
    pages.stream().flatMap(page -> page.changes().stream()).forEach(change -> {
      if (!change.continued()) {
        all.add(new ArrayList<>());
      }
      all.get(all.size() - 1).add(change);
    });
    if (reverse) {
      Collections.reverse(all);
    }
    return all;
  }

  private static Held held(HostOperations host, String actor) {
    StoredState stored = host.actorState(actor, Optional.empty(), Wait.none()).await();
    Map<Value, Value> lines = new HashMap<>();
    if (stored.entries().isPresent()) {
      host.actorEntries(actor, "lines", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
          Optional.empty(), false, 1_000).await().entries().forEach(entry -> lines.put(entry.key(), entry.value()));
    }
    return new Held(stored.state().orElse(null), lines, stored.number());
  }

  @Test
  void anyPagesOfRandomChangesAddUpToWhatTheActorsWere(@TempDir Path temporary) throws Exception {
    Path directory = Files.createDirectories(Portable.forAbandonedFiles(temporary));
    Vertx vertx = Vertx.vertx();
    try {
      DiskJournal journal = DiskJournal.open(new JournalOptions(directory),
          DiskJournal.Surroundings.of(directory, Runnable::run, progress -> { }));
      Host.start(vertx, new HostOptions().setJournal(journal)).await();
      vertx.deployVerticle(Actors.of(Passbook.PassbookActor.class)).await();
      SharedObjects objects = SharedObjects.connect(vertx).await();
      Map<String, List<Held>> model = new TreeMap<>();
      Random random = new Random(78);
      for (int step = 0; step < 120; step++) {
        String key = "" + random.nextInt(3);
        Passbook book = objects.actor(Passbook.class, key);
        int kind = random.nextInt(20);
        (kind == 0 ? book.close() : kind < 5 ? book.deposit(step + 1) : book.write(random.nextInt(40),
            random.nextInt(30), kind < 9 ? "" : "text " + random.nextInt(3), random.nextInt(6) == 0)).await();
        List<Held> its = model.computeIfAbsent("account/" + key,
            first -> new ArrayList<>(List.of(new Held(null, Map.of(), 0))));
        Held now = held(objects.host(), "account/" + key);
        if (now.number != its.get(its.size() - 1).number) {
          its.add(now);
        }
      }
      PastEntries log = journal.past().await();
      for (boolean reverse : List.of(false, true)) {
        for (HistoryLimits limits : List.of(LARGE, TINY)) {
          List<List<ActorChange>> all = changes(pages(log, "account/*", reverse, 7, limits), reverse);
          assertThat(all.stream().anyMatch(parts -> parts.size() > 1)).isEqualTo(limits == TINY);
          model.forEach((actor, expected) -> assertThat(replayed(all, actor)).isEqualTo(expected));
        }
      }
    } finally {
      vertx.close().await();
    }
  }

  private static List<Held> replayed(List<List<ActorChange>> all, String actor) {
    List<Held> states = new ArrayList<>(List.of(new Held(null, Map.of(), 0)));
    for (List<ActorChange> parts : all) {
      ActorChange change = parts.get(0);
      Held before = states.get(states.size() - 1);
      if (change.actor().equals(actor) && change.number() != before.number) {
        assertThat(change.before().map(PastValue::value).orElse(null)).isEqualTo(before.state);
        Map<Value, Value> lines = new HashMap<>(before.lines);
        parts.stream().flatMap(part -> part.entries().stream()).forEach(entry -> {
          assertThat(entry.before().map(PastValue::value).orElse(null)).isEqualTo(lines.remove(entry.key()));
          entry.after().ifPresent(value -> lines.put(entry.key(), value.value()));
        });
        states.add(new Held(change.after().map(PastValue::value).orElse(null), lines, change.number()));
      }
    }
    return states;
  }

  // ---------------------------------------------------------------- logs by hand

  /** A log of the actor a/1. */
  private static final class WrittenLog implements PastEntries {
    private static final Made MADE = new Made("a/1", 100, FactObject.STORED.name(), DictValue.of());
    private final List<Consumer<Reader>> steps = new ArrayList<>();
    private int protocol = TurnStamp.PROTOCOL;

    WrittenLog add(boolean inSnapshot, StoredRecord record) {
      return add(inSnapshot, RecordCodec.encodeStored(record));
    }

    WrittenLog batch(TurnRecord... turns) {
      return add(false, RecordCodec.encode(new BatchRecord(List.of(turns))));
    }

    private WrittenLog add(boolean inSnapshot, byte[] record) {
      RecordOutput entry = Entry.begin(100, 1, new LogHead(protocol, 100));
      Entry.record(entry, record);
      byte[] bytes = Entry.end(entry);
      long index = steps.size();
      steps.add(reader -> reader.entry(index, inSnapshot, bytes));
      return this;
    }

    /** @param untilMs 0 for a snapshot without a time */
    WrittenLog snapshot(long factNumber, long count, String line, long untilMs) {
      long index = steps.size();
      steps.add(reader -> reader.snapshot(index));
      add(true, new Kept(MADE, factNumber, List.of(), List.of(), List.of()));
      add(true, new KeptFacts(MADE.incarnation(), facts(count, line)));
      return untilMs == 0 ? this : add(true, new KeptUntil(untilMs));
    }

    /** Each turn has three facts. @param timeMs 0 for no stamp */
    WrittenLog turn(long count, String line, long timeMs) {
      return add(false, new StoredRecord.Turn(MADE.incarnation(), 3 * count - 2, facts(count, line), List.of(),
          List.of(), timeMs == 0 ? null : new TurnStamp(timeMs, "op", Author.UNKNOWN)));
    }

    private static List<byte[]> facts(long count, String line) {
      return Stream.of(new ActorFact.StateSet(1, DictValue.of("count", count)),
          new ActorFact.EntriesCounted("lines", 7, false, 1, 1, 9),
          new ActorFact.EntriesWritten(7, 1, List.of(), List.of(List.of(Value.of(1), Value.of(line)))))
          .map(FactObject.STORED.facts()::encode).toList();
    }

    @Override
    public int partitions() {
      return 1;
    }

    @Override
    public void read(int partition, long sinceMs, Reader reader) {
      steps.forEach(step -> step.accept(reader));
    }

    HistoryPage page() throws IOException {
      return pages(this, "a/1", false, 100, LARGE).get(0);
    }
  }

  private static List<String> differences(HistoryPage page) {
    return page.changes().stream().map(change -> String.join("; ", change.difference())).toList();
  }

  @Test
  void whatAFuzzySnapshotMayHaveAlreadyIsNotShown() throws IOException {
    HistoryPage page = new WrittenLog().snapshot(6, 2, "d", 45) // the state of the second turn, the line of the fourth
        .turn(2, "b", 20).turn(3, "c", 30).turn(4, "d", 40).turn(5, "e", 50).page();
    assertThat(page.beginsMs()).contains(45L);
    assertThat(differences(page)).containsExactly("count 4 -> 5; lines[1] \"d\" -> \"e\"");
    assertThat(page.changes().get(0).number()).isEqualTo(115);
  }

  @Test
  void aGapIsNamedAndNoDifferenceSpansIt() throws IOException {
    HistoryPage page = new WrittenLog().add(false, WrittenLog.MADE).turn(1, "a", 10).snapshot(24, 8, "h", 85)
        .turn(9, "i", 90).page();
    assertThat(page.beginsMs()).contains(0L);
    assertThat(page.gaps()).containsExactly(new HistoryGap(10, 85));
    assertThat(differences(page)).containsExactly("created {\"count\":1}; lines[1] added \"a\"",
        "count 8 -> 9; lines[1] \"h\" -> \"i\"");
  }

  @Test
  void historyBeginsAfterWhatAnEarlierVersionHasWritten() throws IOException {
    WrittenLog log = new WrittenLog();
    log.protocol = TurnStamp.PROTOCOL - 1;
    assertThat(log.add(false, WrittenLog.MADE).turn(1, "a", 0).page().beginsMs()).isEmpty();
    log.protocol = TurnStamp.PROTOCOL;
    HistoryPage page = log.turn(2, "b", 20).page();
    assertThat(page.beginsMs()).contains(19L);
    assertThat(differences(page)).containsExactly("count 1 -> 2; lines[1] \"a\" -> \"b\"");
    assertThat(new WrittenLog().snapshot(3, 1, "a", 0).turn(2, "b", 20).page().beginsMs()).contains(19L);
  }

  private static TurnRecord share(long incarnation, long count, String operation, long timeMs) {
    return new TurnRecord("", incarnation, count, List.of(new ActorFact.StateSet(1, DictValue.of("count", count))),
        FactObject.STORED.facts(), List.of(), List.of(),
        timeMs == 0 ? null : new TurnStamp(timeMs, operation, Author.UNKNOWN));
  }

  @Test
  void theChangesOfATransactionHaveOneTimeAndNameEachOther() throws IOException {
    TurnRecord onlyAnswers = new TurnRecord("", 400, 1, List.of(), null, List.of(), List.of(), null);
    WrittenLog log = new WrittenLog().add(false, WrittenLog.MADE)
        .add(false, new Made("a/2", 200, FactObject.STORED.name(), DictValue.of()))
        .add(false, new Made("jobs", 300, "queue", DictValue.of()))
        .add(false, new Made(ActorNames.KEEPERS + "/x", 500, FactObject.STORED.name(), DictValue.of()))
        .batch(share(100, 1, "pay", 10), share(200, 1, "take", 12), share(300, 1, "", 0), onlyAnswers)
        .batch(onlyAnswers, share(100, 2, "pay", 20), share(500, 1, "", 0));
    for (boolean reverse : List.of(false, true)) {
      assertThat(changes(pages(log, "a/*", reverse, 1, TINY), reverse)).map(List::getFirst)
          .map(change -> change.actor() + " " + change.timeMs() + " " + change.transaction().map(its ->
              its.id() + " " + its.objects() + its.partners() + its.operations()).orElse("alone"))
          .containsExactly("a/1 12 4-1 3[a/2, jobs][pay, take]", "a/2 12 4-1 3[a/1, jobs][pay, take]", "a/1 20 alone");
    }
    assertThat(log.page().changes().getFirst().transaction().orElseThrow().partners()).containsExactly("a/2", "jobs");
  }

  @Test
  void aLargeTransactionIsCountedAndNamesOnlySomePartners() throws IOException {
    WrittenLog log = new WrittenLog();
    IntStream.rangeClosed(1, 1_000).forEach(key ->
        log.add(false, new Made("a/" + key, 100L * key, FactObject.STORED.name(), DictValue.of())));
    log.batch(IntStream.rangeClosed(1, 1_000).mapToObj(key -> share(100L * key, 1, "pay", key))
        .toArray(TurnRecord[]::new));
    ChangeTransaction transaction = log.page().changes().getFirst().transaction().orElseThrow();
    assertThat(transaction.objects()).isEqualTo(1_000);
    assertThat(transaction.partners()).hasSize(ChangeTransaction.MOST_PARTNERS).startsWith("a/2", "a/3");
  }

  @Test
  void aClockThatGoesBackHidesNoChange() throws IOException {
    assertThat(new WrittenLog().snapshot(3, 1, "a", 15).turn(2, "b", 20).turn(3, "c", 5).page().changes()).hasSize(2);
  }

  @Test
  void aSnapshotBetweenTwoPagesLeavesAGap() throws IOException {
    WrittenLog log = new WrittenLog().add(false, WrittenLog.MADE).turn(1, "a", 10).turn(2, "b", 20);
    String next = pages(log, "a/1", false, 1, LARGE).get(0).next().orElseThrow();
    HistoryPage page = new OpenHistories().page(0, reader -> new WrittenLog().snapshot(6, 2, "b", 25)
        .read(0, 0, reader), new HistoryQuery(List.of("a/1"), 0, next, 1, false, true), false, Long.MAX_VALUE, LARGE)
        .toChanges();
    assertThat(page.gaps()).containsExactly(new HistoryGap(20, 25));
  }

  /** Returns how many entries of the log are read for all pages of so many turns. */
  private static long reading(int turns, boolean reverse) throws IOException {
    WrittenLog log = new WrittenLog().add(false, WrittenLog.MADE);
    IntStream.rangeClosed(1, turns).forEach(count -> log.turn(count, "line " + count, count));
    OpenHistories open = new OpenHistories();
    AtomicLong read = new AtomicLong();
    Set<Long> times = new HashSet<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      TurnPage page = open.page(0, reader -> {
        read.addAndGet(turns);
        log.read(0, 0, reader);
      }, new HistoryQuery(List.of("a/1"), 0, after.get(), 2, reverse, true), true, Long.MAX_VALUE, TINY);
      page.turns().forEach(turn -> assertThat(times.add(turn.change().timeMs())).isTrue());
      after = page.next();
    }
    assertThat(times).hasSize(turns);
    return read.get();
  }

  @Test
  void tenTimesTheHistoryTakesTenTimesTheReading() throws IOException {
    for (boolean reverse : List.of(false, true)) {
      assertThat(reading(200, reverse)).isEqualTo(10 * reading(20, reverse));
    }
  }

  @Test
  void aHistoryThatFitsNeitherHeapNorDiskIsRefusedAndLeavesNoFile(@TempDir Path directory) {
    WrittenLog log = new WrittenLog().add(false, WrittenLog.MADE).turn(1, "x".repeat(100_000), 1);
    HistoryLimits full = new HistoryLimits(1_500, 8_000, 78, new ActorDisk.Space() {
      @Override
      public Path newFile() {
        return directory.resolve("scratch");
      }

      @Override
      public void takeRoom(long bytes) throws IOException {
        throw new IOException("the disk is full");
      }
    });
    assertThatThrownBy(() -> pages(log, "a/1", false, 1, full)).isInstanceOf(TooLarge.class)
        .hasMessageContaining("the disk is full");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void moreActorsThanTheMemoryAllowsAreRefused() {
    WrittenLog log = new WrittenLog();
    IntStream.range(0, 100).forEach(key -> log.add(false, new Made("a/" + key, key + 1, FactObject.STORED.name(),
        DictValue.of())));
    assertThatThrownBy(() -> pages(log, "a/*", false, 1, TINY)).isInstanceOf(TooLarge.class)
        .hasMessageContaining("beginning of their keys");
  }
}
