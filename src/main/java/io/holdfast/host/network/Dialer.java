package io.holdfast.host.network;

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
import java.net.ConnectException;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** Opens TCP connections for links. Runs on the core's thread. */
record Dialer(CoreThread core) {
  /** TCP repeats its first packet after a second. A new attempt notices sooner that the network is back. */
  private static final int CONNECT_MS = 600;

  /** Whether the machine has answered that nobody listens there. */
  static boolean isRefusal(Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  /** With the resolver of Java, as the log and Hazelcast do it. A host with both kinds of addresses counts once. */
  Future<List<InetAddress>> resolve(String host) {
    InetAddress numeric = NetUtil.createInetAddressFromIpAddressString(host);
    return numeric != null ? Future.succeededFuture(List.of(numeric)) : core.blocking(() -> {
      InetAddress[] all = InetAddress.getAllByName(host);
      return Stream.of(all).filter(address -> address.getClass() == all[0].getClass()).distinct().toList();
    });
  }

  Future<Channel> connect(InetAddress address, int port) {
    Promise<Channel> connected = Promise.promise();
    ChannelFuture attempt = new Bootstrap().group(core.loop).channel(NioSocketChannel.class)
        .disableResolver().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
        .handler(new ChannelInboundHandlerAdapter()).connect(address, port);
    attempt.addListener(done -> connected.complete(done.isSuccess() ? attempt.channel() : null, done.cause()));
    return connected.future();
  }
}
