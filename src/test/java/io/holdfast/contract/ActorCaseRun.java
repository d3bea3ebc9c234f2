package io.holdfast.contract;

import static io.holdfast.contract.PuppetActor.list;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.JavaValues;
import io.vertx.core.json.Json;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Takes the steps of one case of actors on one target. */
final class ActorCaseRun {
  private static final Pattern PATTERN = new Pattern((tag, name) -> {
    throw new AssertionError("the cases of actors have no placeholder " + tag);
  });

  private final ActorCase own;
  private final ActorTarget target;
  private final boolean isPython;
  private Map<String, Object> fields; // of the present step, which have not been used yet

  ActorCaseRun(ActorCase own, ActorTarget target, boolean isPython) {
    this.own = own;
    this.target = target;
    this.isPython = isPython;
  }

  void run() {
    for (int i = 0; i < own.steps().size(); i++) {
      fields = new LinkedHashMap<>(own.steps().get(i));
      String kind = fields.keySet().iterator().next();
      try {
        take(kind, fields.remove(kind));
        require(fields.isEmpty(), "this step has no field", fields.keySet());
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("step " + (i + 1) + ", " + Json.encode(own.steps().get(i)) + ": " + e.getMessage(), e);
      }
    }
  }

  private void take(String kind, Object value) {
    switch (kind) {
      case "run", "look", "hidden", "added" -> call(kind, list(value));
      case "notes" -> {
        String actor = actor();
        expect(value, () -> target.call(actor, "look", List.of(List.of("notes"))));
      }
      case "deleted" -> expect(value, target::isDeleted);
      case "outbox" -> expect(value, target::outbox);
      case "failed" -> expect(partly(value), this::failed);
      case "jobs" -> expect(value, () -> target.items(kind));
      case "changes" -> expect(partly(value), this::changes);
      case "attempts" -> expect(value, this::attempts);
      case "cancelled" -> expect(value, () -> target.attempts().stream().map(each -> list(each).get(2)).toList());
      case "report" -> target.report(number(value), list(fields.remove("each")));
      case "finish" -> target.finish(number(value), fields.remove("with"));
      case "retry" -> target.retry(number(value));
      case "discard" -> target.discard(number(value));
      case "mend" -> target.mend(list(value));
      case "create" -> target.createQueue((String) value);
      case "shut_down" -> target.shutDownQueue((String) value);
      case "restart" -> target.restart(number(((Map<?, ?>) value).get("version") instanceof Long given ? given : 1L));
      case "advance" -> target.advance((Long) value);
      default -> throw new AssertionError("there is no such step");
    }
  }

  private void call(String operation, List<Object> actions) {
    Object inPython = fields.remove("python_error");
    Object inAll = fields.remove("error");
    Object error = isPython && inPython != null ? inPython : inAll;
    Object result;
    try {
      result = fields.remove("key") instanceof String key ? target.callWithKey(key, operation, actions)
          : target.call(actor(), operation, actions);
    } catch (HoldfastException refusal) {
      require(refusal.code().label().equals(error) && Pattern.says(field("says", ""), refusal.getMessage()),
          "the call has failed with", PuppetActor.shown(refusal));
      fields.remove("result");
      return;
    }
    require(error == null && (!fields.containsKey("result") || matches(fields.remove("result"), result)),
        "the call has returned", result);
  }

  /** Waits until the expected value is seen. A number stands for a list of that length. */
  private void expect(Object expected, Supplier<Object> look) {
    boolean waits = field("at_once", false).equals(false);
    for (int polls = 0; ; polls++) {
      Object seen = look.get();
      seen = expected instanceof Long && seen instanceof List<?> items ? items.size() : seen;
      if (matches(expected, seen)) {
        return;
      }
      require(waits && target.pause(polls), "found", seen);
    }
  }

  /** The cases show a continuation's outcome last, as Python passes it. Java passes it first. */
  private List<Object> failed() {
    return list(target.failed()).stream().<Object>map(each -> {
      Map<Object, Object> call = new HashMap<>((Map<?, ?>) each);
      if (!isPython && List.of("then", "or_else").contains(call.get("op"))) {
        call.computeIfPresent("args", (name, args) -> Arrays.asList(list(args).get(1), list(args).get(0)));
      }
      return call;
    }).toList();
  }

  private List<Object> changes() {
    List<Object> changes = list(target.items("changes"));
    List<Long> numbers = changes.stream().map(each -> ((Number) ((Map<?, ?>) each).get("number")).longValue()).toList();
    require(numbers.equals(numbers.stream().sorted().distinct().toList()), "the numbers do not rise:", numbers);
    return changes;
  }

  /** Such as A1, A2, B1: a letter for each id, and the number of the attempt. */
  private List<String> attempts() {
    Map<Object, Character> letters = new HashMap<>();
    return target.attempts().stream().map(PuppetActor::list)
        .map(each -> letters.computeIfAbsent(each.get(0), id -> (char) ('A' + letters.size())) + "" + each.get(1))
        .toList();
  }

  private static Object partly(Object expected) {
    return expected instanceof List<?> items ? items.stream().map(each -> Map.of("$has", each)).toList() : expected;
  }

  private static boolean matches(Object expected, Object seen) {
    return PATTERN.matches(expected, JavaValues.toValue(seen));
  }

  private String actor() {
    return (String) field("on", own.actor());
  }

  private Object field(String name, Object otherwise) {
    return Objects.requireNonNullElse(fields.remove(name), otherwise);
  }

  private static int number(Object json) {
    return ((Long) json).intValue();
  }

  private static void require(boolean holds, String otherwise, Object seen) {
    if (!holds) {
      throw new AssertionError(String.format("%s %.2000s", otherwise, Json.encode(seen).replaceAll("x{40,}", "xxx…")));
    }
  }
}
