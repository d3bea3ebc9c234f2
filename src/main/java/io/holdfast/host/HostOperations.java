package io.holdfast.host;

import io.holdfast.model.BatchedCall;
import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.Client;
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
import java.util.Map;
import java.util.Optional;

/** The operations of the host itself. On the wire they are calls on the object with the empty name. */
@SharedType(value = "host", doc = "The host or cluster itself: create, find and list objects, and read their metrics.")
public interface HostOperations {

  /**
   * An object that was found or made.
   *
   * @param incarnation distinguishes the objects that have had this name, one after another
   * @param created whether this call made the object
   */
  record Created(String name, String type, long incarnation, boolean created) {
  }

  /**
   * An entry of a listing.
   *
   * @param host the id of the node on which the object lives
   */
  record Listed(String name, String type, long incarnation, String host) {
  }

  /**
   * One page of a listing, sorted by name.
   *
   * @param next pass this as {@code after} to get the next page; empty on the last page
   */
  record Page(List<Listed> objects, Optional<String> next) {
  }

  /** An option of a type. */
  record TypeOption(String name, String expects, boolean required) {
  }

  /** A type of which objects can be made. */
  record TypeInfo(String name, String doc, List<TypeOption> options, List<String> operations) {
  }

  /**
   * The metrics of one operation of one type.
   *
   * @param failures the number of failed calls by the name of the error
   * @param parked the number of calls that are waiting now
   * @param timed the number of calls that were timed, one in sixteen
   * @param meanMicros the mean time to run a timed call and send its answers, in microseconds
   * @param maxMicros the longest such time of the last minutes, in microseconds
   */
  record OperationStats(String type, String operation, long calls, DictValue failures, long parked, long timed,
      double meanMicros, double maxMicros) {
  }

  /**
   * The metrics of a bridge or python entrance.
   *
   * @param refusals the number of malformed frames and of calls that were denied to users
   */
  record EntranceStats(String entrance, long connections, long receivedBytes, long sentBytes, long refusals) {
  }

  /**
   * The metrics of one host since its start.
   *
   * @param objects the number of loaded objects by type
   * @param operations the operations that were called, the most called first
   */
  record Stats(String node, long uptimeMs, DictValue objects, long sessions, List<EntranceStats> entrances,
      List<OperationStats> operations) {
  }

  /**
   * A host of a cluster.
   *
   * @param id names the host in the operations of the cluster. It is the same at every start
   * @param node the id of its present run, as in a listing of objects; empty while it is away
   * @param address where it is in the cluster; empty if that is not known
   * @param present whether it is in the cluster now
   * @param voter whether it votes; each host that votes has a copy of the objects, or of some partitions
   * @param owner whether it owns the objects now; with partitions, those of partition 0
   * @param behind how many entries of the log its copy lacks, or the most that one of its copies lacks; empty if that
   *     is not known, or if it has none
   * @param version the version of Holdfast that it runs; empty if that is not known
   */
  record ClusterHost(String id, String node, String address, boolean present, boolean voter, boolean owner,
      Optional<Long> behind, String version) {
  }

  /**
   * A cluster as one of its hosts sees it.
   *
   * @param available whether a host owns the objects, so that calls run; with partitions, whether all of them run
   * @param spare how many more hosts that vote can be lost, whichever they are, before calls fail
   * @param summary says the same in a sentence, and what to do
   * @param partitioning empty if the cluster was not divided
   */
  record ClusterStatus(List<ClusterHost> hosts, boolean available, int spare, String summary,
      @AbsentIfEmpty Optional<Partitioning> partitioning) {

    /** Of a cluster that was not divided. */
    public ClusterStatus(List<ClusterHost> hosts, boolean available, int spare, String summary) {
      this(hosts, available, spare, summary, Optional.empty());
    }
  }

  /**
   * How a cluster is divided.
   *
   * @param losses the smallest sets of hosts whose loss would stop partitions that run now: single hosts, else pairs,
   *     else sets of three. At most 1,000, those that stop most first
   * @param lossesTotal how many such sets there are in all
   * @param removedHosts the ids of the hosts that were removed. One that still votes is being emptied
   * @param keptActorTypes the types of actors that were in use before the division, and so stay in partition 0
   * @param keptTags the same of tags; at most 1,000
   * @param keptTagsTotal how many such tags there are in all
   */
  record Partitioning(List<PartitionStatus> partitions, List<HostLoss> losses, int lossesTotal,
      List<String> removedHosts, List<String> keptActorTypes, List<String> keptTags, int keptTagsTotal) {
  }

  /**
   * What the loss of some hosts would do.
   *
   * @param hosts their ids
   * @param stops the partitions that would lose their quorum
   */
  record HostLoss(List<String> hosts, List<Integer> stops) {
  }

  /**
   * A copy of a partition.
   *
   * @param host the id of its host, as in {@link ClusterHost}
   * @param works whether its host is there, and keeps it up to date
   * @param behind how many entries of the log it lacks; empty if that is not known
   */
  record PartitionCopy(String host, boolean works, Optional<Long> behind) {
  }

  /**
   * A partition of a cluster, as its hosts have said within the last seconds.
   *
   * @param leader the id of the host that runs its objects; empty while none does
   * @param objects how many durable objects and actors it has
   * @param bytes the size of one copy on the disk
   * @param spare how many more of its copies can be lost before its calls fail; negative if it has no quorum
   */
  record PartitionStatus(int partition, Optional<String> leader, List<PartitionCopy> copies, long objects, long bytes,
      int spare) {

    /** Whether it has a leader and a quorum, so that its calls run. */
    public boolean runs() {
      return leader.isPresent() && spare >= 0;
    }
  }

  /**
   * One page of the clients, sorted by name.
   *
   * @param next pass this as {@code after} to get the next page; empty on the last page
   */
  record ClientPage(List<Client> clients, Optional<String> next) {
  }

  /**
   * A session that was ended by hand.
   *
   * @param freed the names of the objects that the client held
   * @param waits how many of its calls waited; they have failed with {@code Cancelled}
   */
  record EndedSession(String client, String name, List<String> freed, int waits) {
  }

  /**
   * A file of a backup.
   *
   * @param path relative to the directory of the journal
   */
  record BackupFile(String path, long bytes) {
  }

  /**
   * A backup that can be read.
   *
   * @param id names it in {@code backup_read}
   */
  record Backup(String id, List<BackupFile> files) {
  }

  /**
   * The clocks of the leader.
   *
   * @param timeMs its wall clock, in milliseconds since 1970
   * @param node its id
   * @param startedMs what its wall clock showed when it started
   * @param uptimeMs the time since then, by a clock that never jumps
   */
  record ClusterTime(long timeMs, String node, long startedMs, long uptimeMs) {
  }

  @Operation("Finds the object with this name, or makes it. If several callers do this at once, all get the same "
      + "object. Without a name, makes an anonymous object. Fails with WrongType if the object has another type or "
      + "another value of a given option, and with BadArguments if the name or an option is not allowed. If the host "
      + "has no such type, an attached worker that offers a class of that name makes the object: then the options "
      + "'args', a list, and 'named', a dict, are the arguments of its constructor.")
  Future<Created> create(String type, @Default("null") Optional<String> name, @Default("{}") DictValue options);

  @Operation(value = "Finds the object with this name. Fails with NoSuchObject if there is none.", reads = true)
  Future<Created> find(String name);

  @Operation(value = "Lists named objects, sorted by name: at most 'limit' (1 to 1000) whose names start with 'prefix' "
      + "and come after 'after'. Unless 'type' is empty, lists only objects of that type. A page may be short or even "
      + "empty although 'next' says that more follow.", reads = true)
  Future<Page> list(@Default("\"\"") String prefix, @Default("\"\"") String type, @Default("\"\"") String after,
      @Default("100") int limit);

  @Operation(value = "Lists the types of which objects can be made, with their options and operations. These include "
      + "the classes that attached workers offer.", reads = true)
  Future<List<TypeInfo>> types();

  @Operation(value = "Returns the id and version of the node, the number of its objects, and the other hosts of its "
      + "cluster. On a node of a cluster, 'reaches_owner' says whether it can reach the leader.",
      reads = true)
  Future<DictValue> status();

  @Operation(value = "Returns the metrics of this node since its start: for each operation of each type the calls, "
      + "failures, waiting calls and times; also objects, sessions, connections, bytes and refusals.", reads = true)
  Future<Stats> stats();

  @Operation(value = "Returns what is stuck, and why: clients that wait for each other, holders that have gone silent "
      + "while others wait, queues from which nobody takes. Then what is held and waited for longest, the fullest "
      + "queues, the busiest clients, and how the hosts are. Covers the whole cluster.", reads = true)
  Future<Overview> overview();

  @Operation(value = "Lists the clients of the host or its cluster, sorted by name: at most 'limit' (1 to 1000) whose "
      + "names start with 'prefix', or whose id it is, and that come after 'after'. Clients choose their names "
      + "themselves.", reads = true)
  Future<ClientPage> clients(@Default("\"\"") String prefix, @Default("\"\"") String after,
      @Default("100") int limit);

  @Operation("Ends the session of a client, given its id from 'clients' or 'who'. Releases everything it holds, also "
      + "locks with owned=false that it acquired last, and ends its waiting calls. The client is disconnected and told "
      + "why. Fails with BadArguments if there is no such client.")
  Future<EndedSession> endSession(String client);

  @Operation(value = "Lists the messages and reminders of actors that have failed, and those that wait, sorted by "
      + "actor: at most 'limit' (1 to 1000) of the actors whose names start with 'prefix', behind 'after'. A page may "
      + "be short or even empty although 'next' says that more follow. As with retry_messages, discard_messages and "
      + "abort_operation, a user needs the permission for it on the actor's name.", reads = true)
  Future<MessagePage> failedMessages(@Default("\"\"") String prefix, @Default("\"\"") String after,
      @Default("100") int limit);

  @Operation(value = "Lists the stored calls that the code of these 'types' (1 to 1000 types of actors, or interfaces "
      + "of tasks) has yet to read, also failed ones: messages from any sender, reminders, tasks, outcomes and "
      + "continuations. A page covers at most 'limit' (1 to 1000) calls, with their continuations. It may be short or "
      + "even empty although 'next' says that more follow; pass that as 'after'.", reads = true)
  Future<StoredCallPage> storedCalls(List<String> types, @Default("\"\"") String after, @Default("100") int limit);

  @Operation("Sends a failed message of an actor again, behind its later ones, or tries one now that waits. Without "
      + "'id', does so with all of that actor. Returns how many there were.")
  Future<Integer> retryMessages(String actor, @Default("\"\"") String id);

  @Operation("Removes a message or a reminder of an actor that has failed or waits. Without 'id', removes all that "
      + "have failed, and with 'waiting' also all that wait. A message that its target is running stays, unless that "
      + "is an actor in a worker: its method then runs on, without effect. A reminder that repeats loses only this "
      + "turn. Returns how many were removed.")
  Future<Integer> discardMessages(String actor, @Default("\"\"") String id, @Default("false") boolean waiting);

  @Operation("Ends the operation that an actor has run for a second or more. It has no effect, and the actor goes on. "
      + "With the name of a plain object, ends its call, which may have had effects. "
      + "Returns the name of the operation; null if there is none.")
  Future<Optional<String>> abortOperation(String actor);

  @Operation(value = "Returns the last committed state of an actor: {actor, key, number, version, state}. If it has "
      + "none, 'state' is null and 'number' is 0. If it has entries, 'entries' says how many of each name. With "
      + "'seen', waits until the number is another or the wait is over, and returns the latest state then. Waits for "
      + "no operation, and needs no class. A user needs the permission to watch the actor.", reads = true)
  Future<StoredState> actorState(String actor, @Default("null") Optional<Long> seen, Wait wait);

  @Operation(value = "Fails with BadArguments unless the actor's class marks this operation as one that only reads. "
      + "Runs nothing. Clients call it before they follow the operation's answers. A user needs the permission to "
      + "watch the actor.", reads = true)
  Future<Void> requireReading(String actor, String operation);

  @Operation(value = "Searches the states of the actors whose names start with 'prefix', which is TYPE/ or longer. "
      + "Returns at most 'limit' (1 to 1000) for which all conditions of 'where' hold. A condition is text such as "
      + "total>=100, or a list [path, operator, value]. A page may be short or even empty although 'next' says that "
      + "more follow; pass that as 'after'. A user gets only the actors that they may watch.", reads = true)
  Future<StatePage> actorStates(String prefix, @Default("[]") List<Value> where, @Default("\"\"") String after,
      @Default("100") int limit);

  @Operation(value = "Searches as actor_states does, and returns the first 'limit' (1 to 1000) states of all "
      + "partitions, sorted by up to 4 paths such as placed, or -placed to descend. Null comes last, and names break "
      + "ties. Pass 'next' as 'after' until it is null. 'read' says how many states were read, and 'index' has the "
      + "paths of the index that was used.", reads = true)
  Future<SortedStates> searchStates(String prefix, @Default("[]") List<Value> where,
      @Default("[]") List<String> orderBy, @Default("\"\"") String after, @Default("100") int limit);

  @Operation(value = "Counts the actors that search_states would find, and adds up the numbers at up to 8 paths of "
      + "their states. Sums of whole numbers and decimals are exact. It is no snapshot: each actor counts with a state "
      + "that it had during the call.", reads = true)
  Future<StateTotals> totalStates(String prefix, @Default("[]") List<Value> where, @Default("[]") List<String> sum);

  @Operation(value = "Returns at most 'limit' (1 to 1000) of the committed entries that an actor has under this name, "
      + "by their keys, or with 'reverse' the highest first. 'from' and 'through' are bounds that include their key, "
      + "and 'before' is one that does not. Keys that are numbers may be given as text. Pass 'next' as 'after' until "
      + "it is null. A name without entries gives an empty page. A user needs the permission to watch the actor.",
      reads = true)
  Future<EntryPage> actorEntries(String actor, String name, @Default("null") Optional<Value> from,
      @Default("null") Optional<Value> through, @Default("null") Optional<Value> before,
      @Default("null") Optional<String> prefix, @Default("null") Optional<Value> after,
      @Default("false") boolean reverse, @Default("100") int limit);

  @Operation(value = "Runs actor_state, actor_states, search_states, total_states or actor_entries with these "
      + "arguments, a list or a dict, for a "
      + "reader such as {versions: [1]}. The class converts what other versions have stored, in memory, also for the "
      + "conditions. If the reader has 'fields', each result stays as it is stored, and may gain the version "
      + "'wanted', and 'converted' or 'error'. A user needs the permission for that operation.", reads = true)
  Future<Value> readAs(StateReader reader, String operation, Value arguments);

  @Operation(value = "Says for each of at most 1000 states, which a reader has upgraded itself, whether the conditions "
      + "hold that its search has left open. A user needs the permission to watch an actor of the type.", reads = true)
  Future<List<Boolean>> matchingStates(StateReader reader, String type, List<Value> where, List<PastValue> states);

  @Operation("Changes the state of an actor, if it still has this number; else fails with StaleToken. Each of "
      + "'changes' is text such as status=CANCELLED, a list [path, value], or [path] to remove a part. 'state' "
      + "replaces the whole, and 'version' says which version of the class that is for. 'delete' removes the state, "
      + "the entries and the reminders. Fails with BadArguments if the result does not fit the class, and with "
      + "NoSuchObject if the actor has no state. With the change {as_seen: true}, 'state' is what a reader of an "
      + "earlier version has seen, and the upgrade carries only the other changes over. A user needs the permission "
      + "for it on the actor's name.")
  Future<Void> mendState(String actor, long number, @Default("[]") List<Value> changes,
      @Default("null") Optional<DictValue> state, @Default("null") Optional<Long> version,
      @Default("false") boolean delete);

  @Operation("Changes or removes one entry of an actor, if its state still has this number; else fails with "
      + "StaleToken. 'changes' and 'version' are as for mend_state, 'value' replaces the whole value, and 'delete' "
      + "removes the entry. Fails with BadArguments if the result does not fit the class, and with NoSuchObject if "
      + "there is no such entry. A user needs the permission for mend_state on the actor's name.")
  Future<Void> mendEntry(String actor, long number, String name, Value key, @Default("[]") List<Value> changes,
      @Default("null") Optional<Value> value, @Default("null") Optional<Long> version,
      @Default("false") boolean delete);

  @Operation(value = "Returns a page of the changes of actors that the log still has, each with its time, operation, "
      + "caller and difference. 'actors' has names, or beginnings of names with a star behind them. The pages go "
      + "through one partition after the other: pass 'next' as 'after' until it is null, also after an empty page. "
      + "With 'values', a change has the whole states and entries. A user "
      + "gets only the actors that they may watch.", reads = true)
  Future<HistoryPage> actorHistory(List<String> actors, @Default("0") long sinceMs, @Default("\"\"") String after,
      @Default("100") int limit, @Default("false") boolean reverse, @Default("false") boolean values);

  @Operation("Gives an actor this state and changes these entries, in one turn, if its state still has this number; "
      + "else fails with StaleToken. An actor without a state has the number 0, and without 'state' the actor is "
      + "deleted. Returns the new number. Fails with BadArguments if a value does not fit the class. A user needs the "
      + "permissions for it and to watch, both on the actor's name.")
  Future<Long> revertActor(String actor, long number, Optional<PastValue> state,
      @Default("[]") List<ChangedEntries> entries);

  @Operation(value = "As actor_history, but with all turns, and with what each has done to reminders, messages, tasks "
      + "and idempotency keys.", reads = true)
  Future<TurnPage> actorTurns(List<String> actors, @Default("0") long sinceMs, @Default("\"\"") String after,
      @Default("100") int limit, @Default("false") boolean reverse, @Default("false") boolean values);

  @Operation("One turn of 'holdfast revert'. As revert_actor, and with its permissions, but it also changes single "
      + "fields, reminders and idempotency keys.")
  Future<Long> undoActor(String actor, ActorUndo undo);

  @Operation("As undo_actor for each of these actors, by their names, in one transaction: all go back, or none.")
  Future<Void> undoActors(Map<String, ActorUndo> undos);

  @Operation("Lets the calls of an actor wait for at most so long, up to a minute, except undo_actor; 0 lets them go "
      + "on. Returns when the calls before it have run. A user needs the permissions of revert_actor.")
  Future<Void> holdActor(String actor, long timeMs);

  @Operation(value = "Has the class convert at most 1000 states of actors of one type into this version, in memory. "
      + "Gives null for one that it cannot convert. A user needs the permissions of revert_actor.", reads = true)
  Future<List<Value>> convertStates(List<StoredState> states, long version);

  @Operation("Frees idempotency keys, so that a repeat runs: the 'key' that this 'user' gave one actor, or all keys "
      + "whose calls have 'failed', if you like with this type of 'error', or were 'undone' by a revert. 'actors' is a "
      + "name, TYPE/, or a beginning with a star. Pass 'next' as 'after' until it is null. A user needs the "
      + "permission for it on those names.")
  Future<FreedKeys> freeKeys(String actors, @Default("null") Optional<String> key, @Default("\"\"") String user,
      @Default("false") boolean failed, @Default("null") Optional<String> error, @Default("false") boolean undone,
      @Default("false") boolean dryRun, @Default("\"\"") String after);

  @Operation("Pauses or resumes work in the whole cluster, durably, and returns the pauses that then hold. 'name' is "
      + "all for every reminder, task and schedule, TYPE/ for the reminders and tasks of a type of actors, or the name "
      + "of a task. Running attempts still finish. Resuming ends only the pause with that name.")
  Future<List<Pause>> setPaused(String name, boolean paused);

  @Operation("Has a type of actors store the version 'to' from now on, or without it the version of its latest class. "
      + "Returns that version, for migrate_actor. An earlier version needs the downgrade of the class, and holds "
      + "until the next call, or until other code takes over. A user needs the permissions for it and to watch, both "
      + "on TYPE/*.")
  Future<Long> beginMigration(String type, @Default("null") Optional<Long> to);

  @Operation("Has the class store the state and the entries of an actor anew, in this version. Pass 'next' as 'after' "
      + "until it is null; to repeat a step does no harm. Fails with Failed if the class cannot convert a value, and "
      + "with Unavailable if it stores another version. A user needs the permissions of begin_migration.")
  Future<MigrationStep> migrateActor(String actor, long version, @Default("null") Optional<Value> after);

  @Operation("As migrate_actor, but stores nothing, needs no begin_migration, and says what would change. The version "
      + "0 is that of the class. Fails with BadArguments if no running class can store the version.")
  Future<MigrationTrial> tryMigration(String actor, long version, @Default("null") Optional<Value> after);

  @Operation(value = "Returns the JSON Schemas of a type of actors, or of a Java interface of tasks: 'running' is that "
      + "of the class at this host, and 'remembered' has the last 16 that the cluster has run, the oldest first. "
      + "'stored_version' is null unless a migration has the type store an earlier version. A user needs the "
      + "permission to watch an actor of the type, or for this operation on the host.", reads = true)
  Future<ActorSchemas> actorSchemas(String type);

  @Operation(value = "Describes the classes that run these types of actors (at most 1000), or all types if the list is "
      + "empty, wherever in the cluster they are: their operations with docs, and their JSON Schema. A user gets the "
      + "operations that they may call on any actor of the type, and the state if they may watch one.", reads = true)
  Future<List<ActorDescription>> actorClasses(@Default("[]") List<String> types);

  @Operation("Has this host read its settings again, and apply those that need no restart. Returns the keys of the "
      + "changed settings that do need one. Fails with BadArguments, which names all errors, if the settings are "
      + "wrong.")
  Future<List<String>> reload();

  @Operation(value = "Returns the hosts of the cluster, which of them vote, which is the leader ('owner'), and whether "
      + "the cluster survives the loss of a host. If it was divided, 'partitioning' has each partition, and the losses "
      + "of hosts that would stop some. The host answers by itself, also when it cannot reach the others.",
      reads = true)
  Future<ClusterStatus> clusterStatus();

  @Operation("Gives a host of the cluster a vote and a copy of all objects. With partitions, it lets a host that "
      + "was removed have its share again, and does not wait for that. Like cluster_remove and cluster_move, "
      + "this takes the beginning of the host's id, or its address in the cluster, and returns its id.")
  Future<String> clusterAdd(String host);

  @Operation("Takes a host's vote away, so that it can be stopped for good. The host may be lost already. With "
      + "partitions, other hosts get its copies first. That may take minutes, and goes on if the call fails with "
      + "Unknown, as it does at its deadline or after ten minutes.")
  Future<String> clusterRemove(String host);

  @Operation("Hands the objects over to another host that votes: to this one, or without 'host' to the one whose copy "
      + "is the most recent. Calls continue there. With partitions, this moves the lead of partition 0 only.")
  Future<String> clusterMove(@Default("null") Optional<String> host);

  @Operation("Divides the cluster into so many partitions, once and for ever, and returns their number. New actors, "
      + "and new objects whose names begin with {tag}, are then spread over all hosts. What exists stays in "
      + "partition 0.")
  Future<Integer> clusterPartitions(int count);

  @Operation(value = "Returns the leader, the copies and the size of each partition; none if the cluster was not "
      + "divided. The host answers by itself, also when it cannot reach the others.", reads = true)
  Future<List<PartitionStatus>> partitions();

  @Operation("Runs up to 1,000 calls of several objects as one, and returns their results in order. Either all take "
      + "effect or none, and nobody sees a part of it. Each call is {object, op, args}. With 'use', results of earlier "
      + "calls are its arguments: [{argument: 0, result: 0}] puts the result of the first call in place of the first "
      + "argument. With 'must', the batch has an effect only if the result is so: {be: '>=', value: 0}. Nothing in a "
      + "batch waits. The objects live on one host, not in workers, and the journal keeps all of them or none. "
      + "They may be built-in objects, keys, Java actors and durable objects.")
  Future<List<Value>> batch(List<BatchedCall> calls);

  @Operation("Has all hosts rewrite their files without the data that was deleted or overwritten before this call, "
      + "while they serve. No object changes. Returns at once: call 'erase_status' at the same host until it is over. "
      + "'holdfast erase' uses both.")
  Future<Erasure> erase();

  @Operation("Returns how far each host is with an erasure, and has those begin that have come back. The 'state' of a "
      + "host is 'working', 'erased', 'away' or 'failed'. The erasure has succeeded when all are 'erased'.")
  Future<Erasure> eraseStatus(String id);

  @Operation(value = "Returns the time by the clock of the leader, which dates backups and the history of actors. "
      + "'uptime_ms' is for how long that host has run, and does not jump when its clock is set.", reads = true)
  Future<ClusterTime> clusterTime();

  @Operation("Begins a backup of everything that is stored now, while the host goes on. It contains the secrets of "
      + "sessions. Returns the files of the journal; 'backup_read' returns their contents. 'holdfast journal export' "
      + "uses both.")
  Future<Backup> backup();

  @Operation("Returns up to 256 KiB of a backup. 'from' is an offset into all its files, one after another. The last "
      + "answer is empty and ends the backup. A backup also ends when nobody has read it for a minute.")
  Future<byte[]> backupRead(String id, long from);

  @Operation("Tells all hosts how the backups to an archive go, as 'holdfast backup run' does. They show the age of "
      + "the last good one, and keep the log that is not copied yet. 'every_ms' is the planned interval, or 0 to leave "
      + "it. After a good backup, 'age_ms' is its age, and 'copied' has the index of its last entry for each "
      + "partition. The partitions in 'snapshots' write a new snapshot. 'problem' says why an attempt has failed.")
  Future<Void> backupReport(String archive, long everyMs, @Default("null") Optional<Long> ageMs,
      @Default("[]") List<Long> copied, @Default("[]") List<Integer> snapshots, @Default("\"\"") String problem);

  @Operation("Has all hosts forget an archive that gets no more backups. Returns the ids of those that did not answer.")
  Future<List<String>> backupForget(String archive);
}
