package io.holdfast.system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** What SLF4J has no method for. It has an effect only if the program logs with Logback, which may be missing. */
@ApiStatus.Internal
public final class LogBackend {
  private LogBackend() {
  }

  /** Lets a library log only its errors, unless the program has chosen a level for it, or logs more than INFO. */
  public static void quieten(String library) {
    if (isLogback()) {
      Logback.quieten(library);
    }
  }

  /**
   * Has the action run on the thread that logs, before each line is made. It must be cheap, and must not log.
   *
   * @return installs that, and again after the logging was configured anew. It is cheap. Null if that is not possible
   */
  public static Runnable beforeEachLine(Runnable action) {
    return isLogback() ? Logback.beforeEachLine(action) : null;
  }

  private static boolean isLogback() {
    return LoggerFactory.getILoggerFactory().getClass().getName().equals("ch.qos.logback.classic.LoggerContext");
  }

  /** A class of its own, so that it is not loaded without Logback. */
  private static final class Logback extends TurboFilter {
    private final Runnable action;

    private Logback(Runnable action) {
      this.action = action;
    }

    static void quieten(String library) {
      Logger logger = ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger(library);
      if (logger.getLevel() == null && logger.isWarnEnabled() && !logger.isDebugEnabled()) {
        logger.setLevel(Level.ERROR);
      }
    }

    static Runnable beforeEachLine(Runnable action) {
      LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
      Logback filter = new Logback(action);
      return () -> {
        if (logs.getTurboFilterList().addIfAbsent(filter)) {
          filter.start();
        }
      };
    }

    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] arguments,
        Throwable thrown) {
      if (level.isGreaterOrEqual(logger.getEffectiveLevel())) {
        action.run();
      }
      return FilterReply.NEUTRAL;
    }
  }
}
