package io.holdfast.python;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * What a client gets when it calls a typeid: what the host declares for it, else a new object for the typeids of a
 * {@code SyncManager}, else what a worker makes, else the existing object of that name. Thread-safe.
 */
final class Typeids {
  /** The keyword argument that has a declared object made anew. True selects no object, so it is not ambiguous. */
  private static final String FRESH = "fresh";
  private static final int LONGEST_SHOWN = 80;
  private static final int MOST_SUGGESTED = 9;

  private final PythonCalls objects;
  private final ObjectTable table;
  private final Map<String, List<Template>> declared;
  private final Map<String, Adapter> ofOtherTypes = new ConcurrentHashMap<>();

  Typeids(PythonCalls objects, ObjectTable table, List<Template> declared) {
    this.objects = objects;
    this.table = table;
    this.declared = declared.stream().collect(Collectors.groupingBy(Template::typeid));
  }

  /**
   * The object, with one reference more.
   *
   * @param loop runs the object if it is a new one
   */
  Future<Referent> create(PythonSetup setup, EventLoop loop, String typeid, List<Value> arguments,
      Map<String, Value> named) {
    List<Template> templates = declared.get(typeid);
    if (templates != null) {
      return ofDeclared(setup, loop, templates, arguments, named);
    }
    Adapter own = Adapters.ofTypeid(typeid);
    if (own != null && !own.runsCode()) {
      Creation creation = new Creation(setup, loop, typeid, own, DictValue.of(), arguments, named);
      try {
        return own.make(creation).map(table::created);
      } catch (NeedsWorkers | Raised refused) { // a program may have a class of its own with the name of a host's type
        return HostedObjects.make(setup, typeid, arguments, named).map(made -> made.orElseThrow(() -> refused));
      }
    }
    return HostedObjects.make(setup, typeid, arguments, named).compose(made -> made.isPresent()
        ? Future.succeededFuture(made.get()) : withoutWorkers(setup, loop, own, typeid, arguments, named));
  }

  /** @param own the host's own stand-in for what no worker offers; null when it has none */
  private Future<Referent> withoutWorkers(PythonSetup setup, EventLoop loop, Adapter own, String typeid,
      List<Value> arguments, Map<String, Value> named) {
    if (own != null) {
      return own.make(new Creation(setup, loop, typeid, own, DictValue.of(), arguments, named)).map(table::created);
    } else if (!arguments.isEmpty() || !named.isEmpty()) {
      throw undeclared(typeid, arguments, named);
    }
    return named(typeid, objects.host("find", Value.of(typeid)).recover(e -> Future.failedFuture(
        e instanceof NoSuchObject || e instanceof BadArguments ? undeclared(typeid, arguments, named) : e)));
  }

  private Future<Referent> ofDeclared(PythonSetup setup, EventLoop loop, List<Template> templates,
      List<Value> arguments, Map<String, Value> named) {
    Map<String, Value> selecting = new LinkedHashMap<>(named);
    boolean anew = named.get(FRESH) instanceof BoolValue && selecting.remove(FRESH).equals(Value.of(true));
    for (Template template : templates) {
      if (template.fresh()) {
        return fresh(setup, loop, template, arguments, named);
      }
      List<Value> fitting = template.fit(arguments, selecting);
      if (fitting != null) {
        boolean several = templates.stream().anyMatch(one -> one.parameters().size() > 1);
        String name = template.objectName(fitting, several);
        return named(template.typeid(), (anew ? remove(name) : Future.succeededFuture()).compose(removed ->
            objects.host("create", Value.of(template.type()), Value.of(name), template.options())));
      }
    }
    String typeid = templates.get(0).typeid();
    throw Raised.typeError(typeid + "() does not take these arguments: the host declares "
        + templates.stream().map(Template::form).collect(Collectors.joining(" and ")) + ". "
        + advice(typeid, arguments, named));
  }

  private Future<Value> remove(String name) {
    return objects.call(Caller.anonymous(), name, "drop", Arguments.none()).recover(e -> e instanceof NoSuchObject
        || e instanceof ObjectGone ? Future.succeededFuture() : Future.failedFuture(e));
  }

  // ---------------------------------------------------------------- new objects

  private Future<Referent> fresh(PythonSetup setup, EventLoop loop, Template template, List<Value> arguments,
      Map<String, Value> named) {
    Adapter adapter = Adapters.ofType(template.type());
    Future<Referent> made = adapter != null
        ? adapter.make(new Creation(setup, loop, template.typeid(), adapter, template.options(), arguments, named))
        : options(template.type(), arguments, named)
            .compose(given -> objects.createOn(loop, template.type(), Creation.merged(given, template.options())))
            .compose(object -> referent(template.typeid(), object, true));
    return made.map(table::created);
  }

  /** Arguments as options of a type that Python has no class for: those by position in the order of the options. */
  private Future<DictValue> options(String type, List<Value> arguments, Map<String, Value> named) {
    return objects.host("types").map(types -> {
      List<Value> names = optionNames((ListValue) types, type);
      if (arguments.size() > names.size()) {
        throw Raised.typeError(type + "() takes " + names.size() + " arguments at most, not " + arguments.size());
      }
      Map<Value, Value> options = new LinkedHashMap<>();
      for (int i = 0; i < arguments.size(); i++) {
        options.put(names.get(i), arguments.get(i));
      }
      named.forEach((name, value) -> {
        if (options.put(Value.of(name), value) != null) {
          throw Raised.typeError(type + "() got multiple values for argument '" + shortened(name) + "'");
        }
      });
      return new DictValue(options);
    });
  }

  private static List<Value> optionNames(ListValue types, String type) {
    return types.items().stream().map(DictValue.class::cast).filter(one -> one.get("name").equals(Value.of(type)))
        .flatMap(one -> ((ListValue) one.get("options")).items().stream())
        .map(option -> ((DictValue) option).get("name")).toList();
  }

  // ---------------------------------------------------------------- existing objects

  private Future<Referent> named(String typeid, Future<Value> found) {
    return found.map(Creation::reference).compose(object -> referent(typeid, object, false)).map(table::created);
  }

  /** The object as a client sees it who asked for that typeid. */
  Future<Referent> referent(String typeid, RefValue object, boolean counted) {
    Adapter ofPython = Adapters.ofType(object.type());
    if (ofPython != null) {
      return Future.succeededFuture(Referent.object(typeid, ofPython, object, counted));
    }
    Referent there = table.find(object.name());
    if (there != null && object.equals(there.object())) {
      return Future.succeededFuture(there); // an object of a plain class may be busy, and would answer late
    }
    return objects.call(Caller.anonymous(), object.name(), "describe", Arguments.none()).map(described -> {
      Adapter adapter = Adapters.ofOperations(object.type(), ((ListValue) ((DictValue) described).get("operations"))
          .items().stream().map(name -> ((StringValue) name).value()).toList());
      ofOtherTypes.put(object.type(), adapter);
      return Referent.object(typeid, adapter, object, counted);
    });
  }

  /** What clients know by that ident, or an object of this host with that name; null when there is neither. */
  Referent find(String spelled) {
    String ident = ObjectTable.withoutNumber(spelled);
    Referent referent = table.find(ident);
    return referent != null ? referent : objects.here(ident).map(this::ofReference).orElse(null);
  }

  /** What a reference in a value stands for; null if nothing is known of its type. */
  Referent ofReference(RefValue reference) {
    Referent referent = table.find(reference.name());
    if (referent != null) {
      return referent;
    }
    Adapter built = Adapters.ofType(reference.type());
    Adapter adapter = built != null ? built : ofOtherTypes.get(reference.type());
    return adapter == null ? null : table.known(Referent.object(adapter.typeid(), adapter, reference, false));
  }

  // ---------------------------------------------------------------- errors

  private static Raised undeclared(String typeid, List<Value> arguments, Map<String, Value> named) {
    return Raised.builtin("KeyError", "no worker offers '" + shortened(typeid) + "', and the host has no object and no "
        + "declaration of that name. If it is a class or function of yours, " + SharedPool.HOW_TO_ATTACH
        + ". For one of "
        + "the host's own types: " + advice(typeid, arguments, named));
  }

  /** The two declarations that would serve such a call. */
  private static String advice(String typeid, List<Value> arguments, Map<String, Value> named) {
    List<String> parameters = new ArrayList<>();
    for (int i = 0; i < Math.min(arguments.size(), MOST_SUGGESTED); i++) {
      parameters.add("{" + i + "}");
    }
    named.keySet().stream().limit(MOST_SUGGESTED).forEach(name -> parameters.add("{" + shortened(name) + "}"));
    String shown = shortened(typeid);
    return "Start the host with --declare '" + shown
        + (parameters.isEmpty() ? "=TYPE' for one object that all callers share"
            : "(" + String.join(",", parameters) + ")=TYPE' for one object per argument, shared by all callers")
        + ", or with --declare '" + shown + "()=TYPE' for a new object on each call. TYPE is queue, dict, list, lock …";
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "…";
  }
}
