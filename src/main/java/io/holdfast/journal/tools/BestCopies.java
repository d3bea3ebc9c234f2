package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.PartitionFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * The best copy of each partition among the journals of stopped hosts. It is the one that would win an election: its
 * last entry has the latest term, and then the highest index. The best of a quorum has every committed entry.
 */
@ApiStatus.Internal
public final class BestCopies {
  /**
   * A copy of a partition.
   *
   * @param voters how many its log has; 0 in a backup, which comes from the leader
   * @param votes whether it is one of them. Otherwise it may have only the beginning of the log
   */
  public record Copy(StoppedJournal journal, TermIndex last, int voters, boolean votes, boolean isDamaged) {
  }

  private final String node;
  private final Set<Integer> without;
  private final SortedMap<Integer, List<Copy>> found = new TreeMap<>(); // by partition, the best first
  private int known = 1; // there are at least so many partitions
  private boolean isCountKnown;

  /**
   * @param without partitions to leave out
   * @throws BadJournal unless they are different hosts of one cluster
   */
  public BestCopies(List<StoppedJournal> hosts, Set<Integer> without) throws IOException {
    this.without = new TreeSet<>(without);
    node = hosts.get(0).node();
    Map<String, StoppedJournal> byNode = new HashMap<>();
    Map<StoppedJournal, Set<String>> clusters = new HashMap<>(); // a log that was cut has an id of its own
    for (StoppedJournal host : hosts) {
      StoppedJournal same = byNode.put(host.node(), host);
      if (same != null) {
        throw new BadJournal(same.directory() + " and " + host.directory() + " are both of the host " + host.node()
            + "; give only the one that it used last");
      }
      Set<String> its = addCopiesOf(host);
      for (Map.Entry<StoppedJournal, Set<String>> other : clusters.entrySet()) {
        if (!its.isEmpty() && Collections.disjoint(its, other.getValue())) {
          throw new BadJournal(other.getKey().directory() + " and " + host.directory() + " belong to different "
              + "clusters, whose data is never merged; give only directories of one cluster. A log that 'holdfast "
              + "journal recover' has cut no longer belongs to its cluster");
        }
      }
      if (!its.isEmpty()) {
        clusters.put(host, its);
      }
    }
    found.keySet().removeAll(without);
    found.values().removeIf(copies -> copies.stream().noneMatch(Copy::votes));
    found.values().forEach(copies -> copies.sort(Comparator.comparing(Copy::last).reversed()
        .thenComparing(Copy::isDamaged)));
  }

  /** Returns the ids of their clusters. */
  private Set<String> addCopiesOf(StoppedJournal host) throws IOException {
    Set<String> clusters = new HashSet<>();
    for (int partition : host.partitions()) {
      known = Math.max(known, partition + 1);
      StoppedJournal its = Files.exists(PartitionFiles.of(host.directory(), partition).resolve(JournalFile.NAME))
          ? host.partition(partition) : null;
      TermIndex last = its == null ? null : its.files().last();
      boolean isDamaged = its != null && its.files().hasDamagedEnd();
      if (last != null || isDamaged) { // if a damaged one is chosen, its replay says what to do
        clusters.add(its.cluster());
        found.computeIfAbsent(partition, first -> new ArrayList<>())
            .add(new Copy(its, last == null ? TermIndex.INITIAL_VALUE : last, its.voters().size(), its.votes(),
                isDamaged));
      }
    }
    return clusters;
  }

  /** The id of the first host. */
  public String node() {
    return node;
  }

  /** One for each partition that has any, in their order. */
  public List<Copy> chosen() {
    return found.values().stream().map(copies -> copies.get(0)).toList();
  }

  /** The size of the chosen ones. */
  public long bytes() throws IOException {
    long bytes = 0;
    for (Copy copy : chosen()) {
      bytes += copy.journal.files().bytes();
    }
    return bytes;
  }

  /**
   * @param count how many partitions the layout has; 1 also if no copy has a layout
   * @throws BadJournal if one has no copy, and is not left out
   */
  public void requireAll(int count) {
    isCountKnown = count > 1 || known == 1 && found.containsKey(0);
    known = Math.max(known, count);
    List<Integer> missing = IntStream.range(0, known).boxed()
        .filter(partition -> !found.containsKey(partition) && !without.contains(partition)).toList();
    if (without.stream().anyMatch(partition -> partition < 0 || isCountKnown && partition >= known)) {
      throw new BadJournal("--without-partition " + list(without, ",") + ": the cluster has "
          + (known == 1 ? "only partition 0" : "the partitions 0 to " + (known - 1)));
    } else if (found.isEmpty()) {
      throw new BadJournal("there is no copy of any object to export; give the data directory of a host that had a "
          + "vote, with --data");
    } else if (!missing.isEmpty()) {
      throw new BadJournal("the export would have only some partitions of the cluster: it lacks " + list(missing, ", ")
          + ". If all partitions run, export with --at HOST:PORT of any host. Otherwise stop the hosts, and repeat "
          + "--data for the directory of each. If no copy is left, give up those objects with --without-partition "
          + list(missing, ","));
    }
  }

  private static String list(Collection<Integer> numbers, String between) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(between));
  }

  private List<Integer> withoutQuorum() {
    return found.keySet().stream().filter(partition -> found.get(partition).get(0).voters > 1
        && 2 * witnesses(partition) <= found.get(partition).get(0).voters).toList();
  }

  /** How many voters of the best copy are here, with logs that are neither cut nor damaged. */
  private long witnesses(int partition) {
    String cluster = found.get(partition).get(0).journal.cluster();
    return found.get(partition).stream()
        .filter(copy -> copy.votes && !copy.isDamaged && copy.journal.cluster().equals(cluster)).count();
  }

  /** What the operator must know about the choice. Call {@link #requireAll} first. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    found.forEach((partition, copies) -> {
      Copy best = copies.get(0);
      copies.stream().filter(Copy::isDamaged).forEach(copy -> notes.add("warning: the log in "
          + copy.journal.directory() + " is damaged; 'holdfast journal check' says where"));
      if (best.voters > 1) {
        notes.add("partition " + partition + ": " + witnesses(partition) + " of " + best.voters + " copies; took "
            + best.journal.directory() + ", up to entry " + best.last.getIndex() + " of term " + best.last.getTerm());
      }
    });
    if (!withoutQuorum().isEmpty()) {
      notes.add("warning: no quorum of the copies of partition " + list(withoutQuorum(), ", ") + " was given. Such a "
          + "copy may lack the latest acknowledged changes, and may have some that were never acknowledged"
          + (known > 1 ? ". Messages between its actors and other partitions may be lost, or arrive twice" : ""));
    } else if (chosen().stream().anyMatch(best -> best.voters > 1)) {
      notes.add("these copies have every change that was acknowledged before their hosts stopped");
    }
    if (!without.isEmpty()) {
      notes.add("warning: the export lacks all objects of partition " + list(without, ", ")
          + (without.contains(0) ? ", and all sessions" : ""));
    }
    if (!isCountKnown) {
      notes.add("warning: only partition 0 knows how many partitions there were. If there were more than " + known
          + ", the export lacks their objects, too");
    }
    return notes;
  }
}
