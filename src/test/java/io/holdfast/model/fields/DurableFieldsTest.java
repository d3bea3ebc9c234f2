package io.holdfast.model.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A copy of an instance's fields is exact, or it is refused by the path of a field. */
class DurableFieldsTest {
  /** What the classes of this package's tests have to declare. */
  static final FieldChoice DECLARED = FieldChoice.NONE.madeBy(new DurableFieldsTest())
      .with(Declaration.WITHOUT, "Staff.reads", "Team.upper", "Unit.CANONICAL", "Settings.weak");

  private static final Comparator<String> BY_LENGTH = Comparator.comparing(String::length);

  static <T> DictValue stored(Supplier<T> factory, Consumer<T> calls) {
    T instance = factory.get();
    DurableFields fields = new DurableFields(instance, DECLARED);
    calls.accept(instance);
    return fields.changed();
  }

  static <T> T restored(Supplier<T> factory, DictValue state) {
    T instance = factory.get();
    new DurableFields(instance, DECLARED).restore(state);
    return instance;
  }

  /** Through two generations, because a restored instance must be storable again. */
  private static <T> T copy(Supplier<T> factory, Consumer<T> calls) {
    T second = factory.get();
    DurableFields fields = new DurableFields(second, DECLARED);
    DictValue first = stored(factory, calls);
    assertThat(fields.restore(first)).isEmpty();
    DictValue next = fields.changed();
    return restored(factory, next == null ? first : next);
  }

  static final class Box {
    Object any;
  }

  record Point(int x, List<String> tags) {
  }

  enum Mood {
    CALM {
      @Override
      public String toString() {
        return "calm";
      }
    }
  }

  static Stream<Arguments> values() throws Exception {
    return Stream.of(1, 1L, (short) 1, (byte) 1, 0.1f, -0.0, Double.NaN, Long.MIN_VALUE, 'x', true, "\ud800 ü",
        new BigDecimal("1.500"), BigInteger.TEN.pow(30), Instant.ofEpochSecond(1, 1), Instant.MAX, LocalDate.MIN,
        Instant.EPOCH.atZone(ZoneId.of("Europe/Paris")), ZoneOffset.UTC, ZoneId.of("Asia/Tokyo"), Year.of(-5),
        YearMonth.of(12_345, 1), Duration.ofNanos(1), new UUID(1, 2), URI.create("a:b"), Path.of("a", "b"),
        Currency.getInstance("EUR"), Locale.CANADA_FRENCH, StandardCharsets.UTF_8, MathContext.DECIMAL32,
        InetAddress.getByAddress(new byte[] {10, 0, 0, 1}), OptionalInt.empty(), OptionalInt.of(1), String.class,
        java.sql.Timestamp.from(Instant.ofEpochSecond(1, 1)), new java.sql.Date(5),
        Mood.CALM, DayOfWeek.MONDAY, Optional.empty(), Optional.of(1), new Date(5), BitSet.valueOf(new long[] {5}),
        Buffer.buffer("a"), JsonObject.of("a", 1, "b", JsonArray.of(1.5f)), DictValue.of("@id", 1), Value.none(),
        new Point(1, List.of("a")), List.of(), List.of(1, 2, 3), Stream.of(1, null).toList(), Set.of(1), Map.of(1, 2),
        Map.entry(1, 2L), new AbstractMap.SimpleEntry<>(1, null), Arrays.asList("a"), Collections.emptyList(),
        Collections.emptyMap(), Collections.singleton(1), Collections.singletonMap(1, 2),
        Collections.unmodifiableList(new LinkedList<>(List.of(1))), Collections.unmodifiableList(List.of(1)),
        Collections.unmodifiableSet(Set.of(1)), Collections.synchronizedMap(new TreeMap<>(Map.of(1, 2))),
        Collections.synchronizedList(new ArrayList<>(List.of(1))), Collections.newSetFromMap(new HashMap<>()),
        new HashMap<>(Map.of("@class", 1, "$ref", 2)), new LinkedHashMap<>(Map.of("a", 1)),
        new LinkedHashMap<>(Map.of(1, 1)), new HashSet<>(Set.of(1, 1L)), EnumSet.noneOf(DayOfWeek.class),
        new EnumMap<>(Map.of(Mood.CALM, 1)), ConcurrentHashMap.newKeySet(), new int[] {1}, new byte[] {1},
        new char[] {'a'}, new double[][] {{1}, {}}, new String[] {null}).map(value -> Arguments.of(value));
  }

  @ParameterizedTest
  @MethodSource("values")
  void aValueComesBackWithItsClassWhereNothingDeclaresIt(Object value) {
    assertThat(copy(Box::new, box -> box.any = value).any).isEqualTo(value).hasSameClassAs(value);
  }

  @ParameterizedTest
  @MethodSource("values")
  void aValueComesBackIfTheFactoryHasMadeIt(Object value) {
    Box box = new Box();
    box.any = value;
    DictValue state = new DurableFields(box, DECLARED).changed();
    Supplier<Box> factory = () -> copy(Box::new, each -> each.any = value);
    assertThat(restored(factory, state).any).isEqualTo(value).hasSameClassAs(value);
  }

  static class Person {
    private String name = "bob";
    long salary = 1;
  }

  static final class Staff extends Person {
    final Logger log = LoggerFactory.getLogger(Staff.class);
    final Object monitor = new Object();
    final ReentrantLock lock = new ReentrantLock();
    transient int reads;
    long salary = 2;
    final AtomicLong raises = new AtomicLong();
    final LongSupplier gauge = raises::get;
    final TreeMap<String, Integer> byLength = new TreeMap<>(Comparator.comparing(String::length));
    final List<String> notes = new ArrayList<>();
    final List<String> view = Collections.unmodifiableList(notes);
    final AtomicReference<String> state = new AtomicReference<>("idle");
    final Random dice = new Random(1);
  }

  @Test
  void ordinaryFieldsAreStoredAsPlainJsonAndDependenciesAreNot() {
    Staff staff = new Staff();
    DurableFields fields = new DurableFields(staff, DECLARED.with(Declaration.WITHOUT, "dice", "Staff.view", "state"));
    staff.byLength.put("ann", 1);
    assertThat(ValueJson.toText(fields.changed())).isEqualTo("{\"name\":\"bob\",\"salary\":1,\"Staff.salary\":2,"
        + "\"raises\":0,\"byLength\":{\"ann\":1},\"notes\":[]}");
    assertThat(fields.leftOut()).containsExactly("dice", "gauge", "lock", "log", "monitor", "reads", "state", "view");
    staff.reads++;
    assertThat(fields.changed()).isNull();
  }

  @Test
  void whatTheFactoryHasMadeIsFilledInPlace() {
    Random local = new Random(1);
    local.nextGaussian();
    Staff copy = copy(Staff::new, staff -> {
      ((Person) staff).salary = 10;
      staff.salary = 20;
      staff.reads = 5;
      staff.raises.set(7);
      staff.byLength.put("three", 3);
      staff.notes.add("a");
      staff.state.set("busy");
      staff.dice.nextGaussian();
    });
    copy.notes.add("b");
    copy.byLength.put("z", 1);
    assertThat(List.of(((Person) copy).salary, copy.salary, copy.gauge.getAsLong())).containsExactly(10L, 20L, 7L);
    assertThat(copy.reads).isZero();
    assertThat(copy.view).containsExactly("a", "b");
    assertThat(copy.byLength.firstKey()).isEqualTo("z");
    assertThat(copy.state.compareAndSet("busy", "idle")).isTrue();
    assertThat(List.of(copy.dice.nextGaussian(), copy.dice.nextLong()))
        .containsExactly(local.nextGaussian(), local.nextLong());
  }

  @Test
  @SuppressWarnings("unchecked")
  void aCollectionThatACallHasMadeKeepsItsRule() {
    for (Comparator<String> order : List.of(BY_LENGTH, String.CASE_INSENSITIVE_ORDER, Comparator.<String>reverseOrder(),
        Collections.reverseOrder(BY_LENGTH))) {
      assertThat(((TreeSet<String>) copy(Box::new, box -> box.any = new TreeSet<>(order)).any).comparator())
          .isEqualTo(order);
    }
    assertThat(((ArrayBlockingQueue<?>) copy(Box::new, box -> box.any = new ArrayBlockingQueue<>(3)).any)
        .remainingCapacity()).isEqualTo(3);
    Map<String, Integer> byAccess = (Map<String, Integer>) copy(Box::new, box -> {
      Map<String, Integer> map = new LinkedHashMap<>(4, 1, true);
      map.putAll(new TreeMap<>(Map.of("a", 1, "b", 2)));
      box.any = map;
    }).any;
    byAccess.get("a");
    assertThat(byAccess.keySet()).containsExactly("b", "a");
    for (Object opaque : List.of(new Semaphore(-2), new AtomicLongArray(new long[] {1}), new StringBuilder("a"),
        new AtomicInteger(3), new ArrayDeque<>(List.of(1)), Pattern.compile("a", Pattern.DOTALL))) {
      assertThat(copy(Box::new, box -> box.any = opaque).any.toString().replaceAll("@\\w+", ""))
          .isEqualTo(opaque.toString().replaceAll("@\\w+", ""));
    }
  }

  @Test
  void aJdkCollectionCanBeTheObjectItself() {
    assertThat(copy(() -> new TreeMap<String, Long>(BY_LENGTH), map -> map.putAll(Map.of("aa", 1L, "z", 2L))).keySet())
        .containsExactly("z", "aa");
    assertThat(copy(AtomicLong::new, number -> number.set(4)).get()).isEqualTo(4);
    assertThat(copy(() -> new ArrayList<>(List.of(1, 2)), list -> list.remove(0))).containsExactly(2);
    assertThatThrownBy(() -> new DurableFields(new SplittableRandom(1), DECLARED))
        .hasMessageContaining("SplittableRandom, whose fields are closed");
  }

  static final class Counting extends LinkedHashMap<String, Integer> {
    int puts;
    int most;

    Counting(int most) {
      super(4, 1, true);
      this.most = most;
    }

    @Override
    public Integer put(String key, Integer value) {
      puts++;
      return super.put("+" + key, value);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
      return size() > most;
    }
  }

  @Test
  void aSubclassOfACollectionDoesNotSeeItsItemsAgain() {
    Consumer<Counting> calls = map -> {
      map.most = 3;
      Stream.of("a", "b", "c", "d").forEach(key -> map.put(key, 1));
    };
    Counting nested = (Counting) copy(Box::new, box -> calls.accept((Counting) (box.any = new Counting(1)))).any;
    for (Counting copy : List.of(copy(() -> new Counting(1), calls), nested)) {
      assertThat(copy.keySet()).containsExactly("+b", "+c", "+d");
      assertThat(copy.puts).isEqualTo(4);
    }
  }

  static final class Account {
    static final Account NONE = new Account("nobody");
    final String owner;
    long balance;
    Account partner;

    Account(String owner) {
      this.owner = owner;
    }

    @Override
    public int hashCode() {
      return owner.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Account that && owner.equals(that.owner);
    }
  }

  static final class Bank {
    Account latest = Account.NONE;
    final Account own = new Account("bank");
    final PriorityQueue<String> poorest =
        new PriorityQueue<>(Comparator.comparing(name -> this.byName.get(name).balance));
    final Map<String, Account> byName = new HashMap<>();
    final Set<Account> all = new HashSet<>();

    Account open(String name, long balance) {
      latest = new Account(name);
      latest.balance = balance;
      byName.put(name, latest);
      all.add(latest);
      poorest.add(name);
      return latest;
    }
  }

  @Test
  void anObjectThatIsReachableTwiceStaysOne() {
    Bank copy = copy(Bank::new, bank -> {
      Account ann = bank.open("ann", 5);
      ann.partner = bank.open("eve", 3);
      ann.partner.partner = ann;
      bank.latest = bank.own;
    });
    Account ann = copy.byName.get("ann");
    assertThat(copy.all).anyMatch(each -> each == ann).contains(new Account("eve"));
    assertThat(ann.partner.partner).isSameAs(ann);
    assertThat(copy.latest).isSameAs(copy.own);
    assertThat(copy.poorest.peek()).isEqualTo("eve");
  }

  @Test
  void aConstantKeepsItsIdentityAndIsNeverOverwritten() {
    assertThat(copy(Bank::new, bank -> bank.open("ann", 5).partner = Account.NONE).latest.partner)
        .isSameAs(Account.NONE);
    assertThat(copy(Bank::new, bank -> bank.latest = new Account("ann")).latest.owner).isEqualTo("ann");
    assertThat(Account.NONE.owner).isEqualTo("nobody");
  }

  static final class Limits {
    final int most;

    Limits(int most) {
      this.most = most;
    }
  }

  @Test
  void whatTheFactoryWasGivenIsNotOverwritten() {
    Limits shared = new Limits(2);
    Box replaced = new Box();
    Supplier<Box> factory = () -> {
      Box box = new Box();
      box.any = shared;
      return box;
    };
    assertThat(((Limits) copy(factory, box -> box.any = new Limits(3)).any).most).isEqualTo(3);
    replaced.any = new Limits(1);
    assertThat(((Limits) restored(factory, new DurableFields(replaced, DECLARED).changed()).any).most).isEqualTo(1);
    assertThat(shared.most).isEqualTo(2);
  }

  static final class Link {
    Link before;
    Link next;
    int number;
  }

  @Test
  void aLongChainNeedsNoDeepRecursion() {
    Link link = copy(Link::new, first -> {
      for (Link last = first; last.number < 8_000; last = last.next) {
        last.next = new Link();
        last.next.before = last;
        last.next.number = last.number + 1;
      }
    });
    for (; link.next != null; link = link.next) {
      assertThat(link.next.before).isSameAs(link);
    }
    assertThat(link.number).isEqualTo(8_000);
  }

  static final class Team {
    final ReentrantLock lock = new ReentrantLock();
    final TreeSet<String> names = new TreeSet<>(Comparator.comparing(String::length).thenComparing(name -> name));
    final Map<String, Integer> recent = new LinkedHashMap<>() {
      @Override
      protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
        return size() > 1;
      }
    };
    final String title;
    final Logger log;
    transient String upper;

    Team(String title, Logger log) {
      this.title = title;
      this.log = log;
      upper = title.toUpperCase(Locale.ROOT);
    }
  }

  static final class League {
    final Logger log = LoggerFactory.getLogger(League.class);
    final List<Team> teams = new ArrayList<>();
  }

  @Test
  void aNestedObjectGetsFromItsConstructorWhatIsNotStored() {
    League copy = copy(League::new, league -> {
      Team team = new Team("red", league.log);
      team.names.addAll(List.of("aa", "z"));
      team.recent.put("a", 1);
      league.teams.add(team);
    });
    Team team = copy.teams.get(0);
    team.recent.put("b", 2);
    assertThat(team.names).containsExactly("z", "aa");
    assertThat(team.recent).containsOnlyKeys("b");
    assertThat(team.lock.tryLock()).isTrue();
    assertThat(team.log).isSameAs(copy.log);
    assertThat(team.upper).isEqualTo("RED");
  }

  static Stream<Arguments> unstorable() {
    List<Object> inside = new ArrayList<>();
    Object cycle = List.of(inside);
    inside.add(cycle);
    List<Object> deep = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      deep = new ArrayList<>(List.of(deep));
    }
    return Stream.of(
        Arguments.of(List.of(new StringWriter()), "its field any[] holds a java.io.StringWriter, whose fields are"),
        Arguments.of((Runnable) () -> { }, "its field any holds a function that the factory has not made"),
        Arguments.of(new TreeSet<String>((a, b) -> 0), "its field any.comparator() holds a function"),
        Arguments.of(Map.of("secret", new HashMap<>().keySet()), "its field any[] holds a java.util.HashMap$KeySet"),
        Arguments.of(new Object() { }, "anonymous class"),
        Arguments.of(new IllegalStateException(), "whose fields are closed"),
        Arguments.of(List.of(new ReentrantLock()), "its field any[] holds a java.util.concurrent.locks.ReentrantLock"),
        Arguments.of(new Team("red", LoggerFactory.getLogger("other")), "its field any.log is not stored, and no"),
        Arguments.of(Locale.of("x-secret"), "would come back changed"),
        Arguments.of(new AtomicReference<>(cycle), "leads back to"),
        Arguments.of(deep, "more than 90 deep"),
        Arguments.of(BigInteger.TEN.pow(20_000), "cannot be stored"),
        Arguments.of(new ArrayList<>(Collections.nCopies(2_000, "x".repeat(1_000))), "1048576 bytes as JSON"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("unstorable")
  void whatCannotBeCopiedIsRefusedByItsPathAndWithoutItsData(Object value, String why) {
    assertThatThrownBy(() -> stored(Box::new, box -> box.any = value)).isInstanceOf(UnfitField.class)
        .hasMessageContaining(why).hasMessageNotContaining("secret");
  }
}
