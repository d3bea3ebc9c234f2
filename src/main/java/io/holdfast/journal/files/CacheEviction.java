package io.holdfast.journal.files;

import java.io.IOException;
import java.lang.reflect.Field;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Avoids a deadlock of Ratis 3.3. When Ratis closes a log, it holds the log's lock and waits for the thread that evicts
 * cached segments. That thread waits for the same lock if a segment has just ended, as one does with each term. So we
 * end the thread first. Ratis has no public way to do that.
 */
@ApiStatus.Internal
public final class CacheEviction {
  private static final Logger log = LoggerFactory.getLogger(CacheEviction.class);

  private CacheEviction() {
  }

  /** Call this before the server closes its logs, or one of them. Blocks for a moment. */
  public static void stop(RaftServer server) {
    try {
      for (RaftGroupId group : server.getGroupIds()) {
        of(server.getDivision(group).getRaftLog()).close();
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      log.debug("the log has not been opened, or this is another version of Ratis", e);
    }
  }

  public static AwaitToRun of(RaftLog entries) throws ReflectiveOperationException {
    Field eviction = entries.getClass().getDeclaredField("cacheEviction");
    eviction.setAccessible(true);
    return (AwaitToRun) eviction.get(entries);
  }
}
