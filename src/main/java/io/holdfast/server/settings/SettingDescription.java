package io.holdfast.server.settings;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** A setting, for code that takes its value from another source than JSON. */
@ApiStatus.Internal
public record SettingDescription(Setting setting) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** What a value is made of. */
  public enum Shape {
    TEXT, LISTENER, FLAG, NUMBER, MILLISECONDS, BYTES, TEXTS, QUOTAS
  }

  public Shape shape() {
    SettingKind kind = setting.kind();
    if (setting.absent() instanceof List) {
      return setting == Setting.QUOTAS ? Shape.QUOTAS : Shape.TEXTS;
    } else if (setting.absent() instanceof Boolean) {
      return Shape.FLAG;
    } else if (setting.absent() instanceof Long || kind.reading().apply(IntNode.valueOf(0), "") != null) {
      return kind.unit().equals("ms") ? Shape.MILLISECONDS : kind.unit().equals("bytes") ? Shape.BYTES : Shape.NUMBER;
    }
    return kind.allowed().equals(SettingKind.listening().allowed()) ? Shape.LISTENER : Shape.TEXT;
  }

  /** The default; null for none. */
  public Object absent() {
    return setting.absent();
  }

  public String meaning() {
    return setting.meaning();
  }

  /**
   * Checks a text, number, truth value or list as if it were in a file.
   *
   * @throws UsageException that begins with the source
   */
  public void check(Object value, String source) {
    setting.kind().read(JSON.valueToTree(value), source);
  }
}
