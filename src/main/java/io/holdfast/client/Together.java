package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.CallTerms;
import io.holdfast.client.call.Reference;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The calls of a batch over several objects, while {@link SharedObjects#together} records them. */
public final class Together {
  private final RecordedCalls calls = new RecordedCalls();
  private final List<Reference> objects = new ArrayList<>(); // of the calls, in their order
  private final Map<Integer, DictValue> conditions = new LinkedHashMap<>(); // by the number of their call
  private final List<Integer> used = new ArrayList<>(); // results that the next call takes
  private CallTerms terms;

  Together(CallTerms terms) {
    this.terms = terms;
  }

  /** The same object; its calls become part of the batch. If the proxy is guarded by a lock, the whole batch is. */
  @SuppressWarnings("unchecked") // newProxy implements the interface of the proxy
  public <T> T of(T proxy) {
    ObjectProxy handler = ObjectProxy.behindAny(proxy);
    if (handler.terms().key() != null) {
      throw new BadArguments("a call in a batch cannot have an idempotency key of its own; give one to the whole "
          + "batch: objects.together(key, calls -> …)");
    }
    if (handler.terms().guard() != null) {
      if (terms.guard() != null && !terms.guard().equals(handler.terms().guard())) {
        throw new IllegalArgumentException("one lock guards a batch; pass proxies that are guarded by the same one");
      }
      terms = terms.withGuard(handler.terms().guard(), handler.terms().guardHold());
    }
    return (T) new CallRecorder(handler, calls) {
      @Override
      DictValue call(OperationModel operation, Arguments arguments) {
        if (handler.hold() != null && !operation.reads()) {
          throw new IllegalArgumentException("a batch over several objects can only look at locks; acquire the lock "
              + "before, and release it afterwards");
        }
        DictValue call = used.isEmpty() ? super.call(operation, arguments) : using(operation, arguments);
        objects.add(handler.reference());
        return call;
      }
    }.newProxy();
  }

  /**
   * Passes the result of an earlier call of the batch to the next one: {@code calls.of(done).put(calls.result(job))}.
   *
   * @return null, which stands for the result; so no other null may come before it among the arguments
   */
  public <T> T result(Future<T> earlier) {
    used.add(numberOf(earlier));
    return null;
  }

  /**
   * Requires something of the result of a call of the batch. If it is not so, the batch changes nothing and fails.
   *
   * @param be one of {@code == != < <= > >=}
   */
  public <T> Future<T> must(Future<T> result, String be, Object value) {
    int number = numberOf(result);
    Value expected = calls.storedRecords(number).expected(() -> JavaValues.toValue(value));
    conditions.put(number, DictValue.of("be", be, "value", expected));
    return result;
  }

  private int numberOf(Future<?> answer) {
    int number = calls.indexOf(answer);
    if (number < 0) {
      throw new IllegalArgumentException("this is no Future of a call of the batch; pass what such a call returned");
    }
    return number;
  }

  /** A call with earlier results in place of its nulls. */
  private DictValue using(OperationModel operation, Arguments arguments) {
    List<Integer> results = List.copyOf(used);
    used.clear();
    List<Value> values = new ArrayList<>();
    List<Value> uses = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      Value value = arguments.value(i) == null ? Value.none() : arguments.value(i);
      if (value == Value.none() && uses.size() < results.size()) {
        uses.add(DictValue.of("argument", i, "result", results.get(uses.size())));
      }
      values.add(value);
    }
    if (uses.size() < results.size()) {
      throw new IllegalArgumentException("a result of an earlier call was not passed to it");
    }
    return DictValue.of("op", operation.name(), "args", new ListValue(values), "use", new ListValue(uses));
  }

  /**
   * Ends the recording, finds the objects, and makes the call. Like a single call, it goes on at the next objects of
   * the names if it did not run because one is gone.
   */
  Future<Object> send(CallMaker maker, Reference host, Caller holder) {
    ListValue recorded = calls.close();
    return maker.together(objects, terms, (its, origin) -> find()
        .compose(found -> meanTwoOfOneName(found) ? findAgain(found) : Future.succeededFuture(found))
        .compose(found -> send(recorded, found,
            sent -> maker.sendBatch(host, sent, calls.passed, holder, its, calls::convert, origin))));
  }

  private Future<Object> send(ListValue recorded, Map<Reference, RefValue> found,
      Function<Value, Future<Object>> call) {
    return call.apply(asSent(recorded, found)).recover(failure -> failure instanceof ObjectGone
        ? findAgain(found).compose(now -> now.equals(found) ? Future.failedFuture(failure) : send(recorded, now, call))
        : Future.failedFuture(failure));
  }

  /** Each call names its incarnation, so that a repeat never runs on a successor. */
  private Value asSent(ListValue recorded, Map<Reference, RefValue> found) {
    List<Value> sent = new ArrayList<>();
    for (int i = 0; i < recorded.items().size(); i++) {
      RefValue object = found.get(objects.get(i));
      Map<Value, Value> call = new LinkedHashMap<>();
      call.put(Value.of("object"), Value.of(object.name()));
      call.putAll(((DictValue) recorded.items().get(i)).entries());
      call.put(Value.of("incarnation"), Value.of(object.incarnation()));
      if (conditions.containsKey(i)) {
        call.put(Value.of("must"), conditions.get(i));
      }
      sent.add(new DictValue(call));
    }
    return new ListValue(sent);
  }

  private Future<Map<Reference, RefValue>> find() {
    Map<Reference, Future<RefValue>> searches = new HashMap<>();
    objects.forEach(reference -> searches.computeIfAbsent(reference, Reference::next));
    return Future.all(new ArrayList<>(searches.values())).map(all -> {
      Map<Reference, RefValue> found = new HashMap<>();
      searches.forEach((reference, search) -> found.put(reference, search.result()));
      return found;
    });
  }

  private Future<Map<Reference, RefValue>> findAgain(Map<Reference, RefValue> before) {
    before.forEach((reference, object) -> {
      if (reference.isByName()) {
        reference.renew(Reference.target(object));
      }
    });
    return find();
  }

  /** Two proxies of one name may have looked it up at different times. */
  private static boolean meanTwoOfOneName(Map<Reference, RefValue> found) {
    Map<String, Long> incarnations = new HashMap<>();
    return found.values().stream().anyMatch(object ->
        incarnations.computeIfAbsent(object.name(), first -> object.incarnation()) != object.incarnation());
  }

  RecordedCalls calls() {
    return calls;
  }

  /** @throws BadArguments if a result was asked for that no call takes */
  void requireUsed() {
    if (!used.isEmpty()) {
      throw new BadArguments("the result of a call was not passed to another one");
    }
  }
}
