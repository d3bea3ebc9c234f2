package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Purchase.Bought;
import io.holdfast.actor.Purchase.Destination;
import io.holdfast.actor.Purchase.IndexedPurchase;
import io.holdfast.actor.Purchase.PlainPurchase;
import io.holdfast.actor.Purchase.Standing;
import io.holdfast.actor.run.SliceSearch;
import io.holdfast.actor.search.MergedSearch;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.actor.state.ReaderVersions;
import io.holdfast.actor.store.AnyActor;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Arguments;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.JavaValues;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateVersion;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StateTotals;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.IndexSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An index changes what a search costs, and never what it finds, wherever the actors are. */
@LongTest
class IndexesTest {
  private static final List<String> PATHS = List.of("customer", "status", "items", "total", "weight", "placed", "gift",
      "address.city");
  private static final List<String> TEXTS = List.of("ann", "anna", "", "é", "x".repeat(300), "x".repeat(301));

  @TempDir
  private Path directory;
  private final Random random = Seeds.random(98);
  private final Map<String, Bought> model = new TreeMap<>();
  private SalesTable shop;
  private List<String> names = List.of("purchase/*");
  private int slice = SliceSearch.MOST_ACTORS;
  private Runnable betweenSlices = () -> { };

  private void start(Class<? extends Actor<?>> type, int actors) {
    shop = new SalesTable(directory, type);
    shop.prefix = "purchase/";
    IntStream.range(0, actors).forEach(i -> set("p" + i, Bought.of("c" + i % 3, i)));
    shop.rest();
  }

  @AfterEach
  void stop() {
    Optional.ofNullable(shop).ifPresent(SalesTable::close);
  }

  /** Null deletes the actor. */
  private Future<Value> set(String key, Bought state) {
    return shop.call(key, state == null ? "remove" : "set", state == null ? Arguments.positional()
        : Arguments.positional(JavaValues.toValue(state))).onSuccess(done -> model.compute(key, (same, old) -> state));
  }

  private MergedSearch search(List<?> where, List<String> order, int limit) {
    return new MergedSearch(new SearchTerms("purchase", names, where.stream().map(JavaValues::toValue).toList(), order,
        List.of("total"), limit, false), List.of(0), (only, next) -> {
          betweenSlices.run();
          return SliceSearch.run(shop.table, next, new ReaderVersions("purchase", null, shop.classes, null), slice);
        });
  }

  private Future<SortedStates> latest(String after) {
    return search(List.of("customer=c1"), List.of("-placed"), 20).page("purchase", after);
  }

  private static <T> T now(Future<T> answer) {
    assertThat(answer.succeeded()).as("%s", answer).isTrue();
    return answer.result();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private <T> Optional<T> perhaps(T value) {
    return Optional.of(value).filter(given -> random.nextInt(4) > 0);
  }

  private Bought anyState() {
    return new Bought(any(TEXTS), any(List.of(Standing.values())), random.nextInt(5) - 2,
        BigDecimal.valueOf(random.nextInt(21) - 10, random.nextInt(2)), perhaps(random.nextInt(9) / 4.0 - 1),
        perhaps(Instant.ofEpochSecond(random.nextInt(6) - 3)), random.nextBoolean(),
        perhaps(new Destination(any(TEXTS))),
        Stream.generate(() -> any(TEXTS)).limit(any(List.of(0, 1, 2, 2, 3, IndexSchema.MOST_ELEMENTS + 1))).toList());
  }

  private Object anyValue(String path) {
    return path.equals("tags") ? any(TEXTS) : part(anyState(), path);
  }

  @SuppressWarnings("unchecked") // only parts of the same path are compared
  private static Comparable<Object> part(Bought state, String path) {
    return (Comparable<Object>) new Object[] {state.customer(), state.status().name().toLowerCase(Locale.ROOT),
        state.items(), state.total(), state.weight().orElse(null), state.placed().orElse(null), state.gift(),
        state.address().map(Destination::city).orElse(null)}[PATHS.indexOf(path)];
  }

  private static boolean holds(Bought state, List<Object> condition) {
    if (condition.get(2) instanceof List<?> values) {
      return values.stream().anyMatch(each -> holds(state, Arrays.asList(condition.get(0), "=", each)));
    } else if (condition.get(0).equals("tags")) {
      return state.tags().contains(condition.get(2));
    }
    Comparable<Object> part = part(state, (String) condition.get(0));
    String operator = (String) condition.get(1);
    Object value = condition.get(2);
    String relation = part == null || value == null ? part == value ? "=" : "none"
        : List.of("<", "=", ">").get(1 + Integer.signum(part.compareTo(value)));
    return operator.equals("!=") ? !relation.equals("=") : operator.contains(relation);
  }

  private int compare(String one, String other, List<String> order) {
    for (String path : order) {
      Comparable<Object> a = part(model.get(one), path.replace("-", ""));
      Comparable<Object> b = part(model.get(other), path.replace("-", ""));
      int result = a == null || b == null ? Boolean.compare(a == null, b == null)
          : a.toString().length() > 256 && b.toString().length() > 256 ? 0
          : path.startsWith("-") ? b.compareTo(a) : a.compareTo(b);
      if (result != 0) {
        return result;
      }
    }
    return !order.isEmpty() && order.get(0).startsWith("-") ? other.compareTo(one) : one.compareTo(other);
  }

  /** Most searches come near an index. Returns whether this one has used one. */
  private boolean checkAnySearch() {
    List<String> near = List.of(any(List.of(IndexedPurchase.class.getAnnotationsByType(Index.class))).value());
    int equal = random.nextInt(near.size() + 1);
    Supplier<String> paths = () -> equal < near.size() && PATHS.contains(near.get(equal)) && random.nextInt(3) > 0
        ? near.get(equal) : any(PATHS);
    List<List<Object>> where = new ArrayList<>();
    for (int i = equal + random.nextInt(3) - 1; i >= 0; i--) {
      String path = i < equal ? near.get(i) : paths.get();
      if (random.nextInt(3) == 0) {
        where.add(List.of(path, "in", Stream.generate(() -> anyValue(path)).limit(random.nextInt(5)).toList()));
        continue;
      }
      Object value = anyValue(path);
      where.add(Arrays.asList(path, i < equal ? "=" : any(value == null || value instanceof Boolean
          ? List.of("=", "!=") : List.of("!=", "<", "<=", ">", ">=")), value));
    }
    List<String> order = Stream.generate(() -> any(List.of("", "-")) + paths.get()).limit(random.nextInt(3)).toList();
    String prefix = any(List.of("", "", "", "p1"));
    names = List.of("purchase/" + prefix + "*");
    slice = any(List.of(3, 100));
    List<String> expected = model.keySet().stream()
        .filter(key -> key.startsWith(prefix) && where.stream().allMatch(each -> holds(model.get(key), each)))
        .sorted((one, other) -> compare(one, other, order)).toList();
    SortedStates page = null;
    for (int at = 0; page == null || at < expected.size(); at += page.states().size()) {
      int limit = 1 + random.nextInt(12);
      page = now(search(where, order, limit).page("purchase", page == null ? "" : page.next().orElseThrow()));
      assertThat(page.states().stream().map(StoredState::key).toList()).as("%s %s from %d", where, order, at)
          .isEqualTo(expected.stream().skip(at).limit(limit).toList());
    }
    assertThat(page.next()).isEmpty();
    StateTotals totals = now(search(where, List.of(), 0).totals());
    assertThat(totals.count()).as("%s", where).isEqualTo(expected.size());
    assertThat(totals.sum("total"))
        .isEqualTo(expected.stream().map(key -> model.get(key).total()).reduce(BigDecimal.ZERO, BigDecimal::add));
    return !page.index().isEmpty();
  }

  @Test
  void generatedSearchesEqualAModelThroughBuildsRestartsAndFullDisks() {
    start(PlainPurchase.class, 40);
    int rounds = TestExtent.isFull() ? 10_000 : 400;
    int indexed = 0;
    for (int round = 0; round < rounds; round++) {
      set("p" + random.nextInt(40), random.nextInt(8) == 0 ? null : anyState());
      set("p" + random.nextInt(40), anyState());
      shop.disk.roomFor = random.nextInt(10) == 0 ? 1 : Integer.MAX_VALUE; // a flush begins, and cannot commit
      shop.disk.work(random.nextInt(12));
      shop.disk.roomFor = Integer.MAX_VALUE;
      shop.loop.advance(Duration.ofSeconds(random.nextInt(3)));
      if (round % 100 == 0 || round % 100 == 93) {
        shop.deploy(round % 100 == 0 ? IndexedPurchase.class : PlainPurchase.class);
      } else if (round % 170 == 0) {
        shop.rest();
        shop.restart();
      }
      indexed += checkAnySearch() ? 1 : 0;
    }
    assertThat(indexed).isBetween(rounds / 4, rounds * 9 / 10);
  }

  @Test
  void anIndexIsBuiltWhileSearchesGoOnAndThenAPageReadsOneStateMore() {
    start(PlainPurchase.class, 150);
    shop.deploy(IndexedPurchase.class);
    shop.disk.work(75);
    assertThat(shop.table.use().get(0).indexes().orElseThrow()).hasSize(7)
        .allMatch(each -> each.percent() > 30 && each.percent() < 70);
    SortedStates scanned = now(latest(""));
    assertThat(scanned.read()).isEqualTo(150);
    shop.disk.finish();
    assertThat(now(latest("")))
        .isEqualTo(new SortedStates(scanned.states(), scanned.next(), 21, List.of("customer", "placed")));
    assertThat(now(latest(scanned.next().orElseThrow())).read()).isEqualTo(21);
    assertThat(now(search(List.of(), List.of(), 20).page("purchase", "")).read()).as("by name").isEqualTo(21);

    IntStream.range(100, 150).forEach(i -> set("p" + i, i % 2 == 0 ? null : Bought.of("another", i)));
    shop.rest();
    assertThat(now(latest("")).read()).as("old rows are gone").isEqualTo(21);
  }

  @Test
  void severalValuesAndElementsAreFoundWithoutReadingOtherStates() {
    start(IndexedPurchase.class, 60);
    assertThat(now(search(List.of("customer in [c0, c2]"), List.of("-placed"), 5).page("purchase", "")).read())
        .isEqualTo(6);
    Map.of("p1", List.of("x", "y", "x", "'q'"), "p2", Collections.nCopies(IndexSchema.MOST_ELEMENTS, "z"),
        "p3", Collections.nCopies(IndexSchema.MOST_ELEMENTS + 1, "z")).forEach((key, tags) -> set(key, new Bought("",
            Standing.PAID, 1, BigDecimal.ONE, Optional.empty(), Optional.empty(), true, Optional.empty(), tags)));
    shop.rest();
    List<Integer> many = IntStream.range(0, 1_000).boxed().toList();
    Map.of(List.of("tags in [x, y]"), "1 of 2", List.of("tags=z"), "2 of 2", List.of("tags in []"), "0 of 1",
        List.of("tags in ['x']"), "1 of 2", List.of("tags='q'"), "1 of 2",
        List.of(List.of("status", "in", Set.of(Standing.PAID, Standing.CANCELLED))), "3 of 3",
        List.of("tags in [a, b, c, d, x]", List.of("items", "in", many)), "1 of 2").forEach((where, expected) -> {
          StateTotals totals = now(search(where, List.of(), 0).totals());
          assertThat(totals.count() + " of " + totals.read()).as("%s", where).isEqualTo(expected);
        });
    String ids = "customer in " + many.stream().map(i -> i == 0 ? "c1" : new UUID(0, i).toString()).toList();
    assertThat(now(search(List.of(ids), List.of("-placed"), 5).page("purchase", "")).read()).isEqualTo(6);
    Map.of(ids.replace("c1,", "c1, c2,"), "at most 1000 values", ids.replace("-", "-".repeat(30)), "131072 bytes")
        .forEach((where, says) -> assertThatThrownBy(() -> now(search(List.of(where), List.of(), 0).totals()))
            .hasMessageContaining(says));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSearchDoesNotShowThatAnActorHasLeftItsRangeUntilThatIsDurable(boolean hasRowInHeap) {
    start(IndexedPurchase.class, 3);
    shop.done(hasRowInHeap ? set("p1", Bought.of("c1", 7)) : shop.table.withActor("purchase/p1", null, loaded ->
        Future.<Value>succeededFuture()));
    assertThat(now(latest("")).states()).hasSize(1);
    shop.journal.hold();
    set("p1", Bought.of("another", 1));
    int held = shop.journal.heldCount();
    Future<SortedStates> page = latest("");
    assertThat(shop.journal.heldCount()).as("it does not confirm its read yet").isEqualTo(held);
    shop.journal.keepAll();
    assertThat(now(page).states()).isEmpty();
  }

  @Test
  void anActorThatHasPassedThroughTheRangeSinceTheLastSearchIsAwaitedToo() {
    start(IndexedPurchase.class, 3);
    shop.done(set("p1", Bought.of("another", 1)));
    assertThat(now(latest("")).states()).isEmpty();
    shop.done(set("p1", Bought.of("c1", 1)));
    shop.journal.hold();
    set("p1", Bought.of("another", 1));
    int held = shop.journal.heldCount();
    Future<SortedStates> page = latest("");
    assertThat(shop.journal.heldCount()).as("it does not confirm its read yet").isEqualTo(held);
    shop.journal.keepAll();
    assertThat(now(page).states()).isEmpty();
  }

  @Test
  void anActorThatMovesWithinAnIndexCountsOnce() {
    start(IndexedPurchase.class, 20);
    slice = 3;
    betweenSlices = () -> IntStream.range(0, 20).forEach(i -> set("p" + i, Bought.of("ann", random.nextInt(99))));
    StateTotals totals = shop.done(search(List.of("status=open"), List.of(), 0).totals());
    assertThat(totals.index()).containsExactly("status", "total");
    assertThat(totals.count()).isEqualTo(20);
  }

  @Test
  void largeStatesShortenAPageAndHugeNumbersAreNotAdded() {
    start(IndexedPurchase.class, 0);
    IntStream.range(0, 7).forEach(i -> shop.done(set("p" + i, new Bought("c1", Standing.OPEN, i,
        new BigDecimal("1E+999"), Optional.empty(), Optional.empty(), false, Optional.empty(),
        List.of("x".repeat(200_000))))));
    SortedStates first = now(latest(""));
    assertThat(first.states()).hasSize(5);
    assertThat(now(latest(first.next().orElseThrow())).states()).extracting(StoredState::key)
        .containsExactly("p1", "p0");
    assertThat(search(List.of(), List.of(), 0).totals().cause()).isInstanceOf(TooLarge.class);
  }

  @Test
  void aSortedSearchGoesOnByNameIfTooManyActorsTie() {
    ActorKit<Ranked> kit = ActorKit.of(FirstRanked.class, "a");
    IntStream.range(0, 8_300).forEach(i -> kit.actor(Ranked.class, "r" + i).score(i < 9 ? 2 : 1));
    KitSearch<FirstRank> all = kit.states(FirstRank.class);
    assertThat(all.orderBy("-points").page(20).read()).isEqualTo(21);
    assertThat(all.orderBy("-points", "points").page(20).states()).isEqualTo(all.orderBy("-points").page(20).states());
    assertThat(all.where("points>1").totals().read()).isEqualTo(9);
  }

  @Test
  void frequentSearchesWithoutAnIndexAreNamedForAWhile() {
    ActorKit<Purchase> kit = ActorKit.of(PlainPurchase.class, "a");
    IntStream.range(0, 1_000).forEach(i -> kit.actor(Purchase.class, "p" + i).set(Bought.of("ann", i)));
    for (int i = 0; i < 10; i++) {
      assertThat(kit.warnings()).isEmpty();
      kit.states(Bought.class).where("customer", "secret" + i).orderBy("-placed").page(1);
    }
    assertThat(kit.warnings()).singleElement().asString().contains("the index (customer, placed)");
    assertThat(kit.advance(Duration.ofMinutes(11)).warnings()).isEmpty();
  }

  @SharedType("ranked")
  public interface Ranked {
    Future<Void> score(long points);
  }

  record FirstRank(long points) {
  }

  record AddedRank(long points, @Default("5") long bestLevel) {
  }

  record RenamedRank(@Formerly("points") long score) {
  }

  @Index("points")
  public static class FirstRanked extends Actor<FirstRank> implements Ranked {
    @Override
    protected FirstRank initial() {
      return new FirstRank(0);
    }

    @Override
    public Future<Void> score(long points) {
      setState(new FirstRank(points));
      return Future.succeededFuture();
    }
  }

  @StateVersion(2)
  public static class TurnedRanked extends FirstRanked {
    @Override
    protected FirstRank upgrade(long version, Map<String, Object> parts) {
      return new FirstRank(-((Number) parts.get("points")).longValue());
    }
  }

  @Index("pionts")
  public static class MisspelledRanked extends FirstRanked {
  }

  @Test
  void statesOfAnotherVersionAreReadUntilTheyAreMigrated() {
    ActorKit<Ranked> kit = ActorKit.of(FirstRanked.class, "a");
    IntStream.range(1, 10).forEach(i -> kit.actor(Ranked.class, "r" + i).score(i));
    KitSearch<DictValue> search = kit.restart(Actors.of(TurnedRanked.class)).states(DictValue.class).orderBy("points");
    for (int read : List.of(9, 2)) {
      assertThat(search.page(1).states()).containsExactly(new KitSearch.KitState<>("r9", DictValue.of("points", -9)));
      assertThat(search.page(1).read()).isEqualTo(read);
      assertThat(search.where("points<-7").totals("points").sum("points")).isEqualTo("-17");
      kit.migrate();
    }
    for (Consumer<Actors> use : List.<Consumer<Actors>>of(kit::restart, kit::preflight)) {
      assertThatThrownBy(() -> use.accept(Actors.of(MisspelledRanked.class))).hasMessageContaining("'pionts'");
    }
  }

  @Test
  void aCursorIsNotComparedWithTheValuesOfAnotherVersion() {
    ActorKit<Ranked> kit = ActorKit.of(FirstRanked.class, "a");
    IntStream.range(1, 4).forEach(i -> kit.actor(Ranked.class, "r" + i).score(i));
    String byPoints = kit.states(DictValue.class).orderBy("points").page(1).next().orElseThrow();
    String byName = kit.states(DictValue.class).page(1).next().orElseThrow();
    KitSearch<DictValue> turned = kit.restart(Actors.of(TurnedRanked.class)).states(DictValue.class);
    assertThatThrownBy(() -> turned.orderBy("points").page(1, byPoints)).hasMessageContaining("version 1");
    assertThat(turned.page(1, byName).states())
        .containsExactly(new KitSearch.KitState<>("r2", DictValue.of("points", -2)));
  }

  record ManyLists(Set<Instant> days, Set<Standing> ranks, List<Destination> stops) {
  }

  @Test
  void aSetHasARowForEachElement() {
    DictValue state = (DictValue) JavaValues.toValue(
        new ManyLists(Set.of(Instant.EPOCH, Instant.ofEpochSecond(1)), Set.of(Standing.values()), List.of()));
    assertThat(indexOf(ManyLists.class, "days").keysOf(1, state)).hasSize(2);
    assertThat(indexOf(ManyLists.class, "ranks").keysOf(1, state)).hasSize(3);
  }

  private static ClassSchema schemaOf(Class<?> state) {
    return new CallSchemas().ofActor(TypeModel.of(AnyActor.class), StateModel.ofActor(state, state), Map.of(),
        List.of());
  }

  private static IndexSchema indexOf(Class<?> state, String... paths) {
    return schemaOf(state).withIndexes(List.of(List.of(paths))).indexes().get(0);
  }

  @Test
  void defaultsAndFormerNamesNeedNoMigrationAndOtherFieldsNoNewBuild() {
    IndexSchema first = indexOf(FirstRank.class, "points");
    List<String> five = first.keysOf(1, DictValue.of("points", 5));
    assertThat(indexOf(AddedRank.class, "points").fingerprint()).isEqualTo(first.fingerprint());
    assertThat(indexOf(AddedRank.class, "bestLevel").keysOf(1, DictValue.of("points", 1))).isEqualTo(five);
    assertThat(indexOf(RenamedRank.class, "score").keysOf(1, DictValue.of("points", 5))).isEqualTo(five);
    assertThat(List.of(first.keysOf(1, DictValue.of()), first.keysOf(1, DictValue.of("points", "many")),
        indexOf(AddedRank.class, "bestLevel").keysOf(1, DictValue.of("renamed_later", 1))))
        .containsOnly(List.of(IndexSchema.UNDECIDED));
  }

  @Test
  void anIndexThatDoesNotFitItsClassIsRefused() {
    Map.of("client", "no component 'client'", "address.town", "no component", "-placed", "both directions",
        "address", "cannot sort", "tags.0", "only through records", "items items", "different",
        "customer status items total gift", "1 to 4").forEach((paths, says) ->
            assertThatThrownBy(() -> indexOf(Bought.class, paths.split(" "))).hasMessageContaining(says));
    assertThatThrownBy(() -> indexOf(ManyLists.class, "days", "ranks")).hasMessageContaining("more than one list");
    assertThatThrownBy(() -> indexOf(ManyLists.class, "stops")).hasMessageContaining("cannot sort");
    assertThatThrownBy(() -> indexOf(Bought.class)).hasMessageContaining("1 to 4");
    assertThatThrownBy(() -> schemaOf(Bought.class)
        .withIndexes(Collections.nCopies(9, List.of("items")))).hasMessageContaining("at most 8");
  }
}
