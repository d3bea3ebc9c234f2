package io.holdfast.python;

import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.call.CommonNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Iteration;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes a new object for a client that called a typeid, such as {@code m.dict()}. */
final class Creation {
  private final PythonSetup setup;
  private final EventLoop loop;
  private final String typeid;
  private final Adapter adapter;
  private final DictValue declared;
  private final List<Value> positional;
  private final Map<String, Value> named;
  private Value[] bound;

  /**
   * @param loop runs the object
   * @param typeid as the client called it
   * @param declared options from the declaration of the typeid; they win over what the arguments say
   */
  Creation(PythonSetup setup, EventLoop loop, String typeid, Adapter adapter, DictValue declared,
      List<Value> positional, Map<String, Value> named) {
    this.setup = setup;
    this.loop = loop;
    this.typeid = typeid;
    this.adapter = adapter;
    this.declared = declared;
    this.positional = positional;
    this.named = named;
  }

  void bind(Signature signature) {
    bound = signature.bind(positional, named);
  }

  Value argument(int index) {
    return bound[index];
  }

  Value[] arguments() {
    return bound;
  }

  PythonSetup setup() {
    return setup;
  }

  /** Makes an anonymous object of that type. */
  Future<Referent> make(String type, Object... options) {
    return setup.objects().createOn(loop, type, merged(DictValue.of(options), declared))
        .map(object -> Referent.object(typeid, adapter, object, true));
  }

  /** The options of both; those of the second win. */
  static DictValue merged(DictValue options, DictValue winning) {
    if (winning.entries().isEmpty()) {
      return options;
    }
    Map<Value, Value> all = new LinkedHashMap<>(options.entries());
    all.putAll(winning.entries());
    return new DictValue(all);
  }

  /** Something that only this entrance has. */
  Referent own(RefValue object, Object own, List<String> holds) {
    return Referent.own(setup.table().newIdent(), typeid, adapter, object, own, holds);
  }

  /** The made object after one operation on it; it is dropped again when that fails. */
  Future<Referent> after(Referent made, String operation, Value... arguments) {
    String name = made.object().name();
    return setup.objects().call(Caller.anonymous(), name, operation, Arguments.positional(arguments)).map(made)
        .recover(e -> setup.objects().call(Caller.anonymous(), name, CommonNames.REMOVAL, Arguments.none())
            .transform(dropped -> Future.failedFuture(e)));
  }

  Future<Value> iterable(int index) {
    return setup.contents().iterable(bound[index], Caller::anonymous, Iteration.LONGEST_KEPT);
  }

  Future<Value> mapping(int index) {
    return setup.contents().mapping(bound[index], Caller::anonymous, Iteration.LONGEST_KEPT);
  }

  /** The object that the host says it has made or found. */
  static RefValue reference(Value created) {
    DictValue dict = (DictValue) created;
    return new RefValue(((StringValue) dict.get("name")).value(), ((StringValue) dict.get("type")).value(),
        ((IntValue) dict.get("incarnation")).value());
  }
}
