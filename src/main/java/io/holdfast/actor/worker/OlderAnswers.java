package io.holdfast.actor.worker;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.types.pool.ActorOutcome;
import io.holdfast.types.pool.ActorVerdict;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the verdict in the texts of an answer that has none: its worker or its pool has version 0.5 or earlier. */
final class OlderAnswers {
  private static final Pattern UNREADABLE = Pattern.compile("(?s)code that can read these arguments \\((.*?)\\)?");
  private static final Pattern TYPE = Pattern.compile("(?s)(?:(final:)|after:(\\d{1,18}):)?(holdfast\\.(.*)|.*)");

  private OlderAnswers() {
  }

  static ActorVerdict verdictOf(Failed error) {
    Matcher parts = TYPE.matcher(error.type());
    parts.matches();
    boolean isUnfit = error.type().equals("TypeError") && error.getMessage().contains(". It did not run");
    return new ActorVerdict(Optional.ofNullable(isUnfit ? ActorVerdict.CALL : null),
        Optional.ofNullable(parts.group(4)), Optional.of(parts.group(3)), Optional.of(parts.group(1) != null),
        Optional.ofNullable(parts.group(2)).map(Long::valueOf), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Why the workers cannot read the arguments. Empty if they lack something else, such as code for an entry. */
  static Optional<String> whyUnreadable(ActorOutcome<?> declined) {
    return declined.lacks().map(UNREADABLE::matcher).filter(Matcher::matches).map(found -> found.group(1));
  }

  static ActorVerdict verdictOf(ActorOutcome<?> declined) {
    String lacks = declined.lacks().orElseThrow();
    return declined.verdict().orElseGet(() -> ActorVerdict.declining(lacks.startsWith("code that can read")
        ? ActorVerdict.CALL : lacks.startsWith("the actor type '") ? ActorVerdict.TYPE : ActorVerdict.ACTOR));
  }
}
