package io.holdfast.journal.tools;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Converts records to JSON for people, without the secrets of sessions. */
final class RecordJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private RecordJson() {
  }

  /** @param object the name of the record's object; null if it is not known */
  static ObjectNode of(StoredRecord record, String object) {
    ObjectNode json = JSON.createObjectNode();
    if (record instanceof Made made) {
      made(json.put("record", "made"), made);
    } else if (record instanceof Turn turn) {
      json.put("record", "turn").put("object", object).put("incarnation", turn.incarnation())
          .put("first", turn.firstNumber());
      facts(json, turn.facts());
      sessions(json, turn.sessions(), null);
      answers(json, turn.answers());
      stamp(json, turn.stamp());
    } else if (record instanceof Dropped dropped) {
      json.put("record", "dropped").put("object", object).put("incarnation", dropped.incarnation());
      caller(json, dropped.caller());
      stamp(json, dropped.stamp());
    } else if (record instanceof SessionOpened opened) {
      json.put("record", "session_opened").put("session", opened.session()).put("lease_ms", opened.leaseMs())
          .put("user", opened.user());
    } else if (record instanceof SessionEnded ended) {
      json.put("record", "session_ended").put("session", ended.session());
    } else if (record instanceof JournalRecord.SessionFloor floor) {
      json.put("record", "session_floor").put("session", floor.session()).put("floor", floor.floor());
      floor.open().forEach(call -> json.withArray("open").add(call));
    } else if (record instanceof PartitionLayout layout) {
      json.put("record", "partitions").putRawValue("layout", raw(layout.toValue()));
    } else if (record instanceof TypeSchemas type) {
      json.put("record", "schemas").put("type", type.name()).put("revision", type.revision())
          .put("stored_version", type.storedVersion()).putRawValue("remembered", raw(Value.list(type.schemas())));
      type.downgraders().forEach(each -> json.withArray("downgraders").add(each));
    } else if (record instanceof Pauses pauses) {
      ObjectNode names = json.put("record", "pauses").put("revision", pauses.revision()).putObject("paused");
      pauses.names().forEach(each -> names.put(each.name(), each.wallMs()));
    } else if (record instanceof Kept kept) {
      made(json.put("record", "kept"), kept.made());
      json.put("fact_number", kept.factNumber());
      sessions(json, kept.sessions(), kept.latest());
      answers(json, kept.answers());
    } else if (record instanceof KeptFacts more) {
      json.put("record", "kept_facts").put("object", object).put("incarnation", more.incarnation());
      facts(json, more.facts());
    } else if (record instanceof KeptDrop drop) {
      caller(json.put("record", "kept_drop"), drop.caller());
    } else if (record instanceof StoredRecord.KeptUntil end) {
      json.put("record", "kept_until").put("time_ms", end.timeMs());
    }
    return json;
  }

  private static void stamp(ObjectNode json, TurnStamp stamp) {
    if (stamp != null) {
      json.put("time_ms", stamp.timeMs()).put("operation", stamp.operation()).putObject("by")
          .put("kind", stamp.author().kind().name().toLowerCase(Locale.ROOT)).put("user", stamp.author().user())
          .put("name", stamp.author().name());
    }
  }

  private static void made(ObjectNode json, Made made) {
    json.put("object", made.object()).put("incarnation", made.incarnation()).put("type", made.type())
        .putRawValue("options", raw(made.options()));
  }

  private static void facts(ObjectNode json, List<byte[]> facts) {
    ArrayNode all = json.putArray("facts");
    facts.forEach(fact -> all.addRawValue(new RawValue(new String(fact, StandardCharsets.UTF_8))));
  }

  private static void sessions(ObjectNode json, List<Progress> sessions, List<Long> latest) {
    if (sessions.isEmpty()) {
      return;
    }
    ArrayNode all = json.putArray("sessions");
    for (int i = 0; i < sessions.size(); i++) {
      Progress one = sessions.get(i);
      ObjectNode session = all.addObject().put("session", one.session()).put("floor", one.floor());
      if (one.open() != null) {
        ArrayNode open = session.putArray("open");
        for (long number : one.open()) {
          open.add(number);
        }
      }
      if (latest != null) {
        session.put("latest", latest.get(i));
      }
    }
  }

  private static void answers(ObjectNode json, List<Answer> answers) {
    if (answers.isEmpty()) {
      return;
    }
    ArrayNode all = json.putArray("answers");
    for (Answer answer : answers) {
      ObjectNode one = all.addObject().put("session", answer.session()).put("call", answer.callId());
      if (answer.isReceived()) {
        one.put("received", true);
      } else if (answer.failure() == null) {
        one.putRawValue("result", raw(answer.result()));
      } else {
        one.put("failure", answer.failure().toString());
      }
    }
  }

  private static void caller(ObjectNode json, CallNumber caller) {
    if (caller != null) {
      json.put("session", caller.session()).put("call", caller.callId());
    }
  }

  private static RawValue raw(Value value) {
    return new RawValue(ValueJson.toText(value));
  }
}
