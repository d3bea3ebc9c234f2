package io.holdfast.host.network;

import io.holdfast.host.cluster.Membership;
import io.holdfast.host.cluster.NodeTraits;
import io.holdfast.host.link.BusTransport;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * How a node without a secret and a log finds and reaches the others, on a clustered Vert.x that its program has made.
 * Nodes like itself are members of that cluster, and get plain messages. At voters it is a guest, with {@link
 * BusLinks}. Runs on the core's thread, which is one of Vert.x.
 */
@ApiStatus.Internal
public final class GuestNetwork implements Transport {
  private final Vertx vertx;
  private final Membership members;
  private final BusTransport bus;
  private final BusLinks links;
  private BiConsumer<String, Buffer> receiver;
  private volatile Runnable changed = () -> { };

  /** @param members those of the cluster manager */
  public GuestNetwork(Vertx vertx, Scheduler core, String nodeId, Membership members) {
    this.vertx = vertx;
    this.members = members;
    bus = new BusTransport(vertx, nodeId);
    Greeting own = new Greeting(nodeId, UUID.randomUUID().toString(), members.ownAddress(), "", "", "",
        new NodeTraits(Map.of()));
    links = new BusLinks(vertx, core, core, own, null, ClusterNetwork.MOST_BYTES,
        new BusLinks.NodeEvents(() -> changed.run(), (node, message) -> receiver.accept(node, message)));
  }

  public Membership members() {
    return new MembersAndHosts();
  }

  @Override
  public Future<Void> listen(BiConsumer<String, Buffer> next) {
    receiver = next;
    return Future.all(bus.listen(next), links.listen()).mapEmpty();
  }

  @Override
  public Future<Void> send(String node, Buffer message) {
    Link link = links.to(node);
    return link == null ? bus.send(node, message) : links.send(link, message);
  }

  @Override
  public boolean isSilent(String node) {
    Link link = links.to(node);
    return link != null && link.isSilent();
  }

  @Override
  public boolean isFull(String node) {
    Link link = links.to(node);
    return link != null && link.isFull();
  }

  @Override
  public Future<Void> close() {
    return Future.join(links.close(), bus.close()).mapEmpty();
  }

  private final class MembersAndHosts implements Membership {
    @Override
    public List<String> nodes() {
      List<String> hosts = links.nodes();
      return hosts.isEmpty() ? members.nodes() : Stream.concat(members.nodes().stream(), hosts.stream()).toList();
    }

    @Override
    public void seekVoters(boolean isWanted) {
      links.seek(isWanted);
    }

    @Override
    public String ownAddress() {
      return members.ownAddress();
    }

    @Override
    public boolean isWithoutLog(String node) {
      return members.isWithoutLog(node);
    }

    @Override
    public boolean areAllPlain() {
      return members.areAllPlain();
    }

    @Override
    public Optional<String> refusal() {
      return members.refusal();
    }

    @Override
    public Future<Void> listen(Runnable listener) {
      changed = listener;
      return members.listen(listener);
    }

    @Override
    public Future<Void> close() {
      changed = () -> { };
      return members.close();
    }
  }
}
