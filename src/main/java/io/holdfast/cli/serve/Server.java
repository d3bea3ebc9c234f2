package io.holdfast.cli.serve;

import io.holdfast.access.NamePattern;
import io.holdfast.access.UsersReload;
import io.holdfast.actor.Actors;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.settings.AuthKey;
import io.holdfast.cli.settings.ClusterSettings;
import io.holdfast.cli.settings.Declaration;
import io.holdfast.cli.settings.Endpoint;
import io.holdfast.cli.settings.LogLevels;
import io.holdfast.cli.settings.OtherKeys;
import io.holdfast.cli.settings.PrivateFiles;
import io.holdfast.cli.settings.Setting;
import io.holdfast.cli.settings.Settings;
import io.holdfast.cli.terminal.ExitCode;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.cli.terminal.StopSignal;
import io.holdfast.cli.terminal.Terminal;
import io.holdfast.cli.terminal.UsageException;
import io.holdfast.cli.terminal.VersionText;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.Cluster;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOptions;
import io.holdfast.host.hazelcast.ClusterPorts.PortTaken;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.ReplayProgress;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.HandoffBatch;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.holdfast.python.Template;
import io.holdfast.system.OwnThreads;
import io.holdfast.system.StopSteps;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.netty.channel.unix.Errors;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.tracing.TracingOptions;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The process of {@code holdfast serve}: starts a host and its listeners from the settings, and stops them. */
final class Server {
  /** With only one, a long operation would hold up every client. */
  private static final int FEWEST_LOOPS = 2;
  /** A small call takes less, and waking a thread that sleeps takes about as long. */
  private static final long SPIN_NANOS = 50_000;
  /** A start that takes longer prints its progress. */
  private static final long TELL_AFTER_MS = 2_000;
  /** How often a host that waits for its cluster may say so. */
  private static final long TELL_EVERY_MS = 5_000;
  private static final long LOOK_FOR_CLASSES_MS = 200;

  private static final String WRONG_ADDRESS = ".*(cannot assign|can't assign|permission denied).*";

  /** More removed objects are only counted. */
  private static final int MOST_NAMED = 10;
  /** Somebody who changes a permission waits for it; looking at a file once a second costs nothing. */
  private static final long USERS_CHECK_MS = 1_000;

  private volatile Settings settings;
  private final List<NamePattern> fresh;
  private final Terminal terminal;
  private final Systemd systemd;
  private final List<ObjectType> types;
  private volatile Map<Declaration, Optional<ObjectType>> declared;
  private final Actors actors;
  private final Path data;
  private final AuthKey key;
  private final OtherKeys otherKeys;
  private final List<Template> templates;
  private final Optional<Endpoint> bridgeAt;
  private final Optional<Endpoint> pythonAt;
  private final Optional<Endpoint> httpAt;
  private final Optional<ClusterSettings> cluster;
  private final Optional<UsersReload> users;
  private final Journal journal;
  private final LogLevels logLevels = new LogLevels();
  private final Promise<SettingsReload> reload = Promise.promise(); // when the host has started
  private Vertx vertx;
  private Host host;
  private PostponedObjects postponed; // set with the host
  private Bridge bridge;
  private PythonEntrance python;
  private HttpEntrance http;
  private long bytesTold; // belongs to the thread that tells the progress of a host that is alone
  private volatile boolean listening; // all listeners are open, and the declared objects are there

  /** Checks as much as possible before anything starts. */
  private Server(Settings settings, List<NamePattern> fresh, Terminal terminal) {
    this.settings = settings;
    this.fresh = fresh;
    this.terminal = terminal;
    systemd = new Systemd(terminal, System::nanoTime);
    bridgeAt = settings.listening(Setting.BRIDGE);
    pythonAt = settings.listening(Setting.PYTHON);
    httpAt = settings.listening(Setting.HTTP);
    ServeInput input = ServeInput.read(settings, terminal);
    settings.warnings().forEach(terminal::say);
    logLevels.apply(settings.texts(Setting.LOG_LEVELS));
    types = input.types();
    declared = input.declared();
    actors = input.actors();
    templates = input.templates();
    cluster = input.cluster();
    users = input.users();
    input.watchSpelling(line -> LogLevels.logger("Server").warn("{}", line));
    data = PrivateFiles.directory(terminal.resolve(settings.text(Setting.DATA)), settings.source(Setting.DATA));
    key = AuthKey.ofHost(terminal, settings.text(Setting.AUTHKEY_FILE), settings.source(Setting.AUTHKEY_FILE), data);
    otherKeys = OtherKeys.of(settings, terminal);
    cluster.ifPresent(joined -> joined.check(otherKeys.with(key),
        Optional.ofNullable(settings.text(Setting.ACCESS_USERS))));
    cluster.ifPresent(joined -> Stream.of(bridgeAt, pythonAt, httpAt).flatMap(Optional::stream)
        .forEach(entrance -> joined.options().addReservedPort(entrance.port())));
    journal = settings.flag(Setting.IN_MEMORY) || cluster.filter(ClusterSettings::hasNoJournal).isPresent()
        ? new MemoryJournal() : openJournal();
  }

  private Journal openJournal() {
    Path directory = data.resolve("journal");
    JournalOptions options = settings.formerLimits().applyTo(new JournalOptions(directory))
        .setSnapshotBytes(settings.whole(Setting.JOURNAL_SNAPSHOT_BYTES))
        .setSpillBytes(settings.whole(Setting.JOURNAL_SPILL_BYTES));
    try {
      DiskJournal.Surroundings surroundings = DiskJournal.Surroundings.of(directory, Server::inOneBurst, this::tell);
      return cluster.isEmpty() ? DiskJournal.open(options, surroundings) : ClusterJournal.open(options, surroundings,
          cluster.get().options().getHost(), cluster.get().logPort(), cluster.get().options().getIdentity());
    } catch (BadJournal bad) {
      throw problem(bad);
    }
  }

  private UsageException problem(BadJournal bad) {
    return new UsageException(settings.source(Setting.DATA) + ": " + bad.getMessage()).mayPassIf(!bad.isOfSettings());
  }

  private static void inOneBurst(Runnable answers) {
    boolean outer = HandoffBatch.begin();
    try {
      answers.run();
    } finally {
      HandoffBatch.end(outer);
    }
  }

  private void tell(ReplayProgress progress) {
    if (progress.elapsedMs() >= TELL_AFTER_MS && progress.objects() > 0) {
      String line = "reading the journal: " + progress.objects() + " objects, " + progress.facts() + " facts"
          + ReadingProgress.left(progress.secondsLeft());
      terminal.say(line);
      if (progress.bytesRead() > bytesTold) {
        bytesTold = progress.bytesRead();
        systemd.tellProgress(line);
      }
    }
  }

  /**
   * Serves until SIGTERM or Ctrl-C.
   *
   * @param again reads the settings once more, on SIGHUP and {@code holdfast reload}
   * @param fresh the objects to remove first
   */
  static Future<Integer> run(Settings settings, Supplier<Settings> again, List<NamePattern> fresh,
      Terminal terminal) {
    Server server = new Server(settings, fresh, terminal);
    Promise<Void> stopRequested = Promise.promise();
    StopSignal.on(stopRequested::tryComplete);
    return server.start().transform(started -> {
      if (started.failed()) {
        return server.stop().transform(stopped -> Future.failedFuture(started.cause()));
      }
      server.reload.complete(new SettingsReload(settings, again, terminal, server.vertx, server::use));
      StopSignal.onHangUp(server.reload.future().result()::run);
      server.listening = true;
      server.announceWithClasses(stopRequested.future());
      server.cluster.ifPresent(ready -> Cluster.joinEventBus(server.vertx)); // earlier, it would slow the start
      return stopRequested.future().compose(requested -> server.stop())
          .onFailure(problem -> LogLevels.logger("Server").warn("the stop was not clean", problem))
          .otherwiseEmpty();
    }).map(ExitCode.OK);
  }

  // ---------------------------------------------------------------- start

  private Future<Void> start() {
    return openVertx()
        .compose(opened -> {
          vertx = opened;
          return vertx.deployVerticle(actors); // first, so that no call finds the host without them
        })
        .compose(deployed -> {
          Promise<Host> begun = Promise.promise();
          Future<Host> starting = Host.start(vertx, hostOptions(), begun::complete)
              .recover(failure -> Future.failedFuture(failure instanceof BadJournal bad ? problem(bad) : failure))
              .onFailure(begun::tryFail);
          cluster.ifPresent(joined -> vertx.setTimer(TELL_AFTER_MS, timer -> tellAwaited(joined, starting, "")));
          return begun.future().compose(this::openHttp).compose(open -> starting);
        })
        .compose(started -> {
          host = started;
          postponed = new PostponedObjects(host.clock());
          return removeOld();
        })
        .compose(removed -> makeObjects(declared))
        .compose(made -> bridgeAt.isEmpty() ? Future.succeededFuture() : openBridge(bridgeAt.get()))
        .compose(opened -> pythonAt.isEmpty() ? Future.succeededFuture() : openPython(pythonAt.get()))
        .compose(opened -> requireEntrance())
        .compose(reachable -> makePool())
        .onSuccess(made -> users.ifPresent(file -> file.start(vertx, USERS_CHECK_MS)))
        .onSuccess(made -> {
          if (cluster.isPresent()) {
            host.whenOwning(this::makeAgain);
          }
        });
  }

  /** What lived in the memory of a host of the cluster was lost with it. */
  private void makeAgain() {
    makeObjects(declared).compose(made -> makePool()).onFailure(failure -> LogLevels.logger("Server")
        .warn("could not make the declared objects again: {}", failure.getMessage()));
  }

  /** Says what the host waits for, until it has started. @param before what was said last */
  private void tellAwaited(ClusterSettings joined, Future<Host> starting, String before) {
    if (!starting.isComplete()) {
      Optional<String> progress = Host.of(vertx).flatMap(Host::progress);
      String now = progress.or(() -> Host.of(vertx).flatMap(Host::clusterStatus).map(joined::awaited)).orElse(before);
      if (!now.equals(before)) {
        terminal.say(now);
        progress.ifPresent(status -> OwnThreads.HOST.run(vertx,
            Executors.callable(() -> systemd.tellProgress(status))));
      }
      vertx.setTimer(TELL_EVERY_MS, timer -> tellAwaited(joined, starting, now));
    }
  }

  private Future<Vertx> openVertx() {
    int loops = settings.count(Setting.EVENT_LOOPS);
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(loops > 0 ? loops
        : Math.max(FEWEST_LOOPS, Runtime.getRuntime().availableProcessors())).setPreferNativeTransport(true);
    if (Server.class.getResource("/io/vertx/tracing/opentelemetry/OpenTelemetryTracingFactory.class") != null) {
      options.setTracingOptions(new TracingOptions()); // without a tracer, Vert.x would warn
    }
    if (cluster.isEmpty()) { // the loops of a cluster wait for its network, which takes longer than they would spin
      return Future.succeededFuture(Vertx.builder().with(options)
          .withTransport(new SpinningTransport(SPIN_NANOS, journal::isWriting)).build());
    }
    Future<Vertx> joining = Cluster.start(cluster.get().options(), options).onSuccess(joined -> cluster.get().warn());
    return joining.recover(failure -> Future.failedFuture(
        failure instanceof HoldfastException.Denied ? failure // by a cluster with another secret, name or key
            : failure instanceof PortTaken taken
            ? new UsageException(settings.source(Setting.CLUSTER_EVENT_BUS_PORT) + ": " + failure.getMessage())
                .mayPassIf(taken.mayPass())
            : failure instanceof IllegalArgumentException // the file of Hazelcast
            ? new UsageException(settings.source(Setting.CLUSTER_CONFIG) + ": " + failure.getMessage())
            : UsageException.unusable(settings.source(Setting.CLUSTER), settings.text(Setting.CLUSTER),
            "cannot join the cluster (" + failure.getMessage()
                + "); give an address of this machine and a free port, and check that the other hosts answer")
                .mayPassIf(true)));
  }

  private HostOptions hostOptions() {
    ObjectLimits limits = settings.formerLimits().applyTo(new ObjectLimits())
        .setParkedCalls(settings.count(Setting.PARKED_CALLS)).setQueuedCalls(settings.count(Setting.QUEUED_CALLS));
    return new HostOptions().setTypes(types).setJournal(journal).setLimits(limits).setQuotas(settings.quotas())
        .setReload(() -> reload.future().compose(SettingsReload::run))
        .setMaxObjects(settings.count(Setting.OBJECTS)).setMaxSessions(settings.count(Setting.SESSIONS))
        .setLongestLeaseMs(settings.whole(Setting.LONGEST_LEASE))
        .setAnonymousIdleMs(settings.whole(Setting.ANONYMOUS_IDLE))
        .setStuck(new Thresholds(settings.whole(Setting.STUCK_DEADLOCK), settings.whole(Setting.STUCK_SILENT)))
        .setPartitions(settings.count(Setting.CLUSTER_PARTITIONS))
        .setReplaceAfterMs(settings.whole(Setting.CLUSTER_REPLACE_AFTER))
        .setExpectedVoters(cluster.map(ClusterSettings::expected).orElse(0));
  }

  private Future<Void> removeOld() {
    return fresh.isEmpty() ? Future.succeededFuture() : SharedObjects.connect(vertx).compose(objects ->
        new FreshStart(objects).remove(fresh).eventually(objects::close)).map(removed -> {
          terminal.say("--fresh removed " + (removed.isEmpty() ? "nothing"
              : removed.size() > MOST_NAMED ? removed.size() + " objects" : String.join(", ", removed)));
          return null;
        });
  }

  /** Makes them one after another, so that an error names the first that fails. */
  private Future<Void> makeObjects(Map<Declaration, Optional<ObjectType>> objects) {
    Future<Void> made = Future.succeededFuture();
    for (Map.Entry<Declaration, Optional<ObjectType>> one : objects.entrySet()) {
      made = made.compose(before -> make(one.getKey(), one.getValue()));
    }
    return made;
  }

  /**
   * Workers attach to it. Where the name belongs to another object there are none. Most of its calls come from Python
   * and go to Python, so it lives where those connections do.
   */
  private Future<Void> makePool() {
    Future<HostOperations.Created> made = python == null ? host.create("pool", SharedPool.WORKERS, DictValue.of())
        : host.createOn(python.loop(), "pool", SharedPool.WORKERS, DictValue.of());
    return made.<Void>mapEmpty().recover(failure ->
        failure instanceof HoldfastException.WrongType ? Future.succeededFuture() : Future.failedFuture(failure));
  }

  private Future<Void> make(Declaration declaration, Optional<ObjectType> deployed) {
    try {
      deployed.ifPresent(host::register);
    } catch (IllegalArgumentException e) {
      throw declaration.refused(e.getMessage() + "; rename the class");
    }
    String type = deployed.map(ObjectType::name).orElse(declaration.kind());
    if (!declaration.isOneObject()) {
      return Future.succeededFuture();
    }
    Supplier<Future<Void>> create = () -> host.create(type, declaration.name(), declaration.options())
        .onSuccess(made -> tellChangedOptions(declaration)).mapEmpty();
    int partition = host.layout().partitionOf(declaration.name());
    return (partition == 0 ? create.get() : postponed.make(declaration.name(), host.clusterStatus()
        .flatMap(ClusterStatus::partitioning).orElseThrow().partitions().get(partition).runs(), create))
        .recover(failure -> Future.failedFuture(failure instanceof HoldfastException.Failed thrown
            ? declaration.refused("its constructor failed: " + thrown.type() + ": " + thrown.getMessage())
            : failure instanceof HoldfastException refused ? declaration.refused(refused.getMessage()).mayPassIf(
                refused instanceof HoldfastException.Unavailable || refused instanceof HoldfastException.Unknown)
            : failure));
  }

  /** What was changed in place stays. Whoever reads the declaration would not expect that. */
  private void tellChangedOptions(Declaration declaration) {
    if (declaration.options().entries().isEmpty()) {
      return;
    }
    PromisedCall describe = new PromisedCall(CallTarget.of(declaration.name()), "describe", Arguments.none(),
        Caller.anonymous());
    host.router().call(describe);
    describe.answer().map(described -> (DictValue) ((DictValue) described).get("options")).onSuccess(present ->
        declaration.options().entries().forEach((option, declared) -> {
          if (!declared.equals(present.entries().getOrDefault(option, declared))) {
            LogLevels.logger("Server").warn("'{}' keeps its changed option {}: {}, not {} as declared. "
                + "Update the declaration", declaration.name(), option, present.entries().get(option), declared);
          }
        }));
  }

  /** Before the host has started, so that it can say how far it is. */
  private Future<Void> openHttp(Host starting) {
    return httpAt.isEmpty() ? Future.succeededFuture()
        : HttpEntrance.start(starting, httpOptions(httpAt.get()), () -> listening).<Void>map(opened -> {
          http = opened;
          return null;
        }).recover(failure -> leftOut(Setting.HTTP, httpAt.get(), failure));
  }

  private HttpOptions httpOptions(Endpoint at) {
    HttpOptions options = new HttpOptions(key.asGiven()).setAddress(at.host(), at.port()).setOtherKey(otherKeys.other())
        .setOpenMetrics(settings.flag(Setting.HTTP_OPEN_METRICS))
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
    return Bridge.start(host, settings.formerLimits().applyTo(bridgeOptions(at))).<Void>map(opened -> {
      bridge = opened;
      return null;
    }).recover(failure -> leftOut(Setting.BRIDGE, at, failure));
  }

  private Future<Void> openPython(Endpoint at) {
    PythonOptions options = new PythonOptions(key.asGiven()).setAddress(at.host(), at.port())
        .setOtherKey(otherKeys.other()).setSealKey(otherKeys.seal())
        .setMd5(settings.flag(Setting.PYTHON_MD5)).setTemplates(templates)
        .setMessageBytes(settings.count(Setting.PYTHON_MESSAGE))
        .setConnections(settings.count(Setting.PYTHON_CONNECTIONS)).setGraceMs(settings.whole(Setting.PYTHON_GRACE));
    return PythonEntrance.start(host, settings.formerLimits().applyTo(options)).<Void>map(opened -> {
      python = opened;
      return null;
    }).recover(failure -> leftOut(Setting.PYTHON, at, failure));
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

  /** A host of a cluster is of use to the others. Nobody can use one that is alone and has lost every entrance. */
  private Future<Void> requireEntrance() {
    boolean isWanted = Stream.of(bridgeAt, pythonAt, httpAt).anyMatch(Optional::isPresent);
    return cluster.isPresent() || !isWanted || bridge != null || python != null || http != null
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

  /** Whoever restarts the hosts in turn waits for this, so a deployment without the classes gets no further. */
  private void announceWithClasses(Future<Void> stopRequested) {
    if (host.missingClasses().isEmpty()) {
      announce();
    } else if (!stopRequested.isComplete()) {
      vertx.setTimer(LOOK_FOR_CLASSES_MS, timer -> announceWithClasses(stopRequested));
    }
  }

  private void announce() {
    if (key.made()) {
      terminal.say("generated the key for clients: " + key.origin());
    }
    terminal.say(journal.durable() ? "named objects are kept in " + data.resolve("journal")
        : "objects are in memory only and are lost when this host stops");
    JsonObject ready = new JsonObject().put("node", host.nodeId())
        .put("bridge", bridge == null ? null : bridgeAt.get().withPort(bridge.port()).toString())
        .put("python", python == null ? null : pythonAt.get().withPort(python.port()).toString())
        .put("http", http == null ? null : httpAt.get().withPort(http.port()).toString()).put("data", data.toString())
        .put("version", VersionText.version());
    cluster.ifPresent(joined -> ready.put("cluster", new JsonObject()
        .put("members", host.clusterSize().get("members")).put("voters", host.clusterSize().get("voters"))));
    terminal.out().println("READY " + ready.encode());
    systemd.tellReady();
    if (http != null && terminal.interactive()) {
      terminal.say("look at " + page() + "/#once=" + http.newLink() + " (signs in once, within 10 minutes)");
    }
  }

  private String page() {
    return settings.text(Setting.HTTP_PROXY) != null ? settings.text(Setting.HTTP_PROXY)
        : (settings.text(Setting.TLS_KEY) == null ? "http://" : "https://") + httpAt.get().withPort(http.port());
  }

  // ---------------------------------------------------------------- new settings

  /** Applies what {@link SettingsReload#AT_ONCE} lists. If that fails, the limits are as before. */
  private Future<Void> use(Settings now, ServeInput input) {
    Settings before = settings;
    settings = now;
    Map<Declaration, Optional<ObjectType>> all = new LinkedHashMap<>(declared);
    all.values().removeIf(Optional::isEmpty); // only the deployed classes stay until a restart
    input.declared().forEach((declaration, deployed) -> {
      if (deployed.isEmpty()) {
        all.putIfAbsent(declaration, deployed);
      }
    });
    return OwnThreads.HOST.run(vertx, this::useLimits) // new objects may need a higher one
        .compose(limited -> makeObjects(all)).onSuccess(made -> declared = all)
        .compose(made -> bridge == null ? Future.succeededFuture() : bridge.renewTls(bridgeOptions(bridgeAt.get())))
        .compose(renewed -> http == null ? Future.succeededFuture() : http.renewTls(httpOptions(httpAt.get())))
        .recover(failure -> {
          settings = before;
          return OwnThreads.HOST.run(vertx, this::useLimits).transform(undone -> Future.failedFuture(failure));
        });
  }

  private Void useLimits() {
    logLevels.apply(settings.texts(Setting.LOG_LEVELS));
    host.setLimits(hostOptions());
    if (bridge != null) {
      bridge.setConnections(settings.count(Setting.CONNECTIONS));
    }
    if (python != null) {
      python.setConnections(settings.count(Setting.PYTHON_CONNECTIONS));
    }
    if (http != null) {
      http.setConnections(settings.count(Setting.HTTP_CONNECTIONS));
    }
    return null;
  }

  // ---------------------------------------------------------------- stop

  /** Refuses new calls, fails waiting ones and closes the connections. */
  private Future<Void> stop() {
    return new StopSteps()
        .run(() -> users.ifPresent(UsersReload::stop))
        .runEach(ifStarted(http), HttpEntrance::beginStop)
        .awaitAll(ifStarted(host), leader -> leader.handOver().otherwiseEmpty()) // else the others elect a leader
        .await(() -> Future.join(bridge == null ? Future.succeededFuture() : bridge.stop(),
            python == null ? Future.succeededFuture() : python.stop()))
        .awaitAll(ifStarted(host), Host::stop)
        .awaitAll(ifStarted(http), HttpEntrance::stop)
        .awaitAll(ifStarted(vertx), Vertx::close)
        .done();
  }

  private static <T> List<T> ifStarted(T part) {
    return part == null ? List.of() : List.of(part);
  }
}
