package io.holdfast.api;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Puts the names and the docs of users' classes into TypeScript, so that none of them becomes code. */
final class TypeScriptText {
  private static final Pattern WORD = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  /** Controls, line separators, halves of surrogate pairs, and what is invisible or turns the direction of writing. */
  private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");
  private static final Set<String> RESERVED = Set.of(("arguments await break case catch class const continue debugger "
      + "default delete do else enum eval export extends false finally for function if implements import in instanceof "
      + "interface let new null package private protected public return static super switch this throw true try typeof "
      + "var void while with yield").split(" "));

  private TypeScriptText() {
  }

  static String literal(String text) {
    return "'" + visible(text.replace("\\", "\\\\").replace("'", "\\'")) + "'";
  }

  /** A method {@code new} without quotes would be a constructor. */
  static String property(String name) {
    return WORD.matcher(name).matches() && !name.equals("new") ? name : literal(name);
  }

  /** Arguments go by position, so the name of a parameter may change. */
  static String parameter(String name) {
    return RESERVED.contains(name) ? name + "_" : UniqueNames.identifier(name);
  }

  /** Returns {@code CartLine} for {@code cart_line}. No keyword begins with a capital. */
  static String typeName(String name) {
    String joined = Pattern.compile("(?:^|_+)([A-Za-z])").matcher(UniqueNames.identifier(name))
        .replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));
    return UniqueNames.identifier(joined);
  }

  /** Returns whole lines, or nothing for an empty text. */
  static String comment(String text, String indent) {
    List<String> lines = text.strip().lines().map(line -> visible(line.replace('\t', ' ')).replace("*/", "*\\/"))
        .toList();
    return lines.isEmpty() ? "" : lines.size() == 1 ? indent + "/** " + lines.get(0) + " */\n"
        : lines.stream().map(line -> (indent + " * " + line).stripTrailing() + "\n")
            .collect(Collectors.joining("", indent + "/**\n", indent + " */\n"));
  }

  private static String visible(String text) {
    return UNSEEN.matcher(text).replaceAll(found -> Matcher.quoteReplacement(found.group().chars()
        .mapToObj(unit -> String.format("\\u%04x", unit)).collect(Collectors.joining())));
  }
}
