package io.holdfast.host.monitor;

import io.holdfast.object.Clock;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The certificates that the listeners of a host use: renews them, and says when they expire. Thread-safe. */
@ApiStatus.Internal
public final class HostCertificates {
  /** A file of issuers may have hundreds, which must not crowd out other findings. */
  private static final int MOST_WARNINGS = 3;

  private final Vertx vertx;
  private final Clock clock;
  private final List<ListenerTls> listeners = new CopyOnWriteArrayList<>();

  public HostCertificates(Vertx vertx, Clock clock) {
    this.vertx = vertx;
    this.clock = clock;
  }

  /** Watches the files of an open listener, until it is removed or ends with the calling verticle. Never fails. */
  public Future<Void> add(ListenerTls listener) {
    listeners.add(listener);
    ((ContextInternal) vertx.getOrCreateContext()).closeFuture().future().onComplete(closed -> remove(listener));
    return listener.poll();
  }

  public void remove(ListenerTls listener) {
    listeners.remove(listener);
  }

  /** Looks for changed files. The host calls this every second. */
  public Future<?> poll() {
    return Future.join(listeners.stream().map(ListenerTls::poll).toList());
  }

  /** The time until the first certificate expires; NaN without TLS. */
  public double secondsLeft() {
    return expiries().findFirst().map(first -> (first.untilMs() - clock.wallMs()) / 1000.0).orElse(Double.NaN);
  }

  /** A sentence for each certificate that expires soon or has expired, the earliest first. */
  public Stream<String> expiring() {
    long wallMs = clock.wallMs();
    return expiries().filter(each -> each.isNear(wallMs)).map(each -> each.warning(wallMs));
  }

  /** A sentence for each set of files that cannot be used. */
  public Stream<String> failedRenewals() {
    return listeners.stream().flatMap(ListenerTls::problems).distinct();
  }

  Stream<Overview.Stuck> findings(Overview.Node host) {
    String beginning = "Certificate of host " + (host.address().isEmpty() ? host.id() : host.address()) + ": ";
    return Stream.concat(failedRenewals(), expiring().limit(MOST_WARNINGS))
        .map(text -> Finding.CERTIFICATE.with(List.of(), List.of(), beginning + text, 0, 0));
  }

  private Stream<CertificateExpiry> expiries() {
    return listeners.stream().flatMap(ListenerTls::expiries).distinct()
        .sorted(Comparator.comparingLong(CertificateExpiry::untilMs));
  }
}
