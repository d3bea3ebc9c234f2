package io.holdfast.types.pool;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an error or a decline of an actor's code means for the host, which so need not read any text.
 *
 * @param unfit why the code has not begun: it cannot take this "call", or this "actor", or no worker has the "type".
 *     Beside an error, it leaves the idempotency key free, so workers also send it for a bug
 * @param code of the error, if that is one of Holdfast's
 * @param type of the error, in place of the error's own
 * @param isFinal true if the task is not to be tried again
 * @param pauseMs before the next attempt of the task
 * @param attributes those of the exception that are plain data. Nobody opens the pickle of a user's exception
 * @param fingerprint of the code that has raised the error, unless its class names that error as a refusal
 * @param throttled true if the pause is that of a rate limit, and the attempt does not count
 * @param unreadable why the code cannot read the arguments, if that is why it declines the call
 */
@ApiStatus.Internal
public record ActorVerdict(@AbsentIfEmpty Optional<String> unfit, @AbsentIfEmpty Optional<String> code,
    @AbsentIfEmpty Optional<String> type, @AbsentIfEmpty Optional<Boolean> isFinal,
    @AbsentIfEmpty Optional<Long> pauseMs, @AbsentIfEmpty Optional<DictValue> attributes,
    @AbsentIfEmpty Optional<Long> fingerprint, @AbsentIfEmpty Optional<Boolean> throttled,
    @AbsentIfEmpty Optional<String> unreadable) {
  public static final String CALL = "call";
  public static final String ACTOR = "actor";
  public static final String TYPE = "type";
  private static final Pattern UNREADABLE = Pattern.compile("(?s)code that can read these arguments \\((.*?)\\)?");
  /** Of an error without a verdict, which means nothing special. */
  public static final ActorVerdict NONE = with(Optional.empty(), Optional.empty());

  public static ActorVerdict declining(String what) {
    return with(Optional.of(what), Optional.empty());
  }

  /** Only the attributes of an exception, which is all that a function or a plain class has to add. */
  public static ActorVerdict of(DictValue attributes) {
    return with(Optional.empty(), Optional.of(attributes));
  }

  private static ActorVerdict with(Optional<String> unfit, Optional<DictValue> attributes) {
    return new ActorVerdict(unfit, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), attributes,
        Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** A worker that does not send {@code unreadable} says the same in the words of what it lacks. */
  public Optional<String> whyUnreadable(String lacks) {
    return unreadable.or(() -> Optional.of(UNREADABLE.matcher(lacks)).filter(Matcher::matches).map(it -> it.group(1)));
  }

  public boolean declines(String what) {
    return unfit.equals(Optional.of(what));
  }
}
