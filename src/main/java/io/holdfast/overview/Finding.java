package io.holdfast.overview;

import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The kinds of {@link Stuck} that people see, with their labels. {@code holdfast top} reads this table, and the
 * dashboard reads {@code labels.js}, which {@code FindingTest} generates from it.
 *
 * <p>Released clients refuse a {@link Reason} that they do not know, so several kinds share one. The beginning of the
 * text tells them apart, which also works with hosts of earlier releases. The first kind that matches counts.
 */
@ApiStatus.Internal
public enum Finding {
  DEADLOCK(Age.FOR, "", "", Reason.DEADLOCK),
  PERHAPS_DEADLOCK(Age.FOR, "", "", Reason.PERHAPS_DEADLOCK),
  ACTOR_HANGS(Age.FOR, "", "Its operation ", Reason.SILENT_HOLDER),
  METHOD_WAITS(Age.FOR, "", "Its method ", Reason.SILENT_HOLDER),
  METHOD_HANGS(Age.FOR, "", "Its call of ", Reason.SILENT_HOLDER),
  BLOCKS_LOOP(Age.FOR, "", "Its class blocks ", Reason.SILENT_HOLDER),
  SILENT_HOLDER(Age.FOR, "", "", Reason.SILENT_HOLDER),
  NO_TAKER(Age.FOR, "", "", Reason.NO_TAKER),
  ACTORS_WAIT(Age.FOR, "Actors", "", Reason.NO_TAKER),
  FULL(Age.FOR, "", "", Reason.FULL),
  MISSING_PARTY(Age.FOR, "", "", Reason.MISSING_PARTY),
  DROPPED(Age.AGO, "", "Dropped ", Reason.DEAD_LETTERS),
  FAILED(Age.AGO, "", "Failed ", Reason.DEAD_LETTERS),
  WILL_DROP(Age.NONE, "", "Its dead letters are near ", Reason.DEAD_LETTERS),
  NEARLY_FULL(Age.NONE, "", "Its state has ", Reason.DEAD_LETTERS),
  DEAD_LETTERS(Age.AGO, "", "", Reason.DEAD_LETTERS),
  DISK(Age.NONE, "Host", "Disk of host |[Ii]dle actors and entries cannot ", Reason.DEAD_LETTERS,
      Reason.REFUSES_WRITES),
  BACKUP_LATE(Age.FOR, "Backup", BackupStatus.BEGINNING, Reason.DEAD_LETTERS),
  BACKUP_EXPIRY(Age.NONE, "Backup", BackupStatus.OF_EXPIRY, Reason.DEAD_LETTERS),
  NO_USERS(Age.NONE, "Host", "Host [^ ]* does not check users", Reason.DEAD_LETTERS),
  OTHER_CLUSTER(Age.NONE, "Host", "Host [^ ]* has met another cluster", Reason.DEAD_LETTERS),
  NODE_LEFT(Age.AGO, "Cluster", "Node [^ ]* has left the cluster", Reason.DEAD_LETTERS),
  CERTIFICATE(Age.NONE, "Host", "Certificate of ", Reason.DEAD_LETTERS),
  OLD_EXCEPTION(Age.AGO, "Actors", "Repeats of ", Reason.DEAD_LETTERS),
  ACTORS_FAILED(Age.AGO, "Actors", "", Reason.DEAD_LETTERS),
  STOPPED(Age.FOR, "Partitions", "Partitions? [0-9]", Reason.REFUSES_WRITES),
  REFUSES_WRITES(Age.NONE, "Host", "Host ", Reason.REFUSES_WRITES),
  NO_CLASS(Age.NONE, "Classes", "", Reason.REFUSES_WRITES);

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
  final Pattern beginning;
  final List<Reason> reasons;

  /**
   * @param subject what a finding without objects is about; empty for the kinds that name objects
   * @param beginning a regular expression that Java and JavaScript read alike
   */
  Finding(Age age, String subject, String beginning, Reason... reasons) {
    this.age = age;
    this.subject = subject;
    this.beginning = Pattern.compile(beginning);
    this.reasons = List.of(reasons);
  }

  /** A finding that no kind matches, as a later host might send, gets the kind that is named after its reason. */
  public static Finding of(Stuck stuck) {
    return Arrays.stream(values()).filter(kind -> kind.matches(stuck)).findFirst()
        .orElseGet(() -> valueOf(stuck.reason().name()));
  }

  private boolean matches(Stuck stuck) {
    return reasons.contains(stuck.reason()) && subject.isEmpty() != stuck.objects().isEmpty()
        && beginning.matcher(stuck.text()).lookingAt();
  }

  /** Such as {@code no taker}. A terminal shows it in capitals. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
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
