package io.holdfast.server.settings;

import io.holdfast.model.Arguments;
import io.holdfast.value.ExactJson;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Reads values that users type: JSON if it parses, else text, unless it is plainly broken JSON. */
@ApiStatus.Internal
public final class ArgumentText {
  private static final Pattern NAMED = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=(.*)", Pattern.DOTALL);

  private static final Pattern BRACKETED = Pattern.compile("\\s*(\\{.*}|\\[.*])\\s*", Pattern.DOTALL);
  /** Text with a label in front: {@code [urgent] fix it}, {@code [1, 2] are the sources}. */
  private static final Pattern LABELLED = Pattern.compile("\\s*\\[[^\\[\\]{}]*+]\\s++[^,\\]}].*", Pattern.DOTALL);
  private static final String QUOTE = "[\"'\u201c\u201e\u2018]";
  private static final String WORD = "(?:true|false|null|True|False|None|NaN|nan|-?Infinity|-?inf|undefined)";
  /** How objects and lists begin in JSON, Python and JavaScript, but sentences do not. */
  private static final Pattern DATA = Pattern.compile(
      "[\\[\\s]*+\\{\\s*+(?:" + QUOTE + "|[\\w$-]++\\s*+:\\s*+[\\w\"'\\[{-])"
          + "|\\s*+\\[[\\[\\s]*+(?:" + QUOTE + "|-?\\d[\\d.eE+]*+\\s*+(?:,|$)|" + WORD + "\\s*+(?:,|$|][\\]\\s]*+$))");

  private ArgumentText() {
  }

  /**
   * @param source the option or argument, for errors
   * @throws UsageException if the text is meant to be JSON, but is not: it must not become text silently
   */
  public static Value value(String text, String source) {
    return value(text, source, new ExactJson());
  }

  /** As above, and the digits of floats are remembered. */
  public static Value value(String text, String source, ExactJson json) {
    try {
      ValueJson.fromText(text);
    } catch (MalformedValue notStrict) {
      if (LABELLED.matcher(text).matches() || !BRACKETED.matcher(text).matches() && !DATA.matcher(text).lookingAt()) {
        return Value.of(text);
      }
    }
    try {
      return json.read(text);
    } catch (MalformedValue e) {
      if (text.indexOf('"') < 0 && !DATA.matcher(text).lookingAt()) {
        return Value.of(text);
      }
      throw UsageException.of(source, text, "it looks like JSON, but " + e.getMessage().replace("no JSON: ", "")
          + ". To give it as text, write it as JSON text, in double quotes: '\"{n: 7}\"'");
    }
  }

  /**
   * The arguments of a call, either all by position or all by name ({@code name=value}).
   *
   * @param noOptions whether none can be a misspelled option
   * @throws UsageException if they are mixed or a name comes twice
   */
  public static Arguments arguments(List<String> texts, boolean noOptions) {
    return arguments(texts, noOptions, text -> value(text, "ARG"));
  }

  /** As above, with another reader for each value. */
  public static Arguments arguments(List<String> texts, boolean noOptions, Function<String, Value> reader) {
    List<Value> positional = new ArrayList<>();
    Map<String, Value> byName = new LinkedHashMap<>();
    for (String text : texts) {
      Matcher named = NAMED.matcher(text);
      if (named.matches()) {
        if (byName.put(named.group(1), reader.apply(named.group(2))) != null) {
          throw UsageException.of("ARG", text, "give '" + named.group(1) + "' once");
        }
      } else if (!noOptions && text.startsWith("-") && !isNumber(text)) {
        throw UsageException.of("ARG", text, "write -- before the object's name if an argument begins with -; for "
            + "options see 'holdfast call --help'");
      } else {
        positional.add(reader.apply(text));
      }
      if (!byName.isEmpty() && !positional.isEmpty()) {
        throw UsageException.of("ARG", text, "give all arguments by name or none; write text that contains = as "
            + "JSON, '\"a=b\"'");
      }
    }
    return byName.isEmpty() ? Arguments.positional(positional) : Arguments.named(byName);
  }

  private static boolean isNumber(String text) {
    return text.matches("-[0-9].*") && !value(text, "ARG").equals(Value.of(text));
  }
}
