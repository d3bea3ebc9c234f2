package io.holdfast.cli.commands;

import io.holdfast.cli.terminal.TextTable;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOperations.Partitioning;
import io.holdfast.overview.Ranges;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the status of a cluster with partitions. */
final class PartitionTables {
  private static final int MOST_PARTITIONS = 32;
  private static final int MOST_LOSSES = 10;
  private static final int MOST_TAGS = 20;

  private final ClusterStatus status;
  private final Partitioning divided;
  private final Map<String, String> addresses;
  private final boolean all;

  /** @param all whether long tables are printed whole */
  PartitionTables(ClusterStatus status, boolean all) {
    this.status = status;
    this.all = all;
    divided = status.partitioning().orElseThrow();
    addresses = status.hosts().stream().filter(host -> !host.address().isEmpty())
        .collect(Collectors.toMap(ClusterHost::id, ClusterHost::address, (one, other) -> one));
  }

  void print(PrintStream out) {
    printHosts(out);
    out.println();
    printPartitions(out);
    out.println();
    if (!divided.losses().isEmpty()) {
      printLosses(out);
      out.println();
    }
    keptTags(divided, all).ifPresent(out::println);
    out.println(TextTable.plain(status.summary()));
  }

  private void printHosts(PrintStream out) {
    TextTable table = new TextTable("HOST", "ADDRESS", "ROLE", "LEADS", "COPIES", "BEHIND", "VERSION");
    for (ClusterHost host : status.hosts()) {
      String role = divided.removedHosts().contains(host.id()) ? host.voter() ? "being emptied" : "removed"
          : host.owner() ? "owner" : host.voter() ? "voter" : "no vote";
      table.add(host.id(), addresses.getOrDefault(host.id(), "-"), host.present() ? role : role + ", away",
          divided.partitions().stream().filter(one -> one.leader().equals(Optional.of(host.id()))).count(),
          divided.partitions().stream().flatMap(one -> one.copies().stream())
              .filter(copy -> copy.host().equals(host.id())).count(),
          host.behind().map(String::valueOf).orElse("-"), host.version().isEmpty() ? "-" : host.version());
    }
    table.print(out);
  }

  /** If there are too many, those are printed that need attention. */
  private void printPartitions(PrintStream out) {
    List<PartitionStatus> shown = divided.partitions().stream().sorted(Comparator.comparing(PartitionStatus::runs)
        .thenComparingInt(PartitionStatus::spare).thenComparingLong(one -> -behind(one).orElse(0L))
        .thenComparingLong(one -> -one.bytes())).limit(all ? Long.MAX_VALUE : MOST_PARTITIONS)
        .sorted(Comparator.comparingInt(PartitionStatus::partition)).toList();
    TextTable table = new TextTable("PARTITION", "STATE", "LEADER", "OBJECTS", "SIZE", "BEHIND", "OTHER COPIES");
    for (PartitionStatus one : shown) {
      String others = one.copies().stream().filter(copy -> !one.leader().equals(Optional.of(copy.host())))
          .map(copy -> shown(copy.host()) + (copy.works() ? "" : " (down)")).collect(Collectors.joining(", "));
      table.add(one.partition(), state(one), one.leader().map(this::shown).orElse("-"), one.objects(),
          size(one.bytes()), behind(one).map(String::valueOf).orElse("-"), others.isEmpty() ? "-" : others);
    }
    table.print(out);
    if (shown.size() < divided.partitions().size()) {
      out.println("… and " + (divided.partitions().size() - shown.size()) + " more that are no worse off; --all "
          + "lists them");
    }
  }

  private static String state(PartitionStatus one) {
    return one.spare() < 0 ? "no quorum" : !one.runs() ? "no leader" : one.spare() == 0 ? "at risk" : "ok";
  }

  private static Optional<Long> behind(PartitionStatus one) {
    return one.copies().stream().map(PartitionCopy::behind).flatMap(Optional::stream).max(Comparator.naturalOrder());
  }

  private static String size(long bytes) {
    return bytes < 1_000_000 ? (bytes + 999) / 1_000 + " kB"
        : String.format(Locale.ROOT, bytes < 1_000_000_000 ? "%.1f MB" : "%.1f GB",
            bytes / (bytes < 1_000_000_000 ? 1e6 : 1e9));
  }

  private void printLosses(PrintStream out) {
    int shown = Math.min(divided.losses().size(), all ? Integer.MAX_VALUE : MOST_LOSSES);
    TextTable table = new TextTable("THE LOSS OF", "WOULD STOP");
    divided.losses().subList(0, shown).forEach(loss -> table.add(loss.hosts().stream().map(this::shown).sorted()
        .collect(Collectors.joining(" and ")), Ranges.text(loss.stops())));
    table.print(out);
    if (shown < divided.lossesTotal()) {
      out.println("… and " + (divided.lossesTotal() - shown) + " more" + (all ? "" : "; --all lists them"));
    }
  }

  private String shown(String host) {
    return addresses.getOrDefault(host, host);
  }

  /** Says which tags stay in partition 0; empty if none does. */
  static Optional<String> keptTags(Partitioning divided, boolean all) {
    List<String> tags = divided.keptTags().stream().limit(all ? Long.MAX_VALUE : MOST_TAGS)
        .map(tag -> "{" + TextTable.plain(tag) + "}").toList();
    return tags.isEmpty() ? Optional.empty() : Optional.of("Names with these tags stay in partition 0: "
        + String.join(", ", tags) + (tags.size() < divided.keptTagsTotal()
            ? " and " + (divided.keptTagsTotal() - tags.size()) + " more." : "."));
  }
}
