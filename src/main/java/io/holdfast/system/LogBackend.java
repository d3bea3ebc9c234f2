package io.holdfast.system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.layout.TTLLLayout;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.FilterReply;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** What SLF4J has no method for. It has an effect only if the program logs with Logback, which may be missing. */
@ApiStatus.Internal
public final class LogBackend {
  private LogBackend() {
  }

  /**
   * Lets a library log only its errors, unless the program has chosen a level for it, or has asked for more than INFO.
   * A Logback without any configuration logs DEBUG, but nobody has asked for that.
   */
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
  static final class Logback extends TurboFilter {
    private final Runnable action;

    private Logback(Runnable action) {
      this.action = action;
    }

    static void quieten(String library) {
      quieten((LoggerContext) LoggerFactory.getILoggerFactory(), library);
    }

    static void quieten(LoggerContext logs, String library) {
      Logger logger = logs.getLogger(library);
      if (logger.getLevel() == null && logger.isWarnEnabled() && (!logger.isDebugEnabled() || isUnconfigured(logs))) {
        logger.setLevel(Level.ERROR);
      }
    }

    /** Only Logback's fallback lays lines out with this class. */
    private static boolean isUnconfigured(LoggerContext logs) {
      return logs.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("console") instanceof OutputStreamAppender<?> console
          && console.getEncoder() instanceof LayoutWrappingEncoder<?> encoder
          && encoder.getLayout() instanceof TTLLLayout;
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
