package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.model.Names;
import io.vertx.core.Future;
import java.util.List;

/** The names of a partition whose objects live in the memory of nodes. Its leader gives each to one. Thread-safe. */
final class ClusterNames {
  private final Leadership leadership;
  private final Forwarder forwarder;
  private final NodeLink link;
  private final ObjectPlaces places;
  private final LocalParts local;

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

  ClusterNames(Leadership leadership, Forwarder forwarder, NodeLink link, ObjectPlaces places, LocalParts local,
      Layouts layouts) {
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
    link.answer(leadership.partition(), Release.class, (from, said) -> {
      places.forget(said.name, from);
      return Future.succeededFuture();
    });
    link.answer(leadership.partition(), Lose.class, (from, said) -> {
      local.objects().lose(said.name, new ObjectGone("'" + said.name + "' was ended, because the cluster had another "
          + "object of that name when this node came back; ask for the name again to use that one"));
      return Future.succeededFuture();
    });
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

  /** At a new leader: that node has objects of these names. It loses those whose names were given again. */
  void areAt(String node, List<String> names) {
    names.stream().filter(name -> !places.claim(name, node, local.objects()::has).equals(node))
        .forEach(name -> link.ask(node, leadership.partition(), new Lose(name)));
  }
}
