package io.holdfast.server;

import io.holdfast.host.network.BusDiscovery;
import io.holdfast.system.OwnThreads;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lets hosts ask each other for their {@link Standing} on the clustered event bus, where every member may do everything
 * anyway. Nothing is stored in the cluster manager, so a restart or a merge of its members loses nothing. Runs on one
 * context.
 */
final class SecretExchange {
  private static final String ADDRESS_PREFIX = "holdfast.secret.";
  private static final long LONGEST_ANSWER_MS = 2_000;

  private final ContextInternal context;
  private final EventBus bus;
  private final ClusterManager manager;
  private final String clusterName;
  private List<MessageConsumer<?>> consumers = List.of();
  private boolean isClosed;

  SecretExchange(Context context, String clusterName) {
    this.context = (ContextInternal) context;
    this.clusterName = clusterName;
    bus = context.owner().eventBus();
    manager = ((VertxInternal) context.owner()).clusterManager();
  }

  String node() {
    return manager.getNodeId();
  }

  /** All hosts register here, so that the cluster manager can list them. */
  private String roll() {
    return ADDRESS_PREFIX + clusterName;
  }

  private String addressOf(String node) {
    return roll() + "." + node;
  }

  /** Answers the others, by their nodes, from now on. Completes when they can find this host. */
  Future<Void> open(Function<String, Future<Standing>> answer) {
    MessageConsumer<?> own = bus.<String>consumer(addressOf(node()), question -> answer.apply(question.body())
        .onSuccess(standing -> question.reply(standing.toJson()))
        .onFailure(stopped -> question.fail(0, "this host is not starting")));
    consumers = List.of(own);
    return own.completion().compose(registered -> {
      if (isClosed) {
        return Future.succeededFuture();
      }
      MessageConsumer<?> listed = bus.consumer(roll(), nothing -> { });
      consumers = List.of(listed, own);
      return listed.completion();
    });
  }

  /** Asks all others. */
  Future<SecretPoll> poll(Standing own) {
    // In this order, because a host without a given secret joins the roll before it looks for voters.
    return nodesAt(BusDiscovery.addressOf(clusterName)).compose(hosts -> nodesAt(roll()).compose(listed ->
        OwnThreads.LOOKUP.run(context, manager::getNodes).compose(members -> { // some managers ask a server
          List<String> others = members.stream().filter(node -> !node.equals(node())).toList();
          List<Future<Standing>> asked = others.stream().filter(listed::contains).map(this::ask).toList();
          int given = (int) others.stream().filter(node -> hosts.contains(node) && !listed.contains(node)).count();
          return here(Future.join(asked).otherwiseEmpty()).map(over -> {
            List<Standing> said = asked.stream().filter(Future::succeeded).map(Future::result).toList();
            return new SecretPoll(own, said, asked.size() - said.size(), given, said.size() == others.size());
          });
        })));
  }

  private Future<Set<String>> nodesAt(String address) {
    Promise<List<RegistrationInfo>> found = context.promise();
    manager.getRegistrations(address, found);
    return found.future().map(all -> all == null ? Set.of()
        : all.stream().map(RegistrationInfo::nodeId).collect(Collectors.toSet()));
  }

  private Future<Standing> ask(String node) {
    return bus.<JsonObject>request(addressOf(node), node(), new DeliveryOptions().setSendTimeout(LONGEST_ANSWER_MS))
        .map(reply -> Standing.of(node, reply.body()));
  }

  private <T> Future<T> here(Future<T> elsewhere) {
    Promise<T> outcome = context.promise();
    elsewhere.onComplete(outcome);
    return outcome.future();
  }

  Future<?> close() {
    isClosed = true;
    return Future.join(consumers.stream().map(MessageConsumer::unregister).toList());
  }
}
