package io.holdfast.host.backup;

import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.host.objects.ReplayedState;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.tools.ExportLine;
import io.holdfast.journal.tools.ExportLine.AnswerLine;
import io.holdfast.journal.tools.ExportLine.DropLine;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.ExportLine.FactLine;
import io.holdfast.journal.tools.ExportLine.HeaderLine;
import io.holdfast.journal.tools.ExportLine.ObjectLine;
import io.holdfast.journal.tools.ExportLine.ProgressLine;
import io.holdfast.journal.tools.ExportLine.SessionLine;
import io.holdfast.journal.tools.ExportLine.TypeLine;
import io.holdfast.journal.tools.ExportWriter;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes the present state of a journal as lines of text. It restores all objects first, as a starting host does, and
 * needs as much memory; the lines are written one by one.
 */
@ApiStatus.Internal
public final class JournalExport {
  private final StoppedJournal journal;
  private final Collection<ObjectType> types;
  private final ExportWriter out;
  private final boolean withSessions;
  private final Set<String> without;
  private long objects;
  private long facts;
  private long sessions;
  private long answers;
  private long drops;

  /**
   * @param types the known types; objects of other types are exported as they were written
   * @param withSessions whether to export sessions, with their secrets and the answers kept for them
   * @param without the names of objects to leave out
   */
  public JournalExport(StoppedJournal journal, Collection<ObjectType> types, ExportWriter out, boolean withSessions,
      Set<String> without) {
    this.journal = journal;
    this.types = types;
    this.out = out;
    this.withSessions = withSessions;
    this.without = without;
  }

  /**
   * Writes the export.
   *
   * @param read receives the number of bytes read from the journal so far
   * @throws BadJournal if the journal cannot be read, or if an object cannot be restored from its changes
   */
  public EndLine run(LongConsumer read) throws IOException {
    ReplayedState state = ReplayedState.withoutHost(types);
    long numbers = journal.replay(state.types().codecs(), state::replay, read);
    out.write(new HeaderLine(ExportLine.VERSION, journal.node(), numbers, withSessions));
    for (Map.Entry<String, Map<String, Map<String, String>>> type : journal.schema().entrySet()) {
      out.write(new TypeLine(type.getKey(), type.getValue()));
    }
    if (withSessions) {
      for (StoredRecord record : state.sessions().records()) {
        write(record);
      }
    }
    try {
      state.give(name -> !without.contains(name), this::write);
    } catch (Broken e) {
      throw new BadJournal(e.getMessage() + "; export with the classes that wrote it, or leave the object out "
          + "(--without NAME)", e);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    EndLine end = new EndLine(objects, facts, sessions, answers, drops);
    out.write(end);
    out.flush();
    return end;
  }

  private void write(StoredRecord record) throws IOException {
    if (record instanceof SessionOpened opened) {
      sessions++;
      out.write(new SessionLine(opened));
    } else if (record instanceof KeptDrop drop) {
      drops++;
      out.write(new DropLine(drop.caller()));
    }
  }

  private void write(Captured object) {
    objects++;
    try {
      out.write(new ObjectLine(object.made(), object.factNumber()));
      List<Integer> places = new ArrayList<>();
      for (int place = 0; place < object.sessions().size(); place++) {
        places.add(place);
      }
      places.sort(Comparator.comparing(place -> object.sessions().get(place).session()));
      for (int place : places) {
        out.write(new ProgressLine(object.sessions().get(place), object.latest().get(place)));
      }
      for (int place : places) { // without the answers to them, messages of actors would be delivered again
        if (withSessions || object.sessions().get(place).session().equals(Caller.OF_MESSAGES)) {
          answers(object.sessions().get(place), object.answers());
        }
      }
      for (Object fact : object.facts()) {
        facts++;
        out.write(new FactLine(object.codec() == null ? (byte[]) fact : object.codec().encode(fact)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Those that the session may still ask for. */
  private void answers(Progress session, List<Answer> all) throws IOException {
    for (Answer answer : all) {
      boolean open = session.open() != null && Arrays.binarySearch(session.open(), answer.callId()) >= 0;
      if (answer.session().equals(session.session()) && (answer.callId() >= session.floor() || open)) {
        answers++;
        out.write(new AnswerLine(answer));
      }
    }
  }
}
