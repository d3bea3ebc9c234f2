package io.holdfast.overview;

import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The kinds of {@link Stuck} that people see, with their labels. {@code holdfast top} reads this table, and the
 * dashboard reads {@code labels.js}, which {@code FindingTest} generates from it.
 *
 * <p>Clients refuse a {@link Reason} that they do not know, and alerts name the reasons, so several kinds share one.
 */
@ApiStatus.Internal
public enum Finding {
  DEADLOCK(Age.FOR, "", Reason.DEADLOCK),
  PERHAPS_DEADLOCK(Age.FOR, "", Reason.PERHAPS_DEADLOCK),
  ACTOR_HANGS(Age.FOR, "", Reason.SILENT_HOLDER),
  METHOD_WAITS(Age.FOR, "", Reason.SILENT_HOLDER),
  METHOD_HANGS(Age.FOR, "", Reason.SILENT_HOLDER),
  BLOCKS_LOOP(Age.FOR, "", Reason.SILENT_HOLDER),
  SILENT_HOLDER(Age.FOR, "", Reason.SILENT_HOLDER),
  NO_TAKER(Age.FOR, "", Reason.NO_TAKER),
  ACTORS_WAIT(Age.FOR, "Actors", Reason.NO_TAKER),
  FULL(Age.FOR, "", Reason.FULL),
  MISSING_PARTY(Age.FOR, "", Reason.MISSING_PARTY),
  DROPPED(Age.AGO, "", Reason.DEAD_LETTERS),
  FAILED(Age.AGO, "", Reason.DEAD_LETTERS),
  WILL_DROP(Age.NONE, "", Reason.DEAD_LETTERS),
  NEARLY_FULL(Age.NONE, "", Reason.DEAD_LETTERS),
  DEAD_LETTERS(Age.AGO, "", Reason.DEAD_LETTERS),
  DISK(Age.NONE, "Host", Reason.DEAD_LETTERS, Reason.REFUSES_WRITES),
  BACKUP_LATE(Age.FOR, "Backup", Reason.DEAD_LETTERS),
  BACKUP_EXPIRY(Age.NONE, "Backup", Reason.DEAD_LETTERS),
  NO_USERS(Age.NONE, "Host", Reason.DEAD_LETTERS),
  OTHER_CLUSTER(Age.NONE, "Host", Reason.DEAD_LETTERS),
  NODE_LEFT(Age.AGO, "Cluster", Reason.DEAD_LETTERS),
  CERTIFICATE(Age.NONE, "Host", Reason.DEAD_LETTERS),
  OLD_EXCEPTION(Age.AGO, "Actors", Reason.DEAD_LETTERS),
  ACTORS_FAILED(Age.AGO, "Actors", Reason.DEAD_LETTERS),
  STOPPED(Age.FOR, "Partitions", Reason.REFUSES_WRITES),
  REFUSES_WRITES(Age.NONE, "Host", Reason.REFUSES_WRITES),
  NO_CLASS(Age.NONE, "Classes", Reason.REFUSES_WRITES);

  /** What {@link Stuck#sinceMs} means. */
  public enum Age {
    /** The condition has lasted for so long. */
    FOR,
    /** The latest event happened so long ago. */
    AGO,
    /** The host does not know when it began. */
    NONE
  }

  final Age age;
  final String subject;
  /** The usual one comes first. */
  public final List<Reason> reasons;

  /** @param subject what a finding without objects is about; empty for the kinds that name objects */
  Finding(Age age, String subject, Reason... reasons) {
    this.age = age;
    this.subject = subject;
    this.reasons = List.of(reasons);
  }

  /** A kind that this host does not know gives way to the one that is named after its reason. */
  public static Finding of(Stuck stuck) {
    return Arrays.stream(values()).filter(kind -> kind.key().equals(stuck.kind())).findFirst()
        .orElseGet(() -> valueOf(stuck.reason().name()));
  }

  /** Such as {@code no_taker}, as JSON and metrics have it. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A finding of this kind, with its usual reason. The parameters are those of {@link Stuck}. */
  public Stuck with(List<String> objects, List<String> clients, String text, long sinceMs, int waits) {
    return new Stuck(reasons.get(0), objects, clients, text, sinceMs, waits, key(), Optional.empty());
  }

  /** Such as {@code no taker}. A terminal shows it in capitals. */
  public String label() {
    return key().replace('_', ' ');
  }

  /** Such as {@code NO TAKER for 5 min}. */
  public String heading(long sinceMs) {
    return label().toUpperCase(Locale.ROOT) + switch (age) {
      case FOR -> " for " + Ages.text(sinceMs);
      case AGO -> " " + Ages.text(sinceMs) + " ago";
      case NONE -> "";
    };
  }
}
