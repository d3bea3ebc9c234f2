package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.TestHost;
import io.holdfast.system.WorkDirectory;
import java.nio.file.Files;
import java.util.random.RandomGenerator;

/**
 * All disks are lost, and the cluster is restored: first from the archive, and then from each earlier copy. All copies
 * were made while orders were under way. The books are audited before each loss, and the customers return after it.
 * Each restored cluster starts paused, and is resumed when its books are reconciled.
 */
final class Restore implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    drill.copy(() -> "backup restore archive --time " + drill.backups.awaitBackup());
    drill.customers.awaitProgress(); // which the restore must leave out
    drill.audit();
    drill.bank.keepChargesForRestores();
    drill.backups.kill();
    assertThat(drill.operator.run("backup check archive")).contains("no problems").doesNotContain("gap");
    restore(drill, drill.copies.pop());
    while (!drill.copies.isEmpty()) {
      drill.customers.awaitProgress();
      drill.audit();
      restore(drill, drill.copies.pop());
    }
  }

  private static void restore(Drill drill, Drill.Copy copy) throws Exception {
    drill.workers.stop();
    Patience.await(drill.hosts.client().close());
    drill.hosts.killAll();
    drill.operator.killAll();
    String into = "restored-" + drill.copies.size();
    drill.operator.run(copy.restore() + " --hosts 3 --data " + into);
    int number = 0;
    for (TestHost host : drill.hosts.all()) {
      WorkDirectory.deleteAll(host.data());
      Files.move(drill.operator.directory.resolve(into + "/host-" + ++number), host.data());
    }
    drill.hosts.removeNumberOfPartitions();
    drill.start(copy.version());
    drill.checks.retainAll(copy.checks());
    reconcile(drill, copy);
    assertThat(drill.operator.run("resume all @production")).contains("Nothing is paused.");
    drill.customers.start(drill.hosts);
  }

  /** Finds out how far each customer had come. The classes and workers run, but no task may reach the bank. */
  private static void reconcile(Drill drill, Drill.Copy copy) throws Exception {
    assertThat(drill.operator.run("top --once @production")).contains("PAUSED", "holdfast resume all");
    drill.customers.goBackTo(copy, drill.hosts.client());
    drill.bank.assertUnused();
  }
}
