package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.binding.beans.HiddenProperties;
import io.holdfast.model.binding.checks.CopyCheck;
import io.holdfast.value.DictValue;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state that would not come back the same is refused, and no other. */
class CopyCheckTest {
  /** Has every way to hide a change, and every harmless thing that looks like one. */
  public static class Bean {
    public String name = "";
    public List<Integer> prices = new ArrayList<>();
    private int hidden;
    private int next;
    private final AtomicInteger hits = new AtomicInteger();
    private transient String note;
    @JsonIgnore
    public int ignored;
    private final Object lock = new Object();
    private final ObjectMapper mapper = new ObjectMapper();
    private final Comparator<String> order = Comparator.comparing(String::length);
    private final Bean self = this;
    private Integer cachedTotal;
    private transient Map<Integer, Integer> positions;

    public int getCount() {
      return hidden;
    }

    public int getSize() {
      return prices.size();
    }

    int next() {
      return next++;
    }

    int total() {
      cachedTotal = cachedTotal == null ? prices.stream().mapToInt(price -> price).sum() : cachedTotal;
      return cachedTotal;
    }

    int position(int price) {
      positions = positions == null ? new HashMap<>() : positions;
      return positions.computeIfAbsent(price, prices::indexOf);
    }
  }

  /** Adds nothing but its class. */
  public static class SubBean extends Bean {
  }

  record OfBean(Bean bean) {
  }

  record OfBeans(HashSet<Bean> beans) {
  }

  record Sorted(SortedSet<String> names) {
  }

  record Normalised(SortedSet<String> names) {
    Normalised {
      names = reversed(names);
    }
  }

  record Ranked(SortedMap<String, Integer> ranks) {
  }

  record Queued(Queue<Integer> jobs) {
  }

  record Heap(PriorityQueue<Integer> jobs) {
  }

  record Mapped(Map<String, Integer> items) {
  }

  record Copied(Map<String, Integer> items) {
    Copied {
      items = Map.copyOf(items);
    }
  }

  record Collected(Collection<String> names) {
  }

  record Any(Object it) {
  }

  record Keyed(Map<Object, String> names) {
  }

  record Counting(int count) {
    Counting {
      count++;
    }
  }

  record Masked(String secret) {
    @Override
    public String secret() {
      return "***";
    }
  }

  record Defaulted(List<String> names, Optional<String> title) {
    @Override
    public List<String> names() {
      return names == null ? List.of() : names;
    }
  }

  record Card(String name, @JsonIgnore String cvv) {
  }

  record Various(Date date, Locale locale, JsonObject json, int[] numbers, Buffer buffer, Iterable<String> names) {
  }

  private static SortedSet<String> reversed(Collection<String> names) {
    SortedSet<String> sorted = new TreeSet<>(Comparator.reverseOrder());
    sorted.addAll(names);
    return sorted;
  }

  private static OfBean bean(Consumer<Bean> change) {
    return new OfBean(with(new Bean(), change));
  }

  private static <T> T with(T object, Consumer<T> change) {
    change.accept(object);
    return object;
  }

  private static Map<String, Integer> accessOrdered(String... keys) {
    return with(new LinkedHashMap<>(4, 1, true), map -> Arrays.stream(keys).forEach(key -> map.put(key, 1)));
  }

  record Refused(Record state, String message) {
  }

  static Stream<Refused> lossy() {
    return Stream.of(new Refused(bean(bean -> bean.hidden = 1), "Bean.hidden would not come back"),
        new Refused(bean(Bean::next), "Bean.next"),
        new Refused(bean(bean -> bean.hits.incrementAndGet()), "Bean.hits"),
        new Refused(bean(bean -> bean.note = "a"), "Bean.note is transient or ignored"),
        new Refused(bean(bean -> bean.ignored = 1), "Bean.ignored is transient or ignored"),
        new Refused(new OfBean(new SubBean()), "SubBean, which would come back as"),
        new Refused(new OfBeans(new HashSet<>(Set.of(bean(Bean::next).bean()))), "OfBeans.beans has a key or member"),
        new Refused(new Card("a", "123"), "Card.cvv is transient or ignored"),
        new Refused(new Sorted(reversed(List.of())), "Sorted.names would come back without its comparator"),
        new Refused(new Ranked(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)), "its comparator"),
        new Refused(new Mapped(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)), "its comparator"),
        new Refused(new Heap(new PriorityQueue<>(Comparator.reverseOrder())), "its comparator"),
        new Refused(new Queued(new PriorityQueue<>()), "its order by priority"),
        new Refused(new Queued(new ArrayBlockingQueue<>(2)), "its capacity"),
        new Refused(new Mapped(accessOrdered()), "its access order"),
        new Refused(new Mapped(accessOrdered("a", "b", "c")), "its access order"),
        new Refused(new Mapped(new IdentityHashMap<>()), "the identity of its keys"),
        new Refused(new Mapped(new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
            return size() > 2;
          }
        }), "adds to its base class"),
        new Refused(new Collected(new HashSet<>()), "members are unique"),
        new Refused(new Any(DayOfWeek.MONDAY), "Any.it holds a java.time.DayOfWeek"),
        new Refused(new Any(List.of(new Any("a"))), "which would come back as a java.util.LinkedHashMap"),
        new Refused(new Any(new int[] {1}), "which would come back as a java.util.ArrayList"),
        new Refused(new Keyed(Map.of(1, "a")), "has a key or member that would come back changed"),
        new Refused(new Keyed(Map.of(1, "a", 1L, "b")), "two keys"),
        new Refused(new Counting(0), "Counting.count would come back changed"),
        new Refused(new Masked("123"), "Masked.secret"),
        new Refused(new Various(new Timestamp(0), null, null, null, null, null), "Timestamp"),
        new Refused(new Various(null, Locale.of("no such"), null, null, null, null), "Various.locale"),
        new Refused(new Various(null, null, JsonObject.of("day", DayOfWeek.MONDAY), null, null, null), "Various.json"));
  }

  static Stream<Record> whole() {
    return Stream.of(bean(bean -> bean.name = "a"), bean(bean -> {
      bean.prices.addAll(List.of(3, 4));
      bean.total();
      bean.position(4);
      bean.mapper.valueToTree(bean.prices);
    }), new OfBeans(with(new HashSet<>(), beans -> Stream.of("a", "b", "c", "d")
            .forEach(name -> beans.add(bean(bean -> bean.name = name).bean())))),
        new Card("a", null), new Sorted(new TreeSet<>(Comparator.naturalOrder())),
        new Normalised(new TreeSet<>(List.of("a", "b"))), new Heap(new PriorityQueue<>(List.of(3, 1, 2))),
        new Queued(new ArrayDeque<>(List.of(2, 1))), new Mapped(new TreeMap<>(Map.of("a", 1, "b", 2))),
        new Copied(Map.of("a", 1, "b", 2, "c", 3, "d", 4)), new Collected(Map.of(1, "a").values()),
        new Any(Map.of("a", List.of(1L, 0.5, Instant.EPOCH))), new Defaulted(null, null),
        new Various(new Date(1), Locale.UK, JsonObject.of("n", 1L, "m", Map.of("at", Instant.EPOCH, "b", new byte[1])),
            new int[] {1}, Buffer.buffer("a"), Set.of("a")));
  }

  /** As after a call that has set this state, where none was stored. */
  private static Written store(Record state) {
    StateModel form = StateModel.ofActor(state.getClass(), state.getClass());
    return form.requireStorable(form.write(() -> state, StateModel.ofActor(Any.class, Any.class)
        .write(() -> new Any("earlier"))));
  }

  @ParameterizedTest
  @MethodSource("lossy")
  void whatWouldNotComeBackIsRefused(Refused refused) {
    assertThatThrownBy(() -> store(refused.state())).isInstanceOf(Failed.class)
        .hasMessageContaining(refused.message()).hasMessageNotContaining("123");
  }

  @ParameterizedTest
  @MethodSource("whole")
  void whatComesBackIsStored(Record state) {
    assertThat(store(state).parts()).isEqualTo(HiddenProperties.whileStoring(() -> JavaValues.toValue(state)));
  }

  @Test
  void aNumberInAnObjectIsAtOnceWhatItWillBeLater() {
    assertThat(store(new Any(List.of(1, 0.5f))).state()).isEqualTo(new Any(List.of(1L, 0.5)));
  }

  @Test
  void aConstantThatIsOnlyReadIsNoChange() {
    StateModel form = StateModel.ofActor(OfBean.class, OfBean.class);
    OfBean state = bean(bean -> bean.hits.set(5));
    Written read = form.write(() -> state, form.write(() -> state));
    state.bean().hits.set(6);
    assertThatThrownBy(() -> form.write(() -> state, read)).hasMessageContaining("Bean.hits");
  }

  @Test
  void aSecretThatAReleasedVersionStoredHoldsUpNoChangeAndStays() {
    StateModel form = StateModel.ofActor(Card.class, Card.class);
    Written opened = form.write(() -> new Card("a", "123"));
    Written renamed = form.requireStorable(form.write(() -> new Card("b", "123"), opened));
    assertThat(renamed.parts()).isEqualTo(DictValue.of("name", "b", "cvv", "123"));
    assertThatThrownBy(() -> form.requireStorable(form.write(() -> new Card("b", "456"), renamed)))
        .hasMessageContaining("Card.cvv");
  }

  @Test
  void oneMemberOfACopyDoesNotStandForTwo() {
    Set<int[]> original = new LinkedHashSet<>(List.of(new int[] {1}, new int[] {1}));
    Set<int[]> copy = new LinkedHashSet<>(List.of(new int[] {1}, new int[] {2}));
    assertThat(CopyCheck.between(original, copy).losses()).singleElement().asString().contains("come back changed");
  }

  @Test
  void lookingForAccessOrderLeavesTheOrderAsItWas() {
    Map<String, Integer> map = accessOrdered("a", "b", "c");
    assertThat(CopyCheck.between(map, new LinkedHashMap<>(map)).losses()).hasSize(1);
    assertThat(map.keySet()).containsExactly("a", "b", "c");
  }
}
