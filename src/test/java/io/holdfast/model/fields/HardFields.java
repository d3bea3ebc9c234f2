package io.holdfast.model.fields;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import io.holdfast.value.ValueJson;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.DayOfWeek;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * States that are hard to restore. Run with the library of a release, this prints what that release stores: {@code
 * golden/fields-cdba6df2.txt}. That file names these classes and their fields, so they must not change.
 */
final class HardFields {
  /** Stands for the clock: it has passed every deadline when a state is restored. */
  static final ThreadLocal<Boolean> IS_LATER = ThreadLocal.withInitial(() -> false);
  private static final List<Currency> MONEY = Stream.of("EUR", "USD", "JPY", "CHF", "GBP", "SEK", "PLN", "INR")
      .map(Currency::getInstance).toList();

  /** @param isInEveryState false if an older release has left the data out of its state */
  record Case<T>(String name, Supplier<T> factory, Consumer<T> calls, Consumer<T> check, boolean isInEveryState) {
    @Override
    public String toString() {
      return name;
    }
  }

  static final class Box {
    Object any;
  }

  private HardFields() {
  }

  public static void main(String[] arguments) {
    all().filter(Case::isInEveryState).forEach(HardFields::print);
  }

  private static <T> void print(Case<T> each) {
    T instance = each.factory.get();
    DurableFields fields = new DurableFields(instance, DurableFieldsTest.DECLARED);
    each.calls.accept(instance);
    try {
      System.out.println(each.name + "\t" + ValueJson.toText(fields.changed()));
    } catch (UnfitField refused) {
      System.err.println(each.name + ": " + refused.getMessage());
    }
  }

  static Stream<Case<?>> all() {
    return Stream.of(tables(), hooksOfCollections(), records(), keys(), constants(), addresses(), patterns(),
        leftAlone())
        .flatMap(cases -> cases);
  }

  /** The check gets the copy, and an original that was made in its JVM. */
  @SuppressWarnings("unchecked")
  private static <V> Case<Box> value(String name, Supplier<V> make, BiConsumer<V, V> check) {
    return new Case<>(name, Box::new, box -> box.any = make.get(), box -> {
      IS_LATER.set(false);
      check.accept((V) box.any, make.get());
    }, true);
  }

  private static <V> Case<Box> equal(String name, Supplier<V> make) {
    return value(name, make, (copy, original) -> {
      assertThat(original.equals(copy) && copy.equals(original)).as("equal both ways").isTrue();
      assertThat(copy).hasSameHashCodeAs(original).hasSameClassAs(original).hasToString(original.toString());
    });
  }

  // ---------------------------------------------------------------- keys that hash by identity

  record Price(Currency currency, long cents) {
  }

  static final class Accepted {
    final Set<Currency> currencies = ImmutableSet.copyOf(MONEY);
  }

  private static Stream<Case<?>> tables() {
    Map<Currency, String> codes = new LinkedHashMap<>();
    MONEY.forEach(each -> codes.put(each, each.getCurrencyCode()));
    return Stream.of(
        equal("ImmutableSet", () -> ImmutableSet.copyOf(MONEY)),
        equal("ImmutableSet of enums", () -> ImmutableSet.copyOf(DayOfWeek.values())),
        equal("ImmutableSet of records", () -> MONEY.stream().map(each -> new Price(each, 1))
            .collect(ImmutableSet.toImmutableSet())),
        equal("ImmutableMap", () -> ImmutableMap.copyOf(codes)),
        equal("ImmutableMultiset", () -> ImmutableMultiset.copyOf(MONEY)),
        equal("ImmutableSetMultimap", () -> ImmutableSetMultimap.builder().putAll("a", MONEY).build()),
        equal("ImmutableSet in Set.of", () -> Set.of(ImmutableSet.copyOf(MONEY))),
        value("ImmutableSet as a key", () -> Map.of(ImmutableSet.copyOf(MONEY), 1, "b", 2, "c", 3),
            (copy, original) -> assertThat(copy.get(ImmutableSet.copyOf(MONEY))).isEqualTo(1)),
        value("ImmutableBiMap", () -> ImmutableBiMap.copyOf(codes).inverse().entrySet().stream()
            .collect(ImmutableBiMap.toImmutableBiMap(Map.Entry::getKey, Map.Entry::getValue)),
            (copy, original) -> assertThat(MONEY).allMatch(copy.inverse()::containsKey)),
        equal("HashBiMap", () -> HashBiMap.create(codes)),
        value("values of a HashBiMap", () -> HashBiMap.create(HashBiMap.create(codes).inverse()),
            (copy, original) -> assertThat(MONEY).allMatch(copy::containsValue)),
        value("LinkedHashMultimap", () -> {
          Multimap<Long, Currency> map = LinkedHashMultimap.create();
          MONEY.forEach(each -> map.put((long) MONEY.indexOf(each) % 2, each));
          return map;
        }, (copy, original) -> {
          assertThat(original.entries()).allMatch(entry -> copy.containsEntry(entry.getKey(), entry.getValue()));
          assertThat(List.copyOf(copy.values())).isEqualTo(MONEY);
        }),
        new Case<>("ImmutableSet of the factory", Accepted::new, accepted -> { },
            accepted -> assertThat(MONEY).allMatch(accepted.currencies::contains), true));
  }

  // ---------------------------------------------------------------- code that would refuse what was acknowledged

  static final class Expiring extends LinkedHashMap<String, Long> {
    @Override
    protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
      return IS_LATER.get();
    }
  }

  static final class Upcoming extends PriorityQueue<Long> {
    @Override
    public boolean offer(Long time) {
      return !IS_LATER.get() && super.offer(time);
    }
  }

  static final class Recent extends ArrayDeque<Long> {
    @Override
    public void addLast(Long time) {
      if (!IS_LATER.get()) {
        super.addLast(time);
      }
    }
  }

  private static Stream<Case<?>> hooksOfCollections() {
    Consumer<Expiring> puts = map -> Stream.of("b", "a", "c").forEach(key -> map.put(key, 1L));
    return Stream.of(
        new Case<>("a map that evicts by age", Expiring::new, puts,
            map -> assertThat(map.keySet()).containsExactly("b", "a", "c"), true),
        equal("a nested map that evicts by age", () -> {
          Expiring map = new Expiring();
          puts.accept(map);
          return map;
        }),
        new Case<>("a queue that refuses the past", Upcoming::new, queue -> queue.addAll(List.of(2L, 1L)),
            queue -> assertThat(queue).containsExactly(1L, 2L), true),
        new Case<>("a deque that refuses the past", Recent::new, queue -> queue.add(1L),
            queue -> assertThat(queue).containsExactly(1L), true));
  }

  record Booking(String guest, long day, String note) {
    Booking {
      if (IS_LATER.get()) {
        throw new IllegalArgumentException("must be in the future");
      }
    }
  }

  record Prefixed(String text) {
    Prefixed {
      text = "+" + text;
    }
  }

  record Signed(List<String> names) {
    Signed {
      names = Stream.concat(names.stream(), Stream.of("notary")).toList();
    }
  }

  record Version(int number, Optional<Version> before) {
  }

  record Node(String name, List<Node> neighbours) {
  }

  private static Version versions(int count) {
    Version latest = new Version(0, Optional.empty());
    while (latest.number < count) {
      latest = new Version(latest.number + 1, Optional.of(latest));
    }
    return latest;
  }

  private static Stream<Case<?>> records() {
    return Stream.of(
        equal("a record that checks the time", () -> new Booking("ann", 3, "late")),
        equal("such a record with a null", () -> new Booking("ann", 3, null)),
        equal("a record that changes a text", () -> new Prefixed("a")),
        equal("a record that changes a list", () -> new Signed(List.of("ann"))),
        equal("60 records in a chain", () -> versions(60)),
        equal("a chain of records as a key", () -> Set.of(versions(100))),
        value("5,000 records in a chain", () -> versions(5_000), (copy, original) -> assertThat(Stream.iterate(copy,
            each -> each != null, each -> each.before.orElse(null)).mapToLong(Version::number).sum())
            .isEqualTo(5_000L * 5_001 / 2)),
        value("a ring of records", () -> {
          Node node = new Node("a", new ArrayList<>());
          node.neighbours.add(new Node("b", List.of(node)));
          return node;
        }, (copy, original) -> assertThat(copy.neighbours.get(0).neighbours.get(0) == copy).isTrue()));
  }

  static final class Player {
    Set<Player> friends = Set.of();
    String name;
    int score;

    static Player of(String name, int score) {
      Player player = new Player();
      player.name = name;
      player.score = score;
      return player;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Player that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }
  }

  static final class League {
    final Set<Player> players = new HashSet<>();
    final Map<Player, Long> games = new HashMap<>();
    final TreeSet<Player> table = new TreeSet<>(Comparator.comparingInt(player -> player.score));
    final TreeMap<Player, Long> prizes = new TreeMap<>(Comparator.comparingInt(player -> player.score));
  }

  private static Stream<Case<?>> keys() {
    return Stream.of(
        value("a ring through Set.of", () -> {
          Player ann = Player.of("ann", 1);
          Player bob = Player.of("bob", 2);
          ann.friends = Set.of(bob);
          bob.friends = Set.of(ann, Player.of("eve", 3), Player.of("joe", 4));
          return ann;
        }, (ann, original) -> assertThat(ann.friends.iterator().next().friends.contains(original)).isTrue()),
        value("such keys in the tables of a library", () -> {
          List<Player> both = List.of(Player.of("ann", 1), Player.of("bob", 2));
          Map<Player, Integer> scores = Map.of(both.get(0), 1, both.get(1), 2);
          List<Collection<?>> tables = List.of(ImmutableSet.copyOf(both), ImmutableMap.copyOf(scores).values(),
              HashBiMap.create(scores).values());
          both.forEach(player -> player.name = "eve");
          return tables;
        }, (copy, original) -> assertThat(copy).allMatch(table -> table.size() == 2)),
        new Case<>("keys that have become equal", League::new, league -> {
          List<Player> both = List.of(Player.of("ann", 1), Player.of("bob", 2));
          for (Player player : both) {
            league.players.add(player);
            league.games.put(player, (long) player.score);
            league.table.add(player);
            league.prizes.put(player, (long) player.score);
          }
          both.get(1).name = "ann";
          both.get(1).score = 1;
        }, league -> {
          assertThat(List.of(List.copyOf(league.players), List.copyOf(league.table))).allMatch(all -> all.size() == 2);
          assertThat(league.games.values()).containsExactlyInAnyOrder(1L, 2L);
          assertThat(league.prizes.values()).containsExactly(1L, 2L);
        }, true));
  }

  // ---------------------------------------------------------------- what has an identity, or comes from the factory

  static final class Plan {
    static final Plan BASIC = new Plan();
    final Set<String> features = Set.of("a", "b", "c", "d", "e", "f", "g");
    final Map<Currency, Long> prices = new HashMap<>();
    final Set<Currency> currencies = ImmutableSet.copyOf(MONEY);

    Plan() {
      MONEY.forEach(each -> prices.put(each, 1L));
    }
  }

  private static Stream<Case<?>> constants() {
    return Stream.of(
        new Case<>("a constant from the factory", () -> new Taxi(Drivers.NOBODY), taxi -> { },
            taxi -> assertThat(taxi.isFree()).isTrue(), true),
        value("a constant with hash tables", () -> Plan.BASIC, (copy, original) -> assertThat(copy).isSameAs(original)),
        new Case<>("a constant from a call", () -> new Taxi(null), Taxi::release,
            taxi -> assertThat(taxi.isFree()).isTrue(), false),
        new Case<>("constants behind methods", () -> new Taxi(null), Taxi::park,
            taxi -> assertThat(taxi.isParked()).isTrue(), false));
  }

  static final class Peers {
    final Map<String, SocketAddress> byName = new HashMap<>();
    final List<SocketAddress> seeds = new ArrayList<>(List.of(ofThisNode(), SocketAddress.inetSocketAddress(2, "b")));
    SocketAddress leader = ofThisNode();
    SocketAddress next = ofThisNode();
    HostAndPort authority;

    static SocketAddress ofThisNode() {
      return SocketAddress.inetSocketAddress(IS_LATER.get() ? 2 : 1, "node");
    }
  }

  static final class Peer {
    SocketAddress address;
  }

  private static Stream<Case<?>> addresses() {
    List<SocketAddress> all = List.of(SocketAddress.inetSocketAddress(80, "example"),
        SocketAddress.inetSocketAddress(80, "10.0.0.1"), SocketAddress.domainSocketAddress("/run/a"),
        SocketAddress.sharedRandomPort(3, "example"),
        SocketAddress.inetSocketAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 80)));
    return Stream.of(
        new Case<>("addresses of calls", Peers::new, peers -> {
          all.forEach(address -> peers.byName.put("peer " + all.indexOf(address), address));
          peers.seeds.remove(1);
          peers.leader = all.get(0);
          peers.next = null;
          peers.authority = HostAndPort.create("example", 443);
        }, peers -> {
          assertThat(new TreeMap<>(peers.byName).values()).map(HardFields::partsOf)
              .isEqualTo(all.stream().map(HardFields::partsOf).toList());
          assertThat(peers.seeds).containsExactly(SocketAddress.inetSocketAddress(1, "node"));
          assertThat(peers.leader).isEqualTo(all.get(0));
          assertThat(peers.next).isNull();
          assertThat(peers.authority).hasToString("example:443");
        }, false),
        new Case<>("addresses of the factory", Peers::new, peers -> { }, peers -> assertThat(
            List.of(peers.leader, peers.seeds.get(0))).containsOnly(Peers.ofThisNode()), true),
        equal("an address in any field", () -> Map.of(all.get(0), List.of(all.get(1)))),
        value("an address in a nested object", () -> {
          Peer peer = new Peer();
          peer.address = all.get(0);
          return peer;
        }, (copy, original) -> assertThat(copy.address).isEqualTo(original.address)));
  }

  // ---------------------------------------------------------------- what a restore must not improve

  /** Counts what is added, and finds only what has not expired. */
  static final class Tokens extends AbstractSet<String> {
    final String[] all = new String[4];
    int size;
    int added;

    @Override
    public boolean add(String token) {
      all[size++] = token;
      added++;
      return true;
    }

    @Override
    public void clear() {
      size = 0;
    }

    @Override
    public boolean contains(Object token) {
      return !IS_LATER.get() && super.contains(token);
    }

    @Override
    public Iterator<String> iterator() {
      return Arrays.asList(all).subList(0, size).iterator();
    }

    @Override
    public int size() {
      return size;
    }
  }

  record Unit(String name) {
    static final Map<Unit, Unit> CANONICAL = new ConcurrentHashMap<>();
    static final Unit[] NONE = {};
  }

  record Amount(Unit unit, long count) {
    Amount {
      unit = Unit.CANONICAL.computeIfAbsent(unit, first -> first);
    }
  }

  static final class Stop {
    final Unit unit;
    final transient String label;
    Stop next;

    Stop(Unit unit) {
      this.unit = unit;
      label = unit.name;
    }
  }

  record Seeds(List<SocketAddress> all, SocketAddress first) {
  }

  static final class Settings {
    final Seeds seeds = new Seeds(new ArrayList<>(List.of(Peers.ofThisNode())), Peers.ofThisNode());
    final Map<String, List<SocketAddress>> zones = new HashMap<>(Map.of("a", List.of(Peers.ofThisNode())));
    final Map<String, SocketAddress> weak = new WeakHashMap<>();
  }

  static final class Pair extends AbstractMap.SimpleImmutableEntry<String, Object> {
    Pair(String key, Object value) {
      super(key, value);
    }
  }

  private static Stream<Case<?>> leftAlone() {
    return Stream.of(
        new Case<>("a set of the user", Tokens::new, tokens -> tokens.add("a"),
            tokens -> assertThat(tokens.added).isEqualTo(1), true),
        value("a record that interns", () -> new Amount(new Unit("kg"), 1),
            (copy, original) -> assertThat(copy.unit).isSameAs(original.unit)),
        value("records as arguments deep in a chain", () -> {
          Stop first = new Stop(new Unit("km"));
          Stream.iterate(first, last -> last.next = new Stop(new Unit("km"))).limit(100).toList();
          return first;
        }, (copy, original) -> assertThat(Stream.iterate(copy, each -> each != null, each -> each.next))
            .hasSize(100).allMatch(each -> "km".equals(each.label))),
        equal("a view of a constant array", () -> List.of(new Unit("a"), Arrays.asList(Unit.NONE))),
        new Case<>("addresses inside what the factory has made", Settings::new,
            settings -> settings.weak.put("a", Peers.ofThisNode()), settings -> assertThat(List.of(
                settings.seeds.first, settings.seeds.all.get(0), settings.zones.get("a").get(0)))
                .containsOnly(Peers.ofThisNode()), true),
        equal("an entry as newer versions of Guava have them", () -> new Pair("a", List.of(1))));
  }

  private static String partsOf(SocketAddress address) {
    return address + " " + address.host() + " " + address.hostName() + " " + address.hostAddress();
  }

  private static Stream<Case<?>> patterns() {
    BiConsumer<Pattern, Pattern> matchAlike = (copy, original) -> assertThat(List.of("ID-a", "ID-A", "id-a", "id-A"))
        .allMatch(text -> copy.matcher(text).matches() == original.matcher(text).matches());
    Case<Box> switchedOff = value("a flag that the text clears",
        () -> Pattern.compile("ID-(?-i)[a-z]+", Pattern.CASE_INSENSITIVE), matchAlike);
    Case<Box> twice = value("a flag that is set twice",
        () -> Pattern.compile("ID-(?i)[a-z]+", Pattern.CASE_INSENSITIVE), matchAlike);
    return Stream.concat(Stream.of(
        value("a flag that the text sets", () -> Pattern.compile("ID-(?i)[a-z]+"), matchAlike),
        value("a flag of the whole pattern", () -> Pattern.compile("ID-(?:[a-z])", Pattern.CASE_INSENSITIVE),
            matchAlike)),
        Stream.of(switchedOff, twice).map(each -> new Case<>(each.name, each.factory, each.calls, each.check, false)));
  }
}
