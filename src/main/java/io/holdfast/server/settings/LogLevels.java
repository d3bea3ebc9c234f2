package io.holdfast.server.settings;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.LoggerFactory;

/** The setting {@code logLevels}. It overrides the levels of Logback's own configuration. */
@ApiStatus.Internal
public final class LogLevels {
  private static final Pattern FORM = Pattern.compile("(?i)\\s*(?:([\\w.$]+)\\s*=\\s*)?"
      + "(off|error|warn|info|debug|trace)\\s*");

  static final SettingKind KIND = new SettingKind("a list of LEVEL or LOGGER=LEVEL, with the levels off, error, warn, "
      + "info, debug and trace", "", (node, source) ->
      SettingKind.texts().reading().apply(node, source) instanceof List<?> texts
          && texts.stream().allMatch(text -> FORM.matcher((String) text).matches()) ? texts : null);

  private final Map<Logger, Level> configured = new HashMap<>(); // before the override; null if it was inherited

  /** Users' settings and log filters name these loggers, so the names do not follow the packages of the classes. */
  public static org.slf4j.Logger logger(String name) {
    return LoggerFactory.getLogger("io.holdfast.cli." + name);
  }

  /** Replaces the earlier overrides. */
  public synchronized void apply(List<String> levels) {
    for (Map.Entry<Logger, Level> before : configured.entrySet()) {
      before.getKey().setLevel(before.getValue());
    }
    for (String text : levels) {
      Matcher parts = FORM.matcher(text);
      if (parts.matches() && LoggerFactory.getLogger(Objects.requireNonNullElse(parts.group(1), "io.holdfast"))
          instanceof Logger logger) {
        if (!configured.containsKey(logger)) {
          configured.put(logger, logger.getLevel());
        }
        logger.setLevel(Level.toLevel(parts.group(2)));
      }
    }
  }
}
