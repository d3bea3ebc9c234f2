package io.holdfast.host.cluster;

import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The latest {@link PartitionLayout} that this node knows. The leader of partition 0 stores each version, and nodes
 * pass it on. Changed on the core's thread; any thread may read.
 */
final class Layouts {
  private final NodeLink link;
  private final Peers peers;
  private final Predicate<String> hasClass;
  private final BiConsumer<PartitionLayout, Runnable> change;
  private volatile PartitionLayout current = PartitionLayout.UNDIVIDED;
  private volatile Predicate<String> beingDecided = name -> false;

  /** Each side says its layout. */
  @Message.Topic("layout.exchange")
  private record Exchange(Value layout) implements Message<Value> {
  }

  /**
   * @param hasClass whether this node has the class of a type of actors
   * @param change gets each new version, and runs the task that makes it the current one
   */
  Layouts(NodeLink link, Peers peers, Predicate<String> hasClass, BiConsumer<PartitionLayout, Runnable> change) {
    this.link = link;
    this.peers = peers;
    this.hasClass = hasClass;
    this.change = change;
    link.answer(Exchange.class, (from, said) -> {
      adopt(from, said.layout);
      return Future.succeededFuture(current.toValue());
    });
  }

  PartitionLayout current() {
    return current;
  }

  /** See {@link Directory#isSettled}. Actors that began in partition 0 would keep their whole type there. */
  boolean isSettled(String name) {
    if (beingDecided.test(name)) { // first: it ends after the next version is the current one
      return false;
    }
    PartitionLayout now = current;
    String type = now.isDivided() ? ActorNames.type(name) : null;
    return type == null || now.actorTypes().containsKey(type) || !hasClass.test(type);
  }

  /** At the leader of partition 0: nothing is made under these names until this is called again. */
  void decide(Predicate<String> names) {
    beingDecided = names;
  }

  /** Takes a version that is durable, if it is later. */
  void adopt(PartitionLayout next) {
    if (next.version() > current.version() && peers.refusal(next.cluster()).isEmpty()
        && (!current.isDivided() || next.cluster().equals(current.cluster()))) {
      change.accept(next, () -> current = next);
    }
  }

  /** Tells all nodes. */
  void publish() {
    peers.others().forEach(this::exchange);
  }

  private Future<?> exchange(String node) {
    return link.ask(node, new Exchange(current.toValue())).onSuccess(its -> adopt(node, its));
  }

  private void adopt(String from, Value layout) {
    if (!link.isGuest(from)) {
      adopt(PartitionLayout.of(layout));
    }
  }

  void met(String node, Peer said) {
    if (said.share().layout() > current.version()) {
      exchange(node);
    }
  }

  /** Whether no node has spoken of a later version. */
  boolean isLatest() {
    return peers.those(peer -> peer.share().layout() > current.version()).stream().allMatch(link::isGuest);
  }
}
