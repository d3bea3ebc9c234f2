package io.holdfast.server.settings;

import io.vertx.core.VertxOptions;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/** The event loop of a command. */
@ApiStatus.Internal
public final class CommandLoop {
  private CommandLoop() {
  }

  /**
   * It serves nobody else, so Vert.x need not warn when it stands still: on a busy machine, after Ctrl-Z, or while a
   * pager takes no output.
   */
  public static VertxOptions options() {
    return new VertxOptions().setEventLoopPoolSize(1).setBlockedThreadCheckInterval(Integer.MAX_VALUE)
        .setBlockedThreadCheckIntervalUnit(TimeUnit.SECONDS);
  }
}
