package io.holdfast.model.fields;

import static io.holdfast.model.fields.FieldChoice.Declaration.ONLY;
import static io.holdfast.model.fields.FieldChoice.Declaration.REBUILDING;
import static io.holdfast.model.fields.FieldChoice.Declaration.STORING;
import static io.holdfast.model.fields.FieldChoice.Declaration.WITHOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Stopwatch;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multimap;
import com.google.common.util.concurrent.RateLimiter;
import io.holdfast.model.fields.DurableFieldsTest.Box;
import io.holdfast.model.fields.FieldChoice.Declaration;
import io.holdfast.model.fields.TransientFieldsTest.Table;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.http.Cookie;
import io.vertx.core.net.SocketAddress;
import java.io.StringWriter;
import java.text.NumberFormat;
import java.time.DayOfWeek;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TimerTask;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Where a copy may differ, the state is refused until the deployment declares the field. */
class FieldDoubtsTest {
  private static final FieldChoice PLAIN = FieldChoice.NONE;

  static final class PriceList {
    final List<String> items;
    final transient Map<String, Integer> index = new HashMap<>();
    long total;

    PriceList(List<String> items) {
      this.items = items;
      items.forEach(item -> index.put(item, index.size()));
      total = items.size();
    }
  }

  static final class Reminder extends TimerTask {
    String text;

    @Override
    public void run() {
      text = null;
    }
  }

  static final class Key {
    final DayOfWeek day;
    final int hash;

    Key(DayOfWeek day) {
      this.day = day;
      hash = Objects.hash(day);
    }
  }

  static final class Index {
    final Set<String> names = new HashSet<>();
  }

  static final class Customer {
    final DateTimeFormatter dates;

    Customer(String pattern) {
      dates = DateTimeFormatter.ofPattern(pattern);
    }
  }

  static final class Shop {
    final List<Object> lists = new ArrayList<>();
    final Map<String, Reminder> reminders = new HashMap<>();
    final Map<String, Cookie> cookies = new HashMap<>();
    final Map<String, Lock> locks = new HashMap<>();
    final transient Map<String, Integer> byName = new HashMap<>(Map.of("a", 0));
    final transient int[] counts = new int[2];
    final transient Index index = new Index();
    final transient Random dice = new Random(1);
    final NumberFormat money = NumberFormat.getInstance(Locale.ROOT);
    transient long total = 1;
    final Reminder reminder = new Reminder();
    ExecutorService threads;
    NumberFormat format;
    Object any;
  }

  private static <T> DictValue stored(Supplier<T> factory, FieldChoice choice, Consumer<T> calls) {
    T instance = factory.get();
    DurableFields fields = new DurableFields(instance, choice);
    DictValue first = fields.changed();
    calls.accept(instance);
    DictValue changed = fields.changed();
    return changed == null ? first : changed;
  }

  private static Arguments change(String field, Declaration declaration, Consumer<Shop> calls) {
    return Arguments.of(field, declaration, calls);
  }

  static Stream<Arguments> doubtful() {
    return Stream.of(
        change("PriceList.index", REBUILDING, shop -> shop.lists.add(new PriceList(List.of("secret")))),
        change("PriceList.index", WITHOUT, shop -> shop.lists.add(new PriceList(List.of()))),
        change("byName", REBUILDING, shop -> shop.byName.put("secret", 1)),
        change("byName", WITHOUT, shop -> shop.byName.put("a", 1)),
        change("counts", REBUILDING, shop -> shop.counts[1]++),
        change("index", REBUILDING, shop -> shop.index.names.add("secret")),
        change("dice", WITHOUT, shop -> shop.dice.nextInt()),
        change("total", REBUILDING, shop -> shop.total++),
        change("reminders", WITHOUT, shop -> shop.reminders.put("secret", new Reminder())),
        change("cookies", WITHOUT, shop -> shop.cookies.put("a", Cookie.cookie("a", "secret"))),
        change("format", REBUILDING, shop -> shop.format = NumberFormat.getInstance(Locale.FRANCE)),
        change("money", REBUILDING, shop -> shop.money.setMinimumFractionDigits(2)),
        change("Customer.dates", REBUILDING, shop -> shop.any = new Customer("'secret'")),
        change("any", WITHOUT, shop -> shop.any = new Reminder()),
        change("reminder", WITHOUT, shop -> shop.reminder.text = "secret"),
        change("threads", WITHOUT, shop -> shop.threads = Executors.newSingleThreadExecutor()),
        change("any", WITHOUT, shop -> shop.any = RateLimiter.create(1)),
        change("any", STORING, shop -> shop.any = Stopwatch.createStarted()),
        change("Key.hash", STORING, shop -> shop.any = Map.of("secret", new Key(DayOfWeek.MONDAY))),
        change("Table.buckets", STORING, shop -> {
          shop.any = new Table();
          ((Table) shop.any).add(Currency.getInstance("EUR"));
        }));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("doubtful")
  void aFieldThatMayComeBackDifferentIsRefusedUntilItIsDeclared(String field, Declaration declaration,
      Consumer<Shop> calls) {
    assertThatThrownBy(() -> stored(Shop::new, PLAIN, calls)).isInstanceOf(UnfitField.class)
        .hasMessageContainingAll("its field " + field + " ", declaration.method() + "(\"" + field + "\")")
        .hasMessageNotContaining("secret");
    FieldChoice declared = PLAIN.with(declaration, field);
    assertThat(restored(declared, ValueJson.toText(stored(Shop::new, declared, calls))).changed()).isNull();
  }

  @Test
  void whatComesBackAsItIsNeedsNoDeclaration() {
    DictValue state = stored(Shop::new, PLAIN, shop -> {
      shop.locks.put("a", new ReentrantLock());
      shop.money.format(1.5);
      TransientFieldsTest.Order order = new TransientFieldsTest.Order();
      order.lines.add(new TransientFieldsTest.Line());
      order.lines.get(0).order = order;
      HashMultimap<DayOfWeek, DayOfWeek> days = HashMultimap.create();
      days.put(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
      Multimap<String, Integer> withCaches = ArrayListMultimap.create();
      withCaches.put("a", 1);
      withCaches.asMap().keySet().size();
      shop.any = List.of(order, days, ImmutableSet.copyOf(DayOfWeek.values()), withCaches,
          ImmutableBiMap.of(1, 2, 3, 4, 5, 6, 9, 10, 17, 18));
    });
    assertThatCode(restored(PLAIN, ValueJson.toText(state))::changed).doesNotThrowAnyException();
  }

  @Test
  void oneRefusalNamesAllFieldsAndOneDeclarationSettlesOnlyItsOwn() {
    Consumer<Shop> calls = shop -> {
      shop.byName.put("b", 1);
      shop.total++;
      shop.counts[0]++;
    };
    assertThatThrownBy(() -> stored(Shop::new, PLAIN.with(REBUILDING, "total"), calls))
        .hasMessageContainingAll("field byName", "field counts").hasMessageNotContaining("total");
  }

  private static DurableFields restored(FieldChoice choice, String json) {
    DurableFields fields = new DurableFields(new Shop(), choice);
    fields.restore((DictValue) ValueJson.fromText(json));
    return fields;
  }

  @Test
  void aRestoreRefusesTheFieldsThatAConstructorDerivesFromMadeUpArguments() {
    String withoutTotal = "{\"any\":{\"@class\":\"" + PriceList.class.getName() + "\",\"items\":[\"a\"]}}";
    assertThatThrownBy(() -> restored(PLAIN, withoutTotal)).hasMessageContainingAll("PriceList.index is not stored",
        "PriceList.total is new", "rebuilding(\"PriceList.total\")");
    assertThat(restored(PLAIN.with(REBUILDING, "PriceList.index", "PriceList.total"), withoutTotal).changed())
        .asString().contains("total");
  }

  static final class Job implements Comparable<Job> {
    String name;
    transient String rank;

    @Override
    public int compareTo(Job other) {
      return rank.compareTo(other.rank);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Job that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
      return rank.hashCode();
    }
  }

  static final class Jobs {
    final List<Collection<Job>> all = List.of(new HashSet<>(), new TreeSet<>(), new PriorityQueue<>());

    Job add(String name) {
      Job job = new Job();
      job.name = name;
      job.rank = name;
      all.forEach(jobs -> jobs.add(job));
      return job;
    }
  }

  @Test
  void keysThatNeedTheHookArePlacedWhenItHasRun() {
    FieldChoice withHook = PLAIN.with(REBUILDING, "Job.rank");
    DictValue state = stored(Jobs::new, withHook, jobs -> List.of("b", "c", "a").forEach(jobs::add));
    Jobs copy = new Jobs();
    DurableFields fields = new DurableFields(copy, withHook);
    fields.restore(state);
    copy.all.get(0).forEach(job -> job.rank = job.name);
    fields.hookHasRun();
    assertThat(copy.all).allMatch(jobs -> jobs.size() == 3 && jobs.contains(new Jobs().add("a")));

    FieldChoice withoutHook = PLAIN.with(WITHOUT, "Job.rank");
    assertThatThrownBy(() -> new DurableFields(new Jobs(), withoutHook).restore(state))
        .hasMessageContainingAll("its field all has keys that", "storing(\"all\")");
    Jobs asItIs = new Jobs();
    new DurableFields(asItIs, withoutHook.with(STORING, "all")).restore(state);
    assertThat(asItIs.all).allMatch(jobs -> jobs.size() == 3);
  }

  static final class Offer {
    static final Offer NONE = new Offer();
    long price;
  }

  @Test
  void aConstantThatWouldComeBackAsACopyIsRefused() {
    String state = ValueJson.toText(stored(Shop::new, PLAIN, shop -> shop.any = Offer.NONE))
        .replace("\"price\":0", "\"price\":1");
    assertThatThrownBy(() -> restored(PLAIN, state))
        .hasMessageContainingAll("its field any held the constant " + Offer.class.getName() + ".NONE", "storing(");
    assertThat(restored(PLAIN.with(STORING, "any"), state).changed()).asString().contains("price");
  }

  static final class Registry {
    final Map<Object, SocketAddress> peers = new HashMap<>();
  }

  static Stream<Object> keysThatCannotBeStored() {
    return Stream.of(Named.of("too large", "x".repeat(2 << 20)), Named.of("closed", new StringWriter()));
  }

  @ParameterizedTest
  @MethodSource("keysThatCannotBeStored")
  void aFieldOfAddressesIsNeverLeftOut(Object key) {
    assertThatThrownBy(() -> stored(Registry::new, PLAIN,
        first -> first.peers.put(key, SocketAddress.inetSocketAddress(2, "b")))).isInstanceOf(UnfitField.class);
  }

  static final class Invoice {
    static final AtomicInteger NUMBERS = new AtomicInteger();
    final int number = NUMBERS.incrementAndGet();
    final Lock lock = new ReentrantLock();
    final transient List<String> drafts = new ArrayList<>();
    final Line line;
    final String customer;

    record Line(int number) {
      Line {
        NUMBERS.incrementAndGet();
      }
    }

    Invoice(String customer) {
      this.customer = customer;
      line = new Line(customer.length());
      drafts.add(customer);
    }
  }

  static final class Receipt {
    final int number = Invoice.NUMBERS.incrementAndGet();
    final Lock lock = new ReentrantLock();
  }

  @Test
  void theChecksOfAWriteDrawNoNumbers() {
    Box box = new Box();
    DurableFields fields = new DurableFields(box, PLAIN.with(WITHOUT, "Invoice.NUMBERS", "Invoice.drafts"));
    box.any = List.of(new Invoice("ann"), new Receipt());
    int drawn = Invoice.NUMBERS.get();
    fields.changed();
    assertThat(Invoice.NUMBERS).hasValue(drawn);
  }

  @Test
  void aDeploymentCanListTheOnlyFieldsToStore() {
    Shop shop = new Shop();
    DurableFields fields = new DurableFields(shop, PLAIN.with(ONLY, "lists", "PriceList.items"));
    shop.lists.add(new PriceList(List.of("a")));
    shop.any = new Thread();
    shop.total++;
    assertThat(ValueJson.toText(fields.changed())).isEqualTo("{\"lists\":[{\"@class\":\"" + PriceList.class.getName()
        + "\",\"items\":{\"@class\":\"List.of\",\"@items\":[\"a\"]}}]}");
    assertThatThrownBy(() -> new DurableFields(shop, PLAIN.with(ONLY, "list")))
        .hasMessageContaining("has no field 'list'; correct the name in only()");
  }
}
