package io.holdfast.journal.tools;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.format.JournalRecord;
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
import io.holdfast.model.binding.ErrorConversion;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/** Writes an export: lines of JSON, as described in docs/journal-format.md. */
@ApiStatus.Internal
public final class ExportWriter {
  /** The longest line that can be read again. */
  public static final int MOST_LINE_BYTES = 1 << 30;
  private static final byte[] BEFORE_FACT = "{\"fact\":".getBytes(StandardCharsets.US_ASCII);

  private final OutputStream out;
  private final int mostLineBytes;

  public ExportWriter(OutputStream out) {
    this(out, MOST_LINE_BYTES);
  }

  ExportWriter(OutputStream out, int mostLineBytes) {
    this.out = new BufferedOutputStream(out, 1 << 16);
    this.mostLineBytes = mostLineBytes;
  }

  /** @throws BadJournal if the line would be too long to be read again */
  public void write(ExportLine line) throws IOException {
    if (line instanceof FactLine fact) {
      requireLength(BEFORE_FACT.length + 1L + fact.encoded().length);
      out.write(BEFORE_FACT);
      out.write(fact.encoded());
      out.write('}');
    } else {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
      try (JsonGenerator json = ValueJson.FACTORY.createGenerator(bytes, JsonEncoding.UTF8)) {
        json.writeStartObject();
        List<Object> fields = fields(line);
        for (int i = 0; i < fields.size(); i += 2) {
          json.writeFieldName((String) fields.get(i));
          ValueJson.write(json, Value.from(fields.get(i + 1)));
        }
        json.writeEndObject();
      }
      requireLength(bytes.size());
      bytes.writeTo(out);
    }
    out.write('\n');
  }

  private void requireLength(long bytes) {
    if (bytes > mostLineBytes) {
      throw new BadJournal("an object needs a line of " + bytes + " bytes, but a line may have at most " + mostLineBytes
          + "; make that value smaller, or leave its object out (--without NAME)");
    }
  }

  /** The keys and values of a line, one after the other. */
  private static List<Object> fields(ExportLine line) {
    if (line instanceof HeaderLine header) {
      return List.of("holdfast", "export", "version", header.version(), "node", header.node(), "numbers",
          header.numbers(), "sessions", header.sessions());
    } else if (line instanceof TypeLine type) {
      return List.of("type", type.name(), "facts", type.facts());
    } else if (line instanceof SchemasLine known) {
      List<Object> parts = new ArrayList<>(List.of("schemas", known.type().name(), "stored_version",
          known.type().storedVersion(), "remembered", known.type().schemas()));
      if (!known.type().downgraders().isEmpty()) {
        parts.addAll(List.of("downgraders", known.type().downgraders()));
      }
      return parts;
    } else if (line instanceof PausedLine paused) {
      return List.of("paused", paused.name(), "time_ms", paused.wallMs());
    } else if (line instanceof SessionLine session) {
      return List.of("session", session.opened().session(), "secret",
          Base64.getEncoder().encodeToString(session.opened().secret()), "lease_ms", session.opened().leaseMs(), "user",
          session.opened().user());
    } else if (line instanceof DropLine drop) {
      return List.of("drop", drop.caller().session(), "call", drop.caller().callId());
    } else if (line instanceof ObjectLine begins) {
      return List.of("object", begins.made().object(), "incarnation", begins.made().incarnation(), "type",
          begins.made().type(), "options", begins.made().options(), "fact_number", begins.factNumber());
    } else if (line instanceof ProgressLine progressed) {
      long[] open = progressed.progress().open();
      return List.of("progress", progressed.progress().session(), "floor", progressed.progress().floor(), "open",
          open == null ? List.of() : Arrays.stream(open).boxed().toList(), "latest", progressed.latest());
    } else if (line instanceof AnswerLine answered) {
      return fields(answered.answer(), answered.sender());
    }
    EndLine end = (EndLine) line;
    return List.of("end", true, "objects", end.objects(), "facts", end.facts(), "sessions", end.sessions(), "answers",
        end.answers(), "drops", end.drops());
  }

  private static List<Object> fields(JournalRecord.Answer answer, String sender) {
    List<Object> fields = new ArrayList<>(List.of("answer", answer.session(), "call", answer.callId()));
    if (sender != null) {
      fields.addAll(List.of("sender", sender));
    }
    if (answer.failure() == null) {
      fields.addAll(List.of("result", answer.result()));
    } else {
      fields.addAll(List.of("failure", answer.failure().code().number(), "message",
          Objects.requireNonNullElse(answer.failure().getMessage(), "")));
    }
    if (answer.removed() != null) {
      fields.addAll(List.of("removed", answer.removed().facts().stream().map(ValueJson::fromBytes).toList()));
    }
    if (answer.failure() instanceof Failed failed) {
      fields.addAll(List.of("class", failed.type(), "arguments", ErrorConversion.argumentsOf(failed), "stack",
          failed.remoteStack()));
    }
    return fields;
  }

  /** Flushes everything to the stream. */
  public void flush() throws IOException {
    out.flush();
  }
}
