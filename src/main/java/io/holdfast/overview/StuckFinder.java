package io.holdfast.overview;

import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what is stuck, and says why. It knows only how things are now, and for how long they have been so. */
final class StuckFinder {
  private static final int MOST_NAMED = 3;

  private final Namesakes namesakes;
  private final Thresholds thresholds;
  private final Map<String, Client> clients;
  private final Set<String> blocked = new HashSet<>(); // clients that wait for the holders of something
  private final Map<String, Long> latestHoldMs = new HashMap<>(); // how long ago each client last got something
  private final List<Stuck> found = new ArrayList<>();

  private StuckFinder(Map<String, Client> clients, Thresholds thresholds) {
    this.clients = clients;
    namesakes = new Namesakes(clients.values());
    this.thresholds = thresholds;
  }

  /**
   * Returns what is stuck, the longest first.
   *
   * @param objects with all their holders and waiting calls
   * @param clients by their ids
   */
  static List<Stuck> find(List<InUse> objects, Map<String, Client> clients, Thresholds thresholds) {
    StuckFinder finder = new StuckFinder(clients, thresholds);
    objects.forEach(object -> object.who().waiting().stream().filter(Who.Waits::blocked)
        .forEach(wait -> finder.blocked.add(wait.client())));
    objects.forEach(object -> object.who().holders()
        .forEach(hold -> finder.latestHoldMs.merge(hold.client(), hold.heldMs(), Math::min)));
    Deadlocks.find(objects, thresholds.deadlockMs()).forEach(finder::deadlock);
    objects.forEach(finder::look);
    finder.found.sort(Comparator.comparingLong(Stuck::sinceMs).reversed());
    return finder.found;
  }

  // ---------------------------------------------------------------- deadlocks

  private void deadlock(Deadlocks.Cycle cycle) {
    boolean certain = cycle.clients().stream().allMatch(id -> clients.containsKey(id) && clients.get(id).oneTask());
    if (!certain && cycle.clients().stream().anyMatch(id -> clients.containsKey(id)
        && silentMs(clients.get(id)) < thresholds.deadlockMs())) {
      return; // another task of that client is at work, and may let go
    }
    Set<String> members = new HashSet<>(cycle.clients());
    long sinceMs = cycle.objects().stream().flatMap(object -> object.who().waiting().stream())
        .filter(wait -> wait.blocked() && members.contains(wait.client())).mapToLong(Who.Waits::waitedMs)
        .filter(waitedMs -> waitedMs >= thresholds.deadlockMs()).min().orElseThrow();
    String sentences = listed(cycle.clients().stream().limit(MOST_NAMED + 1).map(client -> label(client) + " holds "
        + names(cycle, client, true) + " and waits for " + names(cycle, client, false)).toList(), "; ",
        cycle.clients().size());
    found.add((certain ? Finding.DEADLOCK : Finding.PERHAPS_DEADLOCK).with(
        cycle.objects().stream().map(InUse::name).toList(), cycle.clients(),
        (certain ? "Deadlock. " : "Perhaps a deadlock. ") + sentences + ".", sinceMs,
        cycle.objects().stream().mapToInt(object -> object.who().waits()).sum()));
  }

  private static String names(Deadlocks.Cycle cycle, String client, boolean held) {
    List<String> names = cycle.objects().stream().filter(object -> held
        ? object.who().holders().stream().anyMatch(hold -> hold.client().equals(client))
        : object.who().waiting().stream().anyMatch(wait -> wait.blocked() && wait.client().equals(client)))
        .map(object -> InUse.label(object.name())).toList();
    return listed(names, ", ", names.size());
  }

  private static String listed(List<String> some, String separator, int all) {
    return some.stream().limit(MOST_NAMED).collect(Collectors.joining(separator))
        + (all > MOST_NAMED ? separator + "and " + (all - MOST_NAMED) + " more" : "");
  }

  // ---------------------------------------------------------------- single objects

  private void look(InUse object) {
    List<Who.Waits> waiting = object.who().waiting();
    waiting.stream().filter(Who.Waits::blocked).findFirst().filter(this::isLong)
        .ifPresent(first -> holders(object, first.waitedMs()));
    Use use = object.use().orElse(null);
    if (use instanceof Use.Queue queue) {
      queue(object, queue);
    } else if (use instanceof Use.Pool pool && pool.unfit().filter(this::isLong).isPresent()) {
      Use.Unfit unfit = pool.unfit().get();
      found.add(Finding.NO_TAKER.with(List.of(object.name()), List.of(), unfit.calls()
          + (unfit.calls() == 1 ? " call waits" : " calls wait") + " for a worker that has " + unfit.lacks()
          + ". Start one where that is installed.", unfit.sinceMs(), (int) unfit.calls()));
    } else if (use instanceof Use.Pool pool && pool.waiting() > 0 && object.stillMs() >= thresholds.silentMs()) {
      found.add(Finding.NO_TAKER.with(List.of(object.name()), List.of(), "Calls that wait for a worker: "
          + pool.waiting() + ". Calls that occupy the workers: " + pool.running() + ". None has ended for "
          + Ages.text(object.stillMs()) + ".", object.stillMs(), (int) pool.waiting()));
    } else if (use instanceof Use.Meeting meeting && meeting.missing() > 0 && object.stillMs() >= thresholds.silentMs()
        && waiting.stream().anyMatch(this::isLong)) {
      long there = meeting.parties() - meeting.missing();
      add(Finding.MISSING_PARTY, object, List.of(), there + " of " + meeting.parties() + (there == 1 ? " is" : " are")
          + " there; nobody has come for " + Ages.text(object.stillMs()) + ".", object.stillMs());
    }
  }

  private boolean isLong(Who.Waits wait) {
    return wait.waitedMs() >= thresholds.silentMs();
  }

  /** As a deadlock, it does not end by itself. And the pool may go on with the calls of others meanwhile. */
  private boolean isLong(Use.Unfit unfit) {
    return unfit.sinceMs() >= thresholds.deadlockMs();
  }

  private void add(Finding kind, InUse object, List<String> causes, String text, long sinceMs) {
    found.add(kind.with(List.of(object.name()), causes, text, sinceMs, object.who().waits()));
  }

  private void holders(InUse object, long waitedMs) {
    List<Who.Holds> silent = object.who().holders().stream().filter(this::isSilent).toList();
    if (silent.isEmpty() || silent.get(0).kind().equals(Who.PERMIT) && silent.size() < object.who().held()) {
      return; // the others may give a permit back
    }
    List<String> causes = silent.stream().map(Who.Holds::client).filter(id -> !id.isEmpty()).distinct().toList();
    long silentMs = silent.stream().mapToLong(this::silentMs).min().orElseThrow();
    add(Finding.SILENT_HOLDER, object, causes, causes.isEmpty()
        ? "It has been locked since before the host started, and nobody has released it."
        : listed(causes.stream().map(this::label).toList(), ", ", causes.size()) + (causes.size() == 1 ? " holds"
            : " hold") + " it without a lease, and made no call for " + Ages.text(silentMs) + ".", waitedMs);
  }

  /** A holder that waits for others is not the cause: they are. */
  private boolean isSilent(Who.Holds hold) {
    return hold.leaseLeftMs().isEmpty() && !hold.kind().equals(Who.ITEM) && !blocked.contains(hold.client())
        && silentMs(hold) >= thresholds.silentMs();
  }

  private long silentMs(Who.Holds hold) {
    Client client = clients.get(hold.client());
    return client == null ? Math.min(hold.heldMs(), hold.silentMs().orElse(Long.MAX_VALUE)) : silentMs(client);
  }

  /** A client that has waited for what it now holds could not call meanwhile, so its silence begins with the hold. */
  private long silentMs(Client client) {
    return Math.min(client.silentMs(), latestHoldMs.getOrDefault(client.client(), Long.MAX_VALUE));
  }

  private void queue(InUse object, Use.Queue queue) {
    List<Who.Waits> putters = object.who().waiting().stream().filter(StuckFinder::puts).toList();
    boolean isFull = putters.stream().anyMatch(this::isLong);
    if (object.stillMs() >= thresholds.silentMs() && (isFull || queue.items() > 0 && !queue.paused())) {
      add(isFull ? Finding.FULL : Finding.NO_TAKER, object, List.of(), (isFull ? "It is full, and " + putters.size()
          + (putters.size() == 1 ? " waits" : " wait") + " to put. " : "") + (queue.paused() ? "It is paused. " : "")
          + "Nobody has taken an item for " + Ages.text(object.stillMs())
          + (queue.taker().isEmpty() ? "." : "; the last who did was " + queue.taker() + "."), object.stillMs());
    }
    if (queue.died() > 0 && queue.dead() > 0 && queue.diedMs() < Use.NEW_DEATH_MS) {
      add(Finding.DEAD_LETTERS, object, List.of(), queue.died() + (queue.died() == 1 ? " new dead letter"
          : " new dead letters") + (queue.diedBy().isEmpty() ? "." : ", the last one from " + queue.diedBy() + "."),
          queue.diedMs());
    }
    queue.nearLimit().ifPresent(limit -> add(Finding.WILL_DROP, object, List.of(), "Its dead letters are near their "
        + "limit: " + queue.dead() + " of " + limit + ". Beyond it, the oldest are dropped. Requeue or take them, or "
        + "remove the limit: holdfast options NAME max_dead_letters=0", 0));
  }

  static boolean puts(Who.Waits wait) {
    return wait.operation().startsWith("put");
  }

  private String label(String client) {
    Client known = clients.get(client);
    return known == null ? "client " + client : namesakes.label(client, known.label());
  }
}
