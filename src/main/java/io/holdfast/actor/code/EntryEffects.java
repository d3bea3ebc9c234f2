package io.holdfast.actor.code;

import io.holdfast.actor.code.EntryDraft.Slot;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryScan;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.actor.store.EntryStore;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.object.loop.OperationContext;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one operation reads and changes of its actor's entries. As with its other {@link Effects}, nothing is stored
 * before it has succeeded. Thread-safe, because the user's code may go on in another thread.
 *
 * <p>A read completes in a later task of the actor's loop, also if the heap has the answer. Otherwise code that does
 * not wait for it would work in tests, and fail once the entries are on disk.
 */
@ApiStatus.Internal
public final class EntryEffects {
  static final int MOST_NAMES = 100;
  static final int MOST_CHANGES = 100_000;
  /** Of the changes of one operation, and of one read. */
  static final int MOST_BYTES = 8 << 20;
  static final int LONGEST_RANGE = 10_000;
  /** Of values that an operation has read, and could change in place. */
  static final int MOST_WATCHED_BYTES = 16 << 20;
  private static final int AROUND_WATCHED = 32;
  private static final Object REMOVAL = new Object();
  private static final int LONGEST_NAME = 100;

  private final ActorSite home;
  private final EntryStore store;
  private final OperationContext operation;
  private final long version;
  private final boolean onlyReads;
  private final Map<String, EntryDraft> drafts = new TreeMap<>(); // this and the rest: guarded by this
  private long storedVersion; // that of the class, unless it downgrades
  private boolean isDeleted;
  private boolean isTouched; // by this operation
  private boolean isSettled;
  private RuntimeException refusal; // of a change. Vert.x swallows what a handler of onSuccess throws
  private int unanswered; // reads
  private int remembered; // keys that were read
  private long watchedBytes;

  /** @param version of the class */
  public EntryEffects(ActorSite home, OperationContext operation, long version, boolean onlyReads) {
    this.home = home;
    this.operation = operation;
    this.version = version;
    storedVersion = version;
    this.onlyReads = onlyReads;
    store = home.entries();
  }

  /**
   * Begins with the changes of the earlier calls of a transaction.
   *
   * @param earlier null if they have none
   */
  synchronized void continueFrom(EntryEffects earlier, boolean wasDeleted) {
    isDeleted = wasDeleted;
    if (earlier != null) {
      earlier.drafts.forEach((name, draft) -> drafts.put(name, draft.copy()));
    }
  }

  synchronized boolean isTouched() {
    return isTouched;
  }

  /** The object for a key that was used; null if there is none. An earlier call may have put it. */
  private Object given(EntryDraft draft, Slot slot) {
    if (slot.given == null && slot.written() != null && !slot.isRemoved()) {
      slot.given = read(draft, slot.key, slot.beforeDowngrade != null ? slot.beforeDowngrade : slot.written());
      slot.read = slot.beforeDowngrade != null ? slot.beforeDowngrade : slot.written();
    }
    return slot.given;
  }

  /** The version in which the changes are stored. */
  synchronized long version() {
    return storedVersion;
  }

  static boolean isName(String name) {
    for (int i = 0; i < name.length(); i += Character.charCount(name.codePointAt(i))) {
      int next = name.codePointAt(i);
      if (!Character.isLetterOrDigit(next) && next != '_' && next != '-') {
        return false;
      }
    }
    return !name.isEmpty() && name.codePointCount(0, name.length()) <= LONGEST_NAME;
  }

  static String badName(String name) {
    return "the name of entries has 1 to 100 letters, digits, hyphens and underscores, unlike '"
        + HoldfastException.shortened(name) + "'";
  }

  private EntryDraft draft(String name) {
    if (isSettled) {
      throw home.late();
    }
    EntryDraft draft = drafts.get(name);
    if (draft == null) {
      draft = new EntryDraft(name, stored(name), false);
      if (draft.stored == null && !isName(name)) {
        throw new BadArguments(badName(name));
      }
      drafts.put(name, draft);
    }
    return draft;
  }

  private EntriesCounted stored(String name) {
    return isDeleted ? null : home.data().entries().get(name);
  }

  private EntryDraft draft(EntryForm form) {
    EntryDraft draft = draft(form.name());
    draft.requireKeys(form.hasTextKeys(), home.name());
    draft.form = form;
    return draft;
  }

  private Space space(EntryDraft draft) {
    return new Space(home.incarnation(), draft.stored == null ? 0 : draft.stored.space());
  }

  private String entry(EntryDraft draft, byte[] key) {
    return "the entry " + HoldfastException.shortened(EntryBytes.keyOf(key).toString()) + " in '" + draft.name
        + "' of '" + home.name() + "'";
  }

  // ---------------------------------------------------------------- changes

  /** For values in their stored form. A null value removes the entry. */
  public synchronized void write(String name, Value key, Value value) {
    EntryDraft draft = draft(name);
    draft.requireKeys(key instanceof StringValue, home.name());
    write(draft, EntryBytes.key(key), value);
  }

  public synchronized void put(EntryForm form, Object key, Object value) {
    EntryDraft draft = draft(form.name());
    try {
      byte[] bytes = form.key(key);
      Slot slot = write(draft(form), bytes, value == REMOVAL ? null : convert(draft, bytes,
          Objects.requireNonNull(value, () -> entry(draft, bytes) + " is null; to remove it, call remove()"), true));
      slot.given = value == REMOVAL ? null : value;
      slot.read = null;
    } catch (RuntimeException e) {
      refusal = refusal == null ? e : refusal;
      throw e;
    }
  }

  public void remove(EntryForm form, Object key) {
    put(form, key, REMOVAL);
  }

  private Slot write(EntryDraft draft, byte[] key, Value value) {
    byte[] written = value == null ? EntryBytes.REMOVED : EntryBytes.storable(version, value, () -> entry(draft, key));
    byte[] before = draft.used(key) == null ? null : draft.used(key).written();
    long count = before == null ? 1 : 0;
    long bytes = EntryDraft.weigh(key, written) - EntryDraft.weigh(key, before);
    for (EntryDraft each : drafts.values()) {
      count += each.changes();
      bytes += each.changedBytes();
    }
    if (count > MOST_CHANGES || bytes > MOST_BYTES) {
      throw new TooLarge("one operation of '" + home.name() + "' changes at most " + MOST_CHANGES + " entries of "
          + MOST_BYTES + " bytes together; send the actor a message, and change the rest there");
    }
    Slot slot = draft.slot(key);
    draft.write(slot, value, written);
    isTouched = true;
    return slot;
  }

  private Value convert(EntryDraft draft, byte[] key, Object object, boolean mustComeBack) {
    try {
      Value value = draft.form.values().toValue(object);
      if (mustComeBack) {
        draft.form.values().requireComesBack(object, value);
      }
      return value;
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", entry(draft, key) + " cannot be kept: " + (e instanceof StackOverflowError
          ? "it contains itself or is nested too deep" : e.getMessage()) + "; change its value or its class");
    }
  }

  public synchronized void clear(String name) {
    isTouched = true;
    drafts.put(draft(name).name, new EntryDraft(name, null, stored(name) != null));
  }

  /** The actor has deleted itself. */
  synchronized void delete() {
    isDeleted = true;
    drafts.clear();
  }

  // ---------------------------------------------------------------- reads

  /** Gives the value of each key, or null. */
  public synchronized Future<List<Object>> get(EntryForm form, List<?> keys) {
    EntryDraft draft = draft(form);
    requireFew(keys.size());
    Object[] values = new Object[keys.size()];
    Map<Integer, byte[]> unseen = new LinkedHashMap<>(); // by their places
    for (int i = 0; i < values.length; i++) {
      byte[] key = form.key(keys.get(i));
      Slot slot = draft.used(key);
      values[i] = slot == null ? null : given(draft, slot);
      if (values[i] == null && draft.stored != null && (slot == null || !slot.isRemoved())) {
        unseen.put(i, key);
      }
    }
    long[] bytes = {0};
    return later(store.find(space(draft), List.copyOf(unseen.values()),
        (key, stored) -> (bytes[0] += EntryBytes.weigh(key, stored)) > MOST_BYTES ? null : stored), found -> {
          if (bytes[0] > MOST_BYTES) {
            throw new TooLarge("one read gives at most " + MOST_BYTES + " bytes, and these entries in '" + draft.name
                + "' have " + bytes[0] + "; ask for fewer");
          }
          Iterator<byte[]> stored = found.iterator();
          unseen.forEach((place, key) -> values[place] = take(draft, key, stored.next()));
          return Arrays.asList(values);
        });
  }

  private static void requireFew(int entries) {
    String why = "one read gives 0 to " + LONGEST_RANGE + " entries; read more page by page";
    if (entries < 0 || entries > LONGEST_RANGE) {
      throw entries < 0 ? new BadArguments(why) : new TooLarge(why);
    }
  }

  public synchronized Future<List<Map.Entry<Object, Object>>> range(EntryForm form, KeyRange range, boolean descending,
      int limit) {
    EntryDraft draft = draft(form);
    requireFew(limit);
    Asked asked = new Asked(range, descending, limit, MOST_BYTES);
    List<Map.Entry<byte[], byte[]>> own = draft.changesIn(asked);
    Map<byte[], Object> put = new IdentityHashMap<>();
    own.forEach(change -> put.put(change.getKey(), given(draft, draft.used(change.getKey()))));
    return later(draft.stored == null ? Future.succeededFuture(EntryScan.read(asked, List.of(own.iterator())))
        : store.scan(space(draft), asked, own), found -> {
          if (found.bytes() > MOST_BYTES) {
            throw new TooLarge("one read gives at most " + MOST_BYTES + " bytes, and only the first "
                + (found.entries().size() - 1) + " of these entries in '" + draft.name + "' fit; ask for fewer");
          }
          return found.entries().stream().map(entry -> Map.entry(keyOf(draft, entry.getKey()),
              put.containsKey(entry.getKey()) ? put.get(entry.getKey())
                  : take(draft, entry.getKey(), entry.getValue()))).toList();
        });
  }

  public synchronized Future<Long> size(EntryForm form) {
    EntryDraft draft = draft(form.name());
    long atMost = draft.size();
    return later(lookUp(draft), found -> atMost - found);
  }

  /** Finds out which of the keys that were changed unseen are stored. @return how many */
  private Future<Long> lookUp(EntryDraft draft) {
    List<Slot> unknown = draft.unknown();
    if (unknown.isEmpty()) {
      return Future.succeededFuture(0L);
    }
    List<byte[]> keys = new ArrayList<>(unknown.size());
    for (int i = 0; i < unknown.size(); i++) {
      keys.add(unknown.get(i).key);
    }
    return store.find(space(draft), keys, EntryBytes::weigh).map(sizes -> {
      long found = 0;
      synchronized (this) {
        for (int i = 0; i < sizes.size(); i++) {
          draft.learn(unknown.get(i), sizes.get(i));
          found += Integer.signum(sizes.get(i));
        }
      }
      return found;
    });
  }

  /** Completes in the name of the operation. @param then runs under the lock */
  private <T, R> Future<R> later(Future<T> read, Function<T, R> then) {
    unanswered++;
    return home.inOperation(read, operation).transform(done -> {
      synchronized (this) {
        unanswered--;
        return done.succeeded() ? Future.succeededFuture(then.apply(done.result())) : unreadable(done.cause());
      }
    });
  }

  private <T> Future<T> unreadable(Throwable why) {
    return Future.failedFuture(why instanceof HoldfastException ? why : home.unreadable(why));
  }

  /** The object for the user's code. @param stored null if the store does not have the key */
  private Object take(EntryDraft draft, byte[] key, byte[] stored) {
    Slot slot = draft.used(key);
    if (slot != null && slot.read != null) {
      return slot.given;
    }
    Object object = stored == null ? null : read(draft, key, stored);
    boolean isWatched = object != null && !draft.form.values().isImmutable()
        && (slot == null || slot.written() == null);
    watchedBytes += isWatched ? AROUND_WATCHED + stored.length : 0;
    if (isWatched && watchedBytes > MOST_WATCHED_BYTES && !onlyReads) {
      throw new TooLarge("an operation of '" + home.name() + "' has read more than " + MOST_WATCHED_BYTES + " bytes of "
          + "entries that it could change in place; mark it reads = true, or read the rest in a later operation");
    } else if (isWatched && watchedBytes <= MOST_WATCHED_BYTES) {
      slot = draft.slot(key);
      slot.given = object;
      slot.read = stored;
    } else if (slot == null && !onlyReads && remembered++ < MOST_CHANGES) { // so that a change needs no second look
      slot = draft.slot(key);
    }
    if (slot != null) {
      draft.learn(slot, EntryBytes.weigh(key, stored));
    }
    return object;
  }

  private Object keyOf(EntryDraft draft, byte[] key) {
    try {
      return draft.form.keyOf(key);
    } catch (RuntimeException unfit) {
      throw new Unavailable(home.actorClass() + " cannot take the key of " + entry(draft, key)
          + "; declare it as Long");
    }
  }

  private Object read(EntryDraft draft, byte[] key, byte[] stored) {
    try {
      return draft.form.read(EntryBytes.versionOf(stored), EntryBytes.valueOf(stored), version,
          home.actorClass().warnings(), home.knownSchemas());
    } catch (RuntimeException | Error unfit) { // of the class, too
      throw new Unavailable(home.actorClass() + " cannot take " + entry(draft, key) + ": " + unfit.getMessage()
          + "; run the class that has stored it, or raise @StateVersion and convert it with upgradeWith(). It is "
          + "unchanged");
    }
  }

  // ---------------------------------------------------------------- the end

  /** The user's code has succeeded. Completes, on any thread, when {@link #facts} knows all that it needs. */
  public synchronized Future<?> settle() {
    isSettled = true;
    if (refusal != null) {
      throw refusal;
    } else if (unanswered > 0) {
      throw new Failed("TypeError", "an operation of '" + home.name() + "' has ended before its read of entries, so it "
          + "had no effect; return the Future that compose() or map() makes of the read");
    }
    Future<?> known = Future.succeededFuture();
    if (drafts.isEmpty()) {
      return known;
    }
    for (EntryDraft draft : drafts.values()) {
      if (draft.form != null && !draft.form.values().isImmutable()) {
        draft.slots().stream().filter(slot -> slot.given != null).forEach(slot -> keepChangeInPlace(draft, slot));
      }
      if (draft.changes() > 0) {
        Future<Long> found = lookUp(draft);
        known = known.succeeded() ? found : known.compose(earlier -> found);
      }
    }
    return known.succeeded() ? room() : known.compose(all -> room(), this::unreadable);
  }

  private Future<Void> room() {
    return takesRoom() ? store.room() : Future.succeededFuture();
  }

  private synchronized boolean takesRoom() {
    for (EntryDraft draft : drafts.values()) {
      if (draft.changes() > 0 && (!store.takesRemovalsUnwritten()
          || draft.slots().stream().anyMatch(slot -> slot.written() != null && !slot.isRemoved()))) {
        return true;
      }
    }
    return false;
  }

  private void keepChangeInPlace(EntryDraft draft, Slot slot) {
    byte[] now = storedForm(draft, slot.key, slot.given);
    if (slot.read == null ? !Arrays.equals(now, slot.written()) : !Arrays.equals(now, slot.read)
        && !Arrays.equals(now, storedForm(draft, slot.key, read(draft, slot.key, slot.read)))) {
      write(draft, slot.key, convert(draft, slot.key, slot.given, true));
    }
  }

  private byte[] storedForm(EntryDraft draft, byte[] key, Object object) {
    return EntryBytes.stored(version, convert(draft, key, object, false));
  }

  /** Between {@link #settle} and {@link #facts}: stores what code in Java has put in an earlier version. */
  public synchronized void downgrade(long earlier, BiFunction<EntryForm, Object, Value> convert) {
    storedVersion = earlier;
    for (EntryDraft draft : drafts.values()) {
      for (Slot slot : draft.slots()) {
        byte[] before = slot.written();
        if (before != null && !slot.isRemoved() && slot.beforeDowngrade == null) {
          write(draft, slot.key, convert.apply(draft.form, given(draft, slot))).beforeDowngrade = before;
        }
      }
    }
  }

  /** After {@link #settle}, on the actor's loop. */
  public synchronized List<ActorFact> facts() {
    if (drafts.isEmpty()) {
      return List.of();
    }
    List<ActorFact> facts = new ArrayList<>(2 * drafts.size());
    int names = isDeleted ? 0 : home.data().entries().size();
    for (EntryDraft draft : drafts.values()) {
      draft.addFacts(facts, storedVersion, home::newToken);
      names += (draft.size() > 0 ? 1 : 0) - (stored(draft.name) == null ? 0 : 1);
    }
    if (names > MOST_NAMES) {
      throw new TooLarge("an actor has entries of at most " + MOST_NAMES + " names; put the name into the keys");
    }
    return facts;
  }
}
