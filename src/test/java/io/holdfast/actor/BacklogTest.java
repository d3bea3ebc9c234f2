package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Hoard.Input;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.code.TaskCode;
import io.holdfast.actor.code.TaskRun;
import io.holdfast.actor.java.ActorDeployment;
import io.holdfast.actor.rate.RateRule;
import io.holdfast.actor.run.ActorRepair;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.run.StoredCallSearch;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.FactObject;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.TaskUse;
import io.holdfast.types.pool.WorkerReports;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outboxes are far larger than the heap that the relays may take. */
@LongTest
class BacklogTest {
  private static final String FILLING = "x".repeat(1_000);
  private static final int COUNT = 120;

  @TempDir
  private Path directory;
  private final SlowDisk disk = new SlowDisk();
  private final List<StoredRecord> log = new ArrayList<>();
  private final AtomicLong numbers = new AtomicLong();
  private final ActorClasses classes = new ActorClasses();
  private final Map<String, Function<Scripted, Future<?>>> steps = new HashMap<>();
  private final List<String> arrived = new ArrayList<>();
  private final List<Call> hanging = new ArrayList<>(); // the calls of 'get'
  private RuntimeException outage = new Unavailable("the service is down");
  private Life life;

  /** The ways in which an actor hands a text to a service. */
  private enum Way { MESSAGE, TO_ACTORS, TASK }

  @BeforeEach
  void begin() {
    disk.heapBytes = 500_000;
    deploy(true);
    lead(new ReplayedActors(disk.in(directory)));
  }

  @AfterEach
  void end() {
    done(life.table.close(new Unavailable("the test is over")));
  }

  private void deploy(boolean withTasks) {
    Actors actors = Actors.of(Scripted.class, () -> new Scripted(steps)).and(Hoard.HoardActor.class)
        .withTasks(Hoard.Mail.class, this::serve);
    classes.add(this, actors.read(), withTasks ? actors.readTasks(new ActorDeployment((Vertx) null)) : List.of());
  }

  private Future<Void> serve(String text) {
    if (outage != null && !text.startsWith("sound")) {
      throw outage;
    }
    arrived.add(text.endsWith(FILLING) ? text.replace(FILLING, "") : "cut short");
    return Future.succeededFuture();
  }

  private void lead(ReplayedActors actors) {
    life = new Life(log, numbers);
    KitHost kit = life.host;
    Stream.of("jobs", "sound").forEach(name ->
        kit.stub(name, call -> serve(((StringValue) ((ListValue) call.args()).items().get(0)).value()).succeeded()));
    ActorHost host = (ActorHost) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ActorHost.class},
        (proxy, method, given) -> method.getName().equals("deliver") && ((Call) given[0]).operation().equals("get")
            ? hanging.add((Call) given[0]) : method.invoke(kit, given));
    life.loop.run(() -> life.table = new ActorTable(host, classes, List.of(life.loop), actors));
  }

  private void restartFromSnapshot() throws IOException {
    ReplayedActors actors = new ReplayedActors(disk.in(directory));
    Replica.Capture capture = life.table.capture();
    for (Optional<Captured> next = done(capture.next()); next.isPresent(); next = done(capture.next())) {
      Captured one = next.get();
      actors.replay(new Kept(one.made(), one.factNumber(), one.sessions(), one.latest(), one.answers()));
      one.encodeTo(fact -> actors.replay(new KeptFacts(one.made().incarnation(), List.of(fact))));
    }
    end();
    lead(actors);
  }

  private <T> T done(Future<T> future) {
    while (!life.unkept.isEmpty() || !disk.isIdle()) {
      life.keep(Integer.MAX_VALUE);
      disk.finish();
    }
    assertThat(future.succeeded()).as("%s", future).isTrue();
    return future.result();
  }

  private void pass(int seconds) {
    for (int i = 0; i < 4 * seconds; i++) {
      life.loop.advance(Duration.ofMillis(250));
      done(Future.succeededFuture());
    }
  }

  private Value call(String actor, String operation, Object... arguments) {
    PromisedCall call = new PromisedCall(CallTarget.of(actor), operation,
        Arguments.of(ObjectCall.of(actor, operation, arguments).args()), Caller.anonymous());
    life.table.call(call);
    return done(call.answer());
  }

  private void let(Object key, Consumer<Scripted> step) {
    steps.put("step", actor -> {
      step.accept(actor);
      return Future.succeededFuture();
    });
    call("script/" + key, "run", "step");
  }

  private void send(Way way, Object sender, String id, int attempts) {
    String text = id + FILLING;
    steps.put(text, target -> serve(text).compose(served -> target.note(id)));
    let(sender, actor -> {
      switch (way) {
        case MESSAGE -> actor.send(ObjectCall.of(id.equals("sound") ? id : "jobs", "put", text));
        case TO_ACTORS -> actor.send(Script.class, "to" + id, Script::run, text);
        default -> actor.task(Hoard.Mail.class, Hoard.Mail::post, text).attempts(attempts).named(id)
            .pauses(Duration.ofSeconds(40), Duration.ofSeconds(40));
      }
    });
  }

  private List<String> sendAll(Way way, int senders, int attempts) {
    IntStream.range(0, COUNT).forEach(id -> send(way, id % senders, "" + id, attempts));
    pass(7);
    return IntStream.range(0, COUNT).mapToObj(String::valueOf).toList();
  }

  private ActorUse use() {
    return life.table.use().stream().filter(use -> use.type().equals("script")).findAny().orElseThrow();
  }

  private long waiting() {
    return use().waiting() + use().tasks().stream().mapToLong(TaskUse::open).sum();
  }

  private List<FailedMessage> listed() {
    List<FailedMessage> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      MessagePage page = done(new ActorRepair(life.table).list("script/", after.get(), 50));
      all.addAll(page.messages());
      after = page.next();
    }
    assertThat(all).allMatch(one -> Weight.inHeap(one.call().args()) > FILLING.length());
    return all;
  }

  @Test
  void aReplayDoesNotLoadLargeActorsAgainForEachOfTheirRecords() {
    int messages = 600;
    IntStream.range(0, messages).forEach(id -> send(Way.MESSAGE, id % 3, "" + id, 1));
    end();
    ActorDisk small = disk.in(directory);
    ActorDisk forManyActors = new ActorDisk(small.space(), small.idleBytes(), 100, small.reader(), small.writer(),
        small.later(), small.heapBytes());
    AtomicLong packings = new AtomicLong();
    ReplayedActors actors = new ReplayedActors((session, latest) -> packings.incrementAndGet() > 0,
        () -> PartitionLayout.UNDIVIDED, forManyActors, Map.of());
    // A session in each turn, because whoever packs an actor asks whether its sessions live.
    List<JournalRecord.Progress> session = List.of(new JournalRecord.Progress("a", 1, null));
    log.forEach(record -> actors.replay(!(record instanceof StoredRecord.Turn turn) ? record : new StoredRecord.Turn(
        turn.incarnation(), turn.firstNumber(), turn.facts(), session, List.of(), null)));
    assertThat(packings).as("actors that have made room during the replay").hasPositiveValue();
    lead(actors);
    assertThat(packings.get()).isBetween(3L, messages / 2L);
    outage = null;
    pass(45);
    assertThat(arrived).hasSize(messages).doesNotHaveDuplicates();
  }

  @Test
  void aFewLargeStatesAreUnloadedBeforeTheyFillTheHeap() throws IOException {
    disk.mostLoaded = 1_000;
    restartFromSnapshot();
    IntStream.range(0, 50).forEach(key -> call("hoard/" + key, "pile", "state", 1, 10_000));
    assertThat(life.table.use().stream().mapToLong(ActorUse::loaded).sum()).isBetween(1L, 10L);
  }

  static Stream<Object[]> shapes() {
    return Stream.of(Way.values()).flatMap(way -> Stream.of(1, COUNT).map(senders -> new Object[] {way, senders}));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void whatWaitsIsCountedAndListedHoldsUpNothingElseAndArrivesOnce(Way way, int senders) throws IOException {
    List<String> ids = sendAll(way, senders, 10);
    assertThat(use().onDisk()).isGreaterThanOrEqualTo(senders * 3 / 4);
    assertThat(waiting()).isEqualTo(COUNT);
    restartFromSnapshot();
    assertThat(waiting()).isEqualTo(COUNT);
    pass(2);
    assertThat(listed()).hasSize(COUNT);

    send(way, 0, "sound", 1);
    pass(way == Way.TO_ACTORS && senders == 1 ? 30 : 0); // it may have to take turns with the actors that are down
    assertThat(arrived).containsExactly("sound");
    arrived.clear();
    outage = null;
    pass(45);

    assertThat(arrived).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(waiting()).isZero();
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void whatHasFailedIsListedAndRetried(Way way, int senders) throws IOException {
    outage = new IllegalStateException("no");
    List<String> ids = sendAll(way, senders, 1);
    restartFromSnapshot();
    assertThat(listed()).hasSize(COUNT).allMatch(one -> !one.waits() && one.error().contains("no"));

    outage = null;
    IntStream.range(0, senders).forEach(key ->
        assertThat(done(new ActorRepair(life.table).retry("script/" + key, ""))).isEqualTo(COUNT / senders));

    assertThat(arrived).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(listed()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void whatIsDiscardedOrDroppedNeverArrivesAndLeavesNothingInTheFile(Way way) {
    sendAll(way, 2, 10);
    assertThat(storedMessages()).isEqualTo(COUNT);

    assertThat(done(new ActorRepair(life.table).discard("script/0", "", true))).isEqualTo(COUNT / 2);
    call("script/1", "drop");
    outage = null;
    pass(45);

    assertThat(arrived).isEmpty();
    assertThat(waiting()).isZero();
    assertThat(storedMessages()).isZero();
  }

  @Test
  void aSearchOfStoredCallsShowsTheArgumentsOnDisk() {
    sendAll(Way.TASK, 1, 10);

    assertThat(done(StoredCallSearch.page(life.table, new StoredCallSearch.CallQuery(Set.of("script"), "", 1_000)))
        .calls()).hasSize(COUNT).allMatch(one -> Weight.inHeap(one.call().args()) > FILLING.length());
  }

  @Test
  void aRebuiltFileHasTheMessagesOfActorsInTheHeapAndOnDisk() throws IOException {
    List<String> ids = sendAll(Way.MESSAGE, 2, 1);
    call("script/0", "notes");
    Path file = Directories.list(directory).findAny().orElseThrow();
    Files.write(file, new byte[(int) Files.size(file)]);
    life.table.file.verify(bytes -> { });
    assertThat(life.table.file.isLost()).isTrue();

    life.table.rebuildFiles(log::forEach);
    outage = null;
    pass(3);

    assertThat(arrived).containsExactlyInAnyOrderElementsOf(ids);
  }

  @Test
  void aNewWatcherGetsTheWholeMessages() {
    sendAll(Way.MESSAGE, 1, 1);

    Value state = ((DictValue) ((DictValue) call("script/0", "facts")).get("gap")).get("state");

    assertThat(Weight.of(state, Long.MAX_VALUE)).isGreaterThan(COUNT * FILLING.length());
  }

  private int storedMessages() {
    return life.table.file.read(open -> open.entries.size());
  }

  @Test
  void aDeferredTaskKeepsItsPauseUnlessItIsRetriedAndCanBeCancelled() throws IOException {
    sendAll(Way.TASK, 3, 10);
    restartFromSnapshot();
    outage = null;
    pass(20);
    assertThat(use().tasks().get(0).retrying()).isEqualTo(COUNT);
    assertThat(use().tasks().get(0).lastError().orElseThrow().text()).contains("the service is down");

    let(0, actor -> actor.cancelTask("99"));
    done(new ActorRepair(life.table).retry("script/0", ""));

    assertThat(arrived).hasSize(COUNT / 3 - 1).doesNotContain("99");
  }

  @Test
  void aKeyWhoseTasksWaitOnDiskKeepsItsRateAndDelaysNoOtherKey() throws IOException {
    Campaign.Provider provider = deployCampaigns();
    IntStream.range(0, 4).forEach(actor -> call("campaign/" + actor, "mail", "declared", "busy", 100));
    call("campaign/early", "mail", "declared", "early", 20);
    assertThat(provider.acceptedMs.get("early")).hasSize(1);
    provider.acceptedMs.clear();
    restartFromSnapshot();
    call("campaign/3", "withdraw", 99);
    passFinely(1_000);
    assertThat(provider.acceptedMs.get("early")).hasSize(19);
    assertThat(life.table.outboxes.typesWithBacklog()).contains("campaign");
    done(new ActorRepair(life.table).retry("campaign/2", ""));
    assertThat(life.table.use().get(0).tasks().get(0).rateLimited().orElse(0L)).isEqualTo(419 - provider.accepted);
    passFinely(20_000);
    assertThat(provider.accepted).isEqualTo(provider.requests).isEqualTo(419);
    assertThat(life.table.use().get(0).tasks().get(0).open()).isZero();
  }

  private Campaign.Provider deployCampaigns() {
    Campaign.Provider provider = new Campaign.Provider();
    provider.clock = () -> life.loop.nowMs();
    Actors actors = Actors.of(Campaign.CampaignActor.class).withTasks(Campaign.Post.class, provider);
    classes.add(this, actors.read(), actors.readTasks(new ActorDeployment((Vertx) null)));
    return provider;
  }

  private void passFinely(int ms) {
    for (int passed = 0; passed < ms; passed += 10) {
      life.loop.advance(Duration.ofMillis(10));
      done(Future.succeededFuture());
    }
  }

  @Test
  void tasksWithoutCodeWaitOnDiskForIt() {
    deploy(false);
    outage = null;
    List<String> ids = sendAll(Way.TASK, COUNT, 1);
    assertThat(use().onDisk()).isEqualTo(COUNT);
    assertThat(listed()).hasSize(COUNT).allMatch(one -> one.error().contains("has no code"));

    deploy(true);
    pass(1);

    assertThat(arrived).containsExactlyInAnyOrderElementsOf(ids);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 100_000, 500_000})
  void callsOfSeveralOperationsKeepTheirOrderWithoutPauses(long heapBytes) throws IOException {
    disk.heapBytes = heapBytes;
    restartFromSnapshot();
    Random random = Seeds.random(heapBytes);
    IntStream.range(0, COUNT).forEach(id -> let(id % 3,
        actor -> actor.send(ObjectCall.of("jobs", "put" + random.nextInt(3), id + FILLING))));
    outage = null;
    pass(3);

    assertThat(arrived).hasSize(COUNT).doesNotHaveDuplicates();
    IntStream.range(0, 3).forEach(key ->
        assertThat(arrived.stream().map(Integer::valueOf).filter(id -> id % 3 == key).toList()).isSorted());
  }

  @Test
  void callsThatWaitAtAQueueDoNotKeepOutThePutThatTheyWaitFor() {
    IntStream.range(0, COUNT).forEach(key -> let(key, actor -> {
      actor.send(ObjectCall.of("jobs", "get"));
      actor.send(ObjectCall.of("jobs", "put", "later" + FILLING));
    }));
    assertThat(hanging).hasSizeBetween(1, COUNT / 4);

    let("producer", actor -> actor.send(ObjectCall.of("jobs", "put", "sound" + FILLING)));

    assertThat(arrived).containsExactly("sound");
  }

  @Test
  void aRequestOnItsWayLetsItsContinuationGoToDisk() {
    List<WeakReference<String>> texts = new ArrayList<>();
    IntStream.range(0, 5).forEach(key -> let(key, actor -> {
      String text = key + FILLING.repeat(30);
      texts.add(new WeakReference<>(text));
      actor.request(ObjectCall.of("jobs", "get"), Void.class).then(Script::run, text);
    }));
    pass(7);
    assertThat(hanging).hasSize(5);
    assertThat(use().onDisk()).isEqualTo(5);

    System.gc();

    assertThat(texts).allMatch(text -> text.get() == null);
  }

  /** Replaces the code of the tasks with a stand-in for workers. */
  private void runTasksWith(Consumer<TaskRun> worker) {
    deploy(false);
    String name = Actors.of(Hoard.HoardActor.class).withTasks(Hoard.Mail.class, this::serve)
        .readTasks(new ActorDeployment((Vertx) null)).get(0).name;
    classes.add(worker, List.of(), List.of(new TaskCode(name, 1) {
      @Override
      public RateRule rate(String operation, ActorClasses deployed) {
        return RateRule.none(name);
      }

      @Override
      public Unavailable throttled(String message) {
        return new Unavailable(message);
      }

      @Override
      protected void begin(TaskRun run) {
        run.began();
        run.onCancel(run::stopped);
        worker.accept(run);
      }

      @Override
      public TaskTerms terms(String operation, TaskTerms stored, ActorClasses deployed) {
        return stored;
      }

      @Override
      protected String throttlingOption() {
        return "";
      }

      @Override
      protected String timeoutOption() {
        return "timeout";
      }
    }));
  }

  @Test
  void aTaskFromDiskThatKillsItsWorkersStaysASuspect() throws IOException {
    disk.heapBytes = 0;
    restartFromSnapshot();
    List<Integer> losses = new ArrayList<>();
    runTasksWith(run -> {
      losses.add(run.countLoss());
      run.threw(new Unknown("its worker was lost"), true);
    });

    send(Way.TASK, 0, "guilty", 3);
    pass(90);

    assertThat(losses).containsExactly(1, 2, 3);
  }

  @Test
  void aReportNeedsTheTokenOfItsAttemptWhichNoOtherNumberReveals() throws IOException {
    List<Long> tokens = new ArrayList<>();
    send(Way.TASK, 0, "stream", 2);
    runTasksWith(run -> tokens.add(run.admitReports()));
    long stored = numbers.get();
    pass(45);
    numbers.set(stored); // the next leader knows only the numbers that a record has stored
    restartFromSnapshot();
    pass(45);
    steps.put("wrong", actor -> actor.note("wrong"));
    steps.put("right", actor -> actor.note("right"));

    Stream.of(tokens.get(0), numbers.get()).forEach(token ->
        call("script/0", WorkerReports.OPERATION, token, 0, List.of(List.of("run", List.of("wrong")))));
    call("script/0", WorkerReports.OPERATION, tokens.get(1), 0, List.of(List.of("run", List.of("right"))));

    assertThat(call("script/0", "notes")).isEqualTo(Value.list(Value.of("right")));
  }

  /** {@code RestartHeapIT} runs each input with a small heap. A new fact needs an input that piles it up. */
  @Test
  void theInputsForRestartsMakeEveryFact() {
    Stream.of(Input.values()).forEach(input -> call("hoard/" + input, "pile", input, 1, 50_000));
    call("hoard/STATE", "pile", Input.MESSAGE, 1, 10); // a state that outlasts other facts holds its number
    // The first three only remove data. The others are a few bytes beside a message or a count of entries.
    Set<Class<?>> made = new HashSet<>(List.of(ActorFact.ReminderEnded.class, ActorFact.FailureEnded.class,
        ActorFact.Deleted.class, ActorFact.Traced.class, ActorFact.EntriesMixed.class));
    // Only a caller can pile up answers. KeptAnswersIT does so, and restarts with a small heap.
    made.addAll(List.of(ActorFact.AnswerKept.class, ActorFact.AnswersCounted.class, ActorFact.AnswersStored.class));
    log.stream().filter(StoredRecord.Turn.class::isInstance).map(StoredRecord.Turn.class::cast)
        .forEach(turn -> turn.facts().forEach(fact -> made.add(FactObject.STORED.facts().decode(fact).getClass())));

    assertThat(made).contains(ActorFact.class.getPermittedSubclasses());
  }
}
