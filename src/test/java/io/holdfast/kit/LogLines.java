package io.holdfast.kit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Collects what a logger of the test's JVM writes, until it is closed. */
public final class LogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();
  private final Logger logger;
  private final Level formerLevel;

  public LogLines(String name) {
    logger = (Logger) LoggerFactory.getLogger(name);
    formerLevel = logger.getLevel();
    start();
    logger.addAppender(this);
  }

  public LogLines(Class<?> owner) {
    this(owner.getName());
  }

  public static LogLines ofAll() {
    return new LogLines(Logger.ROOT_LOGGER_NAME);
  }

  /** Also collects the level INFO. */
  public LogLines withInfo() {
    logger.setLevel(Level.INFO);
    return this;
  }

  /** Keeps the lines off the console. */
  public LogLines quiet() {
    logger.setAdditive(false);
    return this;
  }

  @Override
  protected void append(ILoggingEvent event) {
    event.prepareForDeferredProcessing();
    events.add(event);
  }

  public Queue<ILoggingEvent> events() {
    return events;
  }

  public List<String> messages() {
    return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  public List<ILoggingEvent> atLeast(Level level) {
    return events.stream().filter(event -> event.getLevel().isGreaterOrEqual(level)).toList();
  }

  @Override
  public void close() {
    logger.detachAppender(this);
    logger.setLevel(formerLevel);
    logger.setAdditive(true);
  }
}
