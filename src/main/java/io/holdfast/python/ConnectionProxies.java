package io.holdfast.python;

import io.holdfast.pickle.ProxyForm;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between references and the proxies in the pickles of one connection. An object whose proxy was in a pickle
 * may be held by another object from then on, so it is marked as escaped.
 */
final class ConnectionProxies implements ProxyTable {
  /** Ends the name of a connection whose worker makes a proxy of any reference, also without knowing its methods. */
  private static final String OF_WORKER = "|references";
  /** The typeid of such a proxy has the type and the incarnation, because this host may know nothing of the object. */
  private static final Pattern OF_REFERENCE = Pattern.compile("([^*]{1,255})\\*(\\d{1,18})");

  private final Typeids typeids;
  private final Value address;
  private boolean isOfWorker;

  /** @param address the server's, as the connection sees it */
  ConnectionProxies(Typeids typeids, Value address) {
    this.typeids = typeids;
    this.address = address;
  }

  /** Reads the name that the client has given its connection, and returns the part that is for people. */
  String introduce(String name) {
    isOfWorker = name.endsWith(OF_WORKER);
    return isOfWorker ? name.substring(0, name.length() - OF_WORKER.length()) : name;
  }

  @Override
  public boolean isOfReference(String typeid) {
    return OF_REFERENCE.matcher(typeid).matches();
  }

  @Override
  public RefValue reference(String typeid, String id, Value spelled) {
    Referent referent = typeids.find(id);
    if (referent == null || !referent.escape()) {
      Matcher whole = OF_REFERENCE.matcher(typeid);
      return whole.matches() ? new RefValue(id, whole.group(1), Long.parseLong(whole.group(2))) : null;
    }
    if (spelled != null) {
      referent.address = spelled;
    }
    return referent.reference();
  }

  @Override
  public ProxyForm proxy(RefValue reference) {
    Referent referent = typeids.ofReference(reference);
    String whole = isOfWorker && reference.incarnation() > 0 ? reference.type() + "*" + reference.incarnation() : null;
    if (referent == null) {
      return whole == null ? null : new ProxyForm(ProxyForm.MANAGERS, ProxyForm.MANAGERS, Adapter.AUTO_PROXY, whole,
          address, reference.name(), DictValue.of());
    }
    referent.escape();
    Adapter adapter = referent.adapter();
    Value spelled = referent.address;
    boolean auto = adapter.proxy().equals(Adapter.AUTO_PROXY);
    return new ProxyForm(ProxyForm.MANAGERS, ProxyForm.MANAGERS, adapter.proxy(),
        whole == null ? referent.typeid() : whole, spelled == null ? address : spelled, referent.ident(),
        auto ? DictValue.of("exposed", Reply.names(adapter.exposed())) : DictValue.of());
  }
}
