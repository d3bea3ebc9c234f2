package io.holdfast.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.random.RandomGenerator;

/** The backup service is killed, and the operator makes a backup and an export by hand: {@code docs/backups.md}. */
final class BackUp implements Act {
  @Override
  public void perform(Drill drill, RandomGenerator random) throws Exception {
    drill.backups.kill();
    drill.operator.run("backup run archive --once @production");
    assertThat(drill.operator.run("backup check archive")).contains("no problems");
    drill.backups.start();
    drill.copy(() -> {
      drill.operator.run("journal export @production export.jsonl");
      return "journal import export.jsonl --partitions " + (TicketHosts.PARTITIONS + 1);
    });
    drill.backups.awaitBackup();
    assertThat(drill.operator.run("top --once @production")).contains("the last good one is");
  }
}
