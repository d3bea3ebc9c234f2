package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.ActorFile.Named;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.objects.ReplayedTable;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.FilePin;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Sender;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.system.FileFailure;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors that a journal brings back, or that a follower keeps copies of. Those with the latest records have a
 * runtime, the next are packed, and the rest are in an {@link ActorFile}. An {@code ActorTable} takes all of that over
 * as it is. Thread-safe; its methods wait for the disk.
 */
@ApiStatus.Internal
public final class ReplayedActors implements ReplayedTable {
  private static final int MOST_UNPACKED = 16_384;
  private static final int REMOVAL_BYTES = 200;
  private static final int NAMES_AT_ONCE = 1_024;
  /** After a failed write, the next is tried when the heap has so much more to write. */
  private static final int RETRY_BYTES = 64 << 10;
  /**
   * After so many writes, each has that much, too, however low the threshold is. A leader gathers actors while its disk
   * is busy, so a replay that waited for a write after each record would never catch up.
   */
  private static final int MOST_TINY_WRITES = 1_000;

  public final ActorFile file;
  public final ActorTotals totals;
  /** The outboxes of the actors that are only on disk. */
  public final BacklogIndex backlog = new BacklogIndex();
  /** Of all states. The journal's numbers have not skipped it if version 0.3 has written them. */
  public volatile long highestNumber;
  private final BiPredicate<String, Long> lives;
  private final Supplier<PartitionLayout> layout;
  private final Map<Long, StoredActor> inHeap = new LinkedHashMap<>(); // by incarnation
  private final Set<StoredActor> unpacked = new LinkedHashSet<>(); // the eldest first
  private final Visitors<StoredActor> visitors = new Visitors<>(); // among the unpacked
  private final Set<StoredActor> resting = new LinkedHashSet<>(); // packed, and not given to the file yet
  private final Set<StoredActor> unwritten = new LinkedHashSet<>(); // given to it; empty unless it has failed
  private final PostponedTurns postponed = new PostponedTurns();
  private long writes;
  private long restingBytes;
  private long unpackedBytes;
  private boolean isOfCheckpoint;
  private boolean isOnlyForFile;
  private volatile long size;

  /**
   * @param lives as {@link SessionLedger#mayRepeat}
   * @param quotas as {@code ActorHost.quotas}
   */
  public ReplayedActors(BiPredicate<String, Long> lives, Supplier<PartitionLayout> layout, ActorDisk disk,
      Map<QuotaAccount, Predicate<String>> quotas) {
    this.layout = layout;
    this.lives = (session, latest) -> Sender.of(session) instanceof Sender.OwnOutbox || lives.test(session, latest);
    file = new ActorFile(disk, () -> layout.get().count());
    totals = file.totals;
    totals.adopt(quotas);
  }

  /** Where there are no sessions, partitions or quotas. */
  public ReplayedActors(ActorDisk disk) {
    this((session, latest) -> true, () -> PartitionLayout.UNDIVIDED, disk, Map.of());
  }

  /** Does not wait. */
  @Override
  public int size() {
    return (int) size;
  }

  @Override
  public void verifyFiles(LongConsumer pace) {
    file.verify(pace);
  }

  // ---------------------------------------------------------------- records

  /** See {@link Replica#restoreFiles}. Reads only the actors that have messages. */
  @Override
  public synchronized FilePin restoreFiles(Path checkpoint) throws IOException {
    isOfCheckpoint = true;
    return ActorCheckpoint.restore(checkpoint, file, open -> {
      open.totals.addTo(totals);
      size = open.actors.sizeAsLong();
      highestNumber = open.totals.highestNumber;
      for (long incarnation : open.senders.values().stream().mapToLong(Long::longValue).sorted().toArray()) {
        IdleActor.Head actor = IdleActor.decodeHead(open.actors.get(incarnation), incarnation);
        if (actor.summary().waiting() > 0) {
          backlog.add(actor.name(), incarnation, StoredActor.withoutState(actor.facts().get()));
        }
      }
    });
  }

  /**
   * Takes the next record of an actor. Ignores the creation of one that a snapshot has brought, and the records of one
   * that is not known: it was dropped while the snapshot was made, and its end follows.
   *
   * @throws BadJournal if the disk fails
   */
  @Override
  public synchronized void replay(StoredRecord record) {
    if (!postponed.has(record.incarnation())) {
      apply(record);
    } else if (!(record instanceof StoredRecord.Turn turn)) {
      catchUp();
      apply(record);
    } else if (postponed.add(turn) > file.disk().relayBytes() / 4 / layout.get().count()) { // no relay runs here
      catchUp();
    }
  }

  /** Applies the turns that were postponed. Until then, the public fields may lack them. */
  public synchronized void catchUp() {
    postponed.takeAll().forEach(this::apply);
  }

  private void apply(StoredRecord record) {
    StoredActor actor = record instanceof Kept && !isOfCheckpoint ? inHeap.get(record.incarnation())
        : find(record.incarnation());
    if (actor == null ? record instanceof Made || record instanceof Kept : record instanceof Kept && isOfCheckpoint) {
      actor = begin(record, actor);
    }
    if (actor == null) {
      return;
    } else if (!unpacked.contains(actor)) {
      makeRoomFor(actor, record instanceof Kept ? 0 // a snapshot has all of one actor before the next
          : Math.min(MOST_UNPACKED, file.disk().mostLoaded() / 4) / layout.get().count());
      withdraw(actor);
      unpacked.add(actor);
    }
    unpackedBytes -= actor.unpackedBytes();
    actor.replay(record, file.entries());
    unpackedBytes += actor.unpackedBytes();
    while (unpackedBytes > file.disk().loadedBytes() / layout.get().count() && unpacked.size() > 1) {
      StoredActor eldest = unpacked.iterator().next();
      postponed.crowdedOut(eldest.incarnation(), eldest.unpackedBytes(), file.disk().loadedBytes());
      packAllBut(unpacked.size() - 1);
    }
    file.entries().awaitRoom();
    long facts = record instanceof Kept kept ? kept.factNumber()
        : record instanceof StoredRecord.Turn turn ? turn.firstNumber() + turn.facts().size() : 0;
    highestNumber = Math.max(highestNumber, StateNumbers.bound(record.incarnation(), facts));
    writeIfDue();
  }

  /** @param inFile the same actor as the file of a checkpoint has it, perhaps from long before; or null */
  private StoredActor begin(StoredRecord record, StoredActor inFile) {
    StoredActor actor = new StoredActor(StoredActor.made(record.object(), record.incarnation()));
    inHeap.put(record.incarnation(), actor);
    if (inFile == null) {
      size++;
    } else {
      actor.onDisk = inFile.onDisk;
      totals.add(inFile.name(), inFile.summary(), Summary.NOTHING);
    }
    return actor;
  }

  /** The actor has ended. Ignores other incarnations. Throws as {@link #replay}. */
  @Override
  public synchronized void remove(long incarnation) {
    if (postponed.has(incarnation)) {
      catchUp();
    }
    StoredActor actor = find(incarnation);
    if (actor != null) {
      withdraw(actor);
      unpacked.remove(actor);
      visitors.remove(actor);
      unpackedBytes -= actor.unpackedBytes();
      inHeap.remove(incarnation);
      totals.add(actor.name(), actor.summary(), Summary.NOTHING);
      size--;
      actor.forgetIn(file.entries());
      if (actor.onDisk) {
        file.remove(actor.name(), incarnation);
        restingBytes += REMOVAL_BYTES;
        writeIfDue();
      }
    }
  }

  private StoredActor find(long incarnation) {
    StoredActor actor = inHeap.get(incarnation);
    IdleActor idle = actor != null ? null : reading(() -> file.find(incarnation));
    if (idle != null) {
      actor = new StoredActor(idle);
      inHeap.put(incarnation, actor);
      totals.of(actor.name()).countOnDisk(idle.summary(), -1);
      actor.withOutbox(data -> backlog.remove(idle.name(), data));
    }
    return actor;
  }

  private static <T> T reading(Supplier<T> task) {
    try {
      return task.get();
    } catch (UncheckedIOException e) {
      throw new BadJournal("idle actors cannot be read from disk (" + e.getMessage() + "); "
          + FileFailure.advice(e, "repair the disk and start again") + ". The journal has all of them", e);
    }
  }

  /** Packs others, so that about so many keep their runtimes. */
  private void makeRoomFor(StoredActor newcomer, int others) {
    if (unpacked.size() > others && visitors.takesNext(others)) {
      StoredActor first = visitors.makeWay(others);
      if (first != null && first.unpackedBytes() <= Visitors.LARGEST_BYTES && !first.asksToStay()) {
        unpacked.remove(first);
        pack(first);
      }
      visitors.add(newcomer);
    }
    packAllBut(others, StoredActor::asksToStay);
  }

  private void packAll() {
    catchUp();
    packAllBut(0);
  }

  private void packAllBut(int latest) {
    packAllBut(latest, any -> false);
  }

  private void packAllBut(int latest, Predicate<StoredActor> stays) {
    for (Iterator<StoredActor> eldest = unpacked.iterator(); unpacked.size() > latest && eldest.hasNext();) {
      StoredActor actor = eldest.next();
      if (!stays.test(actor)) {
        eldest.remove();
        pack(actor);
      }
    }
  }

  private void pack(StoredActor actor) {
    visitors.remove(actor);
    Summary before = actor.summary();
    unpackedBytes -= actor.unpackedBytes();
    actor.pack(lives);
    totals.add(actor.name(), before, actor.summary());
    if (file.disk().exists() && (isOnlyForFile ? actor.packed().facts() != null : actor.mayLeave())) {
      resting.add(actor);
      restingBytes += IdleActor.weigh(actor.packed());
    }
  }

  private void withdraw(StoredActor actor) {
    unwritten.remove(actor);
    if (resting.remove(actor)) {
      restingBytes -= IdleActor.weigh(actor.packed());
    }
  }

  /** If the disk takes nothing, the actors stay in the heap for as long as they fit. */
  private void writeIfDue() {
    long dueBytes = file.disk().idleBytes() / layout.get().count();
    if (restingBytes > (file.trouble() == null && writes < MOST_TINY_WRITES ? dueBytes
        : Math.max(dueBytes, RETRY_BYTES))) {
      write();
    }
  }

  private void write() {
    writes++;
    for (StoredActor actor : resting) {
      file.put(new IdleActor(actor.packed(), actor.summary()));
      actor.onDisk = true;
    }
    unwritten.addAll(resting);
    resting.clear();
    restingBytes = 0;
    try {
      file.flush();
    } catch (UncheckedIOException e) {
      if (unwritten.stream().mapToLong(actor -> IdleActor.weigh(actor.packed())).sum()
          > Runtime.getRuntime().maxMemory() / 2) {
        throw new BadJournal("the actors do not fit into the heap, and " + file.trouble(), e);
      }
      return;
    }
    for (StoredActor actor : unwritten) {
      inHeap.remove(actor.incarnation());
      totals.of(actor.name()).countOnDisk(actor.summary(), 1);
      if (!isOnlyForFile) {
        actor.withOutbox(data -> backlog.add(actor.name(), actor.incarnation(), data));
      }
    }
    unwritten.clear();
  }

  /** Runs a replay whose only result is the file, which gets all actors and entries. */
  public synchronized void fillFile(Runnable replay) {
    isOnlyForFile = true;
    file.entries().takeAllMessages();
    replay.run();
    packAll();
    write();
    do {
      file.flush();
    } while (!file.entries().isEmpty() || !file.entries().forgotten().isEmpty());
  }

  // ---------------------------------------------------------------- when all are replayed

  @Override
  public synchronized void keepLatest(Map<String, Long> others) {
    catchUp();
    Map<String, Long> latest = new HashMap<>();
    for (StoredActor actor : List.copyOf(inHeap.values())) {
      Long other = latest.put(actor.name(), actor.incarnation());
      if (other != null) {
        latest.put(actor.name(), Math.max(other, actor.incarnation()));
        remove(Math.min(other, actor.incarnation()));
      }
    }
    others.entrySet().removeIf(other -> {
      String name = other.getKey();
      Long actor = latest.get(name);
      if (actor == null && ActorNames.type(name) != null && totals.byType.containsKey(ActorNames.type(name))) {
        actor = reading(() -> file.find(name)).stream().map(IdleActor::incarnation).findFirst().orElse(null);
      }
      if (actor != null && actor < other.getValue()) {
        remove(actor);
      }
      return actor != null && actor > other.getValue();
    });
  }

  /** Gives up those that are in the heap, all packed. */
  public synchronized Collection<StoredActor> handOver() {
    packAll();
    List<StoredActor> all = List.copyOf(inHeap.values());
    inHeap.clear();
    resting.clear();
    unwritten.clear();
    return all;
  }

  /** The actors for a snapshot. Nothing may be replayed meanwhile. */
  @Override
  public synchronized Replica.Capture capture() {
    packAll();
    Iterator<StoredActor> first = List.copyOf(inHeap.values()).iterator();
    Supplier<List<IdleActor>> pages = file.pages(file.isUsed() ? Set.copyOf(inHeap.keySet()) : Set.of());
    Deque<IdleActor> page = new ArrayDeque<>();
    return () -> {
      if (!first.hasNext() && page.isEmpty()) {
        page.addAll(pages.get());
      }
      Optional<Captured> next = first.hasNext() ? Optional.of(first.next().forget(lives))
          : Optional.ofNullable(page.poll()).map(actor -> StoredActor.withSessions(actor.state(), lives));
      return Future.succeededFuture(next.map(actor -> EntryFacts.withEntries(actor, file.entries())));
    };
  }

  @Override
  public synchronized Replica.InHeap inHeap() {
    packAll();
    Iterator<StoredActor> all = List.copyOf(inHeap.values()).iterator();
    Replica.Capture actors =
        () -> Future.succeededFuture(all.hasNext() ? Optional.of(all.next().forget(lives)) : Optional.empty());
    return new Replica.InHeap(List.of(), actors, (checkpoint, holder) -> {
      ActorCheckpoint.write(file, checkpoint, holder);
      return Future.succeededFuture();
    });
  }

  /** Tells the number and the sender of each message that is not delivered. Tasks are left out. */
  @Override
  public synchronized void messages(BiConsumer<Long, String> taker) {
    packAll();
    Consumer<StoredActor> tell = actor -> actor.withOutbox(data -> data.outbox().stream()
        .filter(message -> !LineKey.isTask(data.outcomes().of(message.number())))
        .forEach(message -> taker.accept(message.number(), actor.name())));
    inHeap.values().forEach(tell);
    if (!backlog.isEmpty()) {
      file.forEach(inHeap.keySet(), actor -> tell.accept(new StoredActor(actor)));
    }
  }

  /**
   * Passes on the actors with these names, sorted by name. Nothing may be replayed meanwhile.
   *
   * @throws HoldfastException naming an actor whose facts could not be applied
   */
  @Override
  public synchronized void inOrder(Predicate<String> names, Consumer<Captured> taker) {
    packAll();
    TreeMap<String, Long> next = new TreeMap<>();
    inHeap.forEach((incarnation, actor) -> next.put(actor.name(), incarnation));
    String after = "";
    for (boolean isLast = false; !isLast;) {
      String from = after;
      List<Named> page = reading(() -> file.names(from, false, NAMES_AT_ONCE));
      page.stream().filter(named -> named.incarnation() != null)
          .forEach(named -> next.merge(named.name(), named.incarnation(), Math::max));
      isLast = page.isEmpty();
      after = isLast ? "" : page.get(page.size() - 1).name();
      if (!isLast) { // the page may end among the incarnations of one name
        String last = after;
        reading(() -> file.find(last)).forEach(actor -> next.merge(last, actor.incarnation(), Math::max));
      }
      Map<String, Long> complete = isLast ? next : next.headMap(after, true);
      complete.forEach((name, incarnation) -> {
        if (names.test(name)) {
          taker.accept(EntryFacts.withEntries(StoredActor.withSessions(whole(incarnation), lives), file.entries()));
        }
      });
      complete.clear();
    }
  }

  private Captured whole(long incarnation) {
    StoredActor actor = inHeap.get(incarnation);
    return actor != null ? actor.requireWhole() : reading(() -> file.find(incarnation)).state();
  }

  /** Deletes the file. Does not wait. Not for those that a table has taken over. */
  @Override
  public Future<Void> close() {
    return file.close();
  }
}
