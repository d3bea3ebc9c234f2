package io.holdfast.pickle;

import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/** Translates between proxies in pickles and references to objects. The server of the objects implements it. */
@ApiStatus.Internal
public interface ProxyTable {
  /** Knows no objects: proxies are kept as foreign values, and references are written as data. */
  ProxyTable NONE = new ProxyTable() {
    @Override
    public RefValue reference(String typeid, String id, Value address) {
      return null;
    }

    @Override
    public ProxyForm proxy(RefValue reference) {
      return null;
    }
  };

  /**
   * Returns the object that a proxy stands for, or null if this host does not have it.
   *
   * @param address as the client that pickled the proxy spells it; null when that is not known
   */
  RefValue reference(String typeid, String id, Value address);

  /** Returns the proxy for a reference, or null if Python has none for this type. */
  ProxyForm proxy(RefValue reference);

  /** Whether a proxy with this typeid was made of a reference, so that its class need not be kept. */
  default boolean isOfReference(String typeid) {
    return false;
  }
}
