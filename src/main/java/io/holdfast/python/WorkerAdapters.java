package io.holdfast.python;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.model.Arguments;
import io.holdfast.pickle.MalformedPickle;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.wire.OldestRelease;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The type {@code pool}, for workers written in Python. They get the arguments of each call as a pickle of its own,
 * {@code (args, named)} or {@code (args, named, code)}, and send each result as one. So a worker can say for which call
 * it could not open the arguments or pickle the result.
 */
final class WorkerAdapters {
  // Of one run_all. The limits for pickles hold for each task, so only these keep them from adding up.
  private static final int MOST_TASKS = 128;
  private static final int LONGEST_TASK = 16_384;
  private static final Value PICKLE = Value.of("pickle");
  private static final Value PROBLEM = Value.of("problem");
  private static final Value RESULT = Value.of("result");
  private static final Value ERROR = Value.of("error");
  private static final Value INSTANCE = Value.of("instance");
  private static final Value ARGS = Value.of("args");
  private static final Value NAMED = Value.of("named");
  private static final Value CODE = Value.of("code");

  private WorkerAdapters() {
  }

  static Adapter pool() {
    return Adapter.of("workers", Adapter.AUTO_PROXY)
        .unchecked("attach", "attach")
        .method("workers.offer_actor(type, worker, described)", WorkerAdapters::offerActor)
        .unchecked("actor_sends", "actor_sends")
        .unchecked("actor_asks", "actor_asks")
        .unchecked("actor_entries", "actor_entries")
        .unchecked("actor_schemas", "actor_schemas")
        .unchecked("task_reports", "task_reports")
        .unchecked("leave", "leave")
        .unchecked("offered", "offered")
        .method("workers.call(function, args=(), named=None, tries=3)", call -> task(call, "call"))
        .method("workers.run(code, args=(), named=None, tries=3)", call -> task(call, "run"))
        .method("workers.run_all(tasks)", WorkerAdapters::runAll)
        .unchecked("invoke", "invoke")
        .method("workers.take(worker, done=(), most=1, wait=None, thread=None)", WorkerAdapters::take)
        .opaque("holdfast.pool").build();
  }

  /**
   * CPython's handshake has no version, so this is where an early worker gives itself away. Its errors would lose their
   * meaning, because they have no verdict.
   */
  private static Future<Reply> offerActor(Invocation call) {
    Value described = call.argument(2);
    if (described instanceof DictValue offer && offer.get("rejoins") == null) {
      throw new Denied("this worker is too old for the host: upgrade it to Holdfast " + OldestRelease.NAME
          + " or later. If you wrote it yourself, add \"rejoins\" to its offer");
    }
    return call.reply("offer_actor", call.argument(0), call.argument(1), described);
  }

  private static Future<Reply> task(Invocation call, String operation) {
    Contents contents = call.setup().contents();
    Value named = call.argument(2);
    return call.reply(operation, call.argument(0), contents.opened(call.argument(1)),
        named == NoneValue.NONE ? DictValue.of() : contents.opened(named), call.argument(3));
  }

  /** One {@code run} for each pickle. When all have ended, answers with their results, or the first one's failure. */
  private static Future<Reply> runAll(Invocation call) {
    if (!(call.argument(0) instanceof ListValue tasks) || tasks.items().size() > MOST_TASKS) {
      throw Raised.typeError("run_all takes a list of at most " + MOST_TASKS + " tasks; send more in several calls");
    }
    Contents contents = call.setup().contents();
    return call.sideBySide("run", tasks.items().stream().map(task -> argumentsOfRun(task, contents)).toList())
        .map(results -> Reply.of(Value.list(results)));
  }

  private static Arguments argumentsOfRun(Value task, Contents contents) {
    if (task instanceof BytesValue pickle && pickle.value().length <= LONGEST_TASK
        && contents.opened(contents.read(pickle.value())) instanceof TupleValue tuple && tuple.items().size() == 3) {
      List<Value> parts = tuple.items();
      return Arguments.positional(parts.get(0), contents.opened(parts.get(1)), contents.opened(parts.get(2)));
    }
    throw Raised.typeError("a task of run_all is the pickle of (code, args, named), of at most " + LONGEST_TASK
        + " bytes; call run for a longer one");
  }

  private static Future<Reply> take(Invocation call) {
    Value done = call.argument(1);
    if (done instanceof ListValue answers) {
      done = Value.list(answers.items().stream().map(answer -> opened(answer, call.setup().contents())).toList());
    }
    return call.operation("take", call.argument(0), done, call.argument(2), call.argument(3),
        call.argument(4) == NoneValue.NONE ? Value.of("") : call.argument(4))
        .map(tasks -> Reply.written(out -> out.value(packed((ListValue) tasks, out))));
  }

  // ---------------------------------------------------------------- from workers

  /** The answer with its result, or with the exception itself, as a value. */
  private static Value opened(Value answer, Contents contents) {
    if (!(answer instanceof DictValue dict)) {
      return answer; // the pool says what is wrong with it
    }
    Map<Value, Value> parts = new LinkedHashMap<>(dict.entries());
    try {
      if (parts.remove(PICKLE) instanceof BytesValue pickle) {
        parts.put(RESULT, contents.read(pickle.value()));
      } else if (parts.get(ERROR) instanceof DictValue error && error.get("pickle") instanceof BytesValue pickle) {
        Map<Value, Value> known = new LinkedHashMap<>(error.entries());
        known.put(INSTANCE, contents.read(pickle.value()));
        parts.put(ERROR, new DictValue(known));
      }
    } catch (MalformedPickle | HoldfastException | StackOverflowError refused) {
      parts.remove(Value.of("verdict"));
      parts.put(ERROR, DictValue.of("type", "ValueError", "message", "the call has run, but the host cannot read what "
          + "it returned: " + refused.getMessage()));
    }
    return new DictValue(parts);
  }

  // ---------------------------------------------------------------- to workers

  private static Value packed(ListValue tasks, PickleWriter out) {
    List<Value> packed = new ArrayList<>();
    for (Value task : tasks.items()) {
      packed.add(((DictValue) task).get("args") == null ? task : packed((DictValue) task, out));
    }
    return Value.list(packed);
  }

  private static Value packed(DictValue task, PickleWriter out) {
    Map<Value, Value> parts = new LinkedHashMap<>(task.entries());
    List<Value> content = new ArrayList<>();
    content.add(new TupleValue(((ListValue) parts.remove(ARGS)).items()));
    content.add(parts.remove(NAMED));
    Value code = parts.remove(CODE);
    if (code != null) {
      content.add(code);
    }
    try {
      parts.put(PICKLE, Value.of(out.inner().value(new TupleValue(content)).finish()));
    } catch (MalformedPickle | HoldfastException | StackOverflowError refused) {
      parts.put(PROBLEM, Value.of("the arguments cannot be pickled: " + refused.getMessage()));
    }
    return new DictValue(parts);
  }
}
