package io.holdfast.client.bridge;

import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Base64;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a host says at the end of the handshake. With it, a client can resume the session.
 *
 * @param isInCluster then the host may refuse a call that another host has run before
 * @param node the id of the host in its cluster; empty if it has none
 * @param isBinary whether the host reads the tails of frames
 * @param mostCalls how many unanswered calls the host accepts at a time
 */
@ApiStatus.Internal
public record Welcome(String session, byte[] secret, long leaseMs, boolean isResumed, boolean isInCluster,
    Optional<String> node, long mostCalls, long spareCalls, boolean isBinary) {

  /** @throws IllegalArgumentException if the session, its secret or the number of spare calls is missing */
  public static Welcome of(DictValue answer) {
    return new Welcome(text(answer, "session"), bytes(answer, "secret"), integer(answer, "lease", 0),
        isSet(answer, "resumed"), isSet(answer, "cluster"),
        answer.get("node") instanceof StringValue id ? Optional.of(id.value()) : Optional.empty(),
        integer(answer, "calls", Long.MAX_VALUE), integer(answer, "spare_calls"), isSet(answer, "binary"));
  }

  private static boolean isSet(DictValue dict, String key) {
    return Value.of(true).equals(dict.get(key));
  }

  private static String text(DictValue dict, String key) {
    if (dict.get(key) instanceof StringValue text) {
      return text.value();
    }
    throw new IllegalArgumentException("\"" + key + "\" is missing");
  }

  private static long integer(DictValue dict, String key) {
    if (dict.get(key) instanceof IntValue number) {
      return number.value();
    }
    throw new IllegalArgumentException("\"" + key + "\" is missing");
  }

  public static byte[] bytes(DictValue dict, String key) {
    return Base64.getDecoder().decode(text(dict, key));
  }

  public static long integer(DictValue dict, String key, long absent) {
    return dict.get(key) instanceof IntValue number ? number.value() : absent;
  }
}
