package io.holdfast.server;

import io.holdfast.host.HostOptions;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.ClusterJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.ReplayProgress;
import io.holdfast.object.ObjectLimits;
import io.holdfast.object.loop.HandoffBatch;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.LogLevels;
import io.holdfast.server.settings.OtherKeys;
import io.holdfast.server.settings.PrivateFiles;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.holdfast.server.settings.UsageException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What a host takes from its machine before it starts: its files, keys and locked journal. */
@ApiStatus.Internal
public final class HostSetup {
  /** A start that takes longer prints its progress. */
  static final long TELL_AFTER_MS = 2_000;

  final Settings settings;
  final ServeInput input;
  final Path data;
  final AuthKey key;
  final OtherKeys otherKeys;
  private final HostProgram program;
  private final Optional<ClusterSettings> cluster;
  private final Journal journal;
  private long bytesTold; // belongs to the thread that tells the progress of a host that is alone

  /**
   * Checks as much as possible, and opens the journal last. Blocks.
   *
   * @throws UsageException if a setting cannot be used; nothing is open then
   */
  public HostSetup(Settings settings, HostProgram program) {
    this.settings = settings;
    this.program = program;
    Terminal terminal = program.terminal();
    input = ServeInput.read(settings, terminal);
    settings.warnings().forEach(terminal::say);
    program.apply(settings);
    cluster = input.cluster();
    input.watchSpelling(line -> LogLevels.logger("Server").warn("{}", line));
    data = PrivateFiles.directory(terminal.resolve(settings.text(Setting.DATA)), settings.source(Setting.DATA));
    key = AuthKey.ofHost(terminal, settings.text(Setting.AUTHKEY_FILE), settings.source(Setting.AUTHKEY_FILE), data,
        () -> cluster.map(ClusterSettings::newKey).orElseGet(AuthKey::random));
    otherKeys = OtherKeys.of(settings, terminal);
    cluster.ifPresent(joined -> joined.check(otherKeys.with(key)));
    cluster.ifPresent(joined -> Stream.of(Setting.BRIDGE, Setting.PYTHON, Setting.HTTP)
        .map(settings::listening).flatMap(Optional::stream)
        .forEach(entrance -> joined.options().addReservedPort(entrance.port())));
    journal = settings.flag(Setting.IN_MEMORY) || cluster.filter(ClusterSettings::hasNoJournal).isPresent()
        ? new MemoryJournal() : openJournal();
  }

  /** Empty for a host that runs alone. */
  public Optional<ClusterSettings> cluster() {
    return cluster;
  }

  public Journal journal() {
    return journal;
  }

  private Journal openJournal() {
    Path directory = data.resolve("journal");
    JournalOptions options = new JournalOptions(directory)
        .setSnapshotBytes(settings.whole(Setting.JOURNAL_SNAPSHOT_BYTES))
        .setSpillBytes(settings.whole(Setting.JOURNAL_SPILL_BYTES));
    try {
      DiskJournal.Surroundings surroundings = DiskJournal.Surroundings.of(directory, HostSetup::inOneBurst,
          this::tell);
      return cluster.isEmpty() ? DiskJournal.open(options, surroundings) : ClusterJournal.open(options, surroundings,
          cluster.get().options().getHost(), cluster.get().logPort(), cluster.get().options().getIdentity());
    } catch (BadJournal bad) {
      throw problem(settings, bad);
    }
  }

  static UsageException problem(Settings settings, BadJournal bad) {
    return new UsageException(settings.source(Setting.DATA) + ": " + bad.getMessage()).mayPassIf(!bad.isOfSettings());
  }

  private static void inOneBurst(Runnable answers) {
    boolean outer = HandoffBatch.begin();
    try {
      answers.run();
    } finally {
      HandoffBatch.end(outer);
    }
  }

  private void tell(ReplayProgress progress) {
    if (progress.elapsedMs() >= TELL_AFTER_MS && progress.objects() > 0) {
      String line = "reading the journal: " + progress.objects() + " objects, " + progress.facts() + " facts"
          + Terminal.timeLeft(progress.secondsLeft());
      program.terminal().say(line);
      if (progress.bytesRead() > bytesTold) {
        bytesTold = progress.bytesRead();
        program.progressed(line);
      }
    }
  }

  /** The options of the host, with the limits of these settings. */
  HostOptions hostOptions(Settings now) {
    ObjectLimits limits = new ObjectLimits()
        .setParkedCalls(now.count(Setting.PARKED_CALLS)).setQueuedCalls(now.count(Setting.QUEUED_CALLS))
        .setIdempotencyMs(now.whole(Setting.IDEMPOTENCY)).setDurableBytes(now.count(Setting.DURABLE_BYTES));
    HostOptions options = new HostOptions();
    if (journal.durable() || now.flag(Setting.IN_MEMORY)) { // else nobody has asked for memory, so actors are refused
      options.setJournal(journal);
    }
    if (now.listening(Setting.BRIDGE).or(() -> now.listening(Setting.HTTP)).isPresent()) {
      options.setChecksUsers(input.users().isPresent());
    }
    return options.setTypes(input.types()).setLimits(limits).setQuotas(now.quotas())
        .setMaxObjects(now.count(Setting.OBJECTS)).setMaxSessions(now.count(Setting.SESSIONS))
        .setLongestLeaseMs(now.whole(Setting.LONGEST_LEASE))
        .setAnonymousIdleMs(now.whole(Setting.ANONYMOUS_IDLE))
        .setStuck(new Thresholds(now.whole(Setting.STUCK_DEADLOCK), now.whole(Setting.STUCK_SILENT)))
        .setPartitions(now.count(Setting.CLUSTER_PARTITIONS))
        .setReplaceAfterMs(now.whole(Setting.CLUSTER_REPLACE_AFTER))
        .setExpectedVoters(cluster.map(ClusterSettings::expected).orElse(0));
  }
}
