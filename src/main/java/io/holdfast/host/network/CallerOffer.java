package io.holdfast.host.network;

import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * How nodes of a clustered Vert.x that have no host can connect to a host with the cluster's secret. The host publishes
 * it at {@value #OFFERS} while it reaches a leader: every second, when it changes, and after a message to {@value
 * #ASK}.
 *
 * @param id differs for each start of the host; its {@link BusChannels} have this id
 * @param cluster the id of its log; empty if it has none
 * @param port that of its log; 0 if the frames must take the event bus
 * @param leads whether it leads partition 0
 */
@ApiStatus.Internal
public record CallerOffer(String id, String cluster, String host, int port, long leaseMs, boolean leads) {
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
      return Optional.of(new CallerOffer(text(json, "id"), json.getString("cluster", ""), text(json, "host"),
          Math.clamp(json.getInteger("port"), 0, 0xffff), json.getLong("lease"), json.getBoolean("leads")));
    } catch (RuntimeException malformed) {
      return Optional.empty();
    }
  }

  private static String text(JsonObject json, String field) {
    return Objects.requireNonNull(json.getString(field), field);
  }

  public JsonObject write() {
    return JsonObject.of("id", id, "cluster", cluster, "host", host, "port", port, "lease", leaseMs, "leads", leads);
  }

  /**
   * Where the host with that id answers with the key for its handshake. Whoever can send on the event bus may call
   * every object anyway. One who can only listen, as through a SockJS bridge, may not, so the key is not published.
   */
  public static String keyAddress(String id) {
    return ASK + ".key." + id;
  }
}
