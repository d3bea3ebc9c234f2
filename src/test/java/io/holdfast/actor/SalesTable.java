package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.run.SliceSearch;
import io.holdfast.actor.search.SearchSlice;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.StateMend;
import io.holdfast.actor.state.StateCalls.StateRead;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.kit.FaultyJournal;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A table of {@link Sale}s whose disk and journal work when the test says so. */
final class SalesTable implements AutoCloseable {
  final SlowDisk disk = new SlowDisk();
  final ManualLoop loop = new ManualLoop();
  final ActorClasses classes = new ActorClasses();
  String prefix = "sale/";
  FaultyJournal journal;
  KitHost host;
  ActorTable table;
  private final Path directory;

  /** @param directory null if the actors stay in the heap */
  SalesTable(Path directory, Class<? extends Actor<?>> type) {
    this.directory = directory;
    deploy(type);
    lead(List.of());
  }

  void deploy(Class<? extends Actor<?>> type) {
    classes.add(this, Actors.of(type).read(), List.of());
  }

  /** The journal begins with the numbers that a leader of version 0.3 would have left: above the incarnations. */
  private void lead(List<Captured> snapshot) {
    journal = new FaultyJournal(new MemoryJournal(() -> 0));
    host = new KitHost(() -> table, journal);
    ReplayedActors actors = new ReplayedActors((session, latest) -> true, () -> PartitionLayout.UNDIVIDED,
        directory == null ? ActorDisk.NONE : disk.in(directory), Map.of());
    for (Captured state : snapshot) {
      journal.skipNumbers(state.made().incarnation());
      actors.replay(new Kept(state.made(), state.factNumber(), state.sessions(), state.latest(), state.answers()));
      actors.replay(new KeptFacts(state.made().incarnation(),
          Arrays.stream(state.facts()).map(byte[].class::cast).toList()));
    }
    loop.run(() -> table = new ActorTable(host, classes, List.of(loop), actors));
  }

  void restart() {
    List<Captured> snapshot = new ArrayList<>();
    Replica.Capture all = table.capture();
    for (Optional<Captured> next = done(all.next()); next.isPresent(); next = done(all.next())) {
      snapshot.add(next.get());
    }
    close();
    lead(snapshot);
  }

  Future<Value> call(String key, String operation, Arguments arguments) {
    PromisedCall call = new PromisedCall(CallTarget.of(prefix + key), operation, arguments, Caller.anonymous());
    table.call(call);
    return call.answer();
  }

  Sale sale(Object key) {
    return (Sale) TypedProxies.of(TypedProxies.model(Sale.class),
        (operation, arguments) -> call(key.toString(), operation.name(), arguments));
  }

  Future<StoredState> await(String key, Long seen, long waitMs) {
    return call(key, StateCalls.READ, Arguments.positional(JavaValues.toValue(new StateRead(Optional.ofNullable(seen),
        waitMs)))).map(state -> JavaValues.toJava(state, StoredState.class));
  }

  StoredState read(String key) {
    return done(await(key, null, 0));
  }

  Future<Value> mend(String key, StateMend mend) {
    Future<Value> mended = call(key, StateCalls.MEND, Arguments.positional(JavaValues.toValue(mend)));
    disk.finish();
    return mended;
  }

  Future<Value> mend(String key, Object... changes) {
    return mend(key, new StateMend(read(key).number(), values(changes), Optional.empty(), Optional.empty(), false));
  }

  Future<StatePage> page(String after, int limit, Object... where) {
    SearchTerms terms = new SearchTerms("sale", List.of("sale/*"), values(where), List.of(), List.of(), limit, true);
    ReaderVersions versions = new ReaderVersions("sale", null, classes,
        batch -> classes.find("sale").convert(batch, classes, null, loop, false, Long.MAX_VALUE)
            .expecting(Objects::nonNull));
    return SliceSearch.run(table, SearchSlice.behind(terms, after, new SearchSlice.LateCheck(after.isEmpty(), true)),
        versions, SliceSearch.MOST_ACTORS).map(found -> found.page(""));
  }

  private static List<Value> values(Object... all) {
    return Stream.of(all).map(JavaValues::toValue).toList();
  }

  List<StoredState> search(Object... where) {
    List<StoredState> all = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      StatePage page = done(page(after.get(), 1_000, where));
      all.addAll(page.states());
      after = page.next();
    }
    return all;
  }

  <T> T done(Future<T> future) {
    disk.finish();
    assertThat(future.succeeded()).as("%s", future).isTrue();
    return future.result();
  }

  /** Long enough for idle actors to be unloaded, and removed or written to disk. */
  void rest() {
    for (int second = 0; second < 7; second++) {
      loop.advance(Duration.ofSeconds(1));
      disk.finish();
    }
  }

  @Override
  public void close() {
    done(table.close(new Unavailable("another host leads")));
  }
}
