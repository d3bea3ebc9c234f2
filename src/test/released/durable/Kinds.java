package durable;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.BiMap;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import com.google.common.collect.Table;
import com.google.common.collect.TreeMultimap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classes with many kinds of fields. Releases have stored them, so a class never changes; add another instead. */
public final class Kinds {
  static final List<Class<? extends Kind>> ALL = List.of(Scalars.class, Times.class, Atomics.class, Lists.class,
      Sorted.class, Hashed.class, Records.class, Enums.class, Graph.class, Constants.class, Patterns.class,
      OfGuava.class, OfVertx.class, Heir.class, Recent.class, InlineFlags.class, Ledger.class);

  private Kinds() {
  }

  /** The same steps must give the same texts, with or without restarts between them. */
  public interface Kind {
    /** Changes the fields, and describes them. */
    String step(int n);
  }

  static String show(Object... parts) {
    return Arrays.deepToString(parts);
  }

  static List<String> sorted(Collection<?> items) {
    return items.stream().map(String::valueOf).sorted().toList();
  }

  public static class Scalars implements Kind {
    private boolean flag;
    private byte tiny = 120;
    private short small;
    private char letter = 'x';
    private long large = Long.MAX_VALUE - 100;
    private float third;
    private double[] odd = {};
    private Integer boxed;
    private String text = "";
    private BigDecimal price = new BigDecimal("1.50");
    private BigInteger huge = BigInteger.TWO;
    private byte[] bytes = {};
    private final int[][] grid = new int[2][3];
    private final List<Object> any = new ArrayList<>();
    private final StringBuilder notes = new StringBuilder();
    private final BitSet bits = new BitSet();
    private final Random dice = new Random(7);
    private Optional<String> last = Optional.empty();
    private OptionalLong most = OptionalLong.empty();

    public String step(int n) {
      String before = show(Arrays.toString(odd), boxed, bytes, last, most, any,
          any.stream().map(each -> each.getClass().getSimpleName()).toList());
      flag = !flag;
      tiny += 3;
      small -= 1000;
      letter++;
      large += n;
      third += 1f / 3;
      odd = new double[] {-0.0, Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, 0.1 * n};
      boxed = n % 2 == 0 ? null : n;
      text += "\u00e9\"\n\ud83d\ude00" + n;
      price = price.multiply(new BigDecimal("1.10"));
      huge = huge.shiftLeft(40);
      bytes = new byte[] {0, -1, (byte) n};
      grid[n % 2][n % 3] += n;
      any.clear();
      Collections.addAll(any, n, (long) n, (short) n, (float) n, 'c', new UUID(n, -n), URI.create("a:b" + n),
          Locale.CANADA_FRENCH, Currency.getInstance("CHF"), new File("f" + n), Path.of("p" + n),
          MathContext.DECIMAL32);
      last = Optional.of("step " + n);
      most = OptionalLong.of(n);
      bits.set(70 * n);
      return show(before, flag, tiny, small, letter, large, third, text, price, huge, grid, notes.append(n), bits,
          dice.nextInt(1000));
    }
  }

  public static class Times implements Kind {
    private Instant instant = Instant.ofEpochSecond(1_700_000_000, 123_456_789);
    private ZonedDateTime zoned = ZonedDateTime.parse("2024-10-27T00:30+02:00[Europe/Oslo]");
    private Duration duration = Duration.ZERO;
    private final Date date = new Date(0);
    private final List<Object> all = new ArrayList<>();

    public String step(int n) {
      instant = instant.plusNanos(n);
      zoned = zoned.plusHours(1); // the third step ends in the hour that occurs twice
      duration = duration.minusMillis(1500);
      date.setTime(date.getTime() + 1001);
      Collections.addAll(all, zoned, zoned.toLocalDate(), zoned.toLocalTime(), zoned.toLocalDateTime(),
          zoned.toOffsetDateTime(), zoned.getZone(), zoned.getOffset(), Period.of(1, n, 3), Year.of(n),
          YearMonth.of(2024, n), MonthDay.of(2, 29), DayOfWeek.of(n));
      return show(instant, zoned, duration, date.getTime(), all);
    }
  }

  public static class Atomics implements Kind {
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong total = new AtomicLong();
    private final AtomicBoolean flag = new AtomicBoolean();
    private final AtomicReference<List<String>> latest = new AtomicReference<>();
    private final AtomicLongArray slots = new AtomicLongArray(3);
    private final LongAdder hits = new LongAdder();
    private final DoubleAdder weight = new DoubleAdder();
    private final Semaphore permits = new Semaphore(100);
    private final Map<String, AtomicInteger> byName = new ConcurrentHashMap<>();

    public String step(int n) {
      hits.add(n);
      weight.add(0.25);
      permits.tryAcquire(n);
      slots.addAndGet(n % 3, n);
      byName.computeIfAbsent("k" + n % 2, key -> new AtomicInteger()).addAndGet(n);
      return show(count.incrementAndGet(), total.addAndGet(1L << 40), flag.getAndSet(n % 2 == 1),
          latest.getAndSet(List.of("v" + n)), slots, hits, weight, permits.availablePermits(), new TreeMap<>(byName));
    }
  }

  public static class Lists implements Kind {
    private final List<String> linked = new LinkedList<>();
    private final Deque<Integer> deque = new ArrayDeque<>();
    private final BlockingQueue<Integer> bounded = new ArrayBlockingQueue<>(4);
    private final BlockingDeque<Integer> blocking = new LinkedBlockingDeque<>(4);
    private final List<Integer> copied = new CopyOnWriteArrayList<>();
    private final Queue<Integer> concurrent = new ConcurrentLinkedQueue<>();
    private final Stack<Integer> stack = new Stack<>();
    private final List<Integer> guarded = Collections.synchronizedList(new ArrayList<>());
    private final List<Integer> view = Collections.unmodifiableList(copied);
    private final List<List<Integer>> fixed = new ArrayList<>();

    public String step(int n) {
      linked.add(n % 2 == 0 ? null : "s" + n);
      deque.addFirst(n);
      Stream.of(copied, concurrent, stack, guarded).forEach(each -> each.add(n));
      Collections.addAll(fixed, List.of(n), Arrays.asList(n, null), Collections.emptyList(),
          Collections.singletonList(n));
      return show(linked, deque, bounded.offer(n), bounded, blocking.offerFirst(n), blocking, concurrent, stack.peek(),
          guarded, view, fixed, fixed.stream().map(Lists::canGrow).toList());
    }

    private static boolean canGrow(List<Integer> list) {
      try {
        return list.add(-1) && list.remove((Object) (-1));
      } catch (UnsupportedOperationException fixedSize) {
        return false;
      }
    }
  }

  record Job(String name, int priority) {
  }

  static final class ByRemainder implements Comparator<Integer> {
    private final int divisor;

    ByRemainder(int divisor) {
      this.divisor = divisor;
    }

    public int compare(Integer one, Integer other) {
      return one % divisor != other % divisor ? one % divisor - other % divisor : one - other;
    }
  }

  public static class Sorted implements Kind {
    private static final Comparator<Job> BY_NAME = Comparator.comparing(Job::name);

    private final SortedMap<String, Integer> ignoringCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final SortedSet<Integer> reversed = new TreeSet<>(Comparator.reverseOrder());
    private final Queue<Job> urgent = new PriorityQueue<>(Comparator.comparingInt(Job::priority).reversed());
    private final SortedSet<String> byLength = new ConcurrentSkipListSet<>((a, b) -> b.length() - a.length());
    private final NavigableMap<LocalDate, String> days = new ConcurrentSkipListMap<>();
    private final Map<Integer, SortedSet<Integer>> madeByCalls = new TreeMap<>();
    private final List<SortedSet<Job>> ofConstant = new ArrayList<>();

    public String step(int n) {
      ignoringCase.merge(n % 2 == 0 ? "tea" : "TEA", n, Integer::sum);
      reversed.add(n);
      urgent.addAll(List.of(new Job("a" + n, n), new Job("b" + n, 10 - n)));
      byLength.add("x".repeat(n));
      days.put(LocalDate.of(2024, 1, 20 - n), "d" + n);
      madeByCalls.put(n, new TreeSet<>(new ByRemainder(n + 1)));
      madeByCalls.values().forEach(each -> each.addAll(List.of(n, 7 * n)));
      ofConstant.add(new TreeSet<>(BY_NAME));
      ofConstant.forEach(each -> each.add(new Job("j" + (9 - n), n)));
      return show(ignoringCase, reversed, urgent.poll(), byLength, days, madeByCalls, ofConstant);
    }
  }

  static final class Seat {
    private final int row;

    Seat(int row) {
      this.row = row;
    }

    public boolean equals(Object other) {
      return other instanceof Seat seat && seat.row == row;
    }

    public int hashCode() {
      return row;
    }

    public String toString() {
      return "row " + row;
    }
  }

  public static class Hashed implements Kind {
    private final Map<Job, Integer> byRecord = new HashMap<>();
    private final Map<Seat, Integer> byObject = new HashMap<>();
    private final Map<Object, String> mixed = new HashMap<>();
    private final Map<String, Integer> byAccess = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<Long> inserted = new LinkedHashSet<>();
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final Properties properties = new Properties();
    private Map<String, Set<Integer>> frozen = Map.of();

    public String step(int n) {
      byRecord.merge(new Job("j", n % 2), n, Integer::sum);
      byObject.merge(new Seat(n % 2), n, Integer::sum);
      Stream.of(1, 1L, "1", null, List.of(1), TimeUnit.DAYS).forEach(key -> mixed.merge(key, "" + n, String::concat));
      byAccess.put("k" + n, n);
      byAccess.get("k" + n / 2);
      inserted.add(100L - n);
      keys.add("k" + n);
      properties.setProperty("p" + n, "v");
      Object before = frozen;
      frozen = Map.of("k", Set.of(n));
      return show(sorted(byRecord.entrySet()), sorted(byObject.entrySet()), sorted(mixed.entrySet()), byAccess,
          inserted, sorted(keys), sorted(properties.entrySet()), before);
    }
  }

  sealed interface Payment {
  }

  record Card(String number, YearMonth expiry) implements Payment {
  }

  record Cash() implements Payment {
  }

  record Pair<A, B>(A first, B second) {
  }

  record Order(long id, List<Job> lines, Optional<Payment> payment) {
    Order {
      lines = List.copyOf(lines);
    }
  }

  public static class Records implements Kind {
    private final List<Order> orders = new ArrayList<>();
    private Pair<Short, Pair<Payment, Object>> pair;
    private Map.Entry<String, Job> entry;

    public String step(int n) {
      String before = show(pair, entry);
      Payment payment = n % 2 == 0 ? new Cash() : new Card("4" + n, YearMonth.of(2030, n));
      orders.add(new Order(n, List.of(new Job("tea", n)), n == 2 ? Optional.empty() : Optional.of(payment)));
      pair = new Pair<>((short) n, new Pair<>(payment, orders.get(0)));
      entry = new AbstractMap.SimpleEntry<>("e", new Job("cake", n));
      return show(before, orders);
    }
  }

  enum Level implements IntUnaryOperator {
    LOW, HIGH, DOUBLE {
      public int applyAsInt(int n) {
        return 2 * n;
      }
    };

    public int applyAsInt(int n) {
      return n + ordinal();
    }
  }

  public static class Enums implements Kind {
    private Level level = Level.LOW;
    private IntUnaryOperator rule = Level.LOW;
    private final Map<Level, Integer> counts = new EnumMap<>(Level.class);
    private final Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    private final Set<Level> hashed = new HashSet<>();

    public String step(int n) {
      String before = show(level, rule.applyAsInt(10));
      level = Level.values()[(n + 2) % 3];
      rule = level;
      counts.merge(level, n, Integer::sum);
      days.add(DayOfWeek.of(8 - n));
      return show(before, counts, days, hashed.add(level), sorted(hashed));
    }
  }

  /** Cycles, and objects that are in several places. */
  public static class Graph implements Kind {
    static final class Node {
      final Graph owner;
      final Set<Node> neighbours = new HashSet<>();
      Node next = this;
      int visits;

      Node(Graph owner) {
        this.owner = owner;
      }
    }

    final class Inner {
      int size() {
        return nodes.size();
      }
    }

    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Node> byName = new HashMap<>();
    private final Map<Node, Integer> byIdentity = new IdentityHashMap<>();
    private final List<Inner> inner = new ArrayList<>();
    private List<Integer> one;
    private List<Integer> same;

    public String step(int n) {
      Node added = new Node(this);
      if (nodes.isEmpty()) {
        one = new ArrayList<>();
        same = one;
      } else {
        added.next = nodes.get(0);
        nodes.get(nodes.size() - 1).next = added;
      }
      nodes.add(added);
      nodes.forEach(each -> each.neighbours.addAll(nodes));
      byName.put("n" + n, added);
      byName.get("n1").next.visits++;
      byIdentity.put(added, n);
      inner.add(new Inner());
      one.add(n);
      return show(same, inner.stream().map(Inner::size).toList(), nodes.stream().map(each -> show(each.owner == this,
          nodes.indexOf(each.next), each.visits, each.neighbours.size(), byIdentity.get(each))).toList());
    }
  }

  /** Fields that hold a constant, which the class compares by identity. */
  public static class Constants implements Kind {
    static final class Phase {
      static final Phase OPEN = new Phase("open");
      static final Phase CLOSED = new Phase("closed");

      final String name;

      Phase(String name) {
        this.name = name;
      }
    }

    private static final IntUnaryOperator TRIPLE = n -> 3 * n;
    private static final Object NOBODY = new Object();

    private Phase phase = Phase.OPEN;
    private IntUnaryOperator rule = n -> n;
    private Charset charset = StandardCharsets.UTF_8;
    private final List<Object> holders = new ArrayList<>();

    public String step(int n) {
      String before = show(phase.name, phase == Phase.CLOSED, rule.applyAsInt(n), charset, holders.indexOf(NOBODY));
      phase = n % 2 == 0 ? Phase.OPEN : Phase.CLOSED;
      rule = TRIPLE;
      charset = StandardCharsets.ISO_8859_1;
      holders.add(n == 2 ? NOBODY : "holder " + n);
      return before;
    }
  }

  public static class Patterns implements Kind {
    private final Pattern fixed = Pattern.compile("\\d+");
    private final List<Pattern> rules = new ArrayList<>();

    public String step(int n) {
      rules.add(Pattern.compile("a{" + n + "}.", n % 2 == 0 ? 0 : Pattern.CASE_INSENSITIVE | Pattern.DOTALL));
      return show(fixed.matcher("" + n).matches(), rules,
          rules.stream().map(each -> each.matcher("AAA\n").find()).toList());
    }
  }

  public static class OfGuava implements Kind {
    private final Multimap<String, Integer> lists = ArrayListMultimap.create();
    private final Multimap<String, Integer> linked = LinkedHashMultimap.create();
    private final Multimap<String, Integer> trees = TreeMultimap.create();
    private final Multiset<String> words = HashMultiset.create();
    private final BiMap<String, Integer> ids = HashBiMap.create();
    private final Table<String, Integer, String> table = HashBasedTable.create();
    private final Queue<Integer> lastTwo = EvictingQueue.create(2);
    private ImmutableList<Range<Integer>> ranges = ImmutableList.of();
    private ImmutableSet<String> names = ImmutableSet.of();
    private ImmutableMap<String, Integer> frozen = ImmutableMap.of();

    public String step(int n) {
      Stream.of(lists, linked, trees).forEach(each -> each.put("k" + n % 2, 10 - n));
      words.add("w" + n % 2, n);
      ids.put("id" + n, n);
      table.put("r" + n % 2, n, "cell");
      lastTwo.add(n);
      ranges = ImmutableList.<Range<Integer>>builder().addAll(ranges).add(Range.closedOpen(n, n + 2)).build();
      names = ImmutableSet.<String>builder().addAll(names).add("n" + n % 4).build();
      frozen = ImmutableMap.<String, Integer>builder().putAll(frozen).put("f" + n, n).build();
      return show(lists.get("k1"), lists.size(), linked, trees, words.count("w1"), ids.get("id2"), table.get("r1", 1),
          table.size(), lastTwo, ranges, names, frozen.get("f2"));
    }
  }

  public static class OfVertx implements Kind {
    private final JsonObject json = new JsonObject();
    private final JsonArray array = new JsonArray();
    private final Buffer buffer = Buffer.buffer();

    public String step(int n) {
      json.put("k" + n, JsonObject.of("n", n, "none", null));
      return show(json.encode(), array.add(n + 0.5).encode(), buffer.appendString("b" + n));
    }
  }

  abstract static class Ancestor {
    private int count;

    int inherited() {
      return count += 10;
    }
  }

  /** It hides a field of its superclass, and has fields that are not stored. */
  public static class Heir extends Ancestor implements Kind {
    private final ReentrantLock lock = new ReentrantLock();
    private final Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    private final transient Map<Integer, String> cache = new HashMap<>();
    private int count;

    public String step(int n) {
      lock.lock();
      try {
        return show(inherited(), ++count, clock.instant(), cache.computeIfAbsent(n, String::valueOf));
      } finally {
        lock.unlock();
      }
    }
  }

  /** The object itself is a collection. */
  public static class Recent extends LinkedHashMap<String, Integer> implements Kind {
    private int evicted;

    protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
      return size() > 2;
    }

    public String step(int n) {
      evicted += size() / 2;
      put("k" + n, n);
      return show(this, evicted);
    }
  }

  /** Stored from 0.9 on, which writes the flags that a pattern was compiled with. */
  public static class InlineFlags implements Kind {
    private final List<Pattern> rules = new ArrayList<>();

    public String step(int n) {
      rules.add(Pattern.compile("error|(?i)warn", n % 2 == 0 ? 0 : Pattern.CASE_INSENSITIVE));
      rules.add(Pattern.compile("error|(?-i)warn", n % 2 == 0 ? 0 : Pattern.CASE_INSENSITIVE));
      return show(rules.stream().map(each -> show(each.matcher("ERROR").matches(), each.matcher("WARN").matches()))
          .toList());
    }
  }

  /** Stored from 0.9 on. It is so large that the log has edits of its state. */
  public static class Ledger implements Kind {
    private final Map<String, Long> balances = new TreeMap<>();

    public String step(int n) {
      for (int account = 0; n == 1 && account < 2_000; account++) {
        balances.put("account " + account, 7L * account);
      }
      balances.merge("account " + 300 * n, 1_000_000L, Long::sum);
      balances.remove("account " + 111 * n);
      balances.put("later " + n, (long) n);
      return show(balances.size(), balances.toString().hashCode());
    }
  }
}
