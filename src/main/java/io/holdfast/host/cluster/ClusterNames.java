package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.model.Names;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;

/** The names of a partition whose objects live in the memory of nodes. Its leader gives each to one. Thread-safe. */
final class ClusterNames {
  private static final String CLAIM = "name.claim";
  private static final String RELEASE = "name.release";
  private static final String LOSE = "name.lose";

  private final Leadership leadership;
  private final Forwarder forwarder;
  private final NodeLink link;
  private final ObjectPlaces places;
  private final LocalObjects objects;

  ClusterNames(Leadership leadership, Forwarder forwarder, NodeLink link, ObjectPlaces places, LocalObjects objects,
      Layouts layouts) {
    this.leadership = leadership;
    this.forwarder = forwarder;
    this.link = link;
    this.places = places;
    this.objects = objects;
    link.answer(leadership.topic(CLAIM), (from, said) -> leadership.serving() == null
        ? Future.failedFuture(NodeLink.ELSEWHERE) : objects.whenGone(said.text(0)).map(gone -> {
          String name = said.text(0);
          if (!layouts.isSettled(name) || layouts.current().partitionOf(name) != leadership.partition()) {
            throw new Unavailable("'" + name + "' was not made: its partition is changing; try again");
          }
          return Value.of(places.claim(name, from, objects::has));
        }));
    link.answer(leadership.topic(RELEASE), (from, said) -> {
      places.forget(said.text(0), from);
      return Future.succeededFuture(Value.none());
    });
    link.answer(leadership.topic(LOSE), (from, said) -> {
      objects.lose(said.text(0), new ObjectGone("'" + said.text(0) + "' was ended, because the cluster had another "
          + "object of that name when this node came back; ask for the name again to use that one"));
      return Future.succeededFuture(Value.none());
    });
  }

  /** See {@link Directory#claim}. */
  Future<String> claim(String name, Runnable reserve) {
    if (leadership.serving() != null) {
      return Future.succeededFuture(places.reserve(name, reserve));
    }
    return forwarder.ask(CLAIM, Value.of(name)).map(got -> {
      String node = ((StringValue) got).value();
      if (node.equals(leadership.nodeId())) {
        reserve.run();
      }
      return node;
    });
  }

  /** See {@link Directory#release}. */
  Future<Void> release(String name) {
    return Names.isAnonymous(name) || leadership.serving() != null ? Future.succeededFuture()
        : forwarder.ask(RELEASE, Value.of(name)).mapEmpty();
  }

  /** Those of this node. */
  List<String> inMemory() {
    return objects.inMemory(leadership.partition());
  }

  /** At a new leader: that node has objects of these names. It loses those whose names were given again. */
  void areAt(String node, List<String> names) {
    names.stream().filter(name -> !places.claim(name, node, objects::has).equals(node))
        .forEach(name -> link.ask(node, leadership.topic(LOSE), Value.of(name)));
  }
}
