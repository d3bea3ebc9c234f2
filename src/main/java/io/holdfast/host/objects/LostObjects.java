package io.holdfast.host.objects;

import io.holdfast.host.link.Scheduler;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Losses;
import io.holdfast.system.LruMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator which objects were lost with a node: in the log, the overview and a metric. Thread-safe. */
@ApiStatus.Internal
public final class LostObjects {
  private static final Logger log = LoggerFactory.getLogger(LostObjects.class);
  private static final String WHAT = "objects with their node";
  private static final int MOST_LOGGED = 100;
  /** More would push all other losses out of the overview. */
  private static final int MOST_SHOWN = 20;
  private static final int MOST_NODES = 100;

  private final Losses losses;
  private final Scheduler clock;
  private final ObjLongConsumer<String> counter;
  private final Map<String, List<String>> shown = new LruMap<>(MOST_NODES); // by node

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

  public synchronized void left(String node, String address, Collection<String> names) {
    log.warn("the node at {} has left the cluster with these objects in its memory: {}. They are lost unless it comes "
        + "back, and are re-created empty on their next use", address, listed(names));
    counter.accept(address, names.size());
    shown.put(node, names.stream().limit(MOST_SHOWN).toList());
    shown.get(node).forEach(name -> losses.addLogged(clock.nowMs(), new Loss(name, "object", Loss.Outcome.DROPPED, WHAT,
        1, 0, "It was in the memory of " + address + ", which has left the cluster"
        + (names.size() > MOST_SHOWN ? " with " + names.size() + " objects" : "")
        + ". To survive a crash, run voters.")));
  }

  /** The node is in the cluster, perhaps again. */
  public synchronized void met(String node, String address) {
    List<String> names = shown.remove(node);
    if (names != null) {
      log.info("the node at {} is back with its objects", address);
      names.forEach(name -> losses.remove(name, WHAT));
    }
  }
}
