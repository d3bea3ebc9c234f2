package io.holdfast.host.cluster;

import io.holdfast.host.cluster.Placement.Group;
import io.holdfast.host.cluster.Placement.Seat;
import io.holdfast.host.cluster.Placement.Site;
import io.holdfast.host.cluster.Placement.State;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.journal.write.VoterIds;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a {@link Placement} of what the hosts have said about their copies. Thread-safe. */
record Census(Peers peers, Layouts layouts) {
  /** @param isLost whether a host that is away has been so for too long */
  Placement take(Predicate<String> isLost) {
    PartitionLayout layout = layouts.current();
    Map<String, Peer> present = new TreeMap<>();
    Stream.concat(peers.all().values().stream(), Stream.of(peers.self())).filter(Peer::canVote)
        .forEach(said -> present.put(said.voter(), said));
    Map<Integer, List<Share.Copy>> copies = present.values().stream().flatMap(said -> said.share().copies().stream())
        .collect(Collectors.groupingBy(Share.Copy::partition));
    List<Group> groups = IntStream.range(0, layout.count())
        .mapToObj(partition -> group(partition, copies.getOrDefault(partition, List.of()), present)).toList();
    Set<String> outdone = ClassCheck.outdone(List.copyOf(present.values()));
    List<Site> sites = Stream.concat(present.keySet().stream(),
        groups.stream().flatMap(group -> group.seats().stream()).map(Seat::host)).distinct().sorted()
        .map(host -> new Site(host, state(present.get(host), isLost.test(host)), layout.retired().contains(host),
            outdone.contains(host), present.containsKey(host) && present.get(host).standsIn())).toList();
    return new Placement(layout.copies(), sites, groups);
  }

  private static State state(Peer said, boolean isLost) {
    return said == null ? isLost ? State.LOST : State.AWAY
        : said.share().takesWork() && !said.share().isFull() && said.problem().isEmpty() ? State.READY : State.BUSY;
  }

  /** Its leader knows the voters best. Without one, the copy does that has most of the log. */
  private static Group group(int partition, List<Share.Copy> copies, Map<String, Peer> present) {
    Share.Copy best = copies.stream()
        .max(Comparator.comparingLong(Share.Copy::term).thenComparingLong(Census::ownIndex)).orElse(null);
    if (best == null) {
      return new Group(partition, null, List.of(), 0, 0);
    }
    List<Seat> seats = best.voters().stream().sorted(Comparator.comparing(Voter::id)).map(voter -> {
      Peer host = present.get(VoterIds.hostOf(voter.id()));
      Optional<Share.Copy> copy = copies.stream().filter(its -> its.voter().equals(voter.id()) && its.hasLog())
          .findAny();
      return new Seat(voter.id(), copy.filter(Share.Copy::works).isPresent(),
          copy.isEmpty() && host != null && host.share().hasOpened(),
          voter.index() < 0 ? -1 : Math.max(0, ownIndex(best) - voter.index()));
    }).toList();
    return new Group(partition, best.term() > 0 && !seats.isEmpty() ? VoterIds.hostOf(best.voter()) : null, seats,
        best.objects(), best.bytes());
  }

  private static long ownIndex(Share.Copy copy) {
    return copy.voters().stream().filter(voter -> voter.id().equals(copy.voter())).mapToLong(Voter::index).findAny()
        .orElse(-1);
  }
}
