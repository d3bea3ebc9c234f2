package io.holdfast.http;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answers of a reading operation for one event stream. As the clients do, it reads the number of the state before
 * it asks, and then waits for another number. Runs on the event loop of its request.
 */
final class AnswerFeed implements StateRoutes.EventFeed {
  static final String OPERATION = "operation";
  static final String ARGUMENTS = "args";
  private static final long WAIT_WITHOUT_STATE_MS = 1_000;

  private final Calls calls;
  private final RoutingContext request;
  private final String actor;
  private final String operation;
  private final byte[] arguments;
  private Value seen = Value.none();
  private long waitMs;
  private Buffer last; // null before the first answer

  AnswerFeed(Calls calls, RoutingContext request) {
    this.calls = calls;
    this.request = request;
    actor = request.pathParam("name");
    operation = request.queryParams().get(OPERATION);
    arguments = Optional.ofNullable(request.queryParams().get(ARGUMENTS)).orElse("").getBytes(StandardCharsets.UTF_8);
  }

  static boolean isAskedFor(RoutingContext request) {
    if (request.queryParams().contains(ARGUMENTS) && !request.queryParams().contains(OPERATION)) {
      throw new BadArguments("'args' belongs to a reading operation; write live?operation=NAME&args=JSON");
    }
    return request.queryParams().contains(OPERATION);
  }

  /** Also asks if the wait has ended without a change: an answer may depend on the time, or on other actors. */
  @Override
  public Future<Optional<Buffer>> next() {
    return askHost("actor_state", seen, waitMs).compose(state -> {
      seen = ((DictValue) state).get("number");
      waitMs = 0; // after a failure, it asks again without waiting for a change
      return askHost("require_reading", operation); // each time: a deployment can make the operation write
    }).compose(reads -> calls.typed().plainAnswer(request, actor, operation, arguments)).map(answer -> {
      boolean isNews = !answer.equals(last);
      last = answer;
      // The number 0 comes again after a deletion, so it does not prove that a new answer still holds.
      waitMs = isNews && seen.equals(Value.of(0)) ? WAIT_WITHOUT_STATE_MS : StateRoutes.QUIET_MS;
      return isNews ? Optional.of(answer) : Optional.empty();
    });
  }

  private Future<Value> askHost(String question, Object... afterActor) {
    List<Value> all = Stream.concat(Stream.of(actor), Stream.of(afterActor)).map(Value::from).toList();
    return calls.call(request, "", question, Arguments.positional(all)).answer();
  }
}
