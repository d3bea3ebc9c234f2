package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorData.Summary;
import io.holdfast.actor.store.CompactFile.Aim;
import io.holdfast.actor.store.PinnedBlocks.PinnedVersion;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Scratch;
import io.holdfast.system.FileFailure;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The idle actors and the entries of one copy of a partition that are not in the heap. The file is scratch: it begins
 * empty with each replay of the log, or as that of a checkpoint, and is deleted with the copy. Thread-safe.
 *
 * <p>Changes wait in the heap until a {@link #flush} has written all of them, so a failure loses none. What the file
 * says of an actor counts only while the heap does not have that actor. Methods that read or write block, and throw
 * {@link UncheckedIOException}, also for a damaged block; event loops use {@link #soon} and {@link #inBackground}.
 */
@ApiStatus.Internal
public final class ActorFile {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.actor.ActorFile"); // users configure it
  private static final HexFormat HEX = HexFormat.of();
  /** Ends a name in a key. No name has it, and it comes before all that names have. */
  private static final char END = '\0';
  private static final int TIME_DIGITS = 16;
  private static final int SLICE_BYTES = 256 << 10;
  private static final int PAGE = 256;
  private static final int PAGE_BYTES = 1 << 20;
  private static final String GIVEN_UP = "this copy of the actors was given up";

  /** The next reminder of an actor, or the expiry of its answers. @param key where it stands among all */
  public record Due(String key, String name, long atMs, long earliestMs) {
    /** In place of {@code earliestMs}, for an actor that has no reminder. */
    private static final long ONLY_EXPIRY = Long.MIN_VALUE + 1;

    public boolean needsClass() {
      return earliestMs != ONLY_EXPIRY;
    }
  }

  /**
   * An actor in the file.
   *
   * @param incarnation null if the actor was removed
   * @param isHidden see {@link Summary#isHidden}
   */
  public record Named(String name, Long incarnation, boolean isHidden) {
  }

  /** @param after null if the actor was removed */
  record Change(String name, long incarnation, IdleActor after) {
  }

  public final IndexRows indexes = new IndexRows(this);
  /** Of all actors of the copy, also those in the heap. The file keeps sums for the same quotas. */
  final ActorTotals totals = new ActorTotals();
  private final ActorDisk disk;
  private final IntSupplier partitions;
  private final EntryStore entries;
  private final List<Change> changes = new ArrayList<>(); // guarded by itself
  private final Set<Long> removed = ConcurrentHashMap.newKeySet(); // incarnations that the file may still have
  private final ReadWriteLock opening = new ReentrantReadWriteLock(); // whoever uses the maps has its read lock
  private final Object flushing = new Object();
  private final AtomicBoolean isUpkeepPlanned = new AtomicBoolean();
  private final Set<String> endedReminders = new HashSet<>(); // keys that the file may still have; guarded by flushing
  private FlushLog flushLog; // null unless a replacement is being built; guarded by flushing
  private long dataBytes; // as the disk was told; this and the next: guarded by flushing
  private boolean isBusy; // whether there was a flush since upkeep began last
  private volatile Path path; // this and the next two: changed under opening; null until they are needed
  private volatile BlockSums sums;
  private ActorMaps maps;
  private volatile boolean isLost;
  private volatile boolean mayHaveAll;
  private volatile boolean hasChanged; // ever
  private volatile boolean isBehind; // whether changes have come since the latest flush began
  private volatile boolean isUsed;
  private volatile boolean isClosed;
  private volatile long highest; // incarnation
  private volatile long latestEarliestMs = Long.MIN_VALUE;
  private volatile String trouble;

  /** @param partitions how many files share the host's cache */
  ActorFile(ActorDisk disk, IntSupplier partitions) {
    this.disk = disk;
    this.partitions = partitions;
    entries = new EntryStore(this, partitions);
  }

  public EntryStore entries() {
    return entries;
  }

  public ActorDisk disk() {
    return disk;
  }

  /** Whether a flush has succeeded. Until then, all actors are in the heap. */
  public boolean isUsed() {
    return isUsed;
  }

  /** Why the latest flush has failed, and what to do; null if it has not. */
  public String trouble() {
    return trouble;
  }

  /** No actor in the file has a later {@link ActorData.Summary#earliestMs}. */
  public long latestEarliestMs() {
    return latestEarliestMs;
  }

  /** Runs a short read that somebody waits for. Completes on another thread, and perhaps before an earlier one. */
  public <T> Future<T> soon(Supplier<T> task) {
    return on(disk.reader(), task);
  }

  /** Completes on another thread. */
  public <T> Future<T> inBackground(Supplier<T> task) {
    return on(disk.writer(), task);
  }

  private static <T> Future<T> on(Executor thread, Supplier<T> task) {
    return Future.future(done -> thread.execute(() -> {
      T result;
      try {
        result = task.get();
      } catch (RuntimeException | Error e) {
        done.fail(e);
        return;
      }
      done.complete(result);
    }));
  }

  // ---------------------------------------------------------------- writing

  /** Does not block. */
  public void put(IdleActor actor) {
    synchronized (changes) {
      hasChanged = true;
      changes.add(new Change(actor.name(), actor.incarnation(), actor));
      highest = Math.max(highest, actor.incarnation());
      latestEarliestMs = Math.max(latestEarliestMs, actor.summary().earliestMs());
    }
  }

  /** Does not block. From now on, no read finds the actor. */
  public void remove(String name, long incarnation) {
    removed.add(incarnation);
    synchronized (changes) {
      changes.add(new Change(name, incarnation, null));
    }
    flushLater();
  }

  /** Writes all changes so far, but only some {@link GatheredChanges}. After a failure, the next writes them again. */
  public void flush() {
    synchronized (flushing) {
      hasChanged = true;
      isBehind = false;
      isBusy = true;
      planUpkeep();
      List<Change> batch;
      synchronized (changes) {
        batch = List.copyOf(changes);
      }
      EntryStore.Flush ofEntries = entries.beginFlush();
      try {
        takeRoom(0);
        with(open -> write(open, batch, ofEntries));
      } catch (UncheckedIOException e) {
        failed(e);
        ofEntries.end(false);
        throw e;
      }
      if (flushLog != null) {
        flushLog.append(batch, ofEntries);
      }
      written(batch);
      ofEntries.end(true);
      if (entries.gatheredBytes() > 0) {
        flushLater();
      }
    }
  }

  private void takeRoom(long bytes) {
    try {
      disk.space().takeRoom(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private void failed(UncheckedIOException e) {
    boolean isNews = trouble == null && !isGivenUp();
    trouble = "idle actors and entries cannot be written to disk (" + e.getMessage() + "); "
        + FileFailure.advice(e, "free space in the data directory, or repair its disk")
        + ". They stay in memory meanwhile";
    if (isNews) {
      log.warn(trouble);
    }
  }

  private void written(List<Change> batch) {
    synchronized (changes) {
      changes.subList(0, batch.size()).clear();
    }
    afterReads(() -> batch.stream().filter(change -> change.after == null) // an earlier read may have seen them
        .forEach(change -> removed.remove(change.incarnation)));
    isUsed = true;
    indexes.planStep();
    if (trouble != null) {
      trouble = null;
      log.info("idle actors and entries are written to disk again");
      flushLater(); // this flush had only the entries of the one that failed
    }
  }

  private void afterReads(Runnable task) {
    opening.writeLock().lock();
    try {
      task.run();
    } finally {
      opening.writeLock().unlock();
    }
  }

  /** In the order of each map's keys, so that each page is written once. */
  private Void write(ActorMaps open, List<Change> batch, EntryStore.Flush ofEntries) {
    Map<Long, Change> actors = new TreeMap<>();
    Map<String, Long> names = new TreeMap<>();
    Map<String, Long> senders = new TreeMap<>();
    Map<String, Long> reminders = new TreeMap<>();
    batch.forEach(change -> actors.put(change.incarnation, change));
    indexes.begin(open);
    open.totals.follow(totals.shares());
    actors.forEach((key, change) -> {
      byte[] before = change.after == null ? open.actors.remove(key) : open.actors.put(key, change.after.encode());
      Summary former = before == null ? Summary.NOTHING : IdleActor.summary(ByteBuffer.wrap(before));
      open.totals.change(change.name, before == null ? null : former, change.after);
      indexes.change(change.name, key, before, change.after);
      boolean hasMessages = change.after != null && change.after.summary().hasMessages();
      if (hasMessages != former.hasMessages() || trouble != null) {
        senders.put(nameKey(change), hasMessages ? key : null);
      }
      if (dueMs(former) != ActorData.NEVER) {
        endedReminders.add(reminderKey(change, dueMs(former)));
      }
      Summary now = change.after == null ? Summary.NOTHING : change.after.summary();
      if (before == null || change.after == null || now.isHidden() != former.isHidden()
          || trouble != null) { // a failed flush may have left it without a name
        names.put(nameKey(change), change.after == null ? null : now.isHidden() ? -key : key);
      }
      if (dueMs(now) != ActorData.NEVER) {
        reminders.put(reminderKey(change, dueMs(now)),
            now.reminderMs() == ActorData.NEVER ? Due.ONLY_EXPIRY : now.earliestMs());
      }
      commitIfDue(open);
    });
    indexes.write(open, (row, value) -> set(open, open.indexes, row, value));
    endedReminders.forEach(key -> reminders.putIfAbsent(key, null));
    names.forEach((key, incarnation) -> set(open, open.names, key, incarnation));
    senders.forEach((key, incarnation) -> set(open, open.senders, key, incarnation));
    reminders.forEach((key, earliestMs) -> set(open, open.reminders, key, earliestMs));
    ofEntries.write(open, (key, stored) -> set(open, open.entries, key, stored));
    open.commit(this::takeRoom);
    endedReminders.clear();
    indexes.written(open);
    report(open.dataBytes() + entries.gatheredBytes());
    return null;
  }

  /** @param value null to remove the key */
  private <K, V> void set(ActorMaps open, MVMap<K, V> map, K key, V value) {
    if (value == null) {
      map.remove(key);
    } else {
      map.put(key, value);
    }
    commitIfDue(open);
  }

  private void commitIfDue(ActorMaps open) {
    if (open.shouldCommit()) {
      open.commit(this::takeRoom);
    }
  }

  private void report(long bytes) {
    disk.space().countData(bytes - dataBytes);
    dataBytes = bytes;
  }

  private static long dueMs(Summary actor) {
    return Math.min(actor.reminderMs(), actor.expiryMs());
  }

  private static String nameKey(Change actor) {
    return actor.name() + END + Long.toString(actor.incarnation(), Character.MAX_RADIX);
  }

  private static String reminderKey(Change actor, long atMs) {
    return HEX.toHexDigits(atMs ^ Long.MIN_VALUE) + nameKey(actor);
  }

  /** No flush runs meanwhile. */
  public void whileUnchanged(Runnable task) {
    synchronized (flushing) {
      task.run();
    }
  }

  // ---------------------------------------------------------------- checkpoints

  /** Runs the task after a flush, while the file does not change. */
  <T> T whenFlushed(Function<ActorMaps, T> task) throws IOException {
    synchronized (flushing) {
      if (trouble != null) { // the next flush has only the entries of the one that has failed
        throw new IOException(trouble);
      }
      flush();
      return with(task);
    }
  }

  /** Begins with this file, which must open at this version. The reader gets its maps first. */
  void takeOver(Path kept, PinnedVersion version, BlockSums itsSums, Consumer<ActorMaps> reader) throws IOException {
    synchronized (flushing) {
      hasChanged = true;
      path = kept;
      sums = itsSums;
      isUsed = true;
      if (!version.isOpenedAs(with(ActorMaps::latestVersion))) {
        throw new IOException("the file of its actors is damaged");
      }
      report(with(open -> {
        highest = open.actors.isEmpty() ? 0 : open.actors.lastKey();
        latestEarliestMs = open.totals.latestEarliestMs;
        entries.takeOver(!open.entries.isEmpty());
        reader.accept(open);
        indexes.written(open);
        return open.dataBytes();
      }));
    }
  }

  // ---------------------------------------------------------------- damage

  /** Whether a part of the file was found damaged or unreadable. Its other parts can still be used. */
  public boolean isLost() {
    return isLost;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Another copy may reopen the file before this one is closed. What fails here after that is no damage. */
  private boolean isGivenUp() {
    return isClosed || sums != null && sums.pins.isFenced();
  }

  /** Reports damage, unless that file has been replaced or given up meanwhile. */
  void lost(Path file, IOException why) {
    opening.readLock().lock();
    try {
      if (!isGivenUp() && file != null && path != null && file.getFileName().equals(path.getFileName())) {
        isLost = true;
        sums.pins.isDamaged = true;
        disk.space().lost(path, why);
      }
    } finally {
      opening.readLock().unlock();
    }
  }

  /** Whether the file may have actors that it was never given, because it comes from a rebuild. */
  public boolean mayHaveAll() {
    return mayHaveAll;
  }

  /** Replaces the file with a rebuilt one, which also gets what is flushed meanwhile. See {@code ActorFileRepair}. */
  public void replace(Supplier<ActorFile> rebuild) {
    try (FlushLog meanwhile = new FlushLog(this)) {
      whileUnchanged(() -> {
        mayHaveAll = true;
        entries.takeOver(true);
        flushLog = meanwhile;
      });
      try {
        ActorFile rebuilt = rebuild.get();
        meanwhile.catchUp(rebuilt, () -> rebuilt.whileUnchanged(() -> {
          afterReads(() -> exchange(rebuilt));
          rebuilt.entries.forgotten().forEach(entries::forget);
        }));
      } finally {
        whileUnchanged(() -> flushLog = null);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
    flush();
  }

  /** Writes all changes so far, if there is a file or will be one. Returns whether there is. */
  public boolean flushIfBegun() {
    if (hasChanged) {
      flush();
    }
    return isUsed;
  }

  /** The other one gets the damaged file, and deletes it when it is closed. */
  private void exchange(ActorFile other) {
    if (isClosed) { // nobody would delete the new file
      throw new CancellationException();
    }
    Path damaged = path;
    ActorMaps damagedMaps = maps;
    other.isClosed = true;
    path = other.path;
    sums = other.sums;
    maps = other.maps;
    other.path = damaged;
    other.maps = damagedMaps;
    indexes.forgetSchemas();
    isUsed = true;
    isLost = false;
    disk.space().forgetLoss(damaged);
    synchronized (changes) {
      highest = Math.max(highest, other.highest);
    }
  }

  // ---------------------------------------------------------------- upkeep

  /** Does not block. A change may free far more of the file than it takes of the heap, so it must not wait for more. */
  void flushLater() {
    if (!isBehind && (hasChanged || entries.usesSpareHeap())) {
      isBehind = true;
      planUpkeep();
    }
  }

  void planUpkeep() {
    if (!isClosed && isUpkeepPlanned.compareAndSet(false, true)) {
      disk.later().execute(() -> upkeep(null));
    }
  }

  /**
   * Writes what waits, and then shrinks the file. Each step is a task of its own, so that flushes get their turn.
   *
   * @param before the aim of the step before; null for the first
   */
  private void upkeep(Aim before) {
    synchronized (flushing) {
      if (isClosed) {
        return;
      }
      boolean isOver = true;
      boolean isNeededAgain = true;
      try {
        if (before == null && (isBehind || trouble != null)) {
          entries.upkeep();
          flush();
        }
        Aim aim = isBusy || before == Aim.BUSY ? Aim.BUSY : Aim.AT_REST;
        isBusy = false;
        afterReads(() -> { }); // they keep chunks from being freed
        isOver = !with(open -> open.shrink(aim, this::takeRoom));
        isNeededAgain = aim == Aim.BUSY;
        if (!isOver) {
          disk.writer().execute(() -> upkeep(aim));
        }
      } catch (UncheckedIOException e) {
        failed(e);
      } finally {
        isUpkeepPlanned.set(!isOver);
        if (isOver && (isNeededAgain || isBehind)) {
          planUpkeep();
        }
      }
    }
  }

  // ---------------------------------------------------------------- reading

  /** Null if the file does not have it. */
  IdleActor find(long incarnation) {
    return !isUsed || incarnation > highest ? null : read(open -> {
      byte[] bytes = removed.contains(incarnation) ? null : open.actors.get(incarnation);
      return bytes == null ? null : IdleActor.decode(bytes);
    });
  }

  /** The same as {@link IdleActor#decodeFacts} gives it. */
  public Captured facts(String name, long incarnation) {
    byte[] bytes = read(open -> removed.contains(incarnation) ? null : open.actors.get(incarnation));
    return bytes == null ? null : IdleActor.decodeFacts(bytes, name, incarnation);
  }

  /** The actors of this name, the latest first. There are several only if the journal lacks the end of one. */
  public List<IdleActor> find(String name) {
    return !isUsed ? List.of() : read(open -> {
      TreeMap<Long, IdleActor> found = new TreeMap<>();
      Cursor<String, Long> keys = open.names.cursor(name + END, name + (char) (END + 1), false);
      while (keys.hasNext()) {
        keys.next();
        long incarnation = Math.abs(keys.getValue());
        if (!removed.contains(incarnation)) {
          found.put(incarnation, IdleActor.decode(open.actors.get(incarnation)));
        }
      }
      return List.copyOf(found.descendingMap().values());
    });
  }

  /** So many names from this one on, in order; fewer if there are no more. */
  public List<Named> names(String from, boolean inclusive, int most) {
    return !isUsed ? List.of() : read(open -> {
      List<Named> found = new ArrayList<>();
      Cursor<String, Long> keys = open.names.cursor(inclusive ? from : from + (char) (END + 1));
      while (found.size() < most && keys.hasNext()) {
        String key = keys.next();
        long incarnation = Math.abs(keys.getValue());
        found.add(new Named(key.substring(0, key.lastIndexOf(END)), removed.contains(incarnation) ? null : incarnation,
            keys.getValue() < 0));
      }
      return found;
    });
  }

  /** Returns the first wanted names, from this one on, of the actors with waiting or failed messages. */
  public List<String> senders(String from, int most, Predicate<String> isWanted) {
    return !isUsed ? List.of() : read(open -> {
      List<String> found = new ArrayList<>();
      for (Cursor<String, Long> keys = open.senders.cursor(from); found.size() < most && keys.hasNext();) {
        String key = keys.next();
        String name = key.substring(0, key.lastIndexOf(END));
        if (!removed.contains(keys.getValue()) && isWanted.test(name)) {
          found.add(name);
        }
      }
      return found;
    });
  }

  /** Returns null if the file does not have the actor. */
  public String nameOf(long incarnation) {
    byte[] bytes = !isUsed ? null : read(open -> open.actors.get(incarnation));
    return bytes == null ? null : IdleActor.decodeHead(bytes, incarnation).name();
  }

  /** The next reminders after this key, the earliest first; empty if there are no more. */
  public List<Due> reminders(String afterKey) {
    return !isUsed ? List.of() : read(open -> {
      List<Due> found = new ArrayList<>();
      Cursor<String, Long> keys = open.reminders.cursor(afterKey + END);
      while (found.size() < PAGE && keys.hasNext()) {
        String key = keys.next();
        found.add(new Due(key, key.substring(TIME_DIGITS, key.lastIndexOf(END)),
            HexFormat.fromHexDigitsToLong(key, 0, TIME_DIGITS) ^ Long.MIN_VALUE, keys.getValue()));
      }
      return found;
    });
  }

  /**
   * The actors that the file has now, a few at a time, in the order of their incarnations. Some that change meanwhile
   * come in a later state, and some that come or go are among them.
   *
   * @param except incarnations to leave out
   * @return gives an empty list at the end
   */
  public Supplier<List<IdleActor>> pages(Set<Long> except) {
    Set<Long> gone = Set.copyOf(removed);
    long last = highest;
    long[] next = {0};
    return () -> !isUsed || next[0] > last ? List.of() : read(open -> {
      List<IdleActor> page = new ArrayList<>();
      Cursor<Long, byte[]> keys = open.actors.cursor(next[0], last, false);
      for (long bytes = 0; page.size() < PAGE && bytes < PAGE_BYTES && keys.hasNext();) {
        Long incarnation = keys.next();
        if (!except.contains(incarnation) && !gone.contains(incarnation)) {
          page.add(IdleActor.decode(keys.getValue()));
          bytes += keys.getValue().length;
        }
      }
      next[0] = page.isEmpty() ? last + 1 : page.get(page.size() - 1).incarnation() + 1;
      return page;
    });
  }

  public void forEach(Set<Long> except, Consumer<IdleActor> taker) {
    Supplier<List<IdleActor>> pages = pages(except);
    for (List<IdleActor> page = pages.get(); !page.isEmpty(); page = pages.get()) {
      page.forEach(taker);
    }
  }

  /** The task must not throw: that counts as a failure of the file. */
  public <T> T read(Function<ActorMaps, T> task) {
    Function<ActorMaps, T> pinned = open -> open.read(() -> task.apply(open));
    try {
      return with(pinned);
    } catch (UncheckedIOException first) { // a write that has failed at the same time closes the maps
      return readAgain(pinned);
    }
  }

  private <T> T readAgain(Function<ActorMaps, T> task) {
    Path file = path;
    try {
      return with(task);
    } catch (UncheckedIOException e) {
      if (FileFailure.isOfDisk(e)) {
        lost(file, new IOException(e.getMessage(), e));
      }
      throw e;
    }
  }

  // ---------------------------------------------------------------- opening and closing

  /** After a failure within the store, even for want of heap, the maps are opened again as last committed. */
  private <T> T with(Function<ActorMaps, T> task) {
    ActorMaps open = null;
    Path file = path;
    try {
      open = lockOpen();
      try {
        return task.apply(open);
      } finally {
        opening.readLock().unlock();
      }
    } catch (IOException | RuntimeException | Error e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      if (cause instanceof BlockSums.DamagedBlock damage) {
        lost(file, damage);
      }
      if (e instanceof UncheckedIOException noRoomOrDamage) {
        throw noRoomOrDamage;
      } else if (open != null) {
        open.close();
      }
      throw new UncheckedIOException(isGivenUp() ? GIVEN_UP : cause.toString(), new IOException(e));
    }
  }

  private ActorMaps lockOpen() throws IOException {
    opening.readLock().lock();
    if (maps != null && !maps.isClosed()) {
      return maps;
    }
    opening.readLock().unlock();
    opening.writeLock().lock();
    try {
      if (isGivenUp()) {
        throw new IOException(GIVEN_UP);
      } else if (maps == null || maps.isClosed()) {
        open();
      }
      opening.readLock().lock();
      return maps;
    } finally {
      opening.writeLock().unlock();
    }
  }

  private void open() throws IOException {
    if (maps != null) {
      maps.close();
    }
    if (!isUsed) { // all that it had is still among the changes
      delete();
      sums = new BlockSums();
      path = disk.space().newFile();
    }
    try {
      maps = new ActorMaps(new CompactFile(path, sums, Math.max(1, disk.cacheMegabytes() / partitions.getAsInt())),
          isUsed ? maps : null);
    } catch (IOException emptied) { // also a write may find that out
      lost(path, emptied);
      throw emptied;
    }
  }

  private void delete() throws IOException {
    if (path != null) {
      isLost = false;
      disk.space().forgetLoss(path);
      Files.deleteIfExists(path);
    }
  }

  /** Deletes the file. Does not block, and never fails. */
  public Future<Void> close() {
    isClosed = true;
    indexes.close();
    entries.close();
    return !hasChanged ? Future.succeededFuture() : this.<Void>inBackground(() -> {
      opening.writeLock().lock();
      try {
        if (maps != null) {
          maps.close();
        }
        delete();
      } catch (IOException e) {
        log.warn("{} could not be deleted ({}); the next start tries again", path, e.toString());
      } finally {
        opening.writeLock().unlock();
      }
      synchronized (flushing) {
        report(0);
        synchronized (changes) {
          changes.clear();
        }
      }
      return null;
    }).otherwiseEmpty();
  }

  /** Reads the whole file, and reports it as lost if a checksum is wrong. Blocks. */
  public void verify(LongConsumer pace) {
    if (!isUsed() || isLost() || isClosed()) {
      return;
    }
    CompactFile stored = read(open -> open.file);
    Path path = Path.of(stored.getFileName());
    try (FileChannel channel = FileChannel.open(path)) {
      BlockSums.BlockReader blocks = BlockSums.readerOf(channel, SLICE_BYTES);
      for (long at = 0; at < stored.size() && !isClosed(); at += SLICE_BYTES) {
        stored.sums.read(blocks, at, SLICE_BYTES);
        pace.accept(SLICE_BYTES);
      }
    } catch (IOException e) {
      if (Scratch.isLoss(e)) {
        lost(path, e);
      }
    }
  }
}
