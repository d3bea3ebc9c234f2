package io.holdfast.host.network;

import io.holdfast.host.cluster.NodeTraits;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The first frame that each side of a connection sends.
 *
 * @param run differs for each host that the node starts
 * @param address that of {@code --cluster}, as host:port
 * @param numeric the same with the IP address in place of a name
 * @param listens where it takes links, as host:port; empty if it has no log, and so no port for them
 * @param voter the name of its data directory among the voters; empty likewise
 */
record Greeting(String node, String run, String address, String numeric, String listens, String voter,
    NodeTraits traits) {
  static Greeting read(Buffer frame) {
    JsonObject json = frame.toJsonObject();
    Map<String, String> attributes = new TreeMap<>();
    json.getJsonObject("traits").forEach(each -> attributes.put(each.getKey(), (String) each.getValue()));
    return new Greeting(text(json, "node"), text(json, "run"), text(json, "address"), text(json, "numeric"),
        text(json, "listens"), text(json, "voter"), new NodeTraits(attributes));
  }

  private static String text(JsonObject json, String field) {
    return Objects.requireNonNull(json.getString(field), field);
  }

  /** For {@link Places#hear}. */
  String place() {
    return listens + " " + voter;
  }

  Buffer write() {
    return JsonObject.of("node", node, "run", run, "address", address, "numeric", numeric, "listens", listens,
        "voter", voter, "traits", new JsonObject(new TreeMap<String, Object>(traits.attributes()))).toBuffer();
  }
}
