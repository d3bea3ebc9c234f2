package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.object.Clock;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Copies the logs of all partitions at one moment. Each leader {@link HeldCopies holds its log} and opens a copy. When
 * all have done so, all are released, and say whether they still held. Then there was a moment at which each log had
 * just what its copy has. Nothing is acknowledged or sent on before it is stored, so the copies have no effect without
 * its cause. Runs on the core's thread.
 */
final class ClusterBackups {
  static final int ATTEMPTS = 4;
  /** No log is held while a partition elects its leader. */
  private static final long WAIT_FOR_LEADERS_MS = 10_000;
  /** Between two attempts, the calls run that have waited. */
  private static final long PAUSE_MS = 500;

  private final PartitionCores cores;
  private final NodeLink link;
  private final Scheduler clock;
  private final Supplier<String> ids;

  ClusterBackups(PartitionCores cores, PartitionCore.Node node) {
    this.cores = cores;
    link = node.link();
    clock = node.clock();
    ids = node.local()::newId;
    new HeldCopies(cores, link, clock);
  }

  Future<JournalCopy> copy() {
    return copy(ATTEMPTS);
  }

  private Future<JournalCopy> copy(int attempts) {
    return ofEach(WAIT_FOR_LEADERS_MS, "it has no leader that answers", partition -> cores.get(partition).whenLed())
        .compose(led -> new Copy().make().recover(e -> attempts == 1 ? Future.failedFuture(e)
            : clock.pause(PAUSE_MS).compose(paused -> copy(attempts - 1))));
  }

  /** Takes a step for each partition. Ends on the core's thread, as soon as one fails, and names that one. */
  private <T> Future<List<T>> ofEach(long mostMs, String ifLate, IntFunction<Future<T>> step) {
    List<Future<T>> steps = IntStream.range(0, cores.all().size()).mapToObj(step).toList();
    return clock.atMost(mostMs, Future.all(steps)).compose(over -> IntStream.range(0, steps.size()).boxed()
        .filter(partition -> !steps.get(partition).succeeded())
        .min(Comparator.comparing(partition -> !steps.get(partition).failed()))
        .map(partition -> Future.<List<T>>failedFuture(failure(partition,
            steps.get(partition).failed() ? steps.get(partition).cause().getMessage() : ifLate)))
        .orElseGet(() -> Future.succeededFuture(steps.stream().map(Future::result).toList())));
  }

  private static Unavailable failure(int partition, String why) {
    return new Unavailable("partition " + partition + " cannot be backed up: " + why + ". See 'holdfast cluster "
        + "status', then begin another backup");
  }

  /** The copies of one attempt. They are read from the hosts that have made them, even if others lead by then. */
  private final class Copy implements JournalCopy {
    private final String id = ids.get();
    private final List<String> nodes = cores.all().stream().map(core -> core.leadership.leader()).toList();
    private final Clock.Timer keeping = clock.every(HeldCopies.IDLE_MS / 4, () -> tellAll(HeldCopies.Keep::new));
    private volatile List<List<Part>> files; // of each partition

    Future<JournalCopy> make() {
      return ofEach(HeldCopies.LONGEST_HOLD_MS, "its leader is too slow to open its files", this::hold)
          .compose(held -> {
            files = held;
            return ofEach(WAIT_FOR_LEADERS_MS, "its leader has no quorum",
                each -> ask(each, new HeldCopies.Release(id, each)));
          }).<JournalCopy>map(this).onFailure(e -> close());
    }

    private Future<List<Part>> hold(int partition) {
      return ask(partition, new HeldCopies.Hold(id, partition)).map(all -> all.stream()
          .map(file -> new Part(PartitionFiles.prefix(partition) + file.path(), file.bytes())).toList());
    }

    private <A> Future<A> ask(int partition, Message<A> message) {
      return nodes.get(partition) == null ? Future.failedFuture(new Unavailable("it has lost its leader"))
          : link.ask(nodes.get(partition), message);
    }

    private void tellAll(BiFunction<String, Integer, Message<Void>> message) {
      IntStream.range(0, nodes.size()).forEach(partition -> ask(partition, message.apply(id, partition)));
    }

    @Override
    public List<Part> parts() {
      return files.stream().flatMap(List::stream).toList();
    }

    @Override
    public Future<byte[]> read(long from) {
      long at = from;
      for (int partition = 0; partition < files.size(); partition++) {
        long bytes = files.get(partition).stream().mapToLong(Part::bytes).sum();
        if (at < bytes) {
          return read(partition, at);
        }
        at -= bytes;
      }
      return at == 0 ? Future.succeededFuture(new byte[0])
          : Future.failedFuture(new BadArguments("the backup ends " + at + " bytes before " + from));
    }

    private Future<byte[]> read(int partition, long at) {
      return ask(partition, new HeldCopies.Read(id, partition, at))
          .recover(e -> Future.failedFuture(failure(partition, e.getMessage())));
    }

    @Override
    public void close() {
      keeping.stop();
      tellAll(HeldCopies.End::new);
    }
  }
}
