package io.holdfast.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.host.HostOptions;
import io.holdfast.host.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Reads the setting {@code quotas}. */
final class QuotaSettings {
  private static final int MOST = 1_000;

  static final SettingKind KIND = new SettingKind("a list of at most " + MOST + " quotas", "", QuotaSettings::read);

  private QuotaSettings() {
  }

  private static List<Quota> read(JsonNode list, String source) {
    if (!list.isArray() || list.size() > MOST) {
      return null;
    }
    List<Quota> quotas = new ArrayList<>();
    try {
      list.forEach(node -> quotas.add(quota(node, source)));
      return new HostOptions().setQuotas(quotas).getQuotas();
    } catch (IllegalArgumentException e) {
      throw new UsageException(source + ": " + e.getMessage());
    }
  }

  private static Quota quota(JsonNode node, String source) {
    String key = node.has("user") ? "user" : "names";
    if (!node.path(key).isTextual() || node.path(key).textValue().isEmpty()) {
      throw malformed(node, source);
    }
    String whose = node.path(key).textValue();
    Quota quota = node.has("user") ? Quota.ofUser(whose) : Quota.ofNames(whose);
    Map<String, LongConsumer> limits = Map.of("objects", quota::setObjects, "items", quota::setItems,
        "bytes", quota::setBytes);
    for (Map.Entry<String, JsonNode> part : node.properties()) {
      JsonNode most = part.getValue();
      if (limits.containsKey(part.getKey()) && most.isIntegralNumber() && most.canConvertToLong()) {
        limits.get(part.getKey()).accept(most.longValue());
      } else if (limits.containsKey(part.getKey()) && SettingKind.unquoted(most) != null) {
        throw UsageException.of(source + ": " + part.getKey(), most.textValue(), "use a whole number, without quotes");
      } else if (!part.getKey().equals(key)) {
        throw malformed(node, source);
      }
    }
    return quota;
  }

  private static UsageException malformed(JsonNode node, String source) {
    return UsageException.of(source, node, "use an object with either \"names\" or \"user\", and whole numbers for any "
        + "of \"objects\", \"items\" and \"bytes\"");
  }
}
