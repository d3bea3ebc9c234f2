package io.holdfast.host.monitor;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.HostOperations.ClientPage;
import io.holdfast.host.HostOperations.EndedSession;
import io.holdfast.host.HostOptions;
import io.holdfast.host.cluster.ClusterControl;
import io.holdfast.host.cluster.ClusterDirectory;
import io.holdfast.host.link.Message;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.LostObjects;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.PauseRegistry;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Session;
import io.holdfast.journal.DiskHealth;
import io.holdfast.model.ClientId;
import io.holdfast.model.RecordShape;
import io.holdfast.object.Clock;
import io.holdfast.object.UsedObject;
import io.holdfast.object.monitor.ObjectsInUse;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.BackupStatus;
import io.holdfast.overview.Client;
import io.holdfast.overview.Finding;
import io.holdfast.overview.History;
import io.holdfast.overview.InUse;
import io.holdfast.overview.NodeView;
import io.holdfast.overview.Overview;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.OverviewBuilder;
import io.holdfast.overview.Pause;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says who uses the host or its cluster, and what is stuck. Event loops only tell what is in use; everything else runs
 * on a worker thread. Thread-safe.
 */
@ApiStatus.Internal
public final class HostOverview {
  private static final Logger log = LoggerFactory.getLogger(HostOverview.class);
  private static final Pattern LOCAL = Pattern.compile(
      "(?:127\\.0\\.0\\.1|\\[?(?:::1|0:0:0:0:0:0:0:1)(?:%\\w+)?]?):(\\d+)");
  private static final RecordShape VIEWS = new RecordShape(NodeView.class);
  private static final RecordShape OVERVIEW = new RecordShape(Overview.class);
  /** In bytes of JSON. */
  private static final int LONGEST_OVERVIEW = 64 << 10;
  private static final long LONGEST_LAG_MS = 3_000;
  private static final long LONGEST_ANSWER_MS = 5_000;
  /** The status of a cluster must come also when its leader hangs. */
  private static final long LONGEST_STATUS_MS = 1_000;
  private static final int MOST_SHOWN = 12;
  private static final Set<Reason> OF_HOLDERS = Set.of(Reason.DEADLOCK, Reason.PERHAPS_DEADLOCK, Reason.SILENT_HOLDER);
  /** To other hosts, whose messages have at most 16 MiB: each may take a kilobyte. */
  private static final int MOST_TOLD = 12_000;

  private final Vertx vertx;
  private final Clock clock;
  private final HostOptions options;
  private final Directory directory;
  private final ObjectsInUse inUse;
  private final LocalObjects objects;
  private final OnDemandObjects extension;
  private final PauseRegistry pauses;
  private final Connections sessions;
  private final SessionLedger ledger;
  private final CallRates rates;
  private final Supplier<String> refusal;
  private final Supplier<DiskHealth> disk;
  private final LargestObjects largest;
  private final Supplier<List<BackupStatus>> backups;
  private final HostCertificates certificates;
  private final LostObjects lost;
  private final History history = new History();
  private final LocalPrograms programs = new LocalPrograms(Path.of("/proc"));
  private final Set<String> unnamed = new HashSet<>(); // sessions whose programs were looked for; guarded by this

  /** Gives a {@link NodeView}. */
  @Message.Topic("overview.view")
  private record View() implements Message<Value> {
  }

  /** Gives {@link #problems}. */
  @Message.Topic("overview.classes")
  private record Classes() implements Message<List<String>> {
  }

  @Message.Topic("overview.end")
  private record End(String client, String by) implements Message<Void> {
  }

  /** @param refusal says why calls that write are refused now; null if they are not */
  public HostOverview(Vertx vertx, Clock clock, HostOptions options, Directory directory, LocalObjects objects,
      OnDemandObjects extension, PauseRegistry pauses, Connections sessions, SessionLedger ledger, CallRates rates,
      Supplier<String> refusal, Supplier<DiskHealth> disk, LargestObjects largest,
      Supplier<List<BackupStatus>> backups, HostCertificates certificates, LostObjects lost) {
    this.lost = lost;
    this.certificates = certificates;
    this.backups = backups;
    this.ledger = ledger;
    this.largest = largest;
    this.extension = extension;
    this.pauses = pauses;
    this.vertx = vertx;
    this.clock = clock;
    this.options = options;
    this.directory = directory;
    inUse = objects.services().inUse();
    this.objects = objects;
    this.sessions = sessions;
    this.rates = rates;
    this.refusal = refusal;
    this.disk = disk;
    directory.answer(View.class, (from, said) -> here().map(view -> VIEWS.toValue(view.shortened(MOST_TOLD))));
    directory.answer(Classes.class, (from, said) -> Future.succeededFuture(allProblems()));
    directory.answer(End.class, (from, said) -> endHere(said.client, said.by));
  }

  // ---------------------------------------------------------------- what each host knows

  private Future<NodeView> here() {
    long beganMs = clock.nowMs();
    AtomicLong lagMs = new AtomicLong();
    List<Future<List<UsedObject>>> looks = inUse.look().stream().map(look ->
        look.timeout(LONGEST_LAG_MS, TimeUnit.MILLISECONDS)
            .onComplete(done -> lagMs.accumulateAndGet(clock.nowMs() - beganMs, Math::max))).toList();
    return Future.join(looks).transform(done -> onWorker(() -> view(looks, lagMs.get())));
  }

  /** Asks once for each client of this machine that did not say which program it is. */
  private synchronized void namePrograms() {
    List<Session> here = sessions.attachedHere().toList();
    unnamed.retainAll(here.stream().map(Session::id).toList());
    Map<Integer, Session> ports = new HashMap<>();
    for (Session session : here) {
      Matcher local = LOCAL.matcher(session.client().address());
      if (session.client().lacksProgram() && local.matches() && unnamed.add(session.id())) {
        ports.put(Integer.parseInt(local.group(1)), session);
      }
    }
    if (!ports.isEmpty()) {
      programs.of(ports.keySet()).forEach((port, program) ->
          ports.get(port).client(ports.get(port).client().of(program)));
    }
  }

  private NodeView view(List<Future<List<UsedObject>>> looks, long lagMs) {
    namePrograms();
    boolean blocked = looks.stream().anyMatch(Future::failed);
    String refused = blocked ? "an event loop has not moved for " + LONGEST_LAG_MS / 1000 + " s" : refusal.get();
    // an object may be found twice, when others leave during the look
    Map<String, UsedObject> found = new LinkedHashMap<>();
    looks.stream().filter(Future::succeeded).flatMap(look -> look.result().stream())
        .forEach(object -> found.put(object.name(), object));
    Runtime jvm = Runtime.getRuntime();
    String node = directory.nodeId();
    Overview.Node itself = new Overview.Node(node, cluster().map(ClusterControl::address).orElse(""),
        directory.decides(), lagMs, (jvm.totalMemory() - jvm.freeMemory()) / (double) jvm.maxMemory(), refused == null,
        refused == null ? "" : refused);
    long nowMs = clock.nowMs();
    return new NodeView(itself, rates.calls(), rates.failures(), found.values().stream().map(object ->
        history.withTrace(nowMs, object.shown(ledger))).toList(), clients(), history.lately(nowMs), objects.quotas(),
        extension.use(), problems(), inUse.losses().lately(nowMs),
        Stream.of(largest.stuck().stream(), disk.get().problems().stream().map(text -> Stuck.ofDisk(itself, text)),
            found.values().stream().flatMap(object -> object.stuck().stream()), inUse.stalls(options.getStuck()),
            extension.findings(options.getStuck()), extension.problemsOfDisk().map(text ->
                new Stuck(Reason.REFUSES_WRITES, List.of(), List.of(), text, 0, 0, Finding.DISK.key(),
                    Optional.empty())),
            withoutUsers(itself), otherCluster(), certificates.findings(itself)).flatMap(some -> some).toList(),
        extension.waits(), backups.get(), Optional.of(Stream.concat(lost.nodes().stream(),
            cluster().stream().flatMap(cluster -> cluster.lostVoters().stream())).toList()));
  }

  /** A sentence for each type whose objects this host cannot run, for want of the right class. */
  private List<String> problems() {
    return Stream.concat(objects.services().unfit().sentences().values().stream(), extension.problems()).distinct()
        .toList();
  }

  private List<String> allProblems() {
    return Stream.concat(problems().stream(), extension.problemsOfDisk()).toList();
  }

  /** Whether this host has no file of users although another host of its cluster has one. */
  public boolean lacksUsers() {
    return !options.getChecksUsers().orElse(true) && cluster().filter(ClusterControl::othersCheckUsers).isPresent();
  }

  private Stream<Stuck> withoutUsers(Overview.Node host) {
    return !lacksUsers() ? Stream.empty() : Stream.of(Finding.NO_USERS.with(List.of(), List.of(), "Host "
        + host.address() + " does not check users, although other hosts do. It admits only the shared key. Restart it "
        + "with the setting access.users.", 0, 0));
  }

  private Stream<Stuck> otherCluster() {
    return cluster().flatMap(ClusterControl::otherCluster).stream()
        .map(text -> Finding.OTHER_CLUSTER.with(List.of(), List.of(), text, 0, 0));
  }

  /** Completes on the worker thread itself, because the event loop of the caller may be the one that is blocked. */
  private <T> Future<T> onWorker(Callable<T> code) {
    Promise<T> done = Promise.promise();
    OwnThreads.HOST.run(vertx, () -> {
      try {
        done.complete(code.call());
      } catch (Exception e) {
        done.fail(e);
      }
      return null;
    }).onFailure(done::tryFail);
    return done.future();
  }

  /** Empty for a host without a cluster. */
  public Optional<ClusterControl> cluster() {
    return directory instanceof ClusterDirectory cluster ? Optional.of(cluster.control()) : Optional.empty();
  }

  /** Remembers how this host is used. Call it every {@link History#SAMPLE_EVERY_MS}. */
  public void sample() {
    inUse.losses().logOverdue(clock.nowMs());
    cluster().ifPresent(ClusterControl::stopped); // it notes since when they are
    here().onSuccess(view -> // on a worker thread
        stuckAt(view).onSuccess(stuck -> history.sample(clock.nowMs(), view.objects(), stuck)));
  }

  /**
   * With partitions, a host sees neither all calls of a holder nor all locks of a deadlock, so it asks the others if a
   * caller has waited for long. A deadlock is noted by the host of its first object.
   */
  private Future<List<Stuck>> stuckAt(NodeView view) {
    // Every voter misses a lost one, and one note of that is enough.
    List<Stuck> own = new OverviewBuilder(List.of(view), options.getStuck()).stuck().stream()
        .filter(one -> view.node().owner() || Finding.of(one) != Finding.NODE_LEFT).toList();
    long longMs = Math.min(options.getStuck().deadlockMs(), options.getStuck().silentMs());
    if (!directory.layout().isDivided() || view.objects().stream().flatMap(object -> object.who().waiting().stream())
        .noneMatch(wait -> wait.blocked() && wait.waitedMs() >= longMs)) {
      return Future.succeededFuture(own);
    }
    Set<String> names = view.objects().stream().map(InUse::name).collect(Collectors.toSet());
    return ofCluster().map(all -> Stream.concat(own.stream().filter(one -> !OF_HOLDERS.contains(one.reason())),
        all.stuck().stream().filter(one -> OF_HOLDERS.contains(one.reason()) && names.contains(one.objects().get(0))))
        .toList());
  }

  /** The clients that are connected here; at the owner of a cluster also those that are not connected. */
  private List<Client> clients() {
    long nowMs = clock.nowMs();
    return sessions.all().flatMap(found -> isShownHere(found) ? Stream.of(found) // else it may have left just now
            : Stream.ofNullable(sessions.find(found.id())).filter(this::isShownHere))
        .map(session -> {
          ClientInfo info = session.client();
          boolean connected = session.attachment() != null;
          return new Client(ClientId.of(session.id()), info.name(), info.language(), connected ? info.address() : "",
              session.user(), connected ? directory.nodeId() : "", info.oneTask(), nowMs - session.openedMs(),
              nowMs - session.lastCallMs(), 0, 0, sessions.calls(session));
        }).toList();
  }

  /** One that the leader takes to be at its own node has just come or gone there, as at each renewal on the bus. */
  private boolean isShownHere(Session session) {
    Session.State state = session.state();
    return state instanceof Session.Connected now ? now.attachment().isInUse()
        : state instanceof Session.Leased || state instanceof Session.AtNode at && at.node().equals(directory.nodeId());
  }

  /** What all hosts of the cluster know, this one first. */
  private Future<List<NodeView>> everywhere() {
    List<Future<NodeView>> views = new ArrayList<>();
    views.add(here());
    directory.otherNodes().forEach(node -> views.add(of(node)));
    return Future.all(views).map(all -> all.list());
  }

  private Future<NodeView> of(String node) {
    return directory.ask(node, new View()).map(view -> (NodeView) VIEWS.toJava(view))
        .timeout(LONGEST_ANSWER_MS, TimeUnit.MILLISECONDS).otherwise(e -> new NodeView(new Overview.Node(node, "",
            false, 0, 0, false, "it does not answer: " + e.getMessage()), 0, 0, List.of(), List.of(), List.of()));
  }

  // ---------------------------------------------------------------- answers

  private Future<OverviewBuilder> look() {
    return everywhere().compose(views -> onWorker(() -> new OverviewBuilder(views, options.getStuck())));
  }

  /** A host that answers late may show waits that never existed together with those of the others. */
  private Future<OverviewBuilder> ofCluster() {
    return look().compose(first -> first.needsSecondLook() ? look().map(second -> second.confirmedBy(first))
        : Future.succeededFuture(first));
  }

  public Future<Overview> overview() {
    return ofCluster().compose(builder -> onWorker(() -> {
      cluster().filter(ClusterControl::isDivided)
          .ifPresent(cluster -> builder.withPartitions(directory.layout().count(), cluster.stopped()));
      builder.withPauses(pauses());
      int most = MOST_SHOWN;
      Overview overview;
      do { // names may be long
        overview = builder.build(System.currentTimeMillis(), directory.nodeId(), most);
        most /= 2;
      } while (most > 0 && ValueJson.toBytes(OVERVIEW.toValue(overview)).length > LONGEST_OVERVIEW);
      return overview;
    }));
  }

  /** What operators have paused, as far as this host knows. */
  public List<Pause> pauses() {
    return pauses.current().names().stream()
        .map(each -> Pause.of(each.name(), Math.max(0, clock.wallMs() - each.wallMs()))).toList();
  }

  /** Which objects these nodes cannot run for want of the right class. None of a node that does not say. */
  public Future<List<String>> problemsOfClasses(List<String> leaders) {
    List<Future<List<String>>> each = (leaders.isEmpty() ? List.of(directory.nodeId()) : leaders).stream()
        .map(this::problemsOfClasses).toList();
    return Future.all(each).map(all -> each.stream().flatMap(said -> said.result().stream()).distinct().toList());
  }

  private Future<List<String>> problemsOfClasses(String leader) {
    if (leader.equals(directory.nodeId())) {
      return Future.succeededFuture(allProblems());
    }
    return directory.ask(leader, new Classes()).timeout(LONGEST_STATUS_MS, TimeUnit.MILLISECONDS).otherwise(List.of());
  }

  /** @param after the {@code next} of the page before; empty for the first page */
  public Future<ClientPage> clients(String prefix, String after, int limit) {
    return everywhere().compose(views -> onWorker(() -> {
      List<Client> page = OverviewBuilder.clients(views).values().stream()
          .filter(client -> client.name().startsWith(prefix) || client.client().equals(prefix))
          .filter(client -> position(client).compareTo(after) > 0)
          .sorted(Comparator.comparing(HostOverview::position)).limit(limit + 1L).toList();
      return page.size() <= limit ? new ClientPage(page, Optional.empty())
          : new ClientPage(page.subList(0, limit), Optional.of(position(page.get(limit - 1))));
    }));
  }

  /** Where the client is in the order: by name, and by id among those of the same name. */
  private static String position(Client client) {
    return client.name() + '\0' + client.client();
  }

  // ---------------------------------------------------------------- end a session

  /**
   * Ends the session of a client by hand, and frees everything that it holds.
   *
   * @param by who wants it, for the log and the client
   */
  public Future<EndedSession> end(String client, String by) {
    return everywhere().compose(views -> {
      Client known = OverviewBuilder.clients(views).get(client);
      List<String> held = views.stream().flatMap(view -> heldBy(client, view)).toList();
      if (known == null && (held.isEmpty() || client.isEmpty())) { // a hold with owned=false outlives its session
        throw new BadArguments("there is no client '" + HoldfastException.shortened(client)
            + "'; 'clients' lists their ids");
      }
      String name = known == null ? "" : known.name();
      int waits = known == null ? 0 : known.waits();
      List<Future<?>> ends = new ArrayList<>();
      ends.add(endHere(client, by));
      directory.otherNodes().forEach(node -> ends.add(directory.ask(node, new End(client, by))));
      return Future.all(ends).map(ended -> {
        log.warn("{} ended the session of client {}, '{}'. It held {}, and {} of its calls waited", by, client,
            name, held, waits);
        history.happened(clock.nowMs(), by + " ended the session of " + (known == null ? client : known.label()));
        return new EndedSession(client, name, held, waits);
      });
    });
  }

  /** The names of the objects of a host that the client holds. */
  private static Stream<String> heldBy(String client, NodeView view) {
    return view.objects().stream().filter(object -> object.who().holders().stream()
        .anyMatch(hold -> hold.client().equals(client))).map(InUse::name);
  }

  /** The same on this host. */
  private Future<Void> endHere(String client, String by) {
    return here().compose(view -> Future.all(sessions.all().filter(session -> ClientId.of(session.id()).equals(client))
        .map(session -> end(session, by)).toList()).map(ended -> {
          heldBy(client, view).map(objects::running).filter(Objects::nonNull)
              .forEach(object -> object.release(client));
          return null;
        }));
  }

  /** The node to which the client is connected ends its session, or if there is none, the one that keeps it. */
  private Future<Void> end(Session session, String by) {
    if (session.attachment() == null && !(session.state() instanceof Session.Leased)) {
      return Future.succeededFuture();
    }
    return sessions.end(session, new Denied("this session was ended by " + by + "; everything that it held was "
        + "released. Connect again for a new one"));
  }

  /** Who a caller is, for the log and for people. @param session null for none */
  public String describe(String session) {
    Session known = session == null ? null : sessions.find(session);
    return known == null ? "code in the cluster" : (known.user().isEmpty() ? "a client with the shared key"
        : "user '" + known.user() + "'") + " (client " + ClientId.of(session) + ")";
  }
}
