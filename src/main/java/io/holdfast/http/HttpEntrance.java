package io.holdfast.http;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.MissingDependency;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.EntranceStats;
import io.holdfast.host.monitor.ListenerTls;
import io.holdfast.model.Arguments;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.holdfast.wire.ConnectionLimiter;
import io.holdfast.wire.SlicedWrites;
import io.holdfast.wire.VanishedPeers;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entrance for browsers, monitoring and programs that speak HTTP: a page that shows what is stuck, metrics, health,
 * and calls on objects. It works as soon as the host begins to start, so that it can say how far it is. On an
 * event loop, wait for the start instead: there {@code Host.of} does not find the host at once.
 *
 * <pre>{@code
 * Future<Host> starting = Host.start(vertx, hostOptions);
 * HttpEntrance.start(Host.of(vertx).get(), new HttpOptions(key)).onSuccess(http -> … http.port() …);
 * }</pre>
 *
 * An application with a web server of its own can have the same below a path of its own:
 *
 * <pre>{@code
 * router.route("/holdfast/*").subRouter(HttpEntrance.mounted(host, new HttpOptions(key)).router());
 * }</pre>
 */
public final class HttpEntrance {
  static final String SIGNED_IN = "holdfast.signedIn";
  private static final Logger log = LoggerFactory.getLogger(HttpEntrance.class);
  private static final int STRANGER_BODY_BYTES = 4 << 10;
  private static final long SWEEP_EVERY_MS = 1_000;
  private static final long CLOSE_MS = 2_000;

  private final Host host;
  private final HttpOptions options;
  private final ConnectionLimiter limiter;
  private final Requests requests;
  private final SignIns signIns;
  private final Calls calls;
  private final LiveOverview live;
  private final StateRoutes states;
  private final Health health;
  private final BodyMemory bodies;
  private final Router router;
  private final Set<HttpConnection> strangers = ConcurrentHashMap.newKeySet();
  private final long sweep;
  private final Runnable leaveMetrics;
  private HttpServer server; // null when it is mounted
  private volatile ListenerTls tls; // likewise, or without TLS
  private MetricsPage metrics; // guarded by this; null until somebody asks

  /** @param onlyHere whether nobody beyond this machine reaches it */
  private HttpEntrance(Host host, HttpOptions given, boolean onlyHere, BooleanSupplier hasStarted) {
    this.host = host;
    options = new HttpOptions(given);
    limiter = new ConnectionLimiter(log, "limits.http.connections", options.connections, options.strangers,
        host.clock()::nowMs);
    requests = new Requests(options);
    signIns = new SignIns(host, options, requests, limiter);
    calls = new Calls(host, options);
    live = new LiveOverview(host, options, calls);
    states = new StateRoutes(host, options, calls);
    health = new Health(host, options.loopMs, hasStarted);
    bodies = new BodyMemory(host.frameMemory(), options.bodyBytes);
    router = routes(onlyHere);
    sweep = host.vertx().setPeriodic(SWEEP_EVERY_MS, tick -> {
      signIns.sweep();
      bodies.sweep();
    });
    leaveMetrics = host.metrics().add(() -> new EntranceStats("http", limiter.connections(), limiter.received(),
        limiter.sent(), limiter.refusals() + options.users.refusals()));
  }

  /**
   * Starts to accept connections, also before the host has started.
   *
   * @return fails if the address is in use, the certificate cannot be read, or others could listen in, and with
   *     {@link MissingDependency} without {@code io.vertx:vertx-web}
   */
  public static Future<HttpEntrance> start(Host host, HttpOptions options) {
    return start(host, options, () -> true);
  }

  /** As above. @param hasStarted whether the rest of the process has; before that, health says that it is not ready */
  @ApiStatus.Internal
  public static Future<HttpEntrance> start(Host host, HttpOptions options, BooleanSupplier hasStarted) {
    try {
      MissingDependency.require("io.vertx.ext.web.Router", "the HTTP entrance", "io.vertx:vertx-web");
    } catch (MissingDependency e) {
      return Future.failedFuture(e);
    }
    HttpOptions own = new HttpOptions(options);
    return OwnThreads.HOST.run(host.vertx(), () -> {
      own.refusal().ifPresent(why -> {
        throw new IllegalArgumentException(why);
      });
      return own.proxy == null && own.isLoopback();
    }).compose(onlyHere -> {
      HttpEntrance entrance = new HttpEntrance(host, own, onlyHere, hasStarted);
      return entrance.signIns.open().compose(read -> entrance.listen())
          .recover(e -> entrance.stop().transform(stopped -> Future.failedFuture(e)));
    });
  }

  /**
   * The entrance without a server: mount its {@link #router} in that of an application. The application takes care of
   * TLS and of limits for connections.
   */
  public static HttpEntrance mounted(Host host, HttpOptions options) {
    return new HttpEntrance(host, options, false, () -> true);
  }

  static String version() {
    String version = HttpEntrance.class.getPackage().getImplementationVersion();
    return "holdfast/" + (version == null ? "development" : version);
  }

  // ---------------------------------------------------------------- connections

  private Future<HttpEntrance> listen() {
    server = host.vertx().createHttpServer(options.server());
    return server.connectionHandler(this::connected).requestHandler(router).listen()
        .compose(open -> options.isTls() ? watchTls() : Future.succeededFuture()).map(this);
  }

  private Future<Void> watchTls() {
    tls = new ListenerTls(host.vertx(), host.clock(), "HTTP", options.server().getSslOptions(),
        next -> server.updateSSLOptions(next, true));
    return host.certificates().add(tls);
  }

  private void connected(HttpConnection connection) {
    Channel channel = ((HttpServerConnection) connection).channelHandlerContext().channel();
    VanishedPeers.notice(channel);
    SlicedWrites.ifEncrypted(channel);
    HoldfastException full = limiter.enter();
    if (full != null) {
      limiter.refused(connection.remoteAddress().hostAddress(), "was refused: " + full);
      connection.close();
      return;
    }
    strangers.add(connection);
    long timer = host.vertx().setTimer(options.strangerMs, late -> {
      if (strangers.contains(connection)) {
        connection.shutdown(CLOSE_MS, TimeUnit.MILLISECONDS);
      }
    });
    connection.closeHandler(gone -> {
      host.vertx().cancelTimer(timer);
      limiter.leave(strangers.remove(connection));
    });
  }

  private void count(RoutingContext request) {
    request.addEndHandler(done -> {
      limiter.received((int) request.request().bytesRead());
      limiter.sent((int) request.response().bytesWritten());
      if (request.get(SIGNED_IN) != null) {
        knows(request.request().connection());
      }
    });
    request.next();
  }

  /** Whoever uses the connection has signed in: it may stay open. */
  private void knows(HttpConnection connection) {
    if (strangers.remove(connection)) {
      limiter.authenticated();
    }
  }

  // ---------------------------------------------------------------- routes

  private Router routes(boolean onlyHere) {
    Router routes = Router.router(host.vertx());
    routes.route().handler(Requests::protect).handler(Requests::requireAddress).handler(this::count)
        .failureHandler(request -> HttpAnswers.failure(request, options.bodyBytes));
    page(routes, "/health/live").method(HttpMethod.OPTIONS).handler(health::live);
    page(routes, "/health/ready").method(HttpMethod.OPTIONS).handler(health::ready);
    routes.options("/").handler(health::ready); // what HAProxy asks unless it is told what to ask
    routes.route().handler(requests::requireCertificate);
    if (options.openMetrics) { // also under the names that monitoring uses
      page(routes, "/metrics").handler(this::showMetrics);
    }
    routes.route().handler(requests::requireOwnName);
    if (!onlyHere) {
      page(routes, "/metrics").handler(this::requireSignedIn).handler(this::noteUse).handler(this::requireStats);
    }
    page(routes, "/metrics").handler(this::showMetrics);
    api(routes);
    routes.route().method(HttpMethod.GET).method(HttpMethod.HEAD).handler(new PageFiles());
    return routes;
  }

  /** Something to look at. Monitoring may ask for its head only. */
  private static Route page(Router routes, String path) {
    return routes.route(path).method(HttpMethod.GET).method(HttpMethod.HEAD);
  }

  private void api(Router routes) {
    routes.route("/api/*").handler(requests::requireOwnOrigin).handler(Requests::takeAsJson);
    routes.get("/api/session").handler(this::requireSignedIn).handler(signIns::show); // It renews no lease.
    routes.post("/api/session").handler(body(STRANGER_BODY_BYTES)).handler(signIns::step);
    routes.delete("/api/session").handler(signIns::signOut);
    routes.route("/api/*").handler(this::requireSignedIn).handler(this::noteUse);
    routes.get("/api/overview").handler(request -> calls.get(request, "overview"));
    routes.get("/api/live").handler(live::open);
    routes.get("/api/clients").handler(request -> calls.get(request, "clients"));
    routes.get("/api/objects").handler(request -> calls.get(request, "list"));
    routes.get("/api/objects/:name").handler(calls::describe);
    routes.getWithRegex(ObjectPaths.OBJECT).handler(ObjectPaths::object).handler(calls::describe);
    routes.get("/api/states").handler(states::search);
    routes.get("/api/search/:type").handler(ObjectPaths::actors).handler(states::page);
    routes.get("/api/totals/:type").handler(ObjectPaths::actors).handler(states::totals);
    routes.get("/api/states/:name").handler(states::read);
    routes.get("/api/states/:name/live").handler(states::follow);
    routes.get("/api/states/:name/entries").handler(states::entries);
    routes.getWithRegex(ObjectPaths.ACTOR + "state").handler(ObjectPaths::actor).handler(states::read);
    routes.getWithRegex(ObjectPaths.ACTOR + "live").handler(ObjectPaths::actor).handler(states::follow);
    routes.getWithRegex(ObjectPaths.ACTOR + "entries").handler(ObjectPaths::actor).handler(states::entries);
    routes.get("/api/openapi.json").handler(this::describe);
    withBody(() -> routes.post("/api/summaries")).handler(calls::summarize);
    withBody(() -> routes.post("/api/permitted")).handler(PermittedCalls::answer);
    withBody(() -> routes.post("/api/host/:operation")).handler(calls::post);
    withBody(() -> routes.post("/api/objects/:name/:operation")).handler(calls::post);
    withBody(() -> routes.postWithRegex(ObjectPaths.OBJECT + "/" + ObjectPaths.OPERATION))
        .handler(ObjectPaths::objectOfCall).handler(calls::post);
    withBody(() -> routes.postWithRegex(ObjectPaths.ACTOR + ObjectPaths.OPERATION))
        .handler(ObjectPaths::actor).handler(calls::post);
    routes.route("/api/*").handler(request -> HttpAnswers.error(request, new NoSuchOperation(
        "there is no such address; api/openapi.json lists all")));
  }

  private void describe(RoutingContext request) {
    calls.apis().describe(request, List.of())
        .compose(actors -> OwnThreads.HOST.run(request.vertx(), () -> OpenApi.of(host.types(), actors).toBuffer()))
        .onSuccess(page -> HttpAnswers.json(request, 200, page)).onFailure(request::fail);
  }

  /** Makes the route twice, because Vert.x lets no handler of ours stand before the one that reads the body. */
  private Route withBody(Supplier<Route> route) {
    route.get().handler(bodies::reserve);
    return route.get().handler(body(options.bodyBytes)).handler(bodies::arrived);
  }

  private void showMetrics(RoutingContext request) {
    OwnThreads.HOST.run(request.vertx(), this::metrics).compose(MetricsPage::text)
        .onSuccess(text -> request.response().putHeader(HttpHeaders.CONTENT_TYPE, MetricsPage.FORMAT).end(text))
        .onFailure(request::fail);
  }

  private synchronized MetricsPage metrics() {
    if (metrics == null) {
      metrics = new MetricsPage(host, options.namedObjects);
    }
    return metrics;
  }

  /** The metrics are as secret as the answer to this call. */
  private void requireStats(RoutingContext request) {
    calls.call(request, "", "stats", Arguments.none()).answer().onSuccess(allowed -> request.next())
        .onFailure(request::fail);
  }

  private static BodyHandler body(int bytes) {
    return BodyHandler.create(false).setBodyLimit(bytes);
  }

  private void requireSignedIn(RoutingContext request) {
    Future<SignedIn> who = signIns.of(request);
    boolean holdsBody = !who.isComplete() && !request.request().isEnded();
    if (holdsBody) {
      request.request().pause();
    }
    who.onComplete(found -> {
      if (holdsBody) {
        request.request().resume();
      }
      if (found.failed()) {
        turnAway(request, found.cause());
      } else if (!request.response().closed()) {
        request.put(SIGNED_IN, found.result()).next();
      }
    });
  }

  private void turnAway(RoutingContext request, Throwable why) {
    boolean hasToken = Bearers.shown(request).isPresent();
    HttpConnection connection = request.request().connection();
    if (hasToken && strangers.contains(connection)) { // Otherwise such connections could take the places of new ones.
      if (request.request().version() != HttpVersion.HTTP_2) {
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
      }
      request.addEndHandler(done -> connection.shutdown(CLOSE_MS, TimeUnit.MILLISECONDS));
    }
    if (why instanceof Denied denied) {
      request.response().putHeader("WWW-Authenticate",
          "Bearer realm=\"holdfast\"" + (hasToken ? ", error=\"invalid_token\"" : ""));
      HttpAnswers.error(request, HttpAnswers.NOT_SIGNED_IN, denied);
    } else {
      request.fail(why);
    }
  }

  private void noteUse(RoutingContext request) {
    SignedIn known = request.get(SIGNED_IN);
    knows(request.request().connection());
    known.asked();
    request.addEndHandler(done -> known.answered(host.clock().nowMs()));
    request.next();
  }

  // ---------------------------------------------------------------- what others use

  /** The routes, to mount in the router of an application. */
  public Router router() {
    return router;
  }

  /**
   * Uses the certificates of these options for new connections. Has no effect without TLS. Files that are replaced at
   * the same path take effect without this call.
   *
   * @return fails if they cannot be read; then the entrance goes on with those that it has
   */
  public Future<Void> renewTls(HttpOptions with) {
    return tls == null || !with.isTls() ? Future.succeededFuture() : tls.renew(with.server().getSslOptions());
  }

  /** The port that it listens at. */
  public int port() {
    return server.actualPort();
  }

  /** Whether somebody looks at the overview. */
  boolean isLive() {
    return live.isWorking();
  }

  /** The current number of connections. */
  public int connections() {
    return limiter.connections();
  }

  /** Changes the most connections at a time. Those above a new limit stay. */
  public void setConnections(int most) {
    limiter.setMostConnections(most);
  }

  /**
   * A token that signs in once, within ten minutes, with all permissions: append {@code #once=} and the token to the
   * address of the page. The token before is void.
   */
  public String newLink() {
    return signIns.newLink();
  }

  /** Call this when the process is about to stop: health says so from now on, and live pages are closed. */
  public void beginStop() {
    health.stopping();
    live.close();
    states.close();
  }

  /** Stops accepting connections, cancels waiting calls and ends all sessions. The host keeps running. */
  public Future<Void> stop() {
    return new StopSteps().run(this::beginStop).run(() -> host.vertx().cancelTimer(sweep)).run(leaveMetrics)
        .await(signIns::close).run(this::closeMetrics).run(() -> host.certificates().remove(tls))
        .await(() -> server == null ? Future.succeededFuture() : server.shutdown(CLOSE_MS, TimeUnit.MILLISECONDS))
        .done();
  }

  private synchronized void closeMetrics() {
    if (metrics != null) {
      metrics.close();
    }
  }
}
