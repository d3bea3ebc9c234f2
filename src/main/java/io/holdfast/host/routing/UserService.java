package io.holdfast.host.routing;

import io.holdfast.access.Decision;
import io.holdfast.access.Permission;
import io.holdfast.access.Principal;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.objects.StandIns;
import io.holdfast.host.session.Session;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Names;
import io.holdfast.model.Wait;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.HostNotes;
import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.Erasure;
import io.holdfast.overview.FreedKeys;
import io.holdfast.overview.HistoryPage;
import io.holdfast.overview.MessagePage;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.MigrationTrial;
import io.holdfast.overview.Overview;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.Pause;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.overview.StoredState;
import io.holdfast.overview.TurnPage;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The host's own operations, restricted to what one user may do. Everything else is denied or left out. */
final class UserService implements HostOperations {
  /** The name that stands for creating an anonymous object. A permission covers it with {@code ~*}. */
  static final String ANONYMOUS = "~";
  private static final String HOST = "";
  /** The operation by which clients watch an object. It shows the states of actors, too. */
  private static final String WATCH = "facts";
  /** Classes of every Python worker whose objects run functions that callers send. */
  private static final Set<String> RUN_CODE = Set.of("Pool", "Barrier");

  private final HostService host;
  private final Principal user;
  private final Session session; // null if the caller has none

  UserService(HostService host, Principal user, Session session) {
    this.host = host;
    this.user = user;
    this.session = session;
  }

  @Override
  public Future<Created> create(String type, Optional<String> name, DictValue options) {
    String asked = name.orElse(ANONYMOUS);
    if (asked.isEmpty() || !user.may(asked, type, "create", false)) {
      throw user.denied(asked.isEmpty() ? ANONYMOUS : asked, "create");
    } else if (RUN_CODE.contains(StandIns.classOf(type)) && host.model(type) == null
        && !user.may(Names.WORKERS, "pool", "run", false)) {
      throw user.denied(Names.WORKERS, "run");
    }
    DictValue signed = HostNotes.with(options, HostNotes.CREATOR, Value.of(user.name()));
    return host.create(type, name, signed).onSuccess(made -> {
      if (name.isEmpty() && session != null) {
        session.made(made.name());
      }
    });
  }

  @Override
  public Future<Created> find(String name) {
    Decision decision = name.isEmpty() ? Decision.DENIED : user.decide(name, "find");
    if (session != null && session.hasMade(name)) {
      decision = Decision.ALLOWED;
    }
    if (decision == Decision.DENIED) {
      throw user.denied(name, "find");
    }
    Future<Created> found = host.find(name);
    return decision == Decision.ALLOWED ? found : found.map(object -> {
      if (!user.may(name, object.type(), "find", true)) {
        throw user.denied(name, "find");
      }
      return object;
    });
  }

  @Override
  public Future<Page> list(String prefix, String type, String after, int limit) {
    return host.list(prefix, type, after, limit).map(page -> new Page(page.objects().stream()
        .filter(listed -> user.sees(listed.name(), listed.type())).toList(), page.next()));
  }

  @Override
  public Future<List<TypeInfo>> types() {
    return host.types(); // describes the program, not its data
  }

  @Override
  public Future<DictValue> status() {
    require("status", true);
    return host.status();
  }

  @Override
  public Future<Stats> stats() {
    require("stats", true);
    return host.stats();
  }

  @Override
  public Future<List<String>> reload() {
    require("reload", false);
    return host.reload();
  }

  @Override
  public Future<ClusterStatus> clusterStatus() {
    require("cluster_status", true);
    return host.clusterStatus();
  }

  @Override
  public Future<String> clusterAdd(String other) {
    require("cluster_add", false);
    return host.clusterAdd(other);
  }

  @Override
  public Future<String> clusterRemove(String other) {
    require("cluster_remove", false);
    return host.clusterRemove(other);
  }

  @Override
  public Future<String> clusterMove(Optional<String> other) {
    require("cluster_move", false);
    return host.clusterMove(other);
  }

  @Override
  public Future<Integer> clusterPartitions(int count) {
    require("cluster_partitions", false);
    return host.clusterPartitions(count);
  }

  /** The same permission as for {@link #clusterStatus}. */
  @Override
  public Future<List<PartitionStatus>> partitions() {
    require("cluster_status", true);
    return host.partitions();
  }

  @Override
  public Future<Overview> overview() {
    require("overview", true);
    return host.overview();
  }

  @Override
  public Future<ClientPage> clients(String prefix, String after, int limit) {
    require("clients", true);
    return host.clients(prefix, after, limit);
  }

  @Override
  public Future<EndedSession> endSession(String client) {
    require("end_session", false);
    return host.endSession(client);
  }

  @Override
  public Future<MessagePage> failedMessages(String prefix, String after, int limit) {
    return host.failedMessages(prefix, after, limit).map(page -> new MessagePage(page.messages().stream()
        .filter(message -> user.may(message.actor(), ActorNames.type(message.actor()), "failed_messages", true))
        .toList(), page.next()));
  }

  /** It shows the arguments of every sender, so the permission to read the host's metrics is not enough. */
  @Override
  public Future<StoredCallPage> storedCalls(List<String> types, String after, int limit) {
    require("stored_calls", false);
    return host.storedCalls(types, after, limit);
  }

  @Override
  public Future<Integer> retryMessages(String actor, String id) {
    return host.retryMessages(permitted(actor, "retry_messages"), id);
  }

  @Override
  public Future<Integer> discardMessages(String actor, String id, boolean waiting) {
    return host.discardMessages(permitted(actor, "discard_messages"), id, waiting);
  }

  @Override
  public Future<Optional<String>> abortOperation(String actor) {
    return host.abortOperation(permitted(actor, "abort_operation"));
  }

  @Override
  public Future<StoredState> actorState(String actor, Optional<Long> seen, Wait wait) {
    return host.actorState(watched(actor), seen, wait);
  }

  @Override
  public Future<Void> requireReading(String actor, String operation) {
    return host.requireReading(watched(actor), operation);
  }

  @Override
  public Future<EntryPage> actorEntries(String actor, String name, Optional<Value> from, Optional<Value> through,
      Optional<Value> before, Optional<String> prefix, Optional<Value> after, boolean reverse, int limit) {
    return host.actorEntries(watched(actor), name, from, through, before, prefix, after, reverse, limit);
  }

  @Override
  public Future<StatePage> actorStates(String prefix, List<Value> where, String after, int limit) {
    return host.searches(this::readable).unsorted(prefix, where, after, limit);
  }

  @Override
  public Future<SortedStates> searchStates(String prefix, List<Value> where, List<String> orderBy, String after,
      int limit) {
    return host.searches(this::readable).sorted(prefix, where, orderBy, after, limit);
  }

  @Override
  public Future<StateTotals> totalStates(String prefix, List<Value> where, List<String> sum) {
    return host.searches(this::readable).totals(prefix, where, sum);
  }

  @Override
  public Future<Value> readAs(StateReader reader, String operation, Value arguments) {
    return host.readsFor(reader).read(operation, arguments, this, host.searches(this::readable));
  }

  @Override
  public Future<List<Boolean>> matchingStates(StateReader reader, String type, List<Value> where,
      List<PastValue> states) {
    if (!mayOnSome(StateService.typeOf(type), WATCH, true)) { // its errors tell of the class
      throw user.denied(type + "/", WATCH);
    }
    return host.matchingStates(reader, type, where, states);
  }

  /** The search never looks at other actors, so neither its cursors nor its errors can tell of them. */
  private List<String> readable(String prefix) {
    List<String> patterns = user.readable(StateService.typeOf(prefix), WATCH);
    if (StateService.ranges(prefix, patterns).isEmpty()) {
      throw user.denied(prefix, WATCH);
    }
    return patterns;
  }

  @Override
  public Future<Void> mendState(String actor, long number, List<Value> changes, Optional<DictValue> state,
      Optional<Long> version, boolean delete) {
    watched(permitted(actor, "mend_state")); // errors show the state
    return host.mendState(actor, number, changes, state, version, delete);
  }

  @Override
  public Future<Void> mendEntry(String actor, long number, String name, Value key, List<Value> changes,
      Optional<Value> value, Optional<Long> version, boolean delete) {
    return host.mendEntry(watched(permitted(actor, "mend_state")), number, name, key, changes, value, version, delete);
  }

  @Override
  public Future<HistoryPage> actorHistory(List<String> actors, long sinceMs, String after, int limit, boolean reverse,
      boolean values) {
    return host.actorHistory(watchedOf(actors), sinceMs, after, limit, reverse, values);
  }

  @Override
  public Future<TurnPage> actorTurns(List<String> actors, long sinceMs, String after, int limit, boolean reverse,
      boolean values) {
    return host.actorTurns(watchedOf(actors), sinceMs, after, limit, reverse, values);
  }

  /** As a search, a history never looks at other actors. */
  private List<String> watchedOf(List<String> actors) {
    return actors.stream().map(HistoryQuery::pattern).flatMap(pattern -> {
      List<String> allowed = !pattern.endsWith("*") ? List.of(watched(pattern)) : StateService.ranges(
          pattern.substring(0, pattern.length() - 1), user.readable(ActorNames.type(pattern), WATCH)).stream()
          .filter(range -> range.equals(HistoryQuery.pattern(range))).toList(); // the name TYPE/ would mean all
      if (allowed.isEmpty()) {
        throw user.denied(pattern, WATCH);
      }
      return allowed.stream();
    }).toList();
  }

  @Override
  public Future<Long> revertActor(String actor, long number, Optional<PastValue> state, List<ChangedEntries> entries) {
    return host.revertActor(revertible(actor), number, state, entries);
  }

  @Override
  public Future<Long> undoActor(String actor, ActorUndo undo) {
    revertible(actor);
    undo.calledOperations().forEach(operation -> permitted(actor, operation)); // their arguments are the user's, too
    return host.undoActor(actor, undo);
  }

  @Override
  public Future<Void> holdActor(String actor, long timeMs) {
    return host.holdActor(revertible(actor), timeMs);
  }

  @Override
  public Future<List<Value>> convertStates(List<StoredState> states, long version) {
    states.stream().filter(Objects::nonNull).forEach(each -> revertible(each.actor()));
    return host.convertStates(states, version);
  }

  private String revertible(String actor) {
    return watched(permitted(actor, "revert_actor"));
  }

  /** No name has a star, so only a pattern for all such names covers one that ends so. */
  @Override
  public Future<FreedKeys> freeKeys(String actors, Optional<String> key, String ofUser, boolean failed,
      Optional<String> error, boolean undone, boolean dryRun, String after) {
    return host.freeKeys(permitted(HistoryQuery.pattern(actors), "free_keys"), key, ofUser, failed, error, undone,
        dryRun, after);
  }

  @Override
  public Future<List<Pause>> setPaused(String name, boolean paused) {
    require("set_paused", false);
    return host.setPaused(name, paused);
  }

  @Override
  public Future<Long> beginMigration(String type, Optional<Long> to) {
    requireMayMigrate(type);
    return host.beginMigration(type, to);
  }

  @Override
  public Future<MigrationStep> migrateActor(String actor, long version, Optional<Value> after) {
    requireMayMigrate(HostService.typeOfActor(actor));
    return host.migrateActor(actor, version, after);
  }

  @Override
  public Future<MigrationTrial> tryMigration(String actor, long version, Optional<Value> after) {
    requireMayMigrate(HostService.typeOfActor(actor));
    return host.tryMigration(actor, version, after);
  }

  /** No name has a star, so only a pattern for all actors of the type covers this one. */
  private void requireMayMigrate(String type) {
    watched(permitted(type + "/*", "begin_migration"));
  }

  @Override
  public Future<ActorSchemas> actorSchemas(String type) {
    if (!mayOnSome(type, WATCH, true)) {
      require("actor_schemas", true);
    }
    return host.actorSchemas(type);
  }

  @Override
  public Future<List<ActorDescription>> actorClasses(List<String> types) {
    return host.actorClasses(types).map(all -> all.stream().flatMap(this::shown).toList());
  }

  private Stream<ActorDescription> shown(ActorDescription whole) {
    boolean watches = mayOnSome(whole.type(), WATCH, true);
    boolean callsAll = mayOnSome(whole.type(), Permission.OWN, false);
    ActorDescription part = whole.only(each -> callsAll || mayOnSome(whole.type(), each.name(), each.reads()), watches);
    return watches || !part.operations().isEmpty() ? Stream.of(part) : Stream.empty();
  }

  /** Whether the user may call the operation on any actor of the type. */
  private boolean mayOnSome(String type, String operation, boolean reads) {
    return !StateService.ranges(type + "/", user.callable(type, operation, reads)).isEmpty();
  }

  private String watched(String actor) {
    if (!user.may(actor, HostService.typeOfActor(actor), WATCH, true)) {
      throw user.denied(actor, WATCH);
    }
    return actor;
  }

  private String permitted(String actor, String operation) {
    if (!user.may(actor, HostService.typeOfActor(actor), operation, false)) {
      throw user.denied(actor, operation);
    }
    return actor;
  }

  @Override
  public Future<List<Value>> batch(List<BatchedCall> calls) {
    return host.batch(calls);
  }

  @Override
  public Future<Backup> backup() {
    require("backup", false);
    return host.backup();
  }

  /** The same permission as for {@link #backup}. */
  @Override
  public Future<byte[]> backupRead(String id, long from) {
    require("backup", false);
    return host.backupRead(id, from);
  }

  @Override
  public Future<ClusterTime> clusterTime() {
    return host.clusterTime();
  }

  @Override
  public Future<Void> backupReport(String archive, long everyMs, Optional<Long> ageMs, List<Long> copied,
      List<Integer> snapshots, String problem) {
    require("backup", false);
    return host.backupReport(archive, everyMs, ageMs, copied, snapshots, problem);
  }

  @Override
  public Future<List<String>> backupForget(String archive) {
    require("backup", false);
    return host.backupForget(archive);
  }

  @Override
  public Future<Erasure> erase() {
    require("erase", false);
    return host.erase();
  }

  /** The same permission as for {@link #erase}. */
  @Override
  public Future<Erasure> eraseStatus(String id) {
    require("erase", false);
    return host.eraseStatus(id);
  }

  private void require(String operation, boolean reads) {
    if (!user.may(HOST, "host", operation, reads)) {
      throw user.denied(HOST, operation);
    }
  }
}
