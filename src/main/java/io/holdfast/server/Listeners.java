package io.holdfast.server;

import io.holdfast.access.UsersReload;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.CallerBridge;
import io.holdfast.host.Host;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.Journal;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.holdfast.python.Template;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.Endpoint;
import io.holdfast.server.settings.OtherKeys;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import io.holdfast.system.StopSteps;
import io.netty.channel.EventLoop;
import io.netty.channel.unix.Errors;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The bridge, the Python listener and the HTTP listener of a host, as its settings describe them. */
final class Listeners {
  private static final String WRONG_ADDRESS = ".*(cannot assign|can't assign|permission denied).*";

  private final Host host;
  private final Path signInFile;
  private final Terminal terminal;
  private final AuthKey key;
  private final OtherKeys otherKeys;
  private final List<Template> templates;
  private final Optional<Endpoint> bridgeAt;
  private final Optional<Endpoint> pythonAt;
  private final Optional<Endpoint> httpAt;
  private final Optional<ClusterSettings> cluster;
  private final Optional<UsersReload> users;
  private final Duration grace;
  private final Journal journal;
  private volatile Settings settings;
  private volatile Bridge bridge; // each is null unless it is open
  private volatile CallerBridge callers;
  private volatile PythonEntrance python;
  private volatile HttpEntrance http;

  Listeners(Host host, HostSetup setup, Terminal terminal) {
    this.host = host;
    this.terminal = terminal;
    settings = setup.settings;
    grace = Duration.ofMillis(settings.whole(Setting.GRACE));
    journal = setup.journal();
    signInFile = setup.data.resolve("sign-ins");
    key = setup.key;
    otherKeys = setup.otherKeys;
    templates = setup.input.templates();
    users = setup.input.users();
    cluster = setup.cluster();
    bridgeAt = settings.listening(Setting.BRIDGE);
    pythonAt = settings.listening(Setting.PYTHON);
    httpAt = settings.listening(Setting.HTTP);
  }

  /** Opens the bridge and the Python listener. */
  Future<Void> openForClients() {
    return bridgeAt.map(this::openBridge).orElseGet(Future::succeededFuture)
        .compose(opened -> pythonAt.map(this::openPython).orElseGet(Future::succeededFuture))
        .compose(opened -> openForCallers())
        .compose(opened -> requireEntrance());
  }

  /** For the nodes without a host on the application's own clustered Vert.x. */
  private Future<?> openForCallers() {
    if (cluster.isEmpty() || settings.embedding().isEmpty() || !host.vertx().isClustered()) {
      return Future.succeededFuture();
    }
    CallerBridge.LogPort port = journal instanceof ClusterJournal log
        ? new CallerBridge.LogPort(log.port(), log::cluster, taker -> log.passCallersTo(taker::accept)) : null;
    return CallerBridge.start(host, port, cluster.get().options().getHost(), settings.count(Setting.CONNECTIONS))
        .map(opened -> callers = opened);
  }

  /** Before the host has started, so that it can say how far it is. */
  Future<Void> openHttp(BooleanSupplier hasStarted) {
    return httpAt.isEmpty() ? Future.succeededFuture()
        : HttpEntrance.start(host, httpOptions(httpAt.get()), hasStarted).andThen(opened -> http = opened.result())
            .<Void>mapEmpty().recover(failure -> leftOut(Setting.HTTP, httpAt.get(), failure));
  }

  private HttpOptions httpOptions(Endpoint at) {
    HttpOptions options = new HttpOptions(key.asGiven()).setAddress(at.host(), at.port()).setOtherKey(otherKeys.other())
        .setOpenMetrics(settings.flag(Setting.HTTP_OPEN_METRICS)).setSignInFile(signInFile)
        .setConnections(settings.count(Setting.HTTP_CONNECTIONS)).setBodyBytes(settings.count(Setting.HTTP_BODY));
    users.ifPresent(file -> options.setUsers(file.users()));
    if (settings.text(Setting.TLS_KEY) != null) {
      options.setTls(path(Setting.TLS_CERTIFICATE), path(Setting.TLS_KEY));
    }
    if (settings.text(Setting.TLS_CLIENT_CA) != null) {
      options.setClientCa(path(Setting.TLS_CLIENT_CA));
    }
    ServeInput.setNamedObjects(options, settings);
    ServeInput.setProxy(options, settings);
    return options;
  }

  private Future<Void> openBridge(Endpoint at) {
    return Bridge.start(host, bridgeOptions(at))
        .andThen(opened -> bridge = opened.result())
        .<Void>mapEmpty().recover(failure -> leftOut(Setting.BRIDGE, at, failure));
  }

  private Future<Void> openPython(Endpoint at) {
    PythonOptions options = new PythonOptions(key.asGiven()).setAddress(at.host(), at.port())
        .setOtherKey(otherKeys.other()).setSealKey(otherKeys.seal())
        .setMd5(settings.flag(Setting.PYTHON_MD5)).setTemplates(templates)
        .setMessageBytes(settings.count(Setting.PYTHON_MESSAGE))
        .setConnections(settings.count(Setting.PYTHON_CONNECTIONS)).setGraceMs(settings.whole(Setting.PYTHON_GRACE));
    return PythonEntrance.start(host, options)
        .andThen(opened -> python = opened.result())
        .<Void>mapEmpty().recover(failure -> leftOut(Setting.PYTHON, at, failure));
  }

  /** The host starts without an entrance that nobody asked for, for example because another host has its address. */
  private Future<Void> leftOut(Setting setting, Endpoint at, Throwable failure) {
    if (settings.isGiven(setting) || !cannotListen(failure)) {
      return Future.failedFuture(problem(setting, at, failure));
    }
    terminal.say("there is no listener at " + at + ", the default of " + setting.key() + ": " + reason(failure)
        + "; " + (setting == Setting.HTTP ? "--http" : "--" + setting.key()) + " HOST:PORT gives it another address");
    return Future.succeededFuture();
  }

  /** A host without listeners is of use only to its cluster, or to the application that has deployed it. */
  private Future<Void> requireEntrance() {
    boolean isWanted = Stream.of(bridgeAt, pythonAt, httpAt).anyMatch(Optional::isPresent);
    return cluster.isPresent() || settings.embedding().isPresent() || !isWanted
        || bridge != null || python != null || http != null
        ? Future.succeededFuture()
        : Future.failedFuture(new UsageException("nobody could reach this host, because all its default addresses are "
            + "in use; does another host run? give this one --bridge HOST:PORT").mayPassIf(true));
  }

  /** Java and the native transport report it differently. */
  private static boolean cannotListen(Throwable failure) {
    return failure instanceof SocketException || failure instanceof UnknownHostException
        || failure instanceof Errors.NativeIoException;
  }

  private UsageException notListening(Setting setting, Endpoint at, Throwable failure) {
    return UsageException.unusable(settings.source(setting), at, reason(failure)
        + "; give an address of this machine and a free port, or port 0 for any free port")
        .mayPassIf(failure instanceof UnknownHostException unknown ? Endpoint.isOutage(unknown)
            : !reason(failure).matches(WRONG_ADDRESS));
  }

  private static String reason(Throwable failure) {
    return failure instanceof UnknownHostException ? "this host name has no address"
        : failure.getMessage().replaceFirst("^.* failed with error\\(-?\\d+\\): ", "").toLowerCase(Locale.ROOT);
  }

  private Throwable problem(Setting setting, Endpoint at, Throwable failure) {
    if (cannotListen(failure)) {
      return notListening(setting, at, failure);
    } else if (setting != Setting.PYTHON && settings.text(Setting.TLS_KEY) != null) {
      return UsageException.unusable(settings.source(Setting.TLS_CERTIFICATE), settings.text(Setting.TLS_CERTIFICATE),
          "TLS cannot start with this file, " + Setting.TLS_KEY.key() + (settings.text(Setting.TLS_CLIENT_CA) == null
          ? "" : " and " + Setting.TLS_CLIENT_CA.key()) + " (" + failure.getMessage()
          + "); give PEM files with a certificate and its private key in PKCS #8");
    }
    return failure;
  }

  private BridgeOptions bridgeOptions(Endpoint at) {
    BridgeOptions options = new BridgeOptions(key.asGiven()).setAddress(at.host(), at.port())
        .setOtherKey(otherKeys.other()).setSealKey(otherKeys.seal())
        .setFrameBytes(settings.count(Setting.FRAME)).setConnections(settings.count(Setting.CONNECTIONS))
        .setCallsInFlight(settings.count(Setting.CALLS_IN_FLIGHT)).setIdleMs(settings.whole(Setting.IDLE));
    settings.permitted(Setting.PERMITTED_INBOUND).forEach(options::addInboundPermitted);
    settings.permitted(Setting.PERMITTED_OUTBOUND).forEach(options::addOutboundPermitted);
    users.ifPresent(file -> options.setUsers(file.users()));
    if (settings.text(Setting.TLS_KEY) != null) {
      options.setTls(path(Setting.TLS_CERTIFICATE), path(Setting.TLS_KEY));
    }
    if (settings.text(Setting.TLS_CLIENT_CA) != null) {
      options.setClientCa(path(Setting.TLS_CLIENT_CA));
    }
    return options;
  }

  private String path(Setting setting) {
    return terminal.resolve(settings.text(setting)).toString();
  }

  Optional<EventLoop> pythonLoop() {
    return Optional.ofNullable(python).map(PythonEntrance::loop);
  }

  /** The address of each listener; null for one that is not open. */
  JsonObject addresses() {
    return new JsonObject()
        .put("bridge", bridge == null ? null : bridgeAt.get().withPort(bridge.port()).toString())
        .put("python", python == null ? null : pythonAt.get().withPort(python.port()).toString())
        .put("http", http == null ? null : httpAt.get().withPort(http.port()).toString());
  }

  /** Makes a link that signs in to the dashboard once; empty without the HTTP listener. */
  Optional<String> newLink() {
    return Optional.ofNullable(http).map(open -> page() + "/#once=" + open.newLink());
  }

  private String page() {
    return settings.text(Setting.HTTP_PROXY) != null ? settings.text(Setting.HTTP_PROXY)
        : (settings.text(Setting.TLS_KEY) == null ? "http://" : "https://") + httpAt.get().withPort(http.port());
  }

  /** Takes new settings, and applies their limits. */
  void use(Settings now) {
    settings = now;
    if (bridge != null) {
      bridge.setConnections(settings.count(Setting.CONNECTIONS));
    }
    if (callers != null) {
      callers.setConnections(settings.count(Setting.CONNECTIONS));
    }
    if (python != null) {
      python.setConnections(settings.count(Setting.PYTHON_CONNECTIONS));
    }
    if (http != null) {
      http.setConnections(settings.count(Setting.HTTP_CONNECTIONS));
    }
  }

  Future<Void> renewTls() {
    return (bridge == null ? Future.succeededFuture() : bridge.renewTls(bridgeOptions(bridgeAt.get())))
        .compose(renewed -> http == null ? Future.succeededFuture() : http.renewTls(httpOptions(httpAt.get())));
  }

  /**
   * Stops the listeners and their host. Clients stay for the hand-over, and HTTP reports health until the end.
   *
   * @param lastCalls runs after the tasks, which may need the application, and while workers are still connected
   */
  Future<Void> stopWithHost(Supplier<Future<?>> lastCalls) {
    return new StopSteps()
        .await(() -> host.finishTasks(grace))
        .run(() -> Optional.ofNullable(http).ifPresent(HttpEntrance::beginStop))
        .await(host::handOverInTime)
        .await(lastCalls)
        .await(host::comeToRest)
        .await(() -> Future.join(bridge == null ? Future.succeededFuture() : bridge.stop(),
            callers == null ? Future.succeededFuture() : callers.stop(),
            python == null ? Future.succeededFuture() : python.stop()))
        .await(host::stop)
        .await(() -> http == null ? Future.succeededFuture() : http.stop())
        .done();
  }
}
