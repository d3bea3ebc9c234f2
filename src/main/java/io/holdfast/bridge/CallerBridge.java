package io.holdfast.bridge;

import io.holdfast.host.Host;
import io.holdfast.host.cluster.Role;
import io.holdfast.host.link.BusTransport;
import io.holdfast.host.network.BusChannels;
import io.holdfast.host.network.CallerOffer;
import io.holdfast.system.RandomBytes;
import io.holdfast.system.StopSteps;
import io.holdfast.wire.AuthProof;
import io.netty.channel.ChannelException;
import io.netty.channel.IoEventLoop;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The bridge for the nodes of a clustered Vert.x that have no host. It has no port of its own: connections come from
 * the port of the log, or as {@link BusChannels}. Its key is drawn at each start, and a {@link CallerOffer} leads
 * to it.
 */
@ApiStatus.Internal
public final class CallerBridge {
  private static final long LEASE_MS = 10_000;
  /** Callers ping twice a second. The lease of one that is paused or cut off begins after this time. */
  private static final long SILENT_MS = 5_000;
  private static final long LONGEST_DEPARTURE_MS = 2_000;
  /** How soon callers hear that this host leads. */
  private static final long LOOK_EVERY_MS = 100;

  /**
   * The log of a host.
   *
   * @param cluster gives the id of its cluster
   * @param passCallersTo has its port give up the connections of callers, of which it has read the first byte
   */
  public record LogPort(int port, Supplier<String> cluster, Consumer<Consumer<SocketChannel>> passCallersTo) {
  }

  private final Host host;
  private final LogPort log; // null if the host has no log
  private final String address;
  private final ContextInternal context;
  private final EventBus bus;
  private final String id = UUID.randomUUID().toString();
  private final String key = AuthProof.base64(RandomBytes.of(AuthProof.CHALLENGE_BYTES));
  private final BusChannels channels;
  private final boolean usesPort;
  private volatile Bridge bridge;
  private final List<MessageConsumer<Object>> consumers = new CopyOnWriteArrayList<>();
  private long timer;
  private CallerOffer published;
  private long publishedMs;

  private CallerBridge(Host host, LogPort log, String address) {
    this.host = host;
    this.log = log;
    this.address = address;
    context = BusTransport.lastingContext((VertxInternal) host.vertx());
    bus = host.vertx().eventBus();
    channels = new BusChannels(context, id);
    // The port has no TLS for callers, and gives channels that a native transport cannot take.
    usesPort = log != null && BusTransport.isPlainText(host.vertx())
        && context.nettyEventLoop() instanceof IoEventLoop loop && loop.isCompatible(NioIoHandle.class);
  }

  /**
   * @param log null if the host has no log
   * @param address the name or IP address of the host in its cluster
   */
  public static Future<CallerBridge> start(Host host, LogPort log, String address, int connections) {
    CallerBridge callers = new CallerBridge(host, log, address);
    BridgeOptions options = new BridgeOptions(callers.key.getBytes(StandardCharsets.US_ASCII))
        .setConnections(connections).setIdleMs(SILENT_MS);
    return Bridge.startForCallers(host, options)
        .compose(bridge -> Future.<Void>future(open -> callers.context.runOnContext(there ->
            callers.open(bridge).onComplete(open)))).map(callers);
  }

  private Future<Void> open(Bridge started) {
    bridge = started;
    if (usesPort) {
      log.passCallersTo.accept(this::accept);
    }
    consumers.add(bus.consumer(CallerOffer.keyAddress(id), asked -> asked.reply(key)));
    consumers.add(bus.consumer(CallerOffer.ASK, asked -> published = null));
    return channels.listen(bridge::acceptHere)
        .compose(listening -> Future.all(consumers.stream().map(MessageConsumer::completion).toList())).map(all -> {
          timer = context.setPeriodic(LOOK_EVERY_MS, tick -> publishIfDue());
          publishIfDue();
          return null;
        });
  }

  private void accept(SocketChannel connection) {
    try {
      bridge.acceptFromLog(new NioSocketChannel(connection));
    } catch (ChannelException closed) {
      // the log has closed it, because it stops
    }
  }

  private boolean leads() {
    return host.role().filter(Role.Leader.class::isInstance).isPresent();
  }

  private void publishIfDue() {
    CallerOffer offer = new CallerOffer(id, log == null ? "" : log.cluster.get(), address,
        usesPort ? log.port : 0, host.sessions().allowedLeaseMs(LEASE_MS),
        leads());
    long nowMs = host.clock().nowMs();
    boolean isDue = published == null || nowMs - CallerOffer.EVERY_MS >= publishedMs;
    if (isDue ? host.reachesLeader() : !offer.equals(published)) {
      published = offer;
      publishedMs = nowMs;
      bus.publish(CallerOffer.OFFERS, offer.write());
    }
  }

  /** As {@link Bridge#setConnections}. */
  public void setConnections(int most) {
    bridge.setConnections(most);
  }

  /** Completes when the callers have left for the new leader, but after a moment at the latest. */
  private Future<Void> awaitDepartures(long untilMs) {
    return bridge.connections() == 0 || leads() || host.clock().nowMs() >= untilMs ? Future.succeededFuture()
        : context.timer(LOOK_EVERY_MS).compose(later -> awaitDepartures(untilMs));
  }

  /** As {@link Bridge#stop}. Call it after the hand-over. */
  public Future<Void> stop() {
    return new StopSteps().await(() -> awaitDepartures(host.clock().nowMs() + LONGEST_DEPARTURE_MS))
        .run(() -> host.vertx().cancelTimer(timer)).awaitAll(consumers, MessageConsumer::unregister)
        .await(bridge::stop).await(channels::close).done();
  }
}
