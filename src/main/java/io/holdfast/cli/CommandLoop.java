package io.holdfast.cli;

import io.vertx.core.VertxOptions;
import java.util.concurrent.TimeUnit;

/** The event loop of a command. */
final class CommandLoop {
  private CommandLoop() {
  }

  /**
   * It serves nobody else, so Vert.x need not warn when it stands still: on a busy machine, after Ctrl-Z, or while a
   * pager takes no output.
   */
  static VertxOptions options() {
    return new VertxOptions().setEventLoopPoolSize(1).setBlockedThreadCheckInterval(Integer.MAX_VALUE)
        .setBlockedThreadCheckIntervalUnit(TimeUnit.SECONDS);
  }
}
