package io.holdfast.overview;

import io.holdfast.overview.Overview.Node;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Findings as hosts send them. The texts that are written out here are also those of release 0.4. */
public final class FindingSamples {
  private FindingSamples() {
  }

  /** The samples of every kind, and every reason with a text that no host sends today. */
  public static Stream<Stuck> all() {
    return Stream.concat(Arrays.stream(Finding.values()).flatMap(FindingSamples::of), Arrays.stream(Reason.values())
        .flatMap(reason -> Stream.of(stuck(reason, "Something new."), stuck(reason, "Something new.", "jobs"))));
  }

  /** A new kind does not compile without a sample. */
  static Stream<Stuck> of(Finding kind) {
    return switch (kind) {
      case DEADLOCK -> Stream.of(stuck(Reason.DEADLOCK, "Deadlock. a holds x and waits for y.", "x", "y"),
          stuck(Reason.DEADLOCK, "Deadlock. till/1 waits in compare for till/2.", "till/1", "till/2"));
      case PERHAPS_DEADLOCK -> Stream.of(stuck(Reason.PERHAPS_DEADLOCK, "Perhaps a deadlock. a holds x.", "x", "y"));
      case ACTOR_HANGS -> Stream.of(stuck(Reason.SILENT_HOLDER, "Its operation add has not finished.", "cart/42"));
      case METHOD_HANGS -> Stream.of(stuck(Reason.SILENT_HOLDER, "Its call of refresh has not finished.", "prices"));
      case BLOCKS_LOOP -> Stream.of(stuck(Reason.SILENT_HOLDER, "Its class blocks an event loop in book.", "ledger"));
      case METHOD_WAITS -> Stream.of(stuck(Reason.SILENT_HOLDER, "Its method take waits.", "inbox"));
      case SILENT_HOLDER -> Stream.of(stuck(Reason.SILENT_HOLDER, "web-1 holds it without a lease.", "stock"));
      case NO_TAKER -> Stream.of(stuck(Reason.NO_TAKER, "Nobody has taken an item for 60 s.", "jobs"));
      case ACTORS_WAIT -> Stream.of(stuck(Reason.NO_TAKER, "A message of 'cart/42' waits for audit.put"));
      case FULL -> Stream.of(stuck(Reason.FULL, "It is full, and 1 waits to put.", "jobs"));
      case MISSING_PARTY -> Stream.of(stuck(Reason.MISSING_PARTY, "1 of 2 are there.", "start"));
      case DROPPED -> Stream.of(loss(Loss.Outcome.DROPPED));
      case FAILED -> Stream.of(loss(Loss.Outcome.FAILED));
      case WILL_DROP -> Stream.of(stuck(Reason.DEAD_LETTERS, "Its dead letters are near their limit: 4 of 5.", "q"));
      case NEARLY_FULL -> Stream.of(stuck(Reason.DEAD_LETTERS, "Its state has 800,000 bytes.", "orders"));
      case DEAD_LETTERS -> Stream.of(stuck(Reason.DEAD_LETTERS, "1 new dead letter, the last one from Failed 2.", "q"));
      case DISK -> Stream.of(Stuck.ofDisk(new Node("n", "", true, 0, 0, true, ""), "A damaged file was replaced."),
          stuck(Reason.REFUSES_WRITES, "Idle actors and entries cannot be written to disk"),
          stuck(Reason.REFUSES_WRITES, "idle actors and entries cannot be read from disk"));
      case BACKUP_LATE -> Stream.of(Stuck.ofBackup(new BackupStatus("/backups", Optional.empty(), 1, 2, "", 3)));
      case BACKUP_EXPIRY -> Stream.of(stuck(Reason.DEAD_LETTERS, BackupStatus.OF_EXPIRY + "old files stay"));
      case OLD_EXCEPTION -> Stream.of(stuck(Reason.DEAD_LETTERS, "Repeats of cart.add get a stored KeyError"));
      case ACTORS_FAILED -> Stream.of(stuck(Reason.DEAD_LETTERS, "A message or a reminder of an actor has failed: x"));
      case STOPPED -> Stream.of(stuck(Reason.REFUSES_WRITES, "Partition 3 has no leader now"),
          stuck(Reason.REFUSES_WRITES, "Partitions 0-3 have no quorum"));
      case REFUSES_WRITES -> Stream.of(stuck(Reason.REFUSES_WRITES, "Host n refuses calls that write: it is full"));
      case OTHER_CLUSTER -> Stream.of(stuck(Reason.DEAD_LETTERS, "Host 10.0.0.3:7880 has met another cluster"));
      case NODE_LEFT -> LostNode.findings(Stream.of(new LostNode("10.0.0.3:7880", 0, List.of("book"), 1, false,
          LostNode.Vote.NOT_MISSED)));
      case NO_USERS -> Stream.of(stuck(Reason.DEAD_LETTERS, "Host 10.0.0.3:7880 does not check users"));
      case CERTIFICATE -> Stream.of(stuck(Reason.DEAD_LETTERS, "Certificate of host db-1: CN=db expires in 12 d."));
      case NO_CLASS -> Stream.of(stuck(Reason.REFUSES_WRITES, "The 2 actors of the type stock are unavailable"));
    };
  }

  private static Stuck loss(Loss.Outcome outcome) {
    return stuck(Reason.DEAD_LETTERS, new Loss("plans", "schedule", outcome, "runs", 1, 0, "Why.").text(), "plans");
  }

  private static Stuck stuck(Reason reason, String text, String... objects) {
    return new Stuck(reason, List.of(objects), List.of(), text, 0, 0);
  }
}
