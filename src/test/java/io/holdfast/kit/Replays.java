package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.objects.ReplayedState;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.Replica;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.types.BuiltInTypes;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares a start from the checkpoint of a stopped or killed host with one that replays its whole journal. */
public final class Replays {
  /** Makes a host write a checkpoint after every few entries of its log. */
  public static final String OFTEN = "-Dholdfast.test.checkpointEntries=5";

  private Replays() {
  }

  /** Leaves the journal as it is. @return false if it has no checkpoint that a start would use */
  public static boolean compare(Path journal) throws IOException {
    if (!Files.exists(journal.resolve("checkpoint"))) {
      return false;
    }
    Path copy = Files.createTempDirectory(journal.getParent(), "replays");
    try {
      copy(journal, copy.resolve("journal"));
      return compareIn(copy.resolve("journal"));
    } finally {
      LogFiles.deleteAll(copy);
    }
  }

  public static void copy(Path from, Path to) throws IOException {
    for (Path file : Directories.walk(from).toList()) {
      Files.copy(file, to.resolve(from.relativize(file)));
    }
  }

  private static boolean compareIn(Path journal) throws IOException {
    JournalDisk disk = new JournalDisk(new JournalOptions(journal), new LogHead(1, 0), () -> Long.MAX_VALUE,
        Runnable::run);
    JournalFile file = JournalFile.read(journal);
    disk.scratch().empty();
    ReplayedState whole = ReplayedState.withoutHost(BuiltInTypes.all(), disk.scratch());
    ReplayedState quick = ReplayedState.withoutHost(BuiltInTypes.all(), disk.scratch());
    try {
      EntryReplay replay = new EntryReplay(disk.files(), quick::replay, read -> { });
      if (new Checkpoints(disk, () -> Checkpoints.writerOf(file, !file.cluster().isEmpty()))
          .restore(replicaOf(quick), replay, false, any -> { }) == null) {
        return false;
      }
      replay.rest();
      JournalWalk.replay(disk.files(), Long.MAX_VALUE, entry -> { }, whole::replay, read -> { });
      assertThat(quick.sessions().records()).usingRecursiveComparison().isEqualTo(whole.sessions().records());
      assertThat(whole.sessions().records()).as("the sessions with a lease that have made a change")
          .allMatch(record -> !(record instanceof SessionOpened session) || quick.sessions().lives(session.session())
              || !whole.sessions().lives(session.session()));
      Map<String, Long> floors = quick.sessions().floors();
      floors.keySet().retainAll(whole.sessions().floors().keySet());
      floors.replaceAll((session, floor) -> Math.max(floor, whole.sessions().floor(session)));
      assertThat(linesOf(quick, floors)).containsExactlyElementsOf(linesOf(whole, floors));
      return true;
    } finally {
      Stream.of(whole, quick).forEach(state -> state.close().toCompletionStage().toCompletableFuture().join());
      disk.stop();
    }
  }

  private static Replica replicaOf(ReplayedState state) {
    return (Replica) Proxy.newProxyInstance(Replica.class.getClassLoader(), new Class<?>[] {Replica.class},
        (proxy, method, arguments) -> {
          assertThat(method.getName()).as("what a checkpoint that is intact needs").isEqualTo("restoreFiles");
          return state.restoreFiles((Path) arguments[0]);
        });
  }

  /** Each fact of each object, and the answers that clients may still ask for. */
  private static List<String> linesOf(ReplayedState state, Map<String, Long> floors) {
    List<String> lines = new ArrayList<>();
    state.give(name -> true, object -> {
      String name = object.made().object();
      lines.add(object.made() + " after fact " + object.factNumber());
      object.encodeAll().forEach(fact -> lines.add(name + " " + new String(fact, StandardCharsets.UTF_8)));
      object.answers().stream()
          .filter(answer -> answer.callId() >= floors.getOrDefault(answer.session(), Long.MAX_VALUE))
          .map(answer -> name + " " + answer.session() + " " + answer.callId() + " " + answer.result()).sorted()
          .forEach(lines::add);
    });
    return lines;
  }
}
