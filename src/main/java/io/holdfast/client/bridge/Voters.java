package io.holdfast.client.bridge;

import io.holdfast.host.link.BusTransport;
import io.holdfast.host.network.BusChannels;
import io.holdfast.host.network.CallerOffer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hosts that have made an offer to this node of a clustered Vert.x. Thread-safe. */
@ApiStatus.Internal
public final class Voters implements Shareable {
  private static final Logger log = LoggerFactory.getLogger(Voters.class);
  private static final String SHARED_MAP = "io.holdfast.voters";
  /** Only the offers of other hosts make one too old, because the ports may work while the event bus does not. */
  private static final long TOO_OLD_MS = 5 * CallerOffer.EVERY_MS;
  private static final int MOST_HOSTS = 1_000;

  private record Heard(CallerOffer offer, long atMs) {
  }

  final BusChannels channels;
  private final Vertx vertx;
  private final Map<String, Heard> heard = new LinkedHashMap<>(); // this and the next two: on the context
  private String cluster = "";
  private boolean hasWarned;
  private volatile List<CallerOffer> offers = List.of();

  private Voters(Vertx vertx) {
    this.vertx = vertx;
    ContextInternal context = BusTransport.readingContext((VertxInternal) vertx);
    channels = new BusChannels(context, UUID.randomUUID().toString());
    context.runOnContext(start -> channels.listen(null).compose(open -> listen()).onSuccess(open -> ask())
        .onFailure(e -> log.warn("this node cannot find voters, because the event bus has not registered its address "
            + "({}); check the cluster manager, and restart this node", e.toString())));
  }

  /** Begins to listen at the first call. */
  public static Voters of(Vertx vertx) {
    return vertx.sharedData().<String, Voters>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new Voters(vertx));
  }

  private Future<Void> listen() {
    return vertx.eventBus().consumer(CallerOffer.OFFERS, message -> CallerOffer.read(message.body())
        .ifPresent(offer -> hear(offer, System.nanoTime() / 1_000_000))).completion();
  }

  private void ask() {
    vertx.eventBus().publish(CallerOffer.ASK, null);
  }

  /** Locks and objects of another cluster are not the same, so this node stays with the first. */
  private void hear(CallerOffer offer, long nowMs) {
    cluster = cluster.isEmpty() ? offer.cluster() : cluster;
    if (!offer.cluster().isEmpty() && !offer.cluster().equals(cluster)) {
      if (!hasWarned) {
        hasWarned = true;
        log.warn("this node has found the voters of a second cluster, or its voters have started again with empty "
            + "directories. It stays with the first cluster; restart this node to change");
      }
      return;
    }
    heard.values().removeIf(old -> nowMs - old.atMs >= TOO_OLD_MS);
    if (heard.size() < MOST_HOSTS || heard.containsKey(offer.id())) {
      heard.put(offer.id(), new Heard(offer, nowMs));
    }
    offers = heard.values().stream().map(Heard::offer).toList();
  }

  /** Never empty again once there is one. */
  public List<CallerOffer> offers() {
    return offers;
  }
}
