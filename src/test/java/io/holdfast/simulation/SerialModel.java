package io.holdfast.simulation;

import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.StoredRecord;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The oracle of a {@link TransactionRun}. It runs each transaction alone, at the moment at which the log commits it.
 * The log must have exactly those changes in one piece, and the client must get exactly that result.
 */
final class SerialModel {
  /** Its group is the id of the outermost call. */
  private static final Pattern MARK = Pattern.compile("(t\\d+)[.\\d]*#-?\\d+;");

  private final World world;
  private final Map<String, NestedCall> calls;
  private final Map<Long, String> names = new HashMap<>(); // by incarnation
  /** The marks of all objects after each transaction. That of a queue consists of all its items. */
  private final List<Map<String, String>> versions = new ArrayList<>(List.of(Map.of()));
  private final Map<String, Future<Long>> results = new HashMap<>(); // of the committed transactions
  /** What the log still has to bring of the latest transaction. */
  private final Map<String, String> missing = new TreeMap<>();
  private final Set<String> written = new HashSet<>();
  private String latest;

  /** @param calls by their ids */
  SerialModel(World world, Map<String, NestedCall> calls) {
    this.world = world;
    this.calls = calls;
  }

  int version() {
    return versions.size() - 1;
  }

  String markOf(String object) {
    return versions.getLast().getOrDefault(object, "");
  }

  /** Changes the marks only if the call succeeds. */
  private static Future<Long> run(NestedCall call, Map<String, String> marks) {
    if (call.act() == NestedCall.Act.PUT) {
      marks.merge(call.object(), call.item(), String::concat);
      return Future.succeededFuture(0L);
    }
    Map<String, String> own = new HashMap<>(marks);
    return call.runAt(new NestedCall.Stage() {
      @Override
      public String mark() {
        return own.getOrDefault(call.object(), "");
      }

      @Override
      public void setMark(String mark) {
        own.put(call.object(), mark);
      }

      @Override
      public Future<Void> pause(int ms) {
        return Future.succeededFuture();
      }

      @Override
      public Future<Long> call(NestedCall inner) {
        return run(inner, own);
      }
    }).onSuccess(result -> marks.putAll(own));
  }

  /** The records of one entry are committed together, so only a leader's writes show where a record ends. */
  void written(String term, JournalRecord record) {
    MARK.matcher(new String(RecordCodec.encode(record), StandardCharsets.ISO_8859_1)).results()
        .map(mark -> mark.group(1)).distinct()
        .forEach(id -> world.require(written.add(id + " in " + term), () -> id + " is not one record"));
  }

  void committed(StoredRecord record) {
    if (record instanceof JournalRecord.Made made) {
      names.put(made.incarnation(), made.object());
    } else if (record instanceof StoredRecord.Turn turn) {
      List<MatchResult> marks = turn.facts().stream()
          .flatMap(fact -> MARK.matcher(new String(fact, StandardCharsets.ISO_8859_1)).results()).toList();
      if (!marks.isEmpty()) {
        changed(names.get(turn.incarnation()), marks.getLast().group(1),
            marks.stream().map(MatchResult::group).toList());
      }
    }
  }

  private void changed(String object, String id, List<String> marks) {
    world.note("the log has " + object + ": " + marks);
    if (missing.isEmpty()) {
      begin(id);
    }
    String stored = object.equals(TransactionRun.QUEUE) ? String.join("", marks) : marks.getLast();
    String wanted = missing.remove(object);
    world.require(stored.equals(wanted), () -> "the log is not serial: it has " + stored + " for " + object + ", but "
        + latest + " alone would store " + wanted);
  }

  private void begin(String id) {
    latest = id;
    Map<String, String> marks = new HashMap<>(versions.getLast());
    Future<Long> result = run(calls.get(id), marks);
    world.require(result.succeeded(), () -> "the log has a part of " + id + ", which has failed");
    world.require(results.put(id, result) == null, () -> "the log has " + id + " twice");
    marks.forEach((object, mark) -> {
      if (!mark.equals(markOf(object))) {
        missing.put(object, object.equals(TransactionRun.QUEUE) ? mark.substring(markOf(object).length()) : mark);
      }
    });
    versions.add(marks);
    world.afterUs(0, () -> world.require(missing.isEmpty(), () -> "the log has only a part of " + id + ", without "
        + missing));
  }

  /**
   * A call that has changed nothing may have seen any version between its beginning and its answer.
   *
   * @param result null if it has failed as planned
   */
  void answered(NestedCall call, int versionAtBeginning, Long result) {
    Future<Long> committed = results.get(call.id());
    boolean isRight = committed != null ? committed.result().equals(result)
        : versions.subList(versionAtBeginning, versions.size()).stream().anyMatch(version -> {
          Map<String, String> marks = new HashMap<>(version);
          Future<Long> alone = run(call, marks);
          return alone.failed() ? result == null : alone.result().equals(result) && marks.equals(version);
        });
    world.require(isRight, () -> "no serial order explains that " + call.id() + " has "
        + (result == null ? "failed" : "given " + result) + (committed == null ? " and is not in the log" : ""));
  }

  boolean has(NestedCall call) {
    return results.containsKey(call.id());
  }
}
