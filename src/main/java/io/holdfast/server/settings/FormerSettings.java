package io.holdfast.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Settings of version 0.1 that have another name now, or none. A file that has them works, and gets a hint. */
final class FormerSettings {
  private static final Set<String> WITHOUT_EFFECT = Set.of("journal.shards", "spinMicros",
      "limits.bridge.strangerFrameBytes", "access.reloadMs");

  private final Settings settings;
  private final String file;
  private final List<String> ignored = new ArrayList<>();

  FormerSettings(Settings settings, String file) {
    this.settings = settings;
    this.file = file;
  }

  /** Takes the value if the key is a former setting with a value as it had. @return whether it is */
  boolean take(String key, JsonNode value) {
    if (WITHOUT_EFFECT.contains(key)) {
      ignored.add(key);
    } else if (FormerLimits.isOne(key)) {
      settings.formerLimits().put(key, value, file + ": " + key);
    } else if (key.equals("http") && value.isTextual()) {
      renamed(key, Setting.HTTP, value);
    } else if (key.equals("cluster") && (value.isTextual() || value.isNull())) {
      if (value.isTextual()) {
        settings.put(Setting.CLUSTER, value.textValue(), file + ": cluster"); // FormerCluster gives the hint
      }
    } else if (key.equals("clusterHost") && value.isTextual()) {
      settings.formerClusterHost(value.textValue());
    } else {
      return false;
    }
    return true;
  }

  private void renamed(String key, Setting now, JsonNode value) {
    String source = file + ": " + key;
    settings.put(now, now.kind().read(value, source), source);
    settings.warn(source + " is called " + now.key() + " now; the old name still works");
  }

  /** Adds one warning about all settings that have no effect, and one about the former limits. */
  void warn() {
    List<String> limits = settings.formerLimits().keys();
    if (!limits.isEmpty()) {
      settings.warn(file + ": limits of version 0.1 still apply, but few hosts need them; remove those that you have "
          + "not changed: " + String.join(", ", limits));
    }
    if (!ignored.isEmpty()) {
      settings.warn(file + ": remove " + String.join(", ", ignored) + ". " + (ignored.size() == 1 ? "This setting has"
          : "These settings have") + " no effect any more: the host uses values that suit every load");
    }
  }
}
