package io.holdfast.model.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multimap;
import io.holdfast.model.fields.DurableFieldsTest.Box;
import io.holdfast.model.fields.TransientFieldsTest.Table;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.http.Cookie;
import io.vertx.core.net.SocketAddress;
import java.io.StringWriter;
import java.text.NumberFormat;
import java.time.DayOfWeek;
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
import java.util.Set;
import java.util.TimerTask;
import java.util.TreeSet;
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

/** Where a copy may differ and the class may still be right, the author hears of it, and the call succeeds. */
class FieldWarningsTest {
  private static final FieldChoice PLAIN = FieldChoice.NONE;
  private static final FieldChoice WITH_HOOK = PLAIN.with(FieldChoice.Declaration.REBUILDING, "x");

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

  static final class Shop {
    final List<PriceList> lists = new ArrayList<>();
    final Map<String, Reminder> reminders = new HashMap<>();
    final Map<String, Cookie> cookies = new HashMap<>();
    final Map<String, Lock> locks = new HashMap<>();
    final transient Map<String, Integer> byName = new HashMap<>();
    final transient List<String> fixed = new ArrayList<>(List.of("a"));
    transient long total;
    NumberFormat format;
    Object any;
  }

  private static <T> Set<String> warnings(Supplier<T> factory, FieldChoice choice, Consumer<T> calls) {
    T instance = factory.get();
    DurableFields fields = new DurableFields(instance, choice);
    fields.changed();
    assertThat(fields.warnings()).isEmpty();
    calls.accept(instance);
    fields.changed();
    fields.changed();
    return fields.warnings();
  }

  private static Arguments change(String warning, Consumer<Shop> calls) {
    return Arguments.of(warning, calls);
  }

  static Stream<Arguments> doubtful() {
    return Stream.of(
        change("lists[].index is not stored", shop -> shop.lists.add(new PriceList(List.of("secret")))),
        change("byName is not stored", shop -> shop.byName.put("secret", 1)),
        change("total is not stored", shop -> shop.total++),
        change("reminders is not stored, because a", shop -> shop.reminders.put("secret", new Reminder())),
        change("cookies is not stored, because a", shop -> shop.cookies.put("a", Cookie.cookie("a", "secret"))),
        change("format is not stored, because a", shop -> shop.format = NumberFormat.getInstance(Locale.FRANCE)),
        change("any is not stored, because a", shop -> shop.any = new Reminder()),
        change("any[].day has a hash code that differs",
            shop -> shop.any = Map.of("secret", new Key(DayOfWeek.MONDAY))),
        change("any.buckets[] has a hash code that differs", shop -> {
          shop.any = new Table();
          ((Table) shop.any).add(Currency.getInstance("EUR"));
        }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("doubtful")
  void aFieldThatMayComeBackDifferentIsNamedOnceAndWithoutItsData(String warning, Consumer<Shop> calls) {
    assertThat(warnings(Shop::new, PLAIN, calls)).singleElement().asString().startsWith("its field " + warning)
        .contains("; ").doesNotContain("secret");
  }

  @Test
  void whatComesBackAsItIsCausesNoWarning() {
    assertThat(warnings(Shop::new, PLAIN, shop -> {
      shop.locks.put("a", new ReentrantLock());
      shop.lists.add(new PriceList(List.of()));
      TransientFieldsTest.Order order = new TransientFieldsTest.Order();
      order.lines.add(new TransientFieldsTest.Line());
      order.lines.get(0).order = order;
      HashMultimap<DayOfWeek, DayOfWeek> days = HashMultimap.create();
      days.put(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
      shop.any = List.of(order, days, ImmutableSet.copyOf(DayOfWeek.values()));
    })).isEmpty();
  }

  @Test
  void theCachesOfALibraryCauseNoWarning() {
    Multimap<String, Integer> map = ArrayListMultimap.create();
    map.put("a", 1);
    map.asMap().keySet().size();
    Consumer<Shop> calls = shop -> shop.any = List.of(map, ImmutableBiMap.of(1, 2, 3, 4, 5, 6, 9, 10, 17, 18));
    assertThat(warnings(Shop::new, PLAIN, calls)).isEmpty();
    assertThat(afterRestore(PLAIN, ValueJson.toText(DurableFieldsTest.stored(Shop::new, calls)))).isEmpty();
  }

  @Test
  void bothRemediesOfTheWarningEndIt() {
    Consumer<Shop> calls = shop -> shop.lists.add(new PriceList(List.of("a")));
    assertThat(warnings(Shop::new, PLAIN, calls)).singleElement().asString()
        .contains("afterRestore()", "without(\"PriceList.index\")");
    assertThat(warnings(Shop::new, WITH_HOOK, calls)).isEmpty();
    assertThat(warnings(Shop::new, PLAIN.with(FieldChoice.Declaration.WITHOUT, "PriceList.index"), calls)).isEmpty();
  }

  private static Set<String> afterRestore(FieldChoice choice, String json) {
    DurableFields fields = new DurableFields(new Shop(), choice);
    fields.restore((DictValue) ValueJson.fromText(json));
    return fields.warnings();
  }

  @Test
  void aRestoreNamesTheFieldsThatAConstructorDerivesFromMadeUpArguments() {
    String withoutTotal = "{\"lists\":[{\"items\":[\"a\"]},{\"items\":[\"b\"]}]}";
    assertThat(afterRestore(PLAIN, withoutTotal)).satisfiesExactly(
        index -> assertThat(index).startsWith("its field lists[].index is not stored").contains("afterRestore()"),
        total -> assertThat(total).startsWith("its field lists[].total is new").contains("afterRestore()"));
    assertThat(afterRestore(WITH_HOOK, withoutTotal)).isEmpty();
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
    DictValue state = DurableFieldsTest.stored(Jobs::new, jobs -> List.of("b", "c", "a").forEach(jobs::add));
    Jobs copy = new Jobs();
    DurableFields fields = new DurableFields(copy, WITH_HOOK);
    fields.restore(state);
    copy.all.get(0).forEach(job -> job.rank = job.name);
    fields.hookHasRun();
    assertThat(copy.all).allMatch(jobs -> jobs.size() == 3 && jobs.contains(new Jobs().add("a")));
    assertThat(fields.warnings()).isEmpty();

    DurableFields withoutHook = new DurableFields(new Jobs(), PLAIN);
    withoutHook.restore(state);
    assertThat(withoutHook.warnings()).singleElement().asString().startsWith("its field all[] has keys that");
  }

  static final class Offer {
    static final Offer NONE = new Offer();
    long price;
  }

  @Test
  void aConstantThatComesBackAsACopyIsNamed() {
    assertThat(afterRestore(PLAIN, ValueJson.toText(DurableFieldsTest.stored(Shop::new, shop -> shop.any = Offer.NONE))
        .replace("\"price\":0", "\"price\":1"))).singleElement().asString()
        .startsWith("its field any held the constant " + Offer.class.getName() + ".NONE");
  }

  static final class Registry {
    final Map<Object, SocketAddress> peers = new HashMap<>();
  }

  static Stream<Object> keysThatCannotBeStored() {
    return Stream.of(Named.of("too large", "x".repeat(2 << 20)), Named.of("closed", new StringWriter()));
  }

  @ParameterizedTest
  @MethodSource("keysThatCannotBeStored")
  void aFieldOfAddressesIsLeftOutOnlyIfItHasStoredNone(Object key) {
    Registry registry = new Registry();
    DurableFields fields = new DurableFields(registry, PLAIN);
    registry.peers.put("a", SocketAddress.inetSocketAddress(1, "a"));
    fields.changed();
    registry.peers.put(key, SocketAddress.inetSocketAddress(2, "b"));
    assertThatThrownBy(fields::changed).isInstanceOf(UnfitField.class);

    assertThat(warnings(Registry::new, PLAIN, first -> first.peers.put(key, SocketAddress.inetSocketAddress(2, "b"))))
        .singleElement().asString().startsWith("its field peers has addresses that are not stored");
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
    DurableFields fields = new DurableFields(box, PLAIN);
    box.any = List.of(new Invoice("ann"), new Receipt());
    int drawn = Invoice.NUMBERS.get();
    fields.changed();
    assertThat(Invoice.NUMBERS).hasValue(drawn);
  }

  @Test
  void aDeploymentCanListTheOnlyFieldsToStore() {
    Shop shop = new Shop();
    DurableFields fields = new DurableFields(shop, PLAIN.with(FieldChoice.Declaration.ONLY, "lists", "PriceList.items"));
    shop.lists.add(new PriceList(List.of("a")));
    shop.any = new Thread();
    shop.total++;
    assertThat(ValueJson.toText(fields.changed()))
        .isEqualTo("{\"lists\":[{\"items\":{\"@class\":\"List.of\",\"@items\":[\"a\"]}}]}");
    assertThat(fields.warnings()).isEmpty();
    assertThatThrownBy(() -> new DurableFields(shop, PLAIN.with(FieldChoice.Declaration.ONLY, "list")))
        .hasMessageContaining("has no field 'list'; correct the name in only()");
  }
}
