package io.holdfast.host.routing;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Finds in a call what drops, clears or ends something. Every call comes here, so most allocate nothing. */
@ApiStatus.Internal
public final class Acts {
  private static final Value OPERATION = Value.of("op");

  /** @param subject the name of the object; for an operation of the host, the client, host or actor it names */
  record Act(String operation, String subject) {
  }

  private Acts() {
  }

  /** Anonymous objects are left out: clients drop them by themselves, all the time. */
  static List<Act> of(Call call) {
    String operation = call.operation();
    String object = call.target().name();
    if (operation.equals("batch") || operation.equals(BatchRun.OPERATION)) {
      return mayHaveActs(firstArgument(call)) ? ofBatch(call) : List.of();
    } else if (!object.isEmpty()) {
      return isAct(operation) && !Names.isAnonymous(object) ? List.of(new Act(operation, object)) : List.of();
    }
    return switch (operation) {
      case "end_session", "cluster_remove", "cluster_move" -> List.of(new Act(operation,
          firstArgument(call) instanceof StringValue text ? HoldfastException.shortened(text.value()) : ""));
      case "retry_messages", "discard_messages", "abort_operation", "mend_state", "mend_entry", "revert_actor",
          "hold_actor" -> List.of(new Act(operation, text(call, 0, "actor")));
      case "undo_actor" -> List.of(new Act("revert_actor", text(call, 0, "actor"))); // as its permission is named
      case "undo_actors" -> argument(call, 0, "undos").flatMap(undos -> undos instanceof DictValue byName
          ? byName.entries().keySet().stream() : Stream.empty())
          .map(actor -> new Act("revert_actor", actor instanceof StringValue name ? name.value() : "")).toList();
      case "free_keys" -> List.of(new Act(operation, text(call, 0, "actors")));
      case "backup_forget" -> List.of(new Act(operation, text(call, 0, "archive")));
      case "set_paused" -> List.of(new Act(argument(call, 1, "paused").anyMatch(Value::truth) ? "pause" : "resume",
          text(call, 0, "name")));
      case "erase" -> List.of(new Act(operation, ""));
      case "begin_migration" -> List.of(new Act(operation, text(call, 0, "type")));
      default -> List.of();
    };
  }

  /** Empty unless the call has text for this parameter. */
  public static String text(Call call, int place, String name) {
    return argument(call, place, name).filter(StringValue.class::isInstance).map(text -> ((StringValue) text).value())
        .findFirst().orElse("");
  }

  /** Arguments by name may come in any order. */
  private static Stream<Value> argument(Call call, int place, String name) {
    Arguments given = call.arguments();
    return IntStream.range(0, given.size()).filter(i -> given.name(i) == null ? i == place : given.name(i).equals(name))
        .mapToObj(given::value);
  }

  private static boolean isAct(String operation) {
    return switch (operation) {
      case "drop", "expire_after", "clear", "clear_dead_letters", "shutdown", "unsubscribe", "$mend", "$mend_entry",
          "$revert", "$undo", "$hold", "$free_keys" -> true;
      default -> false;
    };
  }

  private static Value firstArgument(Call call) {
    return call.arguments().size() == 0 ? null : call.arguments().value(0);
  }

  /** A batch is read twice only if this cannot rule out an act by the names of its operations. */
  private static boolean mayHaveActs(Value batch) {
    List<Value> calls = batch instanceof ListValue list ? list.items()
        : batch instanceof TupleValue tuple ? tuple.items() : null;
    if (calls == null) {
      return true;
    }
    for (Value each : calls) {
      if (!(each instanceof DictValue one && one.entries().get(OPERATION) instanceof StringValue operation)
          || isAct(operation.value())) {
        return true;
      }
    }
    return false;
  }

  private static List<Act> ofBatch(Call call) {
    String object = call.target().name();
    try {
      Stream<Act> all = object.isEmpty() || call.operation().equals(BatchRun.OPERATION)
          ? BatchRun.callsOf(call.arguments()).stream().map(one -> new Act(one.op(), one.object()))
          : ObjectOperations.callsOfBatch(call.arguments()).stream().map(one -> new Act(one.op(), object));
      return all.filter(act -> isAct(act.operation()) && !Names.isAnonymous(act.subject())).toList();
    } catch (HoldfastException malformed) {
      return List.of(); // it is refused where it would run
    }
  }
}
