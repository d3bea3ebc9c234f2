package io.holdfast.types.lock;

import io.holdfast.model.ClientId;
import io.holdfast.object.Holder;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;

/** Shows holders in messages. */
final class Holders {
  private static final int SHOWN_OF_NAME = 60;

  private Holders() {
  }

  static String shown(Holder holder) {
    return "'" + name(holder) + "' of client " + ClientId.of(holder.session());
  }

  static Value described(Holder holder) {
    return DictValue.of("holder", name(holder), "client", ClientId.of(holder.session()));
  }

  private static String name(Holder holder) {
    String name = holder.name();
    return name.length() <= SHOWN_OF_NAME ? name : name.substring(0, SHOWN_OF_NAME) + "…";
  }
}
