package io.holdfast.host.objects;

import io.holdfast.host.link.Scheduler;
import io.holdfast.model.Names;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Losses;
import io.holdfast.overview.LostNode;
import io.holdfast.system.LruMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator which objects were lost with a node: in the log, the overview and a metric. Thread-safe. */
@ApiStatus.Internal
public final class LostObjects {
  private static final Logger log = LoggerFactory.getLogger(LostObjects.class);
  private static final int MOST_LOGGED = 100;
  private static final int MOST_NODES = 100;

  private final Losses losses;
  private final Scheduler clock;
  private final ObjLongConsumer<String> counter;
  private final Map<String, Departure> departures = new LruMap<>(MOST_NODES); // by node

  private record Departure(String address, long atMs, List<String> names, int total, boolean hasJournal) {
    LostNode at(long nowMs) {
      return new LostNode(address, nowMs - atMs, names, total, hasJournal, LostNode.Vote.NOT_MISSED);
    }
  }

  /** @param counter gets the address of a node, and how many objects were lost with it */
  public LostObjects(Losses losses, Scheduler clock, ObjLongConsumer<String> counter) {
    this.losses = losses;
    this.clock = clock;
    this.counter = counter;
  }

  static String listed(Collection<String> names) {
    return names.stream().limit(MOST_LOGGED).map(name -> "'" + name + "'").collect(Collectors.joining(", "))
        + (names.size() > MOST_LOGGED ? " and " + (names.size() - MOST_LOGGED) + " more" : "");
  }

  /**
   * @param all the names of the objects in its memory
   * @param types those whose keys were all in its memory, because it led a cluster without a journal
   */
  public synchronized void left(String node, String address, Collection<String> all, Collection<String> types,
      boolean hasJournal) {
    // Each host makes its pool again by itself, and workers attach to that.
    List<String> names = all.stream().filter(name -> !name.equals(Names.WORKERS)).toList();
    if (!names.isEmpty()) {
      log.warn("the node at {} has left the cluster with these objects in its memory: {}. They are lost unless it "
          + "comes back, and are re-created empty on their next use", address, listed(names));
      counter.accept(address, names.size());
    }
    List<String> lost = Stream.concat(types.stream().sorted().map(type -> type + "/*"), names.stream()).toList();
    if (lost.isEmpty()) {
      return;
    }
    // More would push all other losses out of the overview.
    Departure departure = new Departure(address, clock.nowMs(), lost.stream().limit(LostNode.MOST_NAMED).sorted()
        .toList(), lost.size(), hasJournal);
    departures.put(node, departure);
    String cause = "The node at " + address + " has left the cluster with " + lost.size()
        + (lost.size() == 1 ? " object. " : " objects. ") + departure.at(clock.nowMs()).advice();
    departure.names.forEach(name -> losses.addLogged(clock.nowMs(),
        new Loss(name, "object", Loss.Outcome.DROPPED, LostNode.WHAT, 1, 0, cause)));
  }

  /** The node is in the cluster, perhaps again. */
  public synchronized void met(String node, String address) {
    Departure departure = departures.remove(node);
    if (departure != null) {
      log.info("the node at {} is back with its objects", address);
      departure.names.forEach(name -> losses.remove(name, LostNode.WHAT));
    }
  }

  /** The nodes that have left with objects, and have not come back. */
  public synchronized List<LostNode> nodes() {
    return departures.values().stream().map(each -> each.at(clock.nowMs())).toList();
  }
}
