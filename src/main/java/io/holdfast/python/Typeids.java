package io.holdfast.python;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.References;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.wire.Replacements;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * What a client gets when it calls a typeid: what the host declares for it, else a new object for the typeids of a
 * {@code SyncManager}, else the actor of that type whose key is the argument, else what a worker makes, else the
 * existing object of that name. Thread-safe.
 */
final class Typeids {
  /** The keyword argument that has a declared object made anew. True selects no object, so it is not ambiguous. */
  private static final String FRESH = "fresh";
  private static final int LONGEST_SHOWN = 80;
  private static final int MOST_SUGGESTED = 9;

  private final PythonCalls objects;
  private final ObjectTable table;
  private final ActorTypes actors;
  private final Map<String, List<Template>> declared;
  private final Map<String, Adapter> ofOtherTypes = new ConcurrentHashMap<>();
  private final Replacements replacements = new Replacements(LoggerFactory.getLogger(Typeids.class), "");

  Typeids(PythonCalls objects, ObjectTable table, ActorTypes actors, List<Template> declared) {
    this.objects = objects;
    this.table = table;
    this.actors = actors;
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
    } else if (actors.has(typeid) && arguments.size() + named.size() > 0) {
      String key = key(arguments, named).orElseThrow(() -> takesKey(typeid));
      return named(typeid, objects.host("find", Value.of(ActorNames.of(typeid, key))));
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
      return named(typeid, actorOfLeader(typeid, arguments, named));
    }
    return named(typeid, objects.host("find", Value.of(typeid)).recover(e -> Future.failedFuture(!isMissing(e) ? e
        : actors.has(typeid) ? takesKey(typeid) : undeclared(typeid, arguments, named))));
  }

  private static boolean isMissing(Throwable failure) {
    return failure instanceof NoSuchObject || failure instanceof BadArguments;
  }

  /** Finds an actor whose class this host does not have: a host without a vote needs none. */
  private Future<Value> actorOfLeader(String typeid, List<Value> arguments, Map<String, Value> named) {
    String key = key(arguments, named).orElseThrow(() -> undeclared(typeid, arguments, named));
    return Future.succeededFuture(key).compose(text -> objects.host("find", Value.of(ActorNames.of(typeid, text))))
        .transform(found -> found.failed() && !isMissing(found.cause()) ? Future.failedFuture(found.cause())
            : found.succeeded() && ActorTypes.isActor(Creation.reference(found.result()))
                ? Future.succeededFuture(found.result()) : Future.failedFuture(undeclared(typeid, arguments, named)));
  }

  /** The only argument, if it can be the key of an actor. */
  private static Optional<String> key(List<Value> arguments, Map<String, Value> named) {
    return arguments.size() + named.size() != 1 ? Optional.empty()
        : Optional.ofNullable(Template.text(arguments.isEmpty() ? named.values().iterator().next() : arguments.get(0)));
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
        String name = actors.has(template.type()) && !objects.hasType(template.type()) && !fitting.isEmpty()
            ? template.actorName(fitting, several) : template.objectName(fitting, several);
        Future<Value> made = (anew ? remove(name) : Future.succeededFuture()).compose(removed ->
            objects.host("create", Value.of(template.type()), Value.of(name), template.options()));
        boolean isEndExpected = anew || Replacements.expiresWith(template.options());
        return named(template.typeid(), isEndExpected ? made : made.map(this::warnIfRecreated));
      }
    }
    String typeid = templates.get(0).typeid();
    throw Raised.typeError(typeid + "() does not take these arguments: the host declares "
        + templates.stream().map(Template::form).collect(Collectors.joining(" and ")) + ". "
        + advice(typeid, arguments, named));
  }

  /** A standard-library client cannot tell that its typeid has re-created an object, so the host's log says it. */
  private Value warnIfRecreated(Value answer) {
    RefValue next = Creation.reference(answer);
    Referent former = table.find(next.name());
    if (former != null && ((DictValue) answer).get("created").truth() && !next.equals(former.object())) {
      replacements.replaced(next, replacements.now(), true);
    }
    return answer;
  }

  private Future<Value> remove(String name) {
    return objects.call(Caller.anonymous(), name, CommonNames.REMOVAL, Arguments.none()).recover(e ->
        e instanceof NoSuchObject || e instanceof ObjectGone ? Future.succeededFuture() : Future.failedFuture(e));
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
    if (ActorTypes.isActor(object)) {
      return describe(object).map(described -> actors.described(typeid, object, operations(described)));
    }
    Adapter ofPython = Adapters.ofType(object.type());
    if (ofPython != null) {
      return Future.succeededFuture(Referent.object(typeid, ofPython, object, counted));
    }
    Referent there = table.find(object.name());
    if (there != null && object.equals(there.object())) {
      return Future.succeededFuture(there); // an object of a plain class may be busy, and would answer late
    }
    return describe(object).map(described -> {
      Adapter.Builder methods = Adapters.withOperations(object.type(), operations(described));
      if (described.get("renamed") instanceof DictValue renamed) {
        renamed.entries().forEach((operation, method) ->
            methods.unchecked(((StringValue) method).value(), ((StringValue) operation).value()));
      }
      if (described.get("in_worker") instanceof StringValue id) { // others of its type may have other methods
        return Referent.object(typeid, methods.shown(inWorker(id, "__repr__"), inWorker(id, "#GETVALUE")).build(),
            object, counted);
      }
      Adapter adapter = methods.build();
      ofOtherTypes.put(object.type(), adapter);
      return Referent.object(typeid, adapter, object, counted);
    });
  }

  /** A method that CPython's server has for every object, and that is no operation of the stand-in. */
  private Adapter.Method inWorker(Value id, String method) {
    return call -> objects.call(Caller.anonymous(), SharedPool.WORKERS, "invoke",
        Arguments.positional(id, Value.of(method))).map(answer -> Reply.of(((DictValue) answer).get("result")));
  }

  private Future<DictValue> describe(RefValue object) {
    return objects.call(Caller.anonymous(), object.name(), CommonNames.DESCRIPTION, Arguments.none())
        .map(DictValue.class::cast);
  }

  private static List<String> operations(DictValue described) {
    return ((ListValue) described.get("operations")).items().stream().map(name -> ((StringValue) name).value())
        .toList();
  }

  /** What clients know by that ident, or an object of this host or an actor with that name; else null. */
  Referent find(String spelled) {
    String ident = ObjectTable.withoutNumber(spelled);
    Referent referent = table.find(ident);
    return referent != null ? referent : objects.here(ident).map(this::ofReference)
        .orElseGet(() -> actors.named(ident));
  }

  /** Completes with the result when the methods of the children in it are known, which their proxies must list. */
  Future<Value> withKnownChildren(Value result) {
    Map<String, Future<?>> lookups = new HashMap<>(0);
    References.in(result, child -> {
      if (ReferenceNames.childIn(child.name()) != null && !ofOtherTypes.containsKey(child.type())) {
        lookups.computeIfAbsent(child.type(), type -> referent(type, child, false));
      }
    });
    return lookups.isEmpty() ? Future.succeededFuture(result)
        : Future.join(List.copyOf(lookups.values())).transform(known -> Future.succeededFuture(result));
  }

  /** What a reference in a value stands for; null if nothing is known of its type. */
  Referent ofReference(RefValue reference) {
    Referent referent = table.find(reference.name());
    if (referent != null) {
      return referent;
    }
    Referent actor = ActorTypes.isActor(reference) ? actors.named(reference.name()) : null;
    if (actor != null) {
      return actor;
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

  private static Raised takesKey(String type) {
    return Raised.typeError(type + "() takes one argument, the key of the actor: text or a whole number");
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
