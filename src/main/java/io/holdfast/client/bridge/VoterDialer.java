package io.holdfast.client.bridge;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.bridge.KnownVoters.Voter;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.network.CallerOffer;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetClientOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Connects a node without a host to its {@link KnownVoters}. There are two routes to each: the port of its log, and the
 * event bus. The client prefers the port, and the leader, because any other host passes each call on.
 */
@ApiStatus.Internal
public final class VoterDialer extends BridgeDialer {
  /** A firewall may drop the packets, and the event bus has to be tried within the lease. */
  private static final int CONNECT_MS = 1_000;
  /** For so long, a route that has failed comes after the others. */
  private static final long AVOIDED_MS = 10_000;

  private static final class Route {
    private final BridgeAddress address;
    private final boolean isPort;
    private final Voter voter;
    private long avoidedUntilMs = Long.MIN_VALUE;

    Route(Voter voter, boolean isPort, long leaseMs) {
      CallerOffer offer = voter.offer;
      this.voter = voter;
      this.isPort = isPort;
      address = BridgeAddress.of(isPort ? offer.host() : "the host at " + offer.host() + " on the event bus",
          isPort ? offer.port() : 0, voter.key).withLeaseMs(leaseMs < 0 ? offer.leaseMs() : leaseMs);
    }
  }

  private final ContextInternal context;
  private final KnownVoters voters;
  private final long leaseMs;
  private List<Voter> known = List.of();
  private List<Route> routes = List.of();
  private Route working; // that of the latest session; null before the first
  private boolean prefersPort = true;

  /** @param leaseMs negative for that of the offers */
  public VoterDialer(ContextInternal context, KnownVoters voters, long leaseMs) {
    super(context, new NetClientOptions().setConnectTimeout(CONNECT_MS), voters.platform);
    this.context = context;
    this.voters = voters;
    this.leaseMs = leaseMs;
  }

  private List<Route> routes() {
    List<Voter> now = voters.all();
    if (now != known) {
      known = now;
      routes = now.stream().flatMap(voter -> voter.offer.port() == 0 ? Stream.of(routeOf(voter, false))
          : Stream.of(routeOf(voter, true), routeOf(voter, false))).toList();
    }
    return routes;
  }

  private Route routeOf(Voter voter, boolean isPort) {
    return routes.stream().filter(old -> old.voter == voter && old.isPort == isPort).findAny()
        .orElseGet(() -> new Route(voter, isPort, leaseMs));
  }

  private Optional<Route> find(BridgeAddress address) {
    return routes().stream().filter(route -> route.address == address).findAny();
  }

  @Override
  public BridgeAddress first() {
    long nowMs = platform.nowMs();
    return routes().stream().min(Comparator.<Route>comparingLong(route -> Math.max(nowMs, route.avoidedUntilMs))
        .thenComparing(route -> route.isPort != prefersPort).thenComparing(route -> !route.voter.offer.leads()))
        .orElseThrow().address;
  }

  @Override
  public BridgeAddress after(BridgeAddress failed) {
    avoid(failed);
    prefersPort &= working != null;
    return first();
  }

  @Override
  public void avoid(BridgeAddress failed) {
    find(failed).ifPresent(route -> route.avoidedUntilMs = platform.nowMs() + AVOIDED_MS);
  }

  @Override
  public void works(BridgeAddress address) {
    working = find(address).orElse(working);
    prefersPort = working == null || working.isPort;
  }

  @Override
  public int count(BridgeAddress present) {
    return routes().size();
  }

  @Override
  public List<BridgeAddress> others(BridgeAddress present) {
    return routes().stream().filter(route -> route.address != present && route.isPort == prefersPort)
        .map(route -> route.address).toList();
  }

  @Override
  public Optional<BridgeAddress> better(BridgeAddress present) {
    boolean isAtLeader = find(present).filter(route -> route.voter.offer.leads()).isPresent();
    long nowMs = platform.nowMs();
    return routes.stream().filter(route -> route.voter.offer.leads() && route.avoidedUntilMs <= nowMs
        && (route.isPort ? !isAtLeader || !prefersPort : !isAtLeader && !prefersPort)).findFirst()
        .map(route -> route.address);
  }

  @Override
  public Future<HostSocket> connect(BridgeAddress to) {
    return find(to).map(route -> route.isPort ? super.connect(to) : context.<HostSocket>succeededFuture(
        new HostSocket.OverBus(voters.channels.connect(route.voter.offer.id(), context.nettyEventLoop()), context)))
        .orElseGet(() -> context.failedFuture("it no longer answers on the event bus"));
  }

  /** A host that has started again has another key, which its next offer brings. */
  @Override
  public Throwable meaningOf(Throwable failure) {
    return failure instanceof Denied ? new Unavailable("the host has started again since its last offer") : failure;
  }

  @Override
  public boolean isOfOwnCluster() {
    return true;
  }
}
