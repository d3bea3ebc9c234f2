package io.holdfast.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.cluster.Placement.Group;
import io.holdfast.host.cluster.Placement.Kind;
import io.holdfast.host.cluster.Placement.Move;
import io.holdfast.host.cluster.Placement.Seat;
import io.holdfast.host.cluster.Placement.Site;
import io.holdfast.host.cluster.Placement.State;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The moves of a placement, carried out until there is none. */
@Tag("lane:objects") @Tag("host/cluster")
class PlacementTest {
  private static final int COPIES = 3;

  private final Random random = new Random(Seeds.of(1));
  private final Map<String, Site> sites = new TreeMap<>();
  private final List<Group> groups = new ArrayList<>();

  private List<String> join(int hosts) {
    List<String> ids = IntStream.range(sites.size(), sites.size() + hosts).mapToObj(number -> "host" + number).toList();
    ids.forEach(id -> sites.put(id, new Site(id, State.READY, false, false, false)));
    return ids;
  }

  private void begin(int partitions, int hosts) {
    List<String> ids = join(hosts);
    for (List<String> founders : Placement.founders(partitions, COPIES, ids, ids.subList(0, Math.min(hosts, COPIES)))) {
      groups.add(group(groups.size(), founders.get(random.nextInt(founders.size())), founders));
    }
  }

  private Group group(int partition, String leader, List<String> hosts) {
    return new Group(partition, leader, hosts.stream().map(host -> new Seat(host, isThere(host), false, 0)).toList(), 0,
        0);
  }

  private boolean isThere(String host) {
    return sites.get(host).state() == State.READY;
  }

  private void lose(String host, State state) {
    sites.put(host, new Site(host, state, false, false, false));
    groups.replaceAll(group -> group(group.partition(), isThere(group.leader()) ? group.leader()
        : group.voters().stream().filter(this::isThere).findFirst().orElseThrow(), group.voters()));
  }

  /** Returns how many copies were made. */
  private int settle() {
    int made = 0;
    for (int moves = 0; moves < 10 * groups.size() + 100; moves++) {
      Move move = new Placement(COPIES, List.copyOf(sites.values()), groups).next().orElse(null);
      if (move == null) {
        return made;
      }
      List<String> hosts = new ArrayList<>(move.group().voters());
      assertThat(hosts.contains(move.who())).isEqualTo(move.kind() != Kind.ADD);
      if (move.kind() == Kind.ADD) {
        hosts.add(move.who());
        made++;
      } else if (move.kind() == Kind.REMOVE) {
        hosts.remove(move.who());
      }
      String leader = move.kind() == Kind.LEAD ? move.who() : move.group().leader();
      Group next = group(move.group().partition(), leader, hosts);
      assertThat(next.spare()).as("a quorum after %s", move).isNotNegative();
      assertThat(hosts).contains(next.leader());
      groups.set(next.partition(), next);
    }
    throw new AssertionError("the moves never end");
  }

  private void assertEven(int leadsApart) {
    List<String> takers = sites.values().stream().filter(Site::takesWork).map(Site::host).toList();
    List<String> copies = groups.stream().flatMap(group -> group.voters().stream()).toList();
    assertThat(takers).containsAll(Set.copyOf(copies));
    assertThat(groups).allMatch(group -> group.seats().size() == Math.min(COPIES, takers.size()));
    assertThat(spread(copies, takers)).as("copies").isLessThanOrEqualTo(1);
    assertThat(spread(groups.stream().map(Group::leader).toList(), takers)).as("leads").isLessThanOrEqualTo(leadsApart);
  }

  private static int spread(List<String> all, List<String> hosts) {
    IntSummaryStatistics each = hosts.stream().mapToInt(host -> Collections.frequency(all, host)).summaryStatistics();
    return each.getMax() - each.getMin();
  }

  @ReleaseTest
  @Test
  void aThousandPartitionsOnAHundredHosts() {
    begin(1_000, 90);
    assertThat(settle()).isZero();
    assertEven(1);
    join(10);
    assertThat(settle()).as("only the share of the new hosts moves").isEqualTo(300);
    assertEven(1);
    lose("host50", State.LOST);
    assertThat(settle()).isBetween(30, 35);
    assertEven(1);
  }

  @Test
  void anyClusterEndsEvenAfterItHasGrownAndShrunk() {
    for (int round = 0; round < 100; round++) {
      sites.clear();
      groups.clear();
      begin(2 + random.nextInt(30), 1 + random.nextInt(6));
      join(1 + random.nextInt(5));
      settle();
      assertEven(2);
      String leaving = "host" + random.nextInt(sites.size());
      sites.put(leaving, new Site(leaving, State.READY, true, false, false));
      settle();
      assertEven(2);
    }
  }

  @Test
  void anEmptyHostTakesThePlaceOfOneThatIsAwayAndARestartMovesNothing() {
    for (int round = 0; round < 100; round++) {
      sites.clear();
      groups.clear();
      int hosts = 3 + random.nextInt(6);
      begin(2 + random.nextInt(30), hosts);
      settle();
      String away = "host" + random.nextInt(hosts);
      long had = groups.stream().filter(group -> group.isAt(away)).count();
      lose(away, State.AWAY);
      assertThat(settle()).isZero();
      String empty = join(1).get(0);
      sites.put(empty, new Site(empty, State.READY, false, false, true));
      assertThat(new Placement(COPIES, List.copyOf(sites.values()), groups).comingTo(empty)).hasSize((int) had);
      assertThat(settle()).isEqualTo(had);
      assertThat(groups).noneMatch(group -> group.isAt(away));
    }
  }

  @Test
  void theOnlyHostWithAllClassesKeepsItsCopiesAndLeads() {
    begin(12, 3);
    join(1);
    sites.replaceAll((host, site) -> new Site(host, State.READY, false, !host.equals("host0"), false));
    groups.replaceAll(group -> group(group.partition(), "host0", group.voters()));
    assertThat(settle()).isEqualTo(8);
    assertThat(groups).allMatch(group -> group.leader().equals("host0"));
  }

  @Test
  void aHostThatIsAwayKeepsItsCopiesUntilItIsLostAndAnotherCanTakeThem() {
    begin(12, 3);
    lose("host1", State.AWAY);
    assertThat(settle()).isZero();
    lose("host1", State.LOST);
    assertThat(settle()).isZero();
    assertThat(groups).allMatch(group -> group.isAt("host1"));
    join(1);
    assertThat(settle()).isEqualTo(12);
    assertEven(1);
  }
}
