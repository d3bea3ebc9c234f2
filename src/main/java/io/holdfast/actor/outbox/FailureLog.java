package io.holdfast.actor.outbox;

import io.holdfast.object.Clock;
import io.holdfast.system.LogText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what fails in the background. The first failure of a kind has its stack. After that there are only counts: at
 * 10, 100, 1,000 and so on, and if the latest line is a minute old. Thread-safe.
 */
@ApiStatus.Internal
public final class FailureLog {
  /** Users have this name in their logging configurations, so it does not follow the class. */
  public static final String LOGGER = "io.holdfast.actor.ActorObject";

  private static final Logger log = LoggerFactory.getLogger(LOGGER);
  private static final int MOST_KINDS = 1_000;
  private static final long QUIET_MS = 60_000;
  private static final Pattern FRAME = Pattern.compile("(?m)^\\s+(?:at|File) .*");

  private static final class Tally {
    private long count;
    private long nextCount = 1;
    private long loggedMs;
  }

  private final Clock clock;
  private final Map<List<String>, Tally> kinds = new LinkedHashMap<>(16, 0.75f, true); // the latest is the last

  public FailureLog(Clock clock) {
    this.clock = clock;
  }

  /** @param kind the same for failures that differ only in their actor and their data, if their frames are the same */
  public synchronized void warn(String kind, String sentence, String stack) {
    String frames = FRAME.matcher(stack).results().map(MatchResult::group).limit(3).collect(Collectors.joining());
    Tally tally = kinds.computeIfAbsent(List.of(kind, frames), first -> new Tally());
    if (kinds.size() > MOST_KINDS) {
      kinds.remove(kinds.keySet().iterator().next());
    }
    if (++tally.count == tally.nextCount) {
      tally.nextCount *= 10;
    } else if (clock.nowMs() - tally.loggedMs < QUIET_MS) {
      return;
    }
    tally.loggedMs = clock.nowMs();
    log.warn("{}{}", plain(sentence), tally.count > 1 ? " (" + tally.count + " such failures so far)"
        : stack.lines().map(line -> "\n    " + plain(line)).collect(Collectors.joining()));
  }

  /** The texts of users must not begin a line of the log. */
  public static String plain(String text) {
    return LogText.oneLine(text);
  }
}
