package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.fields.FieldLayout.Scalar;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.SocketAddressImpl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;

/**
 * The addresses of Vert.x. They are data once a call has put them somewhere. Until then, they are the configuration
 * of a node, and each node's factory supplies its own, as it does a client.
 */
final class StoredAddresses {
  /** No class has these names, so a host that stores no addresses refuses the state. */
  private static final String SOCKET = "Vert.x SocketAddress";
  private static final String AUTHORITY = "Vert.x HostAndPort";
  private static final Map<String, Scalar> BY_NAME = Map.of(
      SOCKET, new Scalar(SocketAddress.class, StoredAddresses::partsOfSocket, StoredAddresses::socket),
      AUTHORITY, new Scalar(HostAndPort.class,
          address -> Value.list(Value.of(((HostAndPort) address).host()), Value.of(((HostAndPort) address).port())),
          parts -> HostAndPort.create(text(parts, 0), port(parts))));

  private StoredAddresses() {
  }

  static boolean include(Object object) {
    return object instanceof SocketAddressImpl
        || object instanceof HostAndPort && object.getClass().getName().startsWith("io.vertx.");
  }

  /** Whether a field of this type holds an address, or an array, collection or map of them. */
  static boolean areDeclared(JavaType declared) {
    Class<?> type = (declared.isContainerType() ? Bounds.itemType(declared) : declared).getRawClass();
    return type == SocketAddress.class || type == HostAndPort.class;
  }

  static Value write(Object address) {
    String name = address instanceof SocketAddress ? SOCKET : AUTHORITY;
    return DictValue.of(StateKeys.CLASS, name, StateKeys.VALUE, BY_NAME.get(name).write().apply(address));
  }

  /** Returns null for any other name. */
  static Scalar named(String name) {
    return BY_NAME.get(name);
  }

  /** A path; a host and a port; or a name that may be null, a port and the bytes of an IP address. */
  private static Value partsOfSocket(Object object) {
    SocketAddressImpl address = (SocketAddressImpl) object;
    if (address.isDomainSocket()) {
      return Value.of(address.path());
    }
    return address.ipAddress() == null ? Value.list(Value.of(address.host()), Value.of(address.port()))
        : Value.list(address.hostName() == null ? Value.none() : Value.of(address.hostName()),
            Value.of(address.port()), new BytesValue(address.ipAddress().getAddress()), Value.of(address.host()));
  }

  private static SocketAddress socket(Value parts) {
    if (parts instanceof StringValue path) {
      return SocketAddress.domainSocketAddress(path.value());
    }
    List<Value> all = ((ListValue) parts).items();
    if (all.size() == 2 || all.get(0) == Value.none()) { // the host of the latter is its IP address as text
      String host = text(parts, all.size() == 2 ? 0 : 3);
      return port(parts) < 0 ? SocketAddress.sharedRandomPort(-port(parts), host)
          : SocketAddress.inetSocketAddress(port(parts), host);
    }
    try {
      return SocketAddress.inetSocketAddress(new InetSocketAddress(
          InetAddress.getByAddress(text(parts, 0), ((BytesValue) all.get(2)).value()), port(parts)));
    } catch (UnknownHostException wrongLength) {
      throw new IllegalArgumentException(wrongLength);
    }
  }

  private static String text(Value parts, int place) {
    return ((StringValue) ((ListValue) parts).items().get(place)).value();
  }

  private static int port(Value parts) {
    return Math.toIntExact(((IntValue) ((ListValue) parts).items().get(1)).value());
  }
}
