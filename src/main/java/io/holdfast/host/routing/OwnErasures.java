package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Partition;
import io.holdfast.host.objects.Partitions;
import io.holdfast.host.session.SessionMessages;
import io.holdfast.journal.Journal;
import io.holdfast.journal.snapshot.Eraser;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.overview.HostErasure;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erases the copies of this host when another node, or this one, asks. Each question begins what has not begun for its
 * erasure. So a host that has restarted, or has got another copy, needs no memory of it. Runs on the core's thread.
 */
final class OwnErasures {
  /** Erasures that may be under way at once. */
  static final int MOST = 4;

  private static final Logger log = LoggerFactory.getLogger(OwnErasures.class);
  private static final int REMEMBERED = 64;

  /** Begins the erasure, or asks how far it is. */
  @Message.Topic("erase.copies")
  record Erase(String id) implements Message<Report> {
  }

  /** As in {@link HostErasure}. */
  record Report(String state, int percent, String detail, List<String> deleted) {
    static Report of(String state, String detail) {
      return new Report(state, 0, detail, List.of());
    }
  }

  /**
   * The leader stores an entry, and answers with its index.
   *
   * @param isFirst false; a leader of the {@code OldestRelease} expects it
   */
  @Message.Topic("erase.mark")
  private record Mark(boolean isFirst) implements Message<Long> {
  }

  /** In place of the first {@link Mark} of an erasure. */
  @Message.Topic("erase.first-mark")
  private record FirstMark() implements Message<Eraser.Marked> {
  }

  /** A log that gets a vote gets files, too. */
  private record ErasedLog(Journal log, boolean votes) {
  }

  private final Messenger messenger;
  private final Partitions partitions;
  private final Supplier<Optional<Report>> hindrance;
  private final Map<String, Map<ErasedLog, Eraser.Pass>> erasures = new LinkedHashMap<>();

  /** @param hindrance why this host cannot vouch for all its copies now */
  OwnErasures(Messenger messenger, Partitions partitions, Scheduler clock, Supplier<Optional<Report>> hindrance) {
    this.messenger = messenger;
    this.partitions = partitions;
    this.hindrance = hindrance;
    messenger.answer(Erase.class, (from, asked) -> Future.succeededFuture(erase(asked.id)));
    messenger.answerAsLeader(Mark.class, partition -> (from, asked) -> mark(partition));
    messenger.answerAsLeader(FirstMark.class, partition -> (from, asked) -> firstMark(partition, clock));
    messenger.answerAsLeader(SessionMessages.AskOutboxFloor.class,
        partition -> (from, asked) -> partitions.find(partition).orElseThrow().storeOutboxFloor(clock));
  }

  private Future<Long> mark(int partition) {
    Eraser eraser = eraserOf(partitions.logs().get(partition));
    if (eraser == null) {
      return Future.failedFuture(new Unavailable("the leader of partition " + partition + " has no files; try again"));
    }
    return eraser.mark();
  }

  private Future<Eraser.Marked> firstMark(int partition, Scheduler clock) {
    return mark(partition) // it fails at once if the disk is full
        .compose(stored -> clock.ask(() -> partitions.find(partition).orElseThrow().storeWhatIsNeedless(clock)))
        .compose(senders -> mark(partition).map(index -> new Eraser.Marked(index, senders.isEmpty() ? null
            : "the answers of delivered messages may remain, because earlier messages of partition " + senders.get(0)
                + " still wait. An erasure can skip " + Partition.MOST_LISTED_MESSAGES + " waiting messages, or none "
                + "until a cluster's upgrade is finished. Wait for them, or discard them with 'holdfast failed'")));
  }

  private static Eraser eraserOf(Journal journal) {
    return journal instanceof Eraser.Provider files ? files.eraser() : null;
  }

  private Report erase(String id) {
    Optional<Report> hindered = hindrance.get();
    if (hindered.isPresent()) {
      return hindered.get();
    } else if (!erasures.containsKey(id) && !makeRoom()) {
      return Report.of(HostErasure.FAILED, MOST + " other erasures are under way there, the limit; wait for them");
    }
    Map<ErasedLog, Eraser.Pass> known = erasures.computeIfAbsent(id, first -> new HashMap<>());
    Map<Integer, Eraser.Pass> passes = new LinkedHashMap<>();
    for (Map.Entry<Integer, Journal> copy : partitions.logs().entrySet()) {
      Journal journal = copy.getValue();
      Eraser eraser = eraserOf(journal);
      if (eraser != null) {
        passes.put(copy.getKey(), known.computeIfAbsent(
            new ErasedLog(journal, !(journal instanceof ReplicatedLog shared) || shared.isVoter()),
            first -> begin(id, copy.getKey(), eraser, first.votes)));
      } else if (journal instanceof Eraser.Provider) {
        return Report.of(HostErasure.WORKING, "opening its copy of partition " + copy.getKey());
      } else if (journal.durable()) {
        return Report.of(HostErasure.FAILED, "its journal is of a class that cannot be erased; use DiskJournal");
      }
    }
    known.values().retainAll(passes.values()); // the others are of copies that have moved away
    return report(passes);
  }

  private boolean makeRoom() {
    for (Iterator<Map<ErasedLog, Eraser.Pass>> eldest = erasures.values().iterator();
        erasures.size() >= REMEMBERED && eldest.hasNext();) {
      if (isOver(eldest.next())) {
        eldest.remove();
      }
    }
    return erasures.values().stream().filter(passes -> !isOver(passes)).count() < MOST;
  }

  private static boolean isOver(Map<ErasedLog, Eraser.Pass> passes) {
    return passes.values().stream().allMatch(pass -> pass.result().isComplete());
  }

  private Eraser.Pass begin(String id, int partition, Eraser eraser, boolean votes) {
    Eraser.Pass pass = !votes ? eraser.beginWithoutVote()
        : eraser.begin(explained(messenger.askLeader(partition, new FirstMark())),
            () -> explained(messenger.askLeader(partition, new Mark(false))));
    pass.result().onSuccess(deleted -> log.info("erasure {}: the files of partition {} were rewritten{}", id, partition,
        deleted.isEmpty() ? "" : ", and these were deleted: " + deleted))
        .onFailure(e -> log.warn("erasure {} has failed for partition {}: {}", id, partition, e.getMessage()));
    return pass;
  }

  private static <T> Future<T> explained(Future<T> ofLeader) {
    return ofLeader.recover(e -> Future.failedFuture(
        new Unavailable("the leader cannot store an entry: " + e.getMessage())));
  }

  private Report report(Map<Integer, Eraser.Pass> passes) {
    int steps = 0;
    String doing = null;
    String failure = null;
    List<String> deleted = new ArrayList<>();
    for (Map.Entry<Integer, Eraser.Pass> each : passes.entrySet()) {
      String of = messenger.partitions() > 1 ? "partition " + each.getKey() + ": " : "";
      Future<List<Path>> result = each.getValue().result();
      Eraser.Progress progress = each.getValue().progress();
      if (!result.isComplete()) {
        steps += progress.steps();
        doing = !progress.doing().isEmpty() ? of + progress.doing() : doing == null ? "waiting" : doing;
      } else if (result.succeeded()) {
        steps += Eraser.Progress.STEPS;
        result.result().forEach(path -> deleted.add(path.toString()));
      } else if (failure == null) {
        failure = of + result.cause().getMessage();
      }
    }
    int percent = passes.isEmpty() ? 100 : 100 * steps / (Eraser.Progress.STEPS * passes.size());
    return doing != null ? new Report(HostErasure.WORKING, percent, doing, deleted)
        : failure != null ? new Report(HostErasure.FAILED, percent, failure, deleted)
        : new Report(HostErasure.ERASED, percent, "", deleted);
  }
}
