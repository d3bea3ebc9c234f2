package io.holdfast.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The kind of a setting's values.
 *
 * @param allowed what may be written, for messages and the documentation
 * @param unit of a number; empty if there is none
 * @param reading reads a value, whose place it is told, too; returns null if the value is not of this kind
 */
record SettingKind(String allowed, String unit, BiFunction<JsonNode, String, Object> reading) {
  private static final String TEXT = "text";
  private static final int LONGEST_TEXT = 4096;
  private static final int MOST_TEXTS = 10_000;

  static SettingKind text() {
    return new SettingKind(TEXT, "", (node, source) -> textOf(node));
  }

  static SettingKind optionalText() {
    return new SettingKind(TEXT + " or null", "", text().reading());
  }

  static SettingKind listening() {
    return new SettingKind("HOST:PORT or off", "", (node, source) -> {
      String text = textOf(node);
      if (text != null) {
        Endpoint.listening(text, source); // throws here, while the source is known
      }
      return text;
    });
  }

  static SettingKind logFormat() {
    return new SettingKind("text or json", "", (node, source) ->
        node.isTextual() && node.textValue().matches("text|json") ? node.textValue() : null);
  }

  static SettingKind flag() {
    return new SettingKind("true or false", "",
        (node, source) -> node.isBoolean() ? (Object) node.booleanValue() : null);
  }

  static SettingKind whole(long least, long most, String unit) {
    return new SettingKind("a whole number from " + least + " to " + most, unit,
        (node, source) -> node.isIntegralNumber() && node.canConvertToLong() && node.longValue() >= least
            && node.longValue() <= most ? (Object) node.longValue() : null);
  }

  static SettingKind optionalPort() {
    return new SettingKind("a port from 0 to 65535, or null", "", whole(0, 65_535, "").reading());
  }

  static SettingKind texts() {
    return new SettingKind("a list of texts", "", (node, source) -> {
      if (!node.isArray() || node.size() > MOST_TEXTS) {
        return null;
      }
      List<String> texts = new ArrayList<>();
      for (JsonNode item : node) {
        String text = textOf(item);
        if (text == null) {
          return null;
        }
        texts.add(text);
      }
      return List.copyOf(texts);
    });
  }

  static SettingKind patterns() {
    BiFunction<JsonNode, String, Object> texts = texts().reading();
    return new SettingKind("a list of regular expressions", "", (node, source) -> {
      Object patterns = texts.apply(node, source);
      if (patterns instanceof List<?> list) {
        for (Object pattern : list) {
          try {
            Pattern.compile((String) pattern);
          } catch (PatternSyntaxException e) {
            throw UsageException.of(source, pattern, "use Java regular expressions ("
                + e.getDescription() + ")");
          }
        }
      }
      return patterns;
    });
  }

  /** @throws UsageException if the value is not of this kind */
  Object read(JsonNode node, String source) {
    Object value = reading.apply(node, source);
    if (value != null) {
      return value;
    }
    JsonNode unquoted = unquoted(node);
    String quotes = unquoted != null && reading.apply(unquoted, source) != null ? ", without quotes"
        : (node.isNumber() || node.isBoolean()) && allowed.startsWith(TEXT) ? ", in double quotes" : "";
    throw UsageException.of(source, node.isTextual() ? node.textValue() : node, "use " + allowed + quotes);
  }

  /** The whole number or truth value that this text spells; null for all else. */
  static JsonNode unquoted(JsonNode node) {
    String text = node.isTextual() ? node.textValue().strip() : "";
    return text.matches("-?[0-9]{1,18}") ? LongNode.valueOf(Long.parseLong(text))
        : text.matches("true|false") ? BooleanNode.valueOf(text.equals("true")) : null;
  }

  private static String textOf(JsonNode node) {
    return node.isTextual() && !node.textValue().isEmpty() && node.textValue().length() <= LONGEST_TEXT
        ? node.textValue() : null;
  }
}
