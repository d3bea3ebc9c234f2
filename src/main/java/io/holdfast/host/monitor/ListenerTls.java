package io.holdfast.host.monitor;

import io.holdfast.object.Clock;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.PemFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a listener its TLS files when they have changed and are usable. Open connections keep theirs. Thread-safe. */
@ApiStatus.Internal
public final class ListenerTls {
  private static final Logger log = LoggerFactory.getLogger(ListenerTls.class);

  private final Vertx vertx;
  private final Clock clock;
  private final String name;
  private final Function<ServerSSLOptions, Future<?>> listener;
  private Future<Void> latest = Future.succeededFuture(); // guarded by this
  private volatile ServerSSLOptions paths;
  private volatile PemFiles inUse;
  private volatile PemFiles seen; // by the previous poll
  private volatile List<CertificateExpiry> expiries = List.of();
  private volatile String problem; // null if the files on disk are usable

  /** @param listener makes the listener use these options for new connections */
  public ListenerTls(Vertx vertx, Clock clock, String name, ServerSSLOptions paths,
      Function<ServerSSLOptions, Future<?>> listener) {
    this.vertx = vertx;
    this.clock = clock;
    this.name = name;
    this.paths = paths;
    this.listener = listener;
  }

  /** Uses these files at once, and watches them from then on. If it fails, nothing has changed. */
  public Future<Void> renew(ServerSSLOptions next) {
    return inTurn(() -> {
      PemFiles files = PemFiles.read(vertx, next);
      files.check(vertx);
      return use(next, files);
    });
  }

  /** Never fails. Polls do not pile up while the disk hangs. */
  synchronized Future<Void> poll() {
    return !latest.isComplete() ? latest.otherwiseEmpty() : inTurn(this::useIfChanged).otherwise(this::refused);
  }

  private synchronized Future<Void> inTurn(Callable<Future<Void>> step) {
    latest = latest.transform(over -> OwnThreads.HOST.run(vertx, step)).compose(applied -> applied);
    return latest;
  }

  private Future<Void> useIfChanged() throws IOException {
    PemFiles before = seen;
    seen = PemFiles.read(vertx, paths);
    if (seen.equals(inUse)) {
      problem = null;
    } else if (inUse == null || seen.equals(before)) { // half of a chain may look whole, so wait until it has settled
      X509Certificate own = seen.check(vertx).orElseThrow();
      if (inUse != null && !seen.chain().equals(inUse.chain())) {
        requireValid(own);
      }
      return use(paths, seen);
    }
    return Future.succeededFuture();
  }

  private void requireValid(X509Certificate own) throws IOException {
    try {
      own.checkValidity(new Date(clock.wallMs()));
    } catch (CertificateException e) {
      throw new IOException(seen.chain() + " is valid only from " + own.getNotBefore().toInstant() + " to "
          + own.getNotAfter().toInstant(), e);
    }
  }

  private Future<Void> use(ServerSSLOptions named, PemFiles files) throws IOException {
    List<CertificateExpiry> found = new ArrayList<>();
    for (PemFiles.PemFile file : Stream.of(files.chain(), files.trust()).filter(Objects::nonNull).toList()) {
      found.addAll(CertificateExpiry.of(file.path(), file.certificates(vertx)));
    }
    return listener.apply(files.into(named.copy())).map(applied -> {
      if (inUse != null && !files.equals(inUse)) {
        log.info("the {} listener uses the changed TLS files for new connections", name);
      }
      paths = named;
      inUse = files;
      problem = null;
      expiries = found;
      return null;
    });
  }

  private Void refused(Throwable why) {
    String now = "the TLS files cannot be used: " + why.getMessage()
        + ". The host keeps the ones that it has loaded. Repair the files before it restarts.";
    if (!now.equals(problem)) {
      log.warn("{} listener: {}", name, now);
    }
    problem = now;
    return null;
  }

  Stream<CertificateExpiry> expiries() {
    return expiries.stream();
  }

  Stream<String> problems() {
    return Stream.ofNullable(problem);
  }
}
