package io.holdfast.server.settings;

import io.holdfast.error.HoldfastException;
import io.holdfast.python.Template;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * {@code NAME=KIND[,option=value…]}: an object that the host makes at its start, or objects that it makes when Python
 * clients ask for them, see {@link Template}. An option's value is JSON if it parses, else text; a comma inside JSON
 * brackets or quotes does not separate.
 *
 * @param name as given, with its parameters
 * @param kind a type's name, or a class's
 * @param text as given
 * @param source the option, or the file and key, that the text comes from
 */
@ApiStatus.Internal
public record Declaration(String name, String kind, DictValue options, String text, String source) {

  /**
   * @param kindWord stands for the kind in errors: {@code TYPE} or {@code CLASS}
   * @throws UsageException naming the option, the value and what is allowed
   */
  public static Declaration parse(String text, String kindWord, String source) {
    int equals = endOfName(text);
    String form = "use NAME=" + kindWord + "[,option=value…]";
    if (equals < 1) {
      throw UsageException.of(source, text, form);
    }
    return parse(text.substring(0, equals).strip(), text.substring(equals + 1), text, form, source);
  }

  /**
   * The declaration of one object.
   *
   * @param type {@code TYPE[,option=value…]}
   */
  public static Declaration ofObject(String name, String type, String source) {
    return parse(name, type, type, "use TYPE[,option=value…]", source);
  }

  private static Declaration parse(String name, String kindAndOptions, String text, String form, String source) {
    List<String> parts = split(kindAndOptions);
    String kind = parts.get(0).strip();
    if (kind.isEmpty() || name.isEmpty()) {
      throw UsageException.of(source, text, form);
    }
    Map<Value, Value> options = new LinkedHashMap<>();
    for (String option : parts.subList(1, parts.size())) {
      int sign = option.indexOf('=');
      if (sign < 1) {
        throw UsageException.of(source, text, form + "; '" + option + "' is not an option=value");
      }
      String key = option.substring(0, sign).strip();
      if (options.put(new StringValue(key), ArgumentText.value(option.substring(sign + 1).strip(), source)) != null) {
        throw UsageException.of(source, text, "give the option " + key + " once");
      }
    }
    return new Declaration(name, kind, new DictValue(options), text, source);
  }

  /** Whether it declares one object, to be made at the start. */
  public boolean isOneObject() {
    return !Template.isTemplate(name);
  }

  /**
   * What Python clients get for it.
   *
   * @param type the name of the type, which is not the kind if that is a class
   */
  public Template template(String type) {
    try {
      return Template.parse(name, type, options);
    } catch (HoldfastException e) {
      throw refused(e.getMessage());
    }
  }

  /** The error if the host cannot do it. */
  public UsageException refused(String why) {
    return UsageException.unusable(source, text, why);
  }

  /** The index of the first = that is not between parentheses; -1 without one. */
  private static int endOfName(String text) {
    int open = text.indexOf('(');
    int first = text.indexOf('=');
    if (open < 0 || first < open) {
      return first;
    }
    int end = text.indexOf(")=", open);
    return end < 0 ? -1 : end + 1;
  }

  private static List<String> split(String text) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    boolean quoted = false;
    int start = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quoted && c == '\\') {
        i++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && (c == '[' || c == '{')) {
        depth++;
      } else if (!quoted && (c == ']' || c == '}')) {
        depth--;
      } else if (!quoted && depth <= 0 && c == ',') {
        parts.add(text.substring(start, i));
        start = i + 1;
      }
    }
    parts.add(text.substring(start));
    return parts;
  }
}
