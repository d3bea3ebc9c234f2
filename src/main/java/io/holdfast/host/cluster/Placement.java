package io.holdfast.host.cluster;

import io.holdfast.journal.write.VoterIds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Where the copies of all partitions are, and the one move that improves it most. It has no memory: a move that is half
 * done shows in the copies, so the next leader of partition 0 goes on with it.
 *
 * <p>A stored placement could disagree with Ratis. Ratis's priorities are not used, because they would replace a leader
 * without ending its lease.
 *
 * @param copies how many hosts should keep each partition
 * @param sites all hosts with a data directory that are there, or have a vote
 */
record Placement(int copies, List<Site> sites, List<Group> groups) {
  /** A copy that lacks more entries is not made the leader. */
  private static final long FAR_BEHIND = 1_000;

  enum State {
    /** It may be given work. */
    READY,
    /** It is starting or stopping, or its disk or memory is full. */
    BUSY,
    AWAY,
    /** It has been away for so long that others get its copies. */
    LOST
  }

  /**
   * A host.
   *
   * @param isRetired whether it was removed, and has to give its copies up
   * @param isOutdone whether another one has all its classes of actors, and more
   * @param standsIn see {@link Peer#standsIn}
   */
  record Site(String host, State state, boolean isRetired, boolean isOutdone, boolean standsIn) {
    boolean takesWork() {
      return state == State.READY && !isRetired;
    }

    boolean takesLeads() {
      return takesWork() && !isOutdone;
    }

    boolean leaves() {
      return state == State.LOST || isRetired;
    }
  }

  /**
   * A vote in a partition.
   *
   * @param works whether its host is there, and keeps the copy
   * @param isVoid whether its host is there, and has no such copy
   * @param behind negative if that is not known
   */
  record Seat(String voter, boolean works, boolean isVoid, long behind) {
    String host() {
      return VoterIds.hostOf(voter);
    }

    boolean mayLead() {
      return works && behind >= 0 && behind < FAR_BEHIND;
    }
  }

  /** A partition. @param leader its host; null if it has none */
  record Group(int partition, String leader, List<Seat> seats, long objects, long bytes) {
    boolean isAt(String host) {
      return seats.stream().anyMatch(seat -> seat.host().equals(host));
    }

    List<String> voters() {
      return seats.stream().map(Seat::voter).sorted().toList();
    }

    long working() {
      return seats.stream().filter(Seat::works).count();
    }

    /** How many more copies can be lost; negative without a quorum. */
    int spare() {
      return (int) working() - quorum(seats.size());
    }
  }

  enum Kind { ADD, REMOVE, LEAD }

  /** @param who a host to add; otherwise a voter */
  record Move(Kind kind, Group group, String who) {
  }

  static int quorum(int voters) {
    return voters / 2 + 1;
  }

  /**
   * The hosts that begin each partition. Hosts that share one partition share many, so that few pairs of lost hosts
   * take a quorum with them.
   *
   * @param first the hosts of partition 0
   */
  static List<List<String>> founders(int count, int copies, List<String> hosts, List<String> first) {
    Map<String, Integer> load = new HashMap<>();
    List<List<String>> founders = new ArrayList<>();
    for (int partition = 0; partition < count; partition++) {
      List<String> own = partition == 0 ? first
          : hosts.stream().sorted(Comparator.comparing(host -> load.getOrDefault(host, 0))).limit(copies).toList();
      own.forEach(host -> load.merge(host, 1, Integer::sum));
      founders.add(own);
    }
    return founders;
  }

  /** The same, but no move is planned to that host or in that partition. Either may be none that exists. */
  Placement without(String host, int partition) {
    return new Placement(copies, sites.stream().map(site -> site.host.equals(host) && site.state == State.READY
        ? new Site(host, State.BUSY, site.isRetired, site.isOutdone, site.standsIn) : site).toList(),
        groups.stream().map(group -> group.partition == partition
            ? new Group(partition, null, group.seats, group.objects, group.bytes) : group).toList());
  }

  /** Safety comes first, then even copies, then even leaders. Empty if all is well, or nothing can be done now. */
  Optional<Move> next() {
    return new Planner().next();
  }

  /** The partitions that lack a copy and are about to get it at this host, or still count the one it replaces. */
  List<Integer> comingTo(String host) {
    Planner planner = new Planner();
    return groups.stream().filter(group -> planner.takers.contains(host) && group.spare() >= 0
        && (planner.lacksCopyAt(group, host) || group.isAt(host) && group.seats.size() > planner.wanted
            && group.working() < group.seats.size())).map(Group::partition).toList();
  }

  /** Has the sums that all rules need. */
  private final class Planner {
    private final Map<String, Site> byHost = sites.stream().collect(Collectors.toMap(Site::host, site -> site));
    private final List<Group> led = groups.stream().filter(group -> group.leader != null).toList();
    private final Map<String, Long> kept = groups.stream().flatMap(group -> group.seats.stream())
        .collect(Collectors.groupingBy(Seat::host, Collectors.counting()));
    private final Map<String, List<Group>> leads = led.stream().collect(Collectors.groupingBy(Group::leader));
    private final Comparator<String> byCopies = Comparator.comparing(host -> kept.getOrDefault(host, 0L));
    private final List<String> takers = sites.stream().filter(Site::takesWork).map(Site::host).sorted(byCopies)
        .toList();
    private final long wanted = Math.min(copies, sites.stream().filter(site -> !site.isRetired).count());
    /** As {@code kept}, without the partitions that are amid a move. */
    private final Map<String, Long> needed = groups.stream().filter(group -> group.seats.size() <= wanted)
        .flatMap(group -> group.seats.stream()).collect(Collectors.groupingBy(Seat::host, Collectors.counting()));
    /** The most copies that one of the hosts has, or would have without those that are away. */
    private final double share = Math.max(
        takers.stream().mapToLong(host -> kept.getOrDefault(host, 0L)).max().orElse(0),
        Math.ceil(groups.size() * (double) wanted
            / sites.stream().filter(site -> !site.leaves() && site.state != State.AWAY).count()));

    Optional<Move> next() {
      return first(this::removal).or(() -> first(this::replacement)).or(this::evenCopies).or(this::evenLeaders);
    }

    /** The partitions that are nearest to the loss of their quorum come first. */
    private Optional<Move> first(Function<Group, Optional<Move>> rule) {
      return led.stream().flatMap(group -> rule.apply(group).stream())
          .min(Comparator.comparingInt(move -> move.group.spare()));
    }

    private int leadsOf(String host) {
      return leads.getOrDefault(host, List.of()).size();
    }

    private Optional<Move> removal(Group group) {
      Optional<Seat> needless = group.seats.stream().filter(Seat::isVoid).findFirst();
      if (needless.isEmpty() && group.seats.size() > Math.max(1, wanted)) {
        needless = group.seats.stream().max(Comparator.comparing((Seat seat) -> byHost.get(seat.host()).leaves())
            .thenComparing(seat -> !seat.works).thenComparing(seat -> !isOnlyFit(group, seat))
            .thenComparing(seat -> group.partition > 0 || !seat.host().equals(group.leader))
            .thenComparing(Seat::host, byCopies).thenComparing(seat -> !seat.host().equals(group.leader)));
      }
      return needless.filter(seat -> group.working() - (seat.works ? 1 : 0) >= quorum(group.seats.size() - 1))
          .flatMap(seat -> !seat.host().equals(group.leader) ? Optional.of(new Move(Kind.REMOVE, group, seat.voter))
              : group.seats.stream().filter(other -> other != seat && other.mayLead()
                  && byHost.get(other.host()).state == State.READY)
                  .min(Comparator.comparing((Seat other) -> byHost.get(other.host()).leaves())
                      .thenComparing(other -> byHost.get(other.host()).isOutdone)
                      .thenComparing(other -> leadsOf(other.host())))
                  .map(next -> new Move(Kind.LEAD, group, next.voter)));
    }

    private Optional<Move> replacement(Group group) {
      long staying = group.seats.stream().filter(seat -> !byHost.get(seat.host()).leaves()).count();
      return takers.stream().filter(host -> lacksCopyAt(group, host)
          || staying < wanted && group.seats.size() <= wanted && !group.isAt(host)).findFirst()
          .map(host -> new Move(Kind.ADD, group, host));
    }

    /**
     * A host that starts takes the place of one that is away if the two have one share between them. Mostly it is the
     * same machine, with a new disk. It would get as many copies anyway, so there is no reason to wait.
     */
    private boolean lacksCopyAt(Group group, String host) {
      return !group.isAt(host) && (group.seats.size() < wanted || group.seats.size() == wanted
          && byHost.get(host).standsIn && group.seats.stream().anyMatch(seat ->
              byHost.get(seat.host()).state == State.AWAY
              && needed.get(seat.host()) + kept.getOrDefault(host, 0L) <= share));
    }

    /** Adds a copy at the emptiest host; {@link #removal} then takes it from the fullest. Partition 0 stays. */
    private Optional<Move> evenCopies() {
      if (takers.isEmpty() || groups.stream().anyMatch(group -> group.seats.size() > wanted
          || group.spare() >= 0 && lacksCopyAt(group, takers.get(0)))) { // that comes first, when it has a leader
        return Optional.empty();
      }
      String emptiest = takers.get(0);
      return led.stream().filter(group -> group.partition > 0 && group.working() == group.seats.size()
          && !group.isAt(emptiest) && kept.get(fullest(group)) > kept.getOrDefault(emptiest, 0L) + 1)
          .max(Comparator.comparing(this::fullest, byCopies)
              .thenComparing(group -> !fullest(group).equals(group.leader)))
          .map(group -> new Move(Kind.ADD, group, emptiest));
    }

    private String fullest(Group group) {
      return group.seats.stream().max(Comparator.comparing((Seat seat) -> !isOnlyFit(group, seat))
          .thenComparing(Seat::host, byCopies)).orElseThrow().host();
    }

    /** The others would hand the lead back to it, so it could not give its copy up. */
    private boolean isOnlyFit(Group group, Seat seat) {
      return group.seats.stream().allMatch(other -> byHost.get(other.host()).isOutdone == (other != seat));
    }

    private Optional<Move> evenLeaders() {
      int least = sites.stream().filter(Site::takesLeads).mapToInt(site -> leadsOf(site.host)).min()
          .orElse(Integer.MAX_VALUE - 1);
      return sites.stream().map(Site::host).filter(host -> leadsOf(host) > least + 1)
          .sorted(Comparator.comparing(this::leadsOf).reversed()).flatMap(host -> relief(host).stream()).findFirst();
    }

    /**
     * A host can hand over only to those that have a copy. So this finds the shortest chain of such hand-overs that
     * ends at a host with two leads less, and makes its last one. The lead of partition 0 stays where people put it.
     */
    private Optional<Move> relief(String busiest) {
      Set<String> seen = new HashSet<>(Set.of(busiest));
      Deque<String> from = new ArrayDeque<>(seen);
      while (!from.isEmpty()) {
        for (Group group : leads.getOrDefault(from.poll(), List.of())) {
          for (Seat seat : group.partition == 0 ? List.<Seat>of() : group.seats) {
            if (seat.mayLead() && byHost.get(seat.host()).takesLeads() && seen.add(seat.host())) {
              if (leadsOf(seat.host()) < leadsOf(busiest) - 1) {
                return Optional.of(new Move(Kind.LEAD, group, seat.voter));
              }
              from.add(seat.host());
            }
          }
        }
      }
      return Optional.empty();
    }
  }
}
