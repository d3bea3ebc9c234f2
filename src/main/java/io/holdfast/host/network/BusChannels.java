package io.holdfast.host.network;

import io.holdfast.host.link.BusTransport;
import io.holdfast.host.network.BusConnection.BusFrame;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** The {@link BusChannel}s of a node that calls, or of a host that it calls. Thread-safe. */
@ApiStatus.Internal
public final class BusChannels {
  private record Key(String node, long id) {
  }

  private final ContextInternal context;
  private final BusTransport bus;
  private final Map<Key, BusChannel> channels = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();

  /**
   * @param context on which it uses the event bus, which keeps the order only for one context
   * @param node an id that no other has
   */
  public BusChannels(ContextInternal context, String node) {
    this.context = context;
    bus = new BusTransport(context.owner(), CallerOffer.NODE_PREFIX, node);
  }

  /**
   * Call it on the context.
   *
   * @param accepted gets the channels that other nodes open, on the context; null to refuse them
   */
  public Future<Void> listen(Consumer<Channel> accepted) {
    return bus.listen((node, message) -> {
      BusFrame frame = BusFrame.read(message);
      if (frame != null) {
        received(node, frame, accepted);
      }
    });
  }

  private void received(String node, BusFrame frame, Consumer<Channel> accepted) {
    Key key = new Key(node, frame.connection());
    BusChannel known = channels.get(key);
    boolean isData = frame.kind() == BusChannel.DATA;
    if (known != null && known.eventLoop().inEventLoop()) {
      known.arrived(frame);
    } else if (known != null) {
      known.eventLoop().execute(() -> known.arrived(frame));
    } else if (isData && accepted != null && frame.position() == 0) {
      BusChannel fresh = open(key, context.nettyEventLoop());
      accepted.accept(fresh);
      fresh.arrived(frame);
    } else if (isData) {
      bus.send(node, new BusFrame(BusConnection.RESET, key.id, 0, 0, Buffer.buffer()).write());
    }
  }

  /** Opens a channel on that loop, which must be the current one. It closes if the node is not there. */
  public Channel connect(String node, EventLoop loop) {
    return open(new Key(node, ids.incrementAndGet()), loop);
  }

  private BusChannel open(Key key, EventLoop loop) {
    BusChannel channel = new BusChannel(key.id, frame -> context.emit(frame.write(), message ->
        bus.send(key.node, message).onFailure(lost -> close(key))));
    loop.register(channel);
    channel.startHeartbeats();
    channels.put(key, channel);
    channel.closeFuture().addListener(closed -> channels.remove(key));
    return channel;
  }

  private void close(Key key) {
    BusChannel channel = channels.get(key);
    if (channel != null) {
      channel.eventLoop().execute(channel::close); // not inside its write
    }
  }

  public Future<Void> close() {
    channels.keySet().forEach(this::close);
    return bus.close();
  }
}
