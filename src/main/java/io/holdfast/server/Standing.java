package io.holdfast.server;

import io.holdfast.value.Keys;
import io.vertx.core.json.JsonObject;
import java.util.Objects;

/**
 * What a host without a given secret tells the others on the event bus.
 *
 * @param node its id at the cluster manager
 * @param votes whether it may be a founder of a cluster
 * @param log the cluster whose log it has or is about to join; empty if it knows none
 * @param hasOwnKey whether it has a key for clients that it must keep
 * @param secret null until it has stored one and starts with it
 * @param key null until then, and also if the user has given the key
 */
record Standing(String node, boolean votes, String log, boolean hasOwnKey, String secret, byte[] key) {
  static boolean isSecret(String text) {
    return text.matches("[0-9a-f]{64}");
  }

  /** Throws a {@link RuntimeException} for anything that {@link #toJson} has not written. */
  static Standing of(String node, JsonObject json) {
    Standing said = new Standing(node, json.getBoolean("votes"), Objects.requireNonNull(json.getString("log")),
        json.getBoolean("hasOwnKey"), json.getString("secret"), json.getBinary("key"));
    if (said.hasSecret() && !isSecret(said.secret)
        || said.key != null && (Keys.of(said.key).length == 0 || said.key.length > 2 * Keys.MAX_BYTES)) {
      throw new IllegalArgumentException("the secret or the key is malformed");
    }
    return said;
  }

  JsonObject toJson() {
    return JsonObject.of("votes", votes, "log", log, "hasOwnKey", hasOwnKey).put("secret", secret).put("key", key);
  }

  boolean hasSecret() {
    return secret != null;
  }

  boolean hasLog() {
    return !log.isEmpty();
  }

  /** Whether both could be in one cluster. */
  boolean fits(Standing other) {
    return !hasLog() || !other.hasLog() || log.equals(other.log);
  }

  Standing inCluster(String id) {
    return new Standing(node, votes, id, hasOwnKey, secret, key);
  }

  Standing with(String agreedSecret, byte[] agreedKey) {
    return new Standing(node, votes, log, hasOwnKey, agreedSecret, agreedKey);
  }

  @Override
  public String toString() {
    return "node " + node;
  }
}
