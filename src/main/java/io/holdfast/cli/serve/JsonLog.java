package io.holdfast.cli.serve;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.EncoderBase;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.TreeMap;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/** The setting {@code logFormat}: writes each event of the log as one line of JSON, for a collector. */
@ApiStatus.Internal
public final class JsonLog extends EncoderBase<ILoggingEvent> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);

  /**
   * Switches all consoles and files of Logback's configuration to JSON, if the settings say so.
   *
   * @return the terminal for the host, whose messages go to the log, too
   */
  public static Terminal apply(Settings settings, Terminal terminal) {
    if (!settings.text(Setting.LOG_FORMAT).equals("json")
        || !(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return terminal;
    }
    JsonLog encoder = new JsonLog();
    encoder.setContext(context);
    encoder.start();
    context.getLoggerList().forEach(logger -> logger.iteratorForAppenders().forEachRemaining(appender -> {
      if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
        stream.setEncoder(encoder);
      }
    }));
    Logger ofJava = Logger.getLogger("");
    List.of(ofJava.getHandlers()).forEach(ofJava::removeHandler);
    ofJava.addHandler(new FromJavaLogging());
    return terminal.logged();
  }

  /** Some libraries, such as OpenTelemetry, use Java's own logging, which would write plain text in between. */
  private static final class FromJavaLogging extends ConsoleHandler {
    @Override
    public void publish(LogRecord event) {
      var log = LoggerFactory.getLogger(String.valueOf(event.getLoggerName()));
      if (event.getLevel().intValue() >= Level.WARNING.intValue()) {
        log.warn(getFormatter().formatMessage(event), event.getThrown());
      } else {
        log.info(getFormatter().formatMessage(event), event.getThrown());
      }
    }
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    JsonObject line = new JsonObject().put("time", TIME.format(event.getInstant()))
        .put("level", event.getLevel().toString()).put("logger", event.getLoggerName())
        .put("thread", event.getThreadName()).put("message", event.getFormattedMessage());
    new TreeMap<>(event.getMDCPropertyMap()).forEach(line.getMap()::putIfAbsent);
    if (event.getThrowableProxy() != null) {
      line.put("exception", ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
    return (line.encode() + "\n").getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] headerBytes() {
    return new byte[0];
  }

  @Override
  public byte[] footerBytes() {
    return new byte[0];
  }
}
