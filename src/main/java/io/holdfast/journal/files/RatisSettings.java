package io.holdfast.journal.files;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jetbrains.annotations.ApiStatus;

/** The settings of Ratis that concern the files of a log, and its place in the heap. */
@ApiStatus.Internal
public final class RatisSettings {
  private static final SizeInBytes ENTRY = SizeInBytes.valueOf(SegmentFile.MOST_ENTRY_BYTES);
  /** A member must neither close its log nor step down only because its process was paused. */
  private static final TimeDuration NEVER = TimeDuration.valueOf(10_000, TimeUnit.DAYS);

  private RatisSettings() {
  }

  public static RaftProperties of(Path directory, long segmentBytes) {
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
    return settings;
  }
}
