package io.holdfast.host.network;

import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * How nodes of a clustered Vert.x that have no host can connect to a host with the cluster's secret. The host publishes
 * it at {@value #OFFERS}: every second, when it changes, and after any message to {@value #ASK}.
 *
 * @param id differs for each start of the host; its {@link BusChannels} have this id
 * @param cluster the id of its log; empty if it has none
 * @param key for the handshake of the bridge. Whoever can read the event bus may call every object anyway
 * @param port that of its log; 0 if the frames must take the event bus
 * @param leads whether it leads partition 0
 */
@ApiStatus.Internal
public record CallerOffer(String id, String cluster, String key, String host, int port, long leaseMs, boolean leads) {
  /** Bridges refuse these addresses, as all that begin with {@code holdfast.} and are not those of objects. */
  public static final String ASK = "holdfast.callers";
  public static final String OFFERS = ASK + ".offers";
  public static final String NODE_PREFIX = ASK + ".node.";
  /** Each host with the secret listens here from early in its start, in every version. */
  public static final String ANY_HOST = BusLinks.HOSTS;
  public static final long EVERY_MS = 1_000;

  /** Empty if the message is no offer. */
  public static Optional<CallerOffer> read(Object message) {
    try {
      JsonObject json = (JsonObject) message;
      return Optional.of(new CallerOffer(text(json, "id"), json.getString("cluster", ""), text(json, "key"),
          text(json, "host"), Math.clamp(json.getInteger("port"), 0, 0xffff), json.getLong("lease"),
          json.getBoolean("leads")));
    } catch (RuntimeException malformed) {
      return Optional.empty();
    }
  }

  private static String text(JsonObject json, String field) {
    return Objects.requireNonNull(json.getString(field).isBlank() ? null : json.getString(field), field);
  }

  public JsonObject write() {
    return JsonObject.of("id", id, "cluster", cluster, "key", key, "host", host, "port", port, "lease", leaseMs,
        "leads", leads);
  }

  @Override
  public String toString() {
    return "the offer of " + host;
  }
}
