package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.object.Failures;
import io.holdfast.types.pool.ActorReply;
import io.holdfast.value.Value;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * A message that its target has refused, or a reminder whose operation has failed.
 *
 * @param reminder its name; empty for a message
 * @param repeats whether it is a reminder that comes again
 * @param error as the operator reads it
 */
@ApiStatus.Internal
public record Refusal(ObjectCall call, boolean toActor, Optional<String> reminder, boolean repeats, String error,
    String stack) {
  /** The operation of a {@link #notice}. No actor can send a name like this. */
  public static final String NOTICE = "$refused";
  /** What log lines call the handler of a refusal. */
  public static final String HANDLER = "refused";

  /** The frames from here on are the host's, and the same in every stack. */
  private static final Pattern OF_HOST = Pattern.compile(
      "(?m)^\\s+at \\S*io\\.holdfast\\.(?:model\\.OperationModel\\.run(?:ForActor)?|"
      + "actor\\.ActorAccess\\.refused)\\(.*\\R?(?:\\s+at .*\\R?)*");
  private static final int REPLY = 3; // the place of the error among the arguments of a notice

  public static Refusal of(MessageSent message, HoldfastException why) {
    return new Refusal(message.call(), message.toActor(), Optional.empty(), false, ActorFact.shown(why),
        stackOf(why));
  }

  public static Refusal of(String actor, ReminderSet due, HoldfastException why) {
    return new Refusal(new ObjectCall(actor, due.op(), due.args()), true, Optional.of(due.name()), due.everyMs() > 0,
        ActorFact.shown(why), stackOf(why));
  }

  public static String stackOf(HoldfastException error) {
    return error instanceof Failed failed ? OF_HOST.matcher(failed.remoteStack()).replaceAll("").strip() : "";
  }

  /** The same after {@code refused} has thrown something else than it was given. */
  public Refusal then(HoldfastException thrown) {
    return new Refusal(call, toActor, reminder, repeats,
        error + ". Then its refused() failed: " + Failures.afterFailed(ActorFact.shown(thrown)),
        (stack + "\n" + stackOf(thrown)).strip());
  }

  /** A reminder that fails again and again is kept once, with a count. */
  public MessageFailed fact(ActorData data, long number, long wallMs) {
    MessageFailed earlier = !repeats ? null : data.failed().stream()
        .filter(kept -> kept.reminder().equals(reminder) && kept.call().equals(call)).findAny().orElse(null);
    return new MessageFailed(earlier == null ? number : earlier.number(), call.object(), call.op(), call.args(),
        toActor, reminder, wallMs, earlier == null ? 1 : earlier.times() + 1, error, stack);
  }

  public String sentence(String actor) {
    return "'" + actor + "' has called " + call.object() + "." + call.op() + ", which failed: "
        + Failures.afterFailed(error);
  }

  // ---------------------------------------------------------------- for code in workers

  /**
   * The message by which an actor tells itself of this: no turn that stores a refusal can wait for a worker. The worker
   * reads the first four arguments.
   *
   * @param expected null unless it is about a request or a task
   */
  public MessageSent notice(String actor, HoldfastException why, OutcomeExpected expected) {
    Function<Value, MessageSent> with = args -> new MessageSent(0, ObjectCall.of(actor, NOTICE,
        call.object(), call.op(), args, ActorReply.of(why),
        new Rest(toActor, reminder, repeats, stack, Optional.ofNullable(expected))), false);
    try {
      MessageSent whole = with.apply(call.args());
      FactObject.STORED.facts().encode(whole);
      return whole;
    } catch (RuntimeException nestedTooDeep) {
      return with.apply(Value.list());
    }
  }

  private record Rest(boolean toActor, Optional<String> reminder, boolean repeats, String stack,
      @AbsentIfEmpty Optional<OutcomeExpected> expected) {
    static Rest of(Arguments notice) {
      return notice.size() > REPLY + 1 ? JavaValues.toJava(notice.value(REPLY + 1), Rest.class)
          : new Rest(false, Optional.empty(), false, "", Optional.empty()); // version 0.3 has written it
    }
  }

  /** Without this, an operator's retry of what the notice was about would be a plain message. Null for one. */
  public static OutcomeExpected expectedIn(MessageSent notice) {
    return Rest.of(Arguments.of(notice.call().args())).expected.map(one -> one.numbered(notice.number())).orElse(null);
  }

  /** What a {@link #notice} was about, when {@code refused} has raised. */
  public static Refusal inNotice(ObjectCall notice, HoldfastException raised) {
    Arguments parts = Arguments.of(notice.args());
    ActorReply reply = JavaValues.toJava(parts.value(REPLY), ActorReply.class);
    Rest rest = Rest.of(parts);
    Refusal first = new Refusal(new ObjectCall(JavaValues.toJava(parts.value(0), String.class),
        JavaValues.toJava(parts.value(1), String.class), parts.value(2)), rest.toActor, rest.reminder, rest.repeats,
        ActorFact.shown(reply.code() + ": " + (reply.type().isEmpty() ? "" : reply.type() + ": ") + reply.message()),
        rest.stack);
    return raised.getMessage().equals(reply.message()) ? first : first.then(raised);
  }
}
