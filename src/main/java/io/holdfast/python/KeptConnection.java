package io.holdfast.python;

import io.holdfast.pickle.PickleWriter;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;

/**
 * The answer True of an {@code acquire} whose hold ends with the connection.
 *
 * <p>Python closes a thread's connection when the process deletes its last proxy, as after {@code m.door().acquire()}.
 * It knows its proxies by a set of idents for each server. Reading this answer adds an ident that no proxy has to the
 * set of this host, so connections last as long as their threads. If Python has no such set, nothing happens.
 *
 * @param ident of the proxy that has called
 */
record KeptConnection(String ident) implements Reply {
  private static final List<String> MODULES = List.of("multiprocessing.managers", "multiprocess.managers");

  /** {@code (True, …)[0]}. */
  @Override
  public void write(PickleWriter out, Value address) {
    out.text("#RETURN").global("operator", "getitem").value(Value.of(true));
    MODULES.forEach(module -> addIdent(out, module));
    out.tuple(1 + MODULES.size()).value(Value.of(0)).tuple(2).reduce().tuple(2);
  }

  /** {@code [idents.add("holdfast") for _, idents in servers.values() if ident in idents]}. */
  private void addIdent(PickleWriter out, String module) {
    out.global("builtins", "list").global("builtins", "map");
    methodCaller(out, "add", "holdfast");
    out.global("builtins", "filter");
    methodCaller(out, "__contains__", ident);
    out.global("builtins", "map").global("operator", "itemgetter").value(Value.of(1)).tuple(1).reduce();
    out.global("operator", "methodcaller").text("values").tuple(1).reduce();
    servers(out, module);
    out.tuple(1).reduce(); // values
    out.tuple(2).reduce().tuple(2).reduce().tuple(2).reduce().tuple(1).reduce(); // map, filter, map, list
  }

  /** {@code getattr(getattr(sys.modules.get(module), "BaseProxy", None), "_address_to_local", {})}. */
  private static void servers(PickleWriter out, String module) {
    out.global("builtins", "getattr").global("builtins", "getattr");
    methodCaller(out, "get", module);
    out.global("sys", "modules").tuple(1).reduce().text("BaseProxy").value(Value.none()).tuple(3).reduce()
        .text("_address_to_local").value(DictValue.of()).tuple(3).reduce();
  }

  private static void methodCaller(PickleWriter out, String method, String argument) {
    out.global("operator", "methodcaller").text(method).text(argument).tuple(2).reduce();
  }
}
