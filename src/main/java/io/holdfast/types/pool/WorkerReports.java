package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Progress reports of an attempt, on their way from the pool to the host of its actor.
 *
 * @param token of the attempt
 * @param first how many reports it has made before these
 */
@ApiStatus.Internal
public record WorkerReports(long token, long first, List<ObjectCall> calls) {
  /** They travel as this call of the actor, which finds its leader as any other does. */
  public static final String OPERATION = "$report";
  private static final long LONGEST_MS = 5_000;

  /** The turn names the actor and the attempt, so a worker reaches no others. */
  static CallData call(ActorTurn turn, long first, List<Value> reports, long nowMs) {
    long token = turn.task().orElseThrow().token()
        .orElseThrow(() -> new BadArguments("this attempt has no token, so it cannot report"));
    return new CallData(CallTarget.of(ActorNames.of(turn.type(), turn.key())), OPERATION,
        Arguments.positional(Value.of(token), Value.of(first), Value.list(reports)), Caller.anonymous(),
        nowMs + LONGEST_MS, null, null);
  }

  /** Reads such a call, and throws {@link BadArguments} if it is malformed. */
  public static WorkerReports in(Call call) {
    Arguments given = call.arguments();
    if (given.size() == 3 && given.value(0) instanceof IntValue token && given.value(1) instanceof IntValue first
        && given.value(2) instanceof ListValue reports) {
      return new WorkerReports(token.value(), first.value(),
          reports.items().stream().map(report -> read(call.target().name(), report)).toList());
    }
    throw new BadArguments("only the host calls " + call + "; call the pool's task_reports");
  }

  private static ObjectCall read(String actor, Value report) {
    if (report instanceof ListValue pair && pair.items().size() == 2 && pair.items().get(0) instanceof StringValue op) {
      Arguments.of(pair.items().get(1));
      return new ObjectCall(actor, op.value(), ParameterNames.attach(pair.items().get(1), List.of()));
    }
    throw new BadArguments("a report is a list of a method's name and its arguments; correct the worker");
  }
}
