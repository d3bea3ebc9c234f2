package io.holdfast.overview;

import io.holdfast.overview.Overview.Held;
import io.holdfast.overview.Overview.Queue;
import io.holdfast.overview.Overview.Rates;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.State;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Puts together what the hosts of a cluster know. */
@ApiStatus.Internal
public final class OverviewBuilder {
  private static final long FAILURE_IS_NEW_MS = 15 * 60_000;

  private final List<NodeView> views;
  private final Thresholds thresholds;
  private final List<InUse> objects;
  private final Map<String, Client> clients;
  private final List<Loss> losses;
  private final List<BackupStatus> backups;
  private final List<Stuck> stuck = new ArrayList<>();
  private final Set<String> stuckNames = new HashSet<>();
  private Optional<Integer> partitions = Optional.empty();
  private List<Pause> pauses = List.of();

  /** @param views one of each host, with all that is in use there */
  public OverviewBuilder(List<NodeView> views, Thresholds thresholds) {
    this.views = views;
    this.thresholds = thresholds;
    objects = views.stream().flatMap(view -> view.objects().stream()).toList();
    clients = clients(views);
    LostNode.findings(views.stream().flatMap(view -> view.lostNodes().orElse(List.of()).stream()))
        .forEach(stuck::add);
    for (NodeView view : views) {
      if (!view.node().ready()) {
        stuck.add(Finding.REFUSES_WRITES.with(List.of(), List.of(), "Host " + (view.node().address().isEmpty()
            ? view.node().id() : view.node().address()) + " refuses calls that write: " + view.node().why(), 0, 0));
      }
      stuck.addAll(view.largest());
    }
    views.stream().flatMap(view -> view.problems().stream()).distinct()
        .forEach(text -> stuck.add(Finding.NO_CLASS.with(List.of(), List.of(), text, 0, 0)));
    stuck.addAll(StuckFinder.find(objects, clients, thresholds));
    stuck.addAll(ActorWait.deadlocks(views.stream().flatMap(view -> view.actorWaits().stream())
        .filter(wait -> wait.waitedMs() >= thresholds.deadlockMs())));
    losses = views.stream().flatMap(view -> view.losses().stream()).sorted(Comparator.comparingLong(Loss::agoMs))
        .toList();
    losses.stream().filter(loss -> !loss.what().equals(LostNode.WHAT)) // a lost node is one finding, for all objects
        .filter(loss -> loss.agoMs() < Use.NEW_DEATH_MS)
        .forEach(loss -> stuck.add((loss.outcome() == Loss.Outcome.DROPPED ? Finding.DROPPED : Finding.FAILED)
            .with(List.of(loss.object()), List.of(), loss.text(), loss.agoMs(), 0)));
    // a host that was away has an old report
    backups = List.copyOf(views.stream().flatMap(view -> view.backups().stream())
        .collect(Collectors.toMap(BackupStatus::archive, backup -> backup,
            BinaryOperator.minBy(Comparator.comparing((BackupStatus one) -> one.ageMs().orElse(Long.MAX_VALUE))),
            TreeMap::new)).values());
    backups.stream().filter(backup -> backup.lateMs() > 0).forEach(backup ->
        stuck.add(Finding.BACKUP_LATE.with(List.of(), List.of(), backup.text(), backup.lateMs(), 0)));
    backups.stream().filter(BackupStatus::hasExpiryProblem)
        .forEach(backup -> stuck.add(Finding.BACKUP_EXPIRY.with(List.of(), List.of(), backup.problem(), 0, 0)));
    // last, so that many types of actors cannot push a deadlock off the list; they have a table of their own
    ActorUse.merge(views.stream().flatMap(view -> view.actors().stream())).forEach(this::findStuck);
    mergeOldExceptions();
  }

  /** Each partition reports its own, and one command frees the keys in all of them. */
  private void mergeOldExceptions() {
    Map<String, Stuck> latest = stuck.stream().filter(one -> Finding.of(one) == Finding.OLD_EXCEPTION)
        .collect(Collectors.toMap(Stuck::text, one -> one,
            BinaryOperator.minBy(Comparator.comparingLong(Stuck::sinceMs)), TreeMap::new));
    stuck.removeIf(one -> latest.containsKey(one.text()));
    stuck.addAll(latest.values());
  }

  /** Adds what is known of a cluster with so many partitions. @param stopped says which of them run no calls */
  public OverviewBuilder withPartitions(int count, Optional<Stuck> stopped) {
    partitions = Optional.of(count);
    stopped.ifPresent(one -> stuck.add(0, one));
    return this;
  }

  public OverviewBuilder withPauses(List<Pause> all) {
    pauses = all;
    return this;
  }

  /** Whether it has found a deadlock over objects of several hosts. They were looked at at different times. */
  public boolean needsSecondLook() {
    return stuck.stream().anyMatch(this::isDeadlockAcrossHosts);
  }

  /** Leaves out the deadlocks across hosts that the look before did not find. */
  public OverviewBuilder confirmedBy(OverviewBuilder before) {
    stuck.removeIf(one -> isDeadlockAcrossHosts(one) && before.stuck.stream().noneMatch(earlier ->
        earlier.objects().equals(one.objects()) && earlier.clients().equals(one.clients())));
    return this;
  }

  private boolean isDeadlockAcrossHosts(Stuck one) {
    if (one.reason() != Reason.DEADLOCK && one.reason() != Reason.PERHAPS_DEADLOCK) {
      return false;
    }
    Set<String> names = Set.copyOf(one.objects());
    return views.stream().filter(view -> view.objects().stream().map(InUse::name).anyMatch(names::contains))
        .count() > 1;
  }

  private void findStuck(ActorUse type) {
    type.stalls().stream().filter(stall -> stall.isStuck(thresholds)).forEach(stall -> stuck.add(stall.asFinding()));
    type.delay().filter(delay -> ActorDelays.isStuck(type, thresholds)).ifPresent(delay ->
        stuck.add(Finding.ACTORS_WAIT.with(List.of(), List.of(), delay.text(), delay.agoMs(),
            (int) Math.min(type.waiting(), Integer.MAX_VALUE))));
    type.lastFailure().filter(failure -> failure.agoMs() < FAILURE_IS_NEW_MS).ifPresent(failure ->
        stuck.add(Finding.ACTORS_FAILED.with(List.of(), List.of(), failures(type) + failure.text(),
            failure.agoMs(), 0)));
  }

  private static String failures(ActorUse type) {
    long count = type.kept() > 0 ? type.kept() : type.failed();
    return count == 1 ? "A message or a reminder of an actor has failed: "
        : count + " messages or reminders of " + type.type() + " actors have failed. The latest: ";
  }

  /** What is stuck, the longest first. */
  public List<Stuck> stuck() {
    return stuck;
  }

  /** All clients by their ids, with what they hold and wait for. */
  public static Map<String, Client> clients(List<NodeView> views) {
    Map<String, int[]> counts = new HashMap<>();
    views.stream().flatMap(view -> view.objects().stream()).forEach(object -> {
      object.who().holders().forEach(hold -> counts.computeIfAbsent(hold.client(), id -> new int[2])[0]++);
      object.who().waiting().forEach(wait -> counts.computeIfAbsent(wait.client(), id -> new int[2])[1]++);
    });
    Map<String, Client> clients = new LinkedHashMap<>();
    int[] none = new int[2];
    views.stream().flatMap(view -> view.clients().stream()).forEach(client -> {
      int[] count = counts.getOrDefault(client.client(), none);
      clients.put(client.client(), client.with(count[0], count[1]));
    });
    return clients;
  }

  /** @param most how many there are at most of each kind of thing */
  public Overview build(long time, String node, int most) {
    stuck.forEach(one -> stuckNames.addAll(one.objects()));
    Rates rates = new Rates(views.stream().mapToDouble(NodeView::calls).sum(),
        views.stream().mapToDouble(NodeView::failures).sum(), objects.stream().mapToInt(o -> o.who().waits()).sum());
    return new Overview(time, node, rates, stuck.stream().limit(most).toList(), held(most), queues(most),
        clients(most), clients.size(), views.stream().map(NodeView::node).toList(),
        views.stream().flatMap(view -> view.lately().stream()).sorted(Comparator.comparingLong(Overview.Event::agoMs))
            .limit(most).toList(), thresholds, quotas(most), actors(most), losses.stream().limit(most).toList(),
        partitions, Optional.of(backups).filter(some -> !some.isEmpty()),
        Optional.of(pauses).filter(some -> !some.isEmpty()));
  }

  private List<ActorUse> actors(int most) {
    return ActorUse.merge(views.stream().flatMap(view -> view.actors().stream())).stream()
        .sorted(Comparator.comparing((ActorUse type) -> !type.stalls().isEmpty())
            .thenComparing(type -> type.waiting() + type.failed() + type.kept() > 0)
            .thenComparing(type -> !type.warnings().isEmpty())
            .thenComparingLong(ActorUse::actors).reversed()).limit(most).toList();
  }

  private List<QuotaUse> quotas(int most) {
    Set<String> shown = new HashSet<>();
    return views.stream().flatMap(view -> view.quotas().stream())
        .sorted(Comparator.comparingDouble(QuotaUse::share).thenComparingLong(use -> use.bytes().used()).reversed())
        .filter(use -> shown.add(use.quota())).limit(most).toList();
  }

  private List<Held> held(int most) {
    return objects.stream().filter(object -> !(object.use().orElse(null) instanceof Use.Queue)
        && object.who().held() + object.who().waits() > 0)
        .sorted(Comparator.comparing(this::state).thenComparing(Comparator.comparingLong(OverviewBuilder::age)
            .reversed()))
        .limit(most).map(object -> new Held(object.name(), object.type(), state(object), object.who().first(most),
            object.trace().past())).toList();
  }

  private State state(InUse object) {
    return stuckNames.contains(object.name()) ? State.STUCK : object.who().waits() > 0 ? State.BUSY
        : object.who().held() > 0 ? State.HELD : State.CALM;
  }

  /** How long the first has waited, or if nobody does, how long it has been held. */
  private static long age(InUse object) {
    Who who = object.who();
    return who.waits() > 0 ? who.waiting().get(0).waitedMs() : who.held() > 0 ? who.holders().get(0).heldMs() : 0;
  }

  private List<Queue> queues(int most) {
    return objects.stream().filter(object -> object.use().orElse(null) instanceof Use.Queue).map(object -> {
      Use.Queue queue = (Use.Queue) object.use().orElseThrow();
      int putters = (int) object.who().waiting().stream().filter(StuckFinder::puts).count();
      State state = stuckNames.contains(object.name()) ? State.STUCK : putters > 0 ? State.BUSY
          : queue.leased() > 0 ? State.HELD : State.CALM;
      return new Queue(object.name(), object.type(), state, queue.items(), queue.leased(), queue.dead(), queue.max(),
          object.who().waits() - putters, putters, object.trace().inPerMin(), object.trace().outPerMin(),
          object.trace().depths(), queue.paused());
    }).sorted(Comparator.comparing(Queue::state).thenComparing(Comparator.comparingLong(Queue::items).reversed()))
        .limit(most).toList();
  }

  /** First the causes of what is stuck, then those who hold and wait for most. */
  private List<Client> clients(int most) {
    Map<String, Client> rows = withWorkers();
    Stream<Client> causes = stuck.stream().flatMap(one -> one.clients().stream()).filter(clients::containsKey)
        .map(id -> rows.getOrDefault(id, clients.get(id)));
    Stream<Client> others = rows.values().stream()
        .sorted(Comparator.comparingInt((Client client) -> client.holds() + client.waits()).reversed()
            .thenComparing(Comparator.comparingLong(Client::calls).reversed()));
    return Stream.concat(causes, others).distinct().limit(most).toList();
  }

  /** The clients by their ids, with one for all connections of a worker. One that holds something stays its own. */
  private Map<String, Client> withWorkers() {
    Map<List<String>, Use.Worker> workers = new LinkedHashMap<>(); // a process may attach several under its name
    objects.stream().flatMap(object -> object.use().orElse(null) instanceof Use.Pool pool ? pool.workers().stream()
        : Stream.empty()).filter(worker -> clients.containsKey(worker.clients().get(0))).forEach(worker -> {
          Client first = clients.get(worker.clients().get(0));
          workers.merge(List.of(worker.name(), first.user(), first.address().replaceFirst(":\\d+$", "")), worker,
              Use.Worker::plus);
        });
    Map<String, Client> rows = new LinkedHashMap<>(clients);
    for (Use.Worker worker : workers.values()) {
      List<Client> all = worker.clients().stream().filter(clients::containsKey).map(clients::get).toList();
      all.stream().filter(client -> client.holds() == 0).forEach(client -> rows.remove(client.client()));
      rows.put(all.get(0).client(), all.get(0).as(worker, all));
    }
    return rows;
  }
}
