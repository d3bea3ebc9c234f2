package io.holdfast.journal;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.Skips.assumeMachine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.MemoryReplica.Diary;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.LogHeap;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.raft.HandOver;
import io.holdfast.journal.raft.RatisHeap;
import io.holdfast.journal.raft.SlowLink;
import io.holdfast.journal.raft.VoterServer;
import io.holdfast.journal.raft.VoterSettings;
import io.holdfast.journal.write.ReplicatedLog.Phase;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.kit.BitFlips;
import io.holdfast.kit.Filler;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.wire.ClusterIdentity;
import io.vertx.core.Future;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;
import org.slf4j.LoggerFactory;

/** Several voters in one JVM, without hosts around them. */
@StartsCluster
@Tag("lane:faults") @Tag("journal/raft")
class ClusterJournalTest {
  private static final long DEADLINE_S = 60;
  private static final int DISK_BYTES = 8 << 20;
  private static final int MANY = 400; // texts of 1,000 bytes: more than Ratis has room for in advance
  private static final String LARGE = "w".repeat(600_000); // several parts of a snapshot

  private final ClusterIdentity identity = new ClusterIdentity("a secret of some length".getBytes(
      StandardCharsets.UTF_8));
  private final ScheduledExecutorService watching = Executors.newSingleThreadScheduledExecutor();
  private final List<Voter> voters = new ArrayList<>();
  private final List<Path> disks = new ArrayList<>();
  private long said;
  private long snapshotBytes = 64 << 20;
  private long heapBytes = 1 << 30;

  @TempDir
  Path directory;

  private final class Voter {
    private final MemoryReplica replica = new MemoryReplica();
    private final LogHeap heap = new LogHeap(heapBytes);
    private final Path disk;
    private final ClusterJournal journal;
    private volatile long believedRoom = -1; // what it takes for the room on its disk; negative for the truth

    Voter(Path disk) {
      this(disk, 0);
    }

    Voter(Path disk, int port) {
      this.disk = disk;
      JournalOptions options = new JournalOptions(disk.resolve("journal")).setReserveBytes(1_000)
          .setSnapshotBytes(snapshotBytes);
      journal = new ClusterJournal(options, new DiskJournal.Surroundings(
          System::currentTimeMillis, () -> believedRoom < 0 ? disk.toFile().getUsableSpace() : believedRoom,
          Runnable::run, progress -> { }), "127.0.0.1", port, identity, JournalDirectory.open(options.getDirectory()),
          heap);
      voters.add(this);
      await(journal.start(replica), "a start");
    }

    boolean owns() {
      return replica.owned && journal.current() != journal;
    }

    boolean hasDiary() {
      synchronized (replica) {
        return owns() || replica.diaries.containsKey(1L);
      }
    }

    List<String> diary() {
      synchronized (replica) {
        Diary diary = replica.diaries.get(1L);
        return diary == null ? List.of() : List.copyOf(diary.said);
      }
    }
  }

  private void start(int count) throws IOException {
    while (voters.size() < count) {
      new Voter(Files.createDirectory(directory.resolve("disk-" + voters.size())));
    }
    List<String> ids = voters.stream().map(voter -> voter.journal.id()).toList();
    Future.all(voters.stream().map(voter -> voter.journal.begin("the cluster", ids)).toList());
    append(new Made("ann", 1, "diary", Records.made("ann", 1).options()));
    // Ratis takes an empty log for a lost one, and does not count its vote.
    until("an entry in each log", () -> voters.stream().allMatch(Voter::hasDiary));
  }

  /** A disk of its own, which a test can fill. */
  private Path smallDisk() throws Exception {
    Path disk = Files.createDirectory(directory.resolve("small-" + disks.size()));
    assumeMachine(run("mount", "-t", "tmpfs", "-o", "size=" + DISK_BYTES, "none", disk.toString()),
        "this test needs Linux and the right to mount a disk");
    disks.add(disk);
    return disk;
  }

  private static boolean run(String... command) throws Exception {
    return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start()
        .waitFor() == 0;
  }

  @AfterEach
  void stop() throws Exception {
    for (Voter voter : voters) {
      await(voter.journal.close(), "the end of a voter");
    }
    for (Path disk : disks) {
      run("umount", "-l", disk.toString());
    }
    watching.shutdownNow();
  }

  private Voter owner() {
    until("an owner", () -> voters.stream().anyMatch(Voter::owns));
    return voters.stream().filter(Voter::owns).findFirst().orElseThrow();
  }

  /** At whichever voter owns the log, again if that changes. */
  private void append(JournalRecord record) {
    append(() -> owner().journal.current(), record);
  }

  private void append(Supplier<Journal> leader, JournalRecord record) {
    CompletableFuture<Void> stored = new CompletableFuture<>();
    while (!stored.isDone()) {
      Future<Void> attempt = leader.get().append(record, Runnable::run);
      if (attempt.toCompletionStage().toCompletableFuture().handle((done, failure) -> failure == null)
          .orTimeout(DEADLINE_S, TimeUnit.SECONDS).join()) {
        stored.complete(null);
      }
    }
  }

  private void say(int many) {
    for (int i = 0; i < many; i++) {
      said++;
      append(Records.said("ann", 1, said, "w".repeat(1_000) + said));
    }
  }

  private void awaitCopy(Voter voter) {
    until("a complete copy", () -> !voter.owns() && voter.diary().size() == said);
    assertThat(voter.diary()).isEqualTo(IntStream.rangeClosed(1, (int) said).mapToObj(i -> "w".repeat(1_000) + i)
        .toList());
  }

  @Test
  @ReleaseTest
  void aVoterListensAtItsPortAgainThoughItsConnectionsLinger() throws Exception {
    start(3);
    Voter away = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    voters.remove(away);
    await(away.journal.close(), "the end of a voter");
    Voter back = new Voter(away.disk, away.journal.port());
    assertThat(back.journal.port()).isEqualTo(away.journal.port());
    say(1);
    awaitCopy(back);
  }

  @Test
  @ReleaseTest
  void aVoterIsCurrentWhenItHasReplayedWhatItMissedThoughWritesGoOn() throws Exception {
    start(3);
    Voter slow = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    synchronized (slow.replica) { // it stores entries, and replays none
      sayUntilCommittedAt(slow);
      assertThat(slow.journal.isCurrent()).isFalse();
    }
    say(1); // by its replay, Ratis has counted the entries before it
    awaitCopy(slow);
    synchronized (slow.replica) {
      sayUntilCommittedAt(slow);
      assertThat(slow.journal.isCurrent()).isTrue();
    }
  }

  @Test
  @ReleaseTest
  void aFormerLeaderThatLeavesWhileItReadsItsLogAgainFindsNothingWrongWithIt() throws Exception {
    start(3);
    Voter former = owner();
    Voter next = voters.stream().filter(voter -> voter != former).findFirst().orElseThrow();
    Future<Void> left;
    synchronized (former.replica) { // it cannot forget its objects yet, so its replay waits
      await(former.journal.handOver(next.journal.id()), "the hand-over");
      sayUntilCommittedAt(former);
      left = former.journal.leave();
      until("the closing of its log", () -> !former.journal.isVoter());
    }
    await(left, "the end of its vote");
    assertThat(former.journal.problem()).isEmpty();
    await(former.journal.begin("the cluster", List.of()), "its log, once more");
    say(1);
    awaitCopy(former);
  }

  @Test
  @StartsCluster(electionTimeoutMs = 1_500)
  void oneFollowerAtATimeWritesASnapshotAndTheLeaderSeesItLag() throws Exception {
    snapshotBytes = 100_000;
    start(3);
    List<Voter> followers = voters.stream().filter(voter -> !voter.owns()).toList();
    followers.forEach(voter -> voter.replica.stalls = true);
    say(100);
    until("a snapshot that does not end", () -> followers.stream().anyMatch(voter -> voter.replica.hasStalled));
    Voter writing = followers.get(followers.get(0).replica.hasStalled ? 0 : 1);
    Voter waiting = followers.get(1 - followers.indexOf(writing));
    say(10);
    sayUntilCommittedAt(writing);
    assertThat(waiting.replica.hasStalled).isFalse();
    until("the lag of only one", () -> lag(writing) >= 13 && lag(waiting) == 0);
    waiting.replica.stalls = false;
    writing.replica.stalled.fail("the test ends this snapshot");
    until("the other's snapshot, without a further entry", () -> hasSnapshot(waiting) && lag(writing) == 0);
  }

  private long lag(Voter follower) {
    Map<String, Long> indexes = new HashMap<>();
    owner().journal.voters().forEach(voter -> indexes.put(voter.id(), voter.index()));
    return Collections.max(indexes.values()) - indexes.get(follower.journal.id());
  }

  /** Each entry has one record, as in a calm service. No log alone exceeds the budget. */
  @Test
  @StartsCluster(electionTimeoutMs = 1_500)
  void allLogsOfAHostShareOneBudgetThoughAVoterAndABackupAreAway() throws Exception {
    heapBytes = 512 << 10;
    List<Voter> hosts = List.of(new Voter(Files.createDirectory(directory.resolve("a"))),
        new Voter(Files.createDirectory(directory.resolve("b"))));
    List<List<ClusterJournal>> partitions = IntStream.rangeClosed(1, 4).mapToObj(this::beginWithAbsentVoter).toList();
    long most = hosts.get(0).heap.mostEntries();
    for (List<ClusterJournal> copies : partitions) {
      for (int i = 0; i < most / 2; i++) {
        append(() -> leaderOf(copies), Records.said("nobody", 2, 1, "w".repeat(30_000)));
      }
    }
    for (Voter host : hosts) {
      until("short indexes, and few cached segments", () -> {
        long entries = 0;
        long segments = 0;
        for (List<ClusterJournal> copies : partitions) {
          entries += RatisHeap.indexedEntries(copies.get(hosts.indexOf(host)));
          segments += RatisHeap.cachedSegments(copies.get(hosts.indexOf(host)));
        }
        return entries <= most && segments <= 2L * partitions.size();
      });
    }
  }

  private static ClusterJournal leaderOf(List<ClusterJournal> copies) {
    return copies.stream().filter(copy -> copy.ownTerm().isPresent()).findAny().orElseGet(() -> {
      until("a leader", () -> copies.stream().anyMatch(copy -> copy.ownTerm().isPresent()));
      return leaderOf(copies);
    });
  }

  private List<ClusterJournal> beginWithAbsentVoter(int partition) {
    List<String> ids = Stream.concat(voters.stream().map(host -> host.journal.id()), Stream.of("absent"))
        .map(host -> VoterIds.ofFounder(host, partition)).toList();
    return voters.stream().map(host -> {
      ClusterJournal copy = (ClusterJournal) await(host.journal.openPartition(partition, "the cluster",
          ids.get(voters.indexOf(host))), "a partition");
      await(copy.start(new MemoryReplica()).compose(started -> copy.begin("the cluster", ids)), "its log");
      copy.retention().orElseThrow().keepFrom(0);
      return copy;
    }).toList();
  }

  @Test
  void theLongLogOfASingleHostIsShortenedBeforeRatisReadsIt() throws Exception {
    heapBytes = 64 << 10;
    for (int run = 0; run < 2; run++) { // the second closes the segment
      DiskJournal alone = DiskJournal.open(new JournalOptions(directory.resolve("journal")),
          DiskJournal.Surroundings.of(directory, Runnable::run, progress -> { }));
      await(alone.start(new MemoryReplica()), "a start");
      append(() -> alone, Records.made("ann", 1));
      while (said < 100) {
        append(() -> alone, Records.said("ann", 1, ++said, "hello"));
      }
      await(alone.close(), "the end");
    }
    Voter first = new Voter(directory);
    assertThat(RatisHeap.indexedEntries(first.journal)).isLessThan(10);
    assertThat(owner().diary()).hasSize(100);
  }

  @Test
  void aVoterStaysCurrentThoughABusyLeaderIsAhead() throws Exception {
    start(2);
    ClusterJournal far = new Voter(Files.createDirectory(directory.resolve("far"))).journal;
    try (SlowLink link = new SlowLink(new InetSocketAddress(far.host(), far.port()), 40_000)) {
      ClusterJournal.setAddress(far.id(), far.host(), link.address().getPort());
      await(far.begin("the cluster", List.of()), "its log");
      giveVotes();
      sayUntilCommittedAt(voters.get(2));
      until("the end of its catching up", far::isCurrent);
      long before = far.voters().get(0).index();
      append(Records.said("nobody", 2, 1, "w".repeat(3_000_000))); // takes over a minute to arrive
      until("a lag of which it knows", () -> far.voters().stream().anyMatch(voter -> voter.index() > before));
      assertThat(far.isCurrent()).as("else all partitions of a host would have to be idle at once").isTrue();
    }
  }

  @Test
  void aVoterThatHasLostItsLastEntryGetsItAgainThoughNothingIsWritten() throws Exception {
    start(3);
    Voter torn = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    sayUntilCommittedAt(torn);
    long last = torn.journal.voters().get(0).index();
    voters.remove(torn);
    await(torn.journal.close(), "the end of a voter");
    new LogFiles(torn.disk.resolve("journal")).cutAfter(last - 1);
    until("its last entry", new Voter(torn.disk).journal::isCurrent);
  }

  @Test
  void theLastVoterOfAClusterRefusesALogThatHasLostItsEnd() throws Exception {
    start(2);
    Voter last = owner();
    await(last.journal.setVoters(List.of(last.journal.id())), "the removal of the other voter");
    say(2);
    assertRefusedWithoutLastEntry(last, 0, "recover --to ");
  }

  @Test
  void soDoesTheOnlyVoterOfAPartition() throws Exception {
    start(1);
    Voter host = owner();
    ClusterJournal copy = (ClusterJournal) await(host.journal.openPartition(1, "the cluster",
        VoterIds.ofFounder(host.journal.id(), 1)), "the partition");
    await(copy.start(new MemoryReplica()), "its start");
    await(copy.begin("the cluster", List.of(copy.id())), "its log");
    until("its leader", () -> copy.current() != copy);
    append(copy::current, Records.made("bob", 2));
    assertRefusedWithoutLastEntry(host, 1, "recover --partition 1 --to ");
  }

  private void assertRefusedWithoutLastEntry(Voter host, int partition, String advice) throws IOException {
    await(host.journal.close(), "the end of the voter");
    LogFiles files = new LogFiles(PartitionFiles.of(host.disk.resolve("journal"), partition));
    List<Long> withRecords = new ArrayList<>();
    files.segments().get(files.segments().size() - 1).scan(entry -> {
      if (entry.records() != null) {
        withRecords.add(entry.index());
      }
    });
    long kept = Collections.max(withRecords) - 1;
    files.cutAfter(kept);
    assertThatThrownBy(() -> new Voter(host.disk)).hasStackTraceContaining("lost its end")
        .hasStackTraceContaining(advice + kept);
  }

  @Test
  void aLogAnswersAtEveryMomentOfItsOpening() throws Exception {
    for (int i = 0; i < 5; i++) {
      ClusterJournal journal = new Voter(Files.createDirectory(directory.resolve("alone-" + i))).journal;
      Future<Void> begun = journal.begin("the cluster", List.of(journal.id()));
      while (!begun.isComplete()) {
        journal.isCurrent();
        assertThat(journal.percentRead()).isBetween(0, 100);
      }
      until("its first entry", journal::isCurrent);
    }
  }

  private void sayUntilCommittedAt(Voter follower) {
    say(3);
    long last = owner().journal.voters().stream().mapToLong(voter -> voter.index()).max().orElseThrow();
    until("the commit", () -> follower.journal.voters().stream().allMatch(voter -> voter.index() >= last));
  }

  @Test
  @ReleaseTest
  void aVoterSaysThatItsPortIsTakenOrDoesNotExist() throws Exception {
    start(1);
    int taken = owner().journal.port();
    assertThatThrownBy(() -> new Voter(directory.resolve("second"), taken))
        .isInstanceOf(BadJournal.class).hasMessageContaining("127.0.0.1:" + taken)
        .hasMessageContaining("stop the program that uses the port");
    assertThatThrownBy(() -> ClusterJournal.open(new JournalOptions(directory.resolve("third")),
        DiskJournal.Surroundings.of(directory, Runnable::run, progress -> { }), "127.0.0.1", 65_536, identity))
        .hasMessageContaining("use 1 to 65535");
  }

  @Test
  @ReleaseTest
  void aVoterWhoseDiskWasFullCompletesItsCopyByItself() throws Exception {
    Voter small = new Voter(smallDisk());
    start(3);
    if (small.owns()) {
      Voter next = voters.get(1);
      await(small.journal.handOver(next.journal.id()), "a hand-over");
    }
    say(1);
    awaitCopy(small);
    Path filler = Filler.fill(small.disk);
    say(MANY);
    until("the problem", () -> small.journal.problem().filter(why -> why.contains("failed")).isPresent());
    assertThat(small.diary()).hasSizeLessThan((int) said);
    Files.delete(filler);
    until("the end of the problem", () -> small.journal.problem().isEmpty());
    awaitCopy(small);
    Voter other = voters.stream().filter(voter -> voter != small && !voter.owns()).findFirst().orElseThrow();
    voters.remove(other);
    await(other.journal.close(), "the end of the other copy");
    say(1); // which takes two voters
    awaitCopy(small);
  }

  @Test
  @StartsCluster(electionTimeoutMs = 1_500)
  void aFormerLeaderWhoseDiskIsFreedDoesNotDeposeItsSuccessor() throws Exception {
    Voter small = ownerWithSmallDisk();
    Path filler = Filler.fill(small.disk);
    Voter next = voters.get(1);
    long term = small.journal.endLease();
    voters.forEach(voter -> voter.journal.allow(next.journal.id(), term));
    await(small.journal.handOver(next.journal.id()), "a hand-over");
    say(MANY);
    until("the problem", () -> small.journal.problem().filter(why -> why.contains("failed")).isPresent());
    assertThat(besideTheLog(small, "raft-meta")).content().contains("term=" + term);
    long successors = owner().journal.term();

    Files.delete(filler);
    awaitCopy(small);
    assertThat(owner().journal.term()).isEqualTo(successors);
  }

  @Test
  void aVoterWhoseDiskHasMissedATermContinuesInTheTermOfItsLog() throws Exception {
    start(3);
    List<Voter> before = List.copyOf(voters);
    long term = owner().journal.term();
    say(1);
    Voter follower = before.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    awaitCopy(follower);
    for (Voter voter : before) {
      voters.remove(voter);
      await(voter.journal.close(), "the end of a voter");
    }
    Files.writeString(besideTheLog(follower, "raft-meta"), "term=" + (term - 1) + "\nvotedFor=\n");
    Voter back = new Voter(follower.disk);
    until("its log", () -> back.journal.voters().size() == 3);
    assertThat(back.journal.term()).isGreaterThanOrEqualTo(term);
  }

  @Test
  void anEmptiedFileOfVotersIsWrittenAgainBeforeASnapshotReplacesTheLog() throws Exception {
    snapshotBytes = 10_000;
    start(3);
    Voter follower = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    Path named = Files.write(besideTheLog(follower, "raft-meta.conf"), new byte[0]);
    say(20);
    until("a snapshot", () -> hasSnapshot(follower));
    assertThat(named).isNotEmptyFile();
    assertThat(new LogFiles(follower.disk.resolve("journal")).voters()).hasSize(3);
  }

  private static Path besideTheLog(Voter voter, String name) {
    return new LogFiles(voter.disk.resolve("journal")).directory().resolve("current").resolve(name);
  }

  @Test
  @ReleaseTest
  void aVoterThatCannotStartOnAFullDiskSaysWhatToDo() throws Exception {
    Voter small = new Voter(smallDisk());
    start(1);
    voters.remove(small);
    await(small.journal.close(), "the end of the voter");
    try (Stream<Path> files = Files.walk(small.disk)) { // Ratis deletes it when the process ends
      Files.delete(files.filter(file -> file.endsWith("in_use.lock")).findFirst().orElseThrow());
    }
    Filler.fill(small.disk);
    assertThatThrownBy(() -> new Voter(small.disk)).isInstanceOf(BadJournal.class)
        .hasMessageContaining("No space left").hasMessageContaining("start the host again");
  }

  /** A voter that catches up gets many entries in one request, and Ratis forgets those before the one that fails. */
  @Test
  @ReleaseTest
  void aVoterWhoseDiskFailsAmidARequestGetsEntriesAgain() throws Exception {
    Voter away = new Voter(smallDisk());
    start(3);
    voters.remove(away);
    await(away.journal.close(), "the end of a voter");
    say(MANY);
    Path some = Files.write(away.disk.resolve("some"), new byte[300_000]); // enough to start, but not to catch up
    Path filler = Filler.fill(away.disk);
    Files.delete(some);
    Voter back = new Voter(away.disk);
    until("the problem", () -> back.journal.problem().filter(why -> why.contains("failed")).isPresent());
    Files.delete(filler);
    awaitCopy(back);
  }

  @Test
  @ReleaseTest
  void aLogThatRatisHasClosedByItselfIsOpenedAgain() throws Exception {
    start(3);
    Voter closed = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    VoterServer server = (VoterServer) ReflectionSupport.tryToReadFieldValue(
        ClusterJournal.class.getDeclaredField("server"), closed.journal).get();
    ((RaftServer.Division) ((Optional<?>) ReflectionSupport.invokeMethod(server.transport().getClass()
        .getDeclaredMethod("division"), server.transport())).orElseThrow()).close();
    say(1);
    awaitCopy(closed);
  }

  @Test
  @ReleaseTest
  void aVoterThatCannotReadAnEntrySaysSoAndCanBeStopped() throws Exception {
    start(3);
    say(1);
    Voter owner = owner();
    List<Voter> earlier = voters.stream().filter(voter -> voter != owner).toList();
    owner.journal.raise(Protocol.OWN.latest() + 1);
    say(1);
    until("the problem", () -> earlier.stream().anyMatch(voter -> voter.journal.problem()
        .filter(why -> why.contains("Use the version that wrote it")).isPresent()));
    assertThat(earlier).noneMatch(Voter::owns);
  }

  private Voter ownerWithSmallDisk() throws Exception {
    Voter small = new Voter(smallDisk());
    start(3);
    if (!small.owns()) {
      await(owner().journal.handOver(small.journal.id()), "a hand-over");
      until("the next owner", small::owns);
    }
    say(1);
    return small;
  }

  @Test
  @ReleaseTest
  void anOwnerWhoseDiskIsFullAnswersReadsAndHandsOver() throws Exception {
    Voter small = ownerWithSmallDisk();
    Path filler = Filler.fill(small.disk);
    until("the problem", () -> small.journal.problem().equals(Optional.of("its disk is full")));
    Journal owner = small.journal.current();
    Future<Void> waiting = owner.append(Records.said("ann", 1, said + 1, "no room"), Runnable::run);
    long term = small.journal.endLease();
    await(owner.confirmRead(), "a read that overtakes");
    assertThat(waiting.isComplete()).isFalse();
    String next = voters.get(1).journal.id();
    voters.forEach(voter -> voter.journal.allow(next, term)); // the full disk cannot keep another vote
    await(small.journal.handOver(next), "a hand-over");
    assertThat(waiting.toCompletionStage().toCompletableFuture()).failsWithin(Duration.ofSeconds(DEADLINE_S))
        .withThrowableThat().withCauseInstanceOf(Unavailable.class);
    say(1);
    Files.delete(filler);
    awaitCopy(small);
  }

  @Test
  @ReleaseTest
  void anOwnerHandsOverThoughItsDiskFillsUpAtThatMoment() throws Exception {
    start(3);
    Voter owner = owner();
    Voter next = voters.get((voters.indexOf(owner) + 1) % 3);
    long term = owner.journal.endLease();
    voters.forEach(voter -> voter.journal.allow(next.journal.id(), term));
    Journal journal = owner.journal.current();
    for (int i = 1; i <= 10; i++) { // the owner has measured the room before these, and measures again amid them
      journal.append(Records.said("ann", 1, i, "w".repeat(2_000_000)), Runnable::run);
    }
    owner.believedRoom = 0;
    await(owner.journal.handOver(next.journal.id()), "a hand-over");
    until("the next owner", next::owns);
  }

  @Test
  @ReleaseTest
  void anOwnerWhoseDiskFailsIsReplaced() throws Exception {
    Voter small = ownerWithSmallDisk();
    small.believedRoom = Long.MAX_VALUE;
    Path filler = Filler.fill(small.disk);
    Future<Void> lost = small.journal.current().append(Records.said("ann", 1, said + 1, "w".repeat(500_000)),
        Runnable::run);
    until("another owner", () -> voters.stream().anyMatch(voter -> voter != small && voter.owns()));
    assertThat(lost.toCompletionStage().toCompletableFuture()).failsWithin(Duration.ofSeconds(DEADLINE_S))
        .withThrowableThat().withCauseInstanceOf(Unknown.class);
    Files.delete(filler);
    until("the end of the problem", () -> small.journal.problem().isEmpty());
  }

  @Test
  @ReleaseTest
  void fiveVotersHandTheLogOverToWhomTheOwnerChooses() throws Exception {
    start(5);
    for (int i = 0; i < 5; i++) {
      Voter owner = owner();
      say(1);
      Voter next = voters.get((voters.indexOf(owner) + 1) % 5);
      long term = owner.journal.endLease();
      voters.forEach(voter -> voter.journal.allow(next.journal.id(), term));
      await(owner.journal.handOver(next.journal.id()), "hand-over " + i);
      until("the next owner", next::owns);
    }
  }

  /** @return the facts in all snapshots of the follower that has written the most */
  private long capturedByAFollower() {
    until("the copies", () -> voters.stream().anyMatch(voter -> voter.diary().size() == said));
    return voters.stream().mapToLong(voter -> voter.replica.captured).max().orElseThrow();
  }

  @Test
  @ReleaseTest
  void whatAFollowerWritesForEachFactStaysLevelAtTenTimesTheSize() throws Exception {
    snapshotBytes = 10_000;
    start(3);
    say(60);
    assertThat(capturedByAFollower()).isBetween(1L, 3 * said);
    say(540);
    assertThat(capturedByAFollower()).isBetween(said / 2, 3 * said);
  }

  @Test
  @ReleaseTest
  void aFollowerWithAFullDiskDoesNotWaitUntilItsLogIsAsLargeAsItsSnapshot() throws Exception {
    snapshotBytes = 10_000;
    start(3);
    Voter follower = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    append(Records.said("ann", 1, ++said, "w".repeat(1_000_000)));
    until("a large snapshot", () -> hasSnapshot(follower));
    follower.believedRoom = 999;
    until("a full disk", () -> follower.journal.problem().isPresent());
    say(20);
    until("another attempt", () -> follower.replica.captured > 1);
  }

  @Test
  @StartsCluster(electionTimeoutMs = 1_500)
  void aSnapshotDoesNotHoldUpTheNextLeaderAndIsMadeLater() throws Exception {
    snapshotBytes = 10_000;
    start(3);
    Voter gone = owner();
    List<Voter> followers = voters.stream().filter(voter -> voter != gone).toList();
    followers.forEach(voter -> voter.replica.stalls = true);
    say(20);
    until("two snapshots that do not end", () -> followers.stream().allMatch(voter -> voter.replica.hasStalled));
    say(50);
    for (Voter follower : followers) {
      assertThat(RatisHeap.unappliedEntries(follower.journal)).as("entries that wait in the heap").isLessThan(20);
    }
    followers.forEach(voter -> voter.replica.stalls = false);
    voters.remove(gone);
    await(gone.journal.close(), "the end of the leader");
    assertThat(owner().diary()).hasSize(70);
    say(1);
    until("both snapshots", () -> followers.stream().allMatch(ClusterJournalTest::hasSnapshot));
  }

  @Test
  @StartsCluster(electionTimeoutMs = 1_500) // a new term would close a segment, and then Ratis evicts by itself
  void aRestartedFollowerDoesNotKeepItsLogInTheHeap() throws Exception {
    start(3);
    for (int i = 0; i < 36; i++) { // fills four segments
      append(Records.said("nobody", 2, 1, "w".repeat(1_000_000)));
    }
    say(1);
    Voter away = voters.stream().filter(voter -> !voter.owns()).findFirst().orElseThrow();
    awaitCopy(away);
    voters.remove(away);
    await(away.journal.close(), "the end of a voter");
    Voter back = new Voter(away.disk, away.journal.port());
    awaitCopy(back);
    until("at most two segments in the heap", () -> RatisHeap.cachedSegments(back.journal) <= 2);
  }

  @Test
  @StartsCluster(electionTimeoutMs = 1_500)
  @ReleaseTest
  void theNextLeaderNamesThePhasesAndHasWaitedForTheLease() throws Exception {
    start(3);
    say(1);
    Voter gone = owner();
    voters.remove(gone);
    await(gone.journal.close(), "the end of the leader");
    List<Phase> phases = owner().journal.ownTerm().orElseThrow().phases();
    assertThat(phases).extracting(Phase::name).containsExactly("silence", "election", "catching up");
    assertThat(phases.get(0).ms() + phases.get(1).ms()).isGreaterThanOrEqualTo(1_500);
  }

  private static boolean hasSnapshot(Voter voter) {
    try {
      return new LogFiles(voter.disk.resolve("journal")).snapshot() != null;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** The owner is alone, and the beginning of its log is gone. @return a voter that waits for its vote */
  private Voter newcomer() throws Exception {
    snapshotBytes = 20_000;
    start(1);
    LogFiles files = new LogFiles(owner().disk.resolve("journal"));
    while (files.segments().get(0).first() == 0) {
      say(30);
      append(Records.said("nobody", 2, 1, "w".repeat(3_000_000))); // only segments that are full are deleted
    }
    Voter newcomer = new Voter(Files.createDirectory(directory.resolve("new")));
    await(newcomer.journal.begin("the cluster", List.of()), "an empty log");
    return newcomer;
  }

  private void giveVotes() {
    await(owner().journal.setVoters(voters.stream().map(voter -> voter.journal.id()).toList()), "the first attempt");
  }

  @Test
  @ReleaseTest
  void aHostThatNeverGotItsVoteLeavesAfterARestartAndCanGetOneLater() throws Exception {
    start(1);
    Voter stray = new Voter(Files.createDirectory(directory.resolve("new")));
    await(stray.journal.begin("the cluster", List.of()), "an empty log");
    voters.remove(stray);
    await(stray.journal.close(), "its end");

    Voter again = new Voter(stray.disk);
    assertThat(again.journal.isVoter()).isTrue();
    assertThat(again.journal.hasVoted()).isFalse();
    await(again.journal.leave(), "its dismissal");
    assertThat(again.journal.isVoter()).isFalse();

    await(again.journal.begin("the cluster", List.of()), "its log");
    giveVotes();
    until("its copy", again::hasDiary);
  }

  /** Ratis hears nothing of a voter while its snapshot is on the way. */
  @Test
  @ReleaseTest
  void aNewVoterGetsItsVoteThoughItIsSilentForLongerThanThreeElections() throws Exception {
    ClusterJournal newcomer = newcomer().journal;
    try (Socket deaf = new Socket()) {
      deaf.bind(new InetSocketAddress(newcomer.host(), 0));
      ClusterJournal.setAddress(newcomer.id(), newcomer.host(), deaf.getLocalPort());
      watching.schedule(() -> ClusterJournal.setAddress(newcomer.id(), newcomer.host(), newcomer.port()),
          5L * VoterSettings.MOST_ELECTION_MS, TimeUnit.MILLISECONDS);
      giveVotes();
    }
    assertThat(owner().journal.voters()).hasSize(2);
  }

  /** Three voters, and a fourth that waits for its vote and needs a snapshot. */
  private Voter fourth() throws Exception {
    snapshotBytes = 100_000;
    start(3);
    Diary large = new Diary(Records.made("ann", 1)); // an owner replays nothing, so it is given its state
    large.said.add(LARGE);
    owner().replica.diaries.put(1L, large);
    sayUntilShortened();
    Voter fourth = new Voter(Files.createDirectory(directory.resolve("new")));
    await(fourth.journal.begin("the cluster", List.of()), "an empty log");
    return fourth;
  }

  private void sayUntilShortened() throws IOException {
    LogFiles files = new LogFiles(owner().disk.resolve("journal"));
    long last = owner().journal.voters().stream().mapToLong(voter -> voter.index()).max().orElseThrow();
    while (files.segments().get(0).first() <= last + 1) {
      append(Records.said("nobody", 2, 1, "w".repeat(3_000_000)));
    }
  }

  private static List<Path> transfers(Voter voter) {
    File[] all = new LogFiles(voter.disk.resolve("journal")).directory().resolve("tmp").toFile().listFiles();
    return all == null ? List.of() : Stream.of(all).map(File::toPath).toList();
  }

  @Test
  void aDamagedSnapshotIsNotTakenAndTheLeaderReplacesIt() throws Exception {
    Voter fourth = fourth();
    LogFiles ofLeader = new LogFiles(owner().disk.resolve("journal"));
    until("no snapshot under way", () -> ofLeader.directory().resolve("sm").toFile().list().length == 1);
    BitFlips.flip(ofLeader.snapshot(), 300_000, 1);
    owner().journal.setVoters(voters.stream().map(voter -> voter.journal.id()).toList());
    until("its copy", () -> fourth.diary().equals(List.of(LARGE)) && fourth.journal.problem().isEmpty());
    assertThat(owner().journal.health().damageFound()).isOne();
  }

  @Test
  @ReleaseTest
  void aSnapshotWithoutRoomIsNotTakenAndTheVoterSaysSo() throws Exception {
    Voter small = fourth();
    Files.createDirectories(new LogFiles(small.disk.resolve("journal")).directory().resolve("tmp/snapshot-broken-off"));
    small.believedRoom = 50_000;
    owner().journal.setVoters(voters.stream().map(voter -> voter.journal.id()).toList());
    until("the problem", () -> small.journal.problem().orElse("").contains("no room for a snapshot"));
    assertThat(transfers(small)).isEmpty();
    small.believedRoom = -1;
    until("its copy", () -> small.diary().equals(List.of(LARGE)) && small.journal.problem().isEmpty());
  }

  @Test
  @ReleaseTest
  void aSnapshotIsNotTakenWhileTheOneBeforeIsReplayed() throws Exception {
    Voter slow = fourth();
    ClusterJournal journal = slow.journal;
    CompletableFuture<String> failure = new CompletableFuture<>();
    AppenderBase<ILoggingEvent> ofLeader = new AppenderBase<>() {
      @Override
      protected void append(ILoggingEvent line) {
        if (line.getMessage().contains("installSnapshot") && line.getThrowableProxy() != null
            && !line.getThrowableProxy().getMessage().contains("does not answer")) {
          failure.complete(line.getThrowableProxy().getMessage());
        }
      }
    };
    ofLeader.start();
    Logger ratis = (Logger) LoggerFactory.getLogger(LogAppender.class);
    ratis.setLevel(Level.WARN); // the journal lets only its errors through
    ratis.addAppender(ofLeader);
    synchronized (slow.replica) { // it stores the first snapshot, and does not replay it
      try (SlowLink link = new SlowLink(new InetSocketAddress(journal.host(), journal.port()), Long.MAX_VALUE)) {
        ClusterJournal.setAddress(journal.id(), journal.host(), link.address().getPort());
        giveVotes();
        until("its vote", () -> journal.voters().size() == 4);
      }
      sayUntilShortened();
      ClusterJournal.setAddress(journal.id(), journal.host(), journal.port());
      until("the answer to the next", failure::isDone);
      ratis.detachAppender(ofLeader);
      ratis.setLevel(null);
      assertThat(failure.get()).contains("still replays the one before");
      assertThat(transfers(slow)).isEmpty();
      assertThat(journal.percentRead()).isLessThan(100);
    }
    until("its copy", () -> journal.isCurrent() && journal.percentRead() == 100);
    assertThat(slow.diary()).containsExactly(LARGE);
  }

  @Test
  void aSnapshotThatHasArrivedIsForcedToTheDiskBeforeItReplacesAnything() throws Exception {
    Voter newcomer = newcomer();
    Path recorded = directory.resolve("forces.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
      recording.start();
      giveVotes();
      recording.dump(recorded);
    }
    String log = new LogFiles(newcomer.disk.resolve("journal")).directory() + "/";
    assertThat(RecordingFile.readAllEvents(recorded).stream().sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(force -> String.valueOf(force.getString("path"))).filter(path -> path.startsWith(log))
        .map(path -> path.substring(log.length()).replaceAll("tmp/.*snapshot\\.\\d+_\\d+", "the arrived file")))
        .containsSubsequence("the arrived file", "sm");
  }

  @Test
  @ReleaseTest
  void anEntryThatIsRefusedAmidAHandOverBeginsNoOtherTerm() throws Exception {
    start(3);
    try (LogLines logged = new LogLines(HandOver.class)) {
      handOverAmidReads();
      assertThat(logged.messages()).noneMatch(line -> line.contains("LeaderSteppingDown"));
    }
  }

  private void handOverAmidReads() {
    for (int i = 0; i < 5; i++) {
      Voter owner = owner();
      Journal journal = owner.journal.current();
      Voter next = voters.get((voters.indexOf(owner) + 1) % 3);
      long term = owner.journal.endLease();
      voters.forEach(voter -> voter.journal.allow(next.journal.id(), term));
      readAgainAndAgain(journal);
      await(owner.journal.handOver(next.journal.id()), "hand-over " + i);
      until("the next owner", next::owns);
    }
  }

  /** Without a lease, each read takes an entry. */
  private void readAgainAndAgain(Journal journal) {
    journal.confirmRead().onSuccess(confirmed -> watching.execute(() -> readAgainAndAgain(journal)));
  }
}
