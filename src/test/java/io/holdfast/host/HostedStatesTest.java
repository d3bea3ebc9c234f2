package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Guestbook;
import io.holdfast.actor.Guestbook.Cover;
import io.holdfast.actor.Guestbook.Greeting;
import io.holdfast.actor.Sale;
import io.holdfast.actor.Sale.Sold;
import io.holdfast.actor.Sale.Stage;
import io.holdfast.client.ActorEntry;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.EntryStream;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.StateStream;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.host.session.Session;
import io.holdfast.kit.LongTest;
import io.holdfast.model.StateModel;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.StoredState;
import io.holdfast.system.OwnThreads;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client and the states of actors, on a host with a journal. */
@LongTest
class HostedStatesTest {
  @TempDir
  private Path directory;
  private KeptHost kept;
  private SharedObjects objects;
  private Sale sale;

  record Change(String key, long number, Sold state) {
  }

  record Less(Stage stage) {
  }

  record Other(String count) {
  }

  @BeforeEach
  void start() {
    kept = KeptHost.start(directory);
    await(kept.host().vertx().deployVerticle(Actors.of(Sale.FedSaleActor.class)));
    objects = await(SharedObjects.connect(kept.host().vertx()));
    sale = objects.actor(Sale.class, "a*");
  }

  @AfterEach
  void stop() {
    kept.close();
  }

  @Test
  void aSearchGoesOnOnlyAsFarAsItIsRead() {
    await(Future.all(IntStream.range(0, 1_500).mapToObj(key -> objects.actor(Sale.class, "" + key).place(key))
        .toList()));
    ActorSearch<Sold> all = objects.states(Sale.class, Sold.class);
    List<ActorState<Sold>> seen = new CopyOnWriteArrayList<>();
    Promise<Void> end = Promise.promise();
    all.pause().endHandler(end::complete).handler(seen::add).fetch(2);
    until("two states", () -> seen.size() == 2);
    await(objects.actor(Sale.class, "999").pay());
    assertThat(seen).hasSize(2);
    all.resume();
    await(end.future());
    assertThat(seen).hasSize(1_500).last().matches(last -> last.state().stage() == Stage.PAID, "was read late");
    assertThat(await(all.where("stage", Stage.PAYING).where("placedAt", "<", Sale.NOON.plusSeconds(61)).toList()))
        .map(ActorState::key).containsExactly("0", "1");
    assertThatThrownBy(() -> await(all.where("status", 1).toList())).isInstanceOf(BadArguments.class);
    List<ActorState<Other>> unfit = await(objects.states("sale/149", Other.class).toList());
    assertThat(unfit).hasSize(11);
    assertThatThrownBy(unfit.get(0)::state).isInstanceOf(Failed.class).hasMessageContaining("sale/149");
  }

  @Test
  void searchesOfAllKindsShareOneLimit() {
    await(sale.place(1));
    CompletableFuture<Void> gate = new CompletableFuture<>();
    OwnThreads.substitute(kept.host().vertx(), task -> gate.thenRunAsync(task, OwnThreads.HOST.executor()));
    List<Future<?>> searches = IntStream.rangeClosed(0, 1_024).<Future<?>>mapToObj(each -> each % 2 == 0
        ? objects.host().actorStates("sale/", List.of(), "", 1)
        : objects.host().totalStates("sale/", List.of(), List.of())).toList();
    try {
      until("a refusal", () -> searches.stream().anyMatch(Future::failed));
    } finally {
      gate.complete(null);
    }
    until("all answers", () -> searches.stream().allMatch(Future::isComplete));
    assertThat(searches).filteredOn(Future::failed).singleElement()
        .matches(refused -> refused.cause().getMessage().contains("1024 searches wait"));
    assertThat(await(objects.states(Sale.class, Sold.class).toList())).hasSize(1);
  }

  @Test
  void aStateIsFollowedAwaitedAndMended() {
    List<ActorState<Sold>> seen = new CopyOnWriteArrayList<>();
    StateStream<Sold> states = objects.follow(sale, Sold.class).handler(seen::add);
    Future<Sold> paid = objects.until(sale, Sold.class, sold -> sold.stage() == Stage.PAID);
    assertThatThrownBy(() -> await(objects.mend(sale, Sold.class, sold -> sold))).isInstanceOf(NoSuchObject.class);
    await(sale.place(3));
    assertThatThrownBy(() -> await(objects.mend(sale, Less.class, less -> less))).hasMessageContaining("has more");
    await(objects.mend(sale, Sold.class, sold -> sold.with(Stage.PAID)));
    assertThat(await(paid).count()).isEqualTo(3);
    assertThat(await(sale.actorState())).isEqualTo("PAID 3");
    until("the paid state", () -> !seen.isEmpty() && paid.result().equals(seen.get(seen.size() - 1).state()));
    await(sale.end());
    until("the deletion", () -> !seen.get(seen.size() - 1).exists());
    states.close();
  }

  private Guestbook guestbook() {
    await(kept.host().vertx().deployVerticle(Actors.of(Guestbook.FedGuestbookActor.class)));
    return objects.actor(Guestbook.class, "1");
  }

  private static <K> List<K> keys(EntryStream<K, ?> entries) {
    return await(entries.collect(Collectors.mapping(ActorEntry::key, Collectors.toList())));
  }

  @Test
  void entriesAreReadPageByPageInBothDirectionsAndWithinBounds() {
    Guestbook book = guestbook();
    await(book.write(-999, 2_500, "hello"));
    List.of("ana", "bea", "bo").forEach(guest -> await(book.sign(guest)));
    assertThat(await(objects.state(book, Cover.class)).entries()).isEqualTo(Map.of("lines", 2_500L, "guests", 3L));
    EntryStream<Long, Greeting> lines = objects.entries(book, "lines", Long.class, Greeting.class);
    assertThat(keys(lines.descending().before(1_400L)))
        .isEqualTo(LongStream.iterate(1_399, key -> key >= -999, key -> key - 1).boxed().toList());
    assertThat(await(lines.from(7L).through(7L).collect(Collectors.toList()))).map(ActorEntry::value)
        .containsExactly(new Greeting("hello", 7));
    assertThat(keys(lines)).hasSize(2_500).isSorted();
    assertThat(keys(objects.entries(book, "guests", String.class, Object.class).startingWith("b")))
        .containsExactly("bea", "bo");
    ActorEntry<Long, Sold> unfit = await(objects.entries(book, "guests", Long.class, Sold.class)
        .collect(Collectors.toList())).get(0);
    assertThatThrownBy(unfit::value).isInstanceOf(Failed.class).hasMessageContaining("value of the entry \"ana\"");
  }

  @Test
  void aChangeOfEntriesAloneWakesFollowersAndGoesToTheQueue() {
    Guestbook book = guestbook();
    await(book.sign("ana"));
    await(book.sign("bo"));
    List<ActorState<Cover>> seen = new CopyOnWriteArrayList<>();
    StateStream<Cover> covers = objects.follow(book, Cover.class).handler(seen::add);
    AtomicInteger looks = new AtomicInteger();
    Future<Cover> again = objects.until(book, Cover.class, cover -> looks.incrementAndGet() == 2);
    until("the first state", () -> seen.size() == 1 && looks.get() == 1);
    await(book.write(1, 2, "hello"));
    await(again);
    until("the lines", () -> seen.get(seen.size() - 1).entries().containsKey("lines"));
    covers.close();
    await(book.expel("ana"));
    SharedQueue<StoredState> queue = objects.queue(Guestbook.CHANGES, StoredState.class);
    List<ActorState<Cover>> changes = IntStream.range(0, 4)
        .mapToObj(each -> ActorState.of(await(queue.get()), Cover.class)).toList();
    assertThat(changes.get(3).changed()).containsExactly(
        new ChangedEntries("guests", false, List.of(), List.of(Value.of("ana"))),
        new ChangedEntries("lines", true, List.of(), List.of()));
    assertThat(changes.get(2).changed("lines", Long.class, Greeting.class).put())
        .map(line -> Map.entry(line.key(), line.value()))
        .containsExactly(Map.entry(1L, new Greeting("hello", 1)), Map.entry(2L, new Greeting("hello", 2)));
    assertThat(changes).map(change -> change.changed("lines", Long.class, Greeting.class).cleared())
        .containsExactly(false, false, false, true);
    assertThat(changes.get(3).changed("guests", String.class, Boolean.class).removed()).containsExactly("ana");
    assertThatThrownBy(changes.get(3).changed("guests", Long.class, Boolean.class)::removed)
        .isInstanceOf(Failed.class).hasMessageContaining("\"ana\" of 'guests'");
  }

  @Test
  void aWaitEndsWithItsDeadlineItsSignalOrItsClient() {
    Promise<Void> signal = Promise.promise();
    Future<Sold> cancelled = objects.until(objects.cancelledBy(sale, signal.future()), Sold.class, sold -> true);
    Future<Sold> closed = objects.until(sale, Sold.class, sold -> true);
    assertThatThrownBy(() -> await(objects.until(objects.within(sale, Duration.ofMillis(20)), Sold.class, any -> true)))
        .isInstanceOf(Timeout.class);
    signal.complete();
    assertThatThrownBy(() -> await(cancelled)).isInstanceOf(Cancelled.class);
    await(objects.close());
    assertThatThrownBy(() -> await(closed)).isInstanceOf(Cancelled.class);
  }

  @Test
  void aRepeatedMendGetsItsFirstAnswerAlsoAfterOtherChanges() {
    await(sale.place(1));
    Object[] mend = {"sale/a%2A", await(objects.state(sale, DictValue.class)).number(), List.of("count=2")};
    Session session = kept.session(60_000);
    kept.call(session, 1, "", "mend_state", mend);
    await(sale.place(3));
    kept.call(session, 1, "", "mend_state", mend);
    assertThat(await(sale.actorState())).isEqualTo("PAYING 3");
  }

  @Test
  void changesWaitForTheirQueueAlsoOverARestart() {
    await(sale.note("x".repeat(StateModel.MOST_BYTES - 250)));
    IntStream.range(1, 20).forEach(count -> await(objects.actor(Sale.class, "b").place(count)));
    long highest = await(objects.state("sale/b", Sold.class)).number();
    await(objects.actor(Sale.class, "b").end());
    stop();
    start();
    SharedQueue<Change> queue = objects.queue(Sale.CHANGES, Change.class);
    List<Change> changes = IntStream.range(0, 21).mapToObj(each -> await(queue.get())).toList();
    ActorState<Sold> large = await(objects.state(sale, Sold.class));
    assertThat(changes.contains(new Change("a*", large.number(), large.state()))).isTrue();
    assertThat(changes).filteredOn(change -> change.key.equals("b")).map(Change::number).isSorted().contains(highest);
  }

  @Test
  void theNextActorOfANameBeginsAboveTheNumbersOfOneThatWasDroppedBeforeARestart() {
    await(kept.host().vertx().deployVerticle(Actors.of(Sale.SaleActor.class)));
    await(Future.all(IntStream.range(0, 200).mapToObj(sale::place).toList()));
    long highest = await(objects.state(sale, Sold.class)).number();
    await(objects.drop("sale/a%2A"));
    stop();
    start();
    await(sale.place(1));
    assertThat(await(objects.state(sale, Sold.class)).number()).isGreaterThan(highest);
  }
}
