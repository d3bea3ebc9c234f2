package io.holdfast.host.network;

import io.holdfast.host.network.Places.Place;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.net.ConnectException;
import java.net.InetAddress;
import java.util.List;

/** Opens TCP connections for links. Runs on the core's thread. */
final class Dialer {
  /** TCP repeats its first packet after a second. A new attempt notices sooner that the network is back. */
  private static final int CONNECT_MS = 600;

  private final ContextInternal context;
  private final Places places;
  private int dialed;

  Dialer(ContextInternal context, Places places) {
    this.context = context;
    this.places = places;
  }

  /** Whether the machine has answered that nobody listens there. */
  static boolean isRefusal(Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  /** A name with several addresses is dialed at one after the other. */
  Future<Channel> connect(Place place) {
    return resolve(place.host).compose(addresses -> {
      places.resolved(place.host, addresses.stream().map(InetAddress::getHostAddress).toList());
      Future<Channel> connected = Future.failedFuture("no address");
      int first = dialed++;
      for (int i = 0; i < addresses.size(); i++) {
        InetAddress next = addresses.get(Math.floorMod(first + i, addresses.size()));
        connected = connected.recover(failed -> connect(next, place.port));
      }
      return connected;
    });
  }

  /** With the resolver of Java, as the log and Hazelcast do it. */
  Future<List<InetAddress>> resolve(String host) {
    InetAddress numeric = NetUtil.createInetAddressFromIpAddressString(host);
    return numeric != null ? context.succeededFuture(List.of(numeric))
        : context.executeBlocking(() -> List.of(InetAddress.getAllByName(host)), false);
  }

  private Future<Channel> connect(InetAddress address, int port) {
    Promise<Channel> connected = context.promise();
    ChannelFuture attempt = new Bootstrap().group(context.nettyEventLoop()).channel(NioSocketChannel.class)
        .disableResolver().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
        .handler(new ChannelInboundHandlerAdapter()).connect(address, port);
    attempt.addListener(done -> connected.complete(done.isSuccess() ? attempt.channel() : null, done.cause()));
    return connected.future();
  }
}
