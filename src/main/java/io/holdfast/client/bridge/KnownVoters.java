package io.holdfast.client.bridge;

import io.holdfast.host.link.BusTransport;
import io.holdfast.host.network.BusChannels;
import io.holdfast.host.network.CallerOffer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The hosts that have made an offer to this node of a clustered Vert.x. Thread-safe. */
@ApiStatus.Internal
public final class KnownVoters implements Shareable {
  private static final Logger log = LoggerFactory.getLogger(KnownVoters.class);
  private static final String SHARED_MAP = "io.holdfast.voters";
  /** Only the offers of other hosts make one too old, because the ports may work while the event bus does not. */
  private static final long TOO_OLD_MS = 5 * CallerOffer.EVERY_MS;
  private static final int MOST_HOSTS = 1_000;

  /** A host that has made an offer. Only its {@code offer} changes once it is listed. */
  public static final class Voter {
    volatile CallerOffer offer;
    byte[] key; // null until it has answered
    private long heardMs;
  }

  final BusChannels channels;
  final ClientPlatform platform;
  private final Vertx vertx;
  private final Map<String, Voter> heard = new LinkedHashMap<>(); // this and the next two: on the context
  private String cluster = "";
  private boolean hasWarned;
  private volatile boolean areChosen;
  private volatile List<Voter> listed = List.of();

  private KnownVoters(Vertx vertx, ClientPlatform platform) {
    this.vertx = vertx;
    this.platform = platform;
    ContextInternal context = BusTransport.lastingContext((VertxInternal) vertx);
    UUID id = new UUID(platform.random().nextLong(), platform.random().nextLong());
    channels = new BusChannels(context, id.toString());
    context.runOnContext(start -> channels.listen(null).compose(open -> listen()).onSuccess(open -> ask())
        .onFailure(e -> log.warn("this node cannot find voters, because the event bus has not registered its address "
            + "({}); check the cluster manager, and restart this node", e.toString())));
  }

  /** Begins to listen at the first call. */
  public static KnownVoters of(Vertx vertx) {
    return of(vertx, ClientPlatform.REAL);
  }

  /** The platform of the first call is that of all clients of these hosts. */
  public static KnownVoters of(Vertx vertx, ClientPlatform platform) {
    return vertx.sharedData().<String, KnownVoters>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new KnownVoters(vertx, platform));
  }

  private Future<Void> listen() {
    return vertx.eventBus().consumer(CallerOffer.OFFERS, message -> CallerOffer.read(message.body())
        .ifPresent(offer -> hear(offer, platform.nowMs()))).completion();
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
        log.warn("this node ignores the cluster of the voter at {}: it is a second one, or its voters have started "
            + "again with empty directories. To use it instead of the first, restart this node", offer.host());
      }
      return;
    }
    if (!heard.containsKey(offer.id()) && heard.size() < MOST_HOSTS) {
      heard.put(offer.id(), new Voter());
      askForKey(offer.id());
    }
    Optional.ofNullable(heard.get(offer.id())).ifPresent(voter -> {
      voter.offer = offer;
      voter.heardMs = nowMs;
    });
    if (heard.values().removeIf(old -> nowMs - old.heardMs >= TOO_OLD_MS)) {
      list();
    }
  }

  private void askForKey(String id) {
    vertx.eventBus().<String>request(CallerOffer.keyAddress(id), null, new DeliveryOptions().setSendTimeout(TOO_OLD_MS))
        .map(answer -> heard.get(id).key = answer.body().getBytes(StandardCharsets.UTF_8))
        .onComplete(key -> list(), lost -> heard.remove(id)); // its next offer asks again
  }

  private void list() {
    List<Voter> withKeys = heard.values().stream().filter(voter -> voter.key != null).toList();
    listed = withKeys.isEmpty() ? listed : withKeys;
  }

  /** Whether a client of this node has tried these hosts, so that later ones need not look for others. */
  public boolean areChosen() {
    return areChosen;
  }

  public void choose() {
    areChosen = true;
  }

  /** Never empty again once there is one. It is the same list until a host comes or goes. */
  public List<Voter> all() {
    return listed;
  }
}
