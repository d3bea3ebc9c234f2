package io.holdfast.value;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads JSON that people write: with comments, commas behind the last item, and the byte order mark that editors add.
 * An error says in a sentence what to change, and where. It never quotes a value, because that may be a key.
 */
@ApiStatus.Internal
public final class HandwrittenJson {
  private static final JsonMapper MAPPER = JsonMapper.builder()
      .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
      .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS,
          JsonReadFeature.ALLOW_TRAILING_COMMA)
      .build();
  private static final Pattern DUPLICATE = Pattern.compile("Duplicate field '(.{1,60})'.*", Pattern.DOTALL);
  private static final Pattern CHARACTER = Pattern.compile("Unexpected character \\('(.)'.*", Pattern.DOTALL);

  private HandwrittenJson() {
  }

  /** @throws BadJson if it is not one JSON value in UTF-8 or, with a byte order mark, in UTF-16 */
  public static JsonNode read(byte[] content) {
    SavedText saved = SavedText.of(content);
    if (!saved.isWhole()) {
      throw new BadJson(saved.problem());
    }
    return read(saved.text());
  }

  /** As {@link #read(byte[])}, from text. */
  public static JsonNode read(String text) {
    if (text.isBlank()) {
      throw new BadJson("it is empty; write at least {}");
    }
    try {
      return MAPPER.readTree(text);
    } catch (JacksonException e) {
      throw new BadJson((e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ", column "
          + e.getLocation().getColumnNr() + ": ") + problem(e));
    }
  }

  private static String problem(JacksonException e) {
    String said = e.getOriginalMessage();
    Matcher duplicate = DUPLICATE.matcher(said);
    Matcher character = CHARACTER.matcher(said);
    if (e instanceof JsonEOFException) {
      return "the text ends here, but a closing }, ] or \" is missing";
    } else if (e instanceof StreamConstraintsException) {
      return "this is nested too deep, or too long";
    } else if (e instanceof MismatchedInputException) {
      return "there is more after the end of the JSON value; remove it, or put everything into one pair of brackets";
    } else if (said.startsWith("Unexpected close marker")) {
      return "this bracket does not fit the one that was opened last, or none is open; check the brackets before it";
    } else if (duplicate.matches()) {
      return "'" + duplicate.group(1) + "' is given twice; keep one of them";
    } else if (said.startsWith("Unrecognized token") || said.startsWith("Non-standard token")) {
      return "this word is not allowed here; put text in double quotes. Only numbers, true, false and null have none, "
          + "and numbers are finite";
    } else if (said.startsWith("Unrecognized character escape")) {
      return "a backslash in text must be written twice: \"C:\\\\data\"";
    } else if (said.startsWith("Illegal unquoted character")) {
      return "a text must end on the line where it begins; its closing \" is missing, or it contains a tab";
    } else if (character.matches()) {
      char found = character.group(1).charAt(0);
      return found == '\'' ? "text needs double quotes, not single ones"
          : Character.isLetterOrDigit(found) ? "a comma, a colon or a double quote is missing here"
          : "unexpected " + found + "; check the commas, colons, quotes and brackets before it";
    }
    return "this is not JSON; check the commas, colons, quotes and brackets before it";
  }
}
