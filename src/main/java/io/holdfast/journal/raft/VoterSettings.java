package io.holdfast.journal.raft;

import io.holdfast.journal.files.SegmentFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jetbrains.annotations.ApiStatus;

/** The settings of Ratis for a voter of a cluster. */
@ApiStatus.Internal
public final class VoterSettings {
  /**
   * A voter asks for votes when it has not heard from an owner for {@value} to {@value #MOST_ELECTION_MS} ms. With 1 to
   * 1.5 s, the time until another host serves was 2.5 s instead of 1.3 s. Shorter ones depose owners on busy machines.
   */
  static final int LEAST_ELECTION_MS = 500;
  public static final int MOST_ELECTION_MS = 700;

  /** A system property, and no setting: the lease of a leader is only safe if all voters have the same timeout. */
  private static final String ELECTION_OF_TESTS = "holdfast.test.electionTimeoutMs";
  /** With a longer timeout, voters would report during an election that they are cut off. */
  private static final int MOST_ELECTION_OF_TESTS_MS = 3_000;

  /** How long the snapshot for a new voter may take to arrive. Ratis itself would allow three election timeouts. */
  private static final TimeDuration LONGEST_ARRIVAL = TimeDuration.valueOf(60, TimeUnit.SECONDS);
  /** Both sides have several copies of a part in the heap, and Ratis would send 16 MiB at once. */
  private static final SizeInBytes PART_OF_SNAPSHOT = SizeInBytes.valueOf("256KB");
  private static final SizeInBytes ENTRY = SizeInBytes.valueOf(SegmentFile.MOST_ENTRY_BYTES);
  /** A voter must neither close its log nor step down only because its process was paused. */
  private static final TimeDuration NEVER = TimeDuration.valueOf(10_000, TimeUnit.DAYS);

  private VoterSettings() {
  }

  /** The shortest election timeout: {@link #LEAST_ELECTION_MS}, unless a test has set a longer one. */
  static int leastElectionMs() {
    int ms = Integer.getInteger(ELECTION_OF_TESTS, LEAST_ELECTION_MS);
    if (ms < LEAST_ELECTION_MS || ms > MOST_ELECTION_OF_TESTS_MS) {
      throw new IllegalArgumentException(ELECTION_OF_TESTS + " is " + ms + "; use " + LEAST_ELECTION_MS + " to "
          + MOST_ELECTION_OF_TESTS_MS);
    }
    return ms;
  }

  /**
   * Makes the server of a voter, and does not start it.
   *
   * <p>Ratis has one setting for two times. The server reads it once, as the pause of the JVM after which an owner
   * steps down. That is never needed: the others depose an owner that is away, and its lease ends by the clock. Each
   * log reads it again, as the time for which a former owner asks for no votes. That must be short.
   */
  static RaftServer voter(String id, Path directory, long segmentBytes, VoterTransport transport,
      StateMachine.Registry logs) throws IOException {
    RaftProperties settings = voter(directory, segmentBytes);
    return RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(id)).setProperties(settings)
        .setParameters(transport.parameters()).setStateMachineRegistry(group -> {
          RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(settings,
              RaftServerConfigKeys.Rpc.timeoutMin(settings));
          return logs.apply(group);
        }).build();
  }

  static RaftProperties voter(Path directory, long segmentBytes) {
    RaftProperties settings = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(settings, List.of(directory.toFile()));
    RaftServerConfigKeys.setCloseThreshold(settings, NEVER);
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(settings, NEVER);
    RaftServerConfigKeys.RetryCache.setExpiryTime(settings, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(settings, ENTRY);
    RaftServerConfigKeys.Log.setWriteBufferSize(settings, SizeInBytes.valueOf(ENTRY.getSize() + 64));
    RaftServerConfigKeys.Log.setSegmentSizeMax(settings, SizeInBytes.valueOf(segmentBytes));
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(settings, SizeInBytes.valueOf(segmentBytes));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(settings, 2);
    RaftServerConfigKeys.Log.setLogMetadataEnabled(settings, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(settings, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(settings, false);
    settings.set(RaftConfigKeys.Rpc.TYPE_KEY, VoterTransport.OfVoters.class.getName());
    int leastMs = leastElectionMs();
    int mostMs = leastMs * MOST_ELECTION_MS / LEAST_ELECTION_MS;
    RaftServerConfigKeys.Rpc.setTimeoutMin(settings, TimeDuration.valueOf(leastMs, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(settings, TimeDuration.valueOf(mostMs, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.setStagingTimeout(settings, LONGEST_ARRIVAL);
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(settings, false); // else each entry takes a thread more
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(settings, TimeDuration.ZERO);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(settings, PART_OF_SNAPSHOT);
    RaftServerConfigKeys.Log.setPreallocatedSize(settings, SizeInBytes.valueOf("256KB"));
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(settings, true);
    RaftServerConfigKeys.Log.setPurgeGap(settings, 1);
    RaftServerConfigKeys.Snapshot.setCreationGap(settings, 1);
    return settings;
  }
}
