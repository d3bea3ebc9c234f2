package io.holdfast.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.system.RemovedSettings;
import io.holdfast.value.BadJson;
import io.holdfast.value.HandwrittenJson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a configuration file into {@link Settings}. It goes on after an error, so that all are reported together. */
final class SettingsFile {
  private static final int MAX_BYTES = 1 << 20;

  private final Settings settings;
  private final String shown;

  /** @param shown the file as the user named it */
  SettingsFile(Settings settings, String shown) {
    this.settings = settings;
    this.shown = shown;
  }

  void read(Path file) {
    read(() -> content(file));
  }

  void read(Supplier<byte[]> content) {
    try {
      readObject(parse(content.get()), "");
    } catch (UsageException unreadable) {
      settings.problem(unreadable);
    }
  }

  private byte[] content(Path file) {
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException e) {
      throw new UsageException("--config: cannot read '" + shown + "': " + AuthKey.reason(e)
          + "; give a JSON file like conf/holdfast.json");
    }
    if (content.length > MAX_BYTES) {
      throw new UsageException("--config: '" + shown + "' is longer than " + MAX_BYTES
          + " bytes, the limit for a configuration");
    }
    return content;
  }

  private JsonNode parse(byte[] content) {
    JsonNode root;
    try {
      root = HandwrittenJson.read(content);
    } catch (BadJson e) {
      throw new UsageException(shown + ": " + e.getMessage() + "; see conf/holdfast.json for an example");
    }
    if (!root.isObject()) {
      throw new UsageException(shown + ": not a JSON object; see conf/holdfast.json for an example");
    }
    return root;
  }

  private void readObject(JsonNode object, String prefix) {
    for (Map.Entry<String, JsonNode> entry : object.properties()) {
      String key = prefix + entry.getKey();
      try {
        readEntry(key, entry.getValue(), prefix);
      } catch (UsageException problem) {
        settings.problem(problem);
      }
    }
  }

  private void readEntry(String key, JsonNode value, String prefix) {
    Optional<Setting> setting = Arrays.stream(Setting.values()).filter(one -> one.key().equals(key)).findFirst();
    Optional<String> removed = value.isObject() ? Optional.empty() : RemovedSettings.refusalOf(key);
    if (setting.isPresent()) {
      settings.put(setting.get(), read(setting.get(), value, shown + ": " + key), shown + ": " + key);
    } else if (removed.isPresent()) {
      throw new UsageException(shown + ": " + removed.get());
    } else if (Arrays.stream(Setting.values()).anyMatch(one -> one.key().startsWith(key + "."))) {
      if (!value.isObject()) {
        throw UsageException.of(shown + ": " + key, value, "use an object with " + keysBelow(key + "."));
      }
      readObject(value, key + ".");
    } else {
      throw new UsageException(shown + ": unknown setting " + UsageException.shown(key) + "; the settings "
          + (prefix.isEmpty() ? "are " : "below '" + prefix.substring(0, prefix.length() - 1) + "' are ")
          + keysBelow(prefix));
    }
  }

  private static Object read(Setting setting, JsonNode node, String source) {
    return node.isNull() && setting.absent() == null ? null : setting.kind().read(node, source);
  }

  private static String keysBelow(String prefix) {
    return String.join(", ", Arrays.stream(Setting.values()).map(Setting::key).filter(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()).replaceAll("\\..*", "")).distinct().sorted().toList());
  }
}
