package io.holdfast.journal.files;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of Ratis. The log of a host that is alone is only read by Ratis, which then writes one entry to it. The
 * log of a cluster belongs to Ratis.
 */
@ApiStatus.Internal
public final class RatisSettings {
  private static final SizeInBytes ENTRY = SizeInBytes.valueOf(SegmentFile.MOST_ENTRY_BYTES);
  /** A member must neither close its log nor step down only because its process was paused. */
  private static final TimeDuration NEVER = TimeDuration.valueOf(10_000, TimeUnit.DAYS);

  /** Enough for the one entry. */
  private static final SizeInBytes PREALLOCATED = SizeInBytes.valueOf("4KB");

  private RatisSettings() {
  }

  /** For a member that is alone. */
  public static RaftProperties alone(Path directory, Class<? extends RpcType> transport) {
    RaftProperties settings = common(directory);
    settings.set(RaftConfigKeys.Rpc.TYPE_KEY, transport.getName());
    RaftServerConfigKeys.setSleepDeviationThreshold(settings, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(settings, TimeDuration.valueOf(10, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(settings, TimeDuration.valueOf(20, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Log.setPreallocatedSize(settings, PREALLOCATED);
    return settings;
  }

  public static RaftProperties common(Path directory) {
    RaftProperties settings = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(settings, List.of(directory.toFile()));
    RaftServerConfigKeys.setCloseThreshold(settings, NEVER);
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(settings, NEVER);
    RaftServerConfigKeys.RetryCache.setExpiryTime(settings, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(settings, ENTRY);
    RaftServerConfigKeys.Log.setWriteBufferSize(settings, SizeInBytes.valueOf(ENTRY.getSize() + 64));
    RaftServerConfigKeys.Log.setSegmentSizeMax(settings, SizeInBytes.valueOf(SegmentWriter.MOST_BYTES));
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(settings, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(settings, 2);
    RaftServerConfigKeys.Log.setLogMetadataEnabled(settings, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(settings, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(settings, false);
    return settings;
  }
}
