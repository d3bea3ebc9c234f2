package io.holdfast.host.objects;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.Pauses;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps the {@link Pauses} of the cluster. A host obeys the latest committed revision that it has seen, in any log or
 * message.
 *
 * <p>Only the leader of partition 0 makes a revision. A change is answered when every partition has stored it, so each
 * later leader finds it in its own log. The leader of partition 0 also tells all hosts every second, which completes an
 * interrupted change, and reaches new hosts and partitions. Thread-safe; logs are written on the core's thread.
 */
@ApiStatus.Internal
public final class PauseRegistry {
  private static final long LONGEST_TELLING_MS = 2_000;

  /** To the leader of partition 0. */
  @Message.Topic("pauses.change")
  private record ChangePauses(String name, boolean isPaused) implements Message<Pauses> {
  }

  /** To the leader of each partition. */
  @Message.Topic("pauses.store")
  private record StorePauses(Pauses pauses) implements Message<Void> {
  }

  /** To any host, which answers with the revision that it then has. */
  @Message.Topic("pauses.exchange")
  private record ExchangePauses(Pauses pauses) implements Message<Pauses> {
  }

  /** The log of a partition in one term, and the latest revision that it was given. */
  private static final class PauseLog {
    private final Journal journal;
    private volatile Pauses given;
    private Future<Void> committed = Future.succeededFuture();

    PauseLog(Journal journal, Pauses stored) {
      this.journal = journal;
      given = stored;
    }

    Future<Void> store(Pauses next) {
      if (next.revision() > given.revision()) {
        String refusal = journal.refusal(true);
        if (refusal != null) {
          return Future.failedFuture(new Unavailable(refusal));
        }
        given = next; // before the journal: later snapshots must contain it
        committed = journal.append(next, Runnable::run);
      }
      return committed;
    }
  }

  private final Directory directory;
  private final Scheduler clock;
  private final AtomicReference<Pauses> current = new AtomicReference<>(Pauses.NONE);
  private final Map<Integer, PauseLog> led = new ConcurrentHashMap<>(); // by partition
  private volatile Runnable onChange = () -> { };

  public PauseRegistry(Directory directory, Scheduler clock) {
    this.directory = directory;
    this.clock = clock;
    directory.answerAsLeader(ChangePauses.class, partition -> (from, said) -> decide(said));
    directory.answerAsLeader(StorePauses.class,
        partition -> (from, said) -> logOf(partition).store(adopt(said.pauses)));
    directory.answer(ExchangePauses.class, (from, said) -> Future.succeededFuture(adopt(said.pauses)));
  }

  /** Has one listener. */
  public void whenChanged(Runnable listener) {
    onChange = listener;
  }

  /** What this host obeys. */
  public Pauses current() {
    return current.get();
  }

  /** Pauses or resumes a name in the whole cluster. Fails with {@code Unknown} if a partition has not confirmed it. */
  public Future<Void> change(String name, boolean isPaused) {
    return clock.ask(() -> directory.askLeader(0, new ChangePauses(name, isPaused))).map(this::adopt).compose(next ->
        clock.ask(() -> Future.all(storeInOtherPartitions(next), clock.atMost(LONGEST_TELLING_MS, tellHosts()))))
        .mapEmpty();
  }

  private Future<Pauses> decide(ChangePauses wanted) {
    PauseLog first = logOf(0);
    Pauses next = first.given.orLater(current()).with(wanted.name, wanted.isPaused, clock.wallMs());
    if (next.areTooMany()) {
      throw new TooLarge("at most " + Pauses.MOST + " names can be paused; resume some, or pause 'all'");
    }
    return first.store(next).map(committed -> adopt(next));
  }

  private Future<?> storeInOtherPartitions(Pauses next) {
    List<Future<Void>> stored = IntStream.range(1, directory.partitions()).mapToObj(partition ->
        directory.askLeader(partition, new StorePauses(next)).recover(e -> Future.failedFuture(new Unknown(
            "the change is stored, but partition " + partition + " may not obey it yet (" + e.getMessage()
                + "); repeat the command until it succeeds")))).toList();
    return Future.join(stored);
  }

  /** Hosts that lead nothing may have schedules in memory, and they show pauses to operators. */
  private Future<?> tellHosts() {
    return Future.join(directory.otherHosts().stream().filter(host -> !directory.isSilent(host))
        .map(host -> directory.ask(host, new ExchangePauses(current())).onSuccess(this::adopt)).toList());
  }

  /** Call this every second, on the core's thread. A cluster that has never been paused sends nothing. */
  public void poll() {
    led.values().forEach(log -> log.store(current()));
    if (directory.decides() && !current().equals(Pauses.NONE)) {
      tellHosts();
    }
  }

  /** Takes a committed revision, and returns the one that holds. */
  Pauses adopt(Pauses committed) {
    if (current.getAndAccumulate(committed, Pauses::orLater).revision() < committed.revision()) {
      onChange.run();
    }
    return current();
  }

  /** A term begins, with a log that has this revision. */
  void lead(int partition, Journal ofTerm, Pauses stored) {
    led.put(partition, new PauseLog(ofTerm, stored));
  }

  void follow(int partition) {
    led.remove(partition);
  }

  /** The revision for a snapshot of the leader. It may not be committed yet. */
  Pauses givenTo(int partition) {
    return logOf(partition).given;
  }

  private PauseLog logOf(int partition) {
    PauseLog log = led.get(partition);
    if (log == null) {
      throw new Unavailable("the host is starting, or its cluster is changing its leader; try again in a moment");
    }
    return log;
  }
}
