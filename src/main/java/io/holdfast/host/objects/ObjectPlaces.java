package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Names;
import io.holdfast.system.LruMap;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Where the objects are that live in the memory of other nodes. The owner of the cluster's objects knows all of them;
 * the other nodes remember what they have asked for. The name of an anonymous object says where it is:
 * {@code ~node.random}. Thread-safe.
 */
@ApiStatus.Internal
public final class ObjectPlaces {
  /** In place of a node, in the names of anonymous objects that the log keeps. */
  static final String OWNER = "owner";

  private static final int MOST_REMEMBERED = 100_000;
  private static final int MOST_LOST = 100_000;

  private final String nodeId;
  private final Predicate<String> isMember;
  private final Map<String, String> nodes = new ConcurrentHashMap<>(); // by the object's name
  private final Set<String> unconfirmed = ConcurrentHashMap.newKeySet(); // remembered before this node began to lead
  private final Map<String, String> lost = Collections.synchronizedMap(new LruMap<>(MOST_LOST)); // nodes' addresses

  public ObjectPlaces(String nodeId, Predicate<String> isMember) {
    this.nodeId = nodeId;
    this.isMember = isMember;
  }

  /** The name of an anonymous object. */
  public static String anonymous(String node, String id) {
    return "~" + node + "." + id;
  }

  /** Whether the name itself says which node has the object, so that the owner need not be asked. */
  public static boolean saysNode(String name) {
    return Names.isAnonymous(name) && !nodeOfAnonymous(name).equals(OWNER);
  }

  private static String nodeOfAnonymous(String name) {
    int dot = name.lastIndexOf('.');
    return dot < 0 ? "" : name.substring(1, dot);
  }

  /** The other node that has the object, if that is known. */
  public Optional<String> find(String name) {
    if (!Names.isAnonymous(name)) {
      return Optional.ofNullable(nodes.get(name));
    }
    String node = nodeOfAnonymous(name);
    return node.equals(nodeId) || !isMember.test(node) ? Optional.empty() : Optional.of(node);
  }

  /** All names whose nodes are known. */
  public Stream<String> names() {
    return nodes.keySet().stream();
  }

  /** Why nobody has the object. */
  public HoldfastException missing(String name) {
    String node = lost.get(name);
    if (node != null) {
      return Missing.gone(name).reworded(Missing.lost(name, node) + "; ask for the name again to get a new one");
    }
    return Names.isAnonymous(name) && !isMember.test(nodeOfAnonymous(name)) ? Missing.gone(name)
        : Missing.noSuchObject(name);
  }

  /** The same for a caller that looks for the name. */
  public HoldfastException notFound(String name) {
    String node = lost.get(name);
    return node == null ? Missing.noSuchObject(name) : Missing.noSuchObject(name).reworded(Missing.lost(name, node)
        + "; create it again, or start a node that deploys it");
  }

  /** Another node has said so; it can be asked again. */
  public void remember(String name, String node) {
    if (name.isEmpty() || Names.isAnonymous(name)) {
      return;
    }
    if (nodes.size() >= MOST_REMEMBERED) {
      nodes.clear(); // happens rarely
    }
    nodes.put(name, node);
  }

  public void forget(String name, String node) {
    nodes.remove(name, node);
  }

  /** The object has moved. Has no effect if it is known to be at a third node. */
  public void moved(String name, String from, String to) {
    if (to.equals(nodeId)) {
      nodes.remove(name, unconfirmed.contains(name) ? nodes.getOrDefault(name, from) : from);
    } else if (from.equals(nodeId) || unconfirmed.contains(name)) {
      nodes.put(name, to);
    } else {
      nodes.replace(name, from, to);
    }
    unconfirmed.remove(name);
  }

  /** This node begins to lead. What it remembers may be out of date, until each node has named its objects. */
  public void doubtAll(Predicate<String> isHere) {
    nodes.keySet().removeIf(isHere);
    unconfirmed.clear();
    unconfirmed.addAll(nodes.keySet());
  }

  /** That node has these names, and none of the others that were remembered for it. */
  public void confirm(String node, List<String> names) {
    names.stream().filter(unconfirmed::remove).forEach(name -> nodes.put(name, node));
    unconfirmed.removeIf(name -> nodes.remove(name, node));
  }

  /**
   * At the owner: gives the name to that node, unless it is taken.
   *
   * @param isHere whether this node has an object of that name
   * @return the node that has it
   */
  public String claim(String name, String node, Predicate<String> isHere) {
    String at = nodes.compute(name, (key, now) -> now != null ? now : isHere.test(name) ? null : node);
    lost.remove(name);
    return at == null ? nodeId : at;
  }

  /** At the owner: runs the task unless another node has the name. No node can claim it meanwhile. */
  public String reserve(String name, Runnable task) {
    String[] other = new String[1];
    nodes.compute(name, (key, at) -> {
      other[0] = at;
      if (at == null) {
        task.run();
      }
      return at;
    });
    lost.remove(name);
    return other[0] == null ? nodeId : other[0];
  }

  /**
   * The node has left. Returns the names of the objects that are lost with it, in order.
   *
   * @param more further names that it had
   */
  public SortedSet<String> left(String node, String address, Collection<String> more) {
    SortedSet<String> names = new TreeSet<>(more);
    nodes.forEach((name, at) -> {
      if (at.equals(node) && nodes.remove(name, node)) {
        names.add(name);
      }
    });
    names.forEach(name -> lost.put(name, address));
    return names;
  }
}
