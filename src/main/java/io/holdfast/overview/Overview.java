package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What is stuck, and why; then what is in use. Times are in milliseconds up to now, unless they say otherwise.
 *
 * @param time when this was true, in milliseconds since 1970
 * @param node the host that answers
 * @param stuck the longest first; empty if nothing is stuck
 * @param held objects that are held or waited for: first those that are stuck, then those with waiting callers, then
 *     the others, the longest first
 * @param queues the queues with items or waiting callers, in the same order
 * @param clients first those that hold or wait most
 * @param clientsTotal how many clients there are in all
 * @param lately what happened, the latest first
 * @param quotas the fullest first; in a cluster, each at the host where it is fullest; with partitions, the sum
 * @param actors by type: first those whose messages wait or have failed, then those with most actors
 * @param losses what objects have dropped or failed to do in the last day, the latest first
 * @param partitions how many the cluster has; empty if it was not divided
 * @param backups the archives that {@code holdfast backup run} writes to; empty if there is none
 * @param pauses what operators have paused; empty if nothing is. Paused work is not stuck
 */
public record Overview(long time, String node, Rates rates, List<Stuck> stuck, List<Held> held,
    List<Queue> queues, List<Client> clients, int clientsTotal, List<Node> nodes, List<Event> lately,
    Thresholds thresholds, List<QuotaUse> quotas, List<ActorUse> actors, List<Loss> losses,
    @AbsentIfEmpty Optional<Integer> partitions, @AbsentIfEmpty Optional<List<BackupStatus>> backups,
    @AbsentIfEmpty Optional<List<Pause>> pauses) {

  /** Without pauses. */
  public Overview(long time, String node, Rates rates, List<Stuck> stuck, List<Held> held, List<Queue> queues,
      List<Client> clients, int clientsTotal, List<Node> nodes, List<Event> lately, Thresholds thresholds,
      List<QuotaUse> quotas, List<ActorUse> actors, List<Loss> losses, Optional<Integer> partitions,
      Optional<List<BackupStatus>> backups) {
    this(time, node, rates, stuck, held, queues, clients, clientsTotal, nodes, lately, thresholds, quotas, actors,
        losses, partitions, backups, Optional.empty());
  }

  /** Without backups. */
  public Overview(long time, String node, Rates rates, List<Stuck> stuck, List<Held> held, List<Queue> queues,
      List<Client> clients, int clientsTotal, List<Node> nodes, List<Event> lately, Thresholds thresholds,
      List<QuotaUse> quotas, List<ActorUse> actors, List<Loss> losses, Optional<Integer> partitions) {
    this(time, node, rates, stuck, held, queues, clients, clientsTotal, nodes, lately, thresholds, quotas, actors,
        losses, partitions, Optional.empty());
  }

  /** Without actors and losses. */
  public Overview(long time, String node, Rates rates, List<Stuck> stuck, List<Held> held, List<Queue> queues,
      List<Client> clients, int clientsTotal, List<Node> nodes, List<Event> lately, Thresholds thresholds,
      List<QuotaUse> quotas) {
    this(time, node, rates, stuck, held, queues, clients, clientsTotal, nodes, lately, thresholds, quotas, List.of(),
        List.of(), Optional.empty());
  }

  /** Without quotas. */
  public Overview(long time, String node, Rates rates, List<Stuck> stuck, List<Held> held, List<Queue> queues,
      List<Client> clients, int clientsTotal, List<Node> nodes, List<Event> lately, Thresholds thresholds) {
    this(time, node, rates, stuck, held, queues, clients, clientsTotal, nodes, lately, thresholds, List.of());
  }

  /**
   * What the host or cluster does now.
   *
   * @param calls per second
   * @param failures failed calls per second
   * @param waiting how many calls wait
   */
  public record Rates(double calls, double failures, int waiting) {
  }

  /** Why something makes no progress. */
  public enum Reason {
    /** Clients wait for each other. */
    DEADLOCK,
    /** As above, but a client that waits may have another task that lets go. */
    PERHAPS_DEADLOCK,
    /** A client holds something that others wait for, and has made no call for long. Or an actor hangs. */
    SILENT_HOLDER,
    /** A queue has items, and nobody takes them. Or a message or a reminder of an actor waits. */
    NO_TAKER,
    /** Callers wait to put items into a full queue. Or an object fills the heap, and may not grow. */
    FULL,
    /**
     * A queue has new dead letters, an object has a new {@link Loss}, or a message or reminder of an actor failed.
     * Or a host has found a damaged file, or its snapshots fail. Or a backup is late.
     */
    DEAD_LETTERS,
    /** Callers wait at a barrier or latch, and nobody else comes. */
    MISSING_PARTY,
    /** A host refuses calls that write, or lacks the class for some objects. Or partitions are stopped. */
    REFUSES_WRITES
  }

  /**
   * Something that makes no progress.
   *
   * @param objects the names of the objects
   * @param clients the ids of the clients that are the cause
   * @param text says it in a sentence
   * @param sinceMs how long it has been so
   * @param waits how many calls wait because of it
   * @param kind its label in lower case with underscores, such as {@code node_left}. Several kinds share a reason, and
   *     a later host may have further kinds
   * @param lost the objects that the text names as lost with a node
   */
  public record Stuck(Reason reason, List<String> objects, List<String> clients, String text, long sinceMs, int waits,
      String kind, @AbsentIfEmpty Optional<List<String>> lost) {

    /** A host that tells no kind means the one that is named after the reason. */
    public Stuck {
      kind = kind == null ? reason.name().toLowerCase(Locale.ROOT) : kind;
    }

    /** A problem of a host's files. */
    @ApiStatus.Internal
    public static Stuck ofDisk(Node host, String problem) {
      return Finding.DISK.with(List.of(), List.of(),
          "Disk of host " + (host.address().isEmpty() ? host.id() : host.address()) + ": " + problem, 0, 0);
    }

    /** The text, after the name of the object if it does not have that itself. */
    public String sentence() {
      return objects.size() == 1 && reason != Reason.DEADLOCK && reason != Reason.PERHAPS_DEADLOCK
          ? InUse.label(objects.get(0)) + ": " + text : text;
    }
  }

  /** How an object is used. */
  public enum State {
    /** See {@link Stuck}. */
    STUCK,
    /** Callers wait. */
    BUSY,
    /** Somebody holds it, and nobody waits. */
    HELD,
    /** Nobody holds it and nobody waits. */
    CALM
  }

  /**
   * An object that is held or waited for.
   *
   * @param past when it was held in the last 15 minutes, to within ten seconds: pairs of its beginning and its end
   */
  public record Held(String name, String type, State state, Who who, List<List<Long>> past) {
  }

  /**
   * A queue.
   *
   * @param items that can be taken now
   * @param max 0 for any number
   * @param takers how many callers wait for an item
   * @param putters how many callers wait for room
   * @param inPerMin how many items have come per minute, lately
   * @param depths the number of items every ten seconds, the latest last
   * @param paused whether it gives out no items; never null
   */
  public record Queue(String name, String type, State state, long items, long leased, long dead, long max, int takers,
      int putters, double inPerMin, double outPerMin, List<Long> depths, Boolean paused) {

    /** A queue that is not paused. */
    public Queue(String name, String type, State state, long items, long leased, long dead, long max, int takers,
        int putters, double inPerMin, double outPerMin, List<Long> depths) {
      this(name, type, state, items, leased, dead, max, takers, putters, inPerMin, outPerMin, depths, false);
    }
  }

  /**
   * A host.
   *
   * @param address in the cluster; empty without one
   * @param owner whether it owns the stored objects; with partitions, those of partition 0
   * @param lagMs how long its slowest event loop took to answer
   * @param memory the share of its heap that is in use
   * @param ready whether it takes calls that write
   * @param why why it does not
   */
  public record Node(String id, String address, boolean owner, long lagMs, double memory, boolean ready, String why) {
  }

  /** Something that happened. */
  public record Event(long agoMs, String text) {
  }

  /**
   * From when on something counts as stuck.
   *
   * @param deadlockMs clients or actors have waited for each other for so long, or the running code has declined a
   *     call, a message or a reminder for so long
   * @param silentMs nothing else has happened for so long, although somebody waits
   */
  public record Thresholds(long deadlockMs, long silentMs) {
  }
}
