package io.holdfast.client.bridge;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgeAddress.Other;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.PemFiles;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the sockets of a client, and knows which hosts it can try. It reads the TLS files for each socket, because they
 * may have been renewed.
 */
@ApiStatus.Internal
public sealed class BridgeDialer permits VoterDialer {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.client.BridgeDialer");

  public final ClientPlatform platform;
  private final Context context;
  private final NetClientOptions options;
  private final NetClient client;
  private BridgeAddress given;
  private boolean shouldWarn; // the files were usable the last time
  private boolean hasTlsFailed;

  /** Call this and all methods on the context. */
  public BridgeDialer(Context context, BridgeAddress address) {
    this(context, optionsOf(address), ClientPlatform.REAL);
    given = address;
  }

  BridgeDialer(Context context, NetClientOptions options, ClientPlatform platform) {
    this.context = context;
    this.platform = platform;
    this.options = options.setTcpNoDelay(true).setTcpKeepAlive(true);
    client = context.owner().createNetClient(options);
  }

  private static NetClientOptions optionsOf(BridgeAddress address) {
    NetClientOptions options = new NetClientOptions().setConnectTimeout(5_000);
    address.trustPath().ifPresent(path -> options.setSsl(true).setHostnameVerificationAlgorithm("HTTPS")
        .setTrustOptions(new PemTrustOptions().addCertPath(path)));
    address.certificate().ifPresent(files -> options.setKeyCertOptions(new PemKeyCertOptions()
        .setCertPath(files.certificatePath()).setKeyPath(files.keyPath())));
    return options;
  }

  // ---------------------------------------------------------------- which host

  public BridgeAddress first() {
    return given;
  }

  /** The address to try when that one has failed. */
  public BridgeAddress after(BridgeAddress failed) {
    return next(failed);
  }

  /** The same hosts, the next one first. */
  public static BridgeAddress next(BridgeAddress at) {
    if (at.others().isEmpty()) {
      return at;
    }
    List<Other> after = new ArrayList<>(at.others());
    Other first = after.removeFirst();
    after.add(new Other(at.host(), at.port()));
    return new BridgeAddress(first.host(), first.port(), at.key(), at.leaseMs(), at.trustPath(), at.user(),
        at.certificate(), at.name(), after, at.patienceMs());
  }

  /** How many addresses there are. */
  public int count(BridgeAddress present) {
    return present.others().size() + 1;
  }

  /** Those of the other hosts. */
  public List<BridgeAddress> others(BridgeAddress present) {
    return Stream.iterate(present, this::after).skip(1).limit(present.others().size()).toList();
  }

  /** An address to move to although the present one works. */
  public Optional<BridgeAddress> better(BridgeAddress present) {
    return Optional.empty();
  }

  /** The {@link #better} address cannot be used now. */
  public void avoid(BridgeAddress failed) {
    // there is never a better one
  }

  /** The client has a session at that address. */
  public void works(BridgeAddress address) {
    // the order is fixed
  }

  /** Whether the hosts belong to the cluster of the client's own Vert.x. */
  public boolean isOfOwnCluster() {
    return false;
  }

  // ---------------------------------------------------------------- sockets

  public Future<HostSocket> connect(BridgeAddress to) {
    return (options.isSsl() ? renew() : Future.succeededFuture())
        .transform(renewedOrNot -> client.connect(to.port(), to.host())).onFailure(this::failed)
        .map(socket -> new HostSocket.OverTcp(socket, this::failed));
  }

  /** What the failure of a handshake means for the client. */
  public Throwable meaningOf(Throwable failure) {
    return failure;
  }

  /** A socket could not be opened, or has broken. With TLS 1.3, a host refuses a certificate after the handshake. */
  private void failed(Throwable why) {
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
