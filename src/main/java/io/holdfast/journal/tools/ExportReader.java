package io.holdfast.journal.tools;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.Removed;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.journal.tools.ExportLine.AnswerLine;
import io.holdfast.journal.tools.ExportLine.DropLine;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.ExportLine.FactLine;
import io.holdfast.journal.tools.ExportLine.HeaderLine;
import io.holdfast.journal.tools.ExportLine.ObjectLine;
import io.holdfast.journal.tools.ExportLine.PausedLine;
import io.holdfast.journal.tools.ExportLine.ProgressLine;
import io.holdfast.journal.tools.ExportLine.SchemasLine;
import io.holdfast.journal.tools.ExportLine.SessionLine;
import io.holdfast.journal.tools.ExportLine.TypeLine;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.SavedText;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads an export line by line, in any order of lines. The caller checks the order. The export may be compressed with
 * gzip, and may have what editors add: a byte order mark, other line ends, and empty lines at its end.
 */
@ApiStatus.Internal
public final class ExportReader {
  private static final List<String> KINDS = List.of("holdfast", "type", "session", "drop", "object", "progress",
      "answer", "fact", "end", "schemas", "paused");

  private static final byte[] LAST_LINE = "{\"end\"".getBytes(StandardCharsets.US_ASCII);

  private InputStream in;
  private final int mostLineBytes;
  private long line;
  private Map<String, Value> fields;
  private final Set<String> known = new LinkedHashSet<>(); // the keys that such a line may have

  public ExportReader(InputStream in) {
    this(in, ExportWriter.MOST_LINE_BYTES);
  }

  /** @param mostLineBytes the longest permitted line, in bytes */
  public ExportReader(InputStream in, int mostLineBytes) {
    this.in = new BufferedInputStream(in, 1 << 16);
    this.mostLineBytes = mostLineBytes;
  }

  /** Returns an error about the last line that was read. */
  public BadExport bad(String why) {
    return new BadExport(line, why);
  }

  /** The number of the last line that was read, from 1. */
  public long line() {
    return line;
  }

  /**
   * Reads the next line.
   *
   * @throws BadExport if there is none or it is malformed
   */
  public ExportLine next() throws IOException {
    byte[] bytes = line == 0 ? firstLine() : bytes();
    try {
      fields = fields(bytes);
      ExportLine read = read();
      for (String key : fields.keySet()) {
        if (!known.contains(key)) {
          throw new MalformedValue("it has a key '" + shown(key) + "'; allowed are " + known);
        }
      }
      return read;
    } catch (MalformedValue | IllegalArgumentException e) {
      SavedText saved = SavedText.of(bytes);
      throw bad(saved.isWhole() ? e.getMessage() : saved.advice());
    }
  }

  private byte[] firstLine() throws IOException {
    if (isCompressed()) {
      in = new BufferedInputStream(new GZIPInputStream(in), 1 << 16);
    }
    byte[] first = bytes();
    if (SavedText.isWide(first)) {
      throw bad("the export was saved as UTF-16, as PowerShell's > does; save it as UTF-8");
    }
    return SavedText.withoutMark(first);
  }

  private boolean isCompressed() throws IOException {
    in.mark(2);
    int start = in.read() | in.read() << 8;
    in.reset();
    return start == GZIPInputStream.GZIP_MAGIC;
  }

  /** Whether nothing but white space follows. */
  public boolean atEnd() throws IOException {
    int next;
    do {
      next = in.read();
    } while (next == '\n' || next == '\r' || next == ' ' || next == '\t');
    return next < 0;
  }

  private byte[] bytes() throws IOException {
    line++;
    RecordOutput bytes = new RecordOutput(256);
    while (true) {
      int next = in.read();
      if (next == '\n') {
        return bytes.toBytes();
      } else if (next < 0) {
        byte[] last = bytes.toBytes();
        if (Arrays.mismatch(last, LAST_LINE) == LAST_LINE.length) { // some editors remove the last newline
          return last;
        }
        throw bad(bytes.length() == 0 ? "the export is incomplete: its last line must begin with {\"end\""
            : "it has no newline: the export is incomplete");
      } else if (bytes.length() >= mostLineBytes) {
        throw bad("it is longer than " + mostLineBytes + " bytes, the longest line allowed");
      }
      bytes.octet(next);
    }
  }

  private static Map<String, Value> fields(byte[] bytes) throws IOException {
    Map<String, Value> fields = new LinkedHashMap<>();
    try (JsonParser json = ValueJson.FACTORY.createParser(bytes)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw new MalformedValue("it is not a JSON object; each line must be one, and its first key one of " + KINDS);
      }
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        json.nextToken();
        if (fields.put(name, ValueJson.read(json)) != null) {
          throw new MalformedValue("it has the key '" + name + "' twice");
        }
      }
      if (json.nextToken() != null) {
        throw new MalformedValue("there is more text after the JSON object; each line must hold exactly one");
      }
    } catch (IOException e) {
      throw ValueJson.malformed(e);
    }
    return fields;
  }

  private ExportLine read() {
    String kind = fields.isEmpty() ? "" : fields.keySet().iterator().next();
    known.clear();
    known.add(kind);
    return switch (kind) {
      case "holdfast" -> header();
      case "type" -> new TypeLine(text("type"), facts());
      case "schemas" -> new SchemasLine(new TypeSchemas(text("schemas"), 1, remembered(), number("stored_version"),
          downgraders()));
      case "paused" -> new PausedLine(text("paused"), number("time_ms"));
      case "session" -> new SessionLine(new SessionOpened(text("session"), secret(), number("lease_ms"), text("user")));
      case "drop" -> new DropLine(new CallNumber(text("drop"), number("call")));
      case "object" -> new ObjectLine(new Made(text("object"), number("incarnation"), text("type"), options()),
          number("fact_number"));
      case "progress" -> new ProgressLine(new Progress(text("progress"), number("floor"), open()), number("latest"));
      case "answer" -> new AnswerLine(answer(), fields.containsKey("sender") ? text("sender") : null);
      case "fact" -> new FactLine(fact("fact", field("fact")));
      case "end" -> new EndLine(number("objects"), number("facts"), number("sessions"), number("answers"),
          number("drops"));
      default -> throw new MalformedValue("its first key is '" + shown(kind) + "'; a line's is one of " + KINDS);
    };
  }

  private HeaderLine header() {
    if (!"export".equals(text("holdfast")) || number("version") != ExportLine.VERSION) {
      throw new MalformedValue("it has format version " + number("version") + "; this version of Holdfast reads "
          + "version " + ExportLine.VERSION + ". Import it with the version that wrote it");
    }
    fields.remove("shards"); // development versions wrote it
    return new HeaderLine(ExportLine.VERSION, text("node"), number("numbers"), flag("sessions"));
  }

  private Answer answer() {
    String session = text("answer");
    long call = number("call");
    if (field("result") != null) {
      return new Answer(session, call, field("result"), null, removed());
    }
    ErrorCode code = ErrorCode.ofNumber((int) Math.min(number("failure"), Integer.MAX_VALUE));
    if (code != ErrorCode.FAILED) {
      return new Answer(session, call, null, HoldfastException.of(code, text("message")));
    }
    if (!(field("arguments") instanceof ListValue arguments)) {
      throw wrong("arguments", "a list");
    }
    return new Answer(session, call, null, new Failed(text("class"), text("message"), arguments.items(),
        text("stack")));
  }

  /** Null if the answer has no such key. */
  private Removed removed() {
    if (field("removed") == null) {
      return null;
    } else if (field("removed") instanceof ListValue facts) {
      return new Removed(0, 0, facts.items().stream().map(fact -> fact("removed", fact)).toList());
    }
    throw wrong("removed", "a list of facts");
  }

  private byte[] fact(String key, Value fact) {
    if (fact instanceof ListValue list && list.items().size() == 2 && list.items().get(0) instanceof StringValue
        && list.items().get(1) instanceof DictValue) {
      return ValueJson.toBytes(fact);
    }
    throw wrong(key, (key.equals("fact") ? "" : "a list of facts, each ")
        + "a list of a name and an object with its parts");
  }

  // ---------------------------------------------------------------- fields

  /** The value of a key that such a line may have; null if it has none. */
  private Value field(String key) {
    known.add(key);
    return fields.get(key);
  }

  private MalformedValue wrong(String key, String allowed) {
    return new MalformedValue("its '" + key + "' is " + (fields.containsKey(key) ? "not valid" : "missing")
        + "; it must be " + allowed);
  }

  private String text(String key) {
    if (field(key) instanceof StringValue text) {
      return text.value();
    }
    throw wrong(key, "text");
  }

  private long number(String key) {
    if (field(key) instanceof IntValue number && number.value() >= 0) {
      return number.value();
    }
    throw wrong(key, "a whole number from 0 on, below 2^63");
  }

  private boolean flag(String key) {
    if (field(key) instanceof BoolValue flag) {
      return flag.value();
    }
    throw wrong(key, "true or false");
  }

  private byte[] secret() {
    try {
      return Base64.getDecoder().decode(text("secret"));
    } catch (IllegalArgumentException e) {
      throw wrong("secret", "base64");
    }
  }

  private List<Long> downgraders() {
    if (field("downgraders") == null) {
      return List.of();
    } else if (field("downgraders") instanceof ListValue all
        && all.items().stream().allMatch(each -> each instanceof IntValue number && number.value() >= 0)) {
      return all.items().stream().map(each -> ((IntValue) each).value()).toList();
    }
    throw wrong("downgraders", "a list of whole numbers, each 0 or more");
  }

  private List<Value> remembered() {
    if (field("remembered") instanceof ListValue schemas) {
      return schemas.items();
    }
    throw wrong("remembered", "a list of schemas");
  }

  private DictValue options() {
    if (field("options") instanceof DictValue options) {
      return options;
    }
    throw wrong("options", "an object");
  }

  private long[] open() {
    String allowed = "a list of ascending whole numbers below 'floor'";
    if (!(field("open") instanceof ListValue list)) {
      throw wrong("open", allowed);
    }
    long[] open = new long[list.items().size()];
    long before = -1;
    for (int i = 0; i < open.length; i++) {
      if (!(list.items().get(i) instanceof IntValue number) || number.value() <= before
          || number.value() >= number("floor")) {
        throw wrong("open", allowed);
      }
      open[i] = number.value();
      before = open[i];
    }
    return open.length == 0 ? null : open;
  }

  private Map<String, Map<String, String>> facts() {
    String allowed = "an object of objects of texts";
    Map<String, Map<String, String>> facts = new LinkedHashMap<>();
    if (!(field("facts") instanceof DictValue all)) {
      throw wrong("facts", allowed);
    }
    all.entries().forEach((fact, components) -> {
      if (!(fact instanceof StringValue name) || !(components instanceof DictValue parts)) {
        throw wrong("facts", allowed);
      }
      Map<String, String> kinds = new LinkedHashMap<>();
      parts.entries().forEach((part, kind) -> {
        if (!(part instanceof StringValue key) || !(kind instanceof StringValue text)) {
          throw wrong("facts", allowed);
        }
        kinds.put(key.value(), text.value());
      });
      facts.put(name.value(), kinds);
    });
    return facts;
  }

  private static String shown(String key) {
    return key.length() <= 40 ? key : key.substring(0, 40) + "…";
  }
}
