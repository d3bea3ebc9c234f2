package io.holdfast.python;

import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.plain.Signatures;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How the objects of one type look in Python: what their proxies are, which methods these call, and which operations
 * serve them. Immutable once built; thread-safe.
 */
final class Adapter {
  static final String AUTO_PROXY = "AutoProxy";

  /** Serves one method. What it throws or fails with is raised at the client. */
  interface Method {
    Future<Reply> call(Invocation call);
  }

  /** Makes an object from the arguments of its typeid. */
  interface Maker {
    Future<Referent> make(Creation creation);
  }

  /** A method that checks its arguments first, when it has a signature. */
  private record BoundMethod(Signature signature, Method method) {
  }

  private final String typeid;
  private final String proxy;
  private final Signature create;
  private final Maker maker;
  private final List<String> exposed;
  private final Map<String, BoundMethod> methods;
  private final Map<String, BoundMethod> others;
  private final boolean givesOnce;
  private final boolean runsCode;

  private Adapter(Builder builder) {
    typeid = builder.typeid;
    proxy = builder.proxy;
    create = builder.create;
    maker = builder.maker;
    exposed = List.copyOf(builder.exposed);
    methods = Map.copyOf(builder.methods);
    others = Map.copyOf(builder.others);
    givesOnce = builder.givesOnce;
    runsCode = builder.runsCode;
  }

  /** @param proxy the proxy class of {@code multiprocessing.managers}, or {@link #AUTO_PROXY} */
  static Builder of(String typeid, String proxy) {
    return new Builder(typeid, proxy, null);
  }

  /** As above, of a type whose declaration names its typeid. */
  static Builder of(Class<?> declaration, String proxy) {
    TypeModel type = TypeModel.of(declaration);
    return new Builder(type.python(), proxy, type);
  }

  static final class Builder {
    private final String typeid;
    private final String proxy;
    private final TypeModel type; // null when it is none of the host's
    private final List<String> exposed = new ArrayList<>();
    private final Map<String, BoundMethod> methods = new HashMap<>();
    private final Map<String, BoundMethod> others = new HashMap<>();
    private Signature create;
    private Maker maker;
    private boolean givesOnce;
    private boolean runsCode;

    private Builder(String typeid, String proxy, TypeModel type) {
      this.typeid = typeid;
      this.proxy = proxy;
      this.type = type;
    }

    /** Its typeid makes objects so. */
    Builder made(String signature, Maker by) {
      create = Signature.of(signature);
      maker = by;
      return this;
    }

    /** An exposed method; the name is what stands behind the dot of the signature. */
    Builder method(String signature, Method method) {
      String name = name(signature);
      exposed.add(name);
      methods.put(name, new BoundMethod(Signature.of(signature), method));
      return this;
    }

    /** One that newer versions of Python expose, or that no proxy is told of: it can be called. */
    Builder hidden(String signature, Method method) {
      methods.put(name(signature), new BoundMethod(Signature.of(signature), method));
      return this;
    }

    /**
     * Exposed functions of a Python class that are one operation each, with the same parameters. The type's declaration
     * says which: {@code @Operation(python = …)}.
     */
    Builder functions(String pythonClass, String... names) {
      return operations(pythonClass, names, "");
    }

    /** The same of a class that is written in C. Its methods take no keywords. */
    Builder builtins(String pythonClass, String... names) {
      return operations(pythonClass, names, "/");
    }

    private Builder operations(String pythonClass, String[] names, String last) {
      for (String name : names) {
        OperationModel operation = type.operations().stream().filter(one -> one.python().contains(name)).findFirst()
            .orElseThrow();
        String parameters = operation.parameters().stream()
            .map(one -> one.name() + (one.absent() == null ? "" : "?") + ", ").collect(Collectors.joining());
        method(pythonClass + "." + name + "(" + parameters + last + ")",
            call -> call.reply(operation.name(), call.arguments()));
      }
      return this;
    }

    /** An exposed method that passes its arguments to an operation; the operation's own name can be called too. */
    Builder unchecked(String name, String operation) {
      // A proxy in a result would connect with the key of its process, which is rarely that of the manager.
      BoundMethod bound = new BoundMethod(null,
          call -> call.operation(operation, call.given().forOverload(Signatures.UNCHAINED))
              .compose(call.setup().typeids()::withKnownChildren).map(Reply::of));
      exposed.add(name);
      methods.put(name, bound);
      methods.putIfAbsent(operation, bound);
      return this;
    }

    /** An exposed method that takes whatever arguments come. */
    Builder passed(String name, Method method) {
      exposed.add(name);
      methods.put(name, new BoundMethod(null, method));
      return this;
    }

    /** Whatever is put into it is given out once: to one client, as a queue does. */
    Builder givesOnce() {
      givesOnce = true;
      return this;
    }

    /** Its objects run the client's functions, so a worker makes them if there is one. */
    Builder runsCode() {
      runsCode = true;
      return this;
    }

    /** What can be asked of every object; null for its value when it has none to give away. */
    Builder shown(Method repr, Method value) {
      others.put("__repr__", new BoundMethod(Signature.of("object.__repr__()"), repr));
      others.put("__str__", new BoundMethod(Signature.of("object.__str__()"), repr));
      others.put("#GETVALUE", new BoundMethod(Signature.of("object.#GETVALUE()"), value));
      return this;
    }

    /** As {@link #shown}, of one that Python shows by its class and cannot pickle. */
    Builder opaque(String pythonClass) {
      return shown(call -> Future.succeededFuture(Reply.of(Value.of("<" + pythonClass + " object at "
              + PythonText.address(call.referent().ident()) + ">"))),
          call -> Future.succeededFuture(Reply.unserializable("TypeError: cannot pickle '" + pythonClass
              + "' object")));
    }

    Adapter build() {
      return new Adapter(this);
    }

    private static String name(String signature) {
      return signature.substring(signature.indexOf('.') + 1, signature.indexOf('('));
    }
  }

  /** What makes one at a SyncManager. */
  String typeid() {
    return typeid;
  }

  /** The class or function that makes its proxies. */
  String proxy() {
    return proxy;
  }

  /** Whether it may take what can be read only once. */
  boolean givesOnce() {
    return givesOnce;
  }

  /** Whether a worker should make its objects, if there is one. */
  boolean runsCode() {
    return runsCode;
  }

  /** The methods that proxies are told of. */
  List<String> exposed() {
    return exposed;
  }

  Future<Referent> make(Creation creation) {
    creation.bind(create);
    return maker.make(creation);
  }

  /** Runs the method. What is wrong with the request itself fails with {@link NotExposed}. */
  Future<Reply> call(String method, Invocation call) {
    BoundMethod bound = methods.get(method);
    if (bound == null) {
      bound = others.get(method);
      if (bound == null) {
        return Future.failedFuture(new NotExposed(method));
      }
    }
    if (bound.signature != null) {
      call.bind(bound.signature);
    }
    return bound.method.call(call);
  }

  /** The method is not one of the object's. */
  static final class NotExposed extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotExposed(String method) {
      super(method, null, false, false);
    }
  }
}
