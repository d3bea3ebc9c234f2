package io.holdfast.python;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.host.Host;
import io.holdfast.object.Clock;
import io.holdfast.pickle.Seal;
import io.holdfast.value.Value;
import io.holdfast.wire.ConnectionLimiter;
import io.vertx.core.Future;

/**
 * What all connections of an entrance share.
 *
 * @param clock measures the time limits
 * @param seal tells instances that came in as pickles from those that others have spelled
 * @param objects calls the host and its objects
 * @param table finds what proxies refer to
 * @param typeids what can be created
 * @param contents reads objects that are arguments
 * @param holds knows which connections hold declared locks
 */
record PythonSetup(Host host, PythonOptions options, Clock clock, ConnectionLimiter limiter, Seal seal,
    PythonCalls objects, ObjectTable table, Typeids typeids, Contents contents, ProxyHolds holds) {

  /**
   * What a client's proxy refers to. A named object is also found by a proxy that is older than this host's process.
   * Fails with a KeyError when there is none.
   */
  Future<Referent> find(String spelled) {
    String ident = ObjectTable.withoutNumber(spelled);
    Referent known = table.find(ident);
    if (known != null) {
      return Future.succeededFuture(known);
    }
    int arguments = ident.indexOf('/'); // of get_queue('a') the name is get_queue/a
    String typeid = arguments < 0 ? ident : ident.substring(0, arguments);
    return objects.host("find", Value.of(ident)).map(Creation::reference)
        .compose(object -> typeids.referent(typeid, object, false)).map(table::known)
        .recover(e -> Future.failedFuture(e instanceof NoSuchObject || e instanceof ObjectGone
            || e instanceof BadArguments ? ObjectTable.unknown(ident) : e));
  }
}
