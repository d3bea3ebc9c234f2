package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.model.Names;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The names of a partition whose objects live in the memory of nodes. Its leader gives each to one. After a split, two
 * nodes may have the same name. Thread-safe.
 */
final class ClusterNames {
  private final Leadership leadership;
  private final Forwarder forwarder;
  private final NodeLink link;
  private final ObjectPlaces places;
  private final LocalParts local;
  private final Peers peers;
  private final Set<SecondPlace> contested = new LinkedHashSet<>(); // at the leader; on the core's thread

  private record SecondPlace(String name, String node) {
  }

  /** Gives the node that has the name. */
  @Message.Topic("name.claim")
  private record Claim(String name) implements Message<String> {
  }

  @Message.Topic("name.release")
  private record Release(String name) implements Message<Void> {
  }

  @Message.Topic("name.lose")
  private record Lose(String name) implements Message<Void> {
  }

  @Message.Topic("name.age")
  private record AskAge(String name) implements Message<ObjectAge> {
  }

  /** @param madeWallMs 0 if the node has no such object */
  private record ObjectAge(long madeWallMs, String type) {
  }

  /** The receiver gives the name up to an older object, of that type and at that node. */
  @Message.Topic("name.yield")
  private record GiveUp(String name, String node, String type) implements Message<Void> {
  }

  ClusterNames(Leadership leadership, Forwarder forwarder, NodeLink link, ObjectPlaces places, LocalParts local,
      Layouts layouts, Peers peers) {
    this.peers = peers;
    this.leadership = leadership;
    this.forwarder = forwarder;
    this.link = link;
    this.places = places;
    this.local = local;
    link.answer(leadership.partition(), Claim.class, (from, said) -> leadership.serving() == null
        ? Future.failedFuture(NodeLink.ELSEWHERE) : local.objects().whenGone(said.name).map(gone -> {
          if (!layouts.isSettled(said.name) || layouts.current().partitionOf(said.name) != leadership.partition()) {
            throw new Unavailable("'" + said.name + "' was not made: its partition is changing; try again");
          }
          return places.claim(said.name, from, local.objects()::has);
        }));
    link.answer(leadership.partition(), Release.class, Message.notice((from, said) -> places.forget(said.name, from)));
    link.answer(leadership.partition(), Lose.class, Message.notice((from, said) -> {
      local.objects().lose(said.name, HoldfastException.about(said.name, false, new ObjectGone("'" + said.name
          + "' was ended, because the cluster had another object of that name when this node came back; ask for the "
          + "name again to use that one")));
    }));
    link.answer(leadership.partition(), AskAge.class, (from, said) -> local.moves().ageOf(said.name)
        .map(madeWallMs -> new ObjectAge(madeWallMs, local.moves().typeOf(said.name))));
    link.answer(leadership.partition(), GiveUp.class,
        (from, said) -> local.moves().yieldTo(said.name, said.node, said.type));
  }

  /** See {@link Directory#claim}. */
  Future<String> claim(String name, Runnable reserve) {
    if (leadership.serving() != null) {
      return Future.succeededFuture(places.reserve(name, reserve));
    }
    return forwarder.ask(new Claim(name)).map(node -> {
      if (node.equals(leadership.nodeId())) {
        reserve.run();
      }
      return node;
    });
  }

  /** See {@link Directory#release}. */
  Future<Void> release(String name) {
    return Names.isAnonymous(name) || leadership.serving() != null ? Future.succeededFuture()
        : forwarder.ask(new Release(name));
  }

  /** Those of this node. */
  List<String> inMemory() {
    return local.objects().inMemory(leadership.partition());
  }

  /** This node begins to lead. */
  void takeOver() {
    if (!peers.hasElections()) {
      places.doubtAll(local.objects()::has);
    }
  }

  /** At a new leader: that node has objects of these names, and no others. */
  void areAt(String node, List<String> names) {
    places.confirm(node, names);
    haveCome(node, names);
  }

  /** At the leader: that node has objects of these names. Some of the names may have been given again. */
  void haveCome(String node, List<String> names) {
    Term term = leadership.keeping();
    for (String name : names) {
      SecondPlace second = new SecondPlace(name, node);
      if (!holderOf(name, node).equals(node) && contested.add(second)) {
        forwarder.insist(() -> settle(name, node), failure -> leadership.keeping() == term && isThere(node))
            .onComplete(settled -> contested.remove(second));
      }
    }
  }

  private boolean isThere(String node) {
    return node.equals(leadership.nodeId()) || peers.all().containsKey(node);
  }

  /** A node has left with these names. Removes those that another node has, too, as at the end of a move. */
  void removeSurvivors(Set<String> lost) {
    contested.stream().filter(second -> isThere(second.node) && lost.remove(second.name))
        .forEach(second -> holderOf(second.name, second.node));
  }

  /** Without a log, the older of two objects keeps the name. With one, the object that the leader knows does. */
  private Future<Void> settle(String name, String node) {
    String holder = holderOf(name, node);
    if (holder.equals(node)) {
      return Future.succeededFuture();
    } else if (peers.hasElections()) {
      link.ask(node, leadership.partition(), new Lose(name));
      return Future.succeededFuture();
    }
    return link.ask(holder, new AskAge(name)).compose(first -> link.ask(node, new AskAge(name)).compose(second -> {
      if (second.madeWallMs == 0) {
        return Future.succeededFuture();
      } else if (first.madeWallMs != 0 && first.madeWallMs <= second.madeWallMs) {
        return link.ask(node, new GiveUp(name, holder, first.type));
      }
      return (first.madeWallMs == 0 ? Future.<Void>succeededFuture() : link.ask(holder, new GiveUp(name, node,
          second.type))).onSuccess(over -> places.moved(name, holder, node));
    }));
  }

  /** Gives the name to the node, unless another has it. */
  private String holderOf(String name, String node) {
    return node.equals(leadership.nodeId()) ? places.reserve(name, () -> { })
        : places.claim(name, node, local.objects()::has);
  }
}
