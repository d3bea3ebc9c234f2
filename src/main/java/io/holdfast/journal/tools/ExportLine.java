package io.holdfast.journal.tools;

import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.TypeSchemas;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * One line of an export. The order is: the header, types, schemas, pauses, sessions, drops; then the objects, sorted by
 * name, each followed by its progress, answers and facts; then the end.
 */
@ApiStatus.Internal
public sealed interface ExportLine {
  /** The version of the format that is written here. No other version can be read. */
  int VERSION = 1;

  /**
   * The first line.
   *
   * @param node the host's id
   * @param numbers the highest incarnation or fencing token that was given out
   * @param sessions whether the export contains sessions and stored answers
   */
  record HeaderLine(int version, String node, long numbers, boolean sessions) implements ExportLine {
  }

  /** A type, with its facts and the form of their components. */
  record TypeLine(String name, Map<String, Map<String, String>> facts) implements ExportLine {
  }

  /** The remembered schemas of a type of actors. */
  record SchemasLine(TypeSchemas type) implements ExportLine {
  }

  /** Something that an operator has paused, and when. */
  record PausedLine(String name, long wallMs) implements ExportLine {
  }

  /** A session that can be resumed. */
  record SessionLine(SessionOpened opened) implements ExportLine {
  }

  /** A call that dropped an object and may be repeated. */
  record DropLine(CallNumber caller) implements ExportLine {
  }

  /** An object, as it is after the fact with this number. */
  record ObjectLine(JournalRecord.Made made, long factNumber) implements ExportLine {
  }

  /**
   * The progress of a session with the object. @param latest the highest call number of this session that the object
   * has seen
   */
  record ProgressLine(JournalRecord.Progress progress, long latest) implements ExportLine {
  }

  /**
   * The answer to a call on the object.
   *
   * @param sender the actor whose message the call is; null for the call of a client
   */
  record AnswerLine(JournalRecord.Answer answer, String sender) implements ExportLine {
  }

  /** An encoded fact. Applied in order, the facts of an object give its state. */
  record FactLine(byte[] encoded) implements ExportLine {
  }

  /** The last line, with the number of lines of each kind. */
  record EndLine(long objects, long facts, long sessions, long answers, long drops) implements ExportLine {
  }
}
