package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.StartsCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator follows the manual on three real hosts, while customers go on. The seed draws the order of the acts,
 * their victims and the customers' wishes, but not the timing of the machine.
 */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:faults") @Tag("actor") @Tag("journal") @Tag("journal/raft") @Tag("host/cluster") @Tag("undo")
@Tag("archive") @Tag("clients/python") @Tag("examples")
class DrillIT {
  private static final long SEED = Long.getLong("holdfast.drill.seed", Seeds.of(1));
  private static final String CHOSEN = System.getProperty("holdfast.drill.acts", "");

  /** The acts of one row keep their order, but those of other rows may come between them. */
  private static final List<List<Act>> ACTS = List.of(
      List.of(new Deploy(), new Migrate(), new RollBack()),
      List.of(new BackUp()),
      List.of(new Erase()),
      List.of(new Repair()),
      List.of(new KillHost()),
      List.of(new FreezeHost()),
      List.of(new KillWorker()),
      List.of(new FreezeWorker()));

  @Test
  void theBooksAgreeWhateverTheOperatorDoes(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    PythonScript.assumeForClient();
    List<Act> acts = CHOSEN.isEmpty() ? drawn() : Stream.of(CHOSEN.split(",")).map(DrillIT::named).toList();
    String title = "The drill with -Dholdfast.drill.seed=" + SEED;
    System.out.println(title + ", in " + directory + ": " + acts.stream().map(Act::name).toList());
    Logbook logbook = new Logbook();
    Drill drill = new Drill(directory, logbook, SEED);
    try {
      drill.open();
      for (Act act : acts) {
        logbook.begin(act.name());
        act.perform(drill, new SplittableRandom(SEED + act.name().hashCode())); // also if it runs alone
        drill.auditHosts();
        drill.customers.awaitProgress();
      }
      logbook.begin("(audit)");
      drill.audit();
    } finally {
      System.out.println(title + "\n" + logbook.table()); // first, because closing fails the open calls
      drill.close();
    }
    assertThat(logbook.unexpected()).as(title).isEmpty();
  }

  private static List<Act> drawn() {
    List<Iterator<Act>> turns = new ArrayList<>();
    ACTS.forEach(row -> turns.addAll(Collections.nCopies(row.size(), row.iterator())));
    Collections.shuffle(turns, new Random(SEED));
    return Stream.concat(turns.stream().map(Iterator::next), Stream.of(new Restore())).toList();
  }

  private static Act named(String name) {
    return drawn().stream().filter(act -> act.name().equals(name)).findAny().orElseThrow(() -> new AssertionError(
        "there is no act " + name + "; choose among " + drawn().stream().map(Act::name).toList()));
  }
}
