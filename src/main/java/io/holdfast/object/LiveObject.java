package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.CommonFact.Dated;
import io.holdfast.journal.format.CommonFact.DatedKey;
import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.object.paging.PageFault;
import io.holdfast.object.paging.PagedObject;
import io.holdfast.object.paging.Pager;
import io.holdfast.object.quota.Footprint;
import io.holdfast.overview.Loss;
import io.holdfast.overview.Use;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What all the classes that run one object share: its name, type, state and host, and whether it can still run calls.
 */
@ApiStatus.Internal
public final class LiveObject {
  private static final Logger log = LoggerFactory.getLogger(LiveObject.class);

  public final String name;
  /** Tells the object from earlier objects of the same name. */
  public final long incarnation;
  public volatile ObjectType type; // a standing object has the operations of its present instance
  public final ObjectOptions options;
  public final SharedObject<?> object;
  final CommonState common = new CommonState();
  public final ObjectEnvironment host;
  /** Null if all its state stays in the heap. */
  public final Pager pager;
  public Footprint footprint; // null unless the object counts for a quota
  volatile Supplier<String> refusalAsLargest; // see ObjectVerticle.refuseGrowth
  private final Consumer<HoldfastException> breakOff;
  private long progress; // when it was last looked at, see Use
  private long stillSinceMs; // 0 before the first look
  private HoldfastException whyEnded; // null while calls can run

  /** @param breakOff ends the object, perhaps in the middle of a turn, because its state cannot be relied on */
  LiveObject(String name, long incarnation, ObjectType type, DictValue options, SharedObject<?> object,
      ObjectEnvironment host, Consumer<HoldfastException> breakOff) {
    this.name = name;
    this.incarnation = incarnation;
    this.type = type;
    this.options = new ObjectOptions(type, options);
    this.object = object;
    this.host = host;
    this.breakOff = breakOff;
    pager = object instanceof PagedObject ? host.scratch().map(scratch -> new Pager(this, scratch)).orElse(null) : null;
    if (pager != null) {
      ((PagedObject) object).pageWith(pager);
    }
  }

  /** The facts of its type that give its state. {@link FactsOnDisk} stand for those that are not in the heap. */
  public Stream<?> snapshot() {
    return pager == null ? object.snapshot() : ((PagedObject) object).pagedSnapshot();
  }

  /** See {@link PagedObject#arrangePages}. @throws PageFault if waiting callers need another turn */
  void arrangePages() {
    if (pager != null && whyEnded == null && ((PagedObject) object).arrangePages()) {
      throw new PageFault(Future.succeededFuture()); // the page has arrived since the callers were looked at
    }
  }

  /** Deletes its scratch files. Callable from any thread. */
  void deletePages() {
    if (pager != null) {
      pager.close();
    }
  }

  /** The object as it is used now. @param most how many holdings to list */
  UsedObject used(ParkedCallers parked, int most) {
    long nowMs = host.clock().nowMs();
    Use use = object.use();
    if (use != null && (stillSinceMs == 0 || use.progress() != progress)) {
      progress = use.progress();
      stillSinceMs = nowMs;
    }
    return new UsedObject(name, type.name(), nowMs, object.holdings().limit(most).toList(),
        (int) object.holdings().count(), parked.inOrder(), use, use == null ? 0 : nowMs - stillSinceMs,
        object instanceof UserObject<?> user ? user.finding() : Optional.empty());
  }

  /** Changes the state as a fact says that every object can have. */
  void apply(CommonFact fact) {
    if (fact instanceof CommonFact.OptionsChanged change) {
      options.apply(change);
      object.applyOptionsOf(type.create(change.options()));
    } else if (fact instanceof Dated dated) {
      object.keptTimes.forEach(times -> times.dateAll(dated.wallMs()));
    } else if (fact instanceof DatedKey dated) {
      object.keptTimes.stream().filter(times -> times.name().equals(dated.times()))
          .forEach(times -> times.date(new KeptTimes.KeyDate(dated.key(), dated.wallMs())));
    } else {
      common.apply(fact);
    }
  }

  /** False while facts are replayed. */
  public boolean serves() {
    return object.serves;
  }

  public Turn turn() {
    return object.turn();
  }

  public long itemCount() {
    return object.itemCount();
  }

  public void catchUp() {
    object.catchUp();
  }

  /** How to put back what a {@link SharedObject#removal} describes. */
  public BooleanSupplier wayBack(Object removal) {
    return object.removed(removal);
  }

  /** The reverse of {@link #wayBack}, for those ways that the type can express as facts. */
  public static Stream<Object> removals(List<BooleanSupplier> ways) {
    return ways.stream().filter(SharedObject.Removal.class::isInstance)
        .map(way -> ((SharedObject.Removal<?>) way).removed());
  }

  public boolean hasEnded() {
    return whyEnded != null;
  }

  /** What every later call fails with; null while calls can run. */
  public HoldfastException whyEnded() {
    return whyEnded;
  }

  void end(HoldfastException why) {
    whyEnded = why;
    countAs(null);
    deletePages();
  }

  /** @param next null if the object counts for no quota */
  void countAs(Footprint next) {
    if (footprint != null) {
      footprint.end();
    }
    footprint = next;
  }

  /** Whether {@link #requireRoomToGrow} would refuse for lack of memory. */
  public boolean isShortOfMemory() {
    Supplier<String> asLargest = refusalAsLargest;
    return asLargest != null && asLargest.get() != null || host.shortOfMemory();
  }

  /**
   * @param what would make the object larger, for the message
   * @throws HoldfastException when the host's memory is nearly full, or a quota is used up
   */
  void requireRoomToGrow(Object what) {
    Supplier<String> asLargest = refusalAsLargest;
    String tooLarge = asLargest == null ? null : asLargest.get();
    if (tooLarge != null) {
      throw new Unavailable(what + " was refused: " + tooLarge);
    }
    if (host.shortOfMemory()) {
      throw new Unavailable(what + " was refused: the host's memory is nearly full; take items out, or give the "
          + "host a larger heap (-Xmx). 'holdfast top' shows whether one object fills it");
    }
    String refusal = footprint == null ? null : footprint.refusal();
    if (refusal != null) {
      throw new TooLarge(what + " was refused: " + refusal);
    }
  }

  /** @throws HoldfastException when the object has ended, perhaps in this turn, so that nothing may go on */
  public void requireAlive() {
    if (whyEnded != null) {
      throw whyEnded;
    }
  }

  /** @throws Unavailable when not all hosts of the cluster have the version that can read this fact */
  void requireReadable(Object fact) {
    if (!type.facts().isReadable(fact, host.journal().protocol())) {
      throw new Unavailable("this operation needs a later version of Holdfast than some hosts of the cluster have; "
          + "'holdfast cluster status' lists them. Replace these hosts, then repeat the call");
    }
  }

  static Broken broken(String why) {
    return new Broken(why + "; drop the object to use its name again");
  }

  /** The turn that has broken it is not in the journal, so a durable object is whole after a restart. */
  private String wayOut(String restart) {
    return object.serves && host.journal().durable() ? restart + ", which restores the object from the journal"
        : "drop the object to use its name again";
  }

  /** Nobody can use the object any more, unless it has ended already. */
  void breakBecause(String why) {
    breakWith(why, wayOut("restart the host"));
  }

  private void breakWith(String why, String wayOut) {
    if (whyEnded == null) {
      breakOff.accept(new Broken(why + "; " + wayOut));
      if (object.serves) { // the cause may quote the state, so it is for callers only
        host.lost(new Loss(name, type.name(), Loss.Outcome.FAILED, "turns", 1, 0, "The object is broken. Each call "
            + "of it says why. To go on, " + wayOut + "."));
      }
    }
  }

  /**
   * The same because the journal has not kept its last change. That is no loss of this object: the journal reports its
   * own failure, and at a leader that steps down it is the normal end.
   */
  void breakWithJournal(String why) {
    if (whyEnded == null) {
      breakOff.accept(new Broken(why + "; " + wayOut("restart the host")));
    }
  }

  /** The same because changing the state failed: it is not what the facts say. @return what every call fails with */
  HoldfastException breakBecause(String what, Throwable defect) {
    if (whyEnded == null) {
      log.error("{} '{}' broke", type.name(), name, defect);
      breakWith(what + " '" + name + "' failed: " + defect,
          wayOut("restart the host" + (defect instanceof OutOfMemoryError ? " with a larger heap (-Xmx)" : "")));
    }
    return whyEnded;
  }
}
