package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.HostLoss;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOperations.Partitioning;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.overview.Ranges;
import io.holdfast.system.ClassPathFault;
import io.holdfast.system.FileFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The status of a cluster with partitions: what is stopped now, and which loss of hosts would stop more. */
final class Survival {
  /** Without a quorum, the voters cannot be changed, so nothing that is done to the running cluster helps. */
  static final String RESCUE = "If they cannot come back, follow 'The quorum is lost for good' in docs/running.md.";
  /** Of losses and of tags: the status must fit a frame. */
  static final int MOST_LISTED = 1_000;
  /** Larger sets of hosts are too many to go through. */
  private static final int MOST_LOST_AT_ONCE = 3;
  private static final int MOST_NAMED = 3;

  private final PartitionLayout layout;
  private final List<ClusterHost> hosts;
  private final List<PartitionStatus> partitions;
  private final Map<String, String> problems;
  private final List<PartitionStatus> running;

  /** @param problems why hosts cannot keep a copy, by their ids */
  Survival(PartitionLayout layout, List<ClusterHost> hosts, List<PartitionStatus> partitions,
      Map<String, String> problems) {
    this.layout = layout;
    this.hosts = hosts;
    this.partitions = partitions;
    this.problems = problems;
    running = partitions.stream().filter(PartitionStatus::runs).toList();
  }

  /** Says what to do on a host that cannot keep a copy for this reason. */
  static String help(String problem) {
    return ClassPathFault.isDescribedBy(problem) ? ClassPathFault.ADVICE
        : problem.contains(FileFailure.HEAP_PROBLEM) ? FileFailure.HEAP_ADVICE
        : "free some space or check the disk, and the host completes its copy by itself";
  }

  ClusterStatus status() {
    boolean available = running.size() == partitions.size();
    int spare = running.stream().mapToInt(PartitionStatus::spare).min().orElse(0);
    List<HostLoss> losses = losses(spare);
    List<String> keptTypes = layout.actorTypes().entrySet().stream().filter(type -> !type.getValue())
        .map(Map.Entry::getKey).toList();
    String summary = Stream.of(stopped(), available ? survives(spare, losses) : "", away(), ill(), emptied(),
        keptTypes.isEmpty() ? "" : "The actors of " + (keptTypes.size() == 1 ? "the type " : "the types ")
            + some(keptTypes) + " stay in partition 0.")
        .filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
    return new ClusterStatus(hosts, available, available ? spare : 0, summary, Optional.of(new Partitioning(partitions,
        losses.stream().limit(MOST_LISTED).toList(), losses.size(),
        hosts.stream().map(ClusterHost::id).filter(layout.retired()::contains).toList(), keptTypes,
        layout.keptTags().stream().limit(MOST_LISTED).toList(), layout.keptTags().size())));
  }

  // ---------------------------------------------------------------- now

  /** Says which partitions run no calls, and what to do; empty if all do. */
  String stopped() {
    List<Integer> withoutQuorum = stoppedOnes(this::lacksQuorum);
    return Stream.of(
        sentence(withoutQuorum, "has", "have", " no quorum, so calls of " + (withoutQuorum.size() == 1 ? "its"
            : "their") + " objects wait or fail" + (withoutQuorum.contains(0) ? ", and no session can begin" : "")
            + ": start the missing hosts, or check the network. " + RESCUE),
        sentence(stoppedOnes(one -> !begins(one) && one.spare() >= 0), "has", "have",
            " no leader now; try again in a moment."),
        sentence(stoppedOnes(this::begins), "has", "have",
            " not begun yet; that takes a moment if all hosts are there."),
        Optional.of("Python actors and their tasks wait in all partitions, because workers attach to partition 0.")
            .filter(text -> !running.isEmpty() && running.get(0).partition() > 0))
        .flatMap(Optional::stream).collect(Collectors.joining(" "));
  }

  private boolean begins(PartitionStatus one) {
    return !layout.founders().isEmpty() && one.partition() > 0;
  }

  private boolean lacksQuorum(PartitionStatus one) {
    return !begins(one) && one.spare() < 0;
  }

  /** @throws Unavailable if the host has a vote that its partition cannot take away now */
  void requireQuorumsOf(String host) {
    if (!stoppedOnes(one -> lacksQuorum(one) && one.copies().stream().map(PartitionCopy::host).anyMatch(host::equals))
        .isEmpty()) {
      throw new Unavailable("host " + shown(host) + " was not removed, because that needs a quorum in each of its "
          + "partitions. " + stopped());
    }
  }

  private List<Integer> stoppedOnes(Predicate<PartitionStatus> like) {
    return partitions.stream().filter(one -> !one.runs()).filter(like).map(PartitionStatus::partition).toList();
  }

  private static Optional<String> sentence(List<Integer> numbers, String ofOne, String ofMany, String rest) {
    return numbers.isEmpty() ? Optional.empty() : Optional.of((numbers.size() == 1 ? "Partition " : "Partitions ")
        + Ranges.text(numbers) + " " + (numbers.size() == 1 ? ofOne : ofMany) + rest);
  }

  private String away() {
    List<String> away = hosts.stream().filter(host -> !host.present() && !layout.retired().contains(host.id()))
        .map(host -> shown(host.id())).toList();
    String them = away.size() == 1 ? "it" : "them";
    return away.isEmpty() ? "" : (away.size() == 1 ? "Host " + away.get(0) + " is" : "Hosts " + some(away) + " are")
        + " away" + (stoppedOnes(this::lacksQuorum).isEmpty() ? ": start " + them + ", or remove " + them : "") + ".";
  }

  private String ill() {
    return hosts.stream().filter(host -> problems.containsKey(host.id())).findFirst()
        .map(host -> "Host " + shown(host.id()) + " cannot keep all its copies now, because " + problems.get(host.id())
            + ". There, " + help(problems.get(host.id())) + ".").orElse("");
  }

  private String emptied() {
    return hosts.stream().filter(host -> host.voter() && layout.retired().contains(host.id())).limit(MOST_NAMED)
        .map(host -> "Host " + shown(host.id()) + " is being emptied, and still has a vote in "
            + named(partitions.stream().filter(one -> one.copies().stream().map(PartitionCopy::host)
                .anyMatch(host.id()::equals)).map(PartitionStatus::partition).toList())
            + (host.present() ? "; do not stop it yet." : "."))
        .collect(Collectors.joining(" "));
  }

  // ---------------------------------------------------------------- if hosts are lost

  /** The smallest sets of hosts without which partitions stop that run now. Those that stop most come first. */
  private List<HostLoss> losses(int spare) {
    if (spare >= MOST_LOST_AT_ONCE) {
      return List.of();
    }
    Map<List<String>, List<Integer>> stops = new LinkedHashMap<>();
    running.stream().filter(one -> one.spare() == spare).forEach(one -> subsets(one.copies().stream()
        .filter(PartitionCopy::works).map(PartitionCopy::host).distinct().sorted().toList(), spare + 1)
        .forEach(lost -> stops.computeIfAbsent(lost, first -> new ArrayList<>()).add(one.partition())));
    return stops.entrySet().stream().map(each -> new HostLoss(each.getKey(), each.getValue()))
        .sorted(Comparator.comparingInt(loss -> -loss.stops().size())).toList();
  }

  private static Stream<List<String>> subsets(List<String> all, int size) {
    return size == 0 ? Stream.of(List.of()) : IntStream.range(0, all.size()).boxed()
        .flatMap(first -> subsets(all.subList(first + 1, all.size()), size - 1)
            .map(rest -> Stream.concat(Stream.of(all.get(first)), rest.stream()).toList()));
  }

  private String survives(int spare, List<HostLoss> losses) {
    String survives = "The cluster survives the loss of any " + (spare == 1 ? "one host." : spare + " hosts.");
    if (losses.isEmpty()) {
      return survives;
    }
    long there = hosts.stream().filter(host -> host.voter() && host.present()).count();
    long sets = 1;
    for (int chosen = 1; chosen <= spare + 1; chosen++) {
      sets = sets * (there - chosen + 1) / chosen;
    }
    String more = spare == 0 && hosts.stream().filter(ClusterHost::voter).count() < layout.copies()
        ? " Each partition should have " + layout.copies() + " copies: start another host with --join." : "";
    HostLoss worst = losses.get(0);
    if (losses.size() == sets && losses.stream().allMatch(loss -> loss.stops().size() == partitions.size())) {
      return (spare == 0 ? "The cluster does not survive the loss of another host: that"
          : survives + " The loss of any " + (spare + 1)) + " would stop all partitions." + more;
    }
    return (spare == 0 ? "The cluster may not survive the loss of another host. Of its " + sets + " hosts, "
        : survives + " Of its " + sets + (spare == 1 ? " pairs of hosts, " : " sets of three hosts, ")) + losses.size()
        + " would stop partitions if lost; at worst, " + named(worst.stops()) + " without "
        + some(worst.hosts().stream().map(this::shown).toList()) + "." + more;
  }

  // ---------------------------------------------------------------- words

  private static String named(List<Integer> numbers) {
    return (numbers.size() == 1 ? "partition " : "partitions ") + Ranges.text(numbers);
  }

  private String shown(String id) {
    return hosts.stream().filter(host -> host.id().equals(id) && !host.address().isEmpty()).map(ClusterHost::address)
        .findFirst().orElse(id);
  }

  private static String some(List<String> all) {
    int named = all.size() > MOST_NAMED ? MOST_NAMED : all.size() - 1;
    return all.size() == 1 ? all.get(0) : String.join(", ", all.subList(0, named)) + " and "
        + (all.size() > MOST_NAMED ? all.size() - named + " more" : all.get(named));
  }
}
