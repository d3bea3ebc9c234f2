package io.holdfast.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * The real thread of one run. It is a new one each time, because what Vert.x and Holdfast keep for a thread would
 * carry over from run to run. What hosts log on it goes to the run alone.
 */
public final class SimulationThread extends FastThreadLocalThread {
  private static final TurboFilter TO_THE_RUN = new TurboFilter() {
    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] parts, Throwable e) {
      if (!(currentThread() instanceof SimulationThread own)) {
        return FilterReply.NEUTRAL;
      } else if (format != null && level.isGreaterOrEqual(Level.INFO)) {
        String line = MessageFormatter.basicArrayFormat(format, parts) + (e == null ? "" : " " + e);
        own.log.accept(line, level == Level.ERROR);
      }
      return FilterReply.DENY;
    }
  };

  private final BiConsumer<String, Boolean> log;

  private SimulationThread(BiConsumer<String, Boolean> log, Runnable task) {
    super(task, "simulation");
    this.log = log;
    // For each run, because another test may have reset the log, which removes its filters.
    ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList().addIfAbsent(TO_THE_RUN);
  }

  /** @param log gets each line, and whether it is an error */
  public static void run(BiConsumer<String, Boolean> log, Runnable task) {
    try {
      CompletableFuture.runAsync(task, run -> new SimulationThread(log, run).start()).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof AssertionError finding ? finding : new AssertionError(e.getCause());
    }
  }
}
