package io.holdfast.http;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Names;
import io.holdfast.model.call.ActorNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;

/**
 * {@code POST api/permitted} says which operations the user may call on which names, so that the dashboard can disable
 * the others. It reads only the user's permissions, so it does not reveal whether an object exists. Each call is still
 * checked when it is made.
 */
final class PermittedCalls {
  private static final int MOST_PAIRS = 1_000;
  private static final String FORM = "the body must be {\"names\": [...], \"operations\": [...]}, and may have a "
      + "\"type\". Give at most " + MOST_PAIRS + " pairs of a name and an operation, and at most " + Names.MAX_LENGTH
      + " characters in each text";

  private PermittedCalls() {
  }

  /**
   * Answers with a list of operations for each name. With a type, they are operations of objects of that type. Without
   * one, they are operations of the host whose permission goes by a name, such as {@code retry_messages}.
   */
  static void answer(RoutingContext request) {
    SignedIn known = request.get(HttpEntrance.SIGNED_IN);
    Calls.requireQuery(request);
    if (!(ValueJson.fromBytes(Requests.body(request)) instanceof DictValue body)) {
      throw new BadArguments(FORM);
    }
    List<String> names = texts(body.get("names"));
    List<String> operations = texts(body.get("operations"));
    String type = body.get("type") == null ? null : text(body.get("type"));
    if (names.size() * operations.size() > MOST_PAIRS) {
      throw new BadArguments(FORM);
    }
    HttpAnswers.json(request, 200, DictValue.of("permitted", names.stream().map(name -> operations.stream()
        .filter(operation -> type != null ? known.mayCall(name, type, operation, false)
            : known.who().may(name, Objects.requireNonNullElse(ActorNames.type(name), ""), operation, false))
        .toList()).toList()));
  }

  private static List<String> texts(Value given) {
    if (given instanceof ListValue list && list.items().size() <= MOST_PAIRS) {
      return list.items().stream().map(PermittedCalls::text).toList();
    }
    throw new BadArguments(FORM);
  }

  private static String text(Value given) {
    if (given instanceof StringValue text && text.value().length() <= Names.MAX_LENGTH) {
      return text.value();
    }
    throw new BadArguments(FORM);
  }
}
