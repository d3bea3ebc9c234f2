package io.holdfast.actor.run;

import static io.holdfast.actor.store.StoreAudit.agree;
import static io.holdfast.actor.store.StoreAudit.field;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.host.HostedActors;
import io.holdfast.actor.search.HeapRows;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.actor.store.FactSheet;
import io.holdfast.actor.store.IdleActor;
import io.holdfast.actor.store.IndexRows;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.actor.store.StoreAudit;
import io.holdfast.host.Host;
import io.holdfast.host.HostInside;
import io.holdfast.host.objects.Partitions;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.TaskUse;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares all that a host derives from the facts of its actors with those facts. The simulation and the drill run it.
 * Whoever adds derived data adds it here.
 *
 * <ul>
 *   <li>Of each actor: its summary, the count and version of its entries, and the filters and expiry of its keys.
 *   <li>On disk: the names, senders, timers and index rows, and that nothing is stored without an owner.
 *   <li>The totals by type, by version and by quota, and a follower's backlog.
 *   <li>At a leader: the timers and index rows in the heap, the counts of loaded actors, messages and tasks, and the
 *       watermarks of messages.
 * </ul>
 *
 * <p>It loads no actor. It reads the data of other threads, so it is reliable only while those change nothing.
 */
public final class ActorAudit {
  private final ActorTable table; // null at a follower
  private final ActorFile file;
  private final StoreAudit store;
  private final boolean isAtRest;
  private final List<ActorCell> cells = new ArrayList<>();

  private ActorAudit(Host host, int partition, boolean isAtRest) {
    this.isAtRest = isAtRest;
    table = actorsOf(host).tableOf(partition).orElse(null);
    if (table == null) {
      Partitions partitions = HostInside.partitions(host);
      ReplayedActors copy = field(field(partitions.find(partition).orElseThrow(), "replayed"), "table");
      file = copy.file;
      store = StoreAudit.ofFollower(copy);
    } else {
      table.cellsFrom("", true).forEach(cells::add);
      file = table.file;
      store = new StoreAudit(file, table.totals, cells.stream().flatMap(cell ->
          cell.shard.capture(cell).map(state -> new IdleActor(state, cell.summary())).stream()).toList());
    }
  }

  /**
   * Audits the host's copy of a partition. Returns its actors by incarnation, to be compared with the log or with
   * another copy.
   *
   * @param isAtRest whether the host has had time for what it does in the background
   * @throws AssertionError with the first difference
   */
  public static Map<Long, FactSheet> of(Host host, int partition, boolean isAtRest) {
    ActorAudit audit = new ActorAudit(host, partition, isAtRest);
    ActorClasses classes = actorsOf(host).classes();
    classes.models().forEach(type -> classes.stateSchema(type.name())
        .ifPresent(schema -> schema.indexes().forEach(index -> audit.auditIndex(type.name(), index))));
    if (audit.table != null) {
      audit.cells.stream().filter(cell -> cell.isStored).forEach(audit::auditTimer);
      audit.table.use().forEach(audit::auditCounts);
      audit.auditWatermarks();
    }
    actorsOf(host).tables().stream().flatMap(table -> table.totals.shares().stream())
        .collect(Collectors.toMap(share -> share.account, StoreAudit::usedBy, QuotaAccount.Used::plus))
        .forEach((account, used) -> agree("the quota of " + account.use().quota(), account.usedHere(), used));
    return audit.store.actors;
  }

  /** Does what a search does first. Until then, the audit cannot judge the index rows of an actor that has changed. */
  public static Future<?> updateIndexes(Host host) {
    return actorsOf(host).onEach(table -> table.indexes.whenCurrent(all -> true, Future::succeededFuture));
  }

  private static HostedActors actorsOf(Host host) {
    return (HostedActors) HostInside.extension(host);
  }

  private void auditTimer(ActorCell cell) {
    ReminderSlots running = field(cell.shard, "reminded");
    Set<ActorCell> heldBack = field(cell.shard, "heldBack");
    Set<ActorCell> planned = field(cell.shard, "due");
    if (!running.has(cell) && !heldBack.contains(cell) && cell.retries.isEmpty()) {
      long dueMs = store.actors.get(cell.incarnation).dueMs(); // an earlier timer does no harm
      agree("the timer of " + cell.name, planned.contains(cell) ? Math.max(cell.dueMs, dueMs) : ActorData.NEVER, dueMs);
    }
  }

  private void auditCounts(ActorUse use) {
    agree("the loaded actors of " + use.type(), use.loaded(),
        cells.stream().filter(cell -> cell.loaded != null && cell.counts.type.equals(use.type())).count());
    long stored = store.actors.values().stream().filter(facts -> ActorNames.type(facts.actor).equals(use.type()))
        .flatMap(facts -> facts.all(ActorFact.MessageSent.class)).count();
    long relayed = use.waiting() + use.tasks().stream().mapToLong(TaskUse::open).sum();
    // A relay keeps a message until its end is durable.
    agree("the messages and tasks of " + use.type(), isAtRest ? relayed : Math.min(relayed, stored), stored);
  }

  /** A target refuses each message whose number is below the watermark that it was told. */
  private void auditWatermarks() {
    long earliest = store.actors.values().stream().flatMap(FactSheet::messagesWithoutTasks)
        .mapToLong(ActorFact.MessageSent::number).min().orElse(Long.MAX_VALUE);
    synchronized (table.outboxes) {
      Map<Integer, Long> untold = field(table.outboxes.messages, "latestDelivered");
      Map<Integer, Long> before = Map.copyOf(untold);
      untold.put(-1, Long.MAX_VALUE / 2); // as if some partition had got a later message
      long highest = table.floorsOfMessages().values().stream().reduce(table.outboxes.messages.ownFloor(), Math::max);
      untold.remove(-1);
      untold.putAll(before); // the relay believes that the partitions were told
      agree("the watermark of messages", Math.max(highest, earliest), earliest);
    }
  }

  private void auditIndex(String type, IndexSchema index) {
    String what = "the index " + index.paths() + " of " + type;
    long version = field(index, "version");
    long since = field(index, "since"); // no index can know what a conversion makes of the versions outside these
    Function<FactSheet, List<String>> rowsOf = facts -> Stream.ofNullable(facts.state())
        .filter(any -> ActorNames.type(facts.actor).equals(type))
        .flatMap(state -> state.version() >= since && state.version() <= version
            ? IndexRows.keysOf(index, new ActorFact.StateSet(version, state.state())).stream()
            : Stream.of(IndexSchema.UNDECIDED))
        .map(keys -> keys + SortKey.ofName(facts.actor)).sorted().toList();
    Set<String> onDisk = file.indexes.read(IndexRows.idOf(type, index), ActorAudit::allOf); // null until it is built
    if (onDisk != null || isAtRest) {
      Set<String> scanned = new TreeSet<>();
      store.inFile.forEach((incarnation, facts) ->
          rowsOf.apply(facts).forEach(row -> scanned.add(row + Long.toString(incarnation, Character.MAX_RADIX))));
      agree(what + " on disk", onDisk, scanned);
    }
    if (table != null) {
      Map<String, List<HeapRows>> byType = field(table.indexes, "byType");
      byType.getOrDefault(type, List.of()).stream()
          .filter(rows -> rows.index.fingerprint().equals(index.fingerprint()) && rows.isBuilt()).findAny()
          .ifPresentOrElse(rows -> auditHeapRows(what, rows, rowsOf), () -> agree(what + " is built", false, isAtRest));
    }
  }

  /** An actor's rows in the heap, even if there are none, override its rows on disk. */
  private void auditHeapRows(String what, HeapRows heap, Function<FactSheet, List<String>> rowsOf) {
    Map<String, List<String>> inHeap = field(heap, "byActor");
    agree(what + " in the heap", allOf(field(heap, "rows")),
        inHeap.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
    Set<String> behind = new HashSet<>();
    StoreAudit.<Map<?, ?>>field(table.indexes, "marks").values().forEach(own -> behind.addAll(field(own, "names")));
    StoreAudit.<Queue<List<?>>>field(table.indexes, "sightings")
        .forEach(batch -> batch.forEach(seen -> behind.add(field(seen, "name"))));
    store.actors.forEach((incarnation, facts) -> {
      List<String> onDisk = Optional.ofNullable(store.inFile.get(incarnation)).map(rowsOf).orElse(List.of());
      if (!behind.contains(facts.actor)) {
        agree(what + ", " + facts.actor, inHeap.getOrDefault(facts.actor, onDisk).stream().sorted().toList(),
            rowsOf.apply(facts));
      }
    });
    agree(what + ", rows of actors that have left the heap",
        inHeap.keySet().stream().filter(name -> !table.isInHeap(name) && !behind.contains(name)).toList(), List.of());
  }

  private static Set<String> allOf(IndexRows.RowSource source) {
    Set<String> rows = new TreeSet<>();
    source.between("", SortKey.ABOVE, false).forEachRemaining(rows::add);
    return rows;
  }
}
