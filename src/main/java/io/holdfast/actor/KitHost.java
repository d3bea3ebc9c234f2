package io.holdfast.actor;

import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.outbox.Attempt;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.journal.Journal;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.model.call.RequestResults;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectLimits;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The host of an {@link ActorKit}: it has no limits, and stubs in place of other objects. */
class KitHost implements ActorHost {
  private final Supplier<ActorTable> table;
  private final Journal journal;
  private final ObjectLimits limits = new ObjectLimits();
  private final Map<String, Function<ObjectCall, ?>> stubs = new ConcurrentHashMap<>();
  private final Map<Long, ObjectCall> sent = new ConcurrentSkipListMap<>(); // by number: one may be tried again

  KitHost(Supplier<ActorTable> table, Journal journal) {
    this.table = table;
    this.journal = journal;
  }

  void stub(String object, Function<ObjectCall, ?> answer) {
    stubs.put(object, answer);
  }

  List<ObjectCall> sent() {
    return List.copyOf(sent.values());
  }

  @Override
  public void deliver(Call message, boolean onlyHere) {
    String target = message.target().name();
    if (!(message instanceof Attempt attempt && attempt.isOutcome())) {
      sent.put(message.caller().callId(), shown(message.data()));
    }
    if (!hasObject(target)) {
      table.get().call(message);
    } else if (message.refusalOfTurn() != null) {
      message.fail(message.refusalOfTurn());
    } else {
      answer(message.data(), RequestResults.isWanted(message) ? KitHost::notPlayed : any -> null).onSuccess(result -> {
        message.markFacts();
        message.succeed(result);
      }).onFailure(refusal -> message.fail((HoldfastException) refusal));
    }
  }

  @Override
  public Future<Value> read(CallData question) {
    return answer(question, KitHost::notPlayed);
  }

  private static Object notPlayed(ObjectCall call) {
    throw new NoSuchObject("this kit has no object '" + call.object() + "' to ask; play it with kit.stub(…)");
  }

  private Future<Value> answer(CallData call, Function<ObjectCall, ?> withoutStub) {
    try {
      return Future.succeededFuture(JavaValues.toValue(stubs.getOrDefault(call.target().name(), withoutStub)
          .apply(shown(call))));
    } catch (RuntimeException thrown) {
      return Future.failedFuture(Failures.of(thrown));
    }
  }

  private static ObjectCall shown(CallData call) {
    Arguments arguments = ParameterNames.strip(call.arguments());
    List<Value> values = IntStream.range(0, arguments.size()).mapToObj(arguments::value).toList();
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = arguments.positionalCount(); i < values.size(); i++) {
      named.put(Value.of(arguments.name(i)), values.get(i));
    }
    return new ObjectCall(call.target().name(), call.operation(),
        named.isEmpty() ? Value.list(values) : new DictValue(named));
  }

  @Override
  public boolean hasObject(String name) {
    return stubs.containsKey(name) || !table.get().covers(name);
  }

  @Override
  public boolean needsClassOfTarget() {
    return false;
  }

  @Override
  public Journal journal() {
    return journal;
  }

  @Override
  public ObjectLimits limits() {
    return limits;
  }
}
