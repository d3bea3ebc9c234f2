package io.holdfast.client.bridge;

import io.holdfast.client.BridgeAddress;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.PemFiles;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the sockets of a client. It reads the TLS files for each, because they may have been renewed. */
@ApiStatus.Internal
public final class BridgeDialer {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.client.BridgeDialer");

  private final Context context;
  private final NetClientOptions options = new NetClientOptions().setTcpNoDelay(true).setTcpKeepAlive(true)
      .setConnectTimeout(5_000);
  private final NetClient client;
  private boolean shouldWarn; // the files were usable the last time
  private boolean hasTlsFailed;

  /** Call this and all methods on the context. */
  public BridgeDialer(Context context, BridgeAddress address) {
    this.context = context;
    address.trustPath().ifPresent(path -> options.setSsl(true).setHostnameVerificationAlgorithm("HTTPS")
        .setTrustOptions(new PemTrustOptions().addCertPath(path)));
    address.certificate().ifPresent(files -> options.setKeyCertOptions(new PemKeyCertOptions()
        .setCertPath(files.certificatePath()).setKeyPath(files.keyPath())));
    client = context.owner().createNetClient(options);
  }

  public Future<NetSocket> connect(BridgeAddress to) {
    return (options.isSsl() ? renew() : Future.succeededFuture())
        .transform(renewedOrNot -> client.connect(to.port(), to.host())).onFailure(this::failed);
  }

  /** A socket could not be opened, or has broken. With TLS 1.3, a host refuses a certificate after the handshake. */
  public void failed(Throwable why) {
    hasTlsFailed |= options.isSsl() && !isOfNetwork(why);
  }

  /** Whether a certificate or a TLS file was ever refused, or a host did not speak TLS. */
  public boolean hasTlsFailed() {
    return hasTlsFailed;
  }

  /** Vert.x also reports a connection that closes during the handshake as an SSLHandshakeException. */
  private static boolean isOfNetwork(Throwable why) {
    return why instanceof SocketException || why instanceof UnknownHostException
        || why instanceof ClosedChannelException || why instanceof SslHandshakeTimeoutException
        || why.getCause() != null && isOfNetwork(why.getCause());
  }

  private Future<?> renew() {
    return OwnThreads.HOST.run(context, () -> {
      PemFiles files = PemFiles.read(context.owner(), options.getSslOptions());
      files.check(context.owner());
      return files.into(options.getSslOptions().copy());
    }).compose(client::updateSSLOptions).andThen(renewed -> {
      if (renewed.failed() && shouldWarn) {
        log.warn("{}; this client keeps its previous TLS files until you repair that", renewed.cause().getMessage());
      }
      shouldWarn = renewed.succeeded();
    });
  }

  public void close() {
    client.close();
  }
}
